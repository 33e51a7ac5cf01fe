/* node/semantic/texts.h - the file of vectors, and the table that finds them by the text's hash.
 *
 * README.md describes the file and the states.  A text is known by its number, from 1.  Functions
 * that return int return 0 or a negative errno.
 *
 * Threads  one at a time; node_texts_read() may run on others, except during open and close.
 */
#ifndef NODE_SEMANTIC_TEXTS_H
#define NODE_SEMANTIC_TEXTS_H

#include <stdint.h>

#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vector.h"
#include "node/semantic/mapping.h"

#define NODE_TEXTS_FILE       "data"
#define NODE_TEXTS_HASH_BYTES 16
#define NODE_TEXTS_MAX        (UINT32_C(1) << 30)

/* The file has these numbers. */
enum node_text_state {
	NODE_TEXT_FREE,
	NODE_TEXT_EMBEDDED,
	NODE_TEXT_REFUSED,
	NODE_TEXT_WAITING,
	NODE_TEXT_SUSPECT, /* it was in a batch that failed, and is now sent alone */
};

struct node_text {
	uint8_t hash[NODE_TEXTS_HASH_BYTES];
	uint32_t next;     /* in its bucket, or in the list of free numbers; 0: none */
	uint32_t listings; /* rows that have this text */
	uint32_t kept;     /* the last sweep that must spare it */
	enum node_text_state state;
};

/* A zeroed struct is closed. */
struct node_texts {
	struct catalog_vector model; /* the fingerprint, without bits; no dimensions if closed */
	uint64_t salt, stamp;
	int dir, fd;
	uint64_t file_bytes;
	uint32_t count, free;
	uint32_t unread;                  /* records of the file that are not in the table yet */
	uint32_t damaged;                 /* records that were dropped while loading */
	uint32_t unused_from, unused_end; /* these numbers include all texts without listings */
	bool needs_sync;
	struct node_mapping table, buckets;
	uint32_t bucket_count;
};

/* Replace the file in the directory with the descriptor dir by an empty one for a model. */
int node_texts_create(int dir, const struct catalog_vector *model, uint64_t stamp);

/* Open the file; dir is borrowed.  Returns -ENOENT if there is none, -EBADMSG for a bad header. */
int node_texts_open(int dir, struct node_texts *ret_texts);
void node_texts_close(struct node_texts *texts);

/* Return whether the file was not deleted or truncated since it was opened. */
bool node_texts_is_intact(const struct node_texts *texts);

/* Enter up to count unread records in the table, and overwrite those that are damaged.  The
 * functions below need all records to be loaded. */
int node_texts_load(struct node_texts *texts, uint32_t count);

/* Borrow a text until the next node_texts_acquire(). */
struct node_text *node_texts_at(const struct node_texts *texts, uint32_t number);

/* Return the number of a text, or 0. */
uint32_t node_texts_find(const struct node_texts *texts, const struct catalog_passage *passage);

/* Count one more listing of a text, which is added if it is new; or one less. */
int node_texts_acquire(struct node_texts *texts, const struct catalog_passage *passage,
		       uint32_t *ret_number);
void node_texts_release(struct node_texts *texts, uint32_t number);

/* Store a text's vector, or with NULL that the service refused it. */
int node_texts_write(struct node_texts *texts, uint32_t number,
		     const struct catalog_vector *vector);

/* Copy a vector's bits and values; either may be NULL.  Returns false if the record is not a valid
 * vector. */
bool node_texts_read(const struct node_texts *texts, uint32_t number, uint64_t *ret_bits,
		     int8_t *ret_values);

/* Overwrite up to count texts that have no listings, except those whose `kept` is sweep, unless
 * that is 0.  After the last one, synchronise the file and record the stamp; until then, return
 * -EAGAIN. */
int node_texts_sweep(struct node_texts *texts, uint32_t sweep, uint64_t stamp, uint32_t count);

/* Make the next sweep examine all texts, including those that an earlier one spared. */
void node_texts_rewind(struct node_texts *texts);

#endif
