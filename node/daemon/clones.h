/* node/daemon/clones.h - notices that another copy of this host signs with a kept key.
 *
 * For example, an operator clones the host as a test machine, and publishes there for a company.
 * Peers bring that batch to the real host, which has not signed it, although the company's details
 * still say that this host keeps the key.  That raises the alert of node/peer/second_copy.h, whose
 * rules also exempt the entries that a host fetches after a restore.
 *
 * A member that leaves also signs elsewhere.  A browser and --via end custody in their first batch.
 * A new node first names its node key, which a host never does, so that entry exempts the batches
 * up to the host's next signature.  If a listing overtakes both, the end of custody withdraws the
 * alert.
 *
 * Threads  one.
 */
#ifndef NODE_DAEMON_CLONES_H
#define NODE_DAEMON_CLONES_H

#include "catalog/base/buffer.h"
#include "node/peer/second_copy.h"

/* The caller sets the first four fields, which are borrowed, and zeroes the last. */
struct node_clones {
	const char *dir;
	struct catalog_store *store;
	const struct catalog_charter *charter;
	int64_t since_s;            /* as in struct node_second_copy */
	struct catalog_buffer logs; /* one record for each member's index */
};

/* Record the state of all logs, before any peer is connected.  Returns 0, -ENOMEM. */
int node_clones_init(struct node_clones *clones);
void node_clones_close(struct node_clones *clones);

/* After a log has grown: raise or withdraw the alert for its member.  Returns whether it was
 * raised. */
bool node_clones_notice(struct node_clones *clones, uint32_t index, int64_t now_s);

#endif
