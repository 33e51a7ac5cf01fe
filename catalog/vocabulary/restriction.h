/* catalog/vocabulary/restriction.h - recognises explicit restrictions in free-text rights: "Staff
 * only", "Weitergabe verboten", but not "for information only".
 *
 * A match means that permission is needed; it never grants anything. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_RESTRICTION_H
#define CATALOG_VOCABULARY_RESTRICTION_H

#include <stdbool.h>

#define CATALOG_RESTRICTION_TEXT_BYTES 16384

/* A text of CATALOG_RESTRICTION_TEXT_BYTES or more, in small letters, is not read and is taken to
 * restrict, here and below. */
bool catalog_restriction_is_said(const char *text);

/* Whether a text speaks of non-commercial use, other than in one phrase with commercial use. */
bool catalog_restriction_is_of_commerce(const char *text);

/* Whether a word begins at a place of a text, and the words before do not deny it: "no personal or
 * confidential data" restricts nothing, "no access unless registered" does. */
bool catalog_restriction_holds(const char *text, const char *at);

#endif
