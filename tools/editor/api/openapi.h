/* tools/editor/api/openapi.h - the editor's API as an OpenAPI 3.1 document.  Tests compare it with
 * the route table and with real answers. */
#ifndef TOOLS_EDITOR_API_OPENAPI_H
#define TOOLS_EDITOR_API_OPENAPI_H

#include "tools/editor/http/request.h"

int editor_api_openapi_send(struct editor_request *request);

#endif
