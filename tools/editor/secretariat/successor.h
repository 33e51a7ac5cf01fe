/* tools/editor/secretariat/successor.h - the pages behind a successor's link, which needs no
 * account. */
#ifndef TOOLS_EDITOR_SECRETARIAT_SUCCESSOR_H
#define TOOLS_EDITOR_SECRETARIAT_SUCCESSOR_H

#include "tools/editor/http/request.h"

/* GET and POST /successor/{token} */
int editor_successor_handle(struct editor_request *request);

/* POST /succession/objection in a hosted member's editor. */
int editor_successor_object(struct editor_request *request);

#endif
