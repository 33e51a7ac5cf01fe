/* tools/command/manual.h - help, man pages and completion, made of the table of commands. */
#ifndef TOOLS_COMMAND_MANUAL_H
#define TOOLS_COMMAND_MANUAL_H

#include <stdio.h>

#include "tools/command/command.h"
#include "tools/command/terminal.h"

/* Print what fedcat is and its commands; or those alone whose name begins with the word family. */
void tools_manual_overview(const struct tools_terminal *terminal, const char *family);

/* Print the usage, example and options of a command, or of tools_command_fedcatd. */
void tools_manual_help(const struct tools_terminal *terminal, const struct tools_command *command);

/* Print a man page in roff: "fedcat", a command's name for its page, or "fedcatd", whose settings
 * are those of node/config.  Returns 0, -ENOENT if name is none of these. */
int tools_manual_page(FILE *file, const char *name);

/* Print the completion script for bash. */
void tools_manual_completion(FILE *file);

#endif
