/* catalog/search/index/postings.h - collects the postings of a small set of listings: added by
 * listing, read in term order.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_INDEX_POSTINGS_H
#define CATALOG_SEARCH_INDEX_POSTINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/index/impact.h"
#include "catalog/search/lists/list.h"
#include "catalog/search/text/text.h"

struct catalog_index_postings;

/* A term in the slot at hand, until all its words are there. */
struct catalog_index_occurrence {
	uint16_t counts[CATALOG_INDEX_FIELD_COUNT]; /* the caller's to raise; none: of a facet */
	uint16_t places;
	uint32_t end; /* of its positions among the slot's, while those are put in order */
};

/* The caller owns *ret_postings.  Returns 0, -ENOMEM. */
int catalog_index_postings_new(struct catalog_index_postings **ret_postings);
void catalog_index_postings_free(struct catalog_index_postings *postings); /* NULL is allowed */

/* What follows is of this slot; slots ascend. */
void catalog_index_postings_begin(struct catalog_index_postings *postings, uint16_t slot);

/* Note a term for the slot at hand: a word in a form, or one without (0), at most
 * CATALOG_INDEX_TERMS_BYTES_MAX together.  *ret_occurrence is borrowed until the next is noted.
 * Returns 0, -ENOSPC if they are too many, -ENOMEM. */
int catalog_index_postings_note(struct catalog_index_postings *postings, struct catalog_span word,
				uint8_t form, struct catalog_index_occurrence **ret_occurrence);

/* The same, quicker from the second time on for who keeps a number with the term: *number is 0 at
 * first. */
int catalog_index_postings_note_again(struct catalog_index_postings *postings,
				      struct catalog_span word, uint8_t form, uint32_t *number,
				      struct catalog_index_occurrence **ret_occurrence);

/* Note a term, which has a number as above, for the slot at hand, so that its slots are counted:
 * nothing else is kept of them.  The term is not looked at if *number is none.  Returns 0, -ENOSPC,
 * -ENOMEM. */
int catalog_index_postings_count(struct catalog_index_postings *postings, struct catalog_span term,
				 uint32_t *number);

/* Note where the term that was just noted stands among the slot's words. */
void catalog_index_postings_place(struct catalog_index_postings *postings,
				  struct catalog_index_occurrence *occurrence, uint32_t position);

/* Note and place consecutive words of a field, from position + 1 on, and count their stems.  Their
 * marks are the numbers of their terms.  Returns 0, -ENOMEM. */
int catalog_index_postings_note_words(struct catalog_index_postings *postings,
				      const struct catalog_index_text_marks *marks, size_t count,
				      enum catalog_index_field field, uint32_t position);

/* All words of the slot are there, so many in each field: what each is worth in it, and where it
 * stands.  Terms of facets may follow.  Returns 0, -ENOSPC, -ENOMEM. */
int catalog_index_postings_weigh(struct catalog_index_postings *postings,
				 const uint16_t counts[CATALOG_INDEX_FIELD_COUNT]);

/* Put the terms in order; nothing is noted afterwards, also if it fails.  Returns 0, -ENOMEM. */
int catalog_index_postings_sort(struct catalog_index_postings *postings);

/* Memory that they hold once they are sorted, roughly. */
size_t catalog_index_postings_bytes(const struct catalog_index_postings *postings);

#define CATALOG_INDEX_POSTINGS_COUNTED SIZE_MAX /* the first posting of a term that has none */

/* As catalog_index_words_term() and catalog_index_words_posting(). */
bool catalog_index_postings_term(const struct catalog_index_postings *postings, size_t i,
				 struct catalog_span *ret_term, size_t *ret_first,
				 size_t *ret_count);
struct catalog_index_posting
catalog_index_postings_get(const struct catalog_index_postings *postings, size_t at);

#endif
