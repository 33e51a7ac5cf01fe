#include "catalog/ledger/charter/pin.h"

#include <string.h>
#include <strings.h>

bool catalog_pin_matches(const struct catalog_charter *charter, const char *digits)
{
	const struct catalog_hash *hash;
	char hex[CATALOG_HASH_HEX_BYTES];

	for (uint64_t i = 0; (hash = catalog_charter_hash(charter, i)) != NULL; i++) {
		catalog_hash_to_hex(hash, hex);
		if (strncasecmp(hex, digits, strlen(digits)) == 0)
			return true;
	}
	return false;
}
