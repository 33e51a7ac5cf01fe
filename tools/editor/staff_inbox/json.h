/* tools/editor/staff_inbox/json.h - a request as the hook and the API give it to programs. */
#ifndef TOOLS_EDITOR_STAFF_INBOX_JSON_H
#define TOOLS_EDITOR_STAFF_INBOX_JSON_H

#include "tools/editor/http/editor.h"
#include "tools/editor/inbox/store.h"

typedef const char *editor_staff_inbox_namer(enum editor_inbox_state state);

/* A new map without any secret of the request; NULL if out of memory. */
struct catalog_value *editor_staff_inbox_json(const struct editor *editor,
					      const struct editor_inbox_request *request,
					      editor_staff_inbox_namer *name_state);

#endif
