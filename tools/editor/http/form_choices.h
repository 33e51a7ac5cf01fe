/* tools/editor/http/form_choices.h - the values that the pickers offer, with translated names. */
#ifndef TOOLS_EDITOR_HTTP_FORM_CHOICES_H
#define TOOLS_EDITOR_HTTP_FORM_CHOICES_H

#include "catalog/model/property.h"
#include "node/http/page/page.h"

/* Add "options", a list of {value, label, selected, index}, to view.  current is a text, a list or
 * NULL.  A current text comes first, selected, and replaces the offer with the same name.  A
 * current list adds "kept", in the same shape, and replaces offers likewise.  If the charter lists
 * licences, only those are offered, and "closed" is true. */
void editor_form_choices_add(struct node_page *page, struct node_view *view,
			     enum catalog_property_type type, const struct catalog_value *current);

/* The name of a value, borrowed or in room; the value itself if it has none. */
const char *editor_form_choices_name(struct node_page *page, enum catalog_property_type type,
				     const char *value, char room[NODE_LOCALE_NAME_BYTES]);

#endif
