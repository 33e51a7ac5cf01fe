/* catalog/reader/xml/unsupported.h - recognises unsupported XML formats and suggests an
 * alternative. */
#ifndef CATALOG_READER_XML_UNSUPPORTED_H
#define CATALOG_READER_XML_UNSUPPORTED_H

#include <stdbool.h>

#include "catalog/reader/xml/elements.h"

#define CATALOG_READER_UNSUPPORTED_EMPTY "*" /* for child: nothing of the file could be read */

/* Whether an XML file is of such a format by its root element and one of the elements in that;
 * child NULL asks about the root alone.  If so, *ret_error says which. */
bool catalog_reader_unsupported_is(const struct catalog_reader_element *root, const char *child,
				   struct catalog_reader_error *ret_error);

/* Say of any other file that nobody here knows it. */
void catalog_reader_unsupported_explain(const struct catalog_reader_element *root,
					struct catalog_reader_error *ret_error);

/* Describe a server's error response, given the value of its error element (or NULL). */
void catalog_reader_unsupported_explain_error(const struct catalog_value *error,
					      struct catalog_reader_error *ret_error);

#endif
