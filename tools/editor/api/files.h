/* tools/editor/api/files.h - PUT /api/v1/listings/ID/files/NAME, with which a program attaches or
 * replaces a data file. */
#ifndef TOOLS_EDITOR_API_FILES_H
#define TOOLS_EDITOR_API_FILES_H

#include "tools/editor/http/request.h"

/* The handler, as in tools/editor/http/routes.h. */
int editor_api_files_put(struct editor_request *request);

#endif
