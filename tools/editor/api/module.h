/* tools/editor/api/module.h - the routes for programs (docs/reference/editor-api.md), and the page
 * on which approvers manage their tokens. */
#ifndef TOOLS_EDITOR_API_MODULE_H
#define TOOLS_EDITOR_API_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_api_module;

#endif
