/* tests/sim/sim_burst.c - stalled connections and bursts of changes.  Nobody may be banned.
 *
 * Usage: sim_burst [MEMBERS]
 *        sim_burst --report NODES [CHANGES]
 *
 * The first form tests a host of so many members (200) and its peer.  The second prints the delay
 * and the traffic of one member's burst, and then lets all members make CHANGES changes at once.
 * SIM_SEED=n sets the seed. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gossip/score.h"
#include "tests/sim/net.h"
#include "tests/sim/writer.h"

#define HOST      0
#define PEER      1
#define NODES     2
#define ONE_BURST 26
#define PAUSE_MS  200 /* between the changes of a script */
#define MINUTE_MS ((uint64_t)60 * 1000)
#define END_MS    (30 * MINUTE_MS)

static unsigned closes;

static void must(bool holds, const char *what)
{
	if (holds)
		return;
	printf("failed: %s\n", what);
	exit(1);
}

static void on_closed(void *arg, size_t node, size_t peer, const char *reason)
{
	(void)arg;
	printf("node %zu closed its connection to node %zu: %s\n", node, peer, reason);
	closes++;
}

/* Returns the time until all nodes are equal. */
static uint64_t settle(struct net *net, size_t nodes)
{
	uint64_t start_ms = net_now_ms(net);
	struct gossip_score_entry ban;

	do {
		net_run(net, 50);
		must(net_now_ms(net) < start_ms + END_MS, "the nodes become equal");
	} while (!net_is_equal(net));
	for (size_t i = 0; i < nodes; i++)
		must(gossip_score_look(net_gossip(net, i), net_now_ms(net), &ban, 1) == 0,
		     "nobody is banned");
	return net_now_ms(net) - start_ms;
}

/* --- a host ----------------------------------------------------------------------------------- */

/* A random change may change nothing, so this signs at most one checkpoint for each member. */
static void publish_hosted(struct net *net, uint32_t members, struct gossip_random *random)
{
	for (uint32_t member = NODES; member < NODES + members; member++) {
		struct catalog_secret secret;
		struct writer_batch batch = {
			.node = HOST, .member = member, .secret = &secret, .count = 1};

		net_tenant_secret(member, &secret);
		must(writer_publish(net, &batch, random) == 0, "publish");
	}
	net_moved(net, HOST);
}

static void test_host(uint64_t seed, uint32_t members)
{
	static const uint64_t stalls_ms[] = {5000, 40000};
	struct net *net = net_new(&(struct net_options){.seed = seed,
							.node_count = NODES,
							.tenant_count = members,
							.watch.closed = on_closed});
	struct gossip_random random = {seed};

	net_run(net, MINUTE_MS);
	closes = 0; /* of duplicate connections */
	for (size_t i = 0; i < NODES * sizeof stalls_ms / sizeof *stalls_ms; i++) {
		uint64_t heads = net_totals(net).heads;

		net_stall(net, i % NODES, stalls_ms[i / NODES]);
		(void)net_publish(net, PEER); /* both vectors change, so the nodes compare them */
		publish_hosted(net, members, &random);
		settle(net, NODES);
		net_run(net, MINUTE_MS);
		must(net_totals(net).heads - heads <= members + 1, "a stall causes no repetition");
	}
	net_stall(net, HOST, stalls_ms[0]);
	for (unsigned round = 0; round < 4; round++) {
		publish_hosted(net, members, &random);
		net_run(net, PAUSE_MS);
	}
	must(settle(net, NODES) < MINUTE_MS,
	     "a stalled burst of all members arrives within a minute");
	must(closes == 0, "the connection stays open");
	net_busy(net, MINUTE_MS / 2);
	for (unsigned round = 0; round < 4; round++) {
		publish_hosted(net, members, &random);
		net_run(net, MINUTE_MS / 4);
	}
	net_busy(net, 0);
	settle(net, NODES);
	net_free(net);
}

/* --- a federation ----------------------------------------------------------------------------- */

static void report_burst(struct net *net, size_t nodes, size_t members, unsigned long changes)
{
	struct net_totals before = net_totals(net), after;
	uint64_t delay_ms;

	for (unsigned long change = 0; change < changes; change++) {
		net_run(net, PAUSE_MS);
		for (size_t node = 0; node < members; node++)
			(void)net_publish(net, node); /* the size is not needed */
	}
	delay_ms = settle(net, nodes);
	after = net_totals(net);
	printf("%zu nodes, %lu changes by each of %zu: the last is everywhere after %.2f s; each "
	       "node receives %.0f kB and %.0f checkpoints\n",
	       nodes, changes, members, (double)delay_ms / 1000,
	       (double)(after.bytes - before.bytes) / (double)nodes / 1000,
	       (double)(after.heads - before.heads) / (double)nodes);
}

static void report(uint64_t seed, size_t nodes, unsigned long changes)
{
	struct net *net = net_new(
		&(struct net_options){.seed = seed, .node_count = nodes, .nat_percent = 60});

	net_run(net, 2 * MINUTE_MS);
	report_burst(net, nodes, 1, ONE_BURST);
	if (changes > 0) {
		net_run(net, MINUTE_MS);
		report_burst(net, nodes, nodes, changes);
	}
	net_free(net);
}

int main(int argc, char **argv)
{
	const char *given = getenv("SIM_SEED");
	uint64_t seed = given != NULL ? strtoull(given, NULL, 10) : 1;

	(void)setvbuf(stdout, NULL, _IOLBF, 0); /* a report takes a while */
	printf("SIM_SEED=%llu\n", (unsigned long long)seed);
	if (argc > 2 && strcmp(argv[1], "--report") == 0)
		report(seed, strtoul(argv[2], NULL, 10), argc > 3 ? strtoul(argv[3], NULL, 10) : 0);
	else
		test_host(seed, argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : 200);
	return 0;
}
