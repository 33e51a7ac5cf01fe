/* catalog/vocabulary/restriction.h - recognises explicit restrictions in free-text rights: "Staff
 * only", "Weitergabe verboten", but not "for information only".
 *
 * A match means that permission is needed; it never grants anything. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_RESTRICTION_H
#define CATALOG_VOCABULARY_RESTRICTION_H

#include "catalog/base/buffer.h"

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

/* What a heading is about. */
enum catalog_restriction_topic {
	CATALOG_RESTRICTION_OTHER,   /* "Notes" */
	CATALOG_RESTRICTION_USE,     /* "Usage limits" */
	CATALOG_RESTRICTION_PURPOSE, /* "Resale allowed?" */
	CATALOG_RESTRICTION_BAN,     /* "Research use only?" */
};
enum catalog_restriction_topic catalog_restriction_topic_of(const char *heading);

/* Find the first sentence that bans some use, in a text that may be about anything.  "No resale"
 * is a ban, but "Weekdays only" is one only below a heading about use.  Empty if there is none. */
struct catalog_span catalog_restriction_find_ban(const char *text,
						 enum catalog_restriction_topic context);

#endif
