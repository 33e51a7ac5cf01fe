/* catalog/reader/xml/atom.h - imports the entries of an INSPIRE download service's Atom feed.
 * Entries of other feeds are not treated as datasets.
 */
#ifndef CATALOG_READER_XML_ATOM_H
#define CATALOG_READER_XML_ATOM_H

#include "catalog/format/build/build.h"

/* Whether an entry, as catalog/reader/xml/elements.h makes it, says that it is a dataset. */
bool catalog_reader_atom_is(const struct catalog_value *record);

/* Turn it into build, which is begun here and the caller's to close.  language is that of text if
 * the entry says none. */
void catalog_reader_atom_build(const char *language, struct catalog_value *record,
			       struct catalog_reader_build *build);

#endif
