/* catalog/search/query/admission.h - checks documents that a search did not find itself, because
 * they come from vectors or from a cursor, against deletions and the query's filters.  Hidden
 * listings are deleted from the index.
 */
#ifndef CATALOG_SEARCH_QUERY_ADMISSION_H
#define CATALOG_SEARCH_QUERY_ADMISSION_H

#include <stdint.h>

#include "catalog/search/query/search.h"

struct catalog_index_admission {
	struct catalog_index_search *search; /* borrowed */
	uint64_t *allowed; /* a bit for each document that passes the filters; NULL: no filter */
	uint64_t count;    /* of the listings that pass them */
	int error;         /* while allowed is filled */
};

/* Evaluate the filters of a prepared search, whose text must have none.  Call _close afterwards,
 * even on failure.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_admission_open(struct catalog_index_search *search,
				 struct catalog_index_admission *ret_admission);
void catalog_index_admission_close(struct catalog_index_admission *admission);

/* Count the documents of a segment whose number is below bound; they are its first slots.
 * Returns 0, -EIO. */
int catalog_index_admission_slots(const struct catalog_index_search *search,
				  const struct catalog_index_segment *segment, uint32_t bound,
				  uint32_t *ret_slots);

/* Find the segment and slot of a document, and its title if the search groups by titles.
 * Returns 0; -ENOENT if it is unknown, deleted, newer than the search or filtered out; -EIO. */
int catalog_index_admission_check(const struct catalog_index_admission *admission, uint32_t doc,
				  struct catalog_index_hit *ret_hit);

#endif
