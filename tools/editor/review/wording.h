/* tools/editor/review/wording.h - labels, hints and error messages of fields, in English.  Each
 * text is a constant, and the key of its translations. */
#ifndef TOOLS_EDITOR_REVIEW_WORDING_H
#define TOOLS_EDITOR_REVIEW_WORDING_H

#include "catalog/model/property.h"

struct editor_wording {
	const char *label, *hint; /* hint may be "" */
	const char *add;          /* the button of a list of parts */
	const char *error;        /* for an invalid value */
	bool is_common;           /* it is shown first, and not folded */
};

/* A property without wording of its own gets the label of the property table and the hint of its
 * type, and is folded. */
struct editor_wording editor_wording_of(const struct catalog_property *property);

/* The label of a column's target such as "fee" or "spatial.west"; NULL to use its property's. */
const char *editor_wording_of_target(const char *target);

#endif
