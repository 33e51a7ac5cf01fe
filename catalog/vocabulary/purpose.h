/* catalog/vocabulary/purpose.h - classifies a purpose of use into the categories that licences and
 * policies distinguish. Purposes are in lower case. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_PURPOSE_H
#define CATALOG_VOCABULARY_PURPOSE_H

#include <stdbool.h>

#include "catalog/base/buffer.h"

/* ODRL's action: "commercialize" for "commercial use", "distribute", "derive", else "use", also for
 * NULL.  A constant. */
const char *catalog_purpose_action(const char *purpose);

/* Whether it is commerce, in a language of the pages: "commercial_use", "kommerziell". */
bool catalog_purpose_is_commercial(struct catalog_span purpose);

/* Whether it is all but commerce, as vocabularies write it: "noncommercial", "not_for_commerce". */
bool catalog_purpose_is_not_commercial(struct catalog_span purpose);

#endif
