/* catalog/ledger/proof/entry_pin.h - names one entry of a log, for citations.
 *
 * In the pin "134-9f86d081884c7d659a2feaa0c55ad015", 134 is the entry's number, and the rest is the
 * start of its leaf hash.  A cut-off frees the numbers of the entries that it revokes, so a number
 * alone may later name other content.  A pin matches the same bytes, or nothing.
 *
 * Pure functions.  tools/python/fedcat/_receipt.py makes the same pins.
 */
#ifndef CATALOG_LEDGER_PROOF_ENTRY_PIN_H
#define CATALOG_LEDGER_PROOF_ENTRY_PIN_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

constexpr size_t CATALOG_ENTRY_PIN_NUMBER_DIGITS_MAX = 18;
constexpr size_t CATALOG_ENTRY_PIN_HASH_DIGITS = 32;
constexpr size_t CATALOG_ENTRY_PIN_BYTES =
	sizeof "18446744073709551615-" + CATALOG_ENTRY_PIN_HASH_DIGITS;

struct catalog_entry_pin {
	uint64_t number; /* from 1; 0 if no entry is named */
	char hash[CATALOG_ENTRY_PIN_HASH_DIGITS +
		  1]; /* in lower case; "" if only the number is known */
};

/* Read "N" or "N-HASH" from len bytes.  HASH may be in either case.  Returns 0, -EINVAL. */
[[nodiscard]] int catalog_entry_pin_read(const char *text, size_t len,
					 struct catalog_entry_pin *ret_pin);

/* Write the pin of the entry at index, and return ret_text. */
const char *catalog_entry_pin_write(uint64_t index, struct catalog_span entry,
				    char ret_text[CATALOG_ENTRY_PIN_BYTES]);

/* Whether an entry has the hash of a pin.  Every entry matches "". */
bool catalog_entry_pin_matches(const char *hash, struct catalog_span entry);

#endif
