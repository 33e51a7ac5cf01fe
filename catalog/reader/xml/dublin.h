/* catalog/reader/xml/dublin.h - imports a Dublin Core record from OAI-PMH (oai_dc) or CSW
 * (csw:Record).
 */
#ifndef CATALOG_READER_XML_DUBLIN_H
#define CATALOG_READER_XML_DUBLIN_H

#include "catalog/format/build/build.h"

/* Turn a record, as catalog/reader/xml/elements.h makes it, into build, which is begun here and
 * the caller's to close.  language is that of text if the record says none. */
void catalog_reader_dublin_build(const char *language, struct catalog_value *record,
				 struct catalog_reader_build *build);

#endif
