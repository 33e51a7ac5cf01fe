/* node/source/layout.h - the stored decisions about how a source's file is read.
 *
 * A layout is a map, all of whose members are optional:
 *
 *   sheet, encoding, date_order, language, mapping   as the reader's options
 *   sheets, known_sheets, heading_row, group       see shape.h
 *   columns      {KEY: "title@fr" | ... | "extra" | "omit"}; other columns are not published
 *   visibility   {column: KEY, public: [value], private: [value]}; other values hold their rows
 *   holds        [KEY]: further columns, such as "Confidential?", that hold the rows they mark
 *   accepted     {public: ["KEY=value"], private: [...], complete}: for `holds`; any value that is
 *                not public holds its row.  Without `complete`, see accepted.h
 *   added        [KEY]: mapped later and not in `holds`; they hold rows as unlisted columns do. The
 *                reader receives them as "?KEY" in hold_columns
 *   retired      [KEY]: gave terms or withheld rows, and have no successor.  While one is missing,
 *                a new heading stops the run.  The reader receives them as "!KEY"
 *   empty        [KEY]: had no values, so the editor asks when they get one.  The omitted ones hold
 *                rows as `added` columns do
 *   lost         [property]: its column of terms or access has gone.  Until a column or default
 *                gives it, listings keep their values and new rows are held
 *   positions    {KEY: its index when the last column was added}
 *   several      true: the input has several tables, each of which may lack columns
 *   open         true: unlisted columns are read as by plain `publish`
 *
 * For a new source, read the file with an open layout or none, propose a layout from the
 * description, have it confirmed, and read the file again with it.  If a column on which the layout
 * depends is missing, the reader describes the table and fails before its first record.
 *
 * A `heading` argument is a heading or a key.  Functions that return int return 0 or -ENOMEM.
 */
#ifndef NODE_SOURCE_LAYOUT_H
#define NODE_SOURCE_LAYOUT_H

#include "catalog/base/heading.h"
#include "catalog/reader/core/types.h"
#include "node/source/description.h"

#define NODE_LAYOUT_KEY_BYTES (CATALOG_HEADING_BYTES_MAX + 12)
#define NODE_LAYOUT_MATCH_MIN 60 /* the score from which a source is worth suggesting */

/* Whether a layout lists its columns and publishes no others. */
bool node_layout_is_closed(const struct catalog_value *layout);

/* The target of a column, borrowed; NULL if the layout does not list it. */
const char *node_layout_target(const struct catalog_value *layout, const char *heading);

/* Set the target of a column.  As in --map, "none" omits it and stops it from withholding rows, and
 * "visibility" omits it and makes it the visibility column. */
int node_layout_set_column(struct catalog_value *layout, const char *heading, const char *target);

/* Likewise for --map, where nobody is asked whether a new column holds rows: it goes on doing so.
 */
int node_layout_map(struct catalog_value *layout, const char *heading, const char *target);

/* Remove each stored column that a file lacks if layout gives its target to a new column. */
int node_layout_replace(struct catalog_value *layout, const struct catalog_value *stored,
			const struct catalog_value *description);

/* Add to `retired` the columns that restrict in stored, but no longer in layout. */
int node_layout_retire(struct catalog_value *layout, const struct catalog_value *stored);

/* Add an item to `empty` or `lost`, or remove it.  A list without items is dropped. */
int node_layout_set_listed(struct catalog_value *layout, const char *list, const char *item,
			   bool is_listed);

/* Whether a column gives a property, in any language. */
bool node_layout_gives(const struct catalog_value *layout, const char *property);

/* Whether a layout omits a column or withholds rows. */
bool node_layout_withholds(const struct catalog_value *layout);

/* Whether a described file may have a column. */
bool node_layout_describes(const struct catalog_value *description, const char *heading);

/* Select the visibility column, or none if heading is NULL.  Another column's values are dropped.
 */
int node_layout_set_visibility(struct catalog_value *layout, const char *heading);

/* Decide a value of the visibility column or, without one, of all `holds`.  "HEADING=value" selects
 * a column, which then holds rows.  Also returns -ENOENT if no column withholds rows. */
int node_layout_set_value(struct catalog_value *layout, const char *value, bool is_public);

/* Decide a value of the visibility column, unless it is decided already. */
int node_layout_default_value(struct catalog_value *layout, const char *value, bool is_public);

/* Add a column to `holds`, or remove it. */
int node_layout_set_hold(struct catalog_value *layout, const char *heading, bool holds);

/* Decide one value of a column in `holds`, or set `complete`. */
int node_layout_accept(struct catalog_value *layout, const char *key, const char *value,
		       bool is_public);
int node_layout_set_complete(struct catalog_value *layout);

/* The decision on a described value of a column in `holds`: "public", "private" or "undecided".  It
 * is "" for other columns, and for values that need no decision. */
const char *node_layout_verdict(const struct catalog_value *layout, const char *key,
				const struct catalog_value *value);

/* The key of a heading; the result is heading, key or a constant. */
const char *node_layout_key(const char *heading, char key[NODE_LAYOUT_KEY_BYTES]);

/* Whether a column with this heading can have the key. */
bool node_layout_has_key(const char *heading, const char *key);

/* The memory behind the reader's options; {0} is empty. */
struct node_layout_options {
	struct catalog_buffer texts;
	const char **maps;
};

/* Set is_source and the options that layout (may be NULL) decides; its columns replace `maps`.
 * options then borrows from layout and storage.  Close storage even after a failure. */
int node_layout_apply(const struct catalog_value *layout, struct node_layout_options *storage,
		      struct catalog_reader_options *options);
void node_layout_options_close(struct node_layout_options *storage);

/* Compare a layout with the description of a file that was read with it:
 *
 *   new_columns   [heading]
 *   new_sheets    [name]
 *   unmatched_columns [KEY]: omitted, but neither in this file nor known from an earlier one
 *   new_values    [{column, value, rows}]
 *   missing       [{column: KEY, role: "identifier" | "title" | "visibility" | "hold" |
 *                 "published"}]
 *
 * The caller owns the result; NULL when out of memory. */
struct catalog_value *node_layout_changes(const struct catalog_value *layout,
					  const struct catalog_value *description);

/* The percentage of columns that a layout and a file share; 0 if either has none. */
unsigned node_layout_match(const struct catalog_value *layout,
			   const struct catalog_value *description);

/* Store how a file spells the headings of the layout's columns.  Returns 0, -ENOMEM. */
int node_layout_add_headings(struct catalog_value *layout, const struct catalog_value *description);

/* The heading to show for a key; the key itself (may be NULL) if none is stored. */
const char *node_layout_heading(const struct catalog_value *layout, const char *key);

#endif
