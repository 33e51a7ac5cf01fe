/* catalog/reader/xml/download.h - adds a download or service link of EML or FGDC to a listing. */
#ifndef CATALOG_READER_XML_DOWNLOAD_H
#define CATALOG_READER_XML_DOWNLOAD_H

#include "catalog/format/build/build.h"

/* Append a distribution.  link (taken; NULL sets the error of build) is a map with "accessURL" or
 * "downloadURL", and optionally "title", "description", "format" and "byteSize".  A URL that
 * requests an OGC service becomes an accessURL with the service as its format.  A link that repeats
 * a distribution without other properties is merged into it. */
void catalog_reader_download_put(struct catalog_reader_build *build, struct catalog_value *link);

#endif
