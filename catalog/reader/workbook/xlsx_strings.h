/* catalog/reader/workbook/xlsx_strings.h - reads the shared strings of an .xlsx file. */
#ifndef CATALOG_READER_WORKBOOK_XLSX_STRINGS_H
#define CATALOG_READER_WORKBOOK_XLSX_STRINGS_H

#include "catalog/format/spool/strings.h"
#include "catalog/reader/workbook/zip.h"

/* Follow an element within a string, and append the mark of a run's font (struck.h).  Returns 0,
 * -ENOMEM. */
int catalog_reader_xlsx_strings_mark(const struct catalog_reader_zip_element *element,
				     struct catalog_buffer *text);

/* Read a shared strings part into strings, with those marks.  Returns as catalog_reader_zip_read(),
 * -E2BIG, -EIO. */
int catalog_reader_xlsx_strings_read(struct catalog_reader_zip *zip, const char *part,
				     struct catalog_reader_strings *strings,
				     struct catalog_reader_error *ret_error);

/* Decode escapes such as _x000D_, which .xlsx uses for characters that XML cannot represent,
 * starting at offset.  Control characters are dropped. */
void catalog_reader_xlsx_strings_unescape(struct catalog_buffer *text, size_t offset);

#endif
