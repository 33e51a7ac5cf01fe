/* tools/editor/form/columns.h - the columns that a steward pastes into the form of a dataset.
 *
 * The field "/columns/N" has table N of catalog/model/columns.h as CSV.  It also accepts cells from
 * a spreadsheet, one name on each line, or one header row.  Columns in other shapes have no field.
 * If that text is unchanged, the fields of the table (grid.h) apply.
 */
#ifndef TOOLS_EDITOR_FORM_COLUMNS_H
#define TOOLS_EDITOR_FORM_COLUMNS_H

#include "node/http/page/page.h"

/* Apply the changed fields to a working copy (model.h).  Returns 0, -ENOMEM. */
int editor_form_columns_apply(struct catalog_value *work, const struct catalog_value *fields);

/* Add the data of form-columns.html, and append to errors as rows.h does. */
void editor_form_columns_add(struct node_page *page, struct node_view *view,
			     struct node_view *errors, const struct catalog_value *work);

#endif
