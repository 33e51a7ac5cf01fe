/* catalog/reader/xml/iso_plain.h - a record of ISO 19139 or 19115-3 without its types.
 *
 * In these formats a property holds an element that is called as its type, and that holds the next
 * properties: citation, CI_Citation, title, CharacterString.  Without the types both formats are
 * nearly one, and a path is citation/title.
 */
#ifndef CATALOG_READER_XML_ISO_PLAIN_H
#define CATALOG_READER_XML_ISO_PLAIN_H

#include "catalog/base/value.h"

/* Copy a record as catalog/reader/xml/elements.h makes it.  A code is its text; text in several
 * languages a list of {"@value", "@language"}; an anchor {"@id", "@value"}.
 * The caller owns *ret_plain, a map.  Returns 0, -ENOMEM. */
int catalog_reader_iso_plain_copy(const struct catalog_value *record,
				  struct catalog_value **ret_plain);

#endif
