/* tools/command/publish/publish_dialogue.h - the questions of a first upload on a terminal.
 *
 * Each function adds to the planner's answers (node/source/plan.h), a map of catalog/base/map.h.
 * It returns false if the user declines or the input ends.
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_DIALOGUE_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_DIALOGUE_H

#include "tools/command/call.h"

/* Ask what one row is.  rows is that member of the file's description. */
bool tools_publish_dialogue_rows(const struct tools_call *call, const struct catalog_value *rows,
				 struct catalog_value **answers);

/* Confirm the columns, which have been printed, and ask what the values of a plan mean. */
bool tools_publish_dialogue_plan(const struct tools_call *call, const struct catalog_value *plan,
				 struct catalog_value **answers);

#endif
