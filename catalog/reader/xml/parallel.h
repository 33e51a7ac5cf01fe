/* catalog/reader/xml/parallel.h - joins DDI elements that are repeated for each language. */
#ifndef CATALOG_READER_XML_PARALLEL_H
#define CATALOG_READER_XML_PARALLEL_H

#include "catalog/format/build/build.h"

/* The number of elements in a list that precede their translations.  A list has translations if it
 * consists of equally long runs, one for each language, whose codes, dates and links agree.
 * Otherwise this is the length of the list. */
size_t catalog_reader_parallel_count(const struct catalog_value *list);

/* Add the translations of element i to the "name" of its node, and keep their attributes where they
 * differ.  count is the result of catalog_reader_parallel_count().  Errors are sticky in build. */
void catalog_reader_parallel_join(struct catalog_reader_build *build,
				  const struct catalog_value *list, size_t i, size_t count,
				  struct catalog_value *node);

#endif
