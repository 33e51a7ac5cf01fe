/* catalog/search/lists/writer.h - the dictionary and the lists of a segment, written.
 *
 * Terms come in ascending order: begin one, post its documents in order or only tell how many there
 * are, end it; flush at last.
 * After a failure the transaction must be abandoned.
 */
#ifndef CATALOG_SEARCH_LISTS_WRITER_H
#define CATALOG_SEARCH_LISTS_WRITER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/lists/list.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/lists/walk.h"
#include "catalog/store/store.h"

/* What is written of a long list that another writer goes on with. */
struct catalog_index_begun {
	uint32_t id, count;
	uint32_t from; /* slots before it are written; 0: no list is begun */
	uint8_t fields;
};

#define CATALOG_INDEX_WRITER_PLACES 32 /* an entry has four bytes at least */

/* {.txn, .segment} begins; next_id goes from one writer of a segment to the next. */
struct catalog_index_writer {
	struct catalog_txn *txn;
	uint32_t segment;
	uint32_t next_id;
	uint64_t written;                             /* postings */
	struct catalog_buffer entries;                /* of the page at hand */
	uint16_t places[CATALOG_INDEX_WRITER_PLACES]; /* of those that share nothing */
	size_t place_count, together;                 /* how many came since */
	uint8_t last[CATALOG_INDEX_TERMS_BYTES_MAX];  /* the newest term of the entries */
	size_t last_len;
	/* The term at hand. */
	uint8_t term[CATALOG_INDEX_TERMS_BYTES_MAX];
	size_t term_len;
	bool plain, counted, chunked, placed;
	uint32_t count, base, chunk_base, blocks;
	uint8_t fields;
	uint32_t id;
	struct catalog_index_block block;
	uint8_t directory[CATALOG_INDEX_LIST_CHUNK_BLOCKS * CATALOG_INDEX_WALK_DIRECTORY];
	uint8_t heads[CATALOG_INDEX_LIST_BLOCK]; /* and tails: positions of the block */
	struct catalog_buffer tails, body, positions, scratch;
	uint32_t *slots; /* of a plain list */
	size_t slot_room;
};

/* Begin a term. */
void catalog_index_writer_begin(struct catalog_index_writer *writer, struct catalog_span term,
				bool plain);
/* The same for one of which a part is written: its other documents are posted. */
void catalog_index_writer_resume(struct catalog_index_writer *writer, struct catalog_span term,
				 const struct catalog_index_begun *begun);
/* What is written of the term at hand, so that whoever resumes it may post the documents from
 * ret_begun->from on; false if nothing is.  Then the writer is flushed, not the term ended. */
bool catalog_index_writer_has_begun(const struct catalog_index_writer *writer,
				    struct catalog_index_begun *ret_begun);
/* Each returns 0, -ENOSPC, -ENOMEM, -EIO. */
int catalog_index_writer_post(struct catalog_index_writer *writer,
			      const struct catalog_index_posting *posting);
void catalog_index_writer_count(struct catalog_index_writer *writer, uint32_t documents);
int catalog_index_writer_end(struct catalog_index_writer *writer);
int catalog_index_writer_flush(struct catalog_index_writer *writer);
void catalog_index_writer_close(struct catalog_index_writer *writer);

#endif
