/* catalog/search/index/postings.h - collects the postings of a small set of listings: added by
 * listing, read in term order.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_INDEX_POSTINGS_H
#define CATALOG_SEARCH_INDEX_POSTINGS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/index/impact.h"
#include "catalog/search/lists/list.h"
#include "catalog/search/text/text.h"

struct catalog_index_postings;

/* A term in the current slot, until all words of the slot have been added. */
struct catalog_index_occurrence {
	uint16_t counts[CATALOG_INDEX_FIELD_COUNT]; /* caller increments; all 0 for a facet */
	uint16_t places;
	uint8_t translated; /* caller sets: the fields whose machine translations have it, as bits
			     */
	uint32_t end;       /* end of its positions among the slot's, during sorting */
};

/* Create a collector.  The caller owns *ret_postings.  Returns 0, -ENOMEM. */
int catalog_index_postings_new(struct catalog_index_postings **ret_postings);
void catalog_index_postings_free(struct catalog_index_postings *postings); /* NULL is allowed */

/* Start a slot.  Slots must be in ascending order. */
void catalog_index_postings_begin(struct catalog_index_postings *postings, uint16_t slot);

/* Add a term to the current slot: a word and its form (0: none), at most
 * CATALOG_INDEX_TERMS_BYTES_MAX in total.  *ret_occurrence is valid until the next term is added.
 * Returns 0, -ENOSPC if there are too many terms, -ENOMEM. */
int catalog_index_postings_note(struct catalog_index_postings *postings, struct catalog_span word,
				uint8_t form, struct catalog_index_occurrence **ret_occurrence);

/* Add a term as above, caching its number in *number (initially 0) to speed up later calls. */
int catalog_index_postings_note_again(struct catalog_index_postings *postings,
				      struct catalog_span word, uint8_t form, uint32_t *number,
				      struct catalog_index_occurrence **ret_occurrence);

/* Count the current slot for a term without storing a posting.  *number is as above; term is read
 * only if *number is 0.
 * Returns 0, -ENOSPC, -ENOMEM. */
int catalog_index_postings_count(struct catalog_index_postings *postings, struct catalog_span term,
				 uint32_t *number);

/* Record the word position, within the slot, of the term that was just added. */
void catalog_index_postings_place(struct catalog_index_postings *postings,
				  struct catalog_index_occurrence *occurrence, uint32_t position);

/* Add consecutive words of a field, starting at position + 1, and count their stems.  Their marks
 * are their term numbers.  Returns 0, -ENOMEM. */
int catalog_index_postings_note_words(struct catalog_index_postings *postings,
				      const struct catalog_index_text_marks *marks, size_t count,
				      enum catalog_index_field field, uint32_t position);

/* Finish the slot's words, given their count per field, and store each term's weight and positions.
 * Facet terms may follow.  Returns 0, -ENOSPC, -ENOMEM. */
int catalog_index_postings_weigh(struct catalog_index_postings *postings,
				 const uint16_t counts[CATALOG_INDEX_FIELD_COUNT]);

/* Sort the terms.  No term may be added afterwards, even on failure.  Returns 0, -ENOMEM. */
int catalog_index_postings_sort(struct catalog_index_postings *postings);

/* Estimate the memory used by the sorted postings. */
size_t catalog_index_postings_bytes(const struct catalog_index_postings *postings);

#define CATALOG_INDEX_POSTINGS_COUNTED SIZE_MAX /* the first posting of a term that has none */

/* Read a term or posting, like catalog_index_words_term() and catalog_index_words_posting(). */
bool catalog_index_postings_term(const struct catalog_index_postings *postings, size_t i,
				 struct catalog_span *ret_term, size_t *ret_first,
				 size_t *ret_count);
struct catalog_index_posting
catalog_index_postings_get(const struct catalog_index_postings *postings, size_t at);

#endif
