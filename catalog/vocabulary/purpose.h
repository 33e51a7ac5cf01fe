/* catalog/vocabulary/purpose.h - classifies a purpose of use into the categories that licences and
 * policies distinguish. Purposes are in lower case. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_PURPOSE_H
#define CATALOG_VOCABULARY_PURPOSE_H

#include "catalog/base/buffer.h"

constexpr size_t CATALOG_PURPOSE_BYTES = 65; /* of a text that is split, with the NUL */
constexpr size_t CATALOG_PURPOSE_PARTS_MAX = CATALOG_PURPOSE_BYTES / 3;

struct catalog_purpose_parts {
	size_t count;
	const char *known[CATALOG_PURPOSE_PARTS_MAX]; /* constants */
	char unknown[CATALOG_PURPOSE_BYTES];          /* the remaining words; may be "" */
};

/* Split a use into its purposes: "commercial ai-training for drones" has "commercial", "ai
 * training" and the unknown "drones".  Words such as "for" and "use" are no part, so there may be
 * none.  A text that is too long always has an unknown part. */
void catalog_purpose_split(const char *text, struct catalog_purpose_parts *ret_parts);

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
