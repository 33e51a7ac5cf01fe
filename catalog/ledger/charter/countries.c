#include "catalog/ledger/charter/countries.h"

#include "catalog/ledger/charter/rules.h"

const char *catalog_charter_countries_admitted(const struct catalog_charter *charter,
					       uint32_t member)
{
	const struct catalog_charter_rules *state = atomic_load(&charter->state);
	const struct catalog_charter_rules_log *log = catalog_charter_rules_log(state, member);

	return log != NULL ? log->admitted_country : "";
}

const struct catalog_hash *catalog_charter_countries_digest(const struct catalog_charter *charter)
{
	return &atomic_load(&charter->state)->renames;
}
