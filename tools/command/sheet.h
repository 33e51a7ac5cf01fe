/* tools/command/sheet.h - writes a CSV file that opens correctly in a spreadsheet.
 *
 * The file is UTF-8 with a byte order mark, and every cell is quoted. catalog/base/csv.h guards
 * against formulas.
 */
#ifndef TOOLS_COMMAND_SHEET_H
#define TOOLS_COMMAND_SHEET_H

#include <stdbool.h>
#include <stddef.h>

#include "node/error.h"

struct tools_sheet;

/* Begin the file that will take path's place, with a row of titles.  The caller owns *ret_sheet.
 * Returns 0, -ENAMETOOLONG, -ENOMEM, or what the file system says. */
int tools_sheet_open(const char *path, const char *const *titles, size_t count,
		     struct tools_sheet **ret_sheet, struct node_error *ret_error);

/* Add a row of as many cells; NULL is an empty one.  What goes wrong is told at the end. */
void tools_sheet_add(struct tools_sheet *sheet, const char *const *cells);

/* End it: put it at path, or drop it.  NULL is allowed.  Returns 0, or why it could not be written.
 */
int tools_sheet_close(struct tools_sheet *sheet, bool is_wanted, struct node_error *ret_error);

#endif
