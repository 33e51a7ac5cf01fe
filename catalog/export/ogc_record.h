/* catalog/export/ogc_record.h - a listing as a GeoJSON record of OGC API - Records 1.0. */
#ifndef CATALOG_EXPORT_OGC_RECORD_H
#define CATALOG_EXPORT_OGC_RECORD_H

#include "catalog/export/item.h"

#define CATALOG_EXPORT_OGC_RECORD_TYPE    "dataset" /* of every record */
#define CATALOG_EXPORT_OGC_RECORD_MEDIA   "application/geo+json"
#define CATALOG_EXPORT_OGC_CATALOG_MEDIA  "application/ogc-catalog+json"
#define CATALOG_EXPORT_OGC_RECORD_PROFILE "http://www.opengis.net/def/profile/OGC/0/ogc-record"

/* Make the record of a listing in the collection that has the given URL.  Its id is the listing's
 * UUID.  The caller owns *ret_record.  Returns 0, -ENOMEM. */
int catalog_export_ogc_record_make(const struct catalog_export_item *item, const char *collection,
				   struct catalog_value **ret_record);

/* Append a link to a list, unless href is NULL; type and title may be NULL.  error is as in
 * catalog_map_push(). */
void catalog_export_ogc_record_link(int *error, struct catalog_value *links, const char *rel,
				    const char *href, const char *type, const char *title);

#endif
