/* node/source/merge_links.h - finds the links that a record adds, and those they replace.
 *
 * A link is the value of a property of the type `url`, in the dataset, a file or a service, or the
 * address of the sample.  Pure functions; failures are kept in *error.
 */
#ifndef NODE_SOURCE_MERGE_LINKS_H
#define NODE_SOURCE_MERGE_LINKS_H

#include "node/source/fields.h"

/* Make a map whose keys are the links of the aligned listing.  The caller owns it. */
struct catalog_value *node_merge_links_published(int *error, const struct node_fields *fields);

/* Whether one side of a field has a link that is not in known, which may be NULL. */
bool node_merge_links_has_new(const struct node_field *field, enum node_fields_side side,
			      const struct catalog_value *known);

/* How probably a field that only the record has replaces one that only the listing has.  The result
 * is 0 if it cannot. */
unsigned node_merge_links_likeness(const struct node_field *old, const struct node_field *added);

#endif
