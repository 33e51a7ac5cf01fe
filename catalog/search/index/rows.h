/* catalog/search/index/rows.h - copies a document's column values into a window of another segment.
 */
#ifndef CATALOG_SEARCH_INDEX_ROWS_H
#define CATALOG_SEARCH_INDEX_ROWS_H

#include <stdint.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/index/segment.h"
#include "catalog/store/store.h"

/* All columns of a window of a segment; borrows from the transaction. */
struct catalog_index_rows {
	struct catalog_index_column doc, entry, modified, issued, time, bbox, title, languages,
		keys, trigrams, group, years;
	struct catalog_index_column facets[CATALOG_INDEX_FACET_COUNTED];
};
/* Open the columns of a window.  Returns 0, -EIO. */
int catalog_index_rows_open(struct catalog_txn *txn, const struct catalog_index_segment *segment,
			    uint32_t window, struct catalog_index_rows *rows);

/* Append the document in a slot of the window to `to`, which must have room for it.
 * Returns 0, -ENOMEM. */
int catalog_index_rows_copy(const struct catalog_index_rows *rows, uint32_t slot,
			    struct catalog_index_window *to);

#endif
