/* catalog/reader/table/layout.h - applies the stored layout of a source to a table's columns.
 *
 * Headings with the same normalised form, such as "Price" and "Price*", are *twins*.  A first
 * upload numbers their keys by position: "price" and "price#2".  After that, a twin follows its
 * exact heading, so that moving or deleting one never gives another its target.  For this,
 * hold_columns has a line "=KEY=DIGEST" for each stored heading.
 *
 * Identical headings keep their order while their number stays the same; the planner compares
 * their cells (node/source/plan/renamed.h).  A twin that this does not
 * identify gets its own key, such as "price#483920", and is a new column until that key is listed.
 * Its number depends only on the heading, its repetitions and its place among them.
 *
 * Among those lines, "*KEY" sets is_asked of a column, and "+KEY" sets is_as_written.
 */
#ifndef CATALOG_READER_TABLE_LAYOUT_H
#define CATALOG_READER_TABLE_LAYOUT_H

#include "catalog/reader/table/columns.h"

/* Set the key of column i, after those before it: its normalised heading, followed by "#2" for the
 * second column with that heading, and so on. */
void catalog_reader_layout_key(struct catalog_reader_columns *columns, size_t i);

/* Whether map[0..len), which matches a column, may be meant for a twin with another spelling. */
bool catalog_reader_layout_is_for_twin(const struct catalog_reader_columns *columns,
				       const struct catalog_reader_column *column, const char *map,
				       size_t len);

/* Whether a confirmed layout omits a column or withholds rows. */
bool catalog_reader_layout_withholds(const struct catalog_reader_options *options);

/* Replace what the headings suggest with the decisions in options. */
void catalog_reader_layout_apply(struct catalog_reader_columns *columns,
				 const struct catalog_reader_options *options);

/* Check that a table has the columns on which its layout depends.  Returns 0; -ENOMSG if it is an
 * unrelated table in the same file; -EBADMSG.  Both failures set *ret_error. */
struct table;
int catalog_reader_layout_check(struct table *table, struct catalog_reader_error *ret_error);

/* Name the filled columns of options->shown_columns in a row's listing.  Returns 0, -ENOMEM. */
int catalog_reader_layout_show(const struct table *table, struct catalog_value *listing);

/* Test whether a table is the one that the user selected, and not one of several candidates. */
bool catalog_reader_layout_is_selected(const struct table *table);

/* Whether nobody has confirmed the role of the column with this key. */
bool catalog_reader_layout_is_added(const struct catalog_reader_options *options, const char *key);

#endif
