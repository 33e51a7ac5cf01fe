/* tools/command/search/packages.h - the dictionaries that the system packages
 * (catalog/data/tables/dictionaries.txt), and the programs that install and convert them.
 */
#ifndef TOOLS_COMMAND_SEARCH_PACKAGES_H
#define TOOLS_COMMAND_SEARCH_PACKAGES_H

#include <stddef.h>

#include "catalog/search/translate/table.h"

#define TOOLS_PACKAGES_PIVOT             "en" /* other languages are translated through it */
#define TOOLS_PACKAGES_CHINESE           "zh" /* has no package, but CC-CEDICT */
#define TOOLS_PACKAGES_CONVERTER         "lt-print"
#define TOOLS_PACKAGES_CONVERTER_PACKAGE "lttoolbox-dev"

struct tools_package {
	const char *from, *to, *package;
	const char *file;    /* for node_system_data_find() */
	const char *licence; /* NULL: the file states it */
};

extern const struct tools_package tools_packages_table[];
extern const size_t tools_packages_count;

/* Whether the file must be converted with TOOLS_PACKAGES_CONVERTER. */
bool tools_packages_is_transducer(const struct tools_package *package);

/* The name of the dictionary in a translation table. */
void tools_packages_name(const struct tools_package *package, char *ret_name, size_t room);

/* Whether a package has a dictionary between a language and TOOLS_PACKAGES_PIVOT. */
bool tools_packages_has_language(const char *tag);

/* Whether PATH has a program. */
bool tools_packages_has_program(const char *name);

/* Run a program from PATH without input, and with its standard output at the descriptor output.
 * arguments ends with NULL. Returns whether it succeeded. */
bool tools_packages_run(const char *const *arguments, int output);

#endif
