/* catalog/search/index/bits.h - the slots of a window as bits. */
#ifndef CATALOG_SEARCH_INDEX_BITS_H
#define CATALOG_SEARCH_INDEX_BITS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/lists/list.h"

bool catalog_index_bits_are_none(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);
uint64_t catalog_index_bits_count(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

/* Tell which bits are set, ascending, if they are at most so many, for which ret_set has room; else
 * false. */
bool catalog_index_bits_list(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS], size_t most,
			     uint16_t *ret_set, size_t *ret_count);

/* Keep the bits that others have too, add theirs, or remove theirs.  The two must not overlap. */
void catalog_index_bits_and(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			    const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS]);
void catalog_index_bits_or(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			   const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS]);
void catalog_index_bits_remove(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			       const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS]);

/* Clear the bits of all but the first slots. */
void catalog_index_bits_keep_first(uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS], uint32_t slots);

#endif
