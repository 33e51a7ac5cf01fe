/* catalog/search/index/counts.h - counts how many of some listings contain each word and stem.
 *
 * A segment stores only the number of documents for a stem (catalog/search/text/stemmed.h).  To
 * remove documents from that number exactly, their text is tokenized again.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_INDEX_COUNTS_H
#define CATALOG_SEARCH_INDEX_COUNTS_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"

/* Initialise with {.lender}, which is borrowed. */
struct catalog_index_counts {
	struct catalog_index_lender *lender;
	struct catalog_index_words *pending; /* listings that are not in the tree yet; or NULL */
	void *tree;                          /* for tsearch(3) */
};

/* Add a valid listing.  Returns 0, -ENOSPC if it has too many terms, -ENOMEM. */
int catalog_index_counts_add(struct catalog_index_counts *counts,
			     const struct catalog_member *member,
			     const struct catalog_value *listing);

/* Call this after the last listing.  Returns 0, -ENOMEM. */
int catalog_index_counts_flush(struct catalog_index_counts *counts);

/* The number of listings with a dictionary term of a word or a stem.  0 if counts is NULL. */
uint32_t catalog_index_counts_get(const struct catalog_index_counts *counts,
				  struct catalog_span term);

void catalog_index_counts_close(struct catalog_index_counts *counts);

#endif
