/* tools/command/operate/running.h - sends requests only to a running fedcatd, and explains how to
 * start one.
 */
#ifndef TOOLS_COMMAND_OPERATE_RUNNING_H
#define TOOLS_COMMAND_OPERATE_RUNNING_H

#include "catalog/base/value.h"
#include "node/error.h"
#include "tools/command/terminal.h"

enum tools_running { TOOLS_RUNNING_NOT, TOOLS_RUNNING_SILENT, TOOLS_RUNNING_ANSWERS };

/* Ask it something that takes no more than its name (node/answer/control.h), and wait.  *ret_answer
 * is the caller's; it is NULL where there is none, and *ret_error then says why. */
enum tools_running tools_running_ask(const char *dir, const char *op,
				     struct catalog_value **ret_answer,
				     struct node_error *ret_error);

/* The same with a short request, which is taken. */
enum tools_running tools_running_send(const char *dir, struct catalog_value *request,
				      struct catalog_value **ret_answer,
				      struct node_error *ret_error);

/* Print the command that starts it: as a service where the directory is the service's, whose files
 * nobody else may make. */
void tools_running_print_start(const struct tools_terminal *t, const char *dir);

#endif
