/* node/source/merge_columns.h - merges a source's columns into an edited listing, one by one.
 *
 * A column that the source no longer gives is removed, even if it was edited.  Otherwise a deleted
 * or added column stays so, as does an edited description.  An edited type stays until the source
 * changes it.  Names may change their case, unless one side has both spellings.  Pure functions.
 */
#ifndef NODE_SOURCE_MERGE_COLUMNS_H
#define NODE_SOURCE_MERGE_COLUMNS_H

#include "node/source/fields.h"

/* field is that of the tables (catalog/model/columns.h), among the aligned fields.  The caller owns
 * *ret_tables, which is NULL if no column remains.  Returns 0, -ENOMEM. */
int node_merge_columns(struct node_fields *fields, const struct node_field *field,
		       bool only_removes, struct catalog_value **ret_tables);

#endif
