#include "tools/command/operate/init.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "node/home/secretfile.h"
#include "tools/command/operate/charter_source.h"
#include "tools/command/operate/seeds.h"
#include "tools/command/draft.h"
#include "tools/command/operate/key_recovery.h"
#include "tools/command/operate/running.h"
#include "tools/web/outgoing.h"

/* Read and verify the charter. */
static int read_charter(const struct tools_call *call, struct tools_charter_source *source)
{
	const char *path = source->name;
	struct node_error error;
	int r;

	if (path == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--charter FILE is required; to create a new federation, "
				       "see 'fedcat federation create --help'");
	if (catalog_url_is_http(path)) {
		tools_outgoing_load(call);
		r = tools_charter_source_read(source, &error);
		return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
	}
	r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, &source->bytes, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	r = catalog_charter_new(catalog_buffer_span(&source->bytes), &source->charter);
	if (r != 0)
		return tools_call_fail(
			call, r == -EKEYREJECTED ? TOOLS_EXIT_UNVERIFIED : TOOLS_EXIT_FAILED,
			"%s: %s", path,
			r == -EKEYREJECTED
				? "the charter is not signed by its council; get a new copy"
				: "not a valid charter for this version of fedcat; get a new copy");
	return 0;
}

/* Find the member that has --key.  *ret_member stays NULL for a mirror, and *ret_recovered unless
 * the key is in a recovery file. */
static int find_member(const struct tools_call *call, const struct catalog_charter *charter,
		       const struct catalog_member **ret_member,
		       struct catalog_secret **ret_recovered)
{
	const char *key_path = tools_call_option(call, "key");
	struct node_error error;
	struct catalog_key key;
	bool is_encrypted;
	int r = 0, status;

	if (key_path == NULL)
		return 0;
	status = tools_key_recovery_open(call, key_path, charter, ret_recovered);
	if (status != 0)
		return status;
	if (*ret_recovered != NULL)
		node_keyfile_public(*ret_recovered, &key);
	else
		r = node_keyfile_look(key_path, &is_encrypted, &key, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	*ret_member = catalog_charter_member_with_key(charter, &key);
	if (*ret_member == NULL)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: no member of \"%s\" has this key; check that the key "
				       "belongs to this federation",
				       key_path, catalog_charter_name(charter));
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
	bool is_recovered; /* the member key came from a recovery file */
};

/* The key that goes with the member's, which the others know if the member had none before; else a
 * new one: of a mirror, or where nobody opens the member's key. */
static int make_node_key(const struct tools_call *call, const struct catalog_secret *recovered,
			 struct gossip_noise_secret **ret_secret)
{
	const char *path = tools_call_option(call, "key");
	struct catalog_secret *member = NULL;
	struct node_error error;
	int r = 0;

	if (path != NULL)
		r = node_keyfile_new(&member);
	if (r == 0 && recovered != NULL)
		r = node_nodekey_derive(recovered, ret_secret);
	else if (r == 0 && path != NULL && node_keyfile_read(path, member, &error) == 0)
		r = node_nodekey_derive(member, ret_secret);
	else if (r == 0)
		r = node_nodekey_generate(ret_secret);
	node_keyfile_free(member);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* --node-key, else the one beside --key, else make one.  Returns 0 or an exit status. */
static int choose_node(const struct tools_call *call, const struct catalog_charter *charter,
		       const struct catalog_secret *recovered, struct own *own)
{
	struct node_error error;
	bool is_encrypted;

	if (find_node_key(call, own->from)) {
		int r = node_nodekey_look(own->from, &is_encrypted, &own->key, &error);

		if (r != 0)
			return tools_call_fail_code(call, r, &error);
	} else {
		int status = make_node_key(call, recovered, &own->secret);

		own->from[0] = '\0';
		if (status != 0)
			return status;
		gossip_noise_public(own->secret, &own->key);
	}
	own->is_known = catalog_charter_member_with_node(charter, &own->key) != NULL;
	return 0;
}

/* What to expect of the first start, and what the operator must still do. */
static void advise(const struct tools_terminal *t, const struct tools_charter_source *source,
		   const struct catalog_member *member, const struct own *own)
{
	char hex[NODE_NODEKEY_HEX_BYTES];

	node_nodekey_hex(&own->key, hex);
	if (source->url[0] != '\0' && !source->is_known && !own->is_recovered)
		tools_terminal_say(t, "The charter is trusted on first use. Verify the federation "
				      "id with a member.");
	if (own->is_recovered)
		tools_terminal_say(t, "The member key is stored without a passphrase; see 'fedcat "
				      "key encrypt'. Once the node runs, do not publish from a "
				      "browser or with --via: two publishers can fork the log.");
	if (own->is_known)
		return;
	if (member != NULL)
		tools_terminal_say(t, "The node will fetch the member's log from other nodes and "
				      "then authorise its own node key. 'fedcat status' shows when "
				      "it can publish.");
	else
		tools_terminal_say(
			t,
			"Other nodes reject this node until a member authorises its node key with "
			"'fedcat key delegate':\n  %s",
			hex);
}

static int show(const struct tools_call *call, const struct tools_charter_source *source,
		const struct catalog_member *member, const char *dir, const struct own *own)
{
	const struct catalog_charter *charter = source->charter;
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
	advise(t, source, member, own);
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

/* Create the directory with the charter and the keys.  No secret stays in memory. */
static int create(const struct tools_call *call, const struct tools_charter_source *source,
		  const char *dir, const struct catalog_member **ret_member, struct own *own)
{
	struct catalog_secret *recovered = NULL;
	char draft[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r, status = find_member(call, source->charter, ret_member, &recovered);

	if (status == 0)
		status = choose_node(call, source->charter, recovered, own);
	if (status == 0)
		status = tools_draft_begin(call, dir, draft);
	if (status != 0)
		goto out;
	own->is_recovered = recovered != NULL;
	r = tools_draft_write(draft, catalog_buffer_span(&source->bytes), recovered, own->secret,
			      &error);
	if (r == 0)
		r = copy_keys(recovered == NULL ? tools_call_option(call, "key") : NULL, own->from,
			      draft, &error);
	if (r == 0 && source->ca_file != NULL)
		r = tools_seeds_keep_ca(draft, source->ca_file, &error);
	status = tools_draft_end(call, draft, dir, r, &error);
out:
	node_nodekey_free(own->secret);
	own->secret = NULL;
	node_keyfile_free(recovered);
	return status;
}

int tools_command_init_run(const struct tools_call *call)
{
	struct tools_charter_source source = {.name = tools_call_option(call, "charter"),
					      .ca_file = tools_call_option(call, "ca")};
	const struct catalog_member *member = NULL;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct own own = {.secret = NULL};
	int status = tools_call_dir(call, dir);

	if (status == 0)
		status = tools_draft_check(call, dir);
	if (status == 0)
		status = read_charter(call, &source);
	if (status == 0)
		status = tools_charter_source_check(call, &source);
	if (status == 0)
		status = create(call, &source, dir, &member, &own);
	if (status == 0) {
		tools_charter_source_seeds(dir, &source);
		status = show(call, &source, member, dir, &own);
	}
	catalog_charter_free(source.charter);
	catalog_buffer_close(&source.bytes);
	return status;
}
