#include "tools/command/operate/key_recovery.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/recovery_file.h"
#include "node/home/secretfile.h"
#include "tools/command/operate/keys.h"

/* These mistakes are reported before the passphrase is requested. */
static int check_member(const char *path, const struct node_recovery_file *file,
			const struct catalog_charter *charter, struct node_error *error)
{
	const struct catalog_member *member = catalog_charter_member_named(charter, file->member);
	char theirs[CATALOG_HASH_HEX_BYTES], ours[CATALOG_HASH_HEX_BYTES];
	char given[NODE_KEYFILE_FINGERPRINT_BYTES], current[NODE_KEYFILE_FINGERPRINT_BYTES];

	catalog_hash_to_hex(&file->federation, theirs);
	catalog_hash_to_hex(catalog_charter_federation(charter), ours);
	if (strcmp(theirs, ours) != 0)
		return node_error_set(error, -EKEYREJECTED,
				      "%s belongs to another federation (%.16s) than the charter "
				      "(%.16s); get the charter from a node of that federation",
				      path, theirs, ours);
	if (member == NULL)
		return node_error_set(error, -EKEYREJECTED,
				      "%s: the charter has no member %s; wait until the council "
				      "admits it, then use a current charter",
				      path, file->member);
	if (memcmp(&member->key, &file->key, sizeof file->key) == 0)
		return 0;
	node_keyfile_fingerprint(&file->key, given);
	node_keyfile_fingerprint(&member->key, current);
	return node_error_set(error, -EKEYREJECTED,
			      "%s contains the key %s, but the key of %s in the charter is %s: the "
			      "council has replaced this key, or has not approved it yet; use the "
			      "newest recovery file and a current charter",
			      path, given, member->name, current);
}

int tools_key_recovery_open(const struct tools_call *call, const char *path,
			    const struct catalog_charter *charter,
			    struct catalog_secret **ret_secret)
{
	struct node_passphrase *passphrase = NULL;
	struct catalog_buffer text = {0};
	struct node_recovery_file file;
	struct node_error error;
	int r = 0;

	/* Browsers save files that others can read, so the mode is not checked.  The caller reports
	 * a file that cannot be read. */
	if (node_datadir_read(path, NODE_RECOVERY_FILE_BYTES_MAX, &text, NULL) != 0 ||
	    !node_recovery_file_is(catalog_buffer_span(&text)))
		goto out;
	r = node_recovery_file_parse(path, catalog_buffer_span(&text), &file, &error);
	if (r == 0)
		r = check_member(path, &file, charter, &error);
	if (r == 0)
		r = node_passphrase_get(path, &passphrase, &error);
	if (r == 0 && node_keyfile_new(ret_secret) != 0)
		r = node_error_set(&error, -ENOMEM, "out of memory");
	if (r == 0)
		r = node_recovery_file_open(path, &file, passphrase, *ret_secret, &error);
out:
	node_passphrase_free(passphrase);
	if (text.len > 0)
		sodium_memzero(text.bytes, text.len); /* it may be a key file */
	catalog_buffer_close(&text);
	return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
}

static int write_file(const char *dir, const struct tools_keys *keys, const char *to,
		      struct node_error *error)
{
	struct node_recovery_file file = {.federation = *catalog_charter_federation(keys->charter),
					  .iterations = NODE_RECOVERY_FILE_ITERATIONS};
	struct node_passphrase *passphrase = NULL;
	struct catalog_secret *secret = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r = node_mounted_member_key(dir, keys->charter, path, error);

	memcpy(file.member, keys->member->name, sizeof file.member);
	if (r == 0 && access(to, F_OK) == 0) /* before any prompt */
		r = node_error_set(error, -EEXIST, "%s already exists; nothing was changed", to);
	if (r == 0 && node_keyfile_new(&secret) != 0)
		r = node_error_set(error, -ENOMEM, "out of memory");
	if (r == 0)
		r = node_keyfile_read(path, secret, error);
	if (r == 0)
		r = node_passphrase_choose(to, &passphrase, error);
	if (r == 0)
		r = node_recovery_file_seal(&file, secret, passphrase, error);
	if (r == 0 && node_recovery_file_format(&file, &text) != 0)
		r = node_error_set(error, -ENOMEM, "out of memory");
	if (r == 0)
		r = node_secretfile_write(to, catalog_buffer_span(&text), error);
	catalog_buffer_close(&text);
	node_passphrase_free(passphrase);
	node_keyfile_free(secret);
	return r;
}

static int show(const struct tools_call *call, const char *path, const char *member)
{
	struct catalog_value *answer;
	int status;

	if (!call->json) {
		tools_terminal_say(&call->out,
				   "%s is a recovery file for %s. Use it when you open an "
				   "invitation from a host. Stop fedcatd before you publish from a "
				   "browser, because two publishers can fork the log.",
				   path, member);
		return 0;
	}
	answer = catalog_map_new();
	catalog_map_text(&answer, "file", path);
	catalog_map_text(&answer, "member", member);
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

int tools_key_recovery_export(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct tools_keys keys = {0};
	struct node_error error;
	int r, status = tools_call_dir(call, dir);

	if (status == 0)
		status = tools_keys_look(call, dir, false, &keys);
	if (status == 0) {
		r = keys.member != NULL
			    ? write_file(dir, &keys, call->words[0], &error)
			    : node_error_set(&error, -ENOKEY,
					     "%s does not contain the current key of a member; see "
					     "'fedcat key show'",
					     dir);
		status = r == 0 && keys.member != NULL
				 ? show(call, call->words[0], keys.member->name)
				 : tools_call_fail_code(call, r, &error);
	}
	catalog_charter_free(keys.charter);
	return status;
}
