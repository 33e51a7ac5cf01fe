/* tools/command/publish/publish_renamed.h - recognises a renamed column by its cells.
 *
 * If "Licence" is missing and "License" is new, the planner suggests that one replaces the other.
 * The file is read that way on trial, and its records are compared with the listings that have the
 * same title.  The suggestion is taken if most of the filled cells are unchanged.  A heading alone
 * is not enough, because "Notes" is a synonym of "Description".
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_RENAMED_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_RENAMED_H

#include "node/source/plan.h"
#include "tools/command/publish/publish_named.h"

/* Add the confirmed replacements of a plan to the "columns" of *answers, which are those of its
 * input.  Returns 0, or an error with run->error. */
int tools_publish_renamed_find(struct tools_publish_run *run,
			       const struct catalog_reader_options *options,
			       const struct node_plan_input *input,
			       const struct catalog_value *plan, struct catalog_value **answers);

#endif
