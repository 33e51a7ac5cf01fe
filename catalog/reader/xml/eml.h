/* catalog/reader/xml/eml.h - imports Ecological Metadata Language 2, which publishers to GBIF and
 * OBIS use.
 */
#ifndef CATALOG_READER_XML_EML_H
#define CATALOG_READER_XML_EML_H

#include "catalog/format/build/build.h"
#include "catalog/reader/xml/elements.h"

/* Turn an <eml>, as catalog/reader/xml/elements.h makes it, into build, which is begun here and the
 * caller's to close.  language is that of text if the record says none. */
void catalog_reader_eml_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build);

/* What is left out of a record: every column of every table. */
extern const char *const catalog_reader_eml_without[];

/* Translations are apart from their text; the abstract and the terms of use are paragraphs. */
extern const struct catalog_reader_elements_mixed catalog_reader_eml_mixed;

#endif
