/* catalog/search/lists/little_endian.h - reads and writes unaligned little-endian integers in the
 * search index.
 */
#ifndef CATALOG_SEARCH_LISTS_LITTLE_ENDIAN_H
#define CATALOG_SEARCH_LISTS_LITTLE_ENDIAN_H

#include <endian.h>
#include <stdint.h>
#include <string.h>

static inline uint16_t catalog_index_little_endian_u16(const uint8_t *bytes)
{
	uint16_t n;

	memcpy(&n, bytes, sizeof n);
	return le16toh(n);
}

static inline uint32_t catalog_index_little_endian_u32(const uint8_t *bytes)
{
	uint32_t n;

	memcpy(&n, bytes, sizeof n);
	return le32toh(n);
}

static inline void catalog_index_little_endian_put_u16(uint8_t *bytes, uint16_t n)
{
	n = htole16(n);
	memcpy(bytes, &n, sizeof n);
}

static inline void catalog_index_little_endian_put_u32(uint8_t *bytes, uint32_t n)
{
	n = htole32(n);
	memcpy(bytes, &n, sizeof n);
}

#endif
