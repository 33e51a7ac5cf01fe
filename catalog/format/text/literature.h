/* catalog/format/text/literature.h - recognises resource types that are not datasets, such as
 * papers, theses and software.
 */
#ifndef CATALOG_FORMAT_TEXT_LITERATURE_H
#define CATALOG_FORMAT_TEXT_LITERATURE_H

#include <stdbool.h>

#include "catalog/base/value.h"

/* Whether a type of DataCite, Dublin Core, DSpace, EPrints or Zotero is one of something to read,
 * or of a program: "Thesis", "info:eu-repo/semantics/article". */
bool catalog_reader_literature_is(const char *type);

/* The same, or a picture, a film, a letter and whatever else a library may call its items. */
bool catalog_reader_literature_is_item(const char *type);

/* Whether a record with these types, one or a list, is a paper or software: one of them says so,
 * and none says "dataset".  A type is a string, or a map with DataCite's resourceTypeGeneral. */
bool catalog_reader_literature_describes(const struct catalog_value *types);

#endif
