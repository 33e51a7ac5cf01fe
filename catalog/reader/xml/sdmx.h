/* catalog/reader/xml/sdmx.h - imports the dataflows of SDMX-ML 2 and 3. Each dataflow becomes a
 * dataset.
 */
#ifndef CATALOG_READER_XML_SDMX_H
#define CATALOG_READER_XML_SDMX_H

#include "catalog/format/build/build.h"

/* Turn a <Dataflow>, as catalog/reader/xml/elements.h makes it, into build, which is begun here and
 * the caller's to close.  language is that of text that does not say. */
void catalog_reader_sdmx_build(const char *language, struct catalog_value *record,
			       struct catalog_reader_build *build);

#endif
