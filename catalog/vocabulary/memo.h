/* catalog/vocabulary/memo.h - maps recently seen strings to slot numbers, so that a caller can
 * cache a result for each. Catalogues repeat a few strings many times.
 *
 * Initialise with {0}.
 *
 * Limits   CATALOG_MEMO_COUNT strings; the oldest is evicted.
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_VOCABULARY_MEMO_H
#define CATALOG_VOCABULARY_MEMO_H

#include <stddef.h>
#include <stdint.h>

#define CATALOG_MEMO_COUNT     512
#define CATALOG_MEMO_BYTES     32768u /* of all texts */
#define CATALOG_MEMO_BYTES_MAX 4096   /* of one; a longer one has no number */

struct catalog_memo {
	uint64_t written; /* bytes, ever */
	struct {
		uint64_t hash, at; /* counted as written is */
		uint32_t len;
	} texts[CATALOG_MEMO_COUNT];
	char bytes[CATALOG_MEMO_BYTES];
};

/* Give a text its number below CATALOG_MEMO_COUNT, or that if it has none.  Whether it had it
 * before; if not, the number is its own from now on, and no longer another's. */
bool catalog_memo_find(struct catalog_memo *recent, const char *text, size_t len,
		       size_t *ret_number);

#endif
