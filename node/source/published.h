/* node/source/published.h - the requests and items that `fedcat publish` and the write
 * API share.
 */
#ifndef NODE_SOURCE_PUBLISHED_H
#define NODE_SOURCE_PUBLISHED_H

#include "catalog/base/value.h"
#include "catalog/reader/core/types.h"
#include "node/error.h"

/* Makes a request as node_client_call() does, and takes it. */
typedef int (*node_published_ask)(void *arg, struct catalog_value *request,
				  struct catalog_value **ret_answer, struct node_error *ret_error);

/* Whether the member has a listing with this id, which includes the prefix (may be NULL), and with
 * the title of the encoded listing.  Ids alone prove nothing, because many tables number their
 * rows.  Returns 1, 0, or as ask. */
int node_published_has(node_published_ask ask, void *arg, const char *prefix, const char *id,
		       struct catalog_span encoded, struct node_error *ret_error);

/* Set options->member and options->addresses from an answer of source-addresses.  others (may be
 * NULL) is a list or map of further URLs.  The caller closes storage.  Returns 0, -ENOMEM. */
int node_published_addresses(const struct catalog_value *answer, const struct catalog_value *others,
			     struct catalog_buffer *storage,
			     struct catalog_reader_options *options);

/* Pass each page of the rows of a source, given by its settings, to visit.  "edited" in the
 * settings is passed on.  Returns 0, or as ask or visit. */
int node_published_rows(node_published_ask ask, void *arg, const struct catalog_value *source,
			int (*visit)(void *arg, const struct catalog_value *rows), void *visit_arg,
			struct node_error *ret_error);

/* Make the item of publish-put for a valid record, or the row of a source's record that is not
 * public.  id includes the prefix.  The caller owns *ret_item.  Returns as catalog_value_decode().
 */
int node_published_item(const char *id, const struct catalog_reader_record *record,
			struct catalog_value **ret_item);

#endif
