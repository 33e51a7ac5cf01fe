#include "tools/editor/workbook/module.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_workbook_module = {.routes = routes};
