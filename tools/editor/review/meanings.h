/* tools/editor/review/meanings.h - a source's stored answers, in the words of the public page. */
#ifndef TOOLS_EDITOR_REVIEW_MEANINGS_H
#define TOOLS_EDITOR_REVIEW_MEANINGS_H

#include "tools/editor/review/changes.h"

/* Add the data of meanings.html for a layout (node/source/layout/layout.h), which may be NULL. */
void editor_meanings_add(struct node_page *page, struct node_view *view,
			 const struct catalog_value *map);

#endif
