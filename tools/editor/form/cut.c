#include "tools/editor/form/cut.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/format/spool/temporary.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/terms.h"
#include "node/reader/cut.h"
#include "node/temporary.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/form/files.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/omitted.h"
#include "tools/editor/form/profile.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"

#define COLUMNS_MAX CATALOG_READER_RESULT_COLUMNS_MAX

struct job {
	struct editor_request *request;
	const char *draft;
	struct editor_form_state *state;
	struct editor_form_cut *cut;
	struct catalog_value *file; /* a distribution of the working copy */
	struct catalog_attached attached;
	struct catalog_reader_result_cut columns;
};

static bool is_served(const struct editor_form_state *state, const struct catalog_value *terms,
		      const struct catalog_value *file, struct catalog_attached *ret_file)
{
	return catalog_attached_read(catalog_value_text(state->id), file, ret_file) &&
	       catalog_attached_is_open(terms, file);
}

static bool hides(struct editor_request *request, const char *draft,
		  const struct catalog_attached *file)
{
	struct catalog_value *findings =
		editor_pending_findings(request->editor->drafts, draft, file->sha256);
	bool has_hidden_parts = editor_pending_hides(findings);

	catalog_value_free(findings);
	return has_hidden_parts;
}

bool editor_form_cut_is_needed(struct editor_request *request, const char *draft,
			       const struct editor_form_state *state)
{
	const struct catalog_value *files = catalog_value_get(state->work, "distribution");
	struct catalog_value *terms = catalog_terms_read(state->work);
	bool is_needed = false;

	for (size_t i = 0; !is_needed && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		struct catalog_attached attached;

		is_needed = is_served(state, terms, file, &attached) &&
			    (editor_form_grid_omits(file) || hides(request, draft, &attached));
	}
	catalog_value_free(terms);
	return is_needed;
}

static void refuse(struct job *job, const char *refusal)
{
	if (catalog_value_get(job->file, EDITOR_FORM_FILES_UPLOAD) == NULL &&
	    catalog_value_get(job->file, EDITOR_FORM_GRID_OMITTED) == NULL)
		return;
	job->cut->refusal = refusal;
	memcpy(job->cut->name, job->attached.name, sizeof job->cut->name);
}

/* Returns as node_reader_cut_columns(), or -ENOENT if the file is missing. */
static int write_copy(struct job *job, FILE *out)
{
	static const struct node_reader_options limits = {.total_ms = 60000};
	struct editor_request *request = job->request;
	struct node_reader *reader = NULL;
	int file, r = editor_pending_open(request->editor->drafts, job->draft, job->attached.sha256,
					  &file, NULL);

	if (r == -ENOENT)
		r = editor_attachment_open_whole(request->editor->dir, job->attached.key,
						 job->attached.sha256, -1, &file);
	if (r != 0)
		return r;
	r = node_reader_new(&limits, &reader);
	if (r == 0)
		r = node_reader_cut_columns(reader, file, &job->columns, out, &job->cut->row,
					    &request->error);
	node_reader_free(reader);
	(void)close(file); /* only read */
	return r;
}

/* Give the distribution the facts of the smaller file, which is described by `smaller`. */
static int describe(struct job *job, struct catalog_value *smaller)
{
	static const char *const facts[] = {"byteSize", "checksum"};
	static const char *const extras[] = {"schema", CATALOG_SCANNED_KEY};
	struct catalog_value *extra;
	int r = job->columns.columns > 0 ? editor_form_omitted_describe(smaller, job->file)
					 : editor_form_grid_reject(smaller);

	if (r == 0)
		r = editor_form_omitted_record(job->file);
	extra = editor_form_tree_own(catalog_value_get(smaller, "extra"));
	for (size_t i = 0; r == 0 && i < sizeof facts / sizeof *facts; i++) {
		catalog_map_put(&r, job->file, facts[i], catalog_value_take(smaller, facts[i]));
		if (r == 0 && catalog_value_get(extra, extras[i]) != NULL)
			r = editor_form_tree_set(job->file, "extra", extras[i],
						 catalog_value_take(extra, extras[i]));
	}
	return r;
}

static int cut_file(struct job *job)
{
	struct editor_form_cut *cut = job->cut;
	struct editor_form_profile profile = {.is_chosen = true};
	FILE *out = NULL;
	int r = catalog_reader_temporary_open(NULL, &out);

	if (r != 0)
		return node_temporary_failed(&job->request->error, r);
	editor_form_profile_follow(&profile, job->file);
	job->columns = (struct catalog_reader_result_cut){
		.header_row = (uint32_t)profile.header_row,
		.columns = catalog_value_count(
			editor_form_grid_columns(editor_form_grid_of(job->file)))};
	for (size_t i = 0; i < COLUMNS_MAX; i++)
		job->columns.is_removed[i] = editor_form_grid_is_omitted(job->file, i);
	r = cut->count < CATALOG_ATTACHED_COUNT_MAX ? write_copy(job, out) : -EBADMSG;
	if (r == 0)
		r = editor_form_profile_read(fileno(out), job->attached.name, &profile,
					     &job->request->error);
	if (r == 0 && editor_form_grid_of(profile.file) == NULL)
		r = -EBADMSG;
	if (r == 0)
		r = describe(job, profile.file);
	if (r == 0) {
		cut->files[cut->count].stream = out;
		cut->files[cut->count].findings = profile.findings;
		cut->files[cut->count].is_sample =
			job->file == editor_form_files_sample(job->state);
		(void)snprintf(cut->files[cut->count++].sha256, CATALOG_HASH_HEX_BYTES, "%s",
			       catalog_value_get_text(catalog_value_get(job->file, "checksum"),
						      "value")); /* it fits */
		profile.findings = NULL;
	} else {
		(void)fclose(out); /* it is discarded */
	}
	editor_form_profile_close(&profile);
	if (r != -EDOM && r != -EBADMSG && r != -ENOENT && r != -ECHILD && r != -EPERM)
		return r;
	job->request->error = (struct node_error){0};
	refuse(job, r == -EDOM ? "row" : r == -ENOENT ? "missing" : "table");
	return 0;
}

static int examine(struct job *job)
{
	struct catalog_scanned scan = {0};

	(void)catalog_scanned_read(job->file, &scan); /* else the reader finds the format */
	if (hides(job->request, job->draft, &job->attached))
		refuse(job, "hidden");
	else if (!editor_form_grid_omits(job->file))
		return 0;
	else if (scan.table != NULL && scan.dialect.delimiter[0] == '\0')
		refuse(job, "format");
	else
		return cut_file(job);
	return 0;
}

int editor_form_cut_make(struct editor_request *request, const char *draft,
			 struct editor_form_state *state, struct editor_form_cut *ret_cut)
{
	const struct catalog_value *files = catalog_value_get(state->work, "distribution");
	struct job job = {.request = request, .draft = draft, .state = state, .cut = ret_cut};
	struct catalog_value *terms = catalog_terms_read(state->work);
	int r = terms == NULL ? -ENOMEM : 0;

	*ret_cut = (struct editor_form_cut){0};
	for (size_t i = 0; r == 0 && ret_cut->refusal == NULL && i < catalog_value_count(files);
	     i++) {
		job.file = editor_form_tree_own(catalog_value_at(files, i, NULL));
		if (is_served(state, terms, job.file, &job.attached))
			r = examine(&job);
	}
	catalog_value_free(terms);
	return r;
}

int editor_form_cut_keep(struct editor_request *request, const char *draft,
			 const struct editor_form_cut *cut)
{
	struct editor_drafts *drafts = request->editor->drafts;
	int r = editor_pending_mark_cut(drafts, draft, &request->error);

	for (size_t i = 0; r == 0 && i < cut->count; i++) {
		r = editor_pending_add(drafts, draft, cut->files[i].sha256,
				       fileno(cut->files[i].stream), cut->files[i].findings,
				       &request->error);
		if (r == 0 && cut->files[i].is_sample)
			r = editor_pending_mark_sample(drafts, draft, cut->files[i].sha256,
						       &request->error);
	}
	return r;
}

int editor_form_cut_redirect(struct editor_request *request, const char *draft,
			     const struct editor_form_cut *cut)
{
	char row[24];

	(void)snprintf(row, sizeof row, "%" PRIu64, cut->row); /* it fits */
	return editor_response_redirect(request, NULL,
					"/drafts/%s/form?refused=cut&why=%s&file=%s&row=%s", draft,
					cut->refusal, cut->name, row);
}

void editor_form_cut_add(struct editor_request *request, const struct editor_form_state *state)
{
	const char *name = editor_request_query(request, "file");
	const struct catalog_value *file = editor_form_files_find(state, name);
	struct node_view *view;

	if (file == NULL)
		return;
	view = node_view_map(request->view, "uncut");
	node_view_text(view, "why", editor_request_query(request, "why"));
	node_view_text(view, "name", catalog_attached_label(file, name));
	node_view_print(view, "row", "%llu",
			strtoull(editor_request_query(request, "row"), NULL, 10));
}

void editor_form_cut_close(struct editor_form_cut *cut)
{
	for (size_t i = 0; i < cut->count; i++) {
		(void)fclose(cut->files[i].stream); /* the draft has a copy, or needs none */
		catalog_value_free(cut->files[i].findings);
	}
	cut->count = 0;
}
