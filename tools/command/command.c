#include "tools/command/command.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

#include "catalog/reader/json/generated.h"
#include "catalog/search/index/facets.h"

#define FACET_OPTION(number, id, name, title, value, choices, help)                                \
	{name, value, help, choices, NULL},

/* Defines exits[], commands[] and the two programs. */
#include "tools/command/commands.h"

size_t tools_command_exits(const struct tools_exit_row **ret_rows)
{
	*ret_rows = exits;
	return sizeof exits / sizeof exits[0];
}

size_t tools_command_count(void)
{
	return sizeof commands / sizeof commands[0];
}

const struct tools_command *tools_command_at(size_t i)
{
	assert(i < tools_command_count());
	return &commands[i];
}

const struct tools_option *tools_command_common(void)
{
	return tools_command_fedcat.options;
}

const struct tools_command *tools_command_named(const char *name)
{
	for (size_t i = 0; i < tools_command_count(); i++)
		if (strcmp(tools_command_at(i)->name, name) == 0)
			return tools_command_at(i);
	return NULL;
}
