/* tools/command/operate/health.c - asks fedcatd and nobody else: opening the store ourselves would
 * keep a fedcatd that starts at this moment from it, and say nothing about it. */
#include "tools/command/operate/health.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/trust.h"
#include "node/answer/via.h"
#include "node/home/age.h"
#include "node/home/services.h"
#include "node/peer/seen.h"
#include "tools/command/output.h"
#include "tools/command/operate/rotation.h"
#include "tools/command/operate/running.h"

#define NOTHING_FITS     (1u << 20) /* bytes free */
#define TIMEOUT_STANDARD 5
#define TIMEOUT_MAX      600
#define NAMES_SHOWN      3
#define APPROVED_S       3600 /* in which an approved motion should be adopted */

enum state { STATE_OK, STATE_DEGRADED, STATE_UNHEALTHY };

static const char *const words[] = {"ok", "degraded", "unhealthy"};

enum check {
	CHECK_FEDCATD,
	CHECK_STORE,
	CHECK_DISK,
	CHECK_LOGS,
	CHECK_PEERS,
	CHECK_CLOCK,
	CHECK_REPLICATION,
	CHECK_CHARTER,
	CHECK_MOTIONS,
	CHECK_KEYS,
	OWN
};

#define CHECKS (OWN + NODE_SERVICES) /* the services follow fedcatd's own checks */

static const char *const names[OWN] = {"fedcatd", "store",       "disk",    "logs",    "peers",
				       "clock",   "replication", "charter", "motions", "keys"};

struct finding {
	const char *service;
	bool made;
	enum state state;
	char text[NODE_ERROR_BYTES];
};

static void found(struct finding *findings, enum check check, enum state state, const char *format,
		  ...) __attribute__((format(printf, 4, 5)));

static void found(struct finding *findings, enum check check, enum state state, const char *format,
		  ...)
{
	struct finding *finding = &findings[check];
	va_list args;

	if (finding->made && finding->state >= state)
		return; /* the worst of a check is what is said */
	finding->made = true;
	finding->state = state;
	va_start(args, format);
	(void)vsnprintf(finding->text, sizeof finding->text, format, args); /* cut: for people */
	va_end(args);
}

/* --- reading the answer -------------------------------------------------------------------- */

/* Names in a sentence: the first few, and how many more. */
struct list {
	size_t count;
	char text[NAMES_SHOWN * (CATALOG_HASH_HEX_BYTES + 2) + 32]; /* member names or keys */
};

static void add_name(struct list *list, const char *name)
{
	size_t len = strlen(list->text);

	list->count++;
	if (list->count <= NAMES_SHOWN)
		(void)snprintf(list->text + len, sizeof list->text - len, "%s%s",
			       len > 0 ? ", " : "", name); /* it fits */
}

static void end_list(struct list *list)
{
	size_t len = strlen(list->text);

	if (list->count > NAMES_SHOWN)
		(void)snprintf(list->text + len, sizeof list->text - len, " and %zu more",
			       list->count - NAMES_SHOWN); /* it fits */
}

/* --- checks -------------------------------------------------------------------------------- */

static void check_disk(const char *dir, struct finding *findings)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];
	struct statvfs disk;
	uint64_t free_bytes;

	if (statvfs(dir, &disk) != 0) {
		found(findings, CHECK_DISK, STATE_UNHEALTHY, "%s: %s", dir, strerror(errno));
		return;
	}
	free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
	tools_output_bytes(free_bytes, text);
	if ((disk.f_flag & ST_RDONLY) != 0)
		found(findings, CHECK_DISK, STATE_UNHEALTHY, "the file system of %s is read-only",
		      dir);
	else if (free_bytes < TOOLS_COMMAND_HEALTH_DISK_BAD)
		found(findings, CHECK_DISK, STATE_UNHEALTHY,
		      free_bytes < NOTHING_FITS ? "%s free on the disk of %s: the disk is full"
						: "only %s free on the disk of %s; free some space",
		      text, dir);
	else if (free_bytes < TOOLS_COMMAND_HEALTH_DISK_WORSE)
		found(findings, CHECK_DISK, STATE_DEGRADED, "%s free on the disk of %s", text, dir);
	else
		found(findings, CHECK_DISK, STATE_OK, "%s free", text);
}

/* What the disk says to fedcatd, which has just tried: there are quotas and limits, and disks that
 * fail. */
static void check_storing(const struct catalog_value *answer, struct finding *findings)
{
	const char *trouble = catalog_value_get_text(answer, "trouble");

	if (trouble[0] != '\0')
		found(findings, CHECK_DISK, STATE_UNHEALTHY, "%s", trouble);
}

static void check_logs(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");
	struct list marked = {0}, old = {0}, overdue = {0};
	const char *own = catalog_value_get_text(answer, "member");
	size_t complete = 0, partial = 0;

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *state = catalog_value_get_text(member, "state"),
			   *name = catalog_value_get_text(member, "name");
		bool bad = strcmp(state, "forked") == 0 || strcmp(state, "broken") == 0;

		if (bad && strcmp(name, own) == 0)
			found(findings, CHECK_LOGS, STATE_DEGRADED,
			      "this member's log (%s) is marked as %s, so publishing is blocked; "
			      "see 'fedcat fork show %s' and contact the council",
			      name, state, name);
		else if (!bad && catalog_value_get_bool(member, "old") &&
			 node_trust_is_hosted(member))
			add_name(&overdue, name);
		else if (catalog_value_get_bool(member, "old") && strcmp(name, own) == 0)
			found(findings, CHECK_LOGS, STATE_DEGRADED,
			      "this node has not signed an attestation for %s in two days, so "
			      "other nodes report the log as stale; the member key is missing or "
			      "new, or the log state is not confirmed yet",
			      name);
		else if (bad)
			add_name(&marked, name);
		else if (catalog_value_get_bool(member, "old"))
			add_name(&old, name);
		complete += strcmp(state, "complete") == 0;
		partial += strcmp(state, "partial") == 0;
	}
	end_list(&marked);
	end_list(&old);
	end_list(&overdue);
	if (marked.count > 0)
		found(findings, CHECK_LOGS, STATE_DEGRADED, "marked as forked or broken: %s",
		      marked.text);
	if (old.count > 0)
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "no attestation for two days from %s; the node may be down or unreachable, "
		      "or its clock may be behind",
		      old.text);
	if (overdue.count > 0)
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "hosted members whose update is overdue: %s", overdue.text);
	found(findings, CHECK_LOGS, STATE_OK, "%zu %s complete, %zu partial", complete,
	      complete == 1 ? "log" : "logs", partial);
}

/* Whether the council lets our member publish. */
static void check_standing(const struct catalog_value *answer, struct finding *findings)
{
	const char *standing = catalog_value_get_text(answer, "standing"),
		   *own = catalog_value_get_text(answer, "member");

	if (strcmp(standing, "expelled") == 0)
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%s has been expelled from the federation; other nodes reject this node's "
		      "entries and connections",
		      own);
	else if (strcmp(standing, "suspended") == 0)
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%s is suspended and cannot publish until the council readmits it", own);
	else if (catalog_value_get_bool(catalog_value_get(answer, "signing"), "key_replaced"))
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%s cannot publish: the charter names another member key; see 'fedcat "
		      "doctor'",
		      own);
	else if (catalog_value_get_bool(catalog_value_get(answer, "signing"), "key_spent"))
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%s cannot publish until the council replaces its member key; run 'fedcat "
		      "key rotate', and then 'fedcat revoked'",
		      own);
}

bool tools_command_health_lacks_key(const char *dir, const struct catalog_value *status)
{
	struct node_seen *seen = NULL;
	bool lacks = catalog_value_get_text(status, "member")[0] == '\0' &&
		     node_seen_open(dir, (int64_t)time(NULL), &seen, NULL) == 0 &&
		     node_seen_has_own(seen);

	node_seen_free(seen);
	return lacks;
}

/* Other members' nodes may yet give back what a store has lost. */
static void check_lost(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *signing = catalog_value_get(answer, "signing");
	uint64_t lost = catalog_value_type(signing) == CATALOG_VALUE_MAP
				? catalog_value_get_count(signing, "lost")
				: 0;

	if (lost > 0 &&
	    (node_trust_count_with_node(answer) == 1 ||
	     catalog_value_get_count(answer, "uptime_s") >= TOOLS_COMMAND_HEALTH_START_S))
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%" PRIu64
		      " %s of this member's log %s missing from the store, so signing is "
		      "blocked; see 'fedcat doctor'",
		      lost, lost == 1 ? "entry" : "entries", lost == 1 ? "is" : "are");
}

/* Something is known of that is not here, and nothing of it comes. */
static void check_fetching(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *fetching = catalog_value_get(answer, "fetching");
	uint64_t still_s = catalog_value_type(fetching) == CATALOG_VALUE_MAP
				   ? catalog_value_get_count(fetching, "still")
				   : 0;

	if (still_s >= TOOLS_COMMAND_HEALTH_STILL_S)
		found(findings, CHECK_LOGS, STATE_DEGRADED,
		      "%" PRIu64 " %s pending, and none has arrived for %" PRIu64
		      " minutes; the connected peers do not have them or are not sending them; see "
		      "'fedcat status'",
		      catalog_value_get_count(fetching, "entries"),
		      catalog_value_get_count(fetching, "entries") == 1 ? "entry is"
									: "entries are",
		      still_s / 60);
}

/* The condition can be permanent, so hiding the member's listings ends the report. */
static void check_unserved(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");
	struct list missing = {0}, held = {0};

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");
		bool is_partial = strcmp(catalog_value_get_text(member, "state"), "partial") == 0;

		if (catalog_values_contain_text(catalog_value_get(answer, "unserved"), name) &&
		    catalog_value_get_text(member, "hidden_by")[0] == '\0')
			add_name(is_partial ? &missing : &held, name);
	}
	end_list(&missing);
	end_list(&held);
	if (missing.count > 0)
		found(findings, CHECK_REPLICATION, STATE_DEGRADED,
		      "no connected peer can serve the log of %s; a listing may have been erased "
		      "after a cut-off; see 'man fedcat-health'",
		      missing.text);
	if (held.count > 0)
		found(findings, CHECK_REPLICATION, STATE_DEGRADED,
		      "new nodes cannot get the log of %s from this node, because a listing was "
		      "erased after the cut-off; see 'man fedcat-health'",
		      held.text);
}

static void check_rivals(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *peers = catalog_value_get(answer, "peers");

	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);
		const char *name = catalog_value_get_text(peer, "member");
		uint64_t number = catalog_value_get_count(peer, "rival");

		if (number > 0)
			found(findings, CHECK_CHARTER, STATE_DEGRADED,
			      "a node of %s follows a rival of amendment %" PRIu64
			      "; unless the next amendment resolves this, run 'fedcat charter submit "
			      "CHARTER --replace' on the nodes of the wrong branch",
			      name[0] != '\0' ? name : "an unknown member", number);
	}
}

static void check_motions(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *motions = catalog_value_get(answer, "motions");
	const struct catalog_value *seats = catalog_value_get(motions, "waiting_for");
	const char *since = catalog_value_get_text(motions, "approved_since");
	char limit[CATALOG_DATE_BYTES_MAX + 1];
	struct list waiting = {0};

	catalog_date_from_seconds((int64_t)time(NULL) - APPROVED_S, limit);
	if (since[0] == '\0' || strcmp(since, limit) > 0) /* dates of this form sort as text */
		return;
	for (size_t i = 0; i < catalog_value_count(seats); i++)
		add_name(&waiting, catalog_value_text(catalog_value_at(seats, i, NULL)));
	end_list(&waiting);
	found(findings, CHECK_MOTIONS, STATE_DEGRADED,
	      "a motion was approved over an hour ago but is not adopted%s%s; see 'fedcat charter "
	      "list', or use an amendment file",
	      waiting.count > 0 ? ", waiting for the nodes of " : "", waiting.text);
}

static void check_node_keys(const char *dir, struct finding *findings)
{
	struct catalog_value *request = tools_call_request("revoked"), *answer = NULL;
	const struct catalog_value *list;
	struct node_error ignored;
	struct list keys = {0};

	catalog_map_count(&request, "limit", 1);
	(void)tools_running_send(dir, request, &answer, &ignored); /* a mirror refuses */
	list = catalog_value_get(answer, "node_withdrawals");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		add_name(&keys, catalog_value_get_text(catalog_value_at(list, i, NULL), "key"));
	end_list(&keys);
	if (keys.count > 0)
		found(findings, CHECK_KEYS, STATE_DEGRADED,
		      "an amendment revoked the withdrawal of these node keys: %s; run 'fedcat "
		      "revoked'",
		      keys.text);
	catalog_value_free(answer);
}

static void check_peers(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *peers = catalog_value_get(answer, "peers");
	const struct catalog_value *signing = catalog_value_get(answer, "signing");
	size_t members = node_trust_count_with_node(answer), linked = 0;
	bool starting = catalog_value_get_count(answer, "uptime_s") < TOOLS_COMMAND_HEALTH_START_S;
	char full[TOOLS_ROTATION_TEXT_BYTES];
	const char *waiting = catalog_value_get_bool(answer, "joining")
				      ? "waiting for the council to admit this member; "
				      : "";

	for (size_t i = 0; i < catalog_value_count(peers); i++)
		linked += catalog_value_get_bool(catalog_value_at(peers, i, NULL), "greeted");
	if (linked == 0 && tools_rotation_is_turned_away(answer))
		found(findings, CHECK_PEERS, STATE_DEGRADED, TOOLS_ROTATION_WAITING);
	else if (linked == 0 && members > 1 && !starting)
		found(findings, CHECK_PEERS, STATE_DEGRADED,
		      "%sno peers connected; the catalogue is served but not updated", waiting);
	else if (!starting && catalog_value_type(signing) == CATALOG_VALUE_MAP &&
		 !catalog_value_get_bool(signing, "confirmed") &&
		 catalog_value_get_count(signing, "lost") == 0)
		found(findings, CHECK_PEERS, STATE_DEGRADED,
		      "this member cannot publish yet: %" PRIu64 " of %" PRIu64
		      " %s confirmed the state of its log",
		      catalog_value_get_count(signing, "answered"),
		      catalog_value_get_count(signing, "needed"),
		      catalog_value_get_count(signing, "needed") == 1 ? "member has"
								      : "members have");
	if (tools_rotation_is_full(answer, full))
		found(findings, CHECK_PEERS, STATE_DEGRADED, "%s", full);
	found(findings, CHECK_PEERS, STATE_OK, "%s%zu %s connected", waiting, linked,
	      linked == 1 ? "node" : "nodes");
}

static void check_http(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *http = catalog_value_get(answer, "http");

	if (catalog_value_get_bool(http, "full"))
		found(findings, CHECK_FEDCATD, STATE_DEGRADED,
		      "the limit of %" PRIu64 " HTTP connections was reached in the last ten "
					      "minutes (since start-up: %" PRIu64
		      " requests refused, %" PRIu64 " slow clients disconnected); limit the "
						    "connections per client in the reverse proxy",
		      catalog_value_get_count(http, "connections_max"),
		      catalog_value_get_count(http, "refused"),
		      catalog_value_get_count(http, "slow"));
}

/* What is signed carries its member's clock: one that is ahead tells of a clock that is wrong. */
static void check_clock(const struct catalog_value *answer, struct finding *findings)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");
	char limit[CATALOG_DATE_BYTES_MAX + 1];
	struct list ahead = {0};

	catalog_date_from_seconds((int64_t)time(NULL) + TOOLS_COMMAND_HEALTH_AHEAD_S, limit);
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");

		/* Dates of this form sort as text. */
		if (strcmp(tools_output_clock(member), limit) <= 0)
			continue;
		add_name(&ahead, name);
		if (strcmp(name, catalog_value_get_text(answer, "member")) == 0)
			found(findings, CHECK_CLOCK, STATE_DEGRADED,
			      "the clock is behind this node's own log: timestamps from %s are in "
			      "the future (%s); check this machine's clock",
			      name, tools_output_clock(member));
	}
	end_list(&ahead);
	if (ahead.count > 0)
		found(findings, CHECK_CLOCK, STATE_DEGRADED,
		      "timestamps from %s are in the future; check the clocks of both machines",
		      ahead.text);
	found(findings, CHECK_CLOCK, STATE_OK, "no timestamps in the future");
}

/* An old record is ignored: it belongs to an editor that is no longer in use. */
static void check_jump(const char *dir, const char *service, struct finding *findings)
{
	struct node_age_record record;

	if (node_age_read(dir, &record) == 0 && record.wait_s > 0 &&
	    record.last_s > (int64_t)time(NULL) - NODE_AGE_WAIT_S)
		found(findings, CHECK_CLOCK, STATE_DEGRADED,
		      "clock jump or downtime of more than seven days: %s has suspended deletion "
		      "by age for %" PRId64 " h of running time; check the clock",
		      service, (record.wait_s + 3599) / 3600);
}

static void check_federation(const char *dir, const struct catalog_value *answer,
			     struct finding *findings)
{
	char editor[NODE_DATADIR_PATH_BYTES];

	check_standing(answer, findings);
	check_lost(answer, findings);
	check_logs(answer, findings);
	check_fetching(answer, findings);
	check_unserved(answer, findings);
	check_rivals(answer, findings);
	check_motions(answer, findings);
	check_clock(answer, findings);
	check_jump(dir, "fedcatd", findings);
	if (node_datadir_path(dir, "editor", editor, NULL) == 0)
		check_jump(editor, "the editor", findings);
}

int tools_command_health_problem(const char *dir, const struct catalog_value *status,
				 struct node_error *ret_error)
{
	struct finding findings[CHECKS] = {0};

	check_federation(dir, status, findings);
	for (size_t i = 0; i < OWN; i++)
		if (findings[i].state != STATE_OK)
			return node_error_set(ret_error, -EIO, "%s", findings[i].text);
	return 0;
}

/* Never unhealthy: restarting fedcatd does not repair another service. */
static void check_services(const char *dir, struct finding *findings)
{
	struct node_service_state states[NODE_SERVICES];
	struct catalog_value *own;
	struct node_error ignored;

	(void)tools_running_ask(dir, "member", &own, &ignored); /* a mirror has none */
	node_services_check(dir, catalog_value_get_text(catalog_value_get(own, "details"), "inbox"),
			    states);
	catalog_value_free(own);
	for (unsigned i = 0; i < NODE_SERVICES; i++) {
		findings[OWN + i].service = states[i].name;
		if (states[i].is_watched)
			found(findings, OWN + i, states[i].is_failing ? STATE_DEGRADED : STATE_OK,
			      "%s", states[i].text);
	}
}

/* --- asking -------------------------------------------------------------------------------- */

/* Ask fedcatd for its status.  NULL: there is none. */
static struct catalog_value *ask(const char *dir, struct finding *findings)
{
	struct catalog_value *answer;
	struct node_error error;

	switch (tools_running_ask(dir, "status", &answer, &error)) {
	case TOOLS_RUNNING_NOT:
		if (node_via_is_hosted(dir))
			found(findings, CHECK_FEDCATD, STATE_OK,
			      "not needed; this member publishes through a host");
		else
			found(findings, CHECK_FEDCATD, STATE_UNHEALTHY,
			      "%s; start fedcatd and check its log", error.text);
		break;
	case TOOLS_RUNNING_SILENT:
		found(findings, CHECK_FEDCATD, STATE_UNHEALTHY, "%s", error.text);
		break;
	case TOOLS_RUNNING_ANSWERS:
		found(findings, CHECK_FEDCATD, STATE_OK, "running");
		if (answer == NULL)
			found(findings, CHECK_STORE, STATE_UNHEALTHY, "%s", error.text);
		else
			found(findings, CHECK_STORE, STATE_OK, "readable");
		break;
	}
	return answer;
}

/* --- what is said -------------------------------------------------------------------------- */

static enum state worst_of(const struct finding *findings)
{
	enum state worst = STATE_OK;

	for (size_t i = 0; i < CHECKS; i++)
		if (findings[i].made && findings[i].state > worst)
			worst = findings[i].state;
	return worst;
}

static int print_json(const struct tools_call *call, const struct finding *findings)
{
	struct catalog_value *list = catalog_value_new_list(), *report;
	int status;

	for (size_t i = 0; i < CHECKS && list != NULL; i++) {
		struct catalog_value *one;

		if (!findings[i].made)
			continue;
		one = catalog_value_new_map();
		catalog_map_optional(&one, "check", i < OWN ? names[i] : findings[i].service);
		catalog_map_optional(&one, "state", words[findings[i].state]);
		catalog_map_optional(&one, "text", findings[i].text);
		if (catalog_value_append(list, one) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	report = catalog_value_new_map();
	catalog_map_optional(&report, "health", words[worst_of(findings)]);
	catalog_map_value(&report, "checks", list);
	status = tools_call_print_json(call, report);
	catalog_value_free(report);
	return status;
}

/* One line: what is worst first, and all that is as it should be only if everything is. */
static void print_line(const struct tools_call *call, const struct finding *findings)
{
	static const enum tools_terminal_style styles[] = {
		TOOLS_TERMINAL_GOOD, TOOLS_TERMINAL_WORSE, TOOLS_TERMINAL_BAD};
	enum state worst = worst_of(findings);
	const char *between = ": ";

	tools_terminal_text(&call->out, styles[worst], words[worst]);
	for (int state = worst; state >= (worst > STATE_OK ? STATE_DEGRADED : STATE_OK); state--) {
		for (size_t i = 0; i < CHECKS; i++) {
			if (!findings[i].made || (int)findings[i].state != state)
				continue;
			if (state == STATE_OK && i != CHECK_DISK && i != CHECK_LOGS &&
			    i != CHECK_PEERS)
				continue;
			tools_terminal_print(&call->out, "%s", between);
			tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, findings[i].text);
			between = "; ";
		}
	}
	tools_terminal_print(&call->out, "\n");
}

static const char *too_late = "";

/* Nothing but what a signal handler may do. */
static void on_alarm(int number)
{
	(void)number;
	(void)!write(STDOUT_FILENO, too_late, strlen(too_late)); /* the exit code says it, too */
	_exit(TOOLS_EXIT_FAILED);
}

/* End with a sentence when fedcatd hangs, since nobody waits for a health check. */
static void limit_time(const struct tools_call *call, unsigned long timeout_s)
{
	static const char plain[] = "unhealthy: fedcatd did not respond in time\n";
	static const char json[] =
		"{\"checks\":[{\"check\":\"fedcatd\",\"state\":\"unhealthy\",\"text\":\"fedcatd "
		"did not respond in time\"}],\"health\":\"unhealthy\"}\n";

	too_late = call->json ? json : plain;
	(void)signal(SIGALRM, on_alarm); /* fails for no signal that there is */
	(void)alarm((unsigned)timeout_s);
}

int tools_command_health_run(const struct tools_call *call)
{
	struct finding findings[CHECKS] = {0};
	struct catalog_value *answer;
	char dir[NODE_DATADIR_PATH_BYTES];
	unsigned long timeout_s;
	enum state worst;
	int status;

	status = tools_call_number(call, "timeout", 1, TIMEOUT_MAX, TIMEOUT_STANDARD, &timeout_s);
	if (status == 0)
		status = tools_call_dir(call, dir);
	if (status != 0)
		return status;
	limit_time(call, timeout_s);
	check_disk(dir, findings);
	answer = ask(dir, findings);
	if (answer != NULL) {
		check_storing(answer, findings);
		if (tools_command_health_lacks_key(dir, answer))
			found(findings, CHECK_LOGS, STATE_DEGRADED,
			      "the member key is missing or retired; see 'fedcat doctor'");
		check_federation(dir, answer, findings);
		check_node_keys(dir, findings);
		check_peers(answer, findings);
		check_http(answer, findings);
		check_services(dir, findings);
	}
	(void)alarm(0); /* it answered */
	catalog_value_free(answer);
	worst = worst_of(findings);
	if (call->json)
		status = print_json(call, findings);
	else
		print_line(call, findings);
	if (status != 0)
		return status;
	return worst == STATE_UNHEALTHY || (worst == STATE_DEGRADED &&
					    tools_call_option(call, "strict") != NULL)
		       ? TOOLS_EXIT_FAILED
		       : TOOLS_EXIT_OK;
}
