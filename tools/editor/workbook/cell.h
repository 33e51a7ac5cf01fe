/* tools/editor/workbook/cell.h - converts between a field of a listing and the text of its cell.
 *
 * `choices` holds the drop-down lists: {property name: [[value, label], ...]}.  A cell shows the
 * label of a value that has one.  Pure functions.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_CELL_H
#define TOOLS_EDITOR_WORKBOOK_CELL_H

#include "tools/editor/workbook/columns.h"

/* Excel allows 32,767 UTF-16 code units.  Escapes count here, because libxlsxwriter counts them. */
#define EDITOR_WORKBOOK_CELL_UNITS_MAX 32767

/* An item of a drop-down list.  The caller owns it; NULL when out of memory. */
struct catalog_value *editor_workbook_cell_choice(const char *value, const char *label);

/* Replace the content of ret_text with the NUL-terminated text of a column that has a property.
 * Returns 0, -ENOMEM. */
int editor_workbook_cell_show(const struct editor_workbook_column *column,
			      const struct catalog_value *choices,
			      const struct catalog_value *listing, struct catalog_buffer *ret_text);

/* If that text is too long for a cell, shorten it to an excerpt and return true. */
bool editor_workbook_cell_shorten(struct catalog_buffer *text);

/* Replace the content of ret_text with text as .xlsx stores it, NUL-terminated: characters that XML
 * forbids, and underscores that look like the start of an escape, become _xHHHH_.
 * Returns 0, -ENOMEM. */
int editor_workbook_cell_escape(const char *text, struct catalog_buffer *ret_text);

/* Store text in the column's field of a working copy (tools/editor/form/model.h), and drop the
 * "original" of what changes.  Returns an enum editor_form_error, or -ENOMEM. */
int editor_workbook_cell_apply(const struct editor_workbook_column *column,
			       const struct catalog_value *choices, const char *text,
			       struct catalog_value *work);

#endif
