/* catalog/base/digest.h - the SHA-256 of bytes, as 64 lower-case digits and a NUL. */
#ifndef CATALOG_BASE_DIGEST_H
#define CATALOG_BASE_DIGEST_H

#include "catalog/base/hash.h"

static inline void catalog_digest(const void *bytes, size_t len,
				  char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash hash;

	catalog_hash_of(bytes, len, &hash);
	catalog_hash_to_hex(&hash, ret_hex);
}

#endif
