/* tools/editor/colleague/module.h - the pages on which admins manage accounts. */
#ifndef TOOLS_EDITOR_COLLEAGUE_MODULE_H
#define TOOLS_EDITOR_COLLEAGUE_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_colleague_module;

/* Approve a pending change for an officer whose passkey has been checked.  request->editor is the
 * hosted member's.  Returns as editor_pending_decide(). */
int editor_colleague_approve_as_officer(struct editor_request *request, const char *id);

#endif
