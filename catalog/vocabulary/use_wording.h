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

/* What people are told of a listing. */
struct catalog_use_wording {
	struct catalog_use use;
	const char *value;                             /* of catalog_use_value() */
	char answer[CATALOG_USE_WORDING_ANSWER_BYTES]; /* "Yes, with attribution" */
	char reason[CATALOG_USE_WORDING_REASON_BYTES]; /* a sentence */
	char url[CATALOG_USE_WORDING_URL_BYTES]; /* of the deciding licence or policy, or "" */
	char licence[CATALOG_USE_WORDING_LICENCE_BYTES]; /* names between commas, or "" */
	/* The reason again, for whoever says it in another language or acts by it: a word
	 * (docs/reference/api.md lists them), and what decided: licences, terms of its own, a rule;
	 * "": nothing more. */
	const char *why;
	char by[CATALOG_USE_WORDING_REASON_BYTES];
};

/* Judge a listing and word the answer.  The memory goes from one listing to the next. */
void catalog_use_wording_read(const struct catalog_value *listing,
			      struct catalog_licence_memory *memory,
			      const struct catalog_odrl_question *question,
			      struct catalog_use_wording *ret_told);

/* How people say a kind of answer: "Yes, with attribution"; NULL if it is none. */
const char *catalog_use_wording_label(const char *value);

#endif
