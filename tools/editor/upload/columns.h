/* tools/editor/upload/columns.h - the data of the columns step, and of the file settings. */
#ifndef TOOLS_EDITOR_UPLOAD_COLUMNS_H
#define TOOLS_EDITOR_UPLOAD_COLUMNS_H

#include "node/http/page/page.h"

/* Add the data of upload-columns.html to page->view.  description (description.h) and choices
 * (choices.h) may be NULL. */
void editor_columns_add(struct node_page *page, const struct catalog_value *description,
			const struct catalog_value *choices);

/* Whether a file that was read without a problem has anything new or doubtful. */
bool editor_columns_has_questions(const struct catalog_value *description);

#endif
