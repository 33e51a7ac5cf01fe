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

/* What text[0..len) permits, as bits of enum catalog_licences_terms.  Returns 0, -ENOENT if it does
 * not plainly permit use. */
int catalog_permission_read(const char *text, size_t len, unsigned *ret_terms);

/* The same of a text that need permit nothing, but plainly keeps commerce or changes out: "Not for
 * commercial use", "No derivatives". */
int catalog_permission_read_limits(const char *text, size_t len, unsigned *ret_terms);

#endif
