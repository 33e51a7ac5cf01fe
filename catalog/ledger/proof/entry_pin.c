#include "catalog/ledger/proof/entry_pin.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/ledger/proof/merkle.h"

int catalog_entry_pin_read(const char *text, size_t len, struct catalog_entry_pin *ret_pin)
{
	struct catalog_entry_pin pin = {0};
	size_t at = 0;

	for (; at < len && at < CATALOG_ENTRY_PIN_NUMBER_DIGITS_MAX &&
	       isdigit((unsigned char)text[at]);
	     at++)
		pin.number = 10 * pin.number + (uint64_t)(text[at] - '0');
	if (pin.number == 0 ||
	    (at < len && (text[at] != '-' || len - at - 1 != CATALOG_ENTRY_PIN_HASH_DIGITS)))
		return -EINVAL;
	for (size_t i = 0; at + 1 + i < len; i++) {
		unsigned char digit = (unsigned char)text[at + 1 + i];

		if (!isxdigit(digit))
			return -EINVAL;
		pin.hash[i] = (char)tolower(digit);
	}
	*ret_pin = pin;
	return 0;
}

static void write_hash(struct catalog_span entry, char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash leaf;

	catalog_merkle_leaf(entry, &leaf);
	catalog_hash_to_hex(&leaf, ret_hex);
	ret_hex[CATALOG_ENTRY_PIN_HASH_DIGITS] = '\0';
}

const char *catalog_entry_pin_write(uint64_t index, struct catalog_span entry,
				    char ret_text[CATALOG_ENTRY_PIN_BYTES])
{
	char hex[CATALOG_HASH_HEX_BYTES];

	write_hash(entry, hex);
	(void)snprintf(ret_text, CATALOG_ENTRY_PIN_BYTES, "%" PRIu64 "-%.*s", index + 1,
		       (int)CATALOG_ENTRY_PIN_HASH_DIGITS, hex); /* it fits */
	return ret_text;
}

bool catalog_entry_pin_matches(const char *hash, struct catalog_span entry)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	if (hash[0] == '\0')
		return true;
	write_hash(entry, hex);
	return strcmp(hex, hash) == 0;
}
