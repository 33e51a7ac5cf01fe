/* tools/command/sheet.h - writes a CSV file that opens correctly in a spreadsheet.
 *
 * The file is UTF-8 with a byte order mark, and every cell is quoted. catalog/base/csv.h guards
 * against formulas.
 */
#ifndef TOOLS_COMMAND_SHEET_H
#define TOOLS_COMMAND_SHEET_H

#include <stddef.h>

#include "node/error.h"

struct tools_sheet;

/* Create the file that will replace path, with a header row.  The caller owns *ret_sheet.
 * path must outlive it.  Returns 0, -ENAMETOOLONG, -ENOMEM, or a file system error. */
int tools_sheet_open(const char *path, const char *const *titles, size_t count,
		     struct tools_sheet **ret_sheet, struct node_error *ret_error);

/* Add a row with one cell per title; NULL is an empty cell.  Errors are reported by _close. */
void tools_sheet_add(struct tools_sheet *sheet, const char *const *cells);

/* Close the file and move it to path, or discard it.  NULL is allowed.
 * Returns 0, or the write error. */
int tools_sheet_close(struct tools_sheet *sheet, bool is_wanted, struct node_error *ret_error);

#endif
