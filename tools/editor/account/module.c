#include "tools/editor/account/module.h"

#include "tools/editor/account/gate.h"

static const struct tools_editor_route routes[] = {
	{0},
};

const struct tools_editor_module tools_editor_account_module = {routes, tools_editor_gate_open,
								tools_editor_gate_close};
