#include "tools/editor/form/attach.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "catalog/model/file.h"
#include "catalog/vocabulary/attached.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/sample.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/form/edit.h"
#include "tools/editor/form/files.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/omitted.h"
#include "tools/editor/form/profile.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"

static_assert(CATALOG_ATTACHED_BYTES_MAX == EDITOR_BODY_UPLOAD, "the route limits a file's size");

struct upload {
	struct editor_request *request;
	const char *id;                    /* of the listing; NULL: a new one, or that of draft */
	char draft[EDITOR_DRAFT_ID_BYTES]; /* "": none yet */
	const char *replaces;              /* "": nothing */
	int fd;
	bool is_sample;
	bool is_unattended; /* its columns alone are of no use */
	const char *given;  /* the name as it was uploaded */
	char name[CATALOG_ATTACHED_NAME_BYTES];
	struct editor_form_profile profile;
	/* NODE_WORDS() texts, or NULL. */
	const char *obstacle; /* why the file cannot be attached */
	const char *refusal;  /* why nothing of it is used */
	const char *notice;
};

static int show(const struct upload *upload)
{
	struct editor_request *request = upload->request;
	struct node_view *view = request->view;

	node_view_text(view, "draft", upload->draft);
	node_view_text(view, "id", upload->id);
	node_view_text(view, "replaces", upload->replaces);
	node_view_bytes(view, "limit", CATALOG_ATTACHED_BYTES_MAX);
	if (upload->obstacle != NULL && upload->obstacle != upload->refusal)
		node_page_label(&request->page, view, "obstacle", upload->obstacle);
	if (upload->refusal != NULL) {
		request->status = 422;
		node_page_label(&request->page, view, "refusal", upload->refusal);
	}
	if (upload->is_sample)
		return editor_response_form(request, "form-sample",
					    NODE_WORDS("Attach a public sample"));
	return editor_response_form(
		request, "form-attach",
		upload->id == NULL && upload->draft[0] == '\0' ? NODE_WORDS("Add a dataset")
		: upload->obstacle != NULL ? NODE_WORDS("Read the columns from a file")
					   : NODE_WORDS("Attach a file"));
}

static const char *extension_of(const char *name)
{
	return name + strlen(name) - catalog_file_extension_len(name, strlen(name));
}

/* "village_wells.csv" becomes "Village wells". */
static int propose_title(struct catalog_value *work, const char *name)
{
	char title[CATALOG_ATTACHED_LABEL_BYTES];

	snprintf(title, sizeof title, "%.*s", (int)(extension_of(name) - name), name);
	for (char *c = title; (c = strpbrk(c, "-_")) != NULL; c++)
		if (*c == '_' ||
		    (strchr(name, ' ') == NULL && /* not in "2020-2025" */
		     (c == title || (unsigned char)c[-1] > '9' || (unsigned char)c[1] > '9')))
			*c = ' ';
	if (title[0] >= 'a' && title[0] <= 'z')
		title[0] = (char)(title[0] - 'a' + 'A');
	return catalog_value_get(work, "title") != NULL || title[strspn(title, " ")] == '\0'
		       ? 0
		       : editor_form_tree_set(work, "title",
					      catalog_value_get_text(work, "@language"),
					      catalog_value_new_string(title));
}

/* Refuse a new version in which the columns that were left out cannot be found. */
static void judge_successor(struct upload *upload, const struct catalog_value *old)
{
	if (upload->refusal == NULL && editor_form_omitted_any(old) &&
	    editor_form_grid_of(upload->profile.file) == NULL)
		upload->refusal = NODE_WORDS(
			"Columns were left out of the previous file, but the columns of this file "
			"cannot be read. Save it as CSV, or remove the previous file first.");
}

/* Set the obstacle and the refusal that follow from the dataset. */
static void judge(struct upload *upload, const struct editor_form_state *state)
{
	const struct catalog_value *old = editor_form_files_find(state, upload->name);

	if (old != NULL && old == editor_form_files_sample(state)) {
		upload->refusal = NODE_WORDS("To publish a sample, select “Attach a public sample” "
					     "or “Replace the sample” in the form.");
		return;
	}
	if (upload->obstacle == NULL && editor_form_files_is_closed(state->work, NULL)) {
		upload->obstacle = NODE_WORDS("Only open data can have attached files.");
		upload->notice = NODE_WORDS("The data is not open, so the file was deleted. Only "
					    "its columns were kept.");
	}
	if (old == NULL && editor_form_files_count(state) >= CATALOG_ATTACHED_COUNT_MAX)
		upload->refusal = NODE_WORDS("A dataset can have at most 20 attached files.");
	else if (old != NULL || upload->is_unattended ||
		 editor_form_grid_of(upload->profile.file) == NULL)
		upload->refusal = upload->obstacle;
	if (old != NULL)
		upload->notice =
			NODE_WORDS("The file is replaced in this draft. Its link stays the same.");
	judge_successor(upload, old);
}

static void judge_sample(struct upload *upload, const struct editor_form_state *state)
{
	upload->refusal = upload->obstacle;
	if (editor_form_files_bars_sample(state->work))
		upload->refusal = NODE_WORDS("Data that is not available has no public sample. To "
					     "offer one, choose “On request”.");
	else if (editor_form_files_sample(state) == NULL &&
		 editor_form_files_count(state) >= CATALOG_ATTACHED_COUNT_MAX)
		upload->refusal = NODE_WORDS("A dataset can have at most 20 attached files.");
	judge_successor(upload, editor_form_files_sample(state));
}

static void place(struct upload *upload, const struct editor_form_state *state)
{
	bool replaces = upload->replaces[0] != '\0';

	(void)catalog_attached_name(replaces ? upload->replaces : upload->given,
				    upload->name); /* examine() checks it */
	if (!replaces)
		editor_form_files_place(state, upload->given, upload->name);
}

/* An editor_form_edit_visitor.  A new version of a file has the same sheet and heading row. */
static int recall(void *arg, struct editor_form_state *state)
{
	struct upload *upload = arg;

	place(upload, state);
	editor_form_profile_follow(&upload->profile, editor_form_files_find(state, upload->name));
	return 0;
}

/* Put the file into the draft and the working copy. */
static int attach(struct upload *upload, struct editor_form_state *state)
{
	struct editor_request *request = upload->request;
	struct editor_drafts *drafts = request->editor->drafts;
	struct catalog_value *file = upload->profile.file;
	const char *sha256 = catalog_value_get_text(catalog_value_get(file, "checksum"), "value");
	int r = editor_pending_add(drafts, upload->draft, sha256, upload->fd,
				   upload->profile.findings, &request->error);

	if (r == 0 && upload->is_sample)
		r = editor_pending_mark_sample(drafts, upload->draft, sha256, &request->error);
	if (r != 0)
		return r;
	upload->profile.file = NULL;
	return upload->is_sample ? editor_form_files_attach_sample(state, upload->name, file)
				 : editor_form_files_attach(state, upload->name, file);
}

/* An editor_form_edit_visitor. */
static int save(void *arg, struct editor_form_state *state)
{
	struct upload *upload = arg;
	struct editor_request *request = upload->request;
	struct editor_drafts *drafts = request->editor->drafts;
	bool is_first = upload->draft[0] == '\0';
	int r;

	if (upload->is_sample) {
		judge_sample(upload, state);
	} else {
		place(upload, state);
		judge(upload, state);
	}
	if (upload->refusal != NULL)
		return 0;
	r = upload->is_sample ? 0 : propose_title(state->work, upload->given);
	if (r == 0 && is_first)
		r = editor_drafts_create(drafts, EDITOR_DRAFT_FORM, "", request->user.name, NULL,
					 upload->draft, &request->error);
	if (r == 0 && upload->obstacle != NULL) {
		if (upload->notice == NULL)
			upload->notice = NODE_WORDS(
				"The file was deleted. Its headings are this dataset's columns.");
		r = editor_form_files_describe(state->work, upload->profile.file);
	} else if (r == 0) {
		r = attach(upload, state);
	}
	if (r == 0)
		r = editor_form_state_save(drafts, upload->draft, request->user.name, state,
					   &request->error);
	if (r == 0 && !upload->is_unattended)
		editor_form_history_record(request, EDITOR_DRAFT_FORM, upload->draft,
					   catalog_value_text(state->id));
	else if (r != 0 && is_first) /* the first error is the one to report */
		(void)editor_drafts_discard(drafts, upload->draft, &(struct node_error){0});
	return r;
}

/* Check and describe the file.  This is slow, so no lock is held. */
static int examine(struct upload *upload)
{
	struct editor_request *request = upload->request;
	int r = catalog_attached_name(upload->given, upload->name);

	if (r == 0 && upload->replaces[0] != '\0') {
		if (strcasecmp(extension_of(upload->name), extension_of(upload->replaces)) != 0)
			upload->refusal =
				NODE_WORDS("The new file must have the same format. To change "
					   "the format, remove the file and attach another.");
		r = catalog_attached_name(upload->replaces, upload->name);
	}
	if (r == 0 && upload->is_sample)
		r = editor_sample_check(upload->fd, upload->name, &upload->refusal,
					&request->error);
	else if (r == 0 && (upload->id != NULL || upload->draft[0] != '\0'))
		r = editor_form_edit_visit(request, upload->draft, upload->id, recall, upload);
	if (r == 0 && upload->refusal == NULL)
		r = editor_form_profile_read(upload->fd, upload->given, &upload->profile,
					     &request->error);
	if (r == -EPERM)
		upload->refusal =
			strcasecmp(extension_of(upload->name), ".xls") == 0
				? NODE_WORDS("This file is a web page with the name of a workbook. "
					     "Open it in Excel, and save it as .xlsx.")
				: NODE_WORDS(
					  "Web pages, SVG images and programs cannot be attached.");
	if (r != 0 || upload->refusal != NULL || upload->obstacle != NULL)
		return r == -EPERM ? 0 : r;
	r = editor_attachment_room(request->editor,
				   catalog_value_get_count(upload->profile.file, "byteSize"),
				   &request->error);
	if (r != -EDQUOT && r != -ENOSPC)
		return r;
	upload->obstacle = NODE_WORDS("There is no space for this file. Delete unused files, or "
				      "ask the operator for more space.");
	if (upload->id != NULL || upload->draft[0] != '\0')
		upload->refusal = upload->obstacle;
	upload->notice =
		NODE_WORDS("There is no space for this file, so only its columns were kept.");
	return 0;
}

static int store(struct upload *upload)
{
	int r = examine(upload);

	if (r == 0 && upload->refusal == NULL)
		r = editor_form_edit_visit(upload->request, upload->draft, upload->id, save,
					   upload);
	editor_form_profile_close(&upload->profile);
	return r;
}

static int take(struct upload *upload)
{
	struct editor_request *request = upload->request;
	int r = store(upload);

	if (r != 0 || upload->refusal != NULL)
		return r != 0 ? r : show(upload);
	return editor_response_redirect(request, upload->notice,
					upload->obstacle != NULL ? "/drafts/%s/form?refused=file"
					: upload->is_sample      ? "/drafts/%s/form#field-sample"
								 : "/drafts/%s/form",
					upload->draft);
}

/* "rates.csv" and "Sample_rates.csv" become "sample-rates.csv", and "sample.csv" stays. */
static int take_sample(struct upload *upload)
{
	const size_t word = strlen(EDITOR_SAMPLE_PREFIX) - 1;
	char title[sizeof EDITOR_SAMPLE_PREFIX + CATALOG_ATTACHED_NAME_BYTES];
	const char *name = upload->name;
	struct upload named = *upload;

	(void)catalog_attached_name(upload->given, upload->name); /* examine() checks it */
	if (strncasecmp(name, EDITOR_SAMPLE_PREFIX, word) == 0 &&
	    (name[word] == '-' || name[word] == '_'))
		name += word + 1;
	snprintf(title, sizeof title, EDITOR_SAMPLE_PREFIX "%s", name);
	named.given = strncasecmp(name, "sample.", word + 1) == 0 ? upload->given : title;
	named.replaces = "";
	return take(&named);
}

int editor_form_attach_handle(struct editor_request *request)
{
	const char *id = editor_request_query(request, "id");
	struct upload upload = {
		.request = request,
		.id = id[0] != '\0' ? id : NULL,
		.replaces = editor_request_query(request, "replace"),
		.fd = request->upload.fd,
		.is_sample = strcmp(editor_request_query(request, "as"), "sample") == 0,
		.given = request->upload.name,
		.obstacle = editor_attachment_explain(editor_attachment_obstacle(request))};
	struct editor_draft draft = {0};
	int r = request->segment[0] != '\0'
			? editor_drafts_get(request->editor->drafts, request->segment, &draft,
					    &request->error)
			: 0;

	editor_draft_close(&draft);
	if (r != 0) /* also for a malformed id */
		return r;
	memcpy(upload.draft, request->segment, strlen(request->segment) + 1);
	if (request->is_post && upload.fd < 0)
		upload.refusal = NODE_WORDS("Select a file to upload.");
	else if (request->is_post && request->upload.len == 0)
		upload.refusal = NODE_WORDS("The file is empty. Select another file.");
	if (!request->is_post || upload.refusal != NULL)
		return show(&upload);
	return upload.is_sample ? take_sample(&upload) : take(&upload);
}

int editor_form_attach_new(struct editor_request *request, int fd, const char *name,
			   uint64_t header_row)
{
	struct upload upload = {
		.request = request,
		.replaces = "",
		.fd = fd,
		.given = name,
		.profile.header_row = header_row,
		.obstacle = editor_attachment_explain(editor_attachment_obstacle(request))};

	return take(&upload);
}

int editor_form_attach_to(struct editor_request *request, const char *id, const char *name,
			  const char *replaces, char ret_draft[EDITOR_DRAFT_ID_BYTES],
			  const char **ret_refusal)
{
	struct upload upload = {
		.request = request,
		.id = id,
		.replaces = replaces,
		.fd = request->upload.fd,
		.is_unattended = true,
		.given = name,
		.obstacle = editor_attachment_explain(editor_attachment_obstacle(request))};
	int r = store(&upload);

	memcpy(ret_draft, upload.draft, sizeof upload.draft);
	*ret_refusal = upload.refusal;
	return r;
}
