/* tools/editor/form/rows.h - the fields of a working copy (model.h), as data for form-rows.html.
 *
 * Each property of the listing has the anchor "field-NAME", and each part or field the anchor of
 * editor_form_rows_anchor().
 */
#ifndef TOOLS_EDITOR_FORM_ROWS_H
#define TOOLS_EDITOR_FORM_ROWS_H

#include "node/http/page/page.h"
#include "tools/editor/form/model.h"

#define EDITOR_FORM_PARTS_PER_PAGE   10
#define EDITOR_FORM_MEMBERS_PER_PAGE 30 /* of "extra" or "original" */

/* Add "rows" to view, and append {anchor, label, message} to the list errors for each invalid
 * field. A long list shows the page with its first error, else the page with the path `at`
 * ("/distribution/25"), else its first page.  With needs_title, a missing title is an error.
 * If view has "marks" (origin.h), these properties are marked and unfolded.  The attached files
 * (files.h) of the listing with this id get no rows. */
void editor_form_rows_add(struct node_page *page, struct node_view *view, struct node_view *errors,
			  const struct catalog_value *work, const char *id, const char *at,
			  bool needs_title);

/* Add "rows" and "errors" for one existing property of the listing, such as "/license", or for
 * "/terms". */
void editor_form_rows_add_one(struct node_page *page, struct node_view *view,
			      const struct catalog_value *work, const char *path);

/* Set a row's "error", and append and return its item of errors.  The texts are English. */
struct node_view *editor_form_rows_add_error(struct node_page *page, struct node_view *row,
					     struct node_view *errors, const char *path,
					     const char *label, const char *message);

/* "field-distribution-3" for "/distribution/3". */
void editor_form_rows_anchor(const char *path, char ret_anchor[EDITOR_FORM_PATH_BYTES]);

#endif
