/* gossip/unserved.h - finds the incomplete logs that no connected peer serves. */
#ifndef GOSSIP_UNSERVED_H
#define GOSSIP_UNSERVED_H

#include "gossip/node.h"
#include "gossip/pull.h"

struct gossip_unserved {
	uint64_t entries;     /* that these logs lack */
	uint64_t expected_ms; /* since when any other log has waited for entries; 0: none does */
	uint8_t supply[CATALOG_CHARTER_MEMBERS_MAX]; /* enum gossip_pull_supply, in the charter's
							order */
};

void gossip_unserved_look(const struct gossip_node *node, uint64_t now_ms,
			  struct gossip_unserved *ret_unserved);

/* The prospects of the log at this position in the charter. */
enum gossip_pull_supply gossip_unserved_at(const struct gossip_unserved *unserved, size_t position);

#endif
