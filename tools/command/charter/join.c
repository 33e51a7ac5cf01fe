/* tools/command/charter/join.c - keys are made once: asked again, it prints the request that is
 * there. */
#include "tools/command/charter/join.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/log/node.h"
#include "gossip/noise.h"
#include "node/ask/channel.h"
#include "node/home/config.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/peer/recovery.h"
#include "tools/command/charter/apply.h"
#include "tools/command/charter/charter_change.h"
#include "tools/command/operate/charter_source.h"
#include "tools/command/operate/seeds.h"
#include "tools/command/dial.h"
#include "tools/harvest/fetch.h"
#include "tools/web/outgoing.h"
#include "tools/command/operate/running.h"
#include "tools/command/output.h"

#define DIALLED_MAX     3
#define CLOCK_OFF_S     300 /* more is worth a word */

/* Whether fedcatd runs this command at its start (node/daemon/join.h). */
static bool is_automatic(void)
{
	return getenv("FEDCAT_JOIN_AS") != NULL;
}

/* --- the directory ---------------------------------------------------------------------------- */

/* Make what is not there of a node's directory: the charter, a member's key, a node's key. */
static int make_directory(const char *dir, struct tools_charter_source *source, struct catalog_secret *ret_secret,
			  struct gossip_noise_secret **ret_node, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r;

	r = node_datadir_adopt_bytes(dir, source->name, catalog_buffer_span(&source->bytes), error);
	if (r == 0)
		r = node_datadir_path(dir, NODE_DATADIR_KEY, path, error);
	if (r != 0)
		return r;
	if (node_mounted_path(dir, NODE_DATADIR_KEY, path) || access(path, F_OK) == 0) {
		r = node_keyfile_read(path, ret_secret, error);
	} else {
		struct catalog_key key;

		node_keyfile_generate(ret_secret);
		node_keyfile_public(ret_secret, &key);
		r = node_recovery_mark_new(dir, &key, error);
		if (r == 0)
			r = node_keyfile_write(path, ret_secret, error);
	}
	if (r == 0 && node_mounted_path(dir, NODE_DATADIR_NODE_KEY, path))
		return node_nodekey_read(path, ret_node, error);
	return r == 0 ? node_nodekey_open(dir, ret_secret, ret_node, error) : r;
}

/* Write the request into the directory. */
static int write_request(const char *dir, const struct catalog_charter *charter,
			 struct catalog_member *member, const struct catalog_secret *secret,
			 const struct gossip_noise_secret *node, struct catalog_buffer *text,
			 struct node_error *error)
{
	struct catalog_buffer request = {0};
	char path[NODE_DATADIR_PATH_BYTES];
	int r;

	if (member->node_count == CATALOG_CHARTER_NODES_MAX)
		return node_error_set(error, -E2BIG,
				      "too many nodes in the join request (limit 8)");
	if (node != NULL)
		gossip_noise_public(node, &member->nodes[member->node_count++]);
	r = catalog_join_write(catalog_charter_federation(charter), member, secret, &request);
	if (r == 0)
		r = catalog_armour_write("JOIN REQUEST", catalog_buffer_span(&request), text);
	catalog_buffer_close(&request);
	if (r != 0)
		return node_error_set(error, r, "cannot create the join request: %s",
				      r == -EINVAL ? "invalid name, title, country or address; see "
						     "'man fedcat-join'"
						   : node_error_words(r));
	r = node_datadir_path(dir, NODE_DATADIR_JOINING, path, error);
	return r == 0 ? node_datadir_write(path, catalog_buffer_span(text), 0644, error) : r;
}

/* --- what is said ----------------------------------------------------------------------------- */

/* What the new directory believes from now on, and why. */
static void show_trust(const struct tools_call *call, const struct tools_charter_source *source)
{
	const struct catalog_charter *charter = source->charter;
	const struct catalog_council *council = catalog_charter_council(charter);
	const struct tools_terminal *t = &call->out;
	char id[CATALOG_HASH_HEX_BYTES], print[NODE_KEYFILE_FINGERPRINT_BYTES];

	catalog_hash_to_hex(catalog_charter_federation(charter), id);
	tools_terminal_print(t, "Federation: ");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_charter_name(charter));
	tools_terminal_print(t, " (%zu member%s), id\n  %s\nCouncil (%u must sign):\n",
			     catalog_charter_member_count(charter),
			     catalog_charter_member_count(charter) == 1 ? "" : "s", id,
			     council->threshold);
	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(charter, &council->keys[i]);

		node_keyfile_fingerprint(&council->keys[i], print);
		tools_terminal_print(t, "  %s  %s\n", print,
				     member != NULL ? member->name : "(belongs to no member)");
	}
	if (source->is_known)
		tools_terminal_print(t, "The charter matches --federation.\n\n");
	else if (source->is_there)
		tools_terminal_print(t,
				     "The node directory already belongs to this federation.\n\n");
	else
		tools_terminal_say(t,
				   "The charter from %s is trusted on first use%s. Verify the "
				   "federation id with an existing member.\n",
				   source->name,
				   strncasecmp(source->name, "http:", 5) == 0
					   ? ", but it was fetched over plain HTTP and could have "
					     "been modified in transit"
					   : "");
}

/* A node that knows nobody whom it can reach would wait for ever, admitted or not. */
static void warn_of_reach(const struct tools_terminal *t, const struct tools_charter_source *source)
{
	const struct catalog_charter *charter = source->charter;
	size_t known = source->seeds, tried = 0, answered = 0;
	const struct node_config *config = tools_outgoing_config();
	char proxy[NODE_CONFIG_PLACE_BYTES];

	if (!config->is_proxy_set && config->proxy.place.host[0] != '\0') {
		node_config_print_place(&config->proxy.place, proxy);
		tools_terminal_say(t,
				   "A service does not inherit this shell's proxy. If the node needs "
				   "it, add to the configuration file:\n  proxy = http://%s\n",
				   proxy);
	}
	if (source->seeds > 0)
		return;
	for (size_t i = 0; i < catalog_charter_member_count(charter) && answered == 0; i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct node_socket_place place;

		if (member->address_count == 0 ||
		    node_config_place(member->addresses[0], &place, NULL) != 0)
			continue;
		known++;
		if (tried == DIALLED_MAX || node_proxy_applies(&config->proxy, place.host))
			continue;
		tried++;
		answered += tools_dial_try(&place, TOOLS_DIAL_MS) == 0;
	}
	if (known == 0)
		tools_terminal_say(
			t, "No node addresses are available yet. Get an address from a member and "
			   "add it to the configuration file:\n  peers = MEMBER@HOST:PORT\n");
	else if (tried > 0 && answered == 0)
		tools_terminal_say(t,
				   "Cannot connect to any other node (%zu tried). Check that this "
				   "machine may connect to port 7420 on other hosts, then run "
				   "'fedcat doctor' to test again.\n",
				   tried);
}

/* What a member signs carries its time, and others do not believe what is of tomorrow. */
static void warn_of_clock(const struct tools_terminal *t, const struct tools_charter_source *source)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];
	int64_t ahead_s;

	if (source->url[0] == '\0' ||
	    tools_fetch_clock(source->url, source->ca_file, &ahead_s) != 0 ||
	    llabs((long long)ahead_s) < CLOCK_OFF_S)
		return;
	tools_output_duration((uint64_t)llabs((long long)ahead_s), text);
	tools_terminal_say(
		t,
		"This machine's clock is %s %s the clock of %s. Correct it before you start the "
		"node (timedatectl set-ntp true), because signed entries contain timestamps.\n",
		text, ahead_s > 0 ? "ahead of" : "behind", source->name);
}

static void show_hosted(const struct tools_terminal *t, const struct tools_charter_source *source,
			const char *dir)
{
	tools_terminal_say(t, "Ask the host's operator to run 'fedcat host add' with your member's "
			      "name. Once the member is admitted, publish with:");
	tools_terminal_print(t, "  fedcat publish FILE --via ");
	if (source->server != NULL)
		tools_terminal_print(t, "%.*s", (int)(strlen(source->url) - strlen("/charter")),
				     source->url);
	else
		tools_terminal_print(t, "URL");
	tools_terminal_print(t, " --dir ");
	tools_terminal_argument(t, dir);
	tools_terminal_print(t, "\n");
}

static int show(const struct tools_call *call, const struct tools_charter_source *source, const char *dir,
		const struct catalog_key *key, const struct catalog_buffer *text, const char *link,
		bool waits)
{
	char id[CATALOG_HASH_HEX_BYTES], print[NODE_KEYFILE_FINGERPRINT_BYTES];
	const struct tools_terminal *t = &call->out;
	struct catalog_value *answer;
	int status;

	node_keyfile_fingerprint(key, print);
	if (call->json) {
		catalog_hash_to_hex(catalog_charter_federation(source->charter), id);
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "dir", dir);
		catalog_map_optional(&answer, "federation", id);
		catalog_map_optional(&answer, "name", catalog_charter_name(source->charter));
		catalog_map_optional(&answer, "trusted",
				     source->is_known   ? "named"
				     : source->is_there ? "before"
							: "first-use");
		catalog_map_optional(&answer, "fingerprint", print);
		catalog_map_optional(&answer, "application", link[0] != '\0' ? link : NULL);
		catalog_map_value(&answer, "seeds", catalog_value_new_int((int64_t)source->seeds));
		catalog_map_value(&answer, "request",
				  catalog_value_new_string_n((const char *)text->bytes, text->len));
		status = tools_call_print_json(call, answer);
		catalog_value_free(answer);
		return status;
	}
	show_trust(call, source);
	if (link[0] != '\0') {
		tools_terminal_print(t,
				     "The join request was sent. Follow your application at this "
				     "private link:\n  %s\n\n",
				     link);
	} else {
		tools_terminal_print(t, "Send this join request to a council member of ");
		tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_charter_name(source->charter));
		tools_terminal_print(t,
				     ".\nThe council member runs:\n  fedcat charter propose "
				     "--admit-request FILE\n\n%.*s\n",
				     (int)text->len, (const char *)text->bytes);
	}
	tools_terminal_say(t,
			   "The council will see the fingerprint of your member key. Confirm it by "
			   "telephone:\n  %s\n",
			   print);
	if (!source->is_hosted)
		warn_of_reach(t, source);
	warn_of_clock(t, source);
	if (source->is_hosted)
		show_hosted(t, source, dir);
	if (source->is_hosted || is_automatic())
		return 0;
	tools_terminal_say(t, "To publish through another member's node instead of running your "
			      "own, repeat the command with --hosted and send that request.\n");
	tools_terminal_say(
		t, "%s",
		waits ? "The node is starting and will synchronise once the member is admitted. "
			"Press Ctrl-C to stop it. To start it again, run:"
		      : "Start the node now. It will synchronise once the member is admitted:");
	tools_terminal_print(t, "  ");
	tools_running_print_start(t, dir);
	tools_terminal_print(t, "\n");
	return 0;
}

/* Become the node of the directory: the fedcatd beside this program, or the one that PATH has. */
static int wait_as_node(const struct tools_call *call, const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES], *slash;
	ssize_t len = readlink("/proc/self/exe", path, sizeof path - sizeof "fedcatd");

	(void)fflush(call->out.file); /* what fails here fails again when it ends */
	if (len > 0) {
		path[len] = '\0';
		slash = strrchr(path, '/');
		memcpy(slash + 1, "fedcatd", sizeof "fedcatd");
		(void)execl(path, "fedcatd", "--dir", dir, (char *)NULL);
	}
	(void)execlp("fedcatd", "fedcatd", "--dir", dir, (char *)NULL);
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot start fedcatd: %s",
			       strerror(errno));
}

/* Whether the command goes on as the node: as --wait says, or if somebody looks on. */
static int read_wait(const struct tools_call *call, const char *dir, bool *ret_waits)
{
	const char *text = tools_call_option(call, "wait");
	bool is_seen = !call->json && call->out.columns != 0 && isatty(STDIN_FILENO) &&
		       strcmp(dir, NODE_DATADIR_SERVICE) != 0; /* that has a user of its own */
	struct node_channel *running = NULL;

	if (text == NULL && is_seen && node_channel_open(dir, &running) == 0)
		is_seen = false; /* it does already */
	node_channel_free(running);
	*ret_waits = text == NULL ? is_seen : strcmp(text, "yes") == 0;
	if (text == NULL || *ret_waits || strcmp(text, "no") == 0)
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_USAGE, "--wait \"%.20s\": expected yes or no",
			       text);
}

/* Refuse a name that belongs to a member with another key than the one in dir. */
static int check_name(const char *dir, const struct catalog_charter *charter, const char *name,
		      struct node_error *error)
{
	const struct catalog_member *owner = catalog_charter_member_named(charter, name);
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key key;
	bool is_encrypted;

	if (owner == NULL || node_datadir_path(dir, NODE_DATADIR_KEY, path, error) != 0)
		return 0;
	(void)node_mounted_path(dir, NODE_DATADIR_KEY, path); /* or the path stays */
	if (node_keyfile_look(path, &is_encrypted, &key, error) == 0 &&
	    catalog_charter_member_with_key(charter, &key) == owner)
		return 0;
	return node_error_set(error, -EPERM,
			      "the short name \"%s\" already belongs to %.200s (%s); choose another, "
			      "or, if this server replaces that member's, restore its backup with "
			      "'fedcat restore BACKUP' first",
			      name, owner->title, owner->country);
}

/* Make the keys and the request; what is there already stays. */
static int make_request(const char *dir, struct tools_charter_source *source, struct catalog_member *member,
			struct catalog_key *ret_key, struct node_error *error)
{
	struct gossip_noise_secret *node = NULL;
	struct catalog_charter *charter = NULL;
	struct catalog_secret *secret = NULL;
	const struct catalog_member *known;
	struct catalog_buffer text = {0};
	int r;

	if (source->is_check)
		return check_name(dir, source->charter, member->name, error);
	r = node_keyfile_new(&secret);
	if (r != 0)
		return node_error_set(error, r, "out of memory");
	r = make_directory(dir, source, secret, &node, error);
	if (r == 0)
		r = node_datadir_charter(dir, &charter, error);
	if (r == 0) {
		node_keyfile_public(secret, ret_key);
		known = catalog_charter_member_with_key(charter, ret_key);
		if (known != NULL)
			r = node_error_set(error, is_automatic() ? -EALREADY : -EPERM,
					   "%s already belongs to the member %s", dir, known->name);
	}
	if (r == 0)
		r = write_request(dir, charter, member, secret, source->is_hosted ? NULL : node,
				  &text, error);
	catalog_charter_free(charter);
	catalog_buffer_close(&text);
	node_nodekey_free(node);
	node_keyfile_free(secret);
	return r;
}

/* The same in a child process, so that this one, which fetches, never has the keys in memory. */
static int make_request_in_child(const char *dir, struct tools_charter_source *source,
				 struct catalog_member *member, struct catalog_key *ret_key,
				 struct node_error *error)
{
	struct {
		int code;
		struct node_error error;
		struct catalog_key key;
	} *result = mmap(NULL, sizeof *result, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
			 -1, 0);
	pid_t pid;
	int r;

	if (result == MAP_FAILED)
		return node_error_set(error, -ENOMEM, "out of memory");
	result->code =
		node_error_set(&result->error, -EIO,
			       "%s: the process that creates the keys did not finish; repeat "
			       "the command",
			       dir);
	pid = fork();
	if (pid == 0) {
		result->code = make_request(dir, source, member, &result->key, &result->error);
		_exit(0);
	}
	while (pid > 0 && waitpid(pid, NULL, 0) < 0 && errno == EINTR)
		;
	r = result->code;
	if (r == 0)
		*ret_key = result->key;
	else
		*error = result->error;
	(void)munmap(result, sizeof *result); /* cannot fail for a whole mapping */
	return r;
}

static int join(const struct tools_call *call, const char *dir, struct tools_charter_source *source,
		struct catalog_member *member, bool waits)
{
	char path[NODE_DATADIR_PATH_BYTES], link[TOOLS_APPLY_LINK_BYTES] = "";
	struct catalog_buffer text = {0};
	struct catalog_key key;
	struct node_error error;
	int status, r = node_datadir_path(dir, NODE_DATADIR_CHARTER, path, &error);

	source->is_there = r == 0 && access(path, F_OK) == 0;
	if (r == 0)
		r = make_request_in_child(dir, source, member, &key, &error);
	if (r == -EALREADY) { /* a member's mounted keys with an empty volume */
		tools_charter_source_seeds(dir, source);
		return 0;
	}
	if (r == 0 && catalog_charter_member_named(source->charter, member->name) != NULL)
		tools_terminal_say(&call->err,
				   "Warning: a member already has the short name %s, so the council "
				   "cannot admit another. To replace that member's server, use "
				   "'fedcat restore'.",
				   member->name);
	if (r == 0)
		r = node_datadir_path(dir, NODE_DATADIR_JOINING, path, &error);
	if (r == 0)
		r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, &text, &error);
	if (r == 0 && source->ca_file != NULL)
		r = tools_seeds_keep_ca(dir, source->ca_file, &error);
	if (r == 0)
		tools_charter_source_seeds(dir, source);
	status = r == 0 ? tools_apply_send(call, dir, source, catalog_buffer_span(&text), link)
			: tools_call_fail_code(call, r, &error);
	if (status == 0)
		status = show(call, source, dir, &key, &text, link, waits);
	catalog_buffer_close(&text);
	return status;
}

static int check(const struct tools_call *call, const char *dir, struct tools_charter_source *source,
		 struct catalog_member *member)
{
	struct catalog_value *answer;
	struct catalog_key unused;
	struct node_error error;
	int status, r = make_request_in_child(dir, source, member, &unused, &error);

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	if (!call->json) {
		show_trust(call, source);
		if (source->url[0] != '\0')
			tools_terminal_say(&call->out, "The charter is at %s", source->url);
		return 0;
	}
	answer = catalog_value_new_map();
	catalog_map_optional(&answer, "name", catalog_charter_name(source->charter));
	catalog_map_optional(&answer, "charter", source->url[0] != '\0' ? source->url : NULL);
	catalog_map_bool(&answer, "applications", tools_apply_is_offered(source));
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

int tools_command_join_run(const struct tools_call *call)
{
	const char *spec = tools_call_option(call, "as");
	struct tools_charter_source source = {.name = call->words[0], .ca_file = tools_call_option(call, "ca")};
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_member member = {0};
	struct node_error error;
	bool waits = false;
	int r, status = tools_call_dir(call, dir);

	source.is_hosted = tools_call_option(call, "hosted") != NULL;
	source.is_check = tools_call_option(call, "check") != NULL;
	if (status == 0 && !source.is_hosted && !source.is_check)
		status = read_wait(call, dir, &waits);
	if (status == 0 && spec == NULL && !source.is_check)
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "--as is required; add --as \"NAME=TITLE,country=CC\"");
	if (status == 0 && spec != NULL)
		status = tools_charter_change_member(call, "as", spec, TOOLS_CHARTER_CHANGE_NO_KEY,
						     &member);
	if (status != 0)
		return status;
	tools_outgoing_load(call);
	r = tools_charter_source_read(&source, &error);
	status = r == 0 ? tools_charter_source_check(call, &source) : tools_call_fail_code(call, r, &error);
	if (status == 0)
		status = source.is_check ? check(call, dir, &source, &member)
					 : join(call, dir, &source, &member, waits);
	catalog_charter_free(source.charter);
	catalog_buffer_close(&source.bytes);
	return status == 0 && waits ? wait_as_node(call, dir) : status;
}
