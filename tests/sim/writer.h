/* tests/sim/writer.h - a member's publisher: puts, changes and withdraws listings at random.
 */
#ifndef TESTS_SIM_WRITER_H
#define TESTS_SIM_WRITER_H

#include "catalog/ledger/council/seat.h"
#include "catalog/ledger/publish/publisher.h"
#include "gossip/random.h"
#include "tests/sim/net.h"

#define WRITER_IDS 40 /* of a member's listings, so that most change now and then */

struct writer_batch {
	size_t node;
	uint32_t member;
	const struct catalog_secret *secret; /* the member's */
	unsigned count;                      /* of changes, at most WRITER_IDS */
	bool may_erase;
	bool only_erases; /* so many of the listings that exist */
};

/* Publish a batch at a node, which is up and may sign.  Returns 0 when it is durable, or what the
 * publisher said: then nothing of it is, or, if the node's power went, perhaps all. */
int writer_publish(struct net *net, const struct writer_batch *batch, struct gossip_random *random);

/* Only add the batch's changes to a publisher, from listing `first` on.  Returns its result. */
int writer_add(struct catalog_publisher *publisher, const struct writer_batch *batch, unsigned first,
	       int64_t now_s, struct gossip_random *random);

/* Commit motions, votes or a ballot to the node's own log.  Returns likewise. */
int writer_append(struct net *net, size_t node, const struct catalog_seat_batch *batch,
		  struct gossip_random *random);

/* The member signs a state entry whose view root is not that of what is current.  Returns
 * likewise. */
int writer_falsify(struct net *net, const struct writer_batch *batch, struct gossip_random *random);

#endif
