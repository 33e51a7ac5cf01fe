/* tools/editor/colleague/module.h - the pages on which admins manage accounts. */
#ifndef TOOLS_EDITOR_COLLEAGUE_MODULE_H
#define TOOLS_EDITOR_COLLEAGUE_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_colleague_module;

#endif
