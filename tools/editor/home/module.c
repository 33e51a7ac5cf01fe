#include "tools/editor/home/module.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_home_module = {.routes = routes};
