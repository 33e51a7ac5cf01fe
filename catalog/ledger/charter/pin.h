/* catalog/ledger/charter/pin.h - compares a charter with a trusted amendment hash, called a pin.
 *
 * The federation id is the hash of amendment 0.  A later hash also selects a branch of the charter.
 */
#ifndef CATALOG_LEDGER_CHARTER_PIN_H
#define CATALOG_LEDGER_CHARTER_PIN_H

#include "catalog/ledger/charter/charter.h"

/* Whether the hash of an amendment starts with these hexadecimal digits.  The caller checks that
 * there are enough of them. */
[[nodiscard]] bool catalog_pin_matches(const struct catalog_charter *charter, const char *digits);

#endif
