/* node/http/page/dataset/columns.h - the tables of columns on a dataset's page.
 *
 * A file that the page can read has one table, although its columns are described up to three
 * times: by its scan, by its own schema, and by a table of the dataset.  The scan gives the order,
 * and the publisher's types and descriptions override it.  A column that the steward left out of a
 * file's description (docs/formats.md) is never added.
 */
#ifndef NODE_HTTP_PAGE_DATASET_COLUMNS_H
#define NODE_HTTP_PAGE_DATASET_COLUMNS_H

#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "node/http/page/page.h"

/* Add the data of table.html: the columns of the scan, and then the other ones of *table.  scan may
 * be NULL.  file is the distribution that is described, or NULL.  A table with more than
 * unfolded_max columns is folded.  A sample has only its own columns.  Returns whether all of
 * *table was added. */
bool node_columns_add(const struct node_page *page, struct node_view *view,
		      const struct catalog_value *listing,
		      const struct catalog_columns_table *table, const struct catalog_value *file,
		      const struct catalog_scanned *scan, size_t unfolded_max);

/* Add "as_text" for the snippets, if a scanned file has columns whose values pandas and R
 * may change, or that the publisher calls text.  Add "by_position" if it is a workbook whose
 * columns pandas can address by their positions. */
void node_columns_add_texts(struct node_view *view, const struct catalog_value *listing,
			    const struct catalog_value *file, const struct catalog_scanned *scan);

/* The first table of the dataset that describes a scanned file, or else that file's own table.  Its
 * count is 0 if there is neither. */
struct catalog_columns_table node_columns_find(const struct catalog_value *listing,
					       const struct catalog_value *file,
					       const struct catalog_scanned *scan);

#endif
