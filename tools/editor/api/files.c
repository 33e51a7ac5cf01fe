/* tools/editor/api/files.c - attaches the data file that a program sends to a published dataset.
 *
 * The request does what a person does in the dataset's form: it uploads the file, and selects
 * "Review changes".  So the form's checks apply, and columns that were left out are left out again.
 * For example, this week's calls.csv loses "caller" as last week's did, and is published.  If it
 * also has a new column, that is left out too, but the draft waits for an approver.
 *
 * Invariants:
 * - A token publishes only a replacement in which files_successor.h finds nothing new.
 * - A refused or unchanged file leaves no draft and no copy.
 */
#include "tools/editor/api/files.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/id.h"
#include "tools/editor/api/drafting.h"
#include "tools/editor/api/files_successor.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/form/attach.h"
#include "tools/editor/form/edit.h"
#include "tools/editor/form/files.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/omitted.h"
#include "tools/editor/form/profile.h"
#include "tools/editor/http/response.h"

#define REFUSED (-EDOM) /* status 422 */

struct put {
	struct editor_request *request;
	struct editor_api_draft draft;
	char id[CATALOG_ID_BYTES_MAX + 1], given[CATALOG_ATTACHED_LABEL_BYTES];
	char name[CATALOG_ATTACHED_NAME_BYTES];
	char sent_sha256[CATALOG_HASH_HEX_BYTES];
	bool is_strict, is_unchanged;
	int64_t entry; /* of the published listing */
	/* The distributions that are and would be served; NULL without a file or without a plan. */
	struct catalog_value *old, *file;
	char digest[EDITOR_PLAN_DIGEST_BYTES];
	const char *reason; /* for which a person must look; NULL: none */
};

static const char *sha256_of(const struct catalog_value *file)
{
	return catalog_value_get_text(catalog_value_get(file, "checksum"), "value");
}

static bool has_reason(const struct put *put, const char *reason)
{
	return put->reason != nullptr && strcmp(put->reason, reason) == 0;
}

/* An editor_form_edit_visitor.  NAME is that in a file's link, or that under which it was sent. */
static int find_published(void *arg, struct editor_form_state *state)
{
	struct put *put = arg;
	const struct catalog_value *old;

	if (state->base == nullptr)
		return -ENOENT;
	if (strcmp(put->name, put->given) != 0 ||
	    editor_form_files_find(state, put->name) == nullptr)
		editor_form_files_place(state, put->given, put->name);
	old = editor_form_files_find(state, put->name);
	put->entry = state->entry;
	put->old = old != nullptr ? catalog_value_clone(old) : nullptr;
	return old != nullptr && put->old == nullptr ? -ENOMEM : 0;
}

static int begin(struct put *put)
{
	struct editor_request *request = put->request;
	int r = editor_request_check_query(request, "dry_run strict");

	if (r == 0)
		r = editor_request_flag(request, "strict", &put->is_strict);
	if (r == 0)
		r = editor_request_path(request, "id", put->id, sizeof put->id);
	if (r == 0)
		r = editor_request_path(request, "name", put->given, sizeof put->given);
	if (r != 0)
		return r;
	if (strpbrk(put->given, "/\\") != nullptr)
		return node_error_set(&request->error, -EINVAL, "a file's name has no slash");
	if (request->upload.len == 0)
		return node_error_set(&request->error, -EINVAL,
				      "the body is empty; send the file, as with curl -T FILE");
	(void)catalog_attached_name(put->given, put->name); /* the form checks its type */
	r = editor_form_edit_visit(request, "", put->id, find_published, put);
	if (r == -ENOENT)
		return node_error_set(&request->error, r,
				      "there is no published dataset \"%s\"; its id includes the "
				      "prefix of its source",
				      put->id);
	return r != 0 ? r : editor_attachment_digest(request->upload.fd, put->sent_sha256);
}

/* --- the plan --------------------------------------------------------------------------------- */

static int take_file(struct put *put, const struct editor_item *item)
{
	struct catalog_value *listing = nullptr;
	int r = editor_item_decode(item->listing, &listing);
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; put->file == nullptr && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, nullptr);
		struct catalog_attached attached;

		if (catalog_attached_read(put->id, file, &attached) &&
		    strcmp(attached.name, put->name) == 0)
			put->file = catalog_map_check(&r, catalog_value_clone(file));
	}
	catalog_value_free(listing);
	return r;
}

static int read_plan(struct put *put)
{
	struct editor_request *request = put->request;
	struct editor_plan *plan = nullptr;
	struct editor_item item;
	int r = editor_drafts_plan(request->editor->drafts, put->draft.id, &plan, &request->error);

	if (r == 0)
		r = editor_plan_find(plan, put->id, &item);
	if (r == 0 && item.outcome == EDITOR_OUTCOME_REJECTED)
		r = node_error_set(&request->error, REFUSED,
				   "the dataset would be invalid: %s: found %s, expected %s",
				   item.path, item.found, item.expected);
	else if (r == 0 && (item.outcome == EDITOR_OUTCOME_CONFLICT || item.entry != put->entry))
		r = node_error_set(&request->error, -ESTALE,
				   "the dataset has just changed; send the file again");
	if (r == 0) {
		memcpy(put->digest, editor_plan_summary(plan)->digest, sizeof put->digest);
		r = take_file(put, &item);
	}
	/* With a record, the node has kept something back. */
	if (r == 0 &&
	    (put->file == nullptr || editor_item_is_left_out(&item) || item.record.len > 0))
		put->reason = "terms";
	editor_plan_close(plan);
	return r;
}

/* The form has made no plan.  A person can settle that in the draft, or the file is refused. */
static int explain_form(struct put *put, const struct editor_form_obstacle *obstacle)
{
	struct node_error *error = &put->request->error;
	const char *why = obstacle->why;

	if (strcmp(why, "hidden") == 0)
		return node_error_set(
			error, REFUSED,
			"the file has hidden sheets, rows, columns or comments, or cannot "
			"be inspected; remove them, or send a CSV file");
	if (strcmp(why, "row") == 0)
		return node_error_set(error, REFUSED,
				      "row %" PRIu64 " does not fit the headings, so the private "
				      "columns cannot be left out; correct the file",
				      obstacle->row);
	if (strcmp(why, "table") == 0 || strcmp(why, "missing") == 0)
		return node_error_set(error, REFUSED,
				      "the private columns cannot be left out of this file; send a "
				      "CSV file");
	if (strcmp(why, "invalid") == 0)
		return node_error_set(error, REFUSED,
				      "the dataset is invalid; correct it in the editor first");
	put->reason =
		strcmp(why, "headings") == 0 || strcmp(why, "format") == 0 ? "column" : "terms";
	return 0;
}

static int prepare(struct put *put)
{
	struct editor_request *request = put->request;
	struct editor_form_obstacle obstacle;
	const char *refusal;
	int r = editor_form_attach_to(request, put->id, put->given,
				      put->old != nullptr ? put->name : "", put->draft.id,
				      &refusal);

	if (r != 0 || refusal != nullptr)
		return r != 0 ? r : node_error_set(&request->error, REFUSED, "%s", refusal);
	r = editor_form_edit_plan(request, put->draft.id, &obstacle);
	if (r == 0)
		r = obstacle.why != nullptr ? explain_form(put, &obstacle) : read_plan(put);
	if (r != 0)
		return r;
	if (put->old == nullptr)
		put->reason = "first";
	if (put->reason == nullptr)
		r = editor_api_files_compare(request->editor, put->draft.id, put->id, put->old,
					     put->file, &put->reason);
	if (r == 0 && has_reason(put, "shape") && editor_form_omitted_any(put->file))
		return node_error_set(
			&request->error, REFUSED,
			"the lines above the headings have changed, or a row does not "
			"fit the headings, so the private columns cannot be left out "
			"safely; correct the file, or replace it in the editor");
	put->is_unchanged =
		put->reason == nullptr && strcmp(sha256_of(put->old), sha256_of(put->file)) == 0;
	return r;
}

/* --- the decision ----------------------------------------------------------------------------- */

static int decide(struct put *put)
{
	char content[CATALOG_HASH_HEX_BYTES + sizeof " -9223372036854775808"];
	bool may_publish = false;
	int r = 0;

	if (put->is_unchanged)
		return editor_api_draft_replace(&put->draft);
	if (put->reason == nullptr)
		r = editor_api_draft_may_publish(&put->draft, true, &may_publish);
	if (r != 0)
		return r;
	editor_form_history_record(put->request, EDITOR_DRAFT_FORM, put->draft.id, put->id);
	/* The plan has today's date, so its digest would differ tomorrow. */
	(void)snprintf(content, sizeof content, "%s %" PRId64, put->sent_sha256,
		       put->entry); /* it fits */
	return may_publish ? editor_api_draft_publish(&put->draft, put->digest)
			   : editor_api_draft_leave(&put->draft, content, nullptr);
}

static const char *explain(const char *reason)
{
	static const char *const texts[][2] = {
		{"first", "The dataset has no file of this name yet, so a person must check it."},
		{"column", "The file has a new column, or its headings need confirmation."},
		{"part", "A sheet or a member of the archive is new, or has other headings."},
		{"shape", "The lines above the headings have changed, or a row does not fit them."},
		{"incomplete", "The file has no rows, or ends inside a row."},
		{"personal",
		 "The file may have a kind of personal data that the last one had not."},
		{"unread", "The file's columns cannot be compared with those of the last one."},
		{"terms", "The dataset's licence, access or links need a decision."}};
	size_t i = 0;

	while (strcmp(texts[i][0], reason) != 0)
		i++;
	return texts[i][1];
}

static bool has_column(const struct catalog_value *columns, const char *name)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++)
		if (catalog_value_has(catalog_value_at(columns, i, nullptr), "name", name))
			return true;
	return false;
}

/* The headings that the published file lacks; NULL when out of memory.  They include those that
 * were left out, because their names are not stored. */
static struct catalog_value *list_other_columns(const struct put *put)
{
	const struct catalog_value *old = editor_form_grid_columns(editor_form_grid_of(put->old));
	const struct catalog_value *columns;
	struct catalog_value *names = catalog_value_new_list();
	struct editor_form_profile profile = {};
	int r = 0;

	(void)editor_form_profile_read(put->request->upload.fd, put->name, &profile,
				       &(struct node_error){}); /* else none is named */
	columns = editor_form_grid_columns(editor_form_grid_of(profile.file));
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(columns, i, nullptr), "name");

		if (!has_column(old, name))
			catalog_map_push(&r, names, catalog_value_new_string(name));
	}
	editor_form_profile_close(&profile);
	if (r != 0)
		catalog_map_drop(&names);
	return names;
}

static struct catalog_value *list_questions(const struct put *put)
{
	struct catalog_value *list = catalog_value_new_list(), *question;
	char name[sizeof "file:" + sizeof put->name];

	if (put->reason == nullptr || list == nullptr)
		return list;
	(void)snprintf(name, sizeof name, "file:%s", put->name); /* it fits */
	question = catalog_map_of("name", catalog_value_new_string(name));
	catalog_map_text(&question, "kind", "file");
	catalog_map_text(&question, "subject", put->name);
	catalog_map_text(&question, "reason", put->reason);
	catalog_map_text(&question, "text", explain(put->reason));
	if (has_reason(put, "column"))
		catalog_map_value(&question, "columns", list_other_columns(put));
	if (catalog_map_append(&question, list) != 0)
		catalog_map_drop(&list);
	return list;
}

static struct catalog_value *make_report(const struct put *put)
{
	const struct catalog_value *file = put->is_unchanged ? put->old : put->file;
	struct catalog_value *report = catalog_map_new();

	catalog_map_text(&report, "outcome",
			 put->is_unchanged     ? "unchanged"
			 : put->old != nullptr ? "changed"
					       : "new");
	catalog_map_text(&report, "id", put->id);
	catalog_map_text(&report, "name", put->name);
	catalog_map_bool(&report, "dry_run", put->request->is_dry_run);
	catalog_map_text(&report, "sha256", file != nullptr ? sha256_of(file) : nullptr);
	if (file != nullptr)
		catalog_map_count(&report, "size", catalog_value_get_count(file, "byteSize"));
	else
		catalog_map_null(&report, "size");
	catalog_map_count(&report, "left_out_columns",
			  catalog_value_count(catalog_value_get(catalog_value_get(file, "extra"),
								CATALOG_COLUMNS_REMOVED_KEY)));
	catalog_map_value(&report, "questions", list_questions(put));
	return report;
}

static int run(struct put *put)
{
	struct editor_request *request = put->request;
	bool fails_strict;
	int r;

	put->is_unchanged = strcmp(sha256_of(put->old), put->sent_sha256) == 0;
	r = put->is_unchanged ? 0 : prepare(put);
	fails_strict = put->is_strict && put->reason != nullptr;
	if (r == 0 && !fails_strict && !request->is_dry_run)
		r = decide(put);
	if (r == REFUSED)
		return editor_response_problem(request, 422, catalog_map_new());
	if (r == 0 && fails_strict)
		(void)node_error_set(&request->error, REFUSED,
				     "a person must check this file, and strict is set, so nothing "
				     "was kept; see \"questions\"");
	return r != 0 ? r
		      : editor_api_draft_respond(&put->draft, fails_strict ? 422 : 0,
						 make_report(put));
}

int editor_api_files_put(struct editor_request *request)
{
	char subject[CATALOG_ID_BYTES_MAX + 1 + CATALOG_ATTACHED_NAME_BYTES];
	struct put put = {.request = request, .draft = {.request = request, .subject = subject}};
	int r = begin(&put);

	/* No source has a space in its name. */
	(void)snprintf(subject, sizeof subject, "%s %s", put.id, put.name); /* it fits */
	if (r == 0)
		r = run(&put);
	editor_api_draft_close(&put.draft);
	catalog_value_free(put.old);
	catalog_value_free(put.file);
	return r;
}
