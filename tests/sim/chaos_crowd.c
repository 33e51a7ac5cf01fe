/* tests/sim/chaos_crowd.c - hosts of up to 200 members, which announce changes and then fail.
 *
 * A *crowd* is the members of one such host.  Unlike the hosted members of chaos_hosting.c, they
 * take no part in the council's decisions, and their entries are not compared with the truth.  They
 * exist to fill the nodes' requests with entries that nobody serves.
 *
 * The last crowd publishes only once, at the end of the run, on a host that then dies for good. */
#include <sys/param.h>

#include "catalog/ledger/log/back.h"
#include "tests/sim/chaos_state.h"

#define ANNOUNCING_MS_MAX 600 /* from the batches until the power fails */
#define REACH_MS          5000

static uint32_t first_member(const struct chaos *chaos, size_t crowd)
{
	size_t index = chaos->plan->node_count + chaos->plan->tenant_count;

	for (size_t i = 0; i < crowd; i++)
		index += chaos->plan->crowds[i];
	return (uint32_t)index;
}

/* Each member signs one batch, if the host has its whole log. */
static void publish(struct chaos *chaos, size_t crowd, size_t host)
{
	uint32_t first = first_member(chaos, crowd);

	for (uint32_t log = first; log < first + chaos->plan->crowds[crowd]; log++) {
		uint64_t *size = &chaos->crowd_sizes[log - first_member(chaos, 0)];
		struct catalog_log_status status;
		int r;

		if (!net_is_up(chaos->net, host))
			return;
		status = chaos_status(chaos, host, log);
		if (status.size < *size || status.size != status.target_size)
			continue;
		r = net_sign_for(chaos->net, host, log);
		if (!chaos_is_alive(chaos, host)) {
			*size = status.size + 1; /* the batch may be durable */
			return;
		}
		*size = chaos_status(chaos, host, log).size;
		chaos->result->counts[CHAOS_CROWD_BATCHES] += r == 0;
	}
	net_moved(chaos->net, host);
}

/* Lose everything that the other nodes send to the host, or stop that. */
static void deafen(struct chaos *chaos, size_t host, bool is_deaf)
{
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		net_block(chaos->net, i, host, is_deaf);
}

struct loss {
	const struct catalog_charter *charter;
	uint32_t first, end;
};

static int lose_entries(struct catalog_txn *txn, void *arg)
{
	const struct loss *loss = arg;
	int r = 0;

	for (uint32_t log = loss->first; log < loss->end && r == 0; log++)
		r = catalog_log_back_to(txn, catalog_charter_member(loss->charter, log), 0);
	return r;
}

/* The node itself returns after the faults, because the run goes on to check its own log. */
static void die(struct chaos *chaos, size_t crowd, size_t host)
{
	struct loss loss = {net_charter(chaos->net, host), first_member(chaos, crowd),
			    first_member(chaos, crowd + 1)};

	if (net_is_up(chaos->net, host))
		(void)catalog_store_write(net_store(chaos->net, host), lose_entries,
					  &loss); /* with a full disk, the entries return */
	chaos_kill(chaos, host, chaos->plan->end_ms);
}

void chaos_crowd_fault(struct chaos *chaos, const struct plan_fault *fault)
{
	size_t host = fault->node;

	if (fault->number == PLAN_CROWD_DEAF)
		deafen(chaos, host, true);
	publish(chaos, fault->other, host);
	if (fault->number == PLAN_CROWD_WELL || fault->number == PLAN_CROWD_DEAF)
		return;
	net_run(chaos->net, gossip_random_below(&chaos->random, ANNOUNCING_MS_MAX));
	if (fault->number == PLAN_CROWD_DIES) {
		die(chaos, fault->other, host);
		return;
	}
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		net_block(chaos->net, host, i, true);
	if (fault->number == PLAN_CROWD_RETURNS) /* its peers do not see the connections end */
		chaos_kill(chaos, host, fault->for_ms);
}

void chaos_crowd_end(struct chaos *chaos, const struct plan_fault *fault)
{
	if (fault->number == PLAN_CROWD_DEAF)
		deafen(chaos, fault->node, false);
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		if (fault->number == PLAN_CROWD_MUTE || fault->number == PLAN_CROWD_RETURNS)
			net_block(chaos->net, fault->node, i, false);
}

void chaos_crowd_check(struct chaos *chaos)
{
	for (uint32_t log = first_member(chaos, 0); log < first_member(chaos, PLAN_CROWDS); log++) {
		uint64_t least = UINT64_MAX, most = 0;

		for (size_t i = 0; i < chaos->plan->node_count; i++) {
			if (!chaos_is_honest(chaos, i))
				continue;
			least = MIN(least, chaos_status(chaos, i, log).size);
			most = MAX(most, chaos_status(chaos, i, log).size);
		}
		if (least != most)
			chaos_fail(chaos, "nodes hold %llu to %llu entries of hosted log %u",
				   (unsigned long long)least, (unsigned long long)most, log);
	}
}

uint64_t chaos_find_connected(struct chaos *chaos, size_t first)
{
	uint64_t nodes = UINT64_C(1) << first, before = 0;

	while (nodes != before) {
		before = nodes;
		for (size_t i = 0; i < chaos->plan->node_count; i++)
			for (size_t k = 0; k < chaos->plan->node_count && (nodes >> i & 1); k++)
				if (chaos_is_honest(chaos, k) && net_is_up(chaos->net, k) &&
				    net_is_linked(chaos->net, i, k))
					nodes |= UINT64_C(1) << k;
	}
	return nodes;
}

void chaos_crowd_finale(struct chaos *chaos)
{
	size_t host = chaos->plan->founded - 1, member = host - 1;
	uint64_t connected, before, size;

	if (chaos->plan->crowds[PLAN_CROWDS - 1] == 0)
		return;
	while (!chaos_is_honest(chaos, host))
		host--;
	while (member > 0 && (member >= host || !chaos_is_honest(chaos, member)))
		member--;
	deafen(chaos, host, true);
	publish(chaos, PLAN_CROWDS - 1, host);
	net_run(chaos->net, ANNOUNCING_MS_MAX);
	chaos_kill(chaos, host, UINT32_MAX);
	net_run(chaos->net, gossip_random_below(&chaos->random, REACH_MS));
	connected = chaos_find_connected(chaos, member);
	before = chaos_status(chaos, member, (uint32_t)member).size;
	chaos_publish(chaos, member, 1 + (unsigned)gossip_random_below(&chaos->random, 20));
	size = chaos_status(chaos, member, (uint32_t)member).size;
	if (size == before || !chaos_is_announced(chaos, member, (uint32_t)member, size))
		return;
	net_run(chaos->net, REACH_MS);
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		if ((connected >> i & 1) && chaos_status(chaos, i, (uint32_t)member).size < size &&
		    chaos_status(chaos, i, (uint32_t)member).size >= before)
			chaos_fail(chaos,
				   "after host %zu died, node %zu lacks a change of member %zu",
				   host, i, member);
	chaos->result->counts[CHAOS_FINALES]++;
}
