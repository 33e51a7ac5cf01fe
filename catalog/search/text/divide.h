/* catalog/search/text/divide.h - segments scripts written without spaces into words, using ICU's
 * dictionaries.
 *
 * Threads  one caller at a time for each struct; creating one is expensive.
 */
#ifndef CATALOG_SEARCH_TEXT_DIVIDE_H
#define CATALOG_SEARCH_TEXT_DIVIDE_H

#include <stdint.h>

struct catalog_index_divide;

/* The caller owns *ret_divide.  Returns 0, -ENOMEM. */
int catalog_index_divide_new(struct catalog_index_divide **ret_divide);
void catalog_index_divide_free(struct catalog_index_divide *divide); /* NULL is allowed */

/* Begin with a run of UTF-16, at most CATALOG_INDEX_RUN_BYTES_MAX units, which are copied.
 * Returns 0, -ENOMEM. */
int catalog_index_divide_begin(struct catalog_index_divide *divide, const uint16_t *units,
			       int32_t count);

/* Where the next word ends, which begins where the one before did; -1 after the last. */
int32_t catalog_index_divide_next(struct catalog_index_divide *divide);

#endif
