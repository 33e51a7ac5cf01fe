#include "tools/editor/upload/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/plan/on_request.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/form/attach.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/columns.h"
#include "tools/editor/review/values.h"
#include "tools/editor/upload/answers.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/upload/defaults.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/upload/queue.h"
#include "tools/editor/upload/reading.h"
#include "tools/editor/workbook/import.h"

#define WAIT_MS   2000 /* for a reading to end, before its progress is shown */
#define REFRESH_S "1"

/* The host and all tenants share the readers. */
static struct editor_queue *queue;

/* --- the page about access -------------------------------------------------------------------- */

/* Add the data of upload-request.html. */
static void access_add_default(struct node_view *view, const struct catalog_value *description)
{
	const struct catalog_value *source = catalog_value_get(description, "source");
	const char *state = catalog_value_get_text(source, "state");
	bool is_proposed = catalog_value_get_bool(description, "on_request");
	bool is_chosen = is_proposed ||
			 node_on_request_is_default(catalog_value_get(description, "choices"));

	if (strcmp(state, "adopting") == 0 ||
	    (!is_chosen && !node_on_request_is_offered(description)))
		return;
	view = node_view_map(view, "on_request");
	node_view_text(view, "saved_source",
		       strcmp(state, "saved") == 0 ? catalog_value_get_text(source, "name") : "");
	node_view_text(view, "value", NODE_ON_REQUEST);
	node_view_flag(view, "yields", node_on_request_yields(description, description));
	node_view_flag(view, "is_proposed", is_proposed);
	node_view_flag(view, "selected", is_chosen);
}

/* --- the question about rows ------------------------------------------------------------------ */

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

/* Whether the file is a table that no source has read before. */
static bool is_first(const struct upload *upload)
{
	return upload->is_described && upload->draft.kind == EDITOR_DRAFT_UPLOAD &&
	       catalog_value_get(upload->description, "rows") != NULL;
}

/* Whether nobody knows what one row is.  All other questions depend on that. */
static bool asks_rows(const struct upload *upload)
{
	const struct catalog_value *layout = catalog_value_get(upload->description, "layout");

	return is_first(upload) && (editor_description_asks(upload->description, "rows") ||
				    catalog_value_get_text(layout, "rows")[0] == '\0');
}

/* Go to the page that follows a reading.  next is "columns", "review", or "" after an upload. */
static int go_on(struct editor_request *request, const struct upload *upload, const char *next)
{
	bool needs_columns = strcmp(next, "columns") == 0 || asks_rows(upload) ||
			     upload->draft.state == EDITOR_DRAFT_PREPARING ||
			     (next[0] == '\0' && editor_columns_has_proposals(upload->description));

	return editor_response_redirect(request, NULL,
					needs_columns && is_editable(upload) ? "/drafts/%s/columns"
									     : "/drafts/%s",
					upload->draft.id);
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
	struct catalog_value *saved = editor_form_saved_terms(request);
	const char *title =
		has_columns(upload) ? NODE_WORDS("Check the columns") : NODE_WORDS("File settings");

	if (asks_rows(upload) || (is_first(upload) && strcmp(step, "rows") == 0)) {
		step = "rows";
		title = NODE_WORDS("What is one row in this file?");
	} else if (strcmp(step, "access") == 0 && catalog_value_get(description, "top") != NULL &&
		   upload->draft.state != EDITOR_DRAFT_PREPARING) {
		title = NODE_WORDS("Who can get the data?");
		access_add_default(request->view, description);
	} else {
		step = "columns";
	}
	node_view_text(request->view, "step", step);
	node_view_flag(request->view, "is_new_table", is_first(upload));
	node_view_flag(request->view, "interrupted", !upload->is_described);
	node_view_flag(request->view, "lacks_file",
		       !upload->is_described && lacks_file(request, upload));
	rows_add(request->view, description);
	(void)editor_columns_add(&request->page, description, upload->choices, false);
	(void)editor_values_add(&request->page, description, saved, strcmp(step, "access") == 0);
	catalog_value_free(saved);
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
	if (catalog_value_get_bool(upload->description, "on_request") &&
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
	/* Another kind of row or source needs new proposals, which the review shows. */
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
		  !changes_table(&upload, changes) &&
		  catalog_value_get(changes, "encoding") == NULL &&
		  catalog_value_get(changes, "source") == NULL;
	if (is_data)
		r = rows_describe_data(request, &upload.draft, upload.description);
	/* Without a change, the plan stays, and the user does not become an author. */
	else if (r == 0 && is_editable(&upload) &&
		 (upload.is_described || !lacks_file(request, &upload)) &&
		 (catalog_value_count(changes) > 0 || !upload.is_described ||
		  upload.draft.state == EDITOR_DRAFT_PREPARING))
		r = apply(request, &upload, changes);
	pthread_mutex_unlock(&mutex);
	if (r == 0 && !is_data)
		r = editor_response_redirect(
			request, NULL, "/drafts/%s/reading?next=%s", upload.draft.id,
			upload.is_described && catalog_value_get(changes, "source") == NULL
				? "review"
				: "");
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
