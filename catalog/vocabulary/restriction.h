/* catalog/vocabulary/restriction.h - recognises explicit restrictions in free-text rights: "Staff
 * only", "Weitergabe verboten", but not "for information only".
 *
 * A match means that permission is needed; it never grants anything. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_RESTRICTION_H
#define CATALOG_VOCABULARY_RESTRICTION_H

#include <stdbool.h>

#define CATALOG_RESTRICTION_TEXT_BYTES 16384

/* Test whether text states a restriction.  Here and below, text whose lower-case form has
 * CATALOG_RESTRICTION_TEXT_BYTES or more is not parsed and counts as restrictive. */
bool catalog_restriction_is_said(const char *text);

/* Test whether every sentence of text is known to restrict nothing: it states open access, requests
 * attribution or is listed as neutral.  Unrecognised text fails both this test and the one above.
 */
bool catalog_restriction_is_absent(const char *text);

/* Test whether text mentions non-commercial use, other than in one phrase with commercial use. */
bool catalog_restriction_is_of_commerce(const char *text);

/* Test whether a word starts at `at` in text and is not negated by the preceding words: "no
 * personal or confidential data" is not a restriction, but "no access unless registered" is. */
bool catalog_restriction_holds(const char *text, const char *at);

#endif
