/* catalog/reader/workbook/xlsx_strings.h - reads the shared strings of an .xlsx file. */
#ifndef CATALOG_READER_WORKBOOK_XLSX_STRINGS_H
#define CATALOG_READER_WORKBOOK_XLSX_STRINGS_H

#include "catalog/format/spool/strings.h"
#include "catalog/reader/workbook/zip.h"

/* Read the texts of a part into strings.  Returns as catalog_reader_zip_read(), -E2BIG, -EIO. */
int catalog_reader_xlsx_strings_read(struct catalog_reader_zip *zip, const char *part,
				     struct catalog_reader_strings *strings,
				     struct catalog_reader_error *ret_error);

/* Decode _x000D_ in text from offset on, as .xlsx writes what XML cannot.
 * Control characters are left out. */
void catalog_reader_xlsx_strings_unescape(struct catalog_buffer *text, size_t offset);

#endif
