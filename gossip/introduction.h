/* gossip/introduction.h - lets a node with the member key connect before its node key is known.
 *
 * A node key is normally authorised by the charter or by the member's log.  A member without an
 * authorised node cannot use the log for that: it needs a connection to fetch the log before it may
 * sign.  Its node therefore sends an introduction after its hello, in the handshake: the member
 * key's signature on the node key.  It authorises only that connection (docs/wire.md).
 */
#ifndef GOSSIP_INTRODUCTION_H
#define GOSSIP_INTRODUCTION_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/charter.h"
#include "gossip/node.h"

#define GOSSIP_INTRODUCTION_KIND    17 /* of the message, which only the handshake reads */
#define GOSSIP_INTRODUCTION_VALID_S ((int64_t)24 * 60 * 60) /* before and after its time */

/* An introduction whose signature has been verified. */
struct gossip_introduction {
	uint32_t member;
	struct catalog_key key; /* that signed it */
	int64_t time_s;         /* 0: there is no introduction */
};

/* Append the message that introduces node_key as a node of member.  Returns 0, -ENOMEM. */
int gossip_introduction_write(const struct catalog_charter *charter, uint32_t member,
			      const struct catalog_secret *secret,
			      const struct catalog_node_key *node_key, int64_t now_s,
			      struct catalog_buffer *buffer);

/* Verify a message from the peer that has node_key.  Returns 0, -EBADMSG if it is not an
 * introduction, -EKEYREJECTED unless a member's current key has signed it. */
int gossip_introduction_read(const struct catalog_charter *charter, struct catalog_span message,
			     const struct catalog_node_key *node_key,
			     struct gossip_introduction *ret_introduction);

/* Whether it still authorises a node of member: the time is near, the key has not been rotated, and
 * the member is in good standing. */
bool gossip_introduction_is_valid(const struct gossip_introduction *introduction,
				  const struct catalog_charter *charter, uint32_t member,
				  int64_t now_s);

/* Introduce this node on an outgoing link, if the peer may not know its key.  Call it directly
 * after gossip_node_opened().  secret is the member key, and is not kept. */
void gossip_introduction_send(struct gossip_node *node, uint64_t link_id,
			      const struct catalog_secret *secret);

#endif
