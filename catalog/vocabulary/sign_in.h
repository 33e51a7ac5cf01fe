/* catalog/vocabulary/sign_in.h - recognises files that cannot be fetched anonymously, because they
 * need credentials, payment or approval.
 *
 * Catalogues often call such data public and mention the obstacle only in a description. The
 * phrases are in catalog/data/sign_in.txt. Pure functions; without memory, the answer is true.
 */
#ifndef CATALOG_VOCABULARY_SIGN_IN_H
#define CATALOG_VOCABULARY_SIGN_IN_H

#include "catalog/base/value.h"

/* Whether the access rights or texts of a listing state an obstacle for all of its files. */
bool catalog_sign_in_is_for_all(const struct catalog_value *listing);

/* Whether the texts of a distribution, or the name of its bucket, state one. */
bool catalog_sign_in_is_for_file(const struct catalog_value *file);

#endif
