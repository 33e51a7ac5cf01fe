/* tools/command/publish/publish_page.h - finds the URL of this member's public page. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_PAGE_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_PAGE_H

#include "catalog/base/value.h"
#include "node/ask/client.h"

/* Put the address of the member's page under "page" of a run's report, if the fedcatd that client
 * asks has a web page that somebody can open: its public-url, else on this machine.  Takes and
 * returns report, which may be NULL. */
struct catalog_value *tools_publish_page_add(struct node_client *client,
					     struct catalog_value *report);

#endif
