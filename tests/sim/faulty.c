#include "tests/sim/faulty.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/sim/net_state.h"

#define STEP_MS 100

struct faulty faulty;

static void on_speaks(void *arg, size_t node)
{
	(void)arg; /* there is none */
	faulty.speaker = node;
}

static void on_ran(void *arg, size_t node, struct gossip_job *job)
{
	(void)arg; /* there is none */
	faulty.speaker = node;
	if (node < faulty.honest_count) {
		faulty.jobs++;
		faulty.commits += job->kind == GOSSIP_JOB_COMMIT;
		faulty.discards += job->kind == GOSSIP_JOB_BACK && job->place_count > 0 &&
				   job->places[0].status.size == 0;
		if (faulty.accident != NULL)
			faulty.accident(node, job);
	} else if (faulty.tamper != NULL) {
		faulty.tamper(node, job);
	}
}

static void on_closed(void *arg, size_t node, size_t peer, const char *reason)
{
	const struct gossip_node *gossip = net_gossip(faulty.net, node);

	(void)arg; /* there is none */
	for (size_t i = 0; i < gossip->link_count && node < faulty.honest_count; i++) {
		const struct gossip_link *link = gossip->links[i];

		if (link->state == GOSSIP_LINK_CLOSED && link->end == GOSSIP_BOOK_MISBEHAVED) {
			printf("node %zu bans node %zu: %s\n", node, peer, reason);
			++*(peer < faulty.honest_count ? &faulty.honest_bans : &faulty.bans);
		}
	}
}

void faulty_start(struct net_options options, size_t faulty_count)
{
	const char *given = getenv("SIM_SEED");

	options.seed = given != NULL ? strtoull(given, NULL, 10) : options.seed;
	options.watch = (struct net_watch){.speaks = on_speaks, .ran = on_ran, .closed = on_closed};
	printf("SIM_SEED=%" PRIu64 "\n", options.seed);
	faulty = (struct faulty){.random = {options.seed},
				 .node_count = options.node_count,
				 .honest_count = options.node_count - faulty_count};
	faulty.net = net_new(&options);
	net_busy(faulty.net, 5);
	net_run(faulty.net, MINUTE);
	for (size_t i = 0; i < options.node_count; i++)
		net_publish_many(faulty.net, i, 10);
	net_run(faulty.net, 2 * MINUTE);
	net_must(net_is_equal(faulty.net), "the nodes agree at first");
	faulty.jobs = faulty.commits = 0;
}

void faulty_end(void)
{
	faulty.tamper = faulty.accident = NULL;
	net_free(faulty.net);
	faulty.net = NULL;
}

uint64_t faulty_below(uint64_t limit)
{
	return gossip_random_below(&faulty.random, limit);
}

void faulty_restart(size_t node)
{
	if (net_is_up(faulty.net, node))
		net_kill(faulty.net, node);
	net_start(faulty.net, node, (struct catalog_span){NULL, 0});
}

void faulty_separate(size_t a, size_t b, bool is_separated)
{
	faulty.net->is_firewalled[a * faulty.node_count + b] = is_separated;
	faulty.net->is_firewalled[b * faulty.node_count + a] = is_separated;
}

void faulty_await_link(size_t a, size_t b)
{
	for (uint64_t ms = 0; !net_is_linked(faulty.net, a, b); ms += 10) {
		net_must(ms < 60 * MINUTE, "two nodes connect");
		net_run(faulty.net, 10);
	}
}

void faulty_isolate(size_t node)
{
	for (size_t i = 0; i < faulty.honest_count; i++)
		faulty_separate(node, i, true);
	net_cut(faulty.net, node, NET_CUT_ALL);
	net_run(faulty.net, SECOND);
	faulty_await_link(node, faulty.honest_count);
	net_run(faulty.net, 10 * SECOND);
}

struct catalog_log_status faulty_status(size_t node, size_t log)
{
	return net_gossip(faulty.net, node)->logs[log].status;
}

void faulty_publish_hosted(size_t host, size_t count)
{
	for (size_t i = 0; i < count; i++)
		net_must(net_sign_for(faulty.net, host, (uint32_t)(faulty.node_count + i)) == 0,
			 "publish");
	net_moved(faulty.net, host);
}

struct catalog_publisher *faulty_publisher(size_t node)
{
	struct catalog_publisher *publisher = NULL;

	net_must(catalog_publisher_new(net_store(faulty.net, node), net_charter(faulty.net, node),
				       (uint32_t)node, net_secret(faulty.net, node),
				       &publisher) == 0,
		 "make a publisher");
	return publisher;
}

void faulty_commit(size_t node, struct catalog_publisher *publisher)
{
	net_must(catalog_publisher_flush(publisher, net_clock_s(faulty.net, node),
					 net_salt(faulty.net)) == 0,
		 "publish");
	catalog_publisher_free(publisher);
	net_published(faulty.net, node);
}

void faulty_erase(size_t node, struct catalog_publisher *publisher, unsigned number)
{
	char id[32];

	snprintf(id, sizeof id, "dataset-%u", number);
	net_must(catalog_publisher_withdraw(publisher, id, CATALOG_PUBLISHER_ERASE, NULL,
					    net_clock_s(faulty.net, node),
					    net_salt(faulty.net)) == 0,
		 "erase");
}

void faulty_claim_to(struct gossip_link *link, uint32_t log, uint64_t size)
{
	struct gossip_place place = {.log = log, .target = size, .held = size};
	struct gossip_message message = {
		.kind = GOSSIP_MESSAGE_VECTOR,
		.as.vector = {.is_answer = true, .count = 1, .places = &place}};

	if (link->state == GOSSIP_LINK_GREETED && link->member != log)
		gossip_link_say(link, &message);
}

void faulty_claim(size_t node, uint32_t log, uint64_t size)
{
	struct gossip_node *gossip = net_gossip(faulty.net, node);

	faulty.speaker = node;
	for (size_t i = 0; i < gossip->link_count; i++)
		faulty_claim_to(gossip->links[i], log, size);
	net_drain(faulty.net, node);
}

static bool has_spread(size_t log)
{
	for (size_t i = 0; i < faulty.honest_count; i++)
		if (net_is_up(faulty.net, i) &&
		    faulty_status(i, log).size < faulty.net->nodes[log].held[log])
			return false;
	return true;
}

uint64_t faulty_spread_ms(size_t node, void (*tick)(void))
{
	uint64_t ms = 0;

	for (; ms < 10 * MINUTE && !has_spread(node); ms += STEP_MS) {
		net_run(faulty.net, STEP_MS);
		if (tick != NULL)
			tick();
	}
	return ms;
}
