/* catalog/base/heading.h - the form in which column headings and labels are compared. */
#ifndef CATALOG_BASE_HEADING_H
#define CATALOG_BASE_HEADING_H

#include <stddef.h>

#define CATALOG_HEADING_BYTES_MAX 200 /* of a heading; the rest is ignored */

/* Write the letters and digits of text[0..len) in lower case and without accents: "Mise à jour"
 * becomes "miseajour".  Invalid UTF-8 is skipped. */
void catalog_heading_normalise(const char *text, size_t len,
			       char ret_normal[CATALOG_HEADING_BYTES_MAX + 1]);

#endif
