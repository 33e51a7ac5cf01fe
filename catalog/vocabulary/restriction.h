/* catalog/vocabulary/restriction.h - whether words that a publisher wrote of rights plainly take
 * something away: "Staff only", "Weitergabe verboten", but not "for information only".
 *
 * It tells that somebody has to ask, never what is permitted.  Pure functions.
 */
#ifndef CATALOG_VOCABULARY_RESTRICTION_H
#define CATALOG_VOCABULARY_RESTRICTION_H

#include <stdbool.h>

/* A text of more than some 16,000 bytes is taken to. */
bool catalog_restriction_is_said(const char *text);

/* Whether a word begins at a place of a text, and the words before do not deny it: "no personal or
 * confidential data" restricts nothing, "no access unless registered" does. */
bool catalog_restriction_holds(const char *text, const char *at);

#endif
