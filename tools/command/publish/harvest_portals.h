/* tools/command/publish/harvest_portals.h - the harvester's work for portals that were connected in
 * the editor.  Their URLs are untrusted. */
#ifndef TOOLS_COMMAND_PUBLISH_HARVEST_PORTALS_H
#define TOOLS_COMMAND_PUBLISH_HARVEST_PORTALS_H

#include "tools/command/call.h"
#include "tools/harvest/plan.h"
#include "tools/harvest/spool.h"

/* Add the portals of the node's member and of hosted members to a plan; none if the node cannot be
 * asked.  Without may_open, only a running fedcatd is asked. */
void tools_harvest_portals_add(const char *dir, bool may_open, struct tools_plan *plan);

/* Add a problem to the stored result of any source, if fedcatd is running.  has_counts: the failed
 * run stored that result. */
void tools_harvest_portals_fail(const char *dir, const struct tools_plan_source *source,
				const char *problem, bool has_counts);

/* Fetch a portal into the spool.  Returns 0, -EDQUOT, or as tools_harvest_new(). */
int tools_harvest_portals_fetch(const struct tools_call *call, const struct tools_spool_file *file,
				const char *url, struct node_error *ret_error);

/* Answer the editor's requests, unless the call names sources.  Returns their number. */
uint64_t tools_harvest_portals_serve(const struct tools_call *call, const char *dir);

/* Whether a portal was removed or given another URL since it was added to the plan. */
bool tools_harvest_portals_is_stale(const char *dir, const struct tools_plan_source *source);

/* Return the stored mapping of the source with this name or, if name is NULL, this URL.  member is
 * a hosted member, or "".  The caller frees the text; NULL if there is none or it is unavailable.
 */
char *tools_harvest_portals_mapping(const char *dir, const char *member, const char *name,
				    const char *url);

#endif
