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
	char failed[HISTORY_FAILED_BYTES]; /* why, or "" */
};

/* A random number below that. */
uint64_t history_draw(struct history *h, uint64_t below);

/* Print what happens, if it is shown. */
void history_show(const struct history *h, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Say why the history fails; the first reason counts. */
void history_fail(struct history *h, const char *format, ...) __attribute__((format(printf, 2, 3)));

const struct catalog_charter *history_charter(const struct history *h, size_t node);

/* The members' own keys, and those that they change to. */
void history_make_keys(struct history *h);

/* A node is handed an amendment of its charter; one in five lacks a signature. */
void history_amend(struct history *h, size_t node);

/* A member publishes listings; proposes an amendment in its own log, and votes for it; votes for
 * what somebody has proposed.  Nothing, if it may not sign now. */
void history_publish(struct history *h, size_t node);
void history_propose(struct history *h, size_t node);
void history_vote(struct history *h, size_t node);

#endif
