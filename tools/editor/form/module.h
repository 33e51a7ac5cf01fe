/* tools/editor/form/module.h - the routes and the shared state of this folder. */
#ifndef TOOLS_EDITOR_FORM_MODULE_H
#define TOOLS_EDITOR_FORM_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct tools_editor_module tools_editor_form_module;

#endif
