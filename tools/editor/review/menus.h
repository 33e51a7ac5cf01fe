/* tools/editor/review/menus.h - the values that the menus of the columns page offer. */
#ifndef TOOLS_EDITOR_REVIEW_MENUS_H
#define TOOLS_EDITOR_REVIEW_MENUS_H

#include "node/http/page/page.h"

/* Add "menu", a list of {label, options: [{value, label}]}, with every property that a
 * column can have. */
void editor_menus_add_properties(const struct node_page *page, struct node_view *view);

/* Add the current "encoding", and "encodings", a list of {value, label, selected}. */
void editor_menus_add_encodings(const struct node_page *page, struct node_view *view,
				const char *current);

/* Add "label", the translated label of a property; name itself if it is unknown. */
void editor_menus_add_label(const struct node_page *page, struct node_view *view, const char *name);

/* Whether a menu offers a value, and whether a property is text in some language. */
bool editor_menus_is_property(const char *name);
bool editor_menus_is_text(const char *name);
bool editor_menus_is_encoding(const char *name);

#endif
