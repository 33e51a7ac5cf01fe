/* catalog/reader/xml/iso.h - imports a dataset of ISO 19139 or ISO 19115-3. */
#ifndef CATALOG_READER_XML_ISO_H
#define CATALOG_READER_XML_ISO_H

#include "catalog/format/build/build.h"

/* Turn an MD_Metadata, as catalog/reader/xml/elements.h makes it, into build, which is begun
 * here and the caller's to close.  language is that of text if the record says none. */
void catalog_reader_iso_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build);

#endif
