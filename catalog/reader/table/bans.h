/* catalog/reader/table/bans.h - finds bans in the cells that a layout does not publish.
 *
 * A row has the licence CC BY, and "No commercial use" in the omitted column "Notes".  Its listing
 * would permit any purpose, and the cell may be private.  So the row waits, with the ban as its
 * remark, until a person publishes the column as rights or accepts the row.
 */
#ifndef CATALOG_READER_TABLE_BANS_H
#define CATALOG_READER_TABLE_BANS_H

#include "catalog/reader/table/columns.h"

/* The bans of a dataset; {0} has none. */
struct catalog_reader_bans {
	const char *column; /* the heading of the first, or "" beside the table; borrowed */
	char text[CATALOG_READER_HOLD_BYTES]; /* their sentences, as far as they fit */
};

void catalog_reader_bans_add(struct catalog_reader_bans *bans, const char *column,
			     const char *text);

/* Add the bans of a row, or those that were found in another row of the dataset. */
void catalog_reader_bans_find(const struct catalog_reader_columns *columns,
			      const struct catalog_value *cells, struct catalog_reader_bans *bans);
void catalog_reader_bans_join(struct catalog_reader_bans *to,
			      const struct catalog_reader_bans *from);

/* Whether there are bans that a listing would contradict.  Closed data permits nothing;
 * is_on_request applies if the listing states no access level. */
bool catalog_reader_bans_are_lost(const struct catalog_reader_bans *bans,
				  const struct catalog_value *listing, bool is_on_request);

#endif
