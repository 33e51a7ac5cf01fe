/* catalog/vocabulary/permission.h - recognises explicit permissions in free-text terms of use:
 * "Free to use with acknowledgement".
 *
 * A false positive is worse than no answer, so every word must be known. Unforeseen text ("for
 * members", "on request") is therefore not a permission. Pure functions. Named licences are in
 * catalog/vocabulary/licence.h.
 */
#ifndef CATALOG_VOCABULARY_PERMISSION_H
#define CATALOG_VOCABULARY_PERMISSION_H

#include <stddef.h>

/* Parse the permission in text[0..len) into bits of enum catalog_licences_terms.  Returns 0,
 * -ENOENT if it does not clearly permit use. */
int catalog_permission_read(const char *text, size_t len, unsigned *ret_terms);

/* Parse as above, for text that need not permit anything but clearly excludes commercial use or
 * modification: "Not for commercial use", "No derivatives". */
int catalog_permission_read_limits(const char *text, size_t len, unsigned *ret_terms);

/* Test whether text only permits use or requests attribution: "Please cite the source". */
bool catalog_permission_is_open(const char *text, size_t len);

/* Test whether a text that permits a purpose (catalog/vocabulary/terms.h) also names it.  Any
 * permission to use covers research and education. */
bool catalog_permission_names(const char *text, const char *purpose);

#endif
