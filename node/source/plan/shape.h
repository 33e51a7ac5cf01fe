/* node/source/plan/shape.h - the members of a layout (layout.h) that say where the datasets are.
 *
 *   sheet          the only sheet to read, or "all"
 *   sheets         [name]: several, instead of `sheet`
 *   known_sheets   [name]: those of the workbook when the layout was confirmed
 *   heading_row    its number as text, or "none"; absent if it is detected in each run
 *   group          KEY: rows with the same value in this column are one dataset; or "none"
 *
 * Functions that return int return 0 or -ENOMEM, unless they say otherwise.
 */
#ifndef NODE_SOURCE_PLAN_SHAPE_H
#define NODE_SOURCE_PLAN_SHAPE_H

#include "catalog/base/value.h"

/* Parse a heading row into the reader's option.  Returns 0, -EINVAL. */
int node_shape_heading_row(const char *text, unsigned *ret_row);

/* Append a list of sheets as the reader takes it, with a NUL. */
int node_shape_join(const struct catalog_value *names, struct catalog_buffer *out);

/* Select the sheets in a list.  Without any name, the reader chooses. */
int node_shape_set_sheets(struct catalog_value *layout, const struct catalog_value *names);

/* Select the grouping column by its heading or key, or "none".  "" removes the choice. */
int node_shape_set_group(struct catalog_value *layout, const char *heading);

/* If another column has taken over the property of the grouping column, group by that. */
struct node_layout;
int node_shape_follow_group(struct node_layout *layout, const struct catalog_value *stored);

/* Apply {name: whether to read it} for new sheets. */
int node_shape_answer_sheets(struct catalog_value *layout, const struct catalog_value *answers);

/* Add a suggested grouping to the open layout with which a new source's file was described. Returns
 * 1 if the file must be described again, 0 if nothing was added, -ENOMEM. */
int node_shape_suggest(struct catalog_value *layout, const struct catalog_value *description);

/* If the reader refused a table that the row check takes for a list, add its proposed titles to
 * that layout.  Returns likewise. */
int node_shape_suggest_title(struct catalog_value *layout, const struct catalog_value *description);

/* Store the described sheets in a proposed layout. */
int node_shape_confirm(struct catalog_value *layout, const struct catalog_value *description);

/* List the visible sheets that are neither known nor selected.  The caller owns the list; NULL when
 * out of memory. */
struct catalog_value *node_shape_new_sheets(const struct catalog_value *layout,
					    const struct catalog_value *description);

#endif
