/* catalog/reader/table/layout.h - applies the stored layout of a source to a table's columns. */
#ifndef CATALOG_READER_TABLE_LAYOUT_H
#define CATALOG_READER_TABLE_LAYOUT_H

#include "catalog/reader/table/columns.h"

/* Set the key of column i, after those before it: its normalised heading, followed by "#2" for the
 * second column with that heading, and so on. */
void catalog_reader_layout_key(struct catalog_reader_columns *columns, size_t i);

/* Whether a confirmed layout omits a column or withholds rows. */
bool catalog_reader_layout_withholds(const struct catalog_reader_options *options);

/* Replace what the headings suggest with the decisions in options. */
void catalog_reader_layout_apply(struct catalog_reader_columns *columns,
				 const struct catalog_reader_options *options);

/* Check that a table has the columns on which its layout depends.  Returns 0; -ENOMSG if it is an
 * unrelated table in the same file; -EBADMSG.  Both failures set *ret_error. */
struct table;
int catalog_reader_layout_check(struct table *table, struct catalog_reader_error *ret_error);

/* Test whether a table is the one that the user selected, and not one of several candidates. */
bool catalog_reader_layout_is_selected(const struct table *table);

/* Whether nobody has confirmed the role of the column with this key. */
bool catalog_reader_layout_is_added(const struct catalog_reader_options *options, const char *key);

#endif
