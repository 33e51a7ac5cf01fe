/* tests/sim/chaos_branches.c - follows every node's charter, and checks invariant 1. */
#include "catalog/ledger/council/charter_store.h"
#include "tests/sim/chaos_state.h"

static bool has_amendment(const struct catalog_charter *charter, uint64_t number,
			  const struct catalog_hash *hash)
{
	return number <= catalog_charter_number(charter) &&
	       catalog_hash_equal(catalog_charter_hash(charter, number), hash);
}

/* The first number at which a node's charter and the reference have rivals, or 0. */
static uint64_t divergence(const struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);

	for (uint64_t i = 1;
	     i <= catalog_charter_number(charter) && i <= catalog_charter_number(chaos->charter);
	     i++)
		if (!has_amendment(chaos->charter, i, catalog_charter_hash(charter, i)))
			return i;
	return 0;
}

bool chaos_has_diverged(const struct chaos *chaos, size_t node)
{
	return divergence(chaos, node) != 0;
}

void chaos_follow(struct chaos *chaos, size_t node)
{
	struct catalog_charter *copy;

	CHAOS_MUST(chaos, catalog_charter_new(catalog_charter_bytes(net_charter(chaos->net, node)),
					      &copy) == 0);
	catalog_charter_replace(chaos->charter, copy);
	for (uint32_t i = 0; i < chaos->plan->node_count; i++) {
		const struct catalog_member *member = catalog_charter_member(chaos->charter, i);

		chaos->members[i].is_gone =
			member != NULL && member->standing == CATALOG_STANDING_EXPELLED;
	}
}

static struct chaos_adopted *find_adopted(struct chaos *chaos, const struct catalog_hash *hash)
{
	for (size_t i = 0; i < chaos->adopted_count; i++)
		if (catalog_hash_equal(&chaos->adopted[i].hash, hash))
			return &chaos->adopted[i];
	return NULL;
}

static struct chaos_adopted *add_adopted(struct chaos *chaos, size_t node, uint64_t number)
{
	struct chaos_adopted *adopted = &chaos->adopted[chaos->adopted_count];
	struct catalog_charter *charter;

	for (size_t i = 0; i < chaos->adopted_count && !chaos->plan->uses_files; i++)
		if (chaos->adopted[i].number == number)
			chaos_fail(chaos,
				   "invariant 1: motions gave node %zu a rival of amendment %llu",
				   node, (unsigned long long)number);
	CHAOS_MUST(chaos, ++chaos->adopted_count < CHAOS_AMENDMENTS_MAX);
	CHAOS_MUST(chaos,
		   catalog_charter_as_of(net_charter(chaos->net, node), number, &charter) == 0);
	adopted->number = number;
	adopted->hash = *catalog_charter_head(charter);
	adopted->threshold = (int)catalog_charter_council(charter)->threshold;
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		adopted->seats |= (uint64_t)chaos_has_seat(charter, i) << i;
	catalog_charter_free(charter);
	return adopted;
}

/* The second guarantee: 2t - n > f, and more than n - t honest seats have the amendment. */
static bool is_final(const struct chaos *chaos, const struct chaos_adopted *adopted)
{
	int n = __builtin_popcountll(adopted->seats), t = adopted->threshold;
	int f = __builtin_popcountll(adopted->seats & chaos->faulty);

	return 2 * t - n > f &&
	       __builtin_popcountll(adopted->seats & adopted->holders & ~chaos->faulty) > n - t;
}

/* A node has left its branch, starting at this number. */
static void discard(struct chaos *chaos, size_t node, uint64_t first)
{
	struct chaos_member *member = &chaos->members[node];
	bool is_bound = !member->is_behind;

	chaos->result->counts[CHAOS_DISCARDS]++;
	chaos->faulty |= (uint64_t)member->is_behind << node;
	for (uint64_t i = first; i <= member->branch_number; i++) {
		struct chaos_adopted *adopted = find_adopted(chaos, &member->branch[i]);

		if (is_bound && (i < member->branch_number || is_final(chaos, adopted)))
			chaos_fail(chaos,
				   "invariant 1: node %zu has discarded the final amendment %llu",
				   node, (unsigned long long)i);
		adopted->holders &= ~((uint64_t)1 << node);
	}
}

static void track_branch(struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	struct chaos_member *member = &chaos->members[node];
	uint64_t number = catalog_charter_number(charter), next = 1;

	while (next <= member->branch_number && has_amendment(charter, next, &member->branch[next]))
		next++;
	if (next <= member->branch_number) {
		if (member->is_behind && next > number)
			return;
		discard(chaos, node, next);
	}
	for (; next <= number; next++) {
		struct chaos_adopted *adopted =
			find_adopted(chaos, catalog_charter_hash(charter, next));

		if (adopted == NULL)
			adopted = add_adopted(chaos, node, next);
		adopted->holders |= (uint64_t)1 << node;
		member->branch[next] = adopted->hash;
	}
	member->branch_number = number;
	member->is_behind = false;
}

/* The reference is the branch of node 0, which is never expelled and can reach all nodes. */
static bool leads(const struct chaos *chaos, size_t node)
{
	if (chaos->has_ended || chaos_has_diverged(chaos, node))
		return node == 0;
	return catalog_charter_number(net_charter(chaos->net, node)) >
	       catalog_charter_number(chaos->charter);
}

void chaos_observe(struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	struct chaos_member *member = &chaos->members[node];
	struct chaos_key *key = chaos_key(chaos, charter, node);

	member->must_adopt = true;
	track_branch(chaos, node);
	chaos_observe_tenants(chaos, node);
	if (catalog_hash_equal(&member->head, catalog_charter_head(charter)))
		return;
	member->head = *catalog_charter_head(charter);
	chaos_trace(chaos, node, "has amendment %llu, %02x%02x",
		    (unsigned long long)catalog_charter_number(charter), member->head.bytes[0],
		    member->head.bytes[1]);
	if (key != NULL) {
		key->was_adopted = true;
		*net_secret(chaos->net, node) = key->secret;
	} else {
		member->was_dropped = true;
	}
	/* After a cut-off, a node may have to fetch its own log again. */
	if (chaos_status(chaos, node, (uint32_t)node).size <
	    truth_size(chaos->truth, (uint32_t)node, charter))
		member->is_recovering = true;
	if (leads(chaos, node))
		chaos_follow(chaos, node);
}

bool chaos_amended(struct chaos *chaos, size_t node)
{
	if (!chaos_is_alive(chaos, node))
		return false;
	chaos_observe(chaos, node);
	chaos_check_node(chaos, node);
	net_drain(chaos->net, node);
	return true;
}

void chaos_replace(struct chaos *chaos, size_t node)
{
	struct catalog_span all = catalog_charter_bytes(chaos->charter);
	struct catalog_span branch =
		catalog_charter_amendment(chaos->charter, divergence(chaos, node));

	branch.len = (size_t)(all.bytes + all.len - branch.bytes);
	chaos_trace(chaos, node, "submits with --replace");
	chaos->result->counts[CHAOS_REPLACEMENTS]++;
	chaos->members[node].is_behind = true;
	CHAOS_MUST(chaos,
		   catalog_charter_store_replace(net_store(chaos->net, node),
						 net_charter(chaos->net, node), branch, NULL) == 0);
	CHAOS_MUST(chaos, chaos_amended(chaos, node));
}

void chaos_check_final_charter(struct chaos *chaos)
{
	for (size_t i = 0; i < chaos->adopted_count && !chaos->plan->uses_files; i++)
		if (!has_amendment(chaos->charter, chaos->adopted[i].number,
				   &chaos->adopted[i].hash))
			chaos_fail(chaos, "invariant 1: amendment %llu is not in the final charter",
				   (unsigned long long)chaos->adopted[i].number);
}
