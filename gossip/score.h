/* gossip/score.h - the nodes that sent what does not verify, stalled or repeated themselves, and
 * for how long they are kept out: GOSSIP_SCORE_PAUSE_MS, doubled with each offence up to
 * GOSSIP_SCORE_PAUSE_MS_MAX.  A day without one forgives them all.  Slow ones are never here.
 *
 * Time    now_ms, monotonic.
 * Limits  GOSSIP_SCORE_MAX nodes: one more takes the place of the one that may come back first.
 */
#ifndef GOSSIP_SCORE_H
#define GOSSIP_SCORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "gossip/node.h"

#define GOSSIP_SCORE_BANNED       "temporarily banned" /* begins the `bye` to such a node */
#define GOSSIP_SCORE_MAX          64
#define GOSSIP_SCORE_LEFT_MAX     32
#define GOSSIP_SCORE_PAUSE_MS     60000
#define GOSSIP_SCORE_PAUSE_MS_MAX (12u * 60 * 60 * 1000)
#define GOSSIP_SCORE_FORGIVE_MS   (24u * 60 * 60 * 1000)

struct gossip_score_entry {
	struct catalog_node_key key;
	uint32_t member;
	unsigned offences;
	uint64_t until_ms;
	char reason[GOSSIP_NODE_TEXT_BYTES]; /* of the last */
};

/* Whose link has ended; what it sent may still be judged. */
struct gossip_score_left {
	bool is_known;
	uint64_t link;
	struct catalog_node_key key;
	uint32_t member;
};

/* All zero: nobody. */
struct gossip_score {
	size_t count;
	struct gossip_score_entry entries[GOSSIP_SCORE_MAX];
	size_t left_next; /* the one whose place is taken next */
	struct gossip_score_left left[GOSSIP_SCORE_LEFT_MAX];
};

/* A node did what it must not. */
void gossip_score_add(struct gossip_score *score, const struct catalog_node_key *key,
		      uint32_t member, const char *reason, uint64_t now_ms);

/* A link ends of which nothing bad is known. */
void gossip_score_leave(struct gossip_score *score, uint64_t link,
			const struct catalog_node_key *key, uint32_t member);

/* Whose it was; NULL if it is not known any more. */
struct gossip_score_left *gossip_score_left_of(struct gossip_score *score, uint64_t link);

/* What came on it turns out to be what a node must not send: the first such thing counts. */
void gossip_score_add_left(struct gossip_score *score, uint64_t link, const char *reason,
			   uint64_t now_ms);

/* Until when a node is kept out; 0: it is not. */
uint64_t gossip_score_until_ms(const struct gossip_score *score, const struct catalog_node_key *key,
			       uint64_t now_ms);

/* Remember what was remembered in an earlier run (options.scores). */
void gossip_score_recall(struct gossip_score *score, const struct gossip_score_entry *entries,
			 size_t count, uint64_t now_ms);

/* Those that are kept out, and those that were (until_ms has passed) and are not forgiven, at most
 * max.  Returns how many there are in ret_entries. */
size_t gossip_score_look(const struct gossip_node *node, uint64_t now_ms,
			 struct gossip_score_entry *ret_entries, size_t max);

#endif
