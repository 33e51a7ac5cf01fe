/* node/publish/alias.h - finds a dataset that is already listed under a different id.
 *
 * The id is a dataset's first identifier, but RDF does not order identifiers and many sources
 * shuffle them. A source may also gain identifiers, or a later fedcat may start to recognise them.
 * A new id can therefore denote an existing listing.
 */
#ifndef NODE_PUBLISH_ALIAS_H
#define NODE_PUBLISH_ALIAS_H

#include "catalog/model/id.h"
#include "catalog/store/store.h"
#include "node/item/item.h"

struct node_alias_search {
	struct catalog_txn *txn;
	uint32_t log;
	const char *prefix;
	const struct node_items *items; /* of the request */
};

/* Find the id, including prefix, under which the log currently lists the dataset, if that is not
 * id. It may have been derived from:
 *   - another of its identifiers, if the IRI is the same;
 *   - a placeholder, or a link and the text after it, as used by earlier releases, if the title is
 *     the same;
 *   - its link or title, if it had no identifier then and had the same title and the same
 *     description or link, or had the identifier in an additional column;
 *   - its link with "http" instead of "https", if the title is the same;
 *   - the URL of another of its files, or the value of another column, if the table's columns were
 *     reordered and the title, description, place and period are the same.
 * A version may be listed with or without its number (catalog/reader/core/versions.h).  A
 * repository's record is found under its DOI, OAI identifier, link or title, even if it was
 * withdrawn. Appends {id, as} to the list *known_as, which is created if NULL.  An id that an item
 * of the request uses, directly or through that list, is never assigned to another item by title.
 * Returns 0, -ENOENT if there is none, -EIO, -ENOMEM. */
int node_alias_find(const struct node_alias_search *search, const char *id,
		    const struct catalog_value *listing, struct catalog_value **known_as,
		    char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
