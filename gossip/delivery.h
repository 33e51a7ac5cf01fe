/* gossip/delivery.h - tracks the checkpoint announcements that may still be on their way to a peer.
 *
 * A host announces 200 checkpoints, and the connection stalls.  The peer's next version vector
 * lacks all of them, although none was lost.  The protocol has no acknowledgement, but messages
 * arrive in order, so a pong shows that the peer has read everything before the ping.  Each ping
 * ends a *round* of announcements.  The round is *settled* GOSSIP_DELIVERY_VERIFY_MS after its
 * pong, and only then does a missing checkpoint count as dropped.
 *
 * The unsettled announcements are at most one for each log, and GOSSIP_DELIVERY_STACKED_MAX more.
 * Further ones wait, but the first of a log never does, so a busy log delays no quiet one.  An
 * announcement also settles as soon as the peer reports that checkpoint.
 */
#ifndef GOSSIP_DELIVERY_H
#define GOSSIP_DELIVERY_H

#include <stdint.h>

#define GOSSIP_DELIVERY_VERIFY_MS   10000
#define GOSSIP_DELIVERY_STACKED_MAX 128
#define GOSSIP_DELIVERY_PING        3 /* the number in the ping that ends a round */

/* The last announcement of a log on a connection.  {0}: there was none. */
struct gossip_delivery_log {
	uint64_t size, attested_s;
	uint64_t round; /* counted from 1 */
};

/* The state of a connection.  {0} is the initial one. */
struct gossip_delivery {
	uint64_t ended, settled; /* numbers of rounds; they differ by at most one */
	uint64_t settles_ms;     /* of the ended round; 0 until its pong */
	unsigned stacked;        /* unsettled announcements that followed another of their log */
	unsigned stacked_ended;  /* those of the ended round */
	bool wants_ping;
};

/* Advance the time, and lower *due_ms to the next change.  Returns whether the caller must now send
 * the ping. */
bool gossip_delivery_tick(struct gossip_delivery *delivery, uint64_t now_ms, uint64_t *due_ms);

void gossip_delivery_pong(struct gossip_delivery *delivery, uint64_t now_ms);

/* Return whether the peer has had the time to store the log's last announcement.  If not, a ping is
 * scheduled to find out. */
bool gossip_delivery_await(struct gossip_delivery *delivery, const struct gossip_delivery_log *log);

/* The peer has stored this checkpoint and attestation of the log. */
void gossip_delivery_confirm(struct gossip_delivery_log *log, uint64_t size, uint64_t attested_s);

/* Return whether another announcement of the log may be sent now. */
bool gossip_delivery_has_room(const struct gossip_delivery *delivery,
			      const struct gossip_delivery_log *log);

/* Record an announcement for which there is room. */
void gossip_delivery_add(struct gossip_delivery *delivery, struct gossip_delivery_log *log,
			 uint64_t size, uint64_t attested_s);

#endif
