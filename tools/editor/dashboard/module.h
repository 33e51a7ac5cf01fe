/* tools/editor/dashboard/module.h - the routes and the shared state of this folder. */
#ifndef TOOLS_EDITOR_DASHBOARD_MODULE_H
#define TOOLS_EDITOR_DASHBOARD_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_dashboard_module;

#endif
