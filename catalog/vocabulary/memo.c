#include "catalog/vocabulary/memo.h"

#include <string.h>

#include "catalog/base/hash.h"

#define WAYS 4 /* numbers that a text may have */

/* Whether a number is that of a text whose bytes are still there. */
static bool is_of(const struct catalog_memo *recent, size_t number, uint64_t hash, const char *text,
		  size_t len)
{
	uint64_t at = recent->texts[number].at;

	return recent->texts[number].hash == hash && recent->texts[number].len == len &&
	       recent->written - at <= CATALOG_MEMO_BYTES &&
	       memcmp(recent->bytes + at % CATALOG_MEMO_BYTES, text, len) == 0;
}

bool catalog_memo_find(struct catalog_memo *recent, const char *text, size_t len,
		       size_t *ret_number)
{
	uint64_t hash = catalog_hash_quick(text, len);
	size_t first = hash % CATALOG_MEMO_COUNT / WAYS * WAYS, oldest = first;
	size_t left = CATALOG_MEMO_BYTES - recent->written % CATALOG_MEMO_BYTES;

	*ret_number = CATALOG_MEMO_COUNT;
	if (len == 0 || len > CATALOG_MEMO_BYTES_MAX)
		return false;
	for (size_t i = first; i < first + WAYS; i++) {
		if (is_of(recent, i, hash, text, len)) {
			*ret_number = i;
			return true;
		}
		oldest = recent->texts[i].at < recent->texts[oldest].at ? i : oldest;
	}
	if (left < len) /* a text lies in one piece */
		recent->written += left;
	memcpy(recent->bytes + recent->written % CATALOG_MEMO_BYTES, text, len);
	recent->texts[oldest].hash = hash;
	recent->texts[oldest].at = recent->written;
	recent->texts[oldest].len = (uint32_t)len;
	recent->written += len;
	*ret_number = oldest;
	return false;
}
