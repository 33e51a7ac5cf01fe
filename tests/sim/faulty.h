/* tests/sim/faulty.h - a simulated federation whose last nodes are faulty, and measurements of its
 * honest nodes.  There is one federation at a time, because the linker's wrappers need it. */
#ifndef TESTS_SIM_FAULTY_H
#define TESTS_SIM_FAULTY_H

#include "catalog/ledger/publish/publisher.h"
#include "gossip/random.h"
#include "gossip/state.h"
#include "tests/sim/net.h"

#define SECOND UINT64_C(1000)
#define MINUTE (60 * SECOND)

struct faulty {
	struct net *net;
	size_t node_count, honest_count;
	size_t speaker; /* the node whose code is running */
	/* Changes a job that a faulty node has run; NULL while these nodes behave well. */
	void (*tamper)(size_t node, struct gossip_job *job);
	/* Likewise for the honest nodes, to interrupt a transfer or to watch it. */
	void (*accident)(size_t node, struct gossip_job *job);
	struct gossip_random random; /* for the scenario's own choices */
	unsigned jobs, commits;      /* of honest nodes, since the start */
	unsigned discards;           /* whole logs that honest nodes have dropped */
	unsigned bans;               /* of faulty nodes, by honest ones */
	unsigned honest_bans;        /* of honest nodes, by honest ones */
};

extern struct faulty faulty;

/* Start a federation in which every node has published ten listings.  The
 * seed is printed, and SIM_SEED replaces it. */
void faulty_start(struct net_options options, size_t faulty_count);
void faulty_end(void);

/* A random number below the limit, from the federation's seed. */
uint64_t faulty_below(uint64_t limit);

/* Start a node, after killing it if it is up. */
void faulty_restart(size_t node);

/* Forbid or allow new connections between two nodes. */
void faulty_separate(size_t a, size_t b, bool is_separated);

/* Run until two nodes are connected. */
void faulty_await_link(size_t a, size_t b);

/* From now on, a node connects only with faulty nodes.  Runs until it has met the first. */
void faulty_isolate(size_t node);

struct catalog_log_status faulty_status(size_t node, size_t log);

/* A host signs one batch for each of its first `count` hosted members. */
void faulty_publish_hosted(size_t host, size_t count);

/* A publisher of a node's own log; and its commit, which frees it. */
struct catalog_publisher *faulty_publisher(size_t node);
void faulty_commit(size_t node, struct catalog_publisher *publisher);

/* Erase one of the listings of net_publish_many(). */
void faulty_erase(size_t node, struct catalog_publisher *publisher, unsigned number);

/* A node claims on one connection, or on all, to have a log up to this size.  No peer is told that
 * of its own log. */
void faulty_claim_to(struct gossip_link *link, uint32_t log, uint64_t size);
void faulty_claim(size_t node, uint32_t log, uint64_t size);

/* Run until all honest nodes that are up have a node's whole log, for at most ten minutes.  `tick`
 * is called every 100 ms, unless it is NULL.  Returns the time. */
uint64_t faulty_spread_ms(size_t node, void (*tick)(void));

#endif
