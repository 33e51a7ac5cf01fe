/* tests/sim/net.h - a federation in simulated time: real gossip/ and catalog/ code, a network with
 * delays, nodes behind NAT, nodes that vanish, all from one seed.
 *
 * In a smooth federation jobs take no time, nobody searches, and all nodes share one charter; what
 * takes time is the network.  In a rough one each node has a charter, a disk and clocks of its own,
 * jobs take time, and all that is below under "faults" can happen to it.
 *
 * Stores are made in $TMPDIR, else in /dev/shm where there is one: what is simulated is not the
 * disk's speed.
 */
#ifndef TESTS_SIM_NET_H
#define TESTS_SIM_NET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/log.h"
#include "gossip/node.h"
#include "gossip/pull.h"

struct net;

/* For who looks on.  Each may be NULL. */
struct net_watch {
	void *arg;
	/* What is said from now on this node says. */
	void (*speaks)(void *arg, size_t node);
	/* A node has run a job and not heard of it yet. */
	void (*ran)(void *arg, size_t node, struct gossip_job *job);
	void (*noticed)(void *arg, size_t node, const char *text);
	/* A node closed a link with a peer. */
	void (*closed)(void *arg, size_t node, size_t peer, const char *reason);
};

struct net_options {
	uint64_t seed;
	size_t node_count;
	unsigned nat_percent; /* of the nodes, which cannot be dialled */
	size_t hub_count; /* if not 0: only so many nodes, the first, have an address */
	size_t incoming_links; /* of each node (0: the default) */
	bool is_rough;
	bool is_plain; /* the nodes use no dictionary, so nothing is pushed */
	size_t founded; /* members at first (0: all), whose nodes start at once */
	size_t extra_seats; /* the last founding members join the council; a majority decides */
	size_t tenant_count; /* members without a node, numbered from `founded` */
	size_t crowd_count;  /* further ones, numbered from node_count + tenant_count */
	size_t leaf;         /* that node is one (0: none is) */
	bool (*is_host)(struct catalog_store *store); /* at a start; NULL: if there are tenants */
	bool has_mirror;     /* the last node is a mirror of the first, and not a member */
	struct net_watch watch;
};

/* Make a federation of node_count members, a node each; the first is its council.  Ends the program
 * if it cannot. */
struct net *net_new(const struct net_options *options);
void net_free(struct net *net);

/* Let so much time pass. */
void net_run(struct net *net, uint64_t ms);
uint64_t net_now_ms(const struct net *net);

/* A new random salt for an entry, valid until the next call.  A constant would give all entries
 * the same lineage, and so hide a signer that does not copy it. */
const uint8_t *net_salt(struct net *net);

/* Publish a listing of the node's own, or many in one batch.  Returns how many entries its log has then.
 */
uint64_t net_publish(struct net *net, size_t node);
uint64_t net_publish_many(struct net *net, size_t node, unsigned count);

/* Sign a batch of one entry for a member without a node, at a host that has its whole log.  Call
 * net_moved() afterwards.  Returns what the publisher did. */
int net_sign_for(struct net *net, size_t host, uint32_t member);

/* A node's store has moved, by its publisher say: tell its gossip. */
void net_published(struct net *net, size_t node);

/* Likewise, if any log has moved. */
void net_moved(struct net *net, size_t node);

/* Let a node do all that it has to do, for example after its charter was amended. */
void net_drain(struct net *net, size_t node);

/* --- faults ----------------------------------------------------------------------------------- */

/* A node is gone, without a word; its links break when something is sent.  And it is back. */
void net_kill(struct net *net, size_t node);

/* It begins with the charter of the founding, or with the amendments of another, and what its store
 * knows more. */
void net_start(struct net *net, size_t node, struct catalog_span charter);

/* Nodes below `first` and the others cannot reach each other (or can again). */
void net_part(struct net *net, size_t first, bool is_parted);

/* From now on so many of the requests for a chunk are never answered. */
void net_deafen(struct net *net, unsigned percent);

/* From now on so many of the requests for a chunk are refused, as by a node that is busy. */
void net_refuse(struct net *net, unsigned percent);

/* From now on jobs wait for so long at most, and then run for so long, as on a busy machine. */
void net_busy(struct net *net, uint64_t job_ms_max);

/* Likewise for one node of a rough or busy federation, in addition. */
void net_lag(struct net *net, size_t node, uint64_t job_ms_max);

/* What a node sends passes a line of so many bytes a second (0: of any). */
void net_thin(struct net *net, size_t node, uint64_t bytes_s);

/* Nothing that a node sends from now on arrives until so much time has passed. */
void net_stall(struct net *net, size_t node, uint64_t ms);

/* Of a rough federation: the power of a node goes at the write after so many more; it is down then,
 * as if it were killed. */
void net_crash(struct net *net, size_t node, unsigned long writes);

/* Of a node that is down: its store is kept as a backup, the backup is put back, or the store is
 * lost.  There must be a backup. */
void net_keep(struct net *net, size_t node);
bool net_has_kept(const struct net *net, size_t node);
void net_restore(struct net *net, size_t node);
void net_wipe(struct net *net, size_t node);

/* The operator of a node that is up ends its recovery, as a forced signature does. */
void net_override(struct net *net, size_t node);

void net_fill(struct net *net, size_t node, bool is_full);       /* its disk */
void net_set_clock(struct net *net, size_t node, int64_t off_s); /* its time of day */

/* Advance the time of day on all nodes, as if nothing had happened for so long. */
void net_age(struct net *net, int64_t by_s);

/* What one node sends to another is lost. */
void net_block(struct net *net, size_t from, size_t to, bool is_blocked);

/* From now on one node cannot open connections to another.  Connections that the other opens still
 * carry data both ways. */
void net_firewall(struct net *net, size_t from, size_t to);

/* Whether neither NAT nor a firewall keeps one node from opening a connection to another. */
bool net_may_dial(const struct net *net, size_t from, size_t to);

/* Connections to it are made, and nothing is ever answered. */
void net_mute(struct net *net, size_t node, bool is_mute);

/* So many of the packets are late, some of them very. */
void net_slow(struct net *net, unsigned percent);

/* In so many thousandths of the packets a bit is changed on its way. */
void net_garble(struct net *net, unsigned thousandths);

/* So many of the connections arrive twice, what is said on them, too. */
void net_double(struct net *net, unsigned percent);

/* Connections of a node end: each, or some, or so that the other side does not hear of it. */
enum net_cut { NET_CUT_ALL, NET_CUT_SOME, NET_CUT_HALF };
void net_cut(struct net *net, size_t node, enum net_cut cut);

/* --- looking ---------------------------------------------------------------------------------- */

bool net_is_up(const struct net *net, size_t node);
bool net_has_started(const struct net *net, size_t node);      /* ever */
struct catalog_store *net_store(struct net *net, size_t node); /* NULL while it is down */
struct catalog_charter *net_charter(const struct net *net, size_t node);
struct gossip_node *net_gossip(struct net *net, size_t node);
int64_t net_clock_s(const struct net *net, size_t node);
bool net_has_failed(const struct net *net,
		    size_t node); /* its power went, and it is not down yet */

/* The secret of a node's member, and another from now on; the member, for who admits it. */
struct catalog_secret *net_secret(struct net *net, size_t node);
void net_member(const struct net *net, size_t node, struct catalog_member *ret_member);

/* The secret of a member without a node. */
void net_tenant_secret(uint32_t member, struct catalog_secret *ret_secret);

/* When a node came to hold so many entries of a log; UINT64_MAX: not yet. */
uint64_t net_held_ms(const struct net *net, size_t node, uint32_t log, uint64_t size);

/* What a node that is up reports of a log's missing entries. */
enum gossip_pull_supply net_supply(const struct net *net, size_t node, uint32_t log);

/* Whether a node that is up has a link with another. */
bool net_is_linked(struct net *net, size_t node, size_t other);

/* Whether all nodes that are up hold the same. */
bool net_is_equal(const struct net *net);

/* What all nodes that are up have done together. */
struct net_totals {
	uint64_t bytes;     /* on the network */
	uint64_t heads;     /* checkpoints received */
	uint64_t entries;   /* sent in chunks */
	uint64_t committed; /* entries of others that were taken */
};
struct net_totals net_totals(const struct net *net);

/* A hash over every event that happened: two runs of one seed have the same. */
uint64_t net_trace(const struct net *net);

#endif
