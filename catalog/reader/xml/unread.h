/* catalog/reader/xml/unread.h - recognises unsupported XML formats and suggests an alternative. */
#ifndef CATALOG_READER_XML_UNREAD_H
#define CATALOG_READER_XML_UNREAD_H

#include <stdbool.h>

#include "catalog/reader/xml/elements.h"

#define CATALOG_READER_UNREAD_EMPTY "*" /* for child: nothing of the file could be read */

/* Whether an XML file is of such a format by its root element and one of the elements in that;
 * child NULL asks about the root alone.  If so, *ret_error says which. */
bool catalog_reader_unread_is(const struct catalog_reader_element *root, const char *child,
			      struct catalog_reader_error *ret_error);

/* Say of any other file that nobody here knows it. */
void catalog_reader_unread_tell(const struct catalog_reader_element *root,
				struct catalog_reader_error *ret_error);

#endif
