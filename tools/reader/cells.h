/* tools/reader/cells.h - answers the request of node/reader/cells.h. */
#ifndef TOOLS_READER_CELLS_H
#define TOOLS_READER_CELLS_H

#include "catalog/reader/table/rows.h"
#include "tools/reader/request.h"

/* Respond with the cells of a workbook.  Returns as catalog_reader_workbook_each_sheet() and
 * tools_channel_end(). */
int tools_cells_read(struct tools_request *request);

/* Send one row as an ITEM. */
int tools_cells_send_row(const struct catalog_reader_row *row);

#endif
