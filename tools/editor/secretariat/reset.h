/* tools/editor/secretariat/reset.h - the officers' page for a hosted member's accounts, where they
 * send reset links and approve account changes as the second person. */
#ifndef TOOLS_EDITOR_SECRETARIAT_RESET_H
#define TOOLS_EDITOR_SECRETARIAT_RESET_H

#include "tools/editor/http/request.h"

/* GET and POST /council/accounts/{member} */
int editor_reset_handle(struct editor_request *request);

#endif
