/* node/answer/control.c - sessions, and the dispatch of requests by node/answer/requests.h. */
#include "node/answer/control.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/translate/shared_table.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/answer/acting.h"
#include "node/answer/confirm.h"
#include "node/answer/custody.h"
#include "node/answer/hosting.h"
#include "node/answer/kept.h"
#include "node/answer/own_log.h"
#include "node/answer/problems.h"
#include "node/answer/requests.h"
#include "node/answer/publish.h"
#include "node/answer/revoked.h"
#include "node/answer/source.h"
#include "node/answer/status.h"
#include "node/answer/display_case.h"
#include "node/answer/trail.h"
#include "node/clock.h"
#include "node/decision/file.h"
#include "node/home/system_data.h"
#include "node/log.h"
#include "node/source/store.h"
#include "node/semantic/cache.h"
#include "node/semantic/embedder.h"

#define OP_MAX 40 /* bytes of a name that is quoted in an error */

struct node_control {
	struct node_control_options options;
	int64_t started_s;               /* on the monotonic clock */
	bool has_unsaved_decisions;
	uint64_t signed_here;            /* node_own_log_note()'s; the writer's */
	struct node_session *publishing; /* whose run it is, if one is under way; the writer's */
};

struct node_session {
	struct node_control *control;
	struct node_publish *run; /* the writer's */
	struct node_trail trail;  /* likewise */
	struct node_acting acting;
	struct node_control_options as_member; /* while it acts as one, or has a scope */
	struct node_kept *kept; /* the member's key, during a request or run that signs with it */
	struct node_hosting_pieces pieces;     /* of the bundle that "hosted-submit" is receiving */
};

/* A disk that takes no note is no reason to say that what was signed was not; the next one tells
 * more. */
static void note_own_log(struct node_control *control)
{
	(void)node_own_log_note(&control->options, &control->signed_here, NULL);
}

static void save_decisions(struct node_control *control)
{
	const struct node_control_options *options = &control->options;
	int r;

	if (!control->has_unsaved_decisions || options->dir == NULL ||
	    catalog_store_subscriber(options->store) == NULL)
		return;
	r = node_decision_file_save(options->dir, options->store, options->charter);
	control->has_unsaved_decisions = r != 0 || control->publishing != NULL;
	if (r != 0 && options->log != NULL)
		node_log_line(options->log, NODE_LOG_WARNING,
			      "cannot save %s/decisions: %s; will retry",
			      options->dir, node_error_words(r));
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
	control->started_s = (int64_t)(node_clock_ms() / 1000);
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
	save_decisions(session->control); /* also if the run was abandoned */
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

bool node_control_has_embedder(const struct node_session *session)
{
	return session->control->options.embedder != NULL;
}

bool node_control_has_embedding_service(const struct node_session *session)
{
	return node_control_has_embedder(session) &&
	       !node_embedder_is_built_in(session->control->options.embedder);
}

uint64_t node_control_words_stamp(const struct node_session *session)
{
	const struct catalog_words_shared_table *shared_table =
		session->control->options.shared_table;

	return shared_table != NULL ? catalog_words_shared_table_stamp(shared_table) : 0;
}

uint64_t node_control_vectors_stamp(const struct node_session *session, struct catalog_txn *txn)
{
	struct node_cache_status status = {0};

	if (session->control->options.vectors != NULL)
		node_cache_status(session->control->options.vectors, txn, &status);
	return status.revision;
}

/* The options with which the session signs.  Unlike as_member, they last for a whole run. */
static const struct node_control_options *signing_options(const struct node_session *session)
{
	return session->kept != NULL ? &session->kept->options : &session->control->options;
}

/* Record and report the new entries.  Without a run, forget the kept key. */
static void note_signed(struct node_session *session)
{
	node_kept_note(session->kept);
	node_trail_report(&session->trail, signing_options(session), session->run == NULL);
	if (session->run != NULL)
		return;
	node_kept_free(session->kept);
	session->kept = NULL;
}

void node_control_session_free(struct node_session *session)
{
	if (session == NULL)
		return;
	end_run(session);
	note_signed(session);
	node_hosting_pieces_close(&session->pieces);
	free(session);
}

/* --- who answers ------------------------------------------------------------------------------ */

typedef int (*handler)(struct node_session *session, const struct catalog_value *request,
		       struct catalog_value **ret_answer, struct node_error *ret_error);
typedef int (*run_step)(struct node_publish *run, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

bool node_control_session_is_acting(const struct node_session *session)
{
	return session->acting.member[0] != '\0';
}

const struct node_control_options *node_control_options(const struct node_session *session)
{
	return node_control_session_is_acting(session) || session->as_member.scope != NULL
		       ? &session->as_member
		       : &session->control->options;
}

void node_control_session_set_scope(struct node_session *session,
				    const struct catalog_member *member)
{
	assert(!node_control_session_is_acting(session));
	session->as_member = session->control->options;
	session->as_member.scope = member->name;
}

static uint64_t uptime_of(const struct node_control *control)
{
	return control->options.peers != NULL
		       ? (uint64_t)((int64_t)(node_clock_ms() / 1000) - control->started_s)
		       : UINT64_MAX;
}

static int handle_status(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	(void)request; /* takes nothing */
	return node_status_answer(node_control_options(session), uptime_of(session->control), ret_answer,
				  ret_error);
}

static int handle_problems(struct node_session *session, const struct catalog_value *request,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	(void)request; /* takes nothing */
	return node_problems_answer(node_control_options(session), uptime_of(session->control), ret_answer,
				    ret_error);
}

static int handle_act_as(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	if (session->run != NULL)
		return node_error_set(ret_error, -EBUSY,
				      "act-as is not allowed during this connection's publishing run");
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

/* Whether the store has recorded the request's plain prefix. */
static bool knows_prefix(const struct node_control_options *options, const struct catalog_value *request)
{
	char name[CATALOG_PREFIX_BYTES_MAX + 2];
	struct catalog_span row = {0};
	struct catalog_txn *txn;

	if (snprintf(name, sizeof name, ":%s", catalog_value_get_text(request, "prefix")) == 1 ||
	    options->member == NULL || catalog_store_begin(options->store, &txn) != 0)
		return false;
	(void)node_source_store_read(txn, options->member->index, NODE_SOURCE_SETTINGS, name,
				     &row); /* or it stays empty */
	catalog_store_end(txn);
	return row.len > 0;
}

/* With "items", this request is a whole run, so that no other run is refused because of it.  The
 * response is then that of publish-put. */
static int handle_begin(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *end = NULL;
	const struct node_control_options *options = signing_options(session);
	bool knew_prefix = knows_prefix(options, request);
	int r = check_free(session, ret_error);

	if (r == 0)
		r = node_publish_begin(options, request, &session->trail.publication, &session->run,
				       ret_answer, ret_error);
	if (r == 0)
		session->control->publishing = session;
	if (!knew_prefix && knows_prefix(options, request))
		session->control->has_unsaved_decisions = true;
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
	if (session->kept != NULL && !node_publish_is_dry(session->run))
		r = node_kept_check(session->kept, ret_error);
	if (r == 0 && !node_publish_is_dry(session->run))
		r = node_confirm_check_newest(&session->control->options, "publish", ret_error);
	if (r == 0)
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
	if (!node_publish_is_dry(session->run))
		r = node_confirm_check_newest(&session->control->options, "publish", ret_error);
	if (r == 0)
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

/* A run has read the settings and queued rows, so other sessions must not change its member's
 * sources meanwhile. */
static int handle_source(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct node_session *other = session->control->publishing;
	int r = 0;

	if (!catalog_value_get_bool(request, "dry") && other != NULL && other != session &&
	    strcmp(other->acting.member, session->acting.member) == 0)
		r = check_free(session, ret_error);
	return r != 0 ? r
		      : node_source_write_answer(node_control_options(session), request, ret_answer, ret_error);
}

static int handle_submit(struct node_session *session, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	return node_hosting_receive(&session->control->options, &session->pieces, request,
				    ret_answer, ret_error);
}

static int handle_download(struct node_session *session, const struct catalog_value *request,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	return node_custody_download(node_control_options(session), request,
				     session->trail.origin.is_restricted, ret_answer, ret_error);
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

static const handler handlers[] = {
	[NODE_REQUESTS_ON_STATUS] = handle_status,
	[NODE_REQUESTS_ON_PROBLEMS] = handle_problems,
	[NODE_REQUESTS_ON_ACT_AS] = handle_act_as,
	[NODE_REQUESTS_ON_SUBMIT] = handle_submit,
	[NODE_REQUESTS_ON_DOWNLOAD] = handle_download,
	[NODE_REQUESTS_ON_LOOP] = handle_loop,
	[NODE_REQUESTS_ON_SOURCE] = handle_source,
	[NODE_REQUESTS_ON_BEGIN] = handle_begin,
	[NODE_REQUESTS_ON_END] = handle_end,
	[NODE_REQUESTS_ON_ABORT] = handle_abort,
};

enum node_control_kind node_control_kind(const struct catalog_value *request)
{
	return node_requests_find(request)->kind;
}

static int no_such_op(const struct catalog_value *request, struct node_error *error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "op"));

	if (catalog_value_type(request) != CATALOG_VALUE_MAP)
		return node_error_set(error, -EINVAL, "invalid request: expected a map");
	if (name == NULL)
		return node_error_set(error, -EINVAL, "invalid request: \"op\" is missing");
	return node_error_set(error, -EINVAL, "unknown request \"%.*s\"", OP_MAX, name);
}

/* Warn clients without a terminal, in the answer and in the log. */
static void warn_of_rotation(const struct node_control_options *options,
			     const struct node_requests_row *op, struct catalog_value *answer)
{
	if ((op->effects & NODE_REQUESTS_REVOCABLE) == 0 ||
	    (!node_revoked_is_pending(options) && !node_revoked_is_suspending(options)))
		return;
	if (options->log != NULL && op->handler != NODE_REQUESTS_ON_END) /* once for a run */
		node_log_line(options->log, NODE_LOG_WARNING, "%s", NODE_REVOKED_WARNING);
	/* The request has succeeded even if there is no memory for this. */
	(void)catalog_value_set(answer, "warning", catalog_value_new_string(NODE_REVOKED_WARNING));
}

/* A pending routine rotation records the end of each batch. */
static bool is_rotating(const struct node_control_options *options)
{
	struct catalog_txn *txn;
	bool is_open;

	if (options->member == NULL || catalog_store_begin(options->store, &txn) != 0)
		return false;
	is_open = catalog_rotation_is_open(txn, options->member) == 1;
	catalog_store_end(txn);
	return is_open;
}

/* Saving reads the rows of all sources, so plain publishing and the batches of a run skip it. */
static void note_decisions(struct node_control *control, const struct node_requests_row *op,
			   const struct catalog_value *request)
{
	bool decides = (op->effects & NODE_REQUESTS_DECIDES) != 0 ||
		       catalog_value_get(request, "source") != NULL ||
		       catalog_value_get_bool(request, "erase") ||
		       catalog_value_get_bool(request, "erase_older") ||
		       ((op->effects & NODE_REQUESTS_REVOCABLE) != 0 && is_rotating(&control->options));

	control->has_unsaved_decisions |= decides;
	if (control->publishing == NULL || (decides && op->step == NULL))
		save_decisions(control);
}

/* Check that the session may send the request now.  If it signs for a tenant, open the key. */
static int admit(struct node_session *session, const struct node_requests_row *op,
		 const struct catalog_value *request, struct node_error *error)
{
	bool is_acting = node_control_session_is_acting(session);
	bool needs_key = is_acting && (op->effects & NODE_REQUESTS_SIGNS) != 0;
	int r = 0;

	if (is_acting) {
		session->as_member = session->control->options;
		r = node_acting_apply(&session->acting, request, &session->as_member, error);
	} else if ((op->allow & NODE_REQUESTS_KEPT_ONLY) != 0) {
		r = node_error_set(error, -EPERM, "%s needs act-as with the token", op->name);
	}
	if (r == 0 && (op->is_alone || needs_key))
		r = check_free(session, error);
	if (r != 0 || !needs_key)
		return r;
	assert(session->kept == NULL);
	return node_kept_new(&session->control->options, &session->as_member, request,
			     &session->kept, error);
}

int node_control_handle(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct node_requests_row *op = node_requests_find(request);
	int r;

	if (op->kind == NODE_CONTROL_BAD)
		return no_such_op(request, ret_error);
	r = node_parameters_check(op->name, op->parameters, request, ret_error);
	if (r == 0)
		r = admit(session, op, request, ret_error);
	if (r != 0)
		return r;
	if ((op->effects & NODE_REQUESTS_SIGNS) != 0 && session->control->publishing == NULL)
		node_trail_begin(&session->trail, signing_options(session), request);
	if (op->step != NULL)
		r = handle_step(session, op->step, request, ret_answer, ret_error);
	else if (op->handler != NODE_REQUESTS_NO_HANDLER)
		r = handlers[op->handler](session, request, ret_answer, ret_error);
	else
		r = op->answer((op->effects & NODE_REQUESTS_SIGNS) != 0 ? signing_options(session)
									: node_control_options(session),
			       request, ret_answer, ret_error);
	if (op->kind != NODE_CONTROL_WRITE)
		return r;
	note_own_log(session->control); /* also of what was signed before it failed */
	note_decisions(session->control, op, request);
	note_signed(session);
	if (r == 0)
		warn_of_rotation(node_control_options(session), op, *ret_answer);
	if (op->report != NULL)
		op->report(&session->trail, &session->control->options, request,
			   r == 0 ? *ret_answer : NULL, r == -EPERM ? ret_error : NULL);
	return r;
}
