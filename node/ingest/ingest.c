/* node/ingest/ingest.c - publishes an input: the one path of the command, harvests and POST.
 *
 * Every file is published by a run of a source.  For example, `fedcat publish register.csv` takes
 * these steps:
 *
 *   automatic.c   surveys the file, and selects the automatic source that has its rows
 *   planning.c    plans the layout, which omits the unknown column "Margin"
 *   read.c        reads the file with that layout, and ids/match.c gives each record its id
 *   record.c      sends the records to the node, which merges and signs them (source.c)
 *   this file     withdraws the listings of private and missing records
 *   report.c      reports the counts, the changes and the questions
 *
 * With --source, the first step is skipped.  Only whole listings, in the native format, have no
 * source: they are edits.
 *
 * A run is a client of the node.  The command adds its terminal and its portals through hooks
 * (state.h).
 *
 * Invariants
 * - node_ingest_prepare() signs nothing, and saves no setting.
 * - A table is published only with a closed layout.
 * - Nothing is withdrawn as missing after an input that may be incomplete.
 */
#include "node/ingest/ingest.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/spool/queue.h"
#include "node/ingest/doubt.h"
#include "node/ingest/encoding.h"
#include "node/ingest/planning.h"
#include "node/ingest/read.h"
#include "node/ingest/record.h"
#include "node/ingest/report.h"
#include "node/source/closed_links.h"

#define HIDE_AT_ONCE 1000 /* ids */

static const char *missing_answer(const struct node_ingest *run)
{
	return node_ingest_given_answer_to(run->given, NODE_QUESTION_MISSING, "");
}

static int open_columns(struct node_ingest *run)
{
	const struct node_ingest_given *given = run->given;
	int r = node_ingest_given_check_maps(given, run->input->reader);

	if (r == 0)
		r = node_columns_open(given->dir, given->count + 1, &run->columns, &run->error);
	run->saved_count = run->columns.count;
	for (size_t i = 0; r == 0 && i < given->count; i++)
		if (strcmp(given->list[i].name, "map") == 0)
			run->columns.maps[run->columns.count++] = given->list[i].value;
	run->reading.maps = run->columns.maps;
	run->reading.map_count = run->columns.count;
	return r;
}

int node_ingest_check(struct node_ingest *run)
{
	if (strcmp(missing_answer(run), "refuse") == 0 && !run->options.withdraws)
		return node_error_set(&run->error, -EINVAL,
				      "--answer missing:=refuse needs --withdraw-missing");
	return open_columns(run);
}

bool node_ingest_would_sign(struct node_ingest *run)
{
	struct node_ingest_result result;
	uint64_t count;

	run->is_dry = run->is_rehearsal = true;
	count = node_ingest_publish(run, &result) != 0 || !result.is_ended;
	run->is_dry = run->is_rehearsal = false;
	count += catalog_value_get_count(result.report, "new") +
		 catalog_value_get_count(result.report, "changed") +
		 catalog_value_get_count(result.report, "withdrawn");
	catalog_value_free(result.missing_ids);
	catalog_value_free(result.report);
	return count > 0;
}

int node_ingest_prepare(struct node_ingest *run)
{
	int r;

	catalog_date_from_seconds((int64_t)time(NULL), run->today);
	run->reading.today = run->today;
	if (strcmp(node_ingest_given_answer_to(run->given, NODE_QUESTION_ROWS, ""), "data") == 0)
		return node_error_set(&run->error, -EPERM,
				      "nothing was published: " NODE_INGEST_IS_DATA);
	r = node_ingest_planning_decide(run);
	if (r != 0 && run->ending == NODE_INGEST_BAD_FILE)
		node_ingest_encoding_explain(run);
	return r != 0 ? r : node_ingest_encoding_settle(run, node_ingest_would_sign);
}

/* Tell the node of ids that the source hides for this reason, a number as in run->hidden; takes
 * ids. */
static int hide(struct node_ingest *run, uint64_t reason, struct catalog_value *ids)
{
	const char *name = catalog_reader_hidden_name(
		(enum catalog_reader_hidden)(reason % NODE_INGEST_STAYS));
	struct catalog_value *request = node_ingest_state_request("publish-hide"), *answer = NULL;
	const struct catalog_value *listed;
	int r;

	catalog_map_value(&request, "ids", ids);
	catalog_map_optional(&request, "reason", name);
	if (reason >= NODE_INGEST_STAYS)
		catalog_map_bool(&request, "keep", true);
	r = node_client_call(run->client, request, &answer, &run->error);
	listed = catalog_value_get(answer, "listed");
	for (size_t i = 0; reason >= NODE_INGEST_STAYS && i < catalog_value_count(listed); i++)
		node_ingest_tally_stays(
			&run->tally, catalog_value_text(catalog_value_at(listed, i, NULL)), name);
	if (r != 0 || reason >= NODE_INGEST_STAYS) {
		catalog_value_free(answer);
		return r;
	}
	catalog_map_text(&answer, "reason", name);
	return catalog_map_append(&answer, run->leaving) == 0 ? 0
							      : node_ingest_state_no_memory(run);
}

/* Name the listings of private records, once the node has said that it withdrew them. */
static void note_hidden(struct node_ingest *run, const struct catalog_value *answer)
{
	if (catalog_value_get_count(answer, "withdrawn") == 0)
		return;
	for (size_t i = 0; i < catalog_value_count(run->leaving); i++) {
		const struct catalog_value *group = catalog_value_at(run->leaving, i, NULL);
		const struct catalog_value *ids = catalog_value_get(group, "listed");

		for (size_t k = 0; k < catalog_value_count(ids); k++)
			node_ingest_tally_withdrawn(
				&run->tally, catalog_value_text(catalog_value_at(ids, k, NULL)),
				catalog_value_get_text(group, "reason"));
	}
}

static void note_twin(struct node_ingest *run, const char *id)
{
	const struct catalog_reader_note note = {
		.kind = "listed",
		.name = id,
		.text = "this dataset stays public, because it has a public row as well as a "
			"private "
			"one; mark or delete the public row to withdraw it"};

	node_ingest_tally_noted(&run->tally, run->tally.file, &note);
}

/* Have what was published before and is not public any more withdrawn.  An id that a public record
 * has, too (a draft that began as its copy), stays that one's.  Returns 0, or the node's error. */
static int hide_all(struct node_ingest *run)
{
	struct catalog_value *ids[2 * NODE_INGEST_STAYS] = {NULL};
	char room[CATALOG_ID_BYTES_MAX + 1];
	uint64_t reason;
	const char *id;
	int r = catalog_reader_queue_finish(run->hidden);

	while (r == 0 && (r = catalog_reader_queue_next(run->hidden, &reason, &id)) == 0) {
		bool is_public = false;

		if (reason >= NODE_INGEST_MATCHED) {
			reason -= NODE_INGEST_MATCHED;
			is_public = catalog_reader_duplicates_has_any(&run->matched, id);
		} else {
			run->error_code = node_reader_read_has(
				run->input->reader,
				run->options.required_prefix != NULL && run->options.source == NULL
					? node_ingest_record_id(run, id, room)
					: id,
				&is_public, &run->error);
		}
		assert(reason < sizeof ids / sizeof *ids);
		if (run->error_code != 0) { /* the node is well, so the run can be ended */
			run->ending = run->error_code == -EINTR ? NODE_INGEST_INTERRUPTED
								: NODE_INGEST_BAD_FILE;
			break;
		}
		if (is_public && reason == CATALOG_READER_PRIVATE)
			note_twin(run, node_ingest_record_id(run, id, room));
		if (is_public)
			continue;
		if (ids[reason] == NULL)
			ids[reason] = catalog_value_new_list();
		r = ids[reason] == NULL
			    ? -ENOMEM
			    : catalog_value_append(ids[reason],
						   catalog_value_new_string(
							   node_ingest_record_id(run, id, room)));
		if (r == 0 && catalog_value_count(ids[reason]) == HIDE_AT_ONCE) {
			r = hide(run, reason, ids[reason]);
			ids[reason] = NULL;
		}
	}
	if (r == -ENOENT)
		r = 0;
	else if (r != 0 && run->error.text[0] == '\0')
		(void)node_error_set(&run->error, r, "%s", node_error_words(r));
	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
		if (r == 0 && ids[i] != NULL)
			r = hide(run, i, ids[i]);
		else
			catalog_value_free(ids[i]);
	}
	return r;
}

/* End the run as its reading ended, or give it up; why is as node_ingest_doubt_find() has it.
 * Returns 0, or the node's error. */
static int end(struct node_ingest *run, const char *why, struct catalog_value **ret_answer)
{
	bool keeps = run->options.withdraws &&
		     (run->ending != NODE_INGEST_WHOLE || why[0] != '\0' || run->is_rehearsal);
	struct catalog_value *request = node_ingest_state_request(
		run->ending == NODE_INGEST_BAD_RECORD ? "publish-abort" : "publish-end");
	bool refuses = strcmp(missing_answer(run), "refuse") == 0 && !run->only_restricts;
	const char *purpose;
	int r;

	if (keeps && run->ending != NODE_INGEST_BAD_RECORD)
		catalog_map_bool(&request, "keep_missing", true);
	else if (run->ending != NODE_INGEST_BAD_RECORD)
		catalog_map_text(&request, "missing", refuses ? "refuse" : "ask");
	r = node_client_call(run->client, request, ret_answer, &run->error);
	if (r != 0 || catalog_value_get(*ret_answer, "refusal") == NULL)
		return r;
	catalog_value_free(catalog_value_take(*ret_answer, "missing_ids")); /* none was withdrawn */
	purpose = catalog_value_get_text(*ret_answer, "purpose");
	r = node_error_set(&run->error, -EPERM, "%s",
			   catalog_value_get_text(*ret_answer, "refusal"));
	r = node_error_advise(&run->error, r, "%s %s", run->options.confirmation, purpose);
	return node_error_classify(&run->error, r, NODE_ERROR_NEEDS_YES, purpose);
}

/* Take down which listings no file has: the first of them, as the node tells them. */
static void note_missing(struct node_ingest *run, const struct catalog_value *answer)
{
	const struct catalog_value *ids = catalog_value_get(answer, "missing_ids");
	bool is_withdrawn = catalog_value_get_count(answer, "missing") == 0;

	for (size_t i = 0; i < catalog_value_count(ids); i++)
		node_ingest_tally_missing(&run->tally,
					  catalog_value_text(catalog_value_at(ids, i, NULL)),
					  is_withdrawn);
}

/* Whether all of the input was fetched from public servers.  If private addresses are permitted, a
 * public name may stand for one. */
static bool is_from_portal(const struct node_ingest *run)
{
	const char *permits = node_ingest_given_value(run->given, "private-addresses");
	bool is_public = run->input->count > 0 && (permits == NULL || strcmp(permits, "no") == 0);

	for (size_t i = 0; is_public && i < run->input->count; i++)
		is_public = run->input->list[i].format != NULL &&
			    node_closed_links_is_public(run->input->list[i].given);
	return is_public;
}

static int begin(struct node_ingest *run, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	struct catalog_value *request = node_ingest_state_request("publish-begin"), *answer = NULL;
	int r;

	catalog_map_bool(&request, "withdraw_missing", run->options.withdraws);
	catalog_map_count(&request, "withdraw_percent",
			  strcmp(missing_answer(run), "accept") == 0 ? 100
								     : run->options.withdraw_most);
	catalog_map_bool(&request, "erase_older", run->options.erases_older);
	if (run->options.caller == NODE_INGEST_BY_HARVEST)
		catalog_map_value(&request, "publication",
				  catalog_map_of("by", catalog_value_new_string("harvest")));
	catalog_map_optional(&request, "absent_terms",
			     node_ingest_given_value(run->given, "absent-terms"));
	if (run->only_restricts)
		catalog_map_bool(&request, "only_restrict", true);
	catalog_map_bool(&request, "yes", run->options.yes);
	catalog_map_bool(&request, "dry", run->is_dry);
	if (is_from_portal(run) || node_closed_links_has_portal(run->settings))
		catalog_map_bool(&request, "from_portal", is_from_portal(run));
	if (run->settings != NULL)
		catalog_map_value(&request, "source", catalog_value_clone(run->changes));
	else if (run->options.prefix[0] != '\0')
		catalog_map_optional(&request, "prefix", run->options.prefix);
	r = node_ingest_state_ask(run, request, &answer);
	if (r == 0)
		(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%s",
			       catalog_value_text(catalog_value_get(answer, "member")));
	catalog_value_free(answer);
	return r;
}

static void close_pass(struct node_ingest *run)
{
	node_ingest_tally_close(&run->tally);
	catalog_reader_queue_free(run->hidden);
	run->hidden = NULL;
	catalog_map_drop(&run->leaving);
	catalog_reader_duplicates_close(&run->matched);
	catalog_value_free(node_source_description_take(&run->facts));
}

static int open_pass(struct node_ingest *run)
{
	close_pass(run);
	run->leaving = catalog_value_new_list();
	if (node_ingest_tally_init(&run->tally, run->options.rejections_max, run->sink,
				   run->sink_arg) != 0 ||
	    run->leaving == NULL || catalog_reader_queue_new(NULL, &run->hidden) != 0)
		return node_ingest_state_no_memory(run);
	run->tally.confirmation = run->options.confirmation;
	run->error.text[0] = '\0';
	return node_ingest_read_begin(run);
}

static void note_guesses(struct node_ingest *run)
{
	for (size_t i = 0; i < catalog_value_count(run->guesses); i++) {
		const struct catalog_value *guess = catalog_value_at(run->guesses, i, NULL);
		const struct catalog_reader_note note = {
			"column", catalog_value_get_text(guess, "name"),
			catalog_value_get_text(guess, "text"),
			catalog_value_text(catalog_value_get(guess, "code"))};
		const char *target =
			node_layout_target(catalog_value_get(run->settings, "layout"), note.name);

		/* A note without a code tells how to publish a classified column of a contract. */
		if (note.code != NULL
			    ? target != NULL && strcmp(target, "omit") != 0
			    : catalog_values_contain_text(run->tally.input_counts.formats, "odcs"))
			node_ingest_tally_noted(&run->tally, catalog_value_get_text(guess, "file"),
						&note);
	}
}

/* Find the doubt that keeps the missing listings.  Returns whether an answer could withdraw them.
 */
static bool judge(struct node_ingest *run, char ret_why[NODE_ERROR_BYTES])
{
	struct node_ingest_tally judged;

	node_ingest_doubt_note(&run->tally, &run->extent);
	judged = run->tally;
	if (run->hooks->lifts_doubt != NULL && run->hooks->lifts_doubt(run))
		judged.doubt = NULL;
	node_ingest_doubt_find(&judged, &run->extent,
			       run->options.yes || missing_answer(run)[0] != '\0', ret_why);
	if (ret_why[0] == '\0' && run->is_unconfirmed)
		(void)snprintf(
			ret_why, NODE_ERROR_BYTES,
			"their removal from the source was not confirmed; repeat the command");
	return !run->is_unconfirmed &&
	       node_ingest_doubt_kind(&judged, &run->extent, true)[0] == '\0';
}

int node_ingest_publish(struct node_ingest *run, struct node_ingest_result *ret_result)
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "";
	struct node_ingest_result *result = ret_result;
	struct catalog_value *answer = NULL, *description;
	bool is_answerable;
	uint64_t missing;
	int r = open_pass(run);

	*result = (struct node_ingest_result){0};
	if (r != 0 || (r = begin(run, member)) != 0)
		return r;
	node_ingest_read_all(run);
	note_guesses(run);
	is_answerable = judge(run, result->why);
	if (run->ending == NODE_INGEST_WHOLE && run->tally.broken == NULL)
		r = hide_all(run);
	node_ingest_tally_note_staying(&run->tally);
	if (r == 0 && run->ending != NODE_INGEST_NODE)
		r = end(run, result->why, &answer);
	note_hidden(run, answer);
	note_missing(run, answer);
	if (run->is_rehearsal && answer != NULL)
		result->missing_ids = catalog_value_take(answer, "missing_ids");
	if (r != 0) {
		run->ending = NODE_INGEST_NODE;
		run->error_code = r;
	}
	result->is_ended = run->ending != NODE_INGEST_NODE && run->ending != NODE_INGEST_BAD_RECORD;
	result->report = node_ingest_report_make(
		run, node_client_counts(run->client),
		result->is_ended || catalog_value_get(answer, "refusal") != NULL ? answer : NULL);
	catalog_map_text(&result->report, "member", member);
	catalog_map_optional(&result->report, "warning",
			     catalog_value_text(catalog_value_get(answer, "warning")));
	description = node_source_description_take(&run->facts);
	node_ingest_report_add_source(run, description, answer, &result->report);
	catalog_value_free(description);
	missing =
		is_answerable && result->is_ended ? catalog_value_get_count(answer, "missing") : 0;
	node_ingest_report_add_questions(&result->report, catalog_value_get(answer, "questions"),
					 missing + catalog_value_get_count(answer, "refused"));
	catalog_value_free(answer);
	return 0;
}

int node_ingest_check_columns(struct node_ingest *run)
{
	const struct catalog_value *layout = catalog_value_get(run->settings, "layout");
	const char *key =
		catalog_value_text(catalog_value_first(catalog_value_get(layout, "missing")));
	const char *role = key != NULL ? node_layout_target(layout, key) : NULL;
	struct node_error error;

	if (role == NULL)
		return 0;
	node_ingest_read_explain(run, role, key, &error);
	return node_error_set(&run->error, -EBADMSG,
			      "%s; the changes that depend on it are waiting", error.text);
}

void node_ingest_close(struct node_ingest *run)
{
	close_pass(run);
	catalog_value_free(run->settings);
	catalog_value_free(run->changes);
	catalog_value_free(run->guesses);
	node_layout_apply_close(&run->storage);
	node_columns_close(&run->columns);
}
