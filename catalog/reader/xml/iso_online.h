/* catalog/reader/xml/iso_online.h - imports the online resources of an ISO 19139 or 19115-3 record:
 * links with protocol and function, formats and sizes.
 */
#ifndef CATALOG_READER_XML_ISO_ONLINE_H
#define CATALOG_READER_XML_ISO_ONLINE_H

#include "catalog/format/build/build.h"

/* A catalog_reader_build_field: MD_Distribution without types (catalog/reader/xml/iso_plain.h)
 * becomes distributions; links to information about the data become the listing's page. */
void catalog_reader_iso_online_field(struct catalog_reader_build *build,
				     const struct catalog_reader_build_target *target,
				     const struct catalog_value *value);

/* The kind of service that a protocol is of, as catalogues name it: "OGC:WMS-1.3.0-http-get-map" is
 * "WMS".  NULL if it is of none. */
const char *catalog_reader_iso_online_service(const char *protocol);

#endif
