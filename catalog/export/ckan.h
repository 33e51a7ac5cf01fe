/* catalog/export/ckan.h - exports a listing as a package of CKAN's Action API, as read by CKAN,
 * udata and their clients. docs/reference/ckan.md has the mapping.
 */
#ifndef CATALOG_EXPORT_CKAN_H
#define CATALOG_EXPORT_CKAN_H

#include "catalog/export/item.h"

/* Additional timestamps for CKAN, in UTC ("2026-12-20T10:00:00Z"): the listing's first arrival and
 * the member's creation.  If NULL, the listing's latest arrival is used. */
struct catalog_export_ckan_since {
	const char *created, *member;
};

/* Build the package.  The caller owns *ret_package.  Returns 0, -ENOMEM. */
int catalog_export_ckan_make(const struct catalog_export_item *item,
			     const struct catalog_export_ckan_since *since,
			     struct catalog_value **ret_package);

/* Build a package that fedcat can import without loss: add "fedcat:id" and, under "fedcat:exact",
 * the values that the other fields cannot represent.  CKAN ignores both.  Returns as above. */
int catalog_export_ckan_make_exact(const struct catalog_export_item *item,
				   const struct catalog_export_ckan_since *since,
				   struct catalog_value **ret_package);

/* Build only the title, version, author and maintainer of a valid listing's package, with their
 * email addresses.  Returns 0, -ENOMEM. */
int catalog_export_ckan_make_names(const struct catalog_value *listing,
				   struct catalog_value **ret_package);

/* Build the member's organization object for a package.  Only item's member and URN are used; the
 * URN may be that of any of the member's listings.  Returns as above. */
int catalog_export_ckan_organization(const struct catalog_export_item *item,
				     const struct catalog_export_ckan_since *since,
				     struct catalog_value **ret_organization);

#endif
