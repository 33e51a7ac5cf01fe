/* tools/editor/workbook/write.h - writes listings as an .xlsx workbook, in constant memory.
 *
 * Every cell is a string in a column with text format, so nothing is a formula, number or date.
 *
 * Threads  any; workbooks are written one at a time.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_WRITE_H
#define TOOLS_EDITOR_WORKBOOK_WRITE_H

#include "node/http/page/page.h"
#include "tools/editor/workbook/snapshot.h"

struct editor_workbook_content {
	struct node_page *page; /* gives the language of headings and choices */
	const char *language;   /* of text columns if there is no listing */
	const char *federation, *member;
	struct editor_workbook_snapshot *snapshot; /* NULL: write the empty template */
	const char *temporary_dir;
	/* Lists of texts to write as a plain sheet, in place of all the above; NULL: none. */
	const struct catalog_value *table;
};

/* Write the workbook to an unnamed file.  The caller closes *ret_file.  Returns 0, -E2BIG if there
 * are more than EDITOR_PLAN_ITEMS_MAX listings, -ENOMEM, or an error of the file system. */
int editor_workbook_write(const struct editor_workbook_content *content, int *ret_file,
			  struct node_error *ret_error);

#endif
