/* tests/sim/sim_nat.c - federations in which more members are behind NAT than the reachable nodes
 * have slots.
 *
 * Usage: sim_nat [MEMBERS], the number behind NAT in the large case.  SIM_SEED=n replays a seed. */
#include <stdio.h>
#include <stdlib.h>

#include "gossip/confirm.h"
#include "gossip/rotate.h"
#include "tests/sim/net.h"

#define MINUTE_MS  60000ull
#define PUBLISHERS 4

static int failures;

static void check(const char *what, uint64_t figure, uint64_t limit)
{
	printf("  %-60s %6llu  (at most %llu)%s\n", what, (unsigned long long)figure,
	       (unsigned long long)limit, figure <= limit ? "" : "  NO");
	failures += figure > limit;
}

static struct net *start(const struct net_options *options)
{
	printf("%zu nodes behind NAT, %zu reachable:\n", options->node_count - options->hub_count,
	       options->hub_count);
	return net_new(options);
}

static uint64_t count_rotations(struct net *net, size_t hubs)
{
	uint64_t count = 0;

	for (size_t i = 0; i < hubs; i++) {
		struct gossip_totals totals;

		gossip_node_totals(net_gossip(net, i), &totals);
		count += totals.links_rotated;
	}
	return count;
}

static bool is_connected(struct net *net, size_t node, size_t hubs)
{
	for (size_t hub = 0; hub < hubs; hub++)
		if (hub != node && net_is_linked(net, node, hub))
			return true;
	return false;
}

static bool are_all_confirmed(struct net *net, size_t nodes)
{
	for (size_t i = 0; i < nodes; i++) {
		struct gossip_confirm confirm;

		gossip_confirm_look(net_gossip(net, i), &confirm);
		if (!confirm.is_confirmed)
			return false;
	}
	return true;
}

/* Every member may sign, receives the catalogue and gets its own listing to everybody. */
static void serve_all(const struct net_options *options, uint64_t limit_s)
{
	size_t nodes = options->node_count, hubs = options->hub_count, published = 0;
	struct net *net = start(options);
	uint64_t seconds = 0, apart = 0, rotations;

	for (; seconds <= limit_s && !are_all_confirmed(net, nodes); seconds++)
		net_run(net, 1000);
	check("seconds until every member may sign", seconds, limit_s);
	for (size_t i = nodes - 1; i >= hubs && published < PUBLISHERS; i--)
		if (!is_connected(net, i, hubs))
			published += net_publish(net, i) > 0;
	check("publishers that are missing", PUBLISHERS - published, 0);
	rotations = count_rotations(net, hubs);
	for (seconds = 0; seconds <= limit_s && !net_is_equal(net); seconds++) {
		net_run(net, 1000);
		for (size_t hub = 0; hub < hubs && hubs > 1; hub++)
			apart += !is_connected(net, hub, hubs);
	}
	check("seconds until all hold what disconnected members published", seconds, limit_s);
	check("seconds in which a reachable node was cut off", apart, 0);
	/* A node takes one turn at a time. */
	check("rotations meanwhile", count_rotations(net, hubs) - rotations,
	      (nodes - hubs) * (1 + seconds * 1000 / GOSSIP_ROTATE_REST_MS));
	net_free(net);
}

/* There are far too few slots. */
static void overload(uint64_t seed)
{
	enum { NODES = 25, SLOTS = 2 };
	struct net *net = start(&(struct net_options){
		.seed = seed, .node_count = NODES, .hub_count = 1, .incoming_links = SLOTS});
	uint64_t served_ms[NODES] = {0}, longest_ms = 0;

	while (net_now_ms(net) < 30 * MINUTE_MS) {
		net_run(net, 2000);
		for (size_t i = 1; i < NODES; i++) {
			if (net_is_linked(net, 0, i))
				served_ms[i] = net_now_ms(net);
			if (net_now_ms(net) - served_ms[i] > longest_ms)
				longest_ms = net_now_ms(net) - served_ms[i];
		}
	}
	check("minutes of the longest wait for one of 2 slots", longest_ms / MINUTE_MS, 10);
	net_free(net);
}

/* An upload that takes longer than the shortest turn is not interrupted by those who wait. */
static void finish_transfer(uint64_t seed)
{
	struct net *net = start(&(struct net_options){
		.seed = seed, .node_count = 3, .hub_count = 1, .incoming_links = 1});
	uint64_t size, seconds = 0, gaps = 0;
	size_t sender;

	while (!net_is_linked(net, 0, 1) && !net_is_linked(net, 0, 2))
		net_run(net, 100);
	sender = net_is_linked(net, 0, 1) ? 1 : 2;
	net_thin(net, sender, 1000);
	size = net_publish_many(net, sender, 200);
	for (; seconds < 300 && net_held_ms(net, 0, (uint32_t)sender, size) == UINT64_MAX;
	     seconds++) {
		gaps += !net_is_linked(net, 0, sender);
		net_run(net, 1000);
	}
	check("uploads too short to outlast a turn", seconds * 1000 < 2ull * GOSSIP_ROTATE_TURN_MS,
	      0);
	check("seconds in which the upload was interrupted", gaps, 0);
	net_run(net, 7 * MINUTE_MS);
	check("nodes that lack it afterwards", !net_is_equal(net), 0);
	net_free(net);
}

int main(int argc, char **argv)
{
	const char *given = getenv("SIM_SEED");
	uint64_t seed = given != NULL ? strtoull(given, NULL, 10) : 20261226;
	size_t members = argc > 1 ? strtoul(argv[1], NULL, 10) : 200;

	(void)setvbuf(stdout, NULL, _IOLBF, 0); /* only for the reader's convenience */
	printf("SIM_SEED=%llu\n", (unsigned long long)seed);
	finish_transfer(seed);
	overload(seed);
	serve_all(&(struct net_options){.seed = seed, .node_count = members + 3, .hub_count = 3},
		  300);
	return failures == 0 ? 0 : 1;
}
