/* catalog/reader/workbook/docx.h - reads the tables of a Word document (.docx). */
#ifndef CATALOG_READER_WORKBOOK_DOCX_H
#define CATALOG_READER_WORKBOOK_DOCX_H

#include "catalog/reader/workbook/workbook.h"

/* Add a tab for each table to workbook.  Returns 0, -ENOENT if there is no table, -EBADMSG and
 * *ret_error if the file is damaged, -EIO, -ENOSPC, -ENOMEM. */
int catalog_reader_docx_open(struct catalog_reader_workbook *workbook,
			     struct catalog_reader_error *ret_error);

/* Write the rows of table number i into sheet.  Returns as catalog_reader_docx_open(), -E2BIG if
 * the table is over a limit. */
int catalog_reader_docx_read(struct catalog_reader_workbook *workbook, size_t i,
			     struct catalog_reader_sheet *sheet,
			     struct catalog_reader_error *ret_error);

#endif
