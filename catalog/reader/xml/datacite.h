/* catalog/reader/xml/datacite.h - imports a resource of the DataCite metadata schema, versions 2 to
 * 4.
 */
#ifndef CATALOG_READER_XML_DATACITE_H
#define CATALOG_READER_XML_DATACITE_H

#include "catalog/format/build/build.h"

/* Turn a resource, as catalog/reader/xml/elements.h makes it, into build, which is begun here
 * and the caller's to close.  language is that of text if the resource says none. */
void catalog_reader_datacite_build(const char *language, struct catalog_value *record,
				   struct catalog_reader_build *build);

#endif
