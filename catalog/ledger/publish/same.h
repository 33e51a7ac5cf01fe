/* catalog/ledger/publish/same.h - whether two listings say the same, whatever the order of what has
 * none.
 *
 * A listing's lists are sets (keywords, themes, distributions, ...), and so is what RDF says: many
 * sources write them in another order each day.  Only coordinates, lists of lists and JSON-LD's
 * "@list" are in an order that says something.
 */
#ifndef CATALOG_LEDGER_PUBLISH_SAME_H
#define CATALOG_LEDGER_PUBLISH_SAME_H

#include <stdbool.h>

#include "catalog/base/buffer.h"

/* Compare two listings as catalog_value_encode() writes them; bytes that are no such value are the
 * same as their copy only.  Returns 0, -ENOMEM. */
int catalog_same_listing(struct catalog_span a, struct catalog_span b, bool *ret_same);

#endif
