/* tools/editor/form/origin.h - the source of a listing in the form, and "Use the source's value".
 *
 * Functions return 0, or as editor_request_ask().
 */
#ifndef TOOLS_EDITOR_FORM_ORIGIN_H
#define TOOLS_EDITOR_FORM_ORIGIN_H

#include "tools/editor/http/request.h"

/* Add the data of form-origin.html and, unless the working copy is NULL, "marks" for rows.h. */
int editor_form_origin_add(struct editor_request *request, const char *id,
			   const struct catalog_value *work);

/* Give the fee or property at path ("/title") the source's value if the log has it.  Otherwise add
 * the path to "@reset" (model.h).  If it is there already, only remove it. */
int editor_form_origin_use(struct editor_request *request, const char *id,
			   struct catalog_value *work, const char *path);

#endif
