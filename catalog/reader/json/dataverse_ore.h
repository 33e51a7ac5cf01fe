/* catalog/reader/json/dataverse_ore.h - Dataverse's export OAI-ORE, which its archives (bags) hold,
 * too: JSON-LD in form, whose names are those of Dataverse's own fields. */
#ifndef CATALOG_READER_JSON_DATAVERSE_ORE_H
#define CATALOG_READER_JSON_DATAVERSE_ORE_H

#include <stdbool.h>

#include "catalog/base/value.h"

bool catalog_reader_dataverse_ore_is(const struct catalog_value *record);

/* Replace such a *record by the dataset that it describes, with the names of the native API.
 * Returns 0, -ENOMEM. */
int catalog_reader_dataverse_ore_lift(struct catalog_value **record);

#endif
