/* tests/sim/chaos_keys.c - the members' keys, their rotation and their theft.  Checks invariant 3.
 */
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/publish/publisher.h"
#include "gossip/confirm.h"
#include "tests/sim/chaos_state.h"
#include "tests/sim/writer.h"

struct catalog_key chaos_public_key(const struct chaos_key *key)
{
	struct catalog_key public;

	crypto_sign_ed25519_sk_to_pk(public.bytes, key->secret.bytes);
	return public;
}

struct chaos_key *chaos_key(struct chaos *chaos, const struct catalog_charter *charter,
			    size_t member)
{
	const struct catalog_member *found = catalog_charter_member(charter, (uint32_t)member);

	for (size_t i = 0; found != NULL && i < chaos->members[member].secret_count; i++) {
		struct catalog_key public = chaos_public_key(&chaos->members[member].keys[i]);

		if (memcmp(&public, &found->key, sizeof public) == 0)
			return &chaos->members[member].keys[i];
	}
	return NULL;
}

struct chaos_key *chaos_new_key(struct chaos *chaos, size_t member)
{
	size_t i = chaos->members[member].secret_count++;
	uint8_t seed[crypto_sign_SEEDBYTES] = {(uint8_t)member, 0, 2, (uint8_t)i};
	struct catalog_key public;

	CHAOS_MUST(chaos, i < CHAOS_SECRETS_MAX);
	chaos->members[member].keys[i].is_kept = (member + i) % 2 == 0;
	crypto_sign_seed_keypair(public.bytes, chaos->members[member].keys[i].secret.bytes, seed);
	return &chaos->members[member].keys[i];
}

struct chaos_key *chaos_start_rotation(struct chaos *chaos, size_t node, uint64_t *ret_cut_off)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	struct chaos_member *member = &chaos->members[node];
	const struct chaos_key *current = chaos_key(chaos, charter, node);
	struct chaos_key *next = &member->keys[member->secret_count - 1];
	struct gossip_confirm confirm;
	struct catalog_key public;
	int r = 0;

	/* The command waits for the end of a recovery. */
	gossip_confirm_look(net_gossip(chaos->net, node), &confirm);
	if (confirm.is_recovering && !confirm.is_confirmed)
		return NULL;
	/* Like the command, propose a waiting key again. */
	if (next->previous != current || next->was_adopted)
		next = chaos_new_key(chaos, node);
	next->previous = current;
	public = chaos_public_key(next);
	if (chaos->plan->omission != PLAN_OMIT_RECORD)
		r = catalog_rotation_begin(net_store(chaos->net, node), charter, (uint32_t)node,
					   &public, ret_cut_off);
	return chaos_is_alive(chaos, node) && r == 0 ? next : NULL;
}

/* Invariant 3, before the first batch with a key. */
static void check_rotation(struct chaos *chaos, uint32_t log, const struct chaos_key *key)
{
	const struct catalog_charter *charter = net_charter(chaos->net, log);
	const struct chaos_key *old = key->previous;
	struct catalog_charter_line line;

	CHAOS_MUST(chaos, catalog_charter_line(charter, log, CATALOG_CHARTER_NEWEST, &line) == 0);
	if (!key->is_stolen && truth_has_stolen_entry(chaos->truth, log, charter, line.size))
		chaos_fail(chaos, "invariant 3: the rotation of node %u kept a thief's entries",
			   log);
	if (old == NULL || old->is_stolen || key->is_stolen || old->acknowledged <= line.size)
		return;
	if (truth_contains(chaos->truth, log, charter, old->acknowledged, &old->acknowledged_root))
		chaos->result->counts[CHAOS_KEPT_ROTATIONS]++;
	else if (key->is_record_lost)
		chaos->result->counts[CHAOS_LOST_RECORDS]++;
	else
		chaos_fail(chaos, "invariant 3: the rotation of node %u lost entries %llu to %llu",
			   log, (unsigned long long)line.size,
			   (unsigned long long)old->acknowledged);
}

static bool sign_kept_entries(struct chaos *chaos, size_t node)
{
	struct catalog_publisher *publisher = NULL;
	int r = catalog_publisher_new(net_store(chaos->net, node), net_charter(chaos->net, node),
				      (uint32_t)node, net_secret(chaos->net, node), &publisher);

	if (r == 0)
		r = catalog_publisher_finish_rotation(publisher, net_clock_s(chaos->net, node),
						      net_salt(chaos->net));
	catalog_publisher_free(publisher);
	return chaos_committed(chaos, node, r);
}

bool chaos_finish_rotation(struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	struct chaos_key *key = chaos_key(chaos, charter, node);
	struct catalog_txn *txn = chaos_read(chaos, node);
	int r = catalog_rotation_is_unsigned(txn, catalog_charter_member(charter, (uint32_t)node));

	catalog_store_end(txn);
	CHAOS_MUST(chaos, r >= 0);
	if (r == 1 && !sign_kept_entries(chaos, node))
		return false;
	if (!key->was_checked)
		check_rotation(chaos, (uint32_t)node, key);
	key->was_checked = true;
	return true;
}

void chaos_steal(struct chaos *chaos, const struct plan_fault *fault)
{
	struct writer_batch batch = {.node = fault->other,
				     .member = (uint32_t)fault->node,
				     .count = (unsigned)fault->number,
				     .may_erase = chaos->plan->has_holes,
				     .only_erases = fault->kind == PLAN_ROB};
	struct chaos_key *key;
	int r;

	if (batch.node == batch.member || !net_is_up(chaos->net, batch.node))
		return;
	key = chaos_key(chaos, net_charter(chaos->net, batch.node), batch.member);
	batch.secret = &key->secret;
	r = writer_publish(chaos->net, &batch, &chaos->random);
	chaos_trace(chaos, batch.node, "uses the key of node %u (%d)", batch.member, r);
	if (!chaos_is_alive(chaos, batch.node)) {
		key->is_stolen = true;
		chaos->members[batch.node].forgery = fault;
	} else if (r == 0) {
		key->is_stolen = true;
		chaos->result->counts[CHAOS_THEFTS]++;
		chaos_learn(chaos, batch.node, batch.member);
		chaos_check_node(chaos, batch.node);
		net_moved(chaos->net, batch.node);
	}
}
