/* tools/editor/workbook/module.h - the routes and the shared state of this folder. */
#ifndef TOOLS_EDITOR_WORKBOOK_MODULE_H
#define TOOLS_EDITOR_WORKBOOK_MODULE_H

#include "catalog/base/value.h"
#include "tools/editor/http/routes.h"

extern const struct editor_module editor_workbook_module;

/* Append a row of texts to a table, which is a list or NULL.  Returns 0, -ENOMEM. */
int editor_workbook_add_row(struct catalog_value *table, const char *const *cells, size_t count);

/* Respond with such a table as a workbook.  Its first row has the headings. */
int editor_workbook_send_table(struct editor_request *request, const struct catalog_value *table,
			       const char *name);

#endif
