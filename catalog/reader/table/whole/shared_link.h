/* catalog/reader/table/whole/shared_link.h - names the datasets of a table whose best link is not
 * unique, and so cannot identify them.  Both functions return 0 or a negative errno. */
#ifndef CATALOG_READER_TABLE_WHOLE_SHARED_LINK_H
#define CATALOG_READER_TABLE_WHOLE_SHARED_LINK_H

#include "catalog/reader/table/reading.h"

/* In the first pass, record the links of a row in table->shared, once for each dataset. */
int catalog_reader_shared_link_look(struct table *table, const struct catalog_value *cells);

/* In the second pass, set table->name for the dataset that begins with a row: to its next link or
 * its title if its best link is shared.  The name is empty if the dataset needs none. */
int catalog_reader_shared_link_name(struct table *table, const struct catalog_value *cells);

#endif
