#include "tools/editor/draft/module.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_draft_module = {.routes = routes};
