/* catalog/ledger/charter/countries.h - how renames have changed the members' countries. */
#ifndef CATALOG_LEDGER_CHARTER_COUNTRIES_H
#define CATALOG_LEDGER_CHARTER_COUNTRIES_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"

/* The country with which a member was admitted, borrowed; "" if there is no such member. */
const char *catalog_charter_countries_admitted(const struct catalog_charter *charter,
					       uint32_t member);

/* A digest of all changes of a member's title or country so far, borrowed; zeros if there were
 * none. */
const struct catalog_hash *catalog_charter_countries_digest(const struct catalog_charter *charter);

#endif
