/* tests/sim/plan.h - what goes wrong when: a schedule of faults, made from a seed, that can be cut
 * down and printed.
 */
#ifndef TESTS_SIM_PLAN_H
#define TESTS_SIM_PLAN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "gossip/random.h"

#define PLAN_DAY_S      (24 * 60 * 60)
#define PLAN_FAULTS_MAX 400
#define PLAN_TENANTS    3
#define PLAN_CROWDS     3
#define PLAN_CROWD_MAX  200
#define PLAN_NODES_MAX  64 /* sets of nodes are bit masks */

enum plan_kind {
	PLAN_PUBLISH, /* `node` publishes `number` changes */
	PLAN_FORK,    /* `node` and `other`, both malicious, publish differently in node's log */
	PLAN_FALSIFY, /* `node`, likewise, signs that another view is current than is */
	PLAN_CUT,     /* links of `node` break: `number` says how (enum net_cut) */
	PLAN_FLAP,    /* likewise again and again */
	PLAN_SLOW,    /* `number` percent of what is sent is late */
	PLAN_DOUBLE,  /* `number` percent of the connections arrive twice */
	PLAN_DEAF,    /* `number` percent of the requests are not answered */
	PLAN_BLOCK,   /* what `node` sends to `other`, and to `number` more, is lost */
	PLAN_PART,    /* nodes below `node` and the others are apart */
	PLAN_MUTE,    /* `node` accepts connections and never answers */
	PLAN_KILL,    /* `node` is killed, and starts again afterwards */
	PLAN_CRASH,   /* its power goes at its write after `number` more; likewise */
	PLAN_FULL,    /* its disk is full */
	PLAN_KEEP,    /* its store is kept as a backup */
	PLAN_RESTORE, /* the backup is put back */
	PLAN_WIPE,    /* its store is lost */
	PLAN_PRUNE,   /* it drops what was superseded */
	PLAN_CLOCK,   /* its clock is off by `number` seconds */
	PLAN_LIE,     /* `node`, which is malicious, changes what it is asked for; `number` says how
			 (enum liar_lie) */
	PLAN_FORGE,   /* likewise it tells a checkpoint of other's log that other did not sign */
	PLAN_RAVE,    /* likewise it says what it likes, in `number` percent of its messages */
	PLAN_GARBLE,  /* in `number` thousandths of the packets a bit is changed */
	PLAN_STEAL,   /* a thief publishes `number` changes with node's key, on the node `other` */
	PLAN_LATE,    /* a seat is disconnected, and votes for all its open motions at the end */
	PLAN_LAST,    /* the seat with the last vote against `node` is disconnected while `node`
			 publishes, then votes, and stays away for `number` days if that is positive */
	PLAN_AGE,     /* `number` days pass */
	PLAN_CANCEL,  /* `node` cancels its open key rotation */
	PLAN_MOVE,    /* the hosted member `node` changes to the host `other` */
	PLAN_DEVICE,  /* it opens its recovery file in a browser that remembers nothing */
	PLAN_CROWD,   /* the host `node` publishes for the crowd `other`; `number` says what follows */
	PLAN_HASH,    /* `node`, which is malicious, sends entries as hashes (enum plan_hash) */
	PLAN_LAG,     /* `node` sends `number` kB a second, and its jobs are slow */
	PLAN_TRANSFER, /* `node` publishes `number` changes, and its host dies during the transfer */
	PLAN_ERASE,   /* `node` erases `number` listings */
	PLAN_ROB,     /* a thief does so with node's key, on the node `other` */
	PLAN_INVENT,  /* `node`, which is malicious, sends holes (enum plan_invent) */
	PLAN_TWO,     /* the council signs two rival files; the second is submitted at the end */
	/* Decisions.  If `number` is positive, a cut-off is that many checkpoints back. */
	PLAN_ADMIT,   /* the next member is admitted */
	PLAN_DELIST,  /* a listing of `node` is delisted or relisted */
	PLAN_SEAT,    /* `node` gains or loses a seat */
	PLAN_ROTATE,  /* it gets another key: routinely, unless `number` is positive */
	PLAN_SUSPEND, /* it is suspended, and its readmission is proposed at the end */
	PLAN_EXPEL,
	PLAN_READMIT,
	PLAN_KINDS
};

/* What happens to the host of a crowd while it announces. */
enum plan_crowd {
	PLAN_CROWD_WELL,
	PLAN_CROWD_DEAF,    /* it receives nothing */
	PLAN_CROWD_MUTE,    /* nothing more arrives from it */
	PLAN_CROWD_RETURNS, /* it loses power for a while */
	PLAN_CROWD_DIES,    /* it is down until the faults end, and the crowd's entries are lost */
};

/* Which entries a relay sends as hashes. */
enum plan_hash {
	PLAN_HASH_ONE,   /* one entry of each chunk */
	PLAN_HASH_RANGE, /* a range of each chunk */
	PLAN_HASH_OLD,   /* all but those of the last batch; and later the last listing */
	PLAN_HASH_ALL,   /* all, one by one, and it withholds the last, so that no check fails */
	PLAN_HASH_LOG,   /* the whole log, as if it were pruned */
};

/* Which holes a relay invents. */
enum plan_invent {
	PLAN_INVENT_PUTS, /* for some puts before the cut-off, so that the check succeeds */
	PLAN_INVENT_ANY,  /* also for withdrawals, and with the ids of other listings */
	PLAN_INVENT_LATE, /* also after the cut-off */
};

struct plan_fault {
	enum plan_kind kind;
	uint64_t at_ms, for_ms; /* for_ms 0: it has no end */
	size_t node, other;
	int64_t number;
	size_t number_in_plan; /* before it was cut down */
};

/* A safeguard that is left out, to show that an invariant depends on it. */
enum plan_omission { PLAN_OMIT_NOTHING, PLAN_OMIT_RECORD };

struct plan {
	uint64_t seed;
	size_t node_count, founded;
	size_t tenant_count; /* hosted members, numbered from `founded` and part of node_count */
	size_t hosts[PLAN_TENANTS]; /* their first hosts */
	size_t crowds[PLAN_CROWDS]; /* their numbers of members; see chaos_crowd.c */
	size_t liar_count; /* malicious ones: nodes 1.. */
	unsigned nat_percent;      /* of the nodes but node 0: they have no address */
	unsigned firewall_percent; /* of the ordered pairs of those nodes: one cannot dial the other */
	size_t seats;      /* of the first council */
	bool uses_files;   /* otherwise the council uses only motions while the faults last */
	bool has_transfers; /* see plan_add_transfers() */
	bool has_holes;     /* see plan_add_holes() */
	enum plan_omission omission;
	bool prunes;       /* nodes prune, without a grace */
	bool erases;       /* publishers erase */
	uint64_t end_ms;   /* of the faults */
	size_t count;
	struct plan_fault faults[PLAN_FAULTS_MAX]; /* by time */
};

/* How large a plan is. */
enum plan_size { PLAN_SHORT, PLAN_LONG };

void plan_make(struct plan *plan, uint64_t seed, enum plan_size size, size_t tenant_count);

/* Add the faults that take years to occur.  The plan becomes longer. */
void plan_add_years(struct plan *plan);

/* Finally, if there are tenants: choose their hosts, and add changes of host and restores. */
void plan_add_hosting(struct plan *plan);

/* Then add two hosts of many members, and their accidents.  The other faults do not change. */
void plan_add_crowds(struct plan *plan);
size_t plan_crowd_members(const struct plan *plan);

/* Then add hosts that die during a transfer, relays that send hashes, and slow nodes.  The other
 * faults do not change. */
void plan_add_transfers(struct plan *plan);

/* Last, let thieves erase, and add erasures that a cut-off revokes, empty and restored nodes after
 * them, and relays that invent holes. */
void plan_add_holes(struct plan *plan);

/* A random decision of the council. */
void plan_make_decision(const struct plan *plan, struct gossip_random *random,
			struct plan_fault *ret_fault);

/* One line that says what a fault is. */
void plan_print(const struct plan *plan, size_t fault, FILE *file);

bool plan_is_liar(const struct plan *plan, size_t node);
bool plan_is_tenant(const struct plan *plan, size_t member);

#endif
