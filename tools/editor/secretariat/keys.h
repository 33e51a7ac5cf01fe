/* tools/editor/secretariat/keys.h - the officers' page for a hosted member's new key and successor.
 */
#ifndef TOOLS_EDITOR_SECRETARIAT_KEYS_H
#define TOOLS_EDITOR_SECRETARIAT_KEYS_H

#include "tools/editor/hosted/keys.h"
#include "tools/editor/http/request.h"

/* GET and POST /council/keys/{member} */
int editor_keys_handle(struct editor_request *request);

/* POST /key/next in a hosted member's editor, which also tells the officers. */
int editor_keys_take_request(struct editor_request *request);

/* Remove a member's exposed key from the officers' tasks.  The key stays restricted. */
int editor_keys_dismiss(struct editor_request *request);

#endif
