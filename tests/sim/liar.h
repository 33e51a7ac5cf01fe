/* tests/sim/liar.h - what a malicious node does with a chunk that it is asked for.
 */
#ifndef TESTS_SIM_LIAR_H
#define TESTS_SIM_LIAR_H

#include "catalog/base/buffer.h"
#include "catalog/model/entry.h"
#include "catalog/store/store.h"
#include "gossip/random.h"

enum liar_lie {
	LIAR_HIDE, /* one to three entries, whatever they are: a put, a withdrawal, a newer one */
	LIAR_COLLAPSE, /* a subtree, as if all in it were superseded */
	LIAR_REORDER,  /* two entries change places */
	LIAR_TRUNCATE, /* the last entries are missing, or the last bytes */
	LIAR_REPLACE,  /* an entry is another's */
	LIAR_FLIP,     /* a bit */
	LIAR_REPLAY,   /* an earlier chunk again */
	LIAR_LIES
};

/* Change a chunk that was made for a peer.  kept is what an earlier chunk was, for a replay, and
 * becomes this one.  What cannot be done with it leaves it as it is.  codec reads a chunk that is
 * compressed with a dictionary, and may otherwise be NULL. */
void liar_change(enum liar_lie lie, struct gossip_random *random, const struct catalog_codec *codec,
		 struct catalog_buffer *wire, struct catalog_buffer *kept);

/* Rewrite a chunk.  choose() returns the bytes to send for an entry, or none to send its hash.  Its
 * `entry` is NULL if the chunk has only the hash. */
struct catalog_log_entry;
typedef struct catalog_span (*liar_choice)(const void *arg, uint64_t index,
					   const struct catalog_log_entry *entry);
void liar_rewrite(const struct catalog_codec *codec, liar_choice choose, const void *arg,
		  struct catalog_buffer *wire);

/* Replace the entries of a chunk from index `from` and before `to` with their hashes. */
void liar_hide_range(const struct catalog_codec *codec, uint64_t from, uint64_t to,
		     struct catalog_buffer *wire);

/* Replace all entries of one kind in a chunk with their hashes. */
void liar_hide_kind(const struct catalog_codec *codec, enum catalog_entry_kind kind,
		    struct catalog_buffer *wire);

/* Turn each listing of a chunk into a hole, if name() returns an id for it. */
typedef const char *(*liar_name)(void *arg, uint64_t index, const struct catalog_entry *entry);
void liar_invent_holes(const struct catalog_codec *codec, liar_name name, void *arg,
		       struct catalog_buffer *wire);

/* Replace a chunk with a valid one in which the whole log, up to this checkpoint, is pruned. */
void liar_prune_all(struct catalog_store *store, uint32_t log, uint64_t size,
		    struct catalog_buffer *wire);

#endif
