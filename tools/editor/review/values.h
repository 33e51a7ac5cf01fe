/* tools/editor/review/values.h - the form that gives a meaning to each value of a deciding column.
 */
#ifndef TOOLS_EDITOR_REVIEW_VALUES_H
#define TOOLS_EDITOR_REVIEW_VALUES_H

#include "node/http/page/page.h"

/* Add the data of upload-meanings.html to page->view: all values, or only those without a meaning.
 * saved maps names to saved terms, and may be NULL.  Returns the number of values. */
size_t editor_values_add(struct node_page *page, const struct catalog_value *description,
			 const struct catalog_value *saved, bool is_all);

#endif
