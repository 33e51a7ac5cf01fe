/* catalog/vocabulary/purpose.h - classifies a purpose of use into the categories that licences and
 * policies distinguish. Purposes are in lower case. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_PURPOSE_H
#define CATALOG_VOCABULARY_PURPOSE_H

#include "catalog/base/buffer.h"

/* Return the ODRL action as a constant: "commercialize" for "commercial use", "distribute",
 * "derive", or otherwise (also for NULL) "use". */
const char *catalog_purpose_action(const char *purpose);

/* Test whether purpose is NULL, has an action other than "use", or is known to be general use:
 * research, education or non-commercial use. */
bool catalog_purpose_is_recognised(const char *purpose);

/* Test whether purpose is commercial, in any portal language: "commercial_use", "kommerziell". */
bool catalog_purpose_is_commercial(struct catalog_span purpose);

/* Test whether purpose is a term for non-commercial use: "noncommercial", "not_for_commerce". */
bool catalog_purpose_is_not_commercial(struct catalog_span purpose);

#endif
