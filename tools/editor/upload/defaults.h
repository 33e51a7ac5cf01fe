/* tools/editor/upload/defaults.h - the form for the default values of a source. */
#ifndef TOOLS_EDITOR_UPLOAD_DEFAULTS_H
#define TOOLS_EDITOR_UPLOAD_DEFAULTS_H

#include "tools/editor/http/request.h"

/* Add "defaults", a list of {field, label, value, is_menu, options}, to the view. */
void editor_defaults_add(struct editor_request *request, const struct catalog_value *defaults);

/* Apply the posted fields to a copy of defaults, which may be NULL.  Values that the form does not
 * show are kept.  The caller owns the result; NULL when out of memory. */
struct catalog_value *editor_defaults_read(const struct editor_request *request,
					   const struct catalog_value *defaults);

#endif
