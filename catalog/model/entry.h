/* catalog/model/entry.h - one leaf of a member's log: msgpack [kind, id, time, prev, salt, body].
 *
 * The leaf hash is over the bytes as they were written; they are stored and relayed so and never
 * encoded again.  Decoding accepts any msgpack of that shape, encoding writes the shortest.
 */
#ifndef CATALOG_MODEL_ENTRY_H
#define CATALOG_MODEL_ENTRY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/base/hash.h"
#include "catalog/model/id.h"

#define CATALOG_ENTRY_BYTES_MAX  (256u * 1024)
#define CATALOG_ENTRY_PREV_NONE  UINT64_MAX /* nil on the wire */
#define CATALOG_ENTRY_SALT_BYTES 16

/* The entry kinds, numbered without gaps.  docs/formats.md describes their bodies.
 *
 * record    the kind whose record key it shares (catalog_entry_thing())
 * pruned    it is dropped some time after it was superseded
 * provable  it can have a receipt
 *
 * Older nodes store a kind that they do not know as a record of its own and prune it, and all nodes
 * must hold the same entries; entry.c asserts that a new row agrees with them. */
/* clang-format off */
#define CATALOG_ENTRY_KINDS(X)                                  \
	/* name    number record pruned provable */             \
	X(PUT,      1,     1,     true,  true)  /* a listing */ \
	X(WITHDRAW, 2,     1,     false, true)                  \
	X(NODE,     3,     3,     false, false) /* a delegated key */ \
	X(MOTION,   4,     4,     false, false)                 \
	X(VOTE,     5,     5,     false, false)                 \
	X(STATE,    6,     6,     false, false) /* ends each batch; has no id */ \
	X(MEMBER,   7,     7,     true,  true)  /* the member's profile */ \
	X(APPROVAL, 8,     8,     true,  true)  /* a seat's vote */ \
	X(BALLOT,   9,     9,     true,  true)                  \
	X(REMARK,   10,    10,    true,  false) /* a reason or an objection */

#define CATALOG_ENTRY_ENUMERATOR(name, number, ...) CATALOG_ENTRY_##name = (number),
enum catalog_entry_kind {
	CATALOG_ENTRY_KINDS(CATALOG_ENTRY_ENUMERATOR)
	CATALOG_ENTRY_FIRST_UNKNOWN,
	CATALOG_ENTRY_NEWEST = CATALOG_ENTRY_FIRST_UNKNOWN - 1,
};
/* clang-format on */

/* A later version has more kinds, up to this number.  Such an entry is carried: it is about the
 * thing of its kind and id, and supersedes the one before, as every other is. */
#define CATALOG_ENTRY_KIND_MAX 255

struct catalog_entry {
	enum catalog_entry_kind kind;
	char id[CATALOG_ID_BYTES_MAX + 1]; /* "" for a state entry alone */
	int64_t time_s;                    /* seconds since 1970; informs, never decides */
	uint64_t prev;                     /* index of the entry this supersedes, or _PREV_NONE */
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_span body; /* one msgpack value; borrowed */
};

/* What the last entry under every checkpoint says. */
struct catalog_state {
	uint64_t live;                 /* listings that are put and not withdrawn */
	uint64_t withdrawn;            /* listings that are withdrawn */
	struct catalog_hash view_root; /* catalog/ledger/proof/trie.h, over everything but state entries */
};

/* Whether this version knows what entries of a kind say. */
bool catalog_entry_is_understood(enum catalog_entry_kind kind);

/* Whether an entry is dropped some time after a later one about the same thing came: a put is, and
 * one of a kind that the first version did not know, since all versions must keep the same. */
bool catalog_entry_may_go(enum catalog_entry_kind kind);

/* Whether entries of a kind can have a receipt.  Those of an unknown kind can. */
bool catalog_entry_is_provable(enum catalog_entry_kind kind);

/* Whether an entry of a kind puts or withdraws a listing. */
bool catalog_entry_is_listing(enum catalog_entry_kind kind);

/* Append the entry's bytes.  Returns 0, -E2BIG beyond CATALOG_ENTRY_BYTES_MAX, -ENOMEM. */
int catalog_entry_encode(const struct catalog_entry *entry, struct catalog_buffer *buffer);

/* Read an entry from bytes that may come from a peer.  ret_entry->body is borrowed from bytes.
 * The body is one well-formed msgpack value; what it means is not looked at.
 * Returns 0, -E2BIG, -EBADMSG. */
int catalog_entry_decode(struct catalog_span bytes, struct catalog_entry *ret_entry);

/* Append the body of a state entry: msgpack [live, withdrawn, view root].  Returns 0, -ENOMEM. */
int catalog_entry_encode_state(const struct catalog_state *state, struct catalog_buffer *buffer);

/* Read the body of a state entry.  Returns 0, -EBADMSG. */
int catalog_entry_decode_state(struct catalog_span body, struct catalog_state *ret_state);

/* Whether an entry is a withdrawal that has the listing's bodies erased.  Returns 0, -ENOMEM. */
int catalog_entry_erases(enum catalog_entry_kind kind, struct catalog_span body, bool *ret_erases);

/* Whether an entry is about a thing, given by the key that the next function makes. */
bool catalog_entry_is_about(const struct catalog_entry *entry, const struct catalog_hash *thing);

/* The trie key of what an entry is about: SHA-256("fedcat-thing-v1" || 0x00 || thing || id), where
 * thing is 1 for put and withdraw, else the kind. */
void catalog_entry_thing(enum catalog_entry_kind kind, const char *id,
			 struct catalog_hash *ret_key);

#endif
