/* tools/command/publish/source_print.h - prints the layout and open decisions of a named source. */
#ifndef TOOLS_COMMAND_PUBLISH_SOURCE_PRINT_H
#define TOOLS_COMMAND_PUBLISH_SOURCE_PRINT_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

/* Print a labelled line, unless text is empty. */
void tools_source_print_field(const struct tools_terminal *terminal, const char *label,
			      const char *text);

/* Print a layout; with the description of a file (may be NULL), also its examples and values.
 * Returns 0, -ENOMEM. */
int tools_source_print_layout(const struct tools_terminal *terminal,
			      const struct catalog_value *layout,
			      const struct catalog_value *description);

/* Print the meanings of the values of a layout's deciding columns. */
void tools_source_print_meanings(const struct tools_terminal *terminal,
				 const struct catalog_value *map);

/* Print the question at a position, and the following ones that have its name.  Returns the
 * position after them. */
size_t tools_source_print_question(const struct tools_terminal *terminal,
				   const struct catalog_value *questions, size_t position);

/* Print up to `most` of a report's questions, and of the items of each of its other lists. */
void tools_source_print_decisions(const struct tools_terminal *terminal, const char *name,
				  const struct catalog_value *report, size_t most);

#endif
