/* catalog/vocabulary/use.h - answers "May I use it?" from a listing's licence, access rights and
 * ODRL policies.
 *
 * The inputs are encoded in one short string that many listings share. The search index stores
 * these strings and evaluates each once per query. catalog/vocabulary/use_wording.h words the
 * answer, and docs/reference/reuse.md has the rules. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_USE_H
#define CATALOG_VOCABULARY_USE_H

#include <stddef.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/odrl.h"
#include "catalog/vocabulary/odrl_answer.h"
#include "catalog/base/value.h"

#define CATALOG_USE_LINE_BYTES (CATALOG_ODRL_LINE_BYTES + 16) /* with the NUL */
#define CATALOG_USE_NAMES_MAX  3 /* licences of a listing that are kept by name */

enum catalog_use_answer {
	CATALOG_USE_UNSAID, /* not stated */
	CATALOG_USE_YES,
	CATALOG_USE_NO,
	CATALOG_USE_ASK, /* the terms cannot be evaluated here, or permit only some users */
	CATALOG_USE_ANSWERS
};

/* The input that decided the answer. */
enum catalog_use_source {
	CATALOG_USE_BY_NOTHING,
	CATALOG_USE_BY_LICENCE,
	CATALOG_USE_BY_ACCESS,
	CATALOG_USE_BY_POLICY,
	CATALOG_USE_BY_PURPOSE, /* it is not recognised, and the terms ban something */
};

struct catalog_use {
	enum catalog_use_answer answer;
	enum catalog_use_source source;
	unsigned terms;                  /* for a yes: bits of enum catalog_licences_terms */
	struct catalog_odrl_told policy; /* the policy's result, if it decided */
	char access;                     /* as catalog_access_read() classifies the access rights */
	bool is_licensed;                /* the licences alone permit some use */
};

/* The licence statement of a dataset or file. */
struct catalog_use_stated {
	const char *text;               /* NULL if absent */
	struct catalog_licence licence; /* name is "" for an unknown licence */
};

/* The combined licences of a dataset and its files, with the rights that limit them. */
struct catalog_use_licences {
	size_t count; /* distinct licences */
	struct catalog_use_stated each[CATALOG_USE_NAMES_MAX];
	bool untold, yes, no, ask; /* some file has no licence; some licence gives this answer */
	bool files_differ;         /* a file's licence differs from the first */
	unsigned terms;
	bool is_closed;          /* some licence is of a non-open kind */
	const char *limit;       /* the rights that limit them; NULL: none */
	const char *restriction; /* the same, for limits that terms cannot express */
};

/* Encode a listing's terms of use; "" if it states none.  Here and below, memory is a cache that is
 * reused across listings. */
void catalog_use_write(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       char ret_line[CATALOG_USE_LINE_BYTES]);

/* Evaluate an encoded string for a query; {NULL, NULL} means any use anywhere. */
void catalog_use_ask(struct catalog_span line, const struct catalog_odrl_question *question,
		     struct catalog_use *ret_use);

/* Evaluate a listing, with the same result as for its encoded string, and get its licences.  Their
 * strings are borrowed from the listing. */
void catalog_use_judge(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       const struct catalog_odrl_question *question, struct catalog_use *ret_use,
		       struct catalog_use_licences *ret_licences);

/* Return the name of the nth term of a yes ("source", "no-commerce"), or NULL after the last. */
const char *catalog_use_term(unsigned terms, size_t number);

/* Return the category under which an answer to {NULL, NULL} is counted: "free", "source", "alike",
 * "noncommercial", "unchanged" (all of which mean yes), "no", "ask" or "unsaid". */
const char *catalog_use_value(const struct catalog_use *use);
/* Return how the data can be obtained, for an answer to {NULL, NULL}: "open" (its use may still be
 * limited), "request", "none" or, also if the terms cannot be evaluated, "unspecified". */
const char *catalog_use_availability(const struct catalog_use *use);
/* Return the nth category that means yes, or NULL after the last. */
const char *catalog_use_yes(size_t number);

/* Return "yes", "no" or, for the other two answers, "unknown". */
const char *catalog_use_word(enum catalog_use_answer answer);

/* Parse a purpose, a country or both ("commercial", "in KE", "research in KE"), storing them in
 * lower case in *ret_text.  Returns 0, -EINVAL. */
struct catalog_use_text {
	char purpose[65], country[3];
};
int catalog_use_question(const char *text, struct catalog_use_text *ret_text,
			 struct catalog_odrl_question *ret_question);

#endif
