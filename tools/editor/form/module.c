#include "tools/editor/form/module.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_form_module = {.routes = routes};
