/* tools/editor/source/waiting.h - the tasks of a source: a failed or overdue update, datasets that
 * are missing or wait for a decision, and restrictions that unattended runs have relaxed.
 */
#ifndef TOOLS_EDITOR_SOURCE_WAITING_H
#define TOOLS_EDITOR_SOURCE_WAITING_H

#include "tools/editor/http/request.h"

#define EDITOR_WAITING_SHOWN_MAX 1000 /* rows of one task on the source's page */
#define EDITOR_WAITING_BRIEF_MAX 20   /* on other pages */

/* Add "tasks", for the partial "source-tasks", to the view of an entry of source-list, and set
 * "has_source_tasks" in the page if there are any.  harvest is the source's entry of harvests, or
 * NULL.  A task describes at most shown_max rows.  Returns as editor_request_ask(). */
int editor_waiting_add(struct editor_request *request, struct node_view *view,
		       const struct catalog_value *source, const struct catalog_value *harvest,
		       size_t shown_max);

#endif
