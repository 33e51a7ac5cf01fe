/* gossip/unserved.h - finds the incomplete logs that no connected peer can serve. */
#ifndef GOSSIP_UNSERVED_H
#define GOSSIP_UNSERVED_H

#include "gossip/node.h"

/* Write the member indexes of at most max logs for which every peer that claims the missing entries
 * has refused several requests in a row.  Returns their number. */
size_t gossip_unserved_list(const struct gossip_node *node, size_t max, uint32_t *ret_members);

#endif
