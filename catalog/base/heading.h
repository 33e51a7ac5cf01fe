/* catalog/base/heading.h - the form in which column headings and labels are compared. */
#ifndef CATALOG_BASE_HEADING_H
#define CATALOG_BASE_HEADING_H

#include <stddef.h>

#define CATALOG_HEADING_BYTES_MAX   200 /* of a heading; the rest is ignored */
#define CATALOG_HEADING_WORDS_BYTES (2 * CATALOG_HEADING_BYTES_MAX)

/* Write the letters and digits of text[0..len) in lower case and without accents: "Mise à jour"
 * becomes "miseajour".  Invalid UTF-8 is skipped. */
void catalog_heading_normalise(const char *text, size_t len,
			       char ret_normal[CATALOG_HEADING_BYTES_MAX + 1]);

/* Write the normalised words of a heading with a space before and after each: "Mise à jour" becomes
 * " mise a jour ".  Words that do not fit are left out. */
void catalog_heading_split(const char *heading, char ret_words[CATALOG_HEADING_WORDS_BYTES]);

#endif
