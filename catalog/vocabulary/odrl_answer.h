/* catalog/vocabulary/odrl_answer.h - evaluates ODRL policies for a purpose and a country.
 *
 * It follows the W3C ODRL Information Model 2.2. A permission applies if its constraints are met
 * and its only duties are attribution or share-alike. A rule on a broader action also covers the
 * narrower ones. The policy's strategy resolves conflicts. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_ODRL_ANSWER_H
#define CATALOG_VOCABULARY_ODRL_ANSWER_H

#include <stddef.h>

#include <stdbool.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

#define CATALOG_ODRL_REASON_BYTES 440

/* What is asked; what is NULL is not asked.  Texts in small letters. */
struct catalog_odrl_question {
	const char *purpose; /* "research", "commercial", ... */
	const char *country; /* "ke" */
};

/* The later, the more it counts where several policies answer. */
enum catalog_odrl_answer {
	CATALOG_ODRL_SILENT,  /* no rule is about this */
	CATALOG_ODRL_VOID,    /* rules contradict each other, and nothing says which count */
	CATALOG_ODRL_DEPENDS, /* permitted under a condition, or after a duty, not judged here */
	CATALOG_ODRL_PERMITS,
	CATALOG_ODRL_DOUBTFUL, /* perhaps prohibited */
	CATALOG_ODRL_PROHIBITS,
};
struct catalog_odrl_told {
	enum catalog_odrl_answer answer;
	/* Bits of enum catalog_licences_terms: what a permission asks for, and, whatever the
	 * answer, which uses are prohibited. */
	unsigned terms;
	/* Rules permit and prohibit just what is asked, or want a duty done first that is more than
	 * terms can tell: so not even a licence beside them is a yes. */
	bool is_disputed;
	const char *why; /* in a word, as docs/reference/api.md lists them: "policy-permits" */
	char reason[CATALOG_ODRL_REASON_BYTES]; /* "permitted: use for research in KE" */
	size_t rule; /* where in it the rule begins, with a colon, or its end */
};

/* What a line (catalog/vocabulary/odrl.h) answers to a question. */
void catalog_odrl_answer_ask(struct catalog_span line, const struct catalog_odrl_question *question,
			     struct catalog_odrl_told *ret_told);

/* Append what policies say: "permitted: use for research in KE; prohibited: distribute"; nothing if
 * that is not understood.  Returns 0, -ENOMEM. */
int catalog_odrl_answer_words(const struct catalog_value *policies, struct catalog_buffer *words);

#endif
