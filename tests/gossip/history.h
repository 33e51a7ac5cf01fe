/* tests/gossip/history.h - generates random federation histories: amendments of every kind, with
 * and without enough signatures, motions, votes and listings.
 */
#ifndef TESTS_GOSSIP_HISTORY_H
#define TESTS_GOSSIP_HISTORY_H

#include "catalog/ledger/charter/charter.h"
#include "gossip/random.h"
#include "tests/gossip/world.h"

#define HISTORY_NODES        5
#define HISTORY_KEYS         512 /* enough for every rotation; the first are the members' own */
#define HISTORY_FAILED_BYTES 300

struct history {
	uint64_t seed;
	unsigned steps; /* at most */
	bool is_shown;
	struct world *world;
	struct gossip_random random;
	struct catalog_secret secrets[HISTORY_KEYS];
	struct catalog_key keys[HISTORY_KEYS];
	unsigned key_count;
	int64_t nonce;
	struct catalog_change *change;
	struct catalog_buffer changes, note;
	size_t change_count;
	unsigned amended, refused, published, voted, conflicts, wiped;
	uint32_t newcomer; /* unless it is 0, the next amendment admits this member */
	struct gossip_step final[HISTORY_NODES]; /* each node's newest amendment with a successor */
	char failed[HISTORY_FAILED_BYTES];       /* failure reason, or "" */
};

/* Return a random number less than `below`. */
uint64_t history_draw(struct history *h, uint64_t below);

/* Print an event if is_shown is set. */
void history_show(const struct history *h, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Record a failure.  Only the first reason is kept. */
void history_fail(struct history *h, const char *format, ...) __attribute__((format(printf, 2, 3)));

const struct catalog_charter *history_charter(const struct history *h, size_t node);

/* Generate the members' initial keys and their rotation keys. */
void history_make_keys(struct history *h);

/* Submit a charter amendment to a node; one in five lacks a signature. */
void history_amend(struct history *h, size_t node);

/* Make a member publish listings, propose an amendment in its own log and vote for it, or vote for
 * an existing motion.  Each does nothing if the member may not sign now. */
void history_publish(struct history *h, size_t node);
void history_propose(struct history *h, size_t node);
void history_vote(struct history *h, size_t node);

#endif
