/* catalog/reader/foreign.h - recognises common text formats that are not catalogues, so that the
 * error can suggest a format to export instead.
 */
#ifndef CATALOG_READER_FOREIGN_H
#define CATALOG_READER_FOREIGN_H

#include "catalog/reader/reader.h"

/* Test whether text, a file's first block without leading white space, is in such a format.  If so,
 * *ret_error names the format and the next step. */
bool catalog_reader_foreign_is(const char *text, struct catalog_reader_error *ret_error);

/* Test whether such a text is a server's list of the files in a folder. */
bool catalog_reader_foreign_is_index(const char *text);

/* Return a diagnosis for text in which no table was found: it is prose, or its columns are
 * separated only by spaces.  Returns NULL if neither is evident. */
const char *catalog_reader_foreign_prose(const char *text);

#endif
