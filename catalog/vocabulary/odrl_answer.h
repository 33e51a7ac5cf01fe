/* catalog/vocabulary/odrl_answer.h - evaluates ODRL policies for a purpose and a country.
 *
 * It follows the W3C ODRL Information Model 2.2. A permission applies if its constraints are met
 * and its only duties are attribution or share-alike. A rule on a broader action also covers the
 * narrower ones. The policy's strategy resolves conflicts. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_ODRL_ANSWER_H
#define CATALOG_VOCABULARY_ODRL_ANSWER_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

#define CATALOG_ODRL_REASON_BYTES 440

/* A query, in lower case.  NULL members are unspecified. */
struct catalog_odrl_question {
	const char *purpose; /* "research", "commercial", ... */
	const char *country; /* "ke" */
};

/* In ascending order of precedence when several policies apply. */
enum catalog_odrl_answer {
	CATALOG_ODRL_SILENT,  /* no rule applies */
	CATALOG_ODRL_VOID,    /* rules conflict and no strategy resolves them */
	CATALOG_ODRL_DEPENDS, /* permitted subject to a constraint or duty not evaluated here */
	CATALOG_ODRL_PERMITS,
	CATALOG_ODRL_DOUBTFUL, /* perhaps prohibited */
	CATALOG_ODRL_PROHIBITS,
};
struct catalog_odrl_told {
	enum catalog_odrl_answer answer;
	/* Bits of enum catalog_licences_terms: the duties of a permission and, for any answer, the
	 * prohibited uses. */
	unsigned terms;
	/* Rules both permit and prohibit the queried use, or impose a prior duty that terms cannot
	 * express.  Even an accompanying licence then does not give a yes. */
	bool is_disputed;
	const char *why; /* a reason code from docs/reference/api.md: "policy-permits" */
	char reason[CATALOG_ODRL_REASON_BYTES]; /* "permitted: use for research in KE" */
	size_t rule;        /* offset in reason of the colon before the rule, or of its end */
	bool names_purpose; /* a permission that applies names the requested purpose */
	bool bans_others;   /* some action or purpose is prohibited in the requested country */
};

/* Evaluate encoded policies (catalog/vocabulary/odrl.h) for a query. */
void catalog_odrl_answer_ask(struct catalog_span line, const struct catalog_odrl_question *question,
			     struct catalog_odrl_told *ret_told);

/* Append a summary of policies, such as "permitted: use for research in KE; prohibited:
 * distribute", or nothing if they cannot be interpreted.  Returns 0, -ENOMEM. */
int catalog_odrl_answer_words(const struct catalog_value *policies, struct catalog_buffer *words);

#endif
