/* catalog/vocabulary/commons.h - recognises Creative Commons licences by the components of their
 * names, in many languages.
 */
#ifndef CATALOG_VOCABULARY_COMMONS_H
#define CATALOG_VOCABULARY_COMMONS_H

#include <stddef.h>

struct catalog_commons {
	unsigned terms;   /* bits of enum catalog_licences_terms */
	char letters[12]; /* "BY-NC-SA"; "": CC0 */
	char version[4];  /* "4.0"; "": not said */
	char port[4];     /* the country for whose law it was written anew: "at"; "": none */
};

/* The licence that text[0..len) names, and says nothing besides.  Returns 0, -ENOENT. */
int catalog_commons_read(const char *text, size_t len, struct catalog_commons *ret_commons);

/* The length of a sign beyond ASCII that says nothing in a licence's name: dashes and quotes
 * (U+2000 to 2FFF), brackets and commas of East Asia (U+3000 to 303F), full-width signs (U+FF00 and
 * up), a middle dot, (c).  0 if text begins with none. */
size_t catalog_commons_sign_len(const unsigned char *text, size_t len);

#endif
