#include "tools/editor/review/module.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_review_module = {.routes = routes};
