/* catalog/reader/core/secrets.h - keeps the private parts of link cells out of a listing.
 *
 * A listing's "original" has the source's value of each repaired property.  For a link that was
 * dropped or cut from other text, that value is often a path on a file server or an access code.
 * It goes into the run's report instead, as does the fact that a URL had a password.
 *
 * `reported` is a map from paths to values.  It is created when needed, and the caller frees it.
 * Both functions count their repairs in build, and return 0, -ENOMEM.
 */
#ifndef CATALOG_READER_CORE_SECRETS_H
#define CATALOG_READER_CORE_SECRETS_H

#include "catalog/format/build/build.h"

/* Remove the passwords of URLs from all of build->listing. */
int catalog_reader_secrets_remove_passwords(struct catalog_reader_build *build,
					    struct catalog_value **reported);

/* Move each original link that says more than the published links do. */
int catalog_reader_secrets_move_originals(struct catalog_reader_build *build,
					  struct catalog_value **reported);

#endif
