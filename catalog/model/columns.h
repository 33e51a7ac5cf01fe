/* catalog/model/columns.h - the columns of a dataset, in whichever shape its listing stores them.
 *
 * Columns that a steward or a data contract states are stored in the listing's "extra":
 *
 *     "tables": [{"name"?, "description"?, "columns": [{"name", "type"?, "description"?}]}]
 *
 * The other shapes are those that scans and the readers leave in "extra"; columns.c lists them.
 * All texts are borrowed from the listing, and are "" if absent.
 */
#ifndef CATALOG_MODEL_COLUMNS_H
#define CATALOG_MODEL_COLUMNS_H

#include "catalog/base/value.h"

#define CATALOG_COLUMNS_KEY "tables" /* in a listing's "extra" */
/* In a distribution's "extra": the positions of the columns that were removed from its upload. */
#define CATALOG_COLUMNS_REMOVED_KEY  "fedcat:removed_columns"
#define CATALOG_COLUMNS_SEARCHED_MAX 2000 /* columns of one listing */
#define CATALOG_COLUMNS_WORDS_BYTES  258

struct catalog_column {
	const char *name;
	const char *title; /* a label that differs from the name */
	const char *type;
	const char *description;
};

struct catalog_columns_table {
	const char *name; /* for a file, its title */
	const char *description;
	const struct catalog_value *file;    /* the distribution; NULL for a table of the dataset */
	size_t count;                        /* at least 1 */
	const struct catalog_value *columns; /* as stored; equal tables have equal values */
	const struct catalog_value *hints;   /* of the scan that supplied the columns, or NULL */
	/* The position of catalog_columns_next(). */
	const struct catalog_value *parent;
	size_t shape, next;
};

/* Advance to the next table of a listing; start with a zeroed *table.  The tables under
 * CATALOG_COLUMNS_KEY come first, and those of files last.  Returns false at the end. */
bool catalog_columns_next(const struct catalog_value *listing, struct catalog_columns_table *table);

/* Find the table of one distribution.  Returns false if it has none. */
bool catalog_columns_of_file(const struct catalog_value *distribution,
			     struct catalog_columns_table *ret_table);

/* The column at position i < table->count.  A malformed column has an empty name.  A scanned
 * column of numbers and markers such as "NA" is numeric, although it is stored as "string". */
struct catalog_column catalog_columns_at(const struct catalog_columns_table *table, size_t i);

/* Whether column i is in a file, but the steward has left it out of the description.  It is then
 * called "field3" or "field3_3", and has no type. */
bool catalog_columns_is_left_out(const struct catalog_columns_table *table, size_t i);

/* The number of such columns of a distribution, which may be NULL. */
size_t catalog_columns_count_left_out(const struct catalog_value *distribution);

/* A result other than 0 ends the walk. */
typedef int catalog_columns_fn(void *arg, const struct catalog_columns_table *table,
			       const struct catalog_column *column);

/* Call each for every named column of a listing.  Consecutive files with the same columns count
 * once.  Returns 0, or the result that ended the walk. */
int catalog_columns_walk(const struct catalog_value *listing, catalog_columns_fn *each, void *arg);

/* Whether an encoded listing may have columns; false saves decoding it. */
bool catalog_columns_may_be_in(struct catalog_span encoded);

/* Write a name such as "waterLevel" as "water Level".  Returns false if that is no change. */
bool catalog_columns_divide(const char *name, char ret_words[CATALOG_COLUMNS_WORDS_BYTES]);

/* A column in the stored shape; type and description may be NULL or "".  NULL if out of memory. */
struct catalog_value *catalog_columns_new(const char *name, const char *type,
					  const char *description);

#endif
