/* catalog/ledger/publish/prefix.h - the id prefixes that separate a member's sources.
 *
 * An id belongs to the source with the longest matching prefix, or else to the source without a
 * prefix.
 */
#ifndef CATALOG_LEDGER_PUBLISH_PREFIX_H
#define CATALOG_LEDGER_PUBLISH_PREFIX_H

#include <stdint.h>

#include "catalog/model/id.h"
#include "catalog/base/value.h"

#define CATALOG_PREFIX_BYTES_MAX 100

/* Test whether id belongs to prefix or, if that is "", to none of the prefixes. */
[[nodiscard]] bool catalog_prefix_owns(const struct catalog_value *prefixes, const char *prefix,
				       const char *id);

/* Precedes the complete id of a listing that was moved to a source with another prefix. */
#define CATALOG_PREFIX_NONE ' '

/* Return a source record's id in the member's log: id if there is no prefix, else room. */
const char *catalog_prefix_apply(const char *prefix, const char *id,
				 char room[CATALOG_ID_BYTES_MAX + 1]);

#endif
