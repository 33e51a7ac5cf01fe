/* tests/gossip/amending.h - amend the charter of a world (world.h), whose council is node 0's key.
 */
#ifndef TESTS_GOSSIP_AMENDING_H
#define TESTS_GOSSIP_AMENDING_H

#include "catalog/ledger/charter/amendment.h"
#include "tests/gossip/world_state.h"

/* Write the amendment of one change that follows what a node holds.  ret_hash may be NULL. */
static inline void write_amendment(struct world *world, size_t node,
				   const struct catalog_change *change, int64_t time_s,
				   struct catalog_buffer *amendment, struct catalog_hash *ret_hash)
{
	const struct catalog_charter *charter = world_charter_of(world, node);
	struct catalog_buffer changes = {0}, body = {0};
	struct catalog_signature signature;
	struct catalog_hash hash;

	must(catalog_change_encode(change, &changes) == 0 &&
		     catalog_amendment_write(catalog_charter_number(charter) + 1,
					     catalog_charter_head(charter), time_s,
					     catalog_buffer_span(&changes), 1, &body) == 0,
	     "write an amendment");
	catalog_hash_of(body.bytes, body.len, &hash);
	catalog_amendment_sign(&hash, world_secret(world, 0), &signature);
	amendment->len = 0;
	must(catalog_amendment_encode(catalog_buffer_span(&body), &signature, 1, amendment) == 0,
	     "sign it");
	if (ret_hash != NULL)
		*ret_hash = hash;
	catalog_buffer_close(&changes);
	catalog_buffer_close(&body);
}

/* Likewise, of the one that admits another node's member. */
static inline void write_admission(struct world *world, size_t node, size_t newcomer,
				   struct catalog_buffer *amendment)
{
	static struct catalog_change change = {.verb = CATALOG_CHANGE_ADMIT}; /* large */

	world_member(world, newcomer, &change.as.admit);
	write_amendment(world, node, &change, 1, amendment, NULL);
}

#endif
