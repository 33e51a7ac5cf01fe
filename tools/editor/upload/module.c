#include "tools/editor/upload/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/brief.h"
#include "node/http/page/terms.h"
#include "node/source/layout/layout.h"
#include "node/source/plan/on_request.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/form/attach.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/response.h"
#include "tools/editor/upload/answers.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/upload/columns.h"
#include "tools/editor/upload/defaults.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/upload/queue.h"
#include "tools/editor/upload/reading.h"
#include "tools/editor/workbook/import.h"

#define WAIT_MS   2000 /* for a reading to end, before its progress is shown */
#define REFRESH_S "1"

/* The host and all tenants share the readers. */
static struct editor_queue *queue;

/* --- the access step -------------------------------------------------------------------------- */

/* The step that gives a meaning to each value of a deciding column. */

#define NAMED_MAX 4 /* datasets in each group of the result */

struct meanings {
	const struct catalog_value *description;
	struct catalog_value *saved; /* {name: terms} */
	const char *with_terms;      /* the key of the column that offers saved terms */
	size_t count, asked;         /* the values so far, and the columns with a question */
	bool is_all;
};

/* The answer that the form has for a map of terms.  purpose is that of the column, or "". */
static const char *word_of(const struct catalog_value *terms, const char *purpose)
{
	const char *rule = catalog_value_text(
		catalog_value_get(catalog_value_get(terms, "purposes"), purpose));

	if (catalog_value_count(terms) == 1 && rule != NULL)
		return rule[0] != '\0' ? rule : "unspecified";
	if (catalog_value_count(terms) == 1 && catalog_value_get(terms, "personal_data") != NULL)
		return catalog_value_get_bool(terms, "personal_data") ? "personal" : "impersonal";
	return catalog_value_count(terms) == 2 && catalog_value_get(terms, "licence") != NULL &&
			       strcmp(catalog_value_get_text(terms, "access"), "open") == 0
		       ? "open"
		       : "terms";
}

static void add_value(struct meanings *all, struct node_view *view,
		      const struct catalog_value *value, const char *purpose)
{
	const struct catalog_value *terms = catalog_value_get(value, "terms");
	struct node_view *options = node_view_list(view, "options");
	const char *name, *selected = "", *word = catalog_value_get_text(value, "meaning");

	for (size_t i = 0; i < catalog_value_count(all->saved); i++) {
		struct node_view *option = node_view_map(options, NULL);

		if (catalog_values_match(catalog_value_at(all->saved, i, &name), terms) &&
		    selected[0] == '\0')
			selected = name;
		node_view_text(option, "value", name);
		node_view_text(option, "label", name);
		node_view_flag(option, "selected", selected == name);
	}
	node_view_copy(view, value, "value wording withdraws");
	node_view_print(view, "index", "%zu", all->count++);
	node_view_count(view, "rows", catalog_value_get_int(value, "rows", 0));
	node_view_text(view, "saved", selected);
	if (strcmp(word, "none") == 0 &&
	    strcmp(catalog_value_get_text(value, "effect"), "request") == 0)
		word = "request"; /* the text of the cell already says so */
	node_view_text(view, "meaning",
		       terms != NULL && selected[0] == '\0' ? word_of(terms, purpose) : word);
}

static void add_column(struct meanings *all, struct node_view *list,
		       const struct catalog_value *column)
{
	const struct catalog_value *values = catalog_value_get(column, "values");
	const char *key = catalog_value_get_text(column, "key");
	const struct catalog_value *described = editor_description_column(all->description, key);
	const char *target = catalog_value_get_text(described, "target");
	const char *purpose = strncmp(target, "purpose.", 8) == 0 ? target + 8 : "";
	bool is_yes_no = purpose[0] != '\0' || strcmp(target, "personal_data") == 0;
	struct node_view *view = node_view_map(list, NULL);

	if (catalog_value_get(catalog_value_get(all->description, "replacements"), key) != NULL)
		return; /* its preselected target gives its values other meanings */
	if (all->with_terms == NULL && !is_yes_no)
		all->with_terms = key;
	node_view_copy(view, column, "key name");
	node_view_copy(view, described, "more_values");
	if (catalog_value_get(catalog_value_get(all->description, "asked"), key) != NULL)
		node_view_print(view, "asked", "%zu", all->asked++);
	node_view_text(view, "purpose", purpose);
	node_view_flag(view, "gives_terms", catalog_reader_target_gives_terms(target));
	node_view_flag(view, "is_yes_no", is_yes_no);
	node_view_flag(view, "offers_terms",
		       all->with_terms == key && (catalog_value_count(all->saved) > 0 ||
						  catalog_values_find(values, "meaning", "terms")));
	list = node_view_list(view, "values");
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);

		if (all->is_all || catalog_value_get_text(value, "meaning")[0] == '\0')
			add_value(all, node_view_map(list, NULL), value, purpose);
	}
}

/* Add the data of upload-meanings.html: all values, or only those without a meaning. */
static void access_add(struct editor_request *request, const struct catalog_value *description,
		       bool is_all)
{
	const struct catalog_value *deciding = catalog_value_get(description, "deciding");
	static const char *const levels[] = {"open", "request", "none"};
	const struct catalog_value *licence = NULL; /* of open rows */
	struct meanings all = {description, editor_form_saved_terms(request), .is_all = is_all};
	struct node_view *view = node_view_list(request->view, "deciding");

	for (size_t i = 0; i < catalog_value_count(deciding); i++) {
		const struct catalog_value *column = catalog_value_at(deciding, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");

		for (size_t k = 0; k < catalog_value_count(values); k++) {
			const struct catalog_value *terms =
				catalog_value_get(catalog_value_at(values, k, NULL), "terms");

			if (node_layout_is_saved_terms(terms))
				all.with_terms = catalog_value_get_text(column, "key");
			else if (strcmp(word_of(terms, ""), "open") == 0 &&
				 !catalog_values_contain(all.saved, terms))
				licence = catalog_value_get(terms, "licence");
		}
	}
	for (size_t i = 0; i < catalog_value_count(deciding); i++)
		add_column(&all, view, catalog_value_at(deciding, i, NULL));
	node_view_flag(request->view, "has_values", all.count > 0);
	view = node_view_map(request->view, "words");
	for (size_t i = 0; i < sizeof levels / sizeof *levels; i++)
		node_page_label(&request->page, view, levels[i], node_terms_english(levels[i]));
	view = node_view_map(request->view, "open_licence");
	node_view_text(view, "current", catalog_value_text(licence));
	editor_form_choices_add(&request->page, view, CATALOG_PROPERTY_LICENCE, licence);
	catalog_value_free(all.saved);
}

/* Whether the page preselects the default "On request", which the draft does not have yet. */
static bool proposes_request(const struct catalog_value *description)
{
	const struct catalog_value *choices = catalog_value_get(description, "choices");

	return strcmp(catalog_value_get_text(catalog_value_get(description, "source"), "state"),
		      "new") == 0 &&
	       !node_on_request_is_default(choices) &&
	       !catalog_value_get_bool(choices, "saw_request") &&
	       node_on_request_is_proposed(description, description);
}

/* Add the data of upload-request.html. */
static void access_add_default(struct node_view *view, const struct catalog_value *description)
{
	const struct catalog_value *source = catalog_value_get(description, "source");
	const char *state = catalog_value_get_text(source, "state");
	bool is_chosen = node_on_request_is_default(catalog_value_get(description, "choices"));

	if (strcmp(state, "adopting") == 0 ||
	    (!is_chosen && !node_on_request_is_offered(description)))
		return;
	view = node_view_map(view, "on_request");
	node_view_text(view, "saved_source",
		       strcmp(state, "saved") == 0 ? catalog_value_get_text(source, "name") : "");
	node_view_text(view, "value", NODE_ON_REQUEST);
	node_view_flag(view, "yields", node_on_request_yields(description, description));
	node_view_flag(view, "is_proposed", proposes_request(description));
	node_view_flag(view, "selected", is_chosen || proposes_request(description));
}

/* The names of the groups are those of the levels of access, and these. */
static const char *group_of(const struct editor_item *item, const struct catalog_value *use)
{
	const char *availability = catalog_value_get_text(use, "availability");

	if ((item->flags & EDITOR_ITEM_UNDECIDED) != 0 || editor_item_may_be_renamed(item) ||
	    (editor_item_is_left_out(item) && editor_item_waiting(item) != NODE_REASON_NONE))
		return "waiting";
	if (item->outcome > EDITOR_OUTCOME_UNCHANGED || editor_item_is_left_out(item))
		return "unpublished";
	if (strcmp(availability, "unspecified") != 0)
		return availability;
	return strcmp(catalog_value_get_text(use, "value"), "ask") == 0 ? "unclear" : "unstated";
}

/* Add the data of upload-access.html from a draft's plan to view, which may be NULL.  Returns
 * whether the page of data that is not open would become public. */
static bool access_add_result(struct editor_request *request, const char *id, bool assumes_request,
			      struct node_view *view)
{
	enum { GROUPS = 8 };
	static const char *const names[GROUPS] = {"links",   "open",     "request", "none",
						  "unclear", "unstated", "waiting", "unpublished"};
	struct node_view *list = node_view_list(view, "result"), *groups[GROUPS], *titles[GROUPS];
	struct editor_plan *plan = NULL;
	struct editor_item item;
	int64_t counts[GROUPS] = {0};

	if (editor_drafts_plan(request->editor->drafts, id, &plan, &(struct node_error){0}) != 0)
		return false;
	for (size_t i = 0; i < GROUPS; i++)
		titles[i] = node_view_list(groups[i] = node_view_map(list, NULL), "titles");
	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;) {
		struct catalog_value *listing = NULL, *use;
		const char *group;
		bool warns;

		if (editor_item_is_missing(&item) ||
		    editor_item_decode(item.listing, &listing) != 0)
			continue;
		if (assumes_request && catalog_value_get(listing, "accessRights") == NULL)
			catalog_map_text(&listing, "accessRights", NODE_ON_REQUEST);
		use = listing != NULL ? node_brief_use(listing) : NULL;
		group = group_of(&item, use);
		warns = item.outcome != EDITOR_OUTCOME_UNCHANGED &&
			catalog_value_get(listing, "landingPage") != NULL &&
			catalog_one_of_words(group, "request none");
		for (size_t i = 0; i < GROUPS; i++) {
			if ((i == 0 ? !warns : strcmp(group, names[i]) != 0) ||
			    counts[i]++ >= NAMED_MAX)
				continue;
			node_view_text(titles[i], NULL,
				       item.title[0] != '\0' ? item.title : item.id);
			if (counts[i] == 1 && !catalog_one_of_words(group, "waiting unpublished"))
				(void)node_terms_add_use(&request->page, groups[i], use);
		}
		catalog_value_free(use);
		catalog_value_free(listing);
	}
	for (size_t i = 0; i < GROUPS; i++) {
		node_view_text(groups[i], "group", names[i]);
		node_view_count(groups[i], "total", counts[i]);
		node_view_count(groups[i], "others", counts[i] - NAMED_MAX);
	}
	editor_plan_close(plan);
	return counts[0] > 0;
}

/* --- the rows step ---------------------------------------------------------------------------- */

/* The step of a first upload that asks what one row is. */

#define SHOWN_COLUMNS 5
#define SHOWN_ROWS    4

/* The row that follows *line, which becomes its number; NULL after the last.  The keys of the map
 * are sorted as text. */
static const struct catalog_value *next_row(const struct catalog_value *top, uint64_t *line)
{
	const struct catalog_value *next = NULL;
	uint64_t after = *line;

	for (size_t i = 0; i < catalog_value_count(top); i++) {
		const char *key;
		const struct catalog_value *row = catalog_value_at(top, i, &key);
		uint64_t number = strtoull(key, NULL, 10);

		if (number > after && (next == NULL || number < *line)) {
			next = row;
			*line = number;
		}
	}
	return next;
}

/* The first columns of a row, among them the title. */
static void add_cells(struct node_view *list, const struct catalog_value *columns,
		      const struct catalog_value *row)
{
	const struct catalog_value *title = catalog_values_find(columns, "target", "title");

	for (size_t i = 0, others = title != NULL; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		uint64_t at = catalog_value_get_count(column, "position");
		struct node_view *view;

		if (at == 0 || (column != title && others++ >= SHOWN_COLUMNS))
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, column, "name");
		node_view_text(view, "text",
			       at <= catalog_value_count(row)
				       ? catalog_value_text(catalog_value_at(row, at - 1, NULL))
				       : "");
	}
}

/* Add "check", the result of the row check, and "top", the first rows of the table. */
static void rows_add(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *check = catalog_value_get(description, "rows"), *row;
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	uint64_t heading = catalog_value_get_count(description, "heading_row"), below = 0;
	struct node_view *list = node_view_list(parent, "top"), *view;

	for (uint64_t line = 0; (row = next_row(catalog_value_get(description, "top"), &line));) {
		below += line > heading;
		view = node_view_map(list, NULL);
		node_view_print(view, "line", "%llu", (unsigned long long)line);
		node_view_flag(view, "is_heading", line == heading);
		node_view_flag(view, "is_first", below == 1);
		node_view_flag(view, "is_shown", below > 0 && below <= SHOWN_ROWS);
		add_cells(node_view_list(view, "cells"), catalog_value_get(description, "columns"),
			  row);
	}
	view = node_view_map(parent, "check");
	node_view_copy(view, check, "headings doubt example");
	node_view_copy(view, layout, "rows");
	node_view_flag(view, "is_answered",
		       catalog_value_get(catalog_value_get(description, "choices"), "rows") !=
			       NULL);
	node_view_flag(view, "has_likely_title",
		       strcmp(catalog_value_get_text(check, "doubt"), "title") == 0 &&
			       catalog_value_get_text(check, "example")[0] != '\0');
	node_view_flag(view, "has_parts",
		       catalog_one_of_words(catalog_value_get_text(layout, "rows"), "file column"));
	node_view_flag(view, "is_cut", catalog_value_get_count(check, "count") >= 1000);
	node_view_count(view, "all", catalog_value_get_int(check, "count", 0));
	node_view_count(view, "titles", catalog_value_get_int(check, "titles", 0));
}

/* Delete the draft of a file that contains data, and open a new dataset with that file
 * (form/attach.h).  Returns as the handlers of tools/editor/http/routes.h. */
static int rows_describe_data(struct editor_request *request, const struct editor_draft *draft,
			      const struct catalog_value *description)
{
	struct editor_drafts *drafts = request->editor->drafts;
	const struct catalog_value *choices = catalog_value_get(draft->options, "choices");
	uint64_t header_row = strcmp(catalog_value_get_text(choices, "heading_row"), "none") == 0
				      ? UINT64_MAX
				      : catalog_value_get_count(description, "heading_row");
	int file, r;

	if (!editor_draft_is_author(draft, request->user.name) &&
	    request->user.role < EDITOR_ROLE_APPROVER)
		return editor_response_error(
			request, 403, NODE_WORDS("You cannot discard this draft"),
			NODE_WORDS("Only its authors and approvers can discard a draft."));
	r = editor_drafts_open_file(drafts, draft->id, EDITOR_READING_ATTACHMENT, &file,
				    &request->error);
	if (r != 0)
		return r;
	r = editor_drafts_discard(drafts, draft->id, &request->error);
	if (r == 0) {
		editor_gate_note(request, "discard", draft->id, draft->title);
		r = editor_form_attach_new(request, file, draft->title, header_row);
	}
	(void)close(file); /* only read */
	return r;
}

/* --- steps and routes ------------------------------------------------------------------------- */

static struct editor_drafts *drafts_of(const struct editor_request *request)
{
	return request->editor->drafts;
}

/* --- /upload --------------------------------------------------------------------------------- */

static int show_upload(struct editor_request *request)
{
	const char *source = editor_request_query(request, "source");

	node_view_text(request->view, "source",
		       source[0] != '\0' ? source : editor_request_field(request, "source"));
	node_view_bytes(request->view, "limit", (int64_t)EDITOR_BODY_UPLOAD);
	return editor_response_page(request, "upload", NODE_WORDS("Upload a file"));
}

/* Show the form again; refusal is a NODE_WORDS() text. */
static int refuse_upload(struct editor_request *request, const char *refusal)
{
	request->status = 422;
	node_view_text(request->view, "refusal", editor_request_words(request, refusal));
	node_view_text(request->view, "detail", request->error.text);
	return show_upload(request);
}

/* table replaces the uploaded file, unless it is empty. */
static int save_upload(struct editor_request *request, struct catalog_span table,
		       char ret_id[EDITOR_DRAFT_ID_BYTES])
{
	struct catalog_value *source =
		catalog_value_new_string(editor_request_field(request, "source"));
	struct catalog_value *options = catalog_map_of("choices", catalog_map_of("source", source));
	struct node_error ignored;
	int r = options == NULL ? -ENOMEM
				: editor_drafts_create(drafts_of(request), EDITOR_DRAFT_UPLOAD,
						       request->upload.name, request->user.name,
						       options, ret_id, &request->error);

	catalog_value_free(options);
	if (r != 0)
		return r;
	r = table.len > 0 ? editor_drafts_attach(drafts_of(request), ret_id, request->user.name,
						 EDITOR_READING_ATTACHMENT, table, &request->error)
			  : editor_drafts_attach_file(drafts_of(request), ret_id,
						      request->user.name, EDITOR_READING_ATTACHMENT,
						      request->upload.fd, &request->error);
	if (r != 0) /* the first error is the one to report */
		(void)editor_drafts_discard(drafts_of(request), ret_id, &ignored);
	return r;
}

/* Whether a file begins as .xlsx and .ods files do, or as .xls files. */
static bool may_be_workbook(int file)
{
	char head[4];

	return pread(file, head, sizeof head, 0) == sizeof head &&
	       (memcmp(head, "PK\3\4", sizeof head) == 0 ||
		memcmp(head, "\xd0\xcf\x11\xe0", sizeof head) == 0);
}

static int take_upload(struct editor_request *request)
{
	char id[EDITOR_DRAFT_ID_BYTES];
	struct catalog_buffer table = {0};
	const char *refusal = NULL;
	int r;

	if (request->upload.fd < 0)
		return refuse_upload(request, NODE_WORDS("Select a file to upload."));
	if (request->upload.len == 0)
		return refuse_upload(request,
				     NODE_WORDS("The file is empty. Select another file."));
	/* The editor's workbooks of listings become drafts of another kind. */
	r = may_be_workbook(request->upload.fd)
		    ? editor_workbook_import(request, id, &table, &refusal)
		    : -ENOENT;
	if (r == 0) {
		editor_gate_note(request, "upload", id, request->upload.name);
		return editor_response_redirect(request, NULL, "/drafts/%s", id);
	}
	if (r != -ENOENT)
		return refusal != NULL ? refuse_upload(request, refusal) : r;
	request->error.text[0] = '\0';
	r = save_upload(request, catalog_buffer_span(&table), id);
	catalog_buffer_close(&table);
	if (r != 0)
		return r;
	editor_gate_note(request, "upload", id, request->upload.name);
	r = editor_queue_add(queue, drafts_of(request), id);
	return r != 0 ? r : editor_response_redirect(request, NULL, "/drafts/%s/reading", id);
}

/* --- /drafts/ID/reading and /drafts/ID/columns ----------------------------------------------- */

struct upload {
	struct editor_draft draft;
	const struct catalog_value *choices;
	struct catalog_value *description; /* the latest; NULL: none */
	bool is_described; /* the latest reading ended, and used the current choices */
};

/* The caller closes the upload in every case.  Returns 0, or as editor_drafts_get(). */
static int open_upload(struct editor_request *request, struct upload *upload)
{
	int r;

	*upload = (struct upload){0};
	r = editor_drafts_get(drafts_of(request), request->segment, &upload->draft,
			      &request->error);
	if (r != 0)
		return r;
	if (upload->draft.kind != EDITOR_DRAFT_UPLOAD && upload->draft.kind != EDITOR_DRAFT_HARVEST)
		return node_error_set(&request->error, -ENOENT, "the draft has no uploaded file");
	upload->choices = catalog_value_get(upload->draft.options, "choices");
	upload->description = editor_description_load(drafts_of(request), upload->draft.id);
	upload->is_described =
		upload->description != NULL && upload->choices != NULL &&
		catalog_value_equal(catalog_value_get(upload->description, "choices"),
				    upload->choices) &&
		(upload->draft.state != EDITOR_DRAFT_PREPARING ||
		 catalog_value_get(upload->description, "problem") != NULL);
	node_view_text(node_view_map(request->view, "draft"), "key", upload->draft.id);
	node_view_text(request->view, "title", upload->draft.title);
	return 0;
}

static void close_upload(struct upload *upload)
{
	catalog_value_free(upload->description);
	editor_draft_close(&upload->draft);
}

static bool is_editable(const struct upload *upload)
{
	return upload->draft.state != EDITOR_DRAFT_PUBLISHING &&
	       upload->draft.state != EDITOR_DRAFT_PUBLISHED;
}

static bool has_columns(const struct upload *upload)
{
	return catalog_value_count(catalog_value_get(upload->description, "columns")) > 0;
}

/* Whether the upload has the steps "rows", "columns" and "access".  Others have only "columns". */
static bool is_first(const struct upload *upload)
{
	return upload->is_described && upload->draft.kind == EDITOR_DRAFT_UPLOAD &&
	       catalog_value_get(upload->description, "rows") != NULL;
}

/* Go to the page that follows a reading.  next is a step, "review", or "" after an upload. "result"
 * is the review, unless new meanings give a warning.  "again" is the step "access" with a notice.
 */
static int go_on(struct editor_request *request, const struct upload *upload, const char *next)
{
	const char *id = upload->draft.id;

	if (is_first(upload) && (next[0] == '\0' || strcmp(next, "rows") == 0 ||
				 editor_description_asks(upload->description, "rows")))
		next = "rows";
	else if (upload->draft.state == EDITOR_DRAFT_PREPARING || strcmp(next, "rows") == 0 ||
		 editor_choices_has_unseen(upload->description) ||
		 (next[0] == '\0' && editor_columns_has_questions(upload->description)))
		next = "columns";
	else if (strcmp(next, "result") == 0 && access_add_result(request, id, false, NULL))
		next = "again";
	if (!is_editable(upload) || !catalog_one_of_words(next, "rows columns access again"))
		return editor_response_redirect(request, NULL, "/drafts/%s", id);
	if (strcmp(next, "again") == 0)
		return editor_response_redirect(request, NULL,
						"/drafts/%s/columns?step=access&again=yes", id);
	return strcmp(next, "columns") == 0
		       ? editor_response_redirect(request, NULL, "/drafts/%s/columns", id)
		       : editor_response_redirect(request, NULL, "/drafts/%s/columns?step=%s", id,
						  next);
}

static int show_progress(struct editor_request *request,
			 const struct editor_queue_progress *progress)
{
	int r = editor_response_header(request, "Refresh", REFRESH_S);

	node_view_flag(request->view, "waiting", progress->is_waiting);
	node_view_print(request->view, "percent", "%u", progress->percent);
	node_view_count(request->view, "records", progress->records);
	node_view_text(request->view, "next", editor_request_query(request, "next"));
	return r != 0 ? r
		      : editor_response_page(request, "upload-reading",
					     NODE_WORDS("Reading the file"));
}

static int show_reading(struct editor_request *request)
{
	struct editor_queue_progress progress;
	bool is_queued =
		editor_queue_has(queue, drafts_of(request), request->segment, WAIT_MS, &progress);
	struct upload upload;
	int r = open_upload(request, &upload);

	if (r == 0)
		r = is_queued ? show_progress(request, &progress)
			      : go_on(request, &upload, editor_request_query(request, "next"));
	close_upload(&upload);
	return r;
}

/* An erasure deletes the file of a draft (draft/erased.h). */
static bool lacks_file(struct editor_request *request, const struct upload *upload)
{
	int file, r = editor_drafts_open_file(drafts_of(request), upload->draft.id,
					      EDITOR_READING_ATTACHMENT, &file, NULL);

	if (r == 0)
		(void)close(file); /* not used */
	return r == -ENOENT && upload->draft.state != EDITOR_DRAFT_PREPARING;
}

static int show_step(struct editor_request *request, const struct upload *upload, const char *step)
{
	const struct catalog_value *description = upload->is_described ? upload->description : NULL;
	const char *title =
		has_columns(upload) ? NODE_WORDS("Check the columns") : NODE_WORDS("File settings");

	if (is_first(upload) &&
	    (strcmp(step, "rows") == 0 || editor_description_asks(description, "rows"))) {
		step = "rows";
		title = NODE_WORDS("What is one row in this file?");
	} else if (strcmp(step, "access") == 0 && catalog_value_get(description, "top") != NULL &&
		   upload->draft.state != EDITOR_DRAFT_PREPARING) {
		title = NODE_WORDS("Who can get the data?");
		(void)access_add_result(request, upload->draft.id, proposes_request(description),
					request->view);
		access_add_default(request->view, description);
	} else {
		step = "columns";
	}
	node_view_text(request->view, "step", step);
	node_view_flag(request->view, "is_repeated",
		       editor_request_query(request, "again")[0] != '\0');
	node_view_flag(request->view, "is_new_table", is_first(upload));
	node_view_flag(request->view, "interrupted", !upload->is_described);
	node_view_flag(request->view, "lacks_file",
		       !upload->is_described && lacks_file(request, upload));
	rows_add(request->view, description);
	editor_columns_add(&request->page, description, upload->choices);
	access_add(request, description, strcmp(step, "access") == 0);
	editor_defaults_add(request, catalog_value_get(upload->choices, "defaults"));
	return editor_response_page(request, "upload-columns", title);
}

static int show_columns(struct editor_request *request)
{
	struct upload upload;
	int r;

	if (editor_queue_has(queue, drafts_of(request), request->segment, 0, NULL))
		return editor_response_redirect(request, NULL, "/drafts/%s/reading?next=columns",
						request->segment);
	r = open_upload(request, &upload);
	if (r == 0)
		r = is_editable(&upload)
			    ? show_step(request, &upload, editor_request_query(request, "step"))
			    : go_on(request, &upload, "review");
	close_upload(&upload);
	return r;
}

/* Whether other cells are to be read.  Confirming that there is no heading row changes none. */
static bool changes_table(const struct upload *upload, const struct catalog_value *changes)
{
	return catalog_value_get(changes, "sheets") != NULL ||
	       (catalog_value_get(changes, "heading_row") != NULL &&
		(strcmp(catalog_value_get_text(changes, "heading_row"), "none") != 0 ||
		 catalog_value_get(upload->description, "heading_row") != NULL ||
		 !has_columns(upload)));
}

/* Add the defaults of a new source to *changes, if the user has changed them. */
static int read_defaults(const struct editor_request *request, const struct upload *upload,
			 struct catalog_value **changes)
{
	const struct catalog_value *old = catalog_value_get(upload->choices, "defaults");
	struct catalog_value *defaults;

	if (editor_request_field(request, "defaults")[0] == '\0')
		return 0;
	defaults = editor_defaults_read(request, NULL);
	if (proposes_request(upload->description) &&
	    strcmp(editor_request_field(request, "step"), "access") == 0)
		catalog_map_bool(changes, "saw_request", true);
	if (defaults != NULL &&
	    catalog_values_match(old, catalog_value_count(defaults) > 0 ? defaults : NULL))
		catalog_value_free(defaults);
	else
		catalog_map_value(changes, "defaults", defaults);
	return *changes != NULL ? 0 : -ENOMEM;
}

/* Save changes with the draft, and have the file read again. */
static int apply(struct editor_request *request, const struct upload *upload,
		 const struct catalog_value *changes)
{
	const struct catalog_value *source = catalog_value_get(upload->description, "source");
	const struct catalog_value *layout = catalog_value_get(upload->description, "layout");
	const struct catalog_value *deciding = catalog_value_get(upload->description, "deciding");
	const struct catalog_value *defaults = catalog_value_get(changes, "defaults");
	struct catalog_value *merged = editor_choices_merge(upload->choices, changes), *options;
	struct catalog_value *filters = editor_choices_filters(upload->description, changes);
	struct catalog_value *choices =
		merged != NULL && filters != NULL ? editor_choices_merge(filters, merged) : NULL;
	int r;

	catalog_value_free(merged);
	catalog_value_free(filters);
	/* Another kind of row or source needs new proposals, which the next step shows. */
	if (catalog_value_get(changes, "rows") != NULL ||
	    catalog_value_get(changes, "source") != NULL) {
		catalog_map_value(&choices, "shown", catalog_map_new());
	} else if (upload->is_described &&
		   strcmp(editor_request_field(request, "step"), "rows") != 0) {
		catalog_map_value(&choices, "shown",
				  editor_choices_merge(catalog_value_get(layout, "columns"),
						       catalog_value_get(changes, "columns")));
		if (deciding != NULL)
			catalog_map_value(&choices, "shown_values", catalog_value_clone(deciding));
	}
	/* The answer about rows belongs to the cells that were shown. */
	if (choices != NULL && (changes_table(upload, changes) ||
				strcmp(catalog_value_get_text(choices, "rows"), "data") == 0))
		catalog_value_free(catalog_value_take(choices, "rows"));
	if (catalog_value_count(defaults) > 0) /* they are replaced, not merged */
		catalog_map_value(&choices, "defaults", catalog_value_clone(defaults));
	/* The user has accepted the suggested source, unless its rows were not those to be read. */
	if (strcmp(catalog_value_get_text(source, "state"), "new") != 0 && source != NULL &&
	    catalog_value_get(upload->description, "problem") == NULL && upload->is_described &&
	    catalog_value_get(changes, "source") == NULL && !changes_table(upload, changes) &&
	    catalog_value_get(changes, "prefix") == NULL)
		catalog_map_text(&choices, "source", catalog_value_get_text(source, "choice"));
	/* The suggested prefix is permanent, so it must not follow a change of the name unseen. */
	if (strcmp(catalog_value_get_text(source, "state"), "new") == 0)
		catalog_map_text(&choices, "shown_prefix",
				 catalog_value_get(changes, "prefix") == NULL
					 ? catalog_value_get_text(source, "prefix")
					 : "");
	options = catalog_map_of("choices", choices);
	r = options == NULL
		    ? -ENOMEM
		    : editor_drafts_update(drafts_of(request), upload->draft.id, request->user.name,
					   NULL, options, &request->error);
	catalog_value_free(options);
	if (r != 0)
		return r;
	editor_gate_note(request, "edit", upload->draft.id, upload->draft.title);
	return editor_queue_add(queue, drafts_of(request), upload->draft.id);
}

/* The step that the user asked for, unless the changes give something that has not been seen. */
static const char *next_of(const struct editor_request *request, const struct upload *upload,
			   const struct catalog_value *changes)
{
	const char *next = editor_request_field(request, "next");
	const char *step = editor_request_field(request, "step");

	if (changes_table(upload, changes) || catalog_value_get(changes, "encoding") != NULL ||
	    catalog_value_get(changes, "source") != NULL ||
	    (catalog_value_get(changes, "prefix") != NULL &&
	     catalog_value_get_text(changes, "prefix")[0] == '\0'))
		return "rows";
	if (catalog_value_get_text(changes, "visibility")[0] != '\0')
		return is_first(upload) ? "access" : "columns";
	if (strcmp(step, "access") == 0 && catalog_value_get(changes, "holds") != NULL)
		return strcmp(next, "review") == 0 ? "again" : step;
	if (strcmp(step, "columns") == 0 && strcmp(next, "review") == 0 &&
	    catalog_value_get(changes, "holds") != NULL)
		return step; /* it asks about the values now */
	if (catalog_one_of_words(next, "rows columns access"))
		return next;
	if (is_first(upload) && next[0] == '\0' && catalog_one_of_words(step, "rows columns") &&
	    catalog_value_count(catalog_value_get(upload->description, "candidates")) > 0)
		return "access";
	if (catalog_value_get(changes, "meanings") != NULL)
		return "result";
	return upload->is_described ? "review" : "";
}

static int take_columns(struct editor_request *request)
{
	/* Two requests for one draft must not overwrite each other's changes. */
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	struct catalog_value *changes = NULL, *saved = editor_form_saved_terms(request);
	struct upload upload;
	bool is_data;
	int r;

	pthread_mutex_lock(&mutex);
	r = open_upload(request, &upload);
	if (r == 0)
		r = editor_answers_read(&request->form, saved, &changes, &request->error);
	if (r == 0)
		r = read_defaults(request, &upload, &changes);
	is_data = r == 0 && is_first(&upload) && catalog_value_get(changes, "columns") == NULL &&
		  strcmp(catalog_value_get_text(changes, "rows"), "data") == 0 &&
		  strcmp(next_of(request, &upload, changes), "rows") != 0;
	if (is_data)
		r = rows_describe_data(request, &upload.draft, upload.description);
	/* Without a change, the plan stays, and the user does not become an author. */
	else if (r == 0 && is_editable(&upload) &&
		 (upload.is_described || !lacks_file(request, &upload)) &&
		 (catalog_value_count(changes) > 0 || !upload.is_described ||
		  upload.draft.state == EDITOR_DRAFT_PREPARING ||
		  editor_choices_has_unseen(upload.description)))
		r = apply(request, &upload, changes);
	pthread_mutex_unlock(&mutex);
	if (r == 0 && !is_data)
		r = editor_response_redirect(request, NULL, "/drafts/%s/reading?next=%s",
					     upload.draft.id, next_of(request, &upload, changes));
	catalog_value_free(saved);
	catalog_value_free(changes);
	close_upload(&upload);
	return r;
}

/* --- the module ------------------------------------------------------------------------------ */

int editor_upload_read(struct editor *editor, const char *id)
{
	return editor_queue_add(queue, editor->drafts, id);
}

static int open_module(struct editor *editor, struct node_error *ret_error)
{
	int r = editor != editor->host ? 0 : editor_queue_new(editor->log, &queue);

	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot start the threads that read files: %s",
				       node_error_words(r));
}

static void close_module(struct editor *editor)
{
	if (editor != editor->host)
		return;
	editor_queue_free(queue);
	queue = NULL;
}

static const struct editor_route routes[] = {
	{"GET", "/upload", EDITOR_ROLE_EDITOR, 0, show_upload, NULL},
	{"POST", "/upload", EDITOR_ROLE_EDITOR, EDITOR_BODY_UPLOAD, take_upload, "upload edit"},
	{"GET", "/drafts/{draft}/reading", EDITOR_ROLE_EDITOR, 0, show_reading, NULL},
	{"GET", "/drafts/{draft}/columns", EDITOR_ROLE_EDITOR, 0, show_columns, NULL},
	{"POST", "/drafts/{draft}/columns", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM, take_columns,
	 "edit discard"},
	{0},
};

const struct editor_module editor_upload_module = {routes, open_module, close_module};
