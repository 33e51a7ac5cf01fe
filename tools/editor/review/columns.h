/* tools/editor/review/columns.h - the columns and settings of an uploaded file, for its pages. */
#ifndef TOOLS_EDITOR_REVIEW_COLUMNS_H
#define TOOLS_EDITOR_REVIEW_COLUMNS_H

#include "node/http/page/page.h"

/* Add the data of upload-columns.html to page->view.  description (draft/description.h) and choices
 * (upload/choices.h) may be NULL.  A review preselects no answer, because its form must agree with
 * the plan below it.  Returns the number of columns that have a question. */
size_t editor_columns_add(struct node_page *page, const struct catalog_value *description,
			  const struct catalog_value *choices, bool is_review);

/* Whether upload-columns.html has something that the review lacks: a preselected field for a new
 * column, or the tables and columns of a data contract that nobody has seen. */
bool editor_columns_has_proposals(const struct catalog_value *description);

#endif
