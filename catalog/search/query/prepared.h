/* catalog/search/query/prepared.h - a prepared query: its plan with the expansions of its words,
 * the posting lists of its terms in every segment, and their rarity.
 */
#ifndef CATALOG_SEARCH_QUERY_PREPARED_H
#define CATALOG_SEARCH_QUERY_PREPARED_H

#include "catalog/search/query/cursor.h"
#include "catalog/search/query/index.h"
#include "catalog/search/query/plan.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/text/text.h"

struct catalog_index_prepared {
	struct catalog_txn *txn; /* these four are borrowed */
	const struct catalog_query *query;
	struct catalog_index_text *text;
	const struct catalog_index_state *state;
	struct catalog_index_plan plan;
	struct catalog_index_list *lists;          /* [segment][term][form] */
	struct catalog_index_looked_up *looked_up; /* all terms so far; initially NULL */
	struct catalog_cursor *cursor;             /* over the postings */
	char *meant;                               /* the spelling-corrected text, or NULL */
	char *corrected;                           /* the text that the plan was made of, or NULL */
	struct catalog_understood *understood;     /* plan.concepts.mention_count elements */
	bool titled;                               /* the query is a title; its leaf is the last */
	bool raises_translations; /* set by the caller: they count nearly as much as typed words */
};

/* Prepare a query whose borrowed fields are set.  from is the cursor at which the results start, or
 * NULL.  Call _close afterwards, even on failure.
 * Returns 0, -E2BIG, -EINVAL, each with a message in *ret_why, -ENOMEM, -EIO. */
int catalog_index_prepared_open(struct catalog_index_prepared *question,
				const struct catalog_index_cursor *from, const char **ret_why);
void catalog_index_prepared_close(struct catalog_index_prepared *question);

/* Look up the posting lists again after the plan's terms have changed.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_prepared_look_up(struct catalog_index_prepared *question);

/* Return the posting lists of a segment, given its index in the state. */
const struct catalog_index_list *
catalog_index_prepared_lists(const struct catalog_index_prepared *question, size_t segment);

#endif
