/* node/source/plan/published.h - the requests about published listings that runs and the editor
 * share.
 */
#ifndef NODE_SOURCE_PLAN_PUBLISHED_H
#define NODE_SOURCE_PLAN_PUBLISHED_H

#include "node/item/record.h"

/* Whether the member has a listing with this id, which includes the prefix (may be NULL), and with
 * the title of the encoded listing.  Ids alone prove nothing, because many tables number their
 * rows.  Returns 1, 0, or as ask. */
int node_published_has(node_item_ask ask, void *arg, const char *prefix, const char *id,
		       struct catalog_span encoded, struct node_error *ret_error);

/* Set options->member and options->addresses from an answer of source-addresses.  others (may be
 * NULL) is a list or map of further URLs.  The caller closes storage.  Returns 0, -ENOMEM. */
int node_published_addresses(const struct catalog_value *answer, const struct catalog_value *others,
			     struct catalog_buffer *storage,
			     struct catalog_reader_options *options);

/* Pass each page of the rows of a source, given by its settings, to visit.  "edited" in the
 * settings is passed on.  Returns 0, or as ask or visit. */
int node_published_rows(node_item_ask ask, void *arg, const struct catalog_value *source,
			int (*visit)(void *arg, const struct catalog_value *rows), void *visit_arg,
			struct node_error *ret_error);

#endif
