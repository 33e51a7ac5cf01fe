/* catalog/reader/core/preamble.h - skips text before an XML document that is not part of it or no
 * longer applies.
 */
#ifndef CATALOG_READER_CORE_PREAMBLE_H
#define CATALOG_READER_CORE_PREAMBLE_H

#include <stddef.h>

/* Blank it in the first block of a text, which is UTF-8 now: the encoding that a declaration names,
 * and what may not stand before one. */
void catalog_reader_preamble_blank(char *block, size_t len);

#endif
