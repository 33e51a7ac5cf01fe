/* catalog/reader/foreign.h - recognises common text formats that are not catalogues, so that the
 * error can suggest a format to export instead.
 */
#ifndef CATALOG_READER_FOREIGN_H
#define CATALOG_READER_FOREIGN_H

#include <stdbool.h>

#include "catalog/reader/reader.h"

/* Whether text, the first block of a file without white space in front, is such a one; then it is
 * named in *ret_error, with what to do. */
bool catalog_reader_foreign_is(const char *text, struct catalog_reader_error *ret_error);

/* What to say of a text in which no table is found: that it is running text, or that nothing but
 * spaces parts its columns; NULL if it may be anything. */
const char *catalog_reader_foreign_prose(const char *text);

#endif
