/* catalog/reader/xml/fgdc.h - imports the FGDC Content Standard for Digital Geospatial Metadata
 * (CSDGM), which is common in the United States.
 */
#ifndef CATALOG_READER_XML_FGDC_H
#define CATALOG_READER_XML_FGDC_H

#include "catalog/format/build/build.h"

/* Turn an <idinfo>, as catalog/reader/xml/elements.h makes it, into build, which is begun here and
 * the caller's to close. */
void catalog_reader_fgdc_build(const char *language, struct catalog_value *record,
			       struct catalog_reader_build *build);

#endif
