#include "catalog/base/values.h"
#include "node/health/federation.h"
#include "node/health/turns.h"
#include "node/peer/second_copy.h"
#include "tools/command/operate/status.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/model/edition.h"
#include "catalog/base/value_get.h"
#include "node/answer/via.h"
#include "node/answer/confirm.h"
#include "node/answer/trust.h"
#include "tools/command/operate/charter_source.h"
#include "tools/command/operate/pull.h"
#include "tools/command/operate/running.h"
#include "tools/command/output.h"
#include "tools/command/publish/revoked.h"
#include "tools/command/table.h"

#define TIMEOUT_STANDARD 60
#define TIMEOUT_MAX      86400
#define EQUAL_MAX        4096
#define LABEL_WIDTH      12
#define POLL_MS          20

/* Add cells and remember the first failure, which is the caller's to look at once. */
static void add(struct tools_table *table, enum tools_terminal_style style, const char *text,
		int *r)
{
	if (*r == 0)
		*r = tools_table_add(table, style, text);
}

static void add_count(struct tools_table *table, uint64_t count, int *r)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(count, text);
	add(table, TOOLS_TERMINAL_PLAIN, text, r);
}

/* --- status -------------------------------------------------------------------------------- */

static void label(const struct tools_terminal *t, const char *text)
{
	tools_terminal_cell(t, TOOLS_TERMINAL_DIM, text, LABEL_WIDTH);
}

static const char *member_title(const struct catalog_value *answer, const char *name)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");

	return catalog_value_get_text(catalog_values_find(members, "name", name), "title");
}

/* Only while there is something to wait for. */
static void show_signing(const struct tools_call *call, const struct catalog_value *signing,
			 bool is_running)
{
	const struct tools_terminal *t = &call->out;
	bool is_replaced = catalog_value_get_bool(signing, "key_replaced");
	bool awaits_mirror = catalog_value_get_bool(signing, "awaits_mirror");
	char awaited[NODE_CONFIRM_AWAITED_BYTES];

	if (is_replaced || catalog_value_get_bool(signing, "key_spent")) {
		label(t, "Signing");
		tools_terminal_text(t, TOOLS_TERMINAL_BAD,
				    is_replaced ? "member key replaced" : "new member key needed");
		tools_terminal_print(t, "; see 'fedcat doctor'\n");
		return;
	}
	if (signing == NULL || catalog_value_type(signing) != CATALOG_VALUE_MAP ||
	    catalog_value_get_bool(signing, "confirmed"))
		return;
	node_confirm_awaited(signing, awaited);
	label(t, "Signing");
	tools_terminal_text(t, TOOLS_TERMINAL_WORSE, "not ready");
	if (catalog_value_get_bool(signing, "superseded"))
		tools_terminal_print(t, "; " NODE_SECOND_COPY_REASON "; see 'fedcat doctor'\n");
	else if (awaits_mirror)
		tools_terminal_print(t, "%s\n", awaited);
	else if (catalog_value_get_count(signing, "lost") > 0 &&
	    catalog_value_get_count(signing, "answered") >=
		    catalog_value_get_count(signing, "needed"))
		tools_terminal_print(
			t,
			"; %" PRIu64 " %s of this member's log %s missing from the store; "
			"see 'fedcat doctor'\n",
			catalog_value_get_count(signing, "lost"),
			catalog_value_get_count(signing, "lost") == 1 ? "entry" : "entries",
			catalog_value_get_count(signing, "lost") == 1 ? "is" : "are");
	else if (is_running)
		tools_terminal_print(t,
				     "; %" PRIu64 " of %" PRIu64
				     " %s confirmed the state of this member's log%s\n",
				     catalog_value_get_count(signing, "answered"),
				     catalog_value_get_count(signing, "needed"),
				     catalog_value_get_count(signing, "needed") == 1
					     ? "member has"
					     : "members have",
				     awaited);
	else
		tools_terminal_print(
			t, "; fedcatd must first confirm the log state with other members\n");
	if (awaited[0] != '\0') {
		label(t, "");
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN,
				    awaits_mirror ? "start " NODE_FEDERATION_MIRROR_ADVICE
						  : NODE_CONFIRM_ADVICE,
				    LABEL_WIDTH);
	}
}

/* Only if our member may not publish. */
static void show_standing(const struct tools_terminal *t, const struct catalog_value *answer)
{
	const char *standing = catalog_value_get_text(answer, "standing");

	if (standing[0] == '\0' || strcmp(standing, "member") == 0)
		return;
	label(t, "Membership");
	tools_terminal_text(t, TOOLS_TERMINAL_BAD, standing);
	tools_terminal_print(t, strcmp(standing, "expelled") == 0
					? " by the council; other nodes reject this node's entries "
					  "and connections\n"
					: " by the council; the member cannot publish until it is "
					  "readmitted, and this node gets updates only if its key "
					  "is in the charter\n");
}

/* Only while something is known of and lacking. */
static void show_fetching(const struct tools_call *call, const struct catalog_value *fetching)
{
	char text[TOOLS_COMMAND_PULL_BYTES];
	uint64_t still_s;

	if (fetching == NULL || catalog_value_type(fetching) != CATALOG_VALUE_MAP ||
	    catalog_value_get_count(fetching, "entries") == 0)
		return;
	tools_command_pull_estimate(fetching, text);
	still_s = catalog_value_get_count(fetching, "still");
	label(&call->out, "Pending");
	tools_terminal_print(&call->out, "%s%s", text,
			     catalog_value_get_bool(fetching, "waiting")
				     ? "; run 'fedcat pull' to fetch them"
				     : "");
	if (catalog_value_get_count(fetching, "unserved") > 0)
		tools_terminal_print(&call->out, "; no connected peer serves %" PRIu64 " of them",
				     catalog_value_get_count(fetching, "unserved"));
	else if (still_s >= NODE_FEDERATION_STILL_S)
		tools_terminal_print(&call->out, "; no progress for %" PRIu64 " minutes",
				     still_s / 60);
	tools_terminal_print(&call->out, "\n");
}

static void show_node(const struct tools_call *call, const struct catalog_value *answer,
		      const char *dir, bool is_running)
{
	const struct catalog_value *federation = catalog_value_get(answer, "federation");
	const char *member = catalog_value_get_text(answer, "member");
	const struct tools_terminal *t = &call->out;
	char text[TOOLS_OUTPUT_TEXT_BYTES], version[TOOLS_OUTPUT_TEXT_BYTES];

	label(t, "Federation");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_value_get_text(federation, "name"));
	tools_terminal_print(t, "  %.16s\n", catalog_value_get_text(federation, "id"));
	label(t, "Member");
	if (member[0] != '\0') {
		tools_terminal_print(t, "%s, ", member);
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, member_title(answer, member));
		tools_terminal_print(t, "\n");
	} else {
		tools_terminal_print(
			t, catalog_value_get_bool(answer, "joining")
				   ? "not admitted by the council yet; see 'fedcat doctor'\n"
				   : "none (mirror)\n");
	}
	show_standing(t, answer);
	label(t, "fedcatd");
	if (is_running) {
		tools_output_duration(catalog_value_get_count(answer, "uptime_s"), text);
		tools_terminal_text(t, TOOLS_TERMINAL_GOOD, "running");
		tools_output_version(answer, version);
		tools_terminal_print(t, " for %s, version %s\n", text, version);
	} else if (node_via_is_hosted(dir)) {
		tools_terminal_print(t, "not needed; this member publishes through a host\n");
	} else {
		tools_terminal_text(t, TOOLS_TERMINAL_WORSE, "not running");
		tools_terminal_print(t, "; start it with: ");
		tools_running_print_start(t, dir);
		tools_terminal_print(t, "\n");
	}
	show_signing(call, catalog_value_get(answer, "signing"), is_running);
	show_fetching(call, catalog_value_get(answer, "fetching"));
	label(t, "Catalogue");
	tools_output_count(catalog_value_get_count(answer, "listings"), text);
	tools_terminal_print(t, "%s dataset%s", text,
			     catalog_value_get_count(answer, "listings") == 1 ? "" : "s");
	tools_output_count(catalog_value_get_count(answer, "withdrawn"), text);
	tools_terminal_print(t, ", %s withdrawn", text);
	tools_output_count(catalog_value_get_count(answer, "entries"), text);
	tools_terminal_print(t, ", %s log %s\n", text,
			     catalog_value_get_count(answer, "entries") == 1 ? "entry" : "entries");
	label(t, "Disk usage");
	tools_output_bytes(catalog_value_get_count(answer, "store_bytes"), text);
	tools_terminal_print(t, "%s", text);
	tools_output_bytes(catalog_value_get_count(answer, "index_bytes"), text);
	tools_terminal_print(t, ", including %s for the search index", text);
	tools_output_count(catalog_value_get_count(answer, "index_missing"), text);
	if (catalog_value_get_count(answer, "index_missing") > 0)
		tools_terminal_print(t, " (%s %s not indexed yet)", text,
				     catalog_value_get_count(answer, "index_missing") == 1
					     ? "entry"
					     : "entries");
	tools_terminal_print(t, "\n");
	label(t, "Vector");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(answer, "vector"));
	tools_terminal_print(t, "\n");
}

/* What a log is; or that its member is no longer to add to it. */
static const char *state_of(const struct catalog_value *member)
{
	const char *standing = catalog_value_get_text(member, "standing");

	return strcmp(standing, "member") == 0 ? catalog_value_get_text(member, "state") : standing;
}

static enum tools_terminal_style state_style(const char *state)
{
	if (strcmp(state, "complete") == 0)
		return TOOLS_TERMINAL_GOOD;
	if (strcmp(state, "partial") == 0 || strcmp(state, "suspended") == 0)
		return TOOLS_TERMINAL_WORSE;
	if (strcmp(state, "broken") == 0 || strcmp(state, "forked") == 0)
		return TOOLS_TERMINAL_BAD;
	return TOOLS_TERMINAL_DIM;
}

static int show_members(const struct tools_call *call, const struct catalog_value *answer)
{
	static const struct tools_table_column columns[] = {
		{"Member", TOOLS_TABLE_LEFT, 0},     {"Title", TOOLS_TABLE_LEFT, 8},
		{"Datasets", TOOLS_TABLE_RIGHT, 0},  {"State", TOOLS_TABLE_LEFT, 0},
		{"Last entry", TOOLS_TABLE_LEFT, TOOLS_TABLE_SPARE},
		{"Current as of", TOOLS_TABLE_LEFT, 0}, {"Log size", TOOLS_TABLE_RIGHT, 0},
	};
	const struct catalog_value *members = catalog_value_get(answer, "members");
	char text[2 * TOOLS_OUTPUT_TEXT_BYTES];
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);

	for (size_t i = 0; i < catalog_value_count(members) && r == 0; i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *state = state_of(member);

		add(table, TOOLS_TERMINAL_BOLD, catalog_value_get_text(member, "name"), &r);
		add(table, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(member, "title"), &r);
		add_count(table, catalog_value_get_count(member, "live"), &r);
		if (strcmp(state, "partial") == 0)
			(void)snprintf(text, sizeof text, "%" PRIu64 " of %" PRIu64,
				       catalog_value_get_count(member, "entries"),
				       catalog_value_get_count(member, "target"));
		else
			(void)snprintf(text, sizeof text, "%.20s", state);
		add(table, state_style(state), text, &r);
		tools_output_day(catalog_value_get_text(member, "newest"), text);
		add(table, TOOLS_TERMINAL_PLAIN, text, &r);
		tools_output_time(catalog_value_get_text(member, "current"), text);
		add(table,
		    catalog_value_get_bool(member, "old") ? TOOLS_TERMINAL_WORSE
							  : TOOLS_TERMINAL_PLAIN,
		    text, &r);
		add_count(table, catalog_value_get_count(member, "target"), &r);
	}
	if (r == 0)
		tools_table_print(table, &call->out);
	tools_table_free(table);
	return r;
}

static void show_fork(const struct tools_terminal *t, const char *name,
		      const struct catalog_value *fork)
{
	const struct catalog_value *checkpoints = catalog_value_get(fork, "checkpoints");
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_text(t, TOOLS_TERMINAL_BAD, "Forked:");
	tools_terminal_print(t, " %s has signed two conflicting histories", name);
	for (size_t i = 0; i < catalog_value_count(checkpoints); i++) {
		const struct catalog_value *checkpoint = catalog_value_at(checkpoints, i, NULL);

		tools_output_count(catalog_value_get_count(checkpoint, "size"), text);
		tools_terminal_print(t, "%s %s %s with root %.16s",
				     i == 0 ? ": one checkpoint has" : ", the other has", text,
				     catalog_value_get_count(checkpoint, "size") == 1 ? "entry"
										      : "entries",
				     catalog_value_get_text(checkpoint, "root"));
	}
	tools_terminal_print(
		t,
		". New entries of this log are rejected; stored entries remain readable.\n        "
		"To export the proof: fedcat fork show %s --output %s.fork\n",
		name, name);
}

/* A council that contradicts itself. */
static void show_conflicts(const struct tools_call *call, const struct catalog_value *answer)
{
	const struct catalog_value *numbers =
		catalog_value_get(catalog_value_get(answer, "federation"), "conflicts");
	const struct tools_terminal *t = &call->out;

	for (size_t i = 0; i < catalog_value_count(numbers); i++) {
		int64_t number = catalog_value_int(catalog_value_at(numbers, i, NULL));

		tools_terminal_text(t, TOOLS_TERMINAL_BAD, "Council:");
		tools_terminal_print(
			t,
			" two conflicting versions of amendment %" PRId64
			" were signed.\n         "
			"To export the proof: fedcat charter conflict %" PRId64 " --output %" PRId64
			".conflict\n",
			number, number, number);
	}
}

static void show_motions(const struct tools_terminal *t, const struct catalog_value *motions)
{
	uint64_t open = catalog_value_get_count(motions, "open");
	uint64_t waiting = catalog_value_get_count(motions, "waiting");
	char expires[TOOLS_OUTPUT_TEXT_BYTES];

	if (open == 0)
		return;
	tools_output_time(catalog_value_get_text(motions, "expires"), expires);
	tools_terminal_text(t, waiting > 0 ? TOOLS_TERMINAL_WORSE : TOOLS_TERMINAL_PLAIN,
			    "Motions:");
	tools_terminal_print(t, " %" PRIu64 " open", open);
	if (waiting > 0)
		tools_terminal_print(t, ", %" PRIu64 " waiting for this member's vote", waiting);
	tools_terminal_print(t, ".\n         Next expiry: %s. See 'fedcat charter list'.\n",
			     expires);
}

/* What the federation decided that this version does not understand. */
static void show_later(const struct tools_call *call, const struct catalog_value *answer)
{
	const struct catalog_value *federation = catalog_value_get(answer, "federation");

	if (catalog_value_get_count(federation, "edition") <= CATALOG_EDITION &&
	    catalog_value_get_count(federation, "not_understood") == 0)
		return;
	tools_terminal_text(&call->out, TOOLS_TERMINAL_WORSE, "Charter:");
	tools_terminal_print(&call->out,
			     " some changes are not supported by this version; see 'fedcat charter "
			     "show'.\n         Install a newer fedcat.\n");
}

/* A member that has more listings than the charter lets it. */
static void show_over(const struct tools_terminal *t, const struct catalog_value *member,
		      const struct catalog_value *federation)
{
	const struct catalog_value *profile = catalog_value_get(federation, "profile");
	char live[TOOLS_OUTPUT_TEXT_BYTES], limit[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(catalog_value_get_count(member, "live"), live);
	tools_output_count(catalog_value_get_count(profile, "listings"), limit);
	tools_terminal_text(t, TOOLS_TERMINAL_WORSE, "Over limit:");
	tools_terminal_print(t, " %s has %s listings; the charter allows %s per member.\n",
			     catalog_value_get_text(member, "name"), live, limit);
}

/* Nodes that misbehaved. */
static void show_kept_out(const struct tools_terminal *t, const struct catalog_value *list)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *out = catalog_value_at(list, i, NULL);
		const char *name = catalog_value_get_text(out, "member");
		char text[TOOLS_OUTPUT_TEXT_BYTES];

		tools_output_duration(catalog_value_get_count(out, "seconds"), text);
		tools_terminal_text(t, TOOLS_TERMINAL_WORSE, "Banned:");
		tools_terminal_print(t, " a node of %s, for another %s (%s)\n",
				     name[0] != '\0' ? name : "an unknown member", text,
				     catalog_value_get_text(out, "reason"));
	}
}

static void show_holes(const struct tools_terminal *t, const struct catalog_value *holes)
{
	constexpr size_t SHOWN_MAX = 10;

	for (size_t i = 0; i < catalog_value_count(holes) && i < SHOWN_MAX; i++) {
		tools_terminal_text(t, TOOLS_TERMINAL_WORSE, "Unavailable:");
		tools_terminal_print(t, " a cut-off has left ");
		tools_terminal_text(t, TOOLS_TERMINAL_BOLD,
				    catalog_value_text(catalog_value_at(holes, i, NULL)));
		tools_terminal_print(t, " without a text.\n");
	}
	if (catalog_value_count(holes) > SHOWN_MAX)
		tools_terminal_print(t, "More listings are unavailable; --json names up to 100.\n");
}

/* What people should know of the members' logs: forks, and who has not been heard of for long. */
static void show_warnings(const struct tools_call *call, const struct catalog_value *answer)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");
	const struct tools_terminal *t = &call->out;

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const struct catalog_value *fork = catalog_value_get(member, "fork");
		char text[TOOLS_OUTPUT_TEXT_BYTES];

		if (catalog_value_type(fork) == CATALOG_VALUE_MAP) {
			show_fork(t, catalog_value_get_text(member, "name"), fork);
			continue;
		}
		if (catalog_value_get_bool(member, "over"))
			show_over(t, member, catalog_value_get(answer, "federation"));
		if (!catalog_value_get_bool(member, "old"))
			continue;
		tools_terminal_text(t, TOOLS_TERMINAL_WORSE,
				    node_trust_is_hosted(member) ? "Overdue:" : "Stale:");
		if (node_federation_is_ahead(member)) {
			tools_output_time(node_federation_clock(member), text);
			tools_terminal_print(t,
					     " %s has signed a timestamp in the future (%s). Check "
					     "the clocks of both machines.\n",
					     catalog_value_get_text(member, "name"), text);
			continue;
		}
		tools_output_time(catalog_value_get_text(member, "current"), text);
		if (catalog_value_get_text(member, "current")[0] != '\0')
			tools_terminal_print(t, " %s was last confirmed current at %s",
					     catalog_value_get_text(member, "name"), text);
		else
			tools_terminal_print(t, " %s has never sent an attestation",
					     catalog_value_get_text(member, "name"));
		if (node_trust_is_hosted(member))
			tools_terminal_print(
				t, ". It is hosted, with a %" PRIu64 "-day update interval.\n",
				catalog_value_get_count(catalog_value_get(member, "hosting"),
							"interval"));
		else
			tools_terminal_print(
				t, "; no attestation has arrived for two days. Its node may "
				   "be down or unreachable, or its clock may be behind.\n");
	}
}

static int show_peers(const struct tools_call *call, const struct catalog_value *answer)
{
	static const struct tools_table_column columns[] = {
		{"Peer", TOOLS_TABLE_LEFT, 0},      {"Address", TOOLS_TABLE_LEFT, 9},
		{"Direction", TOOLS_TABLE_LEFT, 0}, {"Catalogue", TOOLS_TABLE_LEFT, 0},
		{"Received", TOOLS_TABLE_RIGHT, 0}, {"Sent", TOOLS_TABLE_RIGHT, 0},
	};
	const struct catalog_value *peers = catalog_value_get(answer, "peers");
	char text[TOOLS_OUTPUT_TEXT_BYTES];
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);

	for (size_t i = 0; i < catalog_value_count(peers) && r == 0; i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);
		const char *name = catalog_value_get_text(peer, "member"), *catalogue = "?";
		bool greeted = catalog_value_get_bool(peer, "greeted"),
		     equal = catalog_value_get_bool(peer, "equal");

		if (greeted)
			catalogue = equal ? "equal" : "differs";
		add(table, TOOLS_TERMINAL_BOLD, name[0] != '\0' ? name : "?", &r);
		add(table, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(peer, "address"), &r);
		add(table, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(peer, "direction"), &r);
		add(table, equal ? TOOLS_TERMINAL_GOOD : TOOLS_TERMINAL_WORSE, catalogue, &r);
		tools_output_bytes(catalog_value_get_count(peer, "bytes_in"), text);
		add(table, TOOLS_TERMINAL_PLAIN, text, &r);
		tools_output_bytes(catalog_value_get_count(peer, "bytes_out"), text);
		add(table, TOOLS_TERMINAL_PLAIN, text, &r);
	}
	if (r == 0)
		tools_table_print(table, &call->out);
	tools_table_free(table);
	return r;
}

static int show_status(const struct tools_call *call, struct catalog_value *answer, bool is_running)
{
	char full[NODE_TURNS_TEXT_BYTES];
	char dir[NODE_DATADIR_PATH_BYTES];
	int r, status;

	status = tools_call_dir(call, dir);
	if (status != 0)
		return status;
	show_node(call, answer, dir, is_running);
	tools_terminal_print(&call->out, "\n");
	r = show_members(call, answer);
	if (r == 0)
		show_conflicts(call, answer);
	if (r == 0)
		show_later(call, answer);
	if (r == 0)
		show_motions(&call->out, catalog_value_get(answer, "motions"));
	if (r == 0)
		show_warnings(call, answer);
	if (r == 0)
		show_holes(&call->out, catalog_value_get(answer, "holes"));
	if (r == 0)
		show_kept_out(&call->out, catalog_value_get(answer, "kept_out"));
	if (r == 0 && catalog_value_count(catalog_value_get(answer, "peers")) > 0) {
		tools_terminal_print(&call->out, "\n");
		r = show_peers(call, answer);
	} else if (r == 0 && node_turns_is_turned_away(answer)) {
		tools_terminal_print(&call->out, "\nNo peers connected; %s.\n",
				     NODE_TURNS_WAITING);
	} else if (r == 0 && is_running) {
		tools_terminal_print(&call->out, "\nNo peers connected.\n");
		if (node_trust_count_with_node(answer) > 1 &&
		    (catalog_value_get_text(answer, "member")[0] != '\0' ||
		     !node_datadir_is_joining(dir)))
			tools_terminal_print(&call->out, "To give the address of another node: "
							 "fedcatd --peers MEMBER@HOST:PORT\n");
	}
	if (r == 0 && node_turns_is_full(answer, full))
		tools_terminal_print(&call->out, "\nThis node is full: %s.\n", full);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* --wait-equal and --vector.  Returns 0 or an exit status. */
static int wait_first(const struct tools_call *call, struct node_client *client)
{
	const char *vector = tools_call_option(call, "vector");
	struct catalog_value *request, *answer = NULL;
	unsigned long peers, timeout_s;
	int status;

	status = tools_call_number(call, "wait-equal", 0, EQUAL_MAX, 0, &peers);
	if (status == 0)
		status = tools_call_number(call, "timeout", 0, TIMEOUT_MAX, TIMEOUT_STANDARD,
					   &timeout_s);
	if (status != 0 || (vector == NULL && tools_call_option(call, "wait-equal") == NULL))
		return status;
	if (!node_client_running(client))
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "cannot wait for other nodes: fedcatd is not running in "
				       "this node directory; start fedcatd first");
	request = tools_call_request("wait");
	catalog_map_optional(&request, "vector", vector);
	catalog_map_value(&request, "equal", catalog_value_new_int((int64_t)peers));
	catalog_map_value(&request, "timeout_ms", catalog_value_new_int((int64_t)timeout_s * 1000));
	status = tools_call_ask(call, client, request, &answer);
	catalog_value_free(answer);
	return status;
}

static int check_federation(const struct tools_call *call)
{
	struct tools_charter_source source = {.name = "this node's charter"};
	int status;

	if (tools_call_option(call, "federation") == NULL)
		return 0;
	status = tools_call_charter(call, &source.charter);
	if (status == 0)
		status = tools_charter_source_check(call, &source);
	catalog_charter_free(source.charter);
	return status;
}

int tools_command_status_run(const struct tools_call *call)
{
	struct catalog_value *answer = NULL;
	struct node_client *client;
	bool is_running;
	int status;

	status = tools_call_open(call, &client);
	if (status != 0)
		return status;
	is_running = node_client_running(client);
	status = wait_first(call, client);
	if (status == 0)
		status = check_federation(call);
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("status"), &answer);
	if (status == 0 && call->json) {
		catalog_map_bool(&answer, "running", is_running);
		tools_command_revoked_status(call, client, &answer);
		status = tools_call_print_json(call, answer);
	} else if (status == 0) {
		status = show_status(call, answer, is_running);
		tools_command_revoked_status(call, client, &answer);
	}
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

/* --- stop ---------------------------------------------------------------------------------- */

static int show_stopped(const struct tools_call *call, bool was_running)
{
	struct catalog_value *answer;
	int status;

	if (!call->json) {
		tools_terminal_print(&call->out, "%s\n",
				     was_running ? "fedcatd has stopped."
						 : "fedcatd is not running.");
		return 0;
	}
	answer = catalog_value_new_map();
	catalog_map_bool(&answer, "was_running", was_running);
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

/* Wait until the directory is free: fedcatd holds it to its last breath. */
static int wait_unlocked(const struct tools_call *call, unsigned long timeout_s)
{
	uint64_t due_ns = uv_hrtime() + (uint64_t)timeout_s * 1000000000u;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r, fd, status;

	status = tools_call_dir(call, dir);
	if (status != 0)
		return status;
	for (;;) {
		r = node_datadir_share(dir, &fd, &error);
		if (r == 0)
			node_datadir_unlock(fd);
		if (r != -EBUSY)
			return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
		if (uv_hrtime() >= due_ns)
			return tools_call_fail(
				call, TOOLS_EXIT_BUSY,
				"fedcatd did not stop within %lu seconds; check its log",
				timeout_s);
		uv_sleep(POLL_MS);
	}
}

int tools_command_status_stop(const struct tools_call *call)
{
	struct catalog_value *answer = NULL;
	struct node_client *client;
	unsigned long timeout_s;
	bool is_running;
	int status;

	status = tools_call_number(call, "timeout", 0, TIMEOUT_MAX, TIMEOUT_STANDARD, &timeout_s);
	if (status == 0)
		status = tools_call_open(call, &client);
	if (status != 0)
		return status;
	is_running = node_client_running(client);
	if (is_running)
		status = tools_call_ask(call, client, tools_call_request("stop"), &answer);
	catalog_value_free(answer);
	node_client_close(client);
	if (status == 0 && is_running)
		status = wait_unlocked(call, timeout_s);
	return status == 0 ? show_stopped(call, is_running) : status;
}
