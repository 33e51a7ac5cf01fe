#include "tools/command/operate/key.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "node/health/advice.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"
#include "node/home/secretfile.h"
#include "node/hosting/custody.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/keys.h"

/* --- key show ------------------------------------------------------------------------------- */

/* whose says so if the charter names no member with it. */
static void show_key(const struct tools_call *call, const char *what, const char *fingerprint,
		     const char *hex, const struct catalog_member *member, const char *whose)
{
	const struct tools_terminal *t = &call->out;

	tools_terminal_print(t, "%s  ", what);
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, fingerprint);
	if (member != NULL) {
		tools_terminal_print(t, "  of ");
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, member->name);
	} else {
		tools_terminal_print(t, "  (%s)", whose);
	}
	tools_terminal_print(t, "\n            %s\n", hex);
}

static struct catalog_value *key_value(const char *fingerprint, const char *hex,
				       const struct catalog_member *member)
{
	struct catalog_value *value = catalog_value_new_map();

	catalog_map_optional(&value, "fingerprint", fingerprint);
	catalog_map_optional(&value, "public", hex);
	catalog_map_value(&value, "member",
			  member != NULL ? catalog_value_new_string(member->name)
					 : catalog_value_new_null());
	return value;
}

static int show_json(const struct tools_call *call, const struct tools_keys *keys, const char *prints[3],
		     const char *hexes[3])
{
	struct catalog_value *answer = catalog_value_new_map(), *member, *node;
	int status;

	member = keys->has_member ? key_value(prints[0], hexes[0], keys->member)
				  : catalog_value_new_null();
	if (keys->has_member)
		catalog_map_bool(&member, "encrypted", keys->is_encrypted);
	node = keys->has_node ? key_value(prints[1], hexes[1], keys->node_member)
			      : catalog_value_new_null();
	if (keys->has_node)
		catalog_map_bool(&node, "encrypted", keys->is_node_encrypted);
	catalog_map_value(&answer, "member", member);
	catalog_map_value(&answer, "node", node);
	catalog_map_value(&answer, "next",
			  hexes[2][0] != '\0' ? key_value(prints[2], hexes[2], keys->member)
					      : catalog_value_new_null());
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

static int show(const struct tools_call *call, const char *dir, const struct tools_keys *keys)
{
	char next_print[NODE_KEYFILE_FINGERPRINT_BYTES] = "", next_hex[NODE_NODEKEY_HEX_BYTES] = "";
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key next;
	bool is_encrypted;
	char member_print[NODE_KEYFILE_FINGERPRINT_BYTES], member_hex[NODE_NODEKEY_HEX_BYTES];
	char node_print[NODE_NODEKEY_FINGERPRINT_BYTES], node_hex[NODE_NODEKEY_HEX_BYTES];
	const struct tools_terminal *t = &call->out;

	node_keyfile_fingerprint(&keys->member_key, member_print);
	sodium_bin2hex(member_hex, sizeof member_hex, keys->member_key.bytes,
		       sizeof keys->member_key.bytes);
	node_nodekey_fingerprint(&keys->node_key, node_print);
	node_nodekey_hex(&keys->node_key, node_hex);
	if (node_rotation_next(dir, NODE_DATADIR_KEY, path, NULL) == 0 &&
	    node_keyfile_look(path, &is_encrypted, &next, NULL) == 0) {
		node_keyfile_fingerprint(&next, next_print);
		sodium_bin2hex(next_hex, sizeof next_hex, next.bytes, sizeof next.bytes);
	}
	if (call->json)
		return show_json(call, keys, (const char *[3]){member_print, node_print, next_print},
				 (const char *[3]){member_hex, node_hex, next_hex});
	if (keys->has_member)
		show_key(call, "Member key", member_print, member_hex, keys->member,
			 "not in the charter");
	else
		tools_terminal_print(t, "Member key  none (mirror)\n");
	if (keys->has_member)
		tools_terminal_print(t, "            %s\n",
				     keys->is_encrypted ? "encrypted with a passphrase"
							: "not encrypted");
	if (keys->has_node)
		show_key(call, "Node key  ", node_print, node_hex, keys->node_member,
			 "not in the charter; 'fedcat nodes' lists delegated keys");
	else
		tools_terminal_print(t, "Node key    none yet; fedcatd creates it at start-up\n");
	if (keys->has_node && keys->is_node_encrypted)
		tools_terminal_print(t, "            encrypted with a passphrase\n");
	if (next_hex[0] != '\0')
		show_key(call, "Next key  ", next_print, next_hex, NULL,
			 "member key of a pending rotation");
	return 0;
}

int tools_command_key_show(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct tools_keys keys = {0};
	int status;

	status = tools_call_dir(call, dir);
	if (status == 0)
		status = tools_keys_look(call, dir, false, &keys);
	if (status == 0)
		status = show(call, dir, &keys);
	catalog_charter_free(keys.charter);
	return status;
}

/* --- key make ------------------------------------------------------------------------------- */

/* Make a key file.  Returns 0 or a code, and the public half in words. */
static int make_member_key(const char *path, char ret_print[NODE_KEYFILE_FINGERPRINT_BYTES],
			   char ret_hex[NODE_NODEKEY_HEX_BYTES], struct node_error *error)
{
	struct catalog_secret *secret = NULL;
	struct catalog_key key;
	int r = node_keyfile_new(&secret);

	if (r != 0)
		return node_error_set(error, r, "out of memory");
	node_keyfile_generate(secret);
	node_keyfile_public(secret, &key);
	r = node_keyfile_write(path, secret, error);
	node_keyfile_free(secret);
	node_keyfile_fingerprint(&key, ret_print);
	sodium_bin2hex(ret_hex, NODE_NODEKEY_HEX_BYTES, key.bytes, sizeof key.bytes);
	return r;
}

static int make_node_key(const char *path, char ret_print[NODE_NODEKEY_FINGERPRINT_BYTES],
			 char ret_hex[NODE_NODEKEY_HEX_BYTES], struct node_error *error)
{
	struct gossip_noise_secret *secret = NULL;
	struct catalog_node_key key;
	int r = node_nodekey_generate(&secret);

	if (r != 0)
		return node_error_set(error, r, "out of memory");
	gossip_noise_public(secret, &key);
	r = node_nodekey_write(path, secret, error);
	node_nodekey_free(secret);
	node_nodekey_fingerprint(&key, ret_print);
	node_nodekey_hex(&key, ret_hex);
	return r;
}

_Static_assert(NODE_KEYFILE_FINGERPRINT_BYTES == NODE_NODEKEY_FINGERPRINT_BYTES, "alike");

int tools_command_key_make(const struct tools_call *call)
{
	bool is_member = tools_call_option(call, "member") != NULL;
	const char *path = call->words[0];
	char print[NODE_NODEKEY_FINGERPRINT_BYTES], hex[NODE_NODEKEY_HEX_BYTES];
	struct catalog_value *answer;
	struct node_error error;
	int status, r = is_member ? make_member_key(path, print, hex, &error)
				  : make_node_key(path, print, hex, &error);

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	if (call->json) {
		answer = key_value(print, hex, NULL);
		catalog_map_optional(&answer, "file", path);
		status = tools_call_print_json(call, answer);
		catalog_value_free(answer);
		return status;
	}
	tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, path);
	tools_terminal_print(&call->out, " contains a new %s key with fingerprint %s:\n%s\n",
			     is_member ? "member" : "node", print, hex);
	return 0;
}

/* --- key encrypt, key decrypt --------------------------------------------------------------- */

/* What the command did to the key at path. */
static int tell(const struct tools_call *call, const char *path, bool is_encrypted)
{
	struct catalog_value *answer;
	int status;

	if (!call->json) {
		tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, path);
		tools_terminal_print(
			&call->out, "%s",
			is_encrypted ? NODE_ADVICE(" is now encrypted with the passphrase.\n"
						   "As a service, fedcatd needs FEDCAT_PASSPHRASE_FILE.\n"
						   "Copies in backups and in replaced-*/ are unchanged.\n")
				     : " is now unencrypted.\n");
		return 0;
	}
	answer = catalog_value_new_map();
	catalog_map_optional(&answer, "file", path);
	catalog_map_bool(&answer, "encrypted", is_encrypted);
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

/* Read the node's key and write it again, with a new passphrase or without one. */
static int rewrite_node(const char *path, bool encrypts, struct node_error *error)
{
	struct node_passphrase *passphrase = NULL;
	struct gossip_noise_secret *secret = NULL;
	struct catalog_node_key key;
	bool is_encrypted;
	int r = node_nodekey_look(path, &is_encrypted, &key, error);

	if (r != 0 || (!encrypts && !is_encrypted))
		return r;
	r = node_nodekey_read(path, &secret, error);
	if (r == 0 && encrypts)
		r = node_passphrase_choose(path, &passphrase, error);
	if (r == 0)
		r = node_nodekey_replace(path, secret, passphrase, error);
	node_passphrase_free(passphrase);
	node_nodekey_free(secret);
	return r;
}

/* Get the path of custody.key, and return whether the file exists. */
static bool find_custody(const char *dir, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	return node_datadir_path(dir, NODE_HOSTING_CUSTODY_SECRET, ret_path, NULL) == 0 &&
	       access(ret_path, F_OK) == 0;
}

/* The member's key, one that waits to take its place, and custody.key.  If the file `model` is
 * named, they get its passphrase.  All are opened before any is written, so that a wrong answer
 * cannot leave them with different passphrases. */
static int change_member(const char *dir, const char *path, const char *model, bool encrypts,
			 struct node_error *error)
{
	struct node_passphrase *old = NULL, *passphrase = NULL;
	char next[NODE_DATADIR_PATH_BYTES], custody[NODE_DATADIR_PATH_BYTES];
	const char *paths[3] = {path};
	struct catalog_secret *secrets[3] = {NULL};
	size_t count = 1;
	int r = model[0] != '\0' ? node_keyfile_passphrase(model, &passphrase, error) : 0;

	if (r == 0 && node_rotation_is_on(dir, NODE_DATADIR_KEY)) {
		r = node_rotation_next(dir, NODE_DATADIR_KEY, next, error);
		paths[count++] = next;
	}
	if (find_custody(dir, custody) && strcmp(custody, path) != 0)
		paths[count++] = custody;
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_key key;
		bool is_encrypted;

		r = node_keyfile_look(paths[i], &is_encrypted, &key, error);
		if (r == 0 && (encrypts || is_encrypted))
			r = node_keyfile_new(&secrets[i]) == 0
				    ? node_keyfile_read_next(paths[i], &old, secrets[i], error)
				    : node_error_set(error, -ENOMEM, "out of memory");
	}
	if (r == 0 && encrypts && passphrase == NULL)
		r = node_passphrase_choose(path, &passphrase, error);
	for (size_t i = 0; i < count; i++) {
		if (r == 0 && secrets[i] != NULL)
			r = node_keyfile_replace(paths[i], secrets[i], passphrase, error);
		node_keyfile_free(secrets[i]);
	}
	node_passphrase_free(old);
	node_passphrase_free(passphrase);
	return r;
}

/* Whether replacing a mounted key leaves it where it is, with the same access and no old copy. */
static bool is_replaceable(const char *path)
{
	struct stat file;

	return lstat(path, &file) != 0 || /* reading it reports the error */
	       (S_ISREG(file.st_mode) && file.st_uid == geteuid() && (file.st_mode & 077) == 0);
}

static int refuse_mounted(const struct tools_call *call, const char *path, bool is_node,
			  bool encrypts)
{
	return tools_call_fail(
		call, TOOLS_EXIT_REFUSED,
		"%s: cannot modify a mounted key; run 'fedcat key backup /tmp/keys' and 'fedcat "
		"key %s%s --dir /tmp/keys', copy /tmp/keys/%s into the secret, %sremove "
		"/tmp/keys and restart fedcatd",
		path, encrypts ? "encrypt" : "decrypt", is_node ? " --node" : "",
		is_node ? NODE_DATADIR_NODE_KEY : NODE_DATADIR_KEY,
		encrypts ? "set FEDCAT_PASSPHRASE_FILE, " : "");
}

/* A backup has its own keys, although its settings name those of the node. */
static bool is_backup(const char *dir)
{
	char made[TOOLS_COPY_TIME_BYTES];

	tools_copy_time(dir, made);
	return made[0] != '\0';
}

static int change(const struct tools_call *call, bool encrypts)
{
	bool is_mounted, is_node = tools_call_option(call, "node") != NULL;
	const char *name = is_node ? NODE_DATADIR_NODE_KEY : NODE_DATADIR_KEY;
	char dir[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];
	char custody[NODE_DATADIR_PATH_BYTES], model[NODE_DATADIR_PATH_BYTES] = "";
	struct catalog_key key;
	struct node_error error;
	bool is_encrypted;
	int r, status = tools_call_dir(call, dir);

	if (status != 0)
		return status;
	is_mounted = !is_backup(dir) && node_mounted_path(dir, name, path);
	/* Once a mounted key has been changed elsewhere, only custody.key is left to change. */
	if (is_mounted && !is_node && !is_replaceable(path) && find_custody(dir, custody) &&
	    node_keyfile_look(path, &is_encrypted, &key, NULL) == 0 && is_encrypted == encrypts) {
		memcpy(model, path, sizeof model);
		memcpy(path, custody, sizeof path);
	} else if (is_mounted && !is_replaceable(path)) {
		return refuse_mounted(call, path, is_node, encrypts);
	}
	r = is_mounted ? 0 : node_datadir_path(dir, name, path, &error);
	if (r == 0)
		r = is_node ? rewrite_node(path, encrypts, &error)
			    : change_member(dir, path, model, encrypts, &error);
	if (is_mounted && (r == -EROFS || r == -EACCES || r == -EBUSY))
		return refuse_mounted(call, path, is_node, encrypts);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	status = tell(call, path, encrypts);
	if (!call->json && !is_node && find_custody(dir, custody) && strcmp(custody, path) != 0)
		tools_terminal_say(&call->out, "The same applies to %s.", custody);
	return status;
}

int tools_command_key_encrypt(const struct tools_call *call)
{
	return change(call, true);
}

int tools_command_key_decrypt(const struct tools_call *call)
{
	return change(call, false);
}
