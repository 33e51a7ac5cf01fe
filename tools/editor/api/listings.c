/* tools/editor/api/listings.c - updates a source with the file that a program sends.
 *
 * The file becomes an ordinary upload, which is read with the layout that a person has confirmed.
 * For example, tonight's list has a new price, a private row, an open licence and a new column.
 * The plan changes the price and withdraws the row.  It keeps back the licence and the column, as
 * it would for a person who answers no question.  Home then offers the file for a decision.
 *
 *   the plan                                       the draft
 *   signs nothing, and has nothing new to store    is discarded
 *   could be published by the creator alone        is published
 *   signs something, or has a new question         waits for an approver
 *
 * Invariants:
 * - No answer or choice is given, so only confirmed columns are published.
 * - The creator's approval passes the same checks as on the review page.
 * - A refusal by `strict` or by a host's limit never delays a withdrawal or stricter terms.
 */
#include "tools/editor/api/listings.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/control.h"
#include "node/source/layout/layout.h"
#include "node/source/source.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/api/drafting.h"
#include "tools/editor/api/listings_report.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/draft/plan_item.h"
#include "tools/editor/draft/restriction.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/http/response.h"
#include "tools/editor/upload/reading.h"

/* Fields of the source's result: the hash of the names of the open questions, and the number of
 * listings to which a refused withdrawal was compared. */
#define ASKED "questions_hash"
#define TOTAL "missing_total"

struct update {
	struct editor_request *request;
	struct editor_api_draft draft;
	bool wants_withdrawals, is_strict;
	struct catalog_value *source; /* as stored, with its last result */
	struct catalog_value *description, *report;
	struct editor_plan *plan;
	enum editor_api_missing missing;
};

static struct editor_drafts *drafts_of(const struct update *update)
{
	return update->request->editor->drafts;
}

/* --- the request ------------------------------------------------------------------------------ */

static int read_parameters(struct update *update)
{
	struct editor_request *request = update->request;
	int r;

	for (size_t i = 0; i < request->query.count; i++)
		if (catalog_one_of_words(request->query.items[i].name,
					 "map answer default release absent_terms"))
			return node_error_set(
				&request->error, -EPERM,
				"a token cannot use the parameter %s; answer questions "
				"and change the source in the editor",
				request->query.items[i].name);
	r = editor_request_check_query(request, "source dry_run withdraw_missing strict");
	if (r == 0)
		r = editor_request_flag(request, "withdraw_missing", &update->wants_withdrawals);
	return r != 0 ? r : editor_request_flag(request, "strict", &update->is_strict);
}

/* The caller owns the answer of source-list.  name may be NULL. */
static int ask_sources(struct editor_request *request, const char *name,
		       struct catalog_value **ret_answer)
{
	struct catalog_value *message = tools_call_request("source-list");

	catalog_map_optional(&message, "name", name);
	catalog_map_bool(&message, "counts", false);
	return editor_request_ask(request, message, ret_answer);
}

static int find_source(struct update *update)
{
	const char *name = update->draft.subject;
	struct catalog_value *answer = nullptr;
	int r = name[0] != '\0' ? ask_sources(update->request, name, &answer) : 0;
	const struct catalog_value *source =
		catalog_value_first(catalog_value_get(answer, "sources"));

	if (node_source_is_kind(source, "file"))
		update->source = catalog_map_check(&r, catalog_value_clone(source));
	catalog_value_free(answer);
	return r == -ENOENT || r == -EINVAL ? 0 : r;
}

static int refuse_source(struct editor_request *request, const char *name)
{
	struct catalog_value *answer = nullptr, *names = catalog_value_new_list();
	int r = ask_sources(request, nullptr, &answer);
	const struct catalog_value *sources = catalog_value_get(answer, "sources");
	struct catalog_buffer text = {};

	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, nullptr);
		const char *own = catalog_value_get_text(source, "name");

		if (!node_source_is_kind(source, "file"))
			continue;
		r = catalog_buffer_print(&text, "%s%s", text.len > 0 ? ", " : "", own);
		catalog_map_push(&r, names, catalog_value_new_string(own));
	}
	if (r == 0 && text.len == 0)
		(void)node_error_set(
			&request->error, -EINVAL,
			"there is no source for files yet; upload the list once in the "
			"editor, and confirm its columns");
	else if (r == 0)
		(void)node_error_set(&request->error, -ENOENT,
				     "there is no source \"%.60s\" for files; set the parameter "
				     "source to one of: %.*s",
				     name, (int)text.len, (const char *)text.bytes);
	catalog_buffer_close(&text);
	catalog_value_free(answer);
	if (r == 0)
		return editor_response_problem(request, 404, catalog_map_of("sources", names));
	catalog_value_free(names);
	return r;
}

/* --- the plan --------------------------------------------------------------------------------- */

static int explain_problem(const struct update *update)
{
	static const struct {
		const char *problem;
		int code;
	} codes[] = {{"space", -ENOSPC},
		     {"drafts-full", EDITOR_DRAFTS_TOO_LARGE},
		     {"node", -ENOTCONN},
		     {"source", -ESTALE}};
	const char *problem = catalog_value_get_text(update->description, "problem");
	const char *detail = catalog_value_get_text(update->description, "detail");
	int code = -EINVAL, len = editor_api_listings_cause_len(detail);

	for (size_t i = 0; i < sizeof codes / sizeof *codes; i++)
		if (strcmp(problem, codes[i].problem) == 0)
			code = codes[i].code;
	return node_error_set(&update->request->error, code, "%.*s%s; nothing was changed", len,
			      detail,
			      detail[len] != '\0' ? "; send a list with the confirmed columns, or "
						    "upload this file in the editor"
						  : "");
}

/* Without a confirmed layout, the reader would guess the columns.  A file without columns would
 * pass the layout by. */
static bool is_as_confirmed(const struct update *update)
{
	const struct catalog_value *found = catalog_value_get(update->description, "source");

	return catalog_value_has(found, "state", "saved") &&
	       catalog_value_has(found, "name", update->draft.subject) &&
	       node_layout_is_closed(catalog_value_get(update->source, "layout")) ==
		       (catalog_value_count(catalog_value_get(update->description, "columns")) > 0);
}

static int read_file(struct update *update)
{
	struct editor_request *request = update->request;
	struct editor_reading_state state = {.is_unattended = true};
	const char *name = update->draft.subject, *id = update->draft.id;
	struct catalog_value *options =
		catalog_map_of("choices", catalog_map_of("source", catalog_value_new_string(name)));
	int r = options == nullptr ? -ENOMEM
				   : editor_drafts_create(drafts_of(update), EDITOR_DRAFT_UPLOAD,
							  name, request->user.name, options,
							  update->draft.id, &request->error);

	catalog_value_free(options);
	if (r == 0)
		r = editor_drafts_attach_file(drafts_of(update), id, nullptr,
					      EDITOR_READING_ATTACHMENT, request->upload.fd,
					      &request->error);
	if (r == 0)
		r = editor_reading_run(drafts_of(update), id, &state, &request->error);
	if (r == 0)
		update->description =
			catalog_map_check(&r, editor_description_load(drafts_of(update), id));
	if (r != 0 || catalog_value_get(update->description, "problem") != nullptr)
		return r != 0 ? r : explain_problem(update);
	if (!is_as_confirmed(update))
		return node_error_set(&request->error, -ESTALE,
				      "nobody has confirmed this kind of file for the source %s; "
				      "upload it once in the editor",
				      name);
	return editor_drafts_plan(drafts_of(update), id, &update->plan, &request->error);
}

/* New listings must not bring the share of the missing ones below the limit in a later request. */
static uint64_t total_of(const struct update *update)
{
	uint64_t own = editor_plan_summary(update->plan)->own;
	uint64_t then = catalog_value_get_count(catalog_value_get(update->source, "result"), TOTAL);

	return then > 0 && then < own ? then : own;
}

static enum editor_api_missing judge_missing(const struct update *update)
{
	const struct editor_plan_summary *summary = editor_plan_summary(update->plan);
	uint64_t count = summary->counts[EDITOR_OUTCOME_MISSING];

	if (!update->wants_withdrawals || count == 0)
		return EDITOR_API_MISSING_IGNORED;
	return summary->doubt[0] != '\0' || node_source_is_rebuilt_bare(update->source) ||
			       count * 100 > total_of(update) * NODE_CONTROL_MISSING_PERCENT
		       ? EDITOR_API_MISSING_WAITING
		       : EDITOR_API_MISSING_WITHDRAWN;
}

static bool lacks_column(const struct update *update)
{
	const struct catalog_value *questions = catalog_value_get(update->report, "questions");

	for (size_t i = 0; i < catalog_value_count(questions); i++)
		if (catalog_value_has(catalog_value_at(questions, i, nullptr), "reason", "missing"))
			return true;
	return false;
}

/* Collect the ids that stay published although the file does not state their terms: their rows are
 * absent, rejected or undecided, or a column that decides is missing. */
static int find_unclear(struct update *update, bool withdraws_missing)
{
	const bool is_broken = lacks_column(update);
	struct catalog_value *reduced =
		editor_api_listings_reduced(update->plan, withdraws_missing);
	struct tools_idset clear = {};
	struct editor_item item;
	int r = reduced != nullptr ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(reduced); i++)
		r = tools_idset_add(&clear,
				    catalog_value_text(catalog_value_at(reduced, i, nullptr)));
	for (size_t cursor = 0; r == 0 && editor_plan_next(update->plan, &cursor, &item) == 0;)
		if ((item.outcome == EDITOR_OUTCOME_REJECTED ||
		     (item.entry >= 0 && (is_broken || editor_item_is_missing(&item) ||
					  editor_item_is_hidden(&item)))) &&
		    item.id[0] != '\0' && !tools_idset_has(&clear, item.id))
			r = tools_idset_add(&update->draft.unclear, item.id);
	tools_idset_close(&clear);
	catalog_value_free(reduced);
	return r;
}

/* As in a run, so many private rows suggest a mistake in the file. */
static bool hides_too_many(const struct editor_plan_summary *summary)
{
	return summary->counts[EDITOR_OUTCOME_WITHDRAW] > NODE_CONTROL_HIDDEN_FEW &&
	       editor_plan_needs_number(summary, false);
}

/* Keep only the restrictions in the plan, and correct the report. */
static int postpone(struct update *update)
{
	static const char *const keys[] = {"new",          "changed", "withdrawn",
					   "withdrawn_as", "missing", "changes"};
	struct node_error *error = &update->request->error;
	struct catalog_value *reduced;
	int r = editor_restriction_apply(drafts_of(update), update->draft.id, error);

	editor_plan_close(update->plan);
	update->plan = nullptr;
	if (r == 0)
		r = editor_drafts_plan(drafts_of(update), update->draft.id, &update->plan, error);
	if (r != 0)
		return r;
	if (update->missing == EDITOR_API_MISSING_WITHDRAWN)
		update->missing = EDITOR_API_MISSING_WAITING;
	reduced =
		catalog_map_check(&r, editor_api_listings_report(update->plan, update->description,
								 update->missing, false));
	for (size_t i = 0; r == 0 && i < sizeof keys / sizeof *keys; i++)
		catalog_map_put(&r, update->report, keys[i], catalog_value_take(reduced, keys[i]));
	catalog_value_free(reduced);
	return r;
}

/* --- the decision ----------------------------------------------------------------------------- */

/* Make the fields that publishing adds to the source's result; NULL when out of memory. */
static struct catalog_value *make_result(const struct update *update)
{
	const struct catalog_value *questions = catalog_value_get(update->report, "questions");
	struct catalog_value *result = catalog_map_new();
	struct catalog_buffer names = {};
	struct catalog_hash hash;
	uint64_t count = 0;
	int r = catalog_buffer_print(&names, "%s", catalog_value_get_text(update->source, "salt"));

	for (size_t i = 0; r == 0 && i < catalog_value_count(questions); i++) {
		const struct catalog_value *question = catalog_value_at(questions, i, nullptr);

		r = catalog_buffer_print(&names, "\n%s", catalog_value_get_text(question, "name"));
		count += catalog_one_of_words(catalog_value_get_text(question, "kind"),
					      "column links");
	}
	catalog_hash_of(names.bytes, names.len, &hash);
	catalog_buffer_close(&names);
	if (catalog_value_count(questions) > 0)
		catalog_map_hash(&result, ASKED, &hash);
	catalog_map_text(&result, "digest", editor_plan_summary(update->plan)->digest);
	catalog_map_count(&result, EDITOR_DRAFT_SOURCE_QUESTIONS, count);
	catalog_map_value(&result, "new_columns",
			  catalog_value_clone(catalog_value_get(update->report, "new_columns")));
	if (update->missing == EDITOR_API_MISSING_WAITING)
		catalog_map_count(&result, TOTAL, total_of(update));
	if (r != 0)
		catalog_map_drop(&result);
	return result;
}

/* Whether Home's tasks, or the source's rows or layout, are no longer those of this file. */
static bool has_news(const struct update *update, const struct catalog_value *result)
{
	const struct editor_plan_summary *summary = editor_plan_summary(update->plan);
	const struct catalog_value *last = catalog_value_get(update->source, "result");

	if (editor_draft_source_saves(summary))
		return true;
	return summary->counts[EDITOR_OUTCOME_REJECTED] == 0 && /* else it cannot be approved */
	       (!catalog_value_has(last, ASKED, catalog_value_get_text(result, ASKED)) ||
		(catalog_value_get(last, "pending") != nullptr &&
		 summary->counts[EDITOR_OUTCOME_MISSING] == 0));
}

static int leave(struct update *update)
{
	char content[EDITOR_PLAN_DIGEST_BYTES + sizeof " 255"];
	struct catalog_value *ids;
	int r;

	(void)snprintf(content, sizeof content, "%s %d", editor_plan_summary(update->plan)->digest,
		       update->missing); /* it fits */
	ids = editor_api_listings_reduced(update->plan, update->draft.withdraws_missing);
	r = ids != nullptr ? editor_api_draft_leave(&update->draft, content, ids) : -ENOMEM;
	catalog_value_free(ids);
	return r;
}

static int decide(struct update *update)
{
	const struct editor_plan_summary *summary = editor_plan_summary(update->plan);
	struct editor_api_draft *draft = &update->draft;
	struct editor_request *request = update->request;
	struct catalog_value *options =
		catalog_map_of(EDITOR_DRAFT_SOURCE_RESULT, make_result(update));
	bool signs, may_publish = false,
		    asks = catalog_value_count(catalog_value_get(update->report, "questions")) > 0;
	int r = options != nullptr ? 0 : -ENOMEM;

	draft->withdraws_missing = update->missing == EDITOR_API_MISSING_WITHDRAWN;
	signs = editor_plan_changes(summary, draft->withdraws_missing) > 0;
	if (r == 0 && !signs &&
	    !has_news(update, catalog_value_get(options, EDITOR_DRAFT_SOURCE_RESULT)))
		asks = false;
	else if (r == 0)
		r = editor_api_draft_may_publish(draft, signs, &may_publish);
	if (r == 0 && !signs && !asks && !may_publish) {
		r = editor_api_draft_replace(draft);
	} else if (r == 0 && (r = editor_drafts_update(drafts_of(update), draft->id, nullptr,
						       nullptr, options, &request->error)) == 0) {
		editor_gate_note(request, "upload", draft->id, draft->subject);
		r = may_publish && !hides_too_many(summary)
			    ? editor_api_draft_publish(draft, summary->digest)
			    : leave(update);
	}
	catalog_value_free(options);
	return r;
}

/* A host accepts withdrawals and restrictions beyond its limits. */
static int publish_restrictions(struct update *update)
{
	const struct node_error cause = update->request->error;
	unsigned status = update->draft.failure;
	int r = postpone(update);

	update->draft.waits = false;
	if (r == 0 && editor_plan_changes(editor_plan_summary(update->plan), false) > 0)
		r = decide(update);
	if (r == 0) {
		update->draft.failure = status;
		update->request->error = cause;
	}
	return r;
}

/* --- the response ----------------------------------------------------------------------------- */

static void add_published(struct update *update)
{
	struct editor_plan *result = nullptr;
	uint64_t live = catalog_value_get_count(update->report, "live") +
			catalog_value_get_count(update->report, "new") -
			catalog_value_get_count(update->report, "withdrawn");

	catalog_map_count(&update->report, "live", live);
	if (editor_drafts_result(drafts_of(update), update->draft.id, &result, nullptr) == 0 &&
	    editor_plan_summary(result)->checkpoint_size > 0) {
		const struct editor_plan_summary *summary = editor_plan_summary(result);
		struct catalog_value *checkpoint = catalog_map_new();

		catalog_map_count(&checkpoint, "size", summary->checkpoint_size);
		catalog_map_text(&checkpoint, "root", summary->checkpoint_root);
		catalog_map_value(&update->report, "checkpoint", checkpoint);
	}
	editor_plan_close(result);
}

/* NULL when out of memory. */
static struct catalog_value *list_still_public(const struct update *update)
{
	const struct editor_api_draft *draft = &update->draft;
	struct catalog_value *ids =
		draft->waits ? editor_api_listings_reduced(update->plan, draft->withdraws_missing)
			     : catalog_value_new_list();
	int r = ids != nullptr ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(draft->kept_ids); i++)
		catalog_map_push(
			&r, ids,
			catalog_value_clone(catalog_value_at(draft->kept_ids, i, nullptr)));
	if (r != 0)
		catalog_map_drop(&ids);
	return ids;
}

static int respond(struct update *update, bool fails_strict)
{
	const struct editor_api_draft *draft = &update->draft;
	struct catalog_value *report, *still_public = list_still_public(update);
	bool exposes = catalog_value_count(still_public) > 0;
	uint64_t rejected = catalog_value_get_count(update->report, "rejected");
	bool is_useless =
		rejected > 0 && rejected == catalog_value_get_count(update->report, "read");

	if (draft->is_published)
		add_published(update);
	catalog_map_value(&update->report, "still_public", still_public);
	if (draft->failure == 0 && (fails_strict || is_useless))
		(void)node_error_set(
			&update->request->error, -EINVAL,
			"%s; see \"rejections\" and \"questions\"%s",
			is_useless ? "no record was accepted"
				   : "a record was rejected or a question is open, and "
				     "strict is set, so nothing new was published",
			exposes ? "; private or restricted rows are still public until an "
				  "approver publishes the waiting draft; see "
				  "\"still_public\" and \"draft\""
				: "");
	report = update->report;
	update->report = nullptr;
	return editor_api_draft_respond(draft, fails_strict || is_useless ? 422 : 0, report);
}

static int run(struct update *update)
{
	struct editor_request *request = update->request;
	bool fails_strict;
	int r = read_file(update);

	if (r != 0)
		return r;
	update->missing = judge_missing(update);
	if (catalog_value_get_bool(update->description, "new_encoding") && !request->is_dry_run &&
	    editor_plan_changes(editor_plan_summary(update->plan),
				update->missing == EDITOR_API_MISSING_WITHDRAWN) > 0)
		return node_error_set(&request->error, -ESTALE,
				      "the file is not UTF-8, so nothing was published; send it as "
				      "UTF-8, or confirm its encoding by an upload in the editor");
	update->report = editor_api_listings_report(update->plan, update->description,
						    update->missing, request->is_dry_run);
	if (update->report == nullptr)
		return -ENOMEM;
	fails_strict = update->is_strict &&
		       (catalog_value_get_count(update->report, "rejected") > 0 ||
			catalog_value_count(catalog_value_get(update->report, "questions")) > 0);
	r = find_unclear(update, update->missing == EDITOR_API_MISSING_WITHDRAWN && !fails_strict);
	if (r == 0 && !request->is_dry_run && (!fails_strict || (r = postpone(update)) == 0))
		r = decide(update);
	if (r == 0 && update->draft.is_over_a_limit && !fails_strict)
		r = publish_restrictions(update);
	return r != 0 ? r : respond(update, fails_strict);
}

int editor_api_listings_post(struct editor_request *request)
{
	struct update update = {
		.request = request,
		.draft = {.request = request, .subject = editor_request_query(request, "source")}};
	int r = read_parameters(&update);

	if (r == 0)
		r = find_source(&update);
	if (r == 0 && update.source == nullptr)
		r = refuse_source(request, update.draft.subject);
	else if (r == 0 && request->upload.len == 0)
		r = node_error_set(&request->error, -EINVAL,
				   "the body is empty; send the list, as with --data-binary @FILE");
	else if (r == 0)
		r = run(&update);
	editor_api_draft_close(&update.draft);
	tools_idset_close(&update.draft.unclear);
	tools_idset_close(&update.draft.kept_set);
	catalog_value_free(update.draft.kept_ids);
	editor_plan_close(update.plan);
	catalog_value_free(update.report);
	catalog_value_free(update.description);
	catalog_value_free(update.source);
	return r;
}
