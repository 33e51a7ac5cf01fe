/* catalog/format/text/literature.h - recognises resource types that are not datasets, such as
 * papers, theses and software.
 */
#ifndef CATALOG_FORMAT_TEXT_LITERATURE_H
#define CATALOG_FORMAT_TEXT_LITERATURE_H

#include "catalog/base/value.h"

/* Test whether a DataCite, Dublin Core, DSpace, EPrints or Zotero type denotes literature or
 * software: "Thesis", "info:eu-repo/semantics/article". */
bool catalog_reader_literature_is(const char *type);

/* Test as above, but also accept other library item types: pictures, films, letters, etc. */
bool catalog_reader_literature_is_item(const char *type);

/* Test whether types (one or a list) include literature or software and do not include "dataset".
 * A type is a string, or a map with DataCite's resourceTypeGeneral. */
bool catalog_reader_literature_describes(const struct catalog_value *types);

#endif
