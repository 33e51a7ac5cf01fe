/* tools/command/operate/links_since.h - remembers between runs of `fedcat links` when each URL
 * first failed, as {URL: day} in the node directory.
 */
#ifndef TOOLS_COMMAND_OPERATE_LINKS_SINCE_H
#define TOOLS_COMMAND_OPERATE_LINKS_SINCE_H

#include "catalog/base/value.h"
#include "tools/command/call.h"

/* What is known; the caller owns it.  NULL without memory; an empty map if nothing is known. */
struct catalog_value *tools_links_since_load(const struct tools_call *call);

/* Keep a map for the next time, or say why it cannot be kept. */
void tools_links_since_keep(const struct tools_call *call, const struct catalog_value *since);

#endif
