/* catalog/format/text/relative.h - recognises relative and local links, which other machines cannot
 * follow.
 */
#ifndef CATALOG_FORMAT_TEXT_RELATIVE_H
#define CATALOG_FORMAT_TEXT_RELATIVE_H

/* Test whether text is a relative link, which needs a base URL: "/wells", "files/wells.csv". */
bool catalog_reader_relative_is(const char *text);

/* Test whether text is a path on a local disk or network share, which others cannot reach:
 * "G:\\wells.csv", "\\\\server\\wells.csv", "file:///wells.csv". */
bool catalog_reader_relative_is_local(const char *text);

#endif
