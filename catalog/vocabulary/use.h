/* catalog/vocabulary/use.h - answers "May I use it?" from a listing's licence, access rights and
 * ODRL policies.
 *
 * The inputs are encoded in one short string that many listings share. The search index stores
 * these strings and evaluates each once per query. catalog/vocabulary/use_wording.h words the
 * answer, and docs/reference/reuse.md has the rules. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_USE_H
#define CATALOG_VOCABULARY_USE_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/odrl.h"
#include "catalog/vocabulary/odrl_answer.h"
#include "catalog/base/value.h"

#define CATALOG_USE_LINE_BYTES (CATALOG_ODRL_LINE_BYTES + 16) /* with the NUL */
#define CATALOG_USE_NAMES_MAX  3 /* licences of a listing that are kept by name */

enum catalog_use_answer {
	CATALOG_USE_UNSAID, /* nothing says it */
	CATALOG_USE_YES,
	CATALOG_USE_NO,
	CATALOG_USE_ASK, /* what is said cannot be judged here, or is for some only */
	CATALOG_USE_ANSWERS
};

/* What decided. */
enum catalog_use_source {
	CATALOG_USE_BY_NOTHING,
	CATALOG_USE_BY_LICENCE,
	CATALOG_USE_BY_ACCESS,
	CATALOG_USE_BY_POLICY,
};

struct catalog_use {
	enum catalog_use_answer answer;
	enum catalog_use_source source;
	unsigned terms;                  /* of a yes: bits of enum catalog_licences_terms */
	struct catalog_odrl_told policy; /* what it says, if it decided */
};

/* What a dataset or a file says of its licence. */
struct catalog_use_stated {
	const char *text;               /* NULL: nothing */
	struct catalog_licence licence; /* name "" if it is none that is known */
};

/* What the licences of a dataset and its files, and rights that limit them, say together. */
struct catalog_use_licences {
	size_t count; /* different ones */
	struct catalog_use_stated each[CATALOG_USE_NAMES_MAX];
	bool untold, yes, no, ask; /* whether any file names none; whether any licence says so */
	bool files_differ;         /* a file has one that the first has not */
	unsigned terms;
	bool is_closed;          /* one is of the kinds that are not open */
	const char *limit;       /* the rights that limit them; NULL: none */
	const char *restriction; /* likewise, but in ways that terms cannot tell */
};

/* Write the line of a listing; "" if it says nothing of use.  The memory (here and below) goes from
 * one listing to the next. */
void catalog_use_write(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       char ret_line[CATALOG_USE_LINE_BYTES]);

/* What a line answers to a question; {NULL, NULL} asks for any use anywhere. */
void catalog_use_ask(struct catalog_span line, const struct catalog_odrl_question *question,
		     struct catalog_use *ret_use);

/* What a listing answers, as its line does, and the licences that it states.  Their texts are
 * borrowed of the listing. */
void catalog_use_judge(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       const struct catalog_odrl_question *question, struct catalog_use *ret_use,
		       struct catalog_use_licences *ret_licences);

/* The terms of a yes by number, each in a word: "source", "no-commerce".  NULL after the last. */
const char *catalog_use_term(unsigned terms, size_t number);

/* The answers to {NULL, NULL} are counted by kinds: "free", "source", "alike", "noncommercial",
 * "unchanged" (all of them yes), "no", "ask" and "unsaid". */
const char *catalog_use_value(const struct catalog_use *use);
/* The kinds that are a yes, by number; NULL after the last. */
const char *catalog_use_yes(size_t number);

/* "yes", "no" or "unknown", which is both of the others. */
const char *catalog_use_word(enum catalog_use_answer answer);

/* Read "research in KE" or "commercial" or "in KE": a purpose, a country or both, folded to small
 * letters, into room for both.  Returns 0, -EINVAL. */
struct catalog_use_text {
	char purpose[65], country[3];
};
int catalog_use_question(const char *text, struct catalog_use_text *ret_text,
			 struct catalog_odrl_question *ret_question);

#endif
