/* tools/editor/form/wording.h - labels, hints and error messages of the form, in English.  Each
 * text is a constant, and the key of its translations. */
#ifndef TOOLS_EDITOR_FORM_WORDING_H
#define TOOLS_EDITOR_FORM_WORDING_H

#include "tools/editor/form/text.h"

struct editor_form_wording {
	const char *label, *hint; /* hint may be "" */
	const char *add;          /* the button of a list of parts */
	bool is_common;           /* it is shown first, and not folded */
};

/* A property without wording of its own gets the label of the property table and the hint of its
 * type, and is folded. */
struct editor_form_wording editor_form_wording_of(enum catalog_property_type class,
						  const struct catalog_property *property);

const char *editor_form_wording_error(const struct catalog_property *property,
				      enum editor_form_error error);

#endif
