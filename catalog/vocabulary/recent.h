/* catalog/vocabulary/recent.h - maps recently seen strings to slot numbers, so that a caller can
 * cache a result for each. Catalogues repeat a few strings many times.
 *
 * Initialise with {0}.
 *
 * Limits   CATALOG_RECENT_COUNT strings; the oldest is evicted.
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_VOCABULARY_RECENT_H
#define CATALOG_VOCABULARY_RECENT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CATALOG_RECENT_COUNT     512
#define CATALOG_RECENT_BYTES     32768u /* of all texts */
#define CATALOG_RECENT_BYTES_MAX 4096   /* of one; a longer one has no number */

struct catalog_recent {
	uint64_t written; /* bytes, ever */
	struct {
		uint64_t hash, at; /* counted as written is */
		uint32_t len;
	} texts[CATALOG_RECENT_COUNT];
	char bytes[CATALOG_RECENT_BYTES];
};

/* Give a text its number below CATALOG_RECENT_COUNT, or that if it has none.  Whether it had it
 * before; if not, the number is its own from now on, and no longer another's. */
bool catalog_recent_find(struct catalog_recent *recent, const char *text, size_t len,
			 size_t *ret_number);

#endif
