/* tools/command/charter/rotate.c - the new key is made once: asked again, the one that waits is proposed
 * again. What puts it to use is fedcatd, or whichever command opens the directory next
 * (node/rotation). */
#include "tools/command/charter/rotate.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "node/answer/via.h"
#include "node/ask/channel.h"
#include "node/file.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"
#include "tools/command/charter/charter.h"
#include "tools/command/signing.h"

/* Tell the fedcatd that runs here, if one does. */
static bool tell_daemon(const char *dir)
{
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	bool is_told;

	if (node_client_open(dir, &client, NULL) != 0)
		return false;
	is_told = node_client_running(client) &&
		  node_client_call(client, tools_call_request("keys"), &answer, NULL) == 0;
	catalog_value_free(answer);
	node_client_close(client);
	return is_told;
}

/* --- the node's ------------------------------------------------------------------------------- */

/* Read the key that waits, or make one. */
static int next_node_key(const char *dir, struct catalog_node_key *ret_key,
			 struct node_error *error)
{
	struct gossip_noise_secret *secret = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_rotation_next(dir, NODE_DATADIR_NODE_KEY, path, error);

	if (r != 0)
		return r;
	if (access(path, F_OK) == 0) {
		r = node_nodekey_read(path, &secret, error);
	} else {
		r = node_nodekey_generate(&secret);
		r = r == 0 ? node_nodekey_write(path, secret, error)
			   : node_error_set(error, r, "out of memory");
	}
	if (r == 0)
		gossip_noise_public(secret, ret_key);
	node_nodekey_free(secret);
	return r;
}

static int show_node(const struct tools_call *call, const struct catalog_node_key *key,
		     bool is_mirror, bool is_told)
{
	char print[NODE_NODEKEY_FINGERPRINT_BYTES], hex[NODE_NODEKEY_HEX_BYTES];
	const struct tools_terminal *t = &call->out;
	struct catalog_value *answer;
	int status;

	node_nodekey_fingerprint(key, print);
	node_nodekey_hex(key, hex);
	if (call->json) {
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "fingerprint", print);
		catalog_map_optional(&answer, "public", hex);
		catalog_map_bool(&answer, "mirror", is_mirror);
		status = tools_call_print_json(call, answer);
		catalog_value_free(answer);
		return status;
	}
	tools_terminal_print(t, "The new node key is %s.\n", print);
	if (is_mirror)
		tools_terminal_print(
			t, "On the node that has the member key, run:\n  fedcat key delegate %s\n",
			hex);
	tools_terminal_print(t, is_told ? "fedcatd will switch to the new key once its peers have "
					  "received the delegation.\n"
					: "Start fedcatd. It will switch to the new key once its "
					  "peers have received the delegation.\n");
	return 0;
}

/* fedcatd cannot replace a mounted node key, so the operator has to. */
static int rotate_mounted_node(const struct tools_call *call, const char *dir, const char *mounted,
			       bool is_mirror)
{
	char old_hex[NODE_NODEKEY_HEX_BYTES], new_hex[NODE_NODEKEY_HEX_BYTES];
	struct catalog_node_key old, key;
	struct node_error error;
	bool is_encrypted;
	int r = node_nodekey_look(mounted, &is_encrypted, &old, &error);

	(void)node_mounted_remove_next(dir, NODE_DATADIR_NODE_KEY, mounted); /* already in use */
	if (r == 0)
		r = next_node_key(dir, &key, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	if (call->json)
		return show_node(call, &key, is_mirror, false);
	node_nodekey_hex(&old, old_hex);
	node_nodekey_hex(&key, new_hex);
	tools_terminal_print(&call->out,
			     "The node key is mounted, so fedcatd cannot replace it.\n"
			     "1. On the node that has the member key, run:\n"
			     "  fedcat key delegate %s%s\n"
			     "2. When the peers are in sync ('fedcat status'), copy\n"
			     "  %s/node.key.next (not encrypted)\n"
			     "into the secret that is mounted at\n  %s\n"
			     "3. Restart fedcatd, which then removes node.key.next.\n"
			     "4. On the node that has the member key, run:\n"
			     "  fedcat key withdraw %s\n",
			     new_hex, is_mirror ? "" : " --role publisher", dir, mounted, old_hex);
	return 0;
}

static int rotate_node(const struct tools_call *call, const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_node_key key;
	struct node_error error;
	int r = node_datadir_key_path(dir, NODE_DATADIR_KEY, path, &error);
	bool is_encrypted, is_mirror = r == 0 && access(path, F_OK) != 0;

	if (node_mounted_path(dir, NODE_DATADIR_NODE_KEY, path))
		return rotate_mounted_node(call, dir, path, is_mirror);
	r = node_datadir_path(dir, NODE_DATADIR_NODE_KEY, path, &error);
	/* fedcatd changes to the next one by itself, and may have nobody to ask. */
	if (r == 0 && node_nodekey_look(path, &is_encrypted, &key, &error) == 0 && is_encrypted)
		r = node_error_set(&error, -EPERM,
				   "%s is encrypted; run 'fedcat key decrypt --node' first, and "
				   "encrypt the new key after fedcatd has switched to it",
				   path);
	if (r == 0)
		r = next_node_key(dir, &key, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	return show_node(call, &key, is_mirror, tell_daemon(dir));
}

/* --- the member's ----------------------------------------------------------------------------- */

/* Make a new key, encrypted if the one in use is. */
static int make_key(const char *dir, const char *next, struct catalog_secret *ret_secret,
		    struct node_error *error)
{
	struct node_passphrase *passphrase = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key key;
	bool is_encrypted;
	int r = node_datadir_key_path(dir, NODE_DATADIR_KEY, path, error);

	if (r == 0)
		r = node_keyfile_look(path, &is_encrypted, &key, error);
	if (r == 0 && is_encrypted)
		r = node_passphrase_choose(next, &passphrase, error);
	if (r == 0) {
		node_keyfile_generate(ret_secret);
		r = passphrase != NULL ? node_keyfile_replace(next, ret_secret, passphrase, error)
				       : node_keyfile_write(next, ret_secret, error);
	}
	node_passphrase_free(passphrase);
	return r;
}

/* member.key.next may be the only copy of the key in use, so it must not be reused.  mounted is
 * NULL if the key is in the node directory. */
static int finish_last_rotation(const char *dir, const char *mounted, struct node_error *error)
{
	struct catalog_charter *charter = NULL;
	struct node_client *client = NULL;
	char next[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_charter(dir, &charter, error);
	bool is_adopted = r == 0 && node_mounted_use_next(dir, charter, next);

	catalog_charter_free(charter);
	if (!is_adopted || (mounted != NULL && node_mounted_remove_next(dir, NODE_DATADIR_KEY, mounted)))
		return r;
	if (mounted != NULL)
		return node_error_set(error, -EPERM,
				      "the last rotation is not finished; copy %s into the secret "
				      "that is mounted at %s, and restart fedcatd",
				      next, mounted);
	r = node_client_open(dir, &client, error); /* without fedcatd, this switches the keys */
	node_client_close(client);
	if (r == 0 && node_rotation_is_on(dir, NODE_DATADIR_KEY))
		r = node_error_set(error, -EPERM, "the last rotation is not finished; restart fedcatd");
	return r;
}

/* A sole council member adopts its rotation at once. */
static bool is_in_force(const char *dir)
{
	struct catalog_charter *charter = NULL;
	char next[NODE_DATADIR_PATH_BYTES];
	bool is_named = node_datadir_charter(dir, &charter, NULL) == 0 &&
			node_mounted_use_next(dir, charter, next);

	catalog_charter_free(charter);
	return is_named || !node_rotation_is_on(dir, NODE_DATADIR_KEY);
}

static void print_advice(const struct tools_call *call, const char *dir)
{
	struct node_client *client = NULL;
	bool revokes = tools_call_option(call, "after") != NULL || node_via_is_hosted(dir);
	bool may_revoke = node_client_open_to_read(dir, &client, NULL) == 0 &&
			  tools_signing_is_rotating(client);

	node_client_close(client);
	if (is_in_force(dir)) {
		tools_terminal_say(&call->out, "The new key is in use. Back it up with 'fedcat backup'.%s",
				   revokes ? " Run 'fedcat revoked' to review any revoked changes." : "");
		return;
	}
	tools_terminal_say(&call->out,
			   "The new key is in member.key.next. Back it up with 'fedcat key backup'.\n"
			   "The current key is used until the amendment is in force.");
	tools_terminal_say(&call->out,
			   revokes ? "Changes after the cut-off will then be revoked. Run 'fedcat "
				     "revoked' to sign your own again."
			   : may_revoke ? "Changes may be revoked, depending on which proposal the "
					  "council adopts. Afterwards, run 'fedcat revoked'."
				   : "Changes that this node signs until then are kept.");
	if (tools_call_option(call, "after") == NULL)
		tools_terminal_say(&call->out,
				   "After an intrusion on this node, or the theft of a token or key, "
				   "use --after to revoke the unauthorised changes.");
}

/* The node cancels the motions for a key that is set aside, now or as soon as it may sign. */
static int cancel(const struct tools_call *call, const char *dir, const char *next)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	struct node_error error;
	struct catalog_key key;
	int status, r = node_keyfile_look(next, &(bool){false}, &key, &error);

	if (r == -ENOENT)
		return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND, "no key rotation is pending");
	if (r != 0 || (r = node_rotation_cancelled(dir, &key, path, &error)) != 0)
		return tools_call_fail_code(call, r, &error);
	if ((r = node_file_move(AT_FDCWD, next, path, NODE_FILE_REPLACE)) != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: %s", next, node_error_words(r));
	if ((status = tools_call_open_to_sign(call, &client)) == 0)
		status = tools_signing_ask(call, client, tools_call_request("charter-carry"), NULL);
	answer = catalog_map_of("file", catalog_value_new_string(path));
	if (status == 0 && call->json)
		status = tools_call_print_json(call, answer);
	else if (status == 0)
		tools_terminal_say(&call->out,
				   "The rotation is cancelled on this node; other nodes may hear of it only in a minute. Tell the council members, and keep %s, because they can still adopt an amendment file, or a motion that is approved before then.", path);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

static int rotate_member(const struct tools_call *call, const char *dir)
{
	struct catalog_charter *charter = NULL;
	struct catalog_secret *secret = NULL;
	char next[NODE_DATADIR_PATH_BYTES], mounted[NODE_DATADIR_PATH_BYTES];
	bool is_mounted = node_mounted_path(dir, NODE_DATADIR_KEY, mounted);
	struct node_error error;
	int status, r = node_rotation_next(dir, NODE_DATADIR_KEY, next, &error);

	if (r == 0)
		r = finish_last_rotation(dir, is_mounted ? mounted : NULL, &error);
	if (r == 0 && tools_call_option(call, "cancel") != NULL)
		return cancel(call, dir, next);
	if (r == 0 && (r = node_datadir_charter(dir, &charter, &error)) == 0) {
		status = tools_command_charter_check_edition(call, charter, (struct catalog_span){0});
		catalog_charter_free(charter);
		if (status != 0)
			return status; /* before a new key exists */
	}
	if (r == 0 && node_keyfile_new(&secret) != 0)
		r = node_error_set(&error, -ENOMEM, "out of memory");
	if (r == 0)
		r = access(next, F_OK) == 0 ? node_keyfile_read(next, secret, &error)
					    : make_key(dir, next, secret, &error);
	status = r == 0 ? tools_command_charter_rotate(call, secret)
			: tools_call_fail_code(call, r, &error);
	node_keyfile_free(secret);
	if (status == 0 && !call->json)
		print_advice(call, dir);
	if (status == 0 && !call->json && is_mounted)
		tools_terminal_print(&call->out,
				     "%s copy\n  %s\n"
				     "into the secret that is mounted at\n  %s\n"
				     "and restart fedcatd. Until then, it uses the key in the node "
				     "directory.\n",
				     is_in_force(dir) ? "Now" : "When the amendment is in force, and not before,",
				     next, mounted);
	return status;
}

int tools_command_rotate_run(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	int status = tools_call_dir(call, dir);

	if (status != 0)
		return status;
	if (tools_call_option(call, "cancel") != NULL && tools_call_option(call, "node") != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--cancel is only for the member key");
	return tools_call_option(call, "node") != NULL ? rotate_node(call, dir)
						       : rotate_member(call, dir);
}
