/* catalog/search/query/search.h - private to index_query.c and collect.c: the state of a running
 * search.
 */
#ifndef CATALOG_SEARCH_QUERY_SEARCH_H
#define CATALOG_SEARCH_QUERY_SEARCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/index.h"
#include "catalog/search/query/facet_filter.h"
#include "catalog/search/query/best.h"
#include "catalog/search/query/cursor.h"
#include "catalog/search/query/same_title.h"
#include "catalog/search/query/match.h"
#include "catalog/search/query/prepared.h"
#include "catalog/search/query/tally.h"

/* What of a segment is looked at. */
struct catalog_index_part {
	uint32_t at;    /* in the state */
	uint32_t slots; /* those that came before the bound */
	uint32_t after; /* slots from here on were given, where the key is the cursor's */
};

struct catalog_index_search {
	struct catalog_txn *txn;
	const struct catalog_query *query;
	struct catalog_index_lender *lender;
	struct catalog_index_text *text;
	struct catalog_index_state state;
	struct catalog_index_prepared *question;
	struct catalog_index_plan *plan; /* the question's */
	struct catalog_index_match *match;
	struct catalog_index_cursor *from; /* NULL: the first answer */
	uint32_t bound;                    /* documents from this on are not looked at */
	bool flat;                         /* no scores: by entry alone */
	bool relaxed;
	double thin;   /* what has all words, and scores less, is no better than what has some */
	uint64_t good; /* that have all words, and not thinly */
	uint64_t as_typed; /* full matches of concepts that need no translation */
	double top;        /* the highest key so far, if query->least is set */
	struct catalog_index_best best;
	struct catalog_index_tally tally;
	struct catalog_index_facet_filter aside;
	struct catalog_cursor *columns; /* of documents, for who looks at one after the other */
	uint64_t all;                   /* that match, those with some of the words included */
	/* What a run through all segments is for. */
	enum {
		CATALOG_INDEX_SEARCH_RANK,
		CATALOG_INDEX_SEARCH_NOTE_GIVEN,
	} doing;
	struct catalog_index_same_title
		given;             /* titles that answers before gave, if they are gathered */
	struct catalog_buffer met; /* then also the title of each that matches, as uint32_t */
	struct catalog_found *found;
};

#endif
