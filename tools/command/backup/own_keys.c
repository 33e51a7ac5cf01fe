#include "tools/command/backup/own_keys.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "node/home/keycheck.h"
#include "node/home/keyfile.h"
#include "node/home/keyseal.h"
#include "node/home/nodekey.h"
#include "node/home/secretfile.h"

/* Two encryptions of one key differ in about 165 digits, because the salt and nonce are random. */
#define DAMAGED_BYTES_MAX 32

struct file {
	char path[NODE_DATADIR_PATH_BYTES], text[NODE_KEYSEAL_BYTES_MAX];
	struct catalog_key member; /* one of the two keys stays zero */
	struct catalog_node_key node;
	bool is_encrypted;
};

/* Returns whether this is a valid key file.  The caller wipes *ret_file. */
static bool read_file(const char *dir, const char *name, struct file *ret_file)
{
	struct file *file = memset(ret_file, 0, sizeof *ret_file);
	size_t len;

	return node_datadir_path(dir, name, file->path, NULL) == 0 &&
	       (node_keyfile_look(file->path, &file->is_encrypted, &file->member, NULL) == 0 ||
		node_nodekey_look(file->path, &file->is_encrypted, &file->node, NULL) == 0) &&
	       node_secretfile_read(file->path, NODE_SECRETFILE_TO_KEEP, file->text,
				    sizeof file->text - 1, &len, NULL) == 0;
}

/* A rotation renames member.key.next, so the key is sought under all names. */
static bool find_own(const char *replaced, const struct file *saved, struct file *ret_own)
{
	for (const char *const *name = node_keycheck_names; *name != NULL; name++)
		if (read_file(replaced, *name, ret_own) &&
		    memcmp(&ret_own->member, &saved->member, sizeof saved->member) == 0 &&
		    memcmp(&ret_own->node, &saved->node, sizeof saved->node) == 0)
			return true;
	return false;
}

static int keep(const struct tools_call *call, const struct file *own, const struct file *saved,
		const char *backup, const char *name, struct node_error *error)
{
	size_t differences = 0;
	int opens, r;

	for (size_t i = 0; i < sizeof own->text; i++)
		differences += own->text[i] != saved->text[i];
	if (differences == 0)
		return 0;
	opens = node_keycheck_file(own->path, NULL);
	if (own->is_encrypted && opens != 1 &&
	    (differences <= DAMAGED_BYTES_MAX || node_keycheck_file(saved->path, NULL) == 1))
		return 0;
	(void)unlink(saved->path); /* the copy reports a failure */
	r = node_secretfile_copy(own->path, saved->path, error);
	if (r == 0 && !call->json)
		tools_terminal_say(&call->out, "%s is the same key as in the backup, and %s.", name,
				   own->is_encrypted ? "keeps this node's passphrase"
						     : "stays unencrypted");
	if (r == 0 && opens == -EKEYREJECTED)
		tools_terminal_say(&call->err,
				   "Warning: the passphrase file does not open %s. If its "
				   "passphrase is lost, copy %s/%s over it.",
				   saved->path, backup, name);
	return r;
}

int tools_own_keys_keep(const struct tools_call *call, const char *replaced, const char *dir,
			const char *backup, struct node_error *ret_error)
{
	struct file own, saved;
	int r = 0;

	for (const char *const *name = node_keycheck_names; r == 0 && *name != NULL; name++)
		if (read_file(dir, *name, &saved) && find_own(replaced, &saved, &own))
			r = keep(call, &own, &saved, backup, *name, ret_error);
	sodium_memzero(&own, sizeof own);
	sodium_memzero(&saved, sizeof saved);
	return r;
}
