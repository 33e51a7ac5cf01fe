/* catalog/reader/xml/ddi.h - imports a study of DDI Codebook 1 or 2. */
#ifndef CATALOG_READER_XML_DDI_H
#define CATALOG_READER_XML_DDI_H

#include "catalog/format/build/build.h"
#include "catalog/reader/xml/elements.h"

/* What of a codeBook is nothing for a catalogue and makes it long: categories and statistics of
 * variables.  For catalog/reader/xml/elements.h. */
extern const char *const catalog_reader_ddi_without[];

/* The code of a concept, and the link of a person or organisation, are not part of its name. */
extern const struct catalog_reader_elements_mixed catalog_reader_ddi_mixed;

/* Turn a codeBook, as catalog/reader/xml/elements.h makes it, into build, which is begun here
 * and the caller's to close.  language is that of text if the codebook says none. */
void catalog_reader_ddi_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build);

#endif
