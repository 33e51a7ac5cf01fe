/* catalog/search/query/filter.h - what a person gives as a filter, as the values that the index has. */
#ifndef CATALOG_SEARCH_QUERY_FILTER_H
#define CATALOG_SEARCH_QUERY_FILTER_H

#include "catalog/base/buffer.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/text/text.h"
#include "catalog/store/store.h"

/* Append the term of the dictionary that stands for a facet's value of that number, after its length
 * (u16).  Returns 0, -ENOMEM. */
int catalog_index_filter_add(struct catalog_buffer *values, enum catalog_index_facet facet,
			     uint32_t id);

/* Append those of what text[0..len) stands for: a listing that has any of them is let through.
 * Text that is no UTF-8 stands for nothing.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_filter_read(struct catalog_txn *txn, const struct catalog_index_state *state,
			      struct catalog_index_text *folder,
			      enum catalog_index_facet facet, const char *text, size_t len,
			      struct catalog_buffer *values);

#endif
