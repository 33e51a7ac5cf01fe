/* tools/command/publish/publish_input_counts.h - prints the counts of a run's input. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_INPUT_COUNTS_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_INPUT_COUNTS_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

/* counts is the result of node_input_counts_value().  Nothing is printed if no file was read. */
void tools_publish_input_counts_show(const struct tools_terminal *t,
				     const struct catalog_value *counts);

#endif
