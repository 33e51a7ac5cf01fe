/* node/source/merge_columns.h - merges the columns that a dataset describes, for merge.c.
 *
 * A listing stores all its columns in one value.  Merging that as a whole would either restore the
 * columns that a steward deleted, or keep those that the source now omits.  So the base also has a
 * hash for each column and each table's description, and they are merged one by one.
 *
 * A column that the source no longer gives is removed, even if it was edited.  Otherwise a deleted
 * or added column stays so, as does an edited description.  An edited type stays until the source
 * changes it.  Names may change their case, unless one side has both spellings.
 *
 * New text may repeat something that was removed.  For example, a steward takes a name out of a
 * description, and the source then renames that column.  The merge therefore has two results, and a
 * person must choose if they differ.
 *
 * Invariants
 * - A column that the source has removed is in neither result.
 * - A column that the source has not changed keeps its edits in both.
 */
#ifndef NODE_SOURCE_MERGE_COLUMNS_H
#define NODE_SOURCE_MERGE_COLUMNS_H

#include "node/source/fields.h"

/* Lists of tables (catalog/model/columns.h), or NULL if no column remains. */
struct node_merge_columns {
	struct catalog_value *safe;    /* without the source's doubtful changes */
	struct catalog_value *offered; /* with them */
};

struct node_merge_columns_options {
	bool doubts_all;  /* every new text is doubtful */
	bool is_answered; /* otherwise a doubtful column keeps its base, and is offered again */
};

/* tables is one of the aligned fields.  The caller owns both results, also on failure.  Returns 0,
 * -ENOMEM. */
int node_merge_columns(struct node_fields *fields, const struct node_field *tables,
		       struct node_merge_columns_options options,
		       struct node_merge_columns *ret_result);

/* Copy a list of tables without the tables and columns that another list has too, for a question.
 * Either may be NULL.  The caller owns the result.  Sets *error when out of memory. */
struct catalog_value *node_merge_columns_abridge(int *error, const struct catalog_value *tables,
						 const struct catalog_value *others);

#endif
