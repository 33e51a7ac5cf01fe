/* gossip/met.h - the members whose nodes were connected most recently.
 *
 * A node that can dial nobody may still have peers that call in, and these may hold entries that a
 * reverted disk has lost.  The node therefore remembers a few of them across restarts, and waits
 * for one response before it signs (gossip/confirm.h).
 */
#ifndef GOSSIP_MET_H
#define GOSSIP_MET_H

#include <stddef.h>
#include <stdint.h>

#define GOSSIP_MET_MAX 8

/* {0} has no member. */
struct gossip_met {
	size_t count;
	struct gossip_met_member {
		uint32_t index;
		int64_t time_s; /* of the last connection */
	} members[GOSSIP_MET_MAX];
};

/* Record a connection.  In a full list, it replaces an older one.  Returns whether the member was
 * added. */
bool gossip_met_note(struct gossip_met *met, uint32_t member, int64_t time_s);

bool gossip_met_has(const struct gossip_met *met, uint32_t member);

#endif
