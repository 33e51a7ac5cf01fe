/* catalog/vocabulary/permission.h - terms that a publisher wrote in words of its own ("Free to use
 * with acknowledgement"), where they plainly permit use.
 *
 * A wrong yes is worse than none: each word must be known, so that what nobody foresaw ("for
 * members", "on request") is no permission.  Pure; knows nothing of licences that have a name
 * (catalog/vocabulary/licence.h).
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
