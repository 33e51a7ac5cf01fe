/* tools/editor/workbook/template.h - converts a filled template into an ordinary table. */
#ifndef TOOLS_EDITOR_WORKBOOK_TEMPLATE_H
#define TOOLS_EDITOR_WORKBOOK_TEMPLATE_H

#include "tools/editor/workbook/table.h"

/* Whether a workbook has rows, and no version of any listing. */
bool editor_workbook_template_is(const struct editor_workbook_table *table);

/* Write CSV whose headings and choices do not depend on the language of the editor.  Returns 0 or,
 * with an empty buffer, -EBADMSG with table->refusal, -EIO, -ENOMEM. */
int editor_workbook_template_convert(struct editor_workbook_table *table,
				     struct catalog_buffer *ret_csv);

#endif
