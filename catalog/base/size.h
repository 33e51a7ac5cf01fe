/* catalog/base/size.h - parses file sizes written as text. */
#ifndef CATALOG_BASE_SIZE_H
#define CATALOG_BASE_SIZE_H

#include <stdint.h>

/* Parse "1234", "1.5e3", "1,234,567", "1.234.567", "12,5 MB" or "350 KiB".  *ret_changed reports
 * that it was not a plain number.  A single separator before three digits is a thousands separator
 * in a byte count, and ambiguous before a unit ("1,500 KB").  Returns 0, -EBADMSG. */
int catalog_size_read(const char *text, int64_t *ret_bytes, bool *ret_changed);

#endif
