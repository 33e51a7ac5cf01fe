/* tools/editor/form/copy.h - /listing/copy?id=: starts a new listing from a published one. */
#ifndef TOOLS_EDITOR_FORM_COPY_H
#define TOOLS_EDITOR_FORM_COPY_H

#include "tools/editor/http/request.h"

/* A handler, as in tools/editor/http/routes.h. */
int editor_form_copy_submit(struct editor_request *request);

#endif
