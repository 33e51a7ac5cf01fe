/* catalog/vocabulary/use_wording.h - the English wording of the answer to "May I use it?", with its
 * reason.
 *
 * The decision is made by catalog/vocabulary/use.h. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_USE_WORDING_H
#define CATALOG_VOCABULARY_USE_WORDING_H

#include "catalog/vocabulary/use.h"

#define CATALOG_USE_WORDING_ANSWER_BYTES  120
#define CATALOG_USE_WORDING_REASON_BYTES  600
#define CATALOG_USE_WORDING_URL_BYTES     400
#define CATALOG_USE_WORDING_LICENCE_BYTES 300

/* The decision for a listing, with its wording. */
struct catalog_use_wording {
	struct catalog_use use;
	const char *value;                             /* from catalog_use_value() */
	char answer[CATALOG_USE_WORDING_ANSWER_BYTES]; /* "Yes, with attribution" */
	char reason[CATALOG_USE_WORDING_REASON_BYTES]; /* a sentence */
	char url[CATALOG_USE_WORDING_URL_BYTES]; /* of the deciding licence or policy, or "" */
	char licence[CATALOG_USE_WORDING_LICENCE_BYTES]; /* comma-separated names, or "" */
	/* The reason in machine-readable form, for translations and programs: a code (listed in
	 * docs/reference/api.md) and the deciding licences, custom terms or rule, or "" if there
	 * are none. */
	const char *why;
	char by[CATALOG_USE_WORDING_REASON_BYTES];
};

/* Evaluate a listing and word the answer.  memory is a cache that is reused across listings. */
void catalog_use_wording_read(const struct catalog_value *listing,
			      struct catalog_licence_memory *memory,
			      const struct catalog_odrl_question *question,
			      struct catalog_use_wording *ret_told);

/* Return the label of an answer value, such as "Yes, with attribution", or NULL if it is
 * unknown. */
const char *catalog_use_wording_label(const char *value);

#endif
