/* tools/editor/signing/json.h - responses to the scripts of signing pages. */
#ifndef TOOLS_EDITOR_SIGNING_JSON_H
#define TOOLS_EDITOR_SIGNING_JSON_H

#include "tools/editor/http/request.h"

/* Send a value, which is taken.  Returns 0, or -ENOMEM, also if it is NULL. */
int editor_signing_send(struct editor_request *request, struct catalog_value *value);

/* Send a handler's error and request->error as {status, code, detail}.  Returns as above. */
int editor_signing_send_error(struct editor_request *request, int error);

/* The same for the refusal "too-many-batches". */
int editor_signing_send_limit(struct editor_request *request);

/* The code that is sent for an error of the node; a constant. */
const char *editor_signing_code(const struct editor_request *request, int error);

/* Set a field to the base64 of bytes, as the functions of catalog/base/map.h do. */
void editor_signing_map_bytes(struct catalog_value **map, const char *key,
			      struct catalog_span bytes);

/* Decode base64 of either alphabet, with or without padding, into an empty buffer.  Returns 0,
 * -EBADMSG, -ENOMEM. */
int editor_signing_decode(const char *text, struct catalog_buffer *buffer);

#endif
