/* node/peer/peers.h - what fedcatd's loop knows of its peers, for those who answer on other threads.
 *
 * The loop copies the whole table in whenever it likes (once a second is enough for people);
 * whoever answers copies it out.
 * Threads  any.
 */
#ifndef NODE_PEER_PEERS_H
#define NODE_PEER_PEERS_H

#include <stddef.h>
#include <stdint.h>

#include "gossip/confirm.h"
#include "gossip/node.h"
#include "gossip/score.h"
#include "gossip/thin.h"
#include "gossip/unserved.h"

#define NODE_PEERS_MAX     GOSSIP_NODE_LINKS_MAX
#define NODE_PEERS_OUT_MAX 16

struct node_peers;

/* The caller owns *ret_peers.  Returns 0, -ENOMEM. */
int node_peers_new(struct node_peers **ret_peers);
void node_peers_free(struct node_peers *peers); /* NULL is allowed */

/* Put these count <= NODE_PEERS_MAX in place of those before; copied.  now_ms is of the same clock
 * as their since_ms. */
void node_peers_set(struct node_peers *peers, const struct gossip_peer_status *table, size_t count,
		    uint64_t now_ms);

/* Copy the table out.  *ret_now_ms is when it was put in.  Returns how many there are. */
size_t node_peers_get(struct node_peers *peers, struct gossip_peer_status ret_table[NODE_PEERS_MAX],
		      uint64_t *ret_now_ms);

/* The same for what was done since the start, and what waits to be done. */
struct node_peers_work {
	struct gossip_totals totals;
	struct catalog_hash vector; /* ours; a table that is read afterwards is at least as new */
	struct gossip_thin_estimate fetching;
	struct gossip_unserved unserved;
	uint64_t now_ms;  /* when this was so */
	size_t out_count; /* nodes that are kept out, or were lately */
	struct gossip_score_entry out[NODE_PEERS_OUT_MAX];
	size_t reads_waiting, reads_running, writes_waiting, writes_running; /* node/jobs.h */
};
void node_peers_set_work(struct node_peers *peers, const struct node_peers_work *work);
void node_peers_get_work(struct node_peers *peers, struct node_peers_work *ret_work);

/* In how many seconds others are told of what a member signs now; 0 also when peers is NULL. */
void node_peers_set_waits(struct node_peers *peers, const struct gossip_node *node, uint64_t now_ms);
uint64_t node_peers_wait_s(struct node_peers *peers, uint32_t member);

/* The same for whether our member may sign.  Before the first one is put in it may not. */
void node_peers_set_confirm(struct node_peers *peers, const struct gossip_confirm *confirm);
void node_peers_get_confirm(struct node_peers *peers, struct gossip_confirm *ret_confirm);

/* The same for the hosted logs, which the loop takes from its node after every event. */
void node_peers_set_logs(struct node_peers *peers, const struct gossip_node *node);
bool node_peers_has_confirmed(struct node_peers *peers, uint32_t member, bool host_signs);

#endif
