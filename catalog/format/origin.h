/* catalog/format/origin.h - identifies the record of a portal from which a listing was made.
 *
 * Pure functions.  Their results are borrowed from the listing, which may be NULL.
 */
#ifndef CATALOG_FORMAT_ORIGIN_H
#define CATALOG_FORMAT_ORIGIN_H

#include "catalog/base/value.h"

/* The UUID of a CKAN dataset, as its API or ckanext-dcat gave it; NULL if there is none. */
const char *catalog_origin_ckan_id(const struct catalog_value *listing);

/* The most lasting name of the record: that UUID, its IRI or its first identifier; or NULL. */
const char *catalog_origin_key(const struct catalog_value *listing);

/* A listing of the federation, of which a record is a copy. */
struct catalog_origin_copy {
	const char *address; /* its URN or URL; NULL if the record is not a copy */
	const char *member;  /* the rest of address: "MEMBER:ID" or "MEMBER/ID" */
};

/* Check the record's guid and URI, or with is_guid its first identifier, which is where data.json
 * has them.  addresses has the federation's URN and the URLs of its nodes, each with a newline. */
struct catalog_origin_copy catalog_origin_find_copy(const struct catalog_value *listing,
						    const char *addresses, bool is_guid);

#endif
