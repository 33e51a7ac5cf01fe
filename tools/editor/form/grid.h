/* tools/editor/form/grid.h - the editable table of columns in the form of a dataset.
 *
 * A grid is a table of catalog/model/columns.h or the schema of an attached file.  Its KEY is the
 * table's position or the file's checksum.  Names have no field, because they must match the file.
 *
 *   /columns/KEY/type/N, /columns/KEY/description/N    of column N
 *   /columns/KEY/headings    "yes" confirms the names of an unconfirmed grid, "no" removes them
 *                            or, if the question is about new names, leaves those columns out
 *
 * A column can be left out.  A table simply loses it.  In an attached file it becomes a blank
 * column, without a heading or type and called "field3" or the like, until cut.h removes it.
 *
 * The names of an unconfirmed grid may be data, so a working copy with one must not get a plan.
 * Pure functions.
 */
#ifndef TOOLS_EDITOR_FORM_GRID_H
#define TOOLS_EDITOR_FORM_GRID_H

#include "node/http/page/view.h"

#define EDITOR_FORM_GRID_UNCONFIRMED "@unconfirmed" /* a key of a grid: true, or new names */
/* A key of a distribution: a map from the positions that this edit has left out to their former
 * descriptions.  It outlasts the grid, so that rejecting the header does not publish the cells. */
#define EDITOR_FORM_GRID_OMITTED "@omitted"

/* The grid of a distribution, and the columns of a grid.  Borrowed; NULL if there is none. */
const struct catalog_value *editor_form_grid_of(const struct catalog_value *file);
const struct catalog_value *editor_form_grid_columns(const struct catalog_value *grid);

/* Apply the fields of one grid; the answer "no" leaves it without columns.  Returns 0, -ENOMEM. */
int editor_form_grid_apply(struct catalog_value *grid, const char *key,
			   const struct catalog_value *fields);

/* The same for the files of a working copy (model.h). */
int editor_form_grid_apply_files(struct catalog_value *work, const struct catalog_value *fields);

/* Whether a working copy has an unconfirmed grid. */
bool editor_form_grid_any_unconfirmed(const struct catalog_value *work);

/* Whether two grids have the same names in the same order. */
bool editor_form_grid_matches(const struct catalog_value *a, const struct catalog_value *b);

/* Copy the descriptions of an older grid, and its types unless they are those of the list
 * measured, which may be NULL.  Returns 0, -ENOMEM. */
int editor_form_grid_inherit(struct catalog_value *grid, const struct catalog_value *old,
			     const struct catalog_value *measured);

/* Add "grid" for form-grid.html.  file is the grid's distribution, and findings are those of
 * attachment/pending.h; both may be NULL. */
void editor_form_grid_add(struct node_view *view, const struct catalog_value *grid, const char *key,
			  const struct catalog_value *file, const struct catalog_value *findings);

/* Whether a grid has a column for each name in another. */
bool editor_form_grid_covers(const struct catalog_value *grid, const struct catalog_value *part);

/* Leave the column "KEY/N" out of a working copy, if it exists.  If a table shares it with the
 * copy's attached sample, which may be NULL, both lose it.  With keeps, a file gets back a column
 * that this edit has left out.  Returns 0, -ENOMEM. */
int editor_form_grid_omit(struct catalog_value *work, const struct catalog_value *sample,
			  const char *path, bool keeps);

/* Leave out an existing column of a distribution.  Returns 0, -ENOMEM. */
int editor_form_grid_make_blank(struct catalog_value *file, size_t at);

/* Whether a distribution's file contains a column that is left out: at a position, or anywhere. */
bool editor_form_grid_is_omitted(const struct catalog_value *file, size_t at);
bool editor_form_grid_omits(const struct catalog_value *file);

/* A table keeps no trace of a column that was left out.  If a new file's grid has all columns of
 * one of a list of tables and more, make it unconfirmed, with the further names.  Returns 0,
 * -ENOMEM. */
int editor_form_grid_ask_if_wider(struct catalog_value *grid, const struct catalog_value *tables);

/* The columns of a file's grid that are not blank.  The caller owns them; NULL when out of memory.
 */
struct catalog_value *editor_form_grid_named(const struct catalog_value *grid);

/* Remove all that depends on a file's header: its columns, row count, sheet and decimal mark.  The
 * format, delimiter and encoding stay, so that a page can show the first rows. */
int editor_form_grid_reject(struct catalog_value *file);

#endif
