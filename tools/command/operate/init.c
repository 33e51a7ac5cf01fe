#include "tools/command/operate/init.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "node/home/secretfile.h"
#include "tools/command/draft.h"
#include "tools/command/operate/running.h"

/* Read and verify the charter and, with --key, look at the key.  *ret_member is NULL for a mirror.
 */
static int read_terms(const struct tools_call *call, struct catalog_buffer *bytes,
		      struct catalog_charter **ret_charter,
		      const struct catalog_member **ret_member)
{
	const char *path = tools_call_option(call, "charter");
	const char *key_path = tools_call_option(call, "key");
	struct node_error error;
	struct catalog_key key;
	bool is_encrypted;
	int r;

	if (path == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--charter FILE is required; to create a new federation, "
				       "see 'fedcat federation create --help'");
	r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, bytes, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	r = catalog_charter_new(catalog_buffer_span(bytes), ret_charter);
	if (r != 0)
		return tools_call_fail(
			call, r == -EKEYREJECTED ? TOOLS_EXIT_UNVERIFIED : TOOLS_EXIT_FAILED,
			"%s: %s", path,
			r == -EKEYREJECTED
				? "the charter is not signed by its council; get a new copy"
				: "not a valid charter for this version of fedcat; get a new copy");
	*ret_member = NULL;
	if (key_path == NULL)
		return 0;
	r = node_keyfile_look(key_path, &is_encrypted, &key, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	*ret_member = catalog_charter_member_with_key(*ret_charter, &key);
	if (*ret_member == NULL)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: no member of \"%s\" has this key; check that the key "
				       "belongs to this federation",
				       key_path, catalog_charter_name(*ret_charter));
	return 0;
}

/* Where the node's own key is to be read: --node-key, else beside --key.  Returns whether there is
 * one. */
static bool find_node_key(const struct tools_call *call, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	const char *given = tools_call_option(call, "node-key");
	const char *member_key = tools_call_option(call, "key"), *slash;
	size_t len;

	if (given != NULL) {
		(void)snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%s",
			       given); /* else: not found */
		return true;
	}
	if (member_key == NULL)
		return false;
	slash = strrchr(member_key, '/');
	len = slash != NULL ? (size_t)(slash - member_key) + 1 : 0;
	if (len + sizeof NODE_DATADIR_NODE_KEY > NODE_DATADIR_PATH_BYTES)
		return false;
	(void)snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%.*s%s", (int)len, member_key,
		       NODE_DATADIR_NODE_KEY); /* it fits */
	return access(ret_path, F_OK) == 0;
}

/* The node's own key. */
struct own {
	char from[NODE_DATADIR_PATH_BYTES]; /* it is copied from there, encrypted or not; or */
	struct gossip_noise_secret *secret; /* a new one */
	struct catalog_node_key key;
	bool is_known; /* the charter has it */
};

/* The key that goes with the member's, which the others know if the member had none before; else a
 * new one: of a mirror, or where nobody opens the member's key. */
static int make_node_key(const struct tools_call *call, struct gossip_noise_secret **ret_secret)
{
	const char *path = tools_call_option(call, "key");
	struct catalog_secret *member = NULL;
	struct node_error error;
	int r = 0;

	if (path != NULL)
		r = node_keyfile_new(&member);
	if (r == 0 && path != NULL && node_keyfile_read(path, member, &error) == 0)
		r = node_nodekey_derive(member, ret_secret);
	else if (r == 0)
		r = node_nodekey_generate(ret_secret);
	node_keyfile_free(member);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* --node-key, else the one beside --key, else make one.  Returns 0 or an exit status. */
static int choose_node(const struct tools_call *call, const struct catalog_charter *charter,
		       struct own *own)
{
	struct node_error error;
	bool is_encrypted;

	if (find_node_key(call, own->from)) {
		int r = node_nodekey_look(own->from, &is_encrypted, &own->key, &error);

		if (r != 0)
			return tools_call_fail_code(call, r, &error);
	} else {
		int status = make_node_key(call, &own->secret);

		own->from[0] = '\0';
		if (status != 0)
			return status;
		gossip_noise_public(own->secret, &own->key);
	}
	own->is_known = catalog_charter_member_with_node(charter, &own->key) != NULL;
	return 0;
}

static int show(const struct tools_call *call, const struct catalog_charter *charter,
		const struct catalog_member *member, const char *dir, const struct own *own)
{
	char hex[NODE_NODEKEY_HEX_BYTES];
	const struct tools_terminal *t = &call->out;
	struct catalog_value *answer;
	char id[CATALOG_HASH_HEX_BYTES];
	int status;

	node_nodekey_hex(&own->key, hex);
	catalog_hash_to_hex(catalog_charter_federation(charter), id);
	if (call->json) {
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "dir", dir);
		catalog_map_optional(&answer, "node", hex);
		catalog_map_bool(&answer, "known", own->is_known);
		catalog_map_optional(&answer, "federation", id);
		catalog_map_value(&answer, "member",
				  member != NULL ? catalog_value_new_string(member->name)
						 : catalog_value_new_null());
		status = tools_call_print_json(call, answer);
		catalog_value_free(answer);
		return status;
	}
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, dir);
	tools_terminal_print(t, " is now a node of ");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_charter_name(charter));
	tools_terminal_print(t, " (federation %.16s)", id);
	if (member != NULL)
		tools_terminal_print(t, " and publishes as %s.\n", member->name);
	else
		tools_terminal_print(t, " and runs as a mirror.\n");
	if (!own->is_known)
		tools_terminal_say(
			t,
			"Other nodes reject this node until a member authorises its node key with "
			"'fedcat key delegate':\n  %s%s",
			hex,
			member != NULL ? "\nIf this will be the member's only node, copy node.key "
					 "from the previous node, or see docs/reference/backup.md."
				       : "");
	if (member != NULL && catalog_charter_member_count(charter) == 1)
		tools_terminal_say(t,
				   "There is no other member to confirm the state of this member's "
				   "log. If the member has published before, first import its log "
				   "from a mirror or a backup: fedcat bundle import FILE");
	tools_terminal_print(t, "Start the node with: ");
	tools_running_print_start(t, dir);
	tools_terminal_print(t, "\n");
	return 0;
}

/* Put the keys that there are into dir as they are, encrypted or not. */
static int copy_keys(const char *member, const char *node, const char *dir,
		     struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = 0;

	if (member != NULL && (r = node_datadir_path(dir, NODE_DATADIR_KEY, path, ret_error)) == 0)
		r = node_keyfile_copy(member, path, ret_error);
	if (r == 0 && node[0] != '\0' &&
	    (r = node_datadir_path(dir, NODE_DATADIR_NODE_KEY, path, ret_error)) == 0)
		r = node_secretfile_copy(node, path, ret_error);
	return r;
}

int tools_command_init_run(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES], draft[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member = NULL;
	struct catalog_charter *charter = NULL;
	struct own own = {.secret = NULL};
	struct catalog_buffer bytes = {0};
	struct node_error error;
	int r, status;

	status = tools_call_dir(call, dir);
	if (status == 0)
		status = tools_draft_check(call, dir);
	if (status == 0)
		status = read_terms(call, &bytes, &charter, &member);
	if (status == 0)
		status = choose_node(call, charter, &own);
	if (status == 0)
		status = tools_draft_begin(call, dir, draft);
	if (status != 0)
		goto out;
	r = tools_draft_write(draft, catalog_buffer_span(&bytes), NULL, own.secret, &error);
	if (r == 0)
		r = copy_keys(member != NULL ? tools_call_option(call, "key") : NULL, own.from,
			      draft, &error);
	status = tools_draft_end(call, draft, dir, r, &error);
	if (status == 0)
		status = show(call, charter, member, dir, &own);
out:
	node_nodekey_free(own.secret);
	catalog_charter_free(charter);
	catalog_buffer_close(&bytes);
	return status;
}
