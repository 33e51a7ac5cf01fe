/* node/answer/control.c - one table says which requests there are, what each takes and who answers;
 * a request is held against it before anybody looks inside. */
#include "node/answer/control.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/id.h"
#include "catalog/search/index/facets.h"
#include "catalog/ledger/hiding/rule.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/search/translate/shared_table.h"
#include "node/answer/acting.h"
#include "node/answer/body.h"
#include "node/answer/bundle.h"
#include "node/answer/changes.h"
#include "node/answer/compare.h"
#include "node/answer/conflicts.h"
#include "node/answer/governing.h"
#include "node/answer/motions.h"
#include "node/answer/council.h"
#include "node/answer/coverage.h"
#include "node/answer/dead_links.h"
#include "node/answer/cut_off.h"
#include "node/answer/delegation.h"
#include "node/answer/details.h"
#include "node/answer/display.h"
#include "node/answer/erasures.h"
#include "node/answer/export.h"
#include "node/answer/follow.h"
#include "node/answer/growth.h"
#include "node/answer/harvests.h"
#include "node/answer/hide.h"
#include "node/answer/history.h"
#include "node/answer/hosted_state.h"
#include "node/answer/hosting.h"
#include "node/answer/officers.h"
#include "node/answer/own_log.h"
#include "node/answer/parameters.h"
#include "node/answer/origin.h"
#include "node/answer/overview.h"
#include "node/answer/prove.h"
#include "node/answer/publish.h"
#include "node/answer/revoked.h"
#include "node/answer/search.h"
#include "node/answer/show.h"
#include "node/answer/source.h"
#include "node/answer/status.h"
#include "node/answer/summary.h"
#include "node/answer/display_case.h"
#include "node/answer/trail.h"
#include "node/answer/trust.h"
#include "node/answer/withdrawing.h"
#include "node/home/system_data.h"
#include "node/log.h"

#define OP_MAX 40 /* bytes of a name that is quoted in an error */

struct node_control {
	struct node_control_options options;
	int64_t started_s;               /* on the monotonic clock */
	uint64_t signed_here;            /* node_own_log_note()'s; the writer's */
	struct node_session *publishing; /* whose run it is, if one is under way; the writer's */
};

struct node_session {
	struct node_control *control;
	struct node_publish *run; /* the writer's */
	struct node_trail trail;  /* likewise */
	struct node_acting acting;
	struct node_control_options as_member; /* for the current request, if it acts as one */
	struct node_hosting_pieces pieces;     /* of the bundle that "hosted-submit" is receiving */
};

static int64_t monotonic_s(void)
{
	struct timespec now = {0};

	(void)clock_gettime(CLOCK_MONOTONIC, &now); /* cannot fail with this clock */
	return (int64_t)now.tv_sec;
}

/* A disk that takes no note is no reason to say that what was signed was not; the next one tells
 * more. */
static void note_own_log(struct node_control *control)
{
	(void)node_own_log_note(&control->options, &control->signed_here, NULL);
}

int node_control_new(const struct node_control_options *options, struct node_control **ret_control)
{
	struct node_control *control = calloc(1, sizeof *control);
	char words[NODE_DATADIR_PATH_BYTES];
	int r;

	assert(options->store != NULL);
	assert(options->charter != NULL);
	if (control == NULL)
		return -ENOMEM;
	control->options = *options;
	control->options.shared_table = NULL;
	control->options.display_case = NULL;
	r = node_display_case_new(&control->options.display_case);
	if (r == 0 && options->words != NULL)
		r = catalog_words_shared_table_new(options->words, &control->options.shared_table);
	if (r == 0 && options->words != NULL && node_system_data_find(NODE_SYSTEM_DATA_WORDS, words))
		r = catalog_words_shared_table_set_default(control->options.shared_table, words);
	if (r != 0) {
		catalog_words_shared_table_free(control->options.shared_table);
		node_display_case_free(control->options.display_case);
		free(control);
		return r;
	}
	control->started_s = monotonic_s();
	control->signed_here = UINT64_MAX;
	note_own_log(control);
	*ret_control = control;
	return 0;
}

void node_control_free(struct node_control *control)
{
	if (control == NULL)
		return;
	assert(control->publishing == NULL);
	note_own_log(control); /* others may have given it back to us */
	catalog_words_shared_table_free(control->options.shared_table);
	node_display_case_free(control->options.display_case);
	free(control);
}

struct node_display_case *node_control_display_case(const struct node_control *control)
{
	return control->options.display_case;
}

int node_control_session_new(struct node_control *control, struct node_session **ret_session)
{
	struct node_session *session = calloc(1, sizeof *session);

	if (session == NULL)
		return -ENOMEM;
	session->control = control;
	*ret_session = session;
	return 0;
}

static void end_run(struct node_session *session)
{
	if (session->run == NULL)
		return;
	assert(session->control->publishing == session);
	node_publish_free(session->run);
	session->run = NULL;
	session->control->publishing = NULL;
}

void node_control_session_set_origin(struct node_session *session,
				     const struct node_trail_origin *origin)
{
	session->trail.origin = *origin;
}

const char *node_control_session_dir(const struct node_session *session)
{
	return session->control->options.dir;
}

uint64_t node_control_words_stamp(const struct node_session *session)
{
	const struct catalog_words_shared_table *shared_table =
		session->control->options.shared_table;

	return shared_table != NULL ? catalog_words_shared_table_stamp(shared_table) : 0;
}

void node_control_session_free(struct node_session *session)
{
	if (session == NULL)
		return;
	end_run(session);
	node_trail_report(&session->trail, &session->control->options, true);
	node_hosting_pieces_close(&session->pieces);
	free(session);
}

/* --- who answers ------------------------------------------------------------------------------ */

typedef int (*handler)(struct node_session *session, const struct catalog_value *request,
		       struct catalog_value **ret_answer, struct node_error *ret_error);
typedef int (*answerer)(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);
typedef int (*run_step)(struct node_publish *run, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

/* One of the three; is_alone: nobody may publish meanwhile. */
struct who {
	handler handle;
	answerer answer;
	run_step step;
	bool is_alone;
};

#define SESSION(handle)                                                                            \
	{                                                                                          \
		handle, NULL, NULL, false                                                          \
	} /* it must know whose request it is */
#define NODE(answer)                                                                               \
	{                                                                                          \
		NULL, answer, NULL, false                                                          \
	}
#define RUN(step)                                                                                  \
	{                                                                                          \
		NULL, NULL, step, false                                                            \
	}
#define ALONE(answer)                                                                              \
	{                                                                                          \
		NULL, answer, NULL, true                                                           \
	}

bool node_control_session_is_acting(const struct node_session *session)
{
	return session->acting.member[0] != '\0';
}

static const struct node_control_options *options_of(const struct node_session *session)
{
	return node_control_session_is_acting(session) ? &session->as_member
						       : &session->control->options;
}

static int handle_status(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct node_control *control = session->control;
	uint64_t uptime_s = UINT64_MAX;

	(void)request; /* takes nothing */
	if (control->options.peers != NULL)
		uptime_s = (uint64_t)(monotonic_s() - control->started_s);
	return node_status_answer(options_of(session), uptime_s, ret_answer, ret_error);
}

static int handle_act_as(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	return node_acting_begin(&session->acting, &session->control->options, request, ret_answer,
				 ret_error);
}

/* Whether nobody publishes, so that this session may.  Returns 0, -EBUSY. */
static int check_free(const struct node_session *session, struct node_error *error)
{
	if (session->control->publishing == NULL)
		return 0;
	return node_error_set(error, -EBUSY,
			      session->run != NULL
				      ? "a publishing run is already in progress on this "
					"connection; end it with publish-end or publish-abort first"
				      : "another command is publishing on this node; try again "
					"when it has finished");
}

static int check_run(const struct node_session *session, struct node_error *error)
{
	if (session->run != NULL)
		return 0;
	return node_error_set(error, -EINVAL,
			      "no publishing run is in progress on this connection; start a run "
			      "with publish-begin");
}

/* With "items", this request is a whole run, so that no other run is refused because of it.  The
 * response is then that of publish-put. */
static int handle_begin(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *end = NULL;
	int r = check_free(session, ret_error);

	if (r == 0)
		r = node_publish_begin(&session->control->options, request, &session->run,
				       ret_answer, ret_error);
	if (r == 0)
		session->control->publishing = session;
	if (r != 0 || catalog_value_get(request, "items") == NULL)
		return r;
	catalog_map_drop(ret_answer);
	r = node_publish_put(session->run, request, ret_answer, ret_error);
	if (r == 0 && (r = node_publish_end(session->run, request, &end, ret_error)) != 0)
		catalog_map_drop(ret_answer);
	catalog_value_free(end);
	end_run(session);
	return r;
}

/* A step that fails ends the run. */
static int handle_step(struct node_session *session, run_step step,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	int r = check_run(session, ret_error);

	if (r != 0)
		return r;
	r = step(session->run, request, ret_answer, ret_error);
	if (r != 0)
		end_run(session);
	return r;
}

static int handle_end(struct node_session *session, const struct catalog_value *request,
		      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	int r = check_run(session, ret_error);

	if (r != 0)
		return r;
	r = node_publish_end(session->run, request, ret_answer, ret_error);
	end_run(session);
	return r;
}

static int nothing(struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *map = catalog_value_new_map();

	if (map == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	*ret_answer = map;
	return 0;
}

static int handle_abort(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	int r = check_run(session, ret_error);

	(void)request; /* takes nothing */
	if (r != 0)
		return r;
	end_run(session);
	return nothing(ret_answer, ret_error);
}

/* A run has read the settings and queued rows, so others must not change them meanwhile. */
static int handle_source(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	int r = 0;

	if (!catalog_value_get_bool(request, "dry") && !node_control_session_is_acting(session) &&
	    session->run == NULL)
		r = check_free(session, ret_error);
	return r != 0 ? r
		      : node_source_answer_write(options_of(session), request, ret_answer, ret_error);
}

static int handle_submit(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct node_control_options *options = &session->control->options;
	int r = node_hosting_receive(options, &session->pieces, request, ret_answer, ret_error);

	if (r == 0)
		node_trail_batch(&session->trail, options, request, *ret_answer);
	return r;
}

/* What fedcatd's loop answers before it comes here. */
static int handle_loop(struct node_session *session, const struct catalog_value *request,
		       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	(void)session;    /* not asked */
	(void)ret_answer; /* there is none */
	return node_error_set(ret_error, -ENOENT,
			      "%s: fedcatd is not running in this node directory; start it first",
			      catalog_value_text(catalog_value_get(request, "op")));
}

/* --- what requests take ------------------------------------------------------------------------
 */

#define OPTIONAL NODE_PARAMETERS_OPTIONAL
#define NEEDED   NODE_PARAMETERS_NEEDED
#define SEVERAL  NODE_PARAMETERS_SEVERAL

#define ID_MAX     CATALOG_ID_BYTES_MAX
#define NAME_BYTES CATALOG_MEMBER_NAME_BYTES_MAX
#define QUERY_MAX  1024 /* also of a theme */
#define LANG_MAX   40
#define AFTER_MAX  100
#define REASON_MAX 1000
#define FACETS_MAX 200
#define CURSOR_MAX 2000

#define ACCOUNT_MAX 256 /* of the editor */
#define PASSKEY_MAX 8192 /* of a field in base64url */

#define FACET_FIELD(number, id, name, ...) {name, CATALOG_VALUE_STRING, SEVERAL, QUERY_MAX},

/* What narrows down what is found, and where to go on. */
#define SEARCH_FIELDS                                                                              \
	{"text", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_INDEX_QUESTION_BYTES_MAX},                \
		CATALOG_INDEX_FACETS(FACET_FIELD){"usage", CATALOG_VALUE_STRING, OPTIONAL,         \
						  AFTER_MAX},                                      \
		{"since", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                               \
		{"time", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},                               \
		{"bbox", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},                               \
		{"box", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                                 \
		{"cursor", CATALOG_VALUE_STRING, OPTIONAL, CURSOR_MAX},                            \
		{"limit", CATALOG_VALUE_INT, OPTIONAL, 0},                                         \
		{"translate", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                           \
		{"literal", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                             \
	{                                                                                          \
		"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX                                   \
	}

static const struct op {
	const char *name;
	enum node_control_kind kind;
	struct who who;
	struct node_parameter parameters[NODE_PARAMETERS_MAX];
} ops[] = {
	{"status", NODE_CONTROL_READ, SESSION(handle_status), {{0}}},
	{"summary",
	 NODE_CONTROL_READ,
	 NODE(node_summary_answer),
	 {{"skip_hidden", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"volatile",
	 NODE_CONTROL_READ,
	 NODE(node_summary_volatile),
	 {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"act-as",
	 NODE_CONTROL_READ,
	 SESSION(handle_act_as),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"members", NODE_CONTROL_READ, NODE(node_status_members), {{"brief", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"member",
	 NODE_CONTROL_READ,
	 NODE(node_details_answer),
	 {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"member-set",
	 NODE_CONTROL_WRITE,
	 ALONE(node_details_set),
	 {{"contact", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
	  {"homepage", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
	  {"url", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
	  {"inbox", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
	  {"applications", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"description", CATALOG_VALUE_MAP, OPTIONAL, 0},
	  {"host", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
	  {"interval", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
	  {"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"show",
	 NODE_CONTROL_READ,
	 NODE(node_show_answer),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"history",
	 NODE_CONTROL_READ,
	 NODE(node_history_answer),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"coverage", NODE_CONTROL_READ, NODE(node_coverage_answer), {{0}}},
	{"hidden-counts", NODE_CONTROL_READ, NODE(node_display_counts), {{0}}},
	{"growth", NODE_CONTROL_READ, NODE(node_growth_answer), {{0}}},
	{"harvests", NODE_CONTROL_READ, NODE(node_harvests_answer), {{0}}},
	{"dead-links",
	 NODE_CONTROL_READ,
	 NODE(node_dead_links_answer),
	 {{"after", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"prove",
	 NODE_CONTROL_READ,
	 NODE(node_prove_answer),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"absent", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"entry", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"fork",
	 NODE_CONTROL_READ,
	 NODE(node_trust_answer_fork),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"charter-line",
	 NODE_CONTROL_READ,
	 NODE(node_governing_line),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"after", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"charter-conflict",
	 NODE_CONTROL_READ,
	 NODE(node_conflicts_answer),
	 {{"number", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"charter-motions", NODE_CONTROL_READ, NODE(node_council_list), {{0}}},
	{"council",
	 NODE_CONTROL_READ,
	 NODE(node_council_list),
	 {{"id", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HASH_HEX_BYTES - 1},
	  {"brief", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-propose",
	 NODE_CONTROL_WRITE,
	 ALONE(node_motions_propose),
	 {{"amendment", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
	  {"new_vote", CATALOG_VALUE_STRING, OPTIONAL, REASON_MAX},
	  {"days", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-vote",
	 NODE_CONTROL_WRITE,
	 ALONE(node_motions_vote),
	 {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-carry", NODE_CONTROL_WRITE, ALONE(node_motions_carry), {{0}}},
	{"charter-submit",
	 NODE_CONTROL_WRITE,
	 NODE(node_governing_submit),
	 {{"amendment", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
	  {"force", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"replace", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HASH_HEX_BYTES - 1}}},
	{"officer-list", NODE_CONTROL_READ, NODE(node_officers_roster), {{0}}},
	{"officer-add",
	 NODE_CONTROL_WRITE,
	 NODE(node_officers_roster),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
	  {"origin", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX},
	  {"rp_id", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"officer-remove",
	 NODE_CONTROL_WRITE,
	 NODE(node_officers_roster),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX}}},
	{"officer-invitation",
	 NODE_CONTROL_READ,
	 NODE(node_officers_roster),
	 {{"token", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX}}},
	{"officer-register",
	 NODE_CONTROL_WRITE,
	 NODE(node_officers_roster),
	 {{"token", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"algorithm", CATALOG_VALUE_INT, NEEDED, 0},
	  {"key", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"client_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"authenticator_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"officer-draft",
	 NODE_CONTROL_READ,
	 NODE(node_officers_draft),
	 {{"changes", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"officer-challenge",
	 NODE_CONTROL_WRITE,
	 NODE(node_officers_roster),
	 {{"officer", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
	  {"action", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"subject", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX}}},
	{"officer-act",
	 NODE_CONTROL_WRITE,
	 ALONE(node_officers_act),
	 {{"officer", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
	  {"action", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"subject", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX},
	  {"amendment", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
	  {"nonce", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX},
	  {"signature", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"client_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"authenticator_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
	  {"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"nodes",
	 NODE_CONTROL_READ,
	 NODE(node_delegation_list),
	 {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"node-name",
	 NODE_CONTROL_WRITE,
	 ALONE(node_delegation_name),
	 {{"key", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
	  {"role", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
	  {"days", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"addresses", CATALOG_VALUE_LIST, OPTIONAL, 0},
	  {"renew", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"tell", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"node-withdraw",
	 NODE_CONTROL_WRITE,
	 ALONE(node_delegation_withdraw),
	 {{"key", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"search",
	 NODE_CONTROL_READ,
	 NODE(node_search_answer),
	 {SEARCH_FIELDS,
	  {"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"sort", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"facets", CATALOG_VALUE_STRING, OPTIONAL, FACETS_MAX},
	  {"values", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"titles", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* no snippets, terms of use or left_out */
	  {"rarest", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* see struct catalog_query */
	  {"explain", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"like", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"skip_tail", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* clears catalog_query.continues */
	  {"skip_labels", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"skip_common", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* no second list if it is costly */
	  {"copies", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
	  {"others", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"changes",
	 NODE_CONTROL_READ,
	 NODE(node_changes_answer),
	 {SEARCH_FIELDS, {"partial", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX}}},
	{"reindex",
	 NODE_CONTROL_WRITE,
	 NODE(node_search_reindex),
	 {{"begin", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"suggest",
	 NODE_CONTROL_READ,
	 NODE(node_search_suggest),
	 {{"text", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"export",
	 NODE_CONTROL_READ,
	 NODE(node_export_answer),
	 {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
	  {"after", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"limit", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"titles", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"withdrawn", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"follow",
	 NODE_CONTROL_READ,
	 NODE(node_follow_answer),
	 {{"after", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"limit", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"hide",
	 NODE_CONTROL_WRITE,
	 NODE(node_hide_add),
	 {{"targets", CATALOG_VALUE_LIST, NEEDED, 0},
	  {"reason", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"note", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HIDING_NOTE_BYTES_MAX},
	  {"until", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"unhide",
	 NODE_CONTROL_WRITE,
	 NODE(node_hide_remove),
	 {{"targets", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"hidden",
	 NODE_CONTROL_READ,
	 NODE(node_hide_list),
	 {{"after", CATALOG_VALUE_STRING, OPTIONAL, NODE_HIDE_AFTER_BYTES_MAX}}},
	{"hosted", NODE_CONTROL_READ, NODE(node_hosting_answer), {{0}}},
	{"host-add",
	 NODE_CONTROL_WRITE,
	 NODE(node_hosting_add),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"host-remove",
	 NODE_CONTROL_WRITE,
	 NODE(node_hosting_remove),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"hosted-state",
	 NODE_CONTROL_READ,
	 NODE(node_hosted_state_answer),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"since", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"hosted-submit",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_submit),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"bundle", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
	  {"more", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
	  {"rows", CATALOG_VALUE_LIST, OPTIONAL, 0},
	  {"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
	  {"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"wait",
	 NODE_CONTROL_LOOP,
	 SESSION(handle_loop),
	 {{"vector", CATALOG_VALUE_STRING, OPTIONAL, 64},
	  {"equal", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"timeout_ms", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"witness",
	 NODE_CONTROL_LOOP,
	 SESSION(handle_loop),
	 {{"count", CATALOG_VALUE_INT, NEEDED, 0}, {"timeout_ms", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"keys", NODE_CONTROL_LOOP, SESSION(handle_loop), {{0}}},
	{"pull", NODE_CONTROL_LOOP, SESSION(handle_loop), {{0}}},
	{"confirm",
	 NODE_CONTROL_LOOP,
	 SESSION(handle_loop),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"size", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"reader", NODE_CONTROL_READ, NODE(node_body_check_reader), {{0}}},
	{"config", NODE_CONTROL_LOOP, SESSION(handle_loop), {{0}}},
	{"stop", NODE_CONTROL_LOOP, SESSION(handle_loop), {{0}}},
	{"bundle-take",
	 NODE_CONTROL_WRITE,
	 NODE(node_bundle_take),
	 {{"items", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"bundle-back",
	 NODE_CONTROL_WRITE,
	 NODE(node_bundle_back),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"compare",
	 NODE_CONTROL_READ,
	 NODE(node_compare_answer),
	 {{"items", CATALOG_VALUE_LIST, OPTIONAL, 0},
	  {"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
	  {"created", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"check_prefix", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
	  {"edited", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"old", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"erasures",
	 NODE_CONTROL_READ,
	 NODE(node_erasures_answer),
	 {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"from", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"origin",
	 NODE_CONTROL_READ,
	 NODE(node_origin_answer),
	 {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_ID_BYTES_MAX},
	  {"listing", CATALOG_VALUE_MAP, OPTIONAL, 0},
	  {"property", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"overview",
	 NODE_CONTROL_READ,
	 NODE(node_overview_answer),
	 {{"q", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"state", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"source", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"sort", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"lang", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"after", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
	  {"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"limit", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"rotation", NODE_CONTROL_READ, NODE(node_revoked_rotation), {{0}}},
	{"rotation-begin",
	 NODE_CONTROL_WRITE,
	 NODE(node_cut_off_begin_rotation),
	 {{"key", CATALOG_VALUE_STRING, NEEDED, ID_MAX}}},
	{"rotation-cancel", NODE_CONTROL_WRITE, NODE(node_cut_off_cancel_rotation), {{0}}},
	{"rotation-finish", NODE_CONTROL_WRITE, ALONE(node_cut_off_finish_rotation), {{0}}},
	{"cut-off-check",
	 NODE_CONTROL_READ,
	 NODE(node_cut_off_check),
	 {{"body", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX}}},
	{"revoked",
	 NODE_CONTROL_READ,
	 NODE(node_revoked_list),
	 {{"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"limit", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"digest", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"dismissed", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"revoked-dismiss",
	 NODE_CONTROL_WRITE,
	 NODE(node_revoked_dismiss),
	 {{"digest", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX}}},
	{"version",
	 NODE_CONTROL_READ,
	 NODE(node_compare_version),
	 {{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX}, {"entry", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"source-list",
	 NODE_CONTROL_READ,
	 NODE(node_source_answer_list),
	 {{"name", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX},
	  {"counts", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-rows",
	 NODE_CONTROL_READ,
	 NODE(node_source_answer_rows),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
	  {"salt", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"cursor", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX + 1},
	  {"held", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-set",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_source),
	 {{"source", CATALOG_VALUE_MAP, NEEDED, 0},
	  {"expected_revision", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"dry", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"adopt", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-remove",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_source),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX}}},
	{"source-result",
	 NODE_CONTROL_WRITE,
	 NODE(node_source_answer_write),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"result", CATALOG_VALUE_MAP, NEEDED, 0}}},
	{"source-run",
	 NODE_CONTROL_WRITE,
	 NODE(node_source_answer_write),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX}}},
	{"source-hold",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_source),
	 {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"hold", CATALOG_VALUE_LIST, OPTIONAL, 0},
	  {"release", CATALOG_VALUE_LIST, OPTIONAL, 0}}},
	{"source-commit",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_source),
	 {{"source", CATALOG_VALUE_MAP, OPTIONAL, 0}, {"rows", CATALOG_VALUE_LIST, OPTIONAL, 0}}},
	{"publish-begin",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_begin),
	 {{"items", CATALOG_VALUE_LIST, OPTIONAL, 0},
	  {"withdraw_missing", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"withdraw_percent", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"yes", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"dry", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"exact", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"erase_older", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
	  {"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
	  {"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
	  {"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-put",
	 NODE_CONTROL_WRITE,
	 RUN(node_publish_put),
	 {{"items", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"publish-reject",
	 NODE_CONTROL_WRITE,
	 RUN(node_publish_reject),
	 {{"ids", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"publish-hide",
	 NODE_CONTROL_WRITE,
	 RUN(node_publish_hide),
	 {{"ids", CATALOG_VALUE_LIST, NEEDED, 0},
	  {"reason", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
	  {"keep", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-withdraw",
	 NODE_CONTROL_WRITE,
	 RUN(node_publish_withdrawals),
	 {{"items", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"publish-end",
	 NODE_CONTROL_WRITE,
	 SESSION(handle_end),
	 {{"keep_missing", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-abort", NODE_CONTROL_WRITE, SESSION(handle_abort), {{0}}},
	{"withdraw",
	 NODE_CONTROL_WRITE,
	 ALONE(node_withdrawing_one),
	 {{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
	  {"reason", CATALOG_VALUE_STRING, OPTIONAL, REASON_MAX},
	  {"erase", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	  {"expected_entry", CATALOG_VALUE_INT, OPTIONAL, 0},
	  {"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
};

static const struct op *find_op(const struct catalog_value *request)
{
	const struct catalog_value *name = catalog_value_get(request, "op");
	const char *text = catalog_value_text(name);

	if (text == NULL || strlen(text) != catalog_value_text_len(name))
		return NULL;
	for (size_t i = 0; i < sizeof ops / sizeof ops[0]; i++)
		if (strcmp(ops[i].name, text) == 0)
			return &ops[i];
	return NULL;
}

enum node_control_kind node_control_kind(const struct catalog_value *request)
{
	const struct op *op = find_op(request);

	return op != NULL ? op->kind : NODE_CONTROL_BAD;
}

static int no_such_op(const struct catalog_value *request, struct node_error *error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "op"));

	if (catalog_value_type(request) != CATALOG_VALUE_MAP)
		return node_error_set(error, -EINVAL, "invalid request: expected a map");
	if (name == NULL)
		return node_error_set(error, -EINVAL, "invalid request: \"op\" is missing");
	return node_error_set(
		error, -EINVAL,
		"unknown request \"%.*s\"; the running fedcatd may be older than this command",
		OP_MAX, name);
}

/* Whether a request begins to sign listings or member details. */
static bool begins_signing(const struct op *op)
{
	return op->who.handle == handle_begin || op->who.answer == node_withdrawing_one ||
	       op->who.answer == node_details_set;
}

/* Warn clients without a terminal, in the answer and in the log. */
static void warn_of_rotation(const struct node_control_options *options, const struct op *op,
			     struct catalog_value *answer)
{
	bool begins = begins_signing(op) || op->who.answer == node_delegation_withdraw;

	if ((!begins && op->who.handle != handle_end) ||
	    (!node_revoked_is_pending(options) && !node_revoked_is_suspending(options)))
		return;
	if (options->log != NULL && begins)
		node_log_line(options->log, NODE_LOG_WARNING, "%s", NODE_REVOKED_WARNING);
	/* The request has succeeded even if there is no memory for this. */
	(void)catalog_value_set(answer, "warning", catalog_value_new_string(NODE_REVOKED_WARNING));
}

int node_control_handle(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct op *op = find_op(request);
	int r;

	if (op == NULL)
		return no_such_op(request, ret_error);
	r = node_parameters_check(op->name, op->parameters, request, ret_error);
	if (r == 0 && node_control_session_is_acting(session)) {
		session->as_member = session->control->options;
		r = node_acting_apply(&session->acting, request, op->kind, &session->as_member,
				      ret_error);
	}
	if (r == 0 && op->who.is_alone)
		r = check_free(session, ret_error);
	if (r != 0)
		return r;
	if (begins_signing(op) && session->control->publishing == NULL)
		node_trail_begin(&session->trail, &session->control->options, request);
	if (op->who.step != NULL)
		r = handle_step(session, op->who.step, request, ret_answer, ret_error);
	else if (op->who.handle != NULL)
		r = op->who.handle(session, request, ret_answer, ret_error);
	else
		r = op->who.answer(options_of(session), request, ret_answer, ret_error);
	if (op->kind != NODE_CONTROL_WRITE)
		return r;
	note_own_log(session->control); /* also of what was signed before it failed */
	node_trail_report(&session->trail, &session->control->options, session->run == NULL);
	if (r == 0)
		warn_of_rotation(options_of(session), op, *ret_answer);
	if (strncmp(op->name, "officer-", 8) == 0 && strcmp(op->name, "officer-challenge") != 0)
		node_trail_officer(&session->trail, &session->control->options, request,
				   r == 0 ? *ret_answer : NULL, r == -EPERM ? ret_error : NULL);
	if (r == 0 && (op->who.answer == node_hide_add || op->who.answer == node_hide_remove))
		node_trail_hiding(&session->trail, &session->control->options, op->name,
				  *ret_answer);
	if (r == 0 && (op->who.answer == node_hosting_add || op->who.answer == node_hosting_remove))
		node_trail_host_list(&session->trail, &session->control->options, op->name,
				     *ret_answer);
	return r;
}
