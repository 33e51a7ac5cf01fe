/* tools/editor/http/fields.h - the fields of a query or a form, and cookies.
 *
 * Names and values are UTF-8 without NUL, and otherwise exactly as they were sent: browsers send
 * every line break as CR LF.  A lookup takes logarithmic time.
 */
#ifndef TOOLS_EDITOR_HTTP_FIELDS_H
#define TOOLS_EDITOR_HTTP_FIELDS_H

#include "catalog/base/buffer.h"

#define EDITOR_FIELDS_MAX 50000

struct editor_field {
	const char *name, *value;
};

/* {0} has no fields. */
struct editor_fields {
	struct editor_field *items; /* in the order of arrival, followed by a sorted copy */
	size_t count;
	struct catalog_buffer text;
};

/* The first value of a field, borrowed; "" if the field is absent. */
const char *editor_fields_text(const struct editor_fields *fields, const char *name);

/* Value number i of a repeated field, from 0; NULL if there is no such value. */
const char *editor_fields_at(const struct editor_fields *fields, const char *name, size_t i);

/* Add one field, or those of application/x-www-form-urlencoded text.  Return 0, -EBADMSG, -E2BIG
 * above EDITOR_FIELDS_MAX, -ENOMEM. */
int editor_fields_add(struct editor_fields *fields, struct catalog_span name,
		      struct catalog_span value);
int editor_fields_parse(struct editor_fields *fields, struct catalog_span text);

/* Make the added fields available; call it once.  Returns 0, -ENOMEM. */
int editor_fields_finish(struct editor_fields *fields);
void editor_fields_close(struct editor_fields *fields);

/* Add the cookies of a Cookie header, which may have any bytes.  Returns 0, -ENOMEM. */
int editor_fields_add_cookies(struct catalog_buffer *cookies, const char *header);

/* The value of the first cookie with this name, borrowed; NULL if there is none. */
const char *editor_fields_cookie(const struct catalog_buffer *cookies, const char *name);

#endif
