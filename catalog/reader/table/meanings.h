/* catalog/reader/table/meanings.h - applies the meanings that a source has given to the values of
 * its deciding columns (catalog/reader/core/meaning.h).
 *
 * If "Class: Paid" means access on request and "AI: No" prohibits AI training, a row with both
 * cells gets both terms.  The strictest access and all prohibitions apply, whichever column gives
 * them.  A licence or fee of a meaning applies only if the row has none.
 *
 * A meaning sets only the terms that it names.  If "Public, no AI training" in a published column
 * of access means open, its text stays as a condition, unless the answer calls it a mere label.
 */
#ifndef CATALOG_READER_TABLE_MEANINGS_H
#define CATALOG_READER_TABLE_MEANINGS_H

#include "catalog/reader/table/columns.h"

#define CATALOG_READER_MEANINGS_MAX 16 /* different ones in a dataset */

/* The terms of a dataset's cells.  They point into options->meanings; {0} is empty. */
struct catalog_reader_meanings {
	size_t count; /* over the maximum if some did not fit */
	const char *terms[CATALOG_READER_MEANINGS_MAX];
};

/* The first entry of a column in options->meanings, or NULL. */
const char *catalog_reader_meanings_of(const struct catalog_reader_options *options,
				       const char *key);

/* The line with the meaning of a described value in a column that has meanings, or NULL. */
const char *catalog_reader_meanings_exact(const struct catalog_reader_columns *columns,
					  const struct catalog_reader_column *column,
					  const char *value);

/* The line with the meaning of a cell (NULL if it is empty), or NULL.  In a source that has passed
 * the row check, "Y" has the meaning of "Yes". */
const char *catalog_reader_meanings_find(const struct catalog_reader_columns *columns,
					 const struct catalog_reader_column *column,
					 const char *text);

enum catalog_reader_meanings_fate {
	CATALOG_READER_MEANINGS_STAYS,
	CATALOG_READER_MEANINGS_REPLACED,
	CATALOG_READER_MEANINGS_CONDITION, /* it is replaced, and becomes a line of the rights */
};

/* What its meaning does to a cell of a published column. */
enum catalog_reader_meanings_fate
catalog_reader_meanings_replace(const struct catalog_reader_columns *columns,
				const struct catalog_reader_column *column, const char *text);

/* Add a meaning if it has terms, or all those of another row. */
void catalog_reader_meanings_add(struct catalog_reader_meanings *to, const char *meaning);
void catalog_reader_meanings_join(struct catalog_reader_meanings *to,
				  const struct catalog_reader_meanings *from);

/* Write the terms to a listing.  Returns 0, -EINVAL if they are invalid or too many, -ENOMEM. */
int catalog_reader_meanings_write(const struct catalog_reader_meanings *meanings,
				  struct catalog_value *listing);

/* If a meaning or is_open says that access is open, state that in a listing without access rights,
 * even if its licence implies it.  A default then cannot replace it.  Returns 0, -EINVAL, -ENOMEM.
 */
int catalog_reader_meanings_state_open(const struct catalog_reader_meanings *meanings, bool is_open,
				       struct catalog_value *listing);

/* Whether a cell (may be NULL) of a column of access rights has unknown text. */
bool catalog_reader_meanings_is_unknown(const struct catalog_reader_column *column,
					const char *text);

/* Whether a cell has no answer, although it is unclear (catalog/vocabulary/claim.h) or is unknown
 * text that its layout asks about.  Its row then waits. */
bool catalog_reader_meanings_lack(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_column *column, const char *text);

#endif
