/* catalog/format/text/relative.h - recognises relative and local links, which other machines cannot
 * follow.
 */
#ifndef CATALOG_FORMAT_TEXT_RELATIVE_H
#define CATALOG_FORMAT_TEXT_RELATIVE_H

#include <stdbool.h>

/* Whether text is a link without a host, "/wells" or "files/wells.csv", which is whole once
 * somebody says below what it lies. */
bool catalog_reader_relative_is(const char *text);

/* Whether text is a file on somebody's disk or in a house's network, which leads nobody else to it:
 * "G:\\wells.csv", "\\\\server\\wells.csv", "file:///wells.csv". */
bool catalog_reader_relative_is_local(const char *text);

#endif
