/* catalog/export/ckan.h - exports a listing as a package of CKAN's Action API, as read by CKAN,
 * udata and their clients. docs/reference/ckan.md has the mapping.
 */
#ifndef CATALOG_EXPORT_CKAN_H
#define CATALOG_EXPORT_CKAN_H

#include "catalog/export/item.h"

/* What CKAN wants to know besides: when the listing first came, since when there is its member, in
 * UTC ("2026-12-20T10:00:00Z").  NULL: not known, and then it is when the listing came last. */
struct catalog_export_ckan_since {
	const char *created, *member;
};

/* Make the package.  The caller owns *ret_package.  Returns 0, -ENOMEM. */
int catalog_export_ckan_make(const struct catalog_export_item *item,
			     const struct catalog_export_ckan_since *since,
			     struct catalog_value **ret_package);

/* The same for whoever may be one of us: with "fedcat:id" and, under "fedcat:exact", what reading
 * the rest would not give, so that our reader reads the same listing again.  CKAN passes over both.
 * Returns likewise. */
int catalog_export_ckan_make_exact(const struct catalog_export_item *item,
				   const struct catalog_export_ckan_since *since,
				   struct catalog_value **ret_package);

/* Make the member's organization, as a package has it; of item, only the member and the URN of any
 * of his listings matter.  Returns likewise. */
int catalog_export_ckan_organization(const struct catalog_export_item *item,
				     const struct catalog_export_ckan_since *since,
				     struct catalog_value **ret_organization);

#endif
