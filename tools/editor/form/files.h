/* tools/editor/form/files.h - the attached files of a working copy (model.h).
 *
 * An attached file is a distribution (catalog/vocabulary/attached.h).  One that was uploaded in
 * this edit also has "@upload", its name.  Its URL depends on the listing's id, which can change
 * until the first publication, so editor_form_files_link() sets it after each submitted form.
 *
 * The sample is the attached file that sampleURL names.  An uploaded one also has "@sample", and
 * only editor_form_files_attach_sample() sets that.  No other file can become or replace the
 * sample.
 *
 * Invariants: a plan never has an uploaded file that its terms would not serve, and a file that
 * leaves the working copy leaves the draft (attachment/pending.h) with the same request.
 */
#ifndef TOOLS_EDITOR_FORM_FILES_H
#define TOOLS_EDITOR_FORM_FILES_H

#include "catalog/vocabulary/attached.h"
#include "tools/editor/form/state.h"
#include "node/http/page/view.h"

#define EDITOR_FORM_FILES_UPLOAD "@upload"
#define EDITOR_FORM_FILES_SAMPLE "@sample"

/* Whether a distribution is an attached file of the listing with this id. */
bool editor_form_files_is(const char *id, const struct catalog_value *file);

/* The attached file with this name, borrowed, or NULL; and the number of attached files. */
const struct catalog_value *editor_form_files_find(const struct editor_form_state *state,
						   const char *name);
size_t editor_form_files_count(const struct editor_form_state *state);

/* The attached sample, borrowed; NULL if there is none. */
const struct catalog_value *editor_form_files_sample(const struct editor_form_state *state);

/* Whether the terms say that the data is not available, so that no sample is served. */
bool editor_form_files_bars_sample(const struct catalog_value *work);

/* Change the sanitised name of an upload into that of the file which it replaces, because both have
 * the same given name, or else number it if it is taken.  If given is NULL, it replaces nothing. */
void editor_form_files_place(const struct editor_form_state *state, const char *given,
			     char name[CATALOG_ATTACHED_NAME_BYTES]);

/* Whether the terms say that the data is on request or not available.  file may be NULL; if it is
 * the sample of data on request, the answer is false. */
bool editor_form_files_is_closed(const struct catalog_value *work,
				 const struct catalog_value *file);

/* Attach a file of profile.h, which is taken, or replace the file with that name.  The columns
 * keep their descriptions.  All functions from here on return 0 or -ENOMEM. */
int editor_form_files_attach(struct editor_form_state *state, const char *name,
			     struct catalog_value *file);

/* The same for the sample.  It replaces an earlier one, and keeps that one's name and URL unless
 * the format differs. */
int editor_form_files_attach_sample(struct editor_form_state *state, const char *name,
				    struct catalog_value *file);

/* Give the finished listing the columns of an uploaded sample, unless it has others. */
int editor_form_files_fill_columns(const struct editor_form_state *state,
				   struct catalog_value *listing);

/* Remove sampleURL if its attached file has left the working copy since it was shown. */
void editor_form_files_unlink_sample(struct catalog_value *work, const struct catalog_value *shown);

/* Take the columns from another reading of an attached file.  -ESTALE if it has been replaced. */
int editor_form_files_describe_again(struct editor_form_state *state, const char *name,
				     struct catalog_value *file);

/* Add only the columns of a distribution, as a table of the dataset. */
int editor_form_files_describe(struct catalog_value *work, const struct catalog_value *file);

/* If this edit closes the data or uploads to closed data, keep only the files' columns. */
int editor_form_files_close(struct editor_form_state *state);

/* Give the uploaded files their URLs. */
int editor_form_files_link(struct editor_form_state *state, const char *inbox);

/* The first open question that prevents a review; NULL if there is none.
 *
 *   "headings"  the names of columns are unconfirmed
 *   "sample"    the link to a sample leads to an ordinary attached file
 *   "access"    a file was uploaded, but the data is not open
 *   "licence"   a file was uploaded, but has no licence
 *   "link"      the edit makes a dataset open without a file or link
 */
const char *editor_form_files_question(const struct editor_form_state *state);

/* Add "attached" for form-files.html.  draft may be "". */
void editor_form_files_add(struct node_view *view, const struct editor_form_state *state,
			   struct editor_drafts *drafts, const char *draft);

#endif
