/* catalog/search/query/search.h - private to index_query.c and collect.c: the state of a running
 * search.
 */
#ifndef CATALOG_SEARCH_QUERY_SEARCH_H
#define CATALOG_SEARCH_QUERY_SEARCH_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/index.h"
#include "catalog/search/query/facet_filter.h"
#include "catalog/search/query/best.h"
#include "catalog/search/query/close_set.h"
#include "catalog/search/query/cursor.h"
#include "catalog/search/query/same_title.h"
#include "catalog/search/query/match.h"
#include "catalog/search/query/prepared.h"
#include "catalog/search/query/tally.h"
#include "catalog/search/query/tiers.h"

/* The part of a segment that is searched. */
struct catalog_index_part {
	uint32_t at;    /* index in the state */
	uint32_t slots; /* slots before the bound */
	uint32_t after; /* at the cursor's key, slots from here on were already returned */
};

/* Where a hit is in the order of the word search. */
struct catalog_index_place {
	struct catalog_index_cursor cursor; /* continues after it */
	struct catalog_index_hit hit;
};

struct catalog_index_search {
	struct catalog_txn *txn;
	const struct catalog_query *query;
	struct catalog_index_lender *lender;
	struct catalog_index_text *text;
	struct catalog_index_state state;
	struct catalog_index_prepared *question;
	struct catalog_index_plan *plan; /* the query's plan */
	struct catalog_index_match *match;
	struct catalog_index_cursor *from; /* NULL: the first page */
	uint32_t bound;                    /* documents from this one on are ignored */
	bool flat;                         /* unscored: ordered by entry only */
	bool relaxed;
	/* The list that people get: one pass finds and counts everything that has a word, and in
	 * every order all full matches precede all partial ones.  It has no tail. */
	bool is_one_list;
	bool prefers_latest; /* a series is shown as its latest full match, not its best */
	bool in_tail;  /* ranking only the listings that the plan missed before it was relaxed */
	double thin;   /* a full match below this score counts as partial */
	uint64_t good; /* full matches that are not below thin */
	uint64_t as_typed; /* full matches of concepts that need no translation */
	double top;        /* the highest key so far, if query->least is set */
	struct catalog_index_tiers tiers;
	struct catalog_index_best best;
	size_t first;                   /* of the best hits, the first that is returned */
	uint64_t skip;                  /* unscored matches that remain to be skipped by counting */
	struct catalog_buffer deferred; /* the segment's windows, while skipping or mixing */
	struct catalog_index_mix *mix;  /* NULL unless members take turns (mix.h) */
	struct catalog_index_tally tally;
	struct catalog_index_facet_filter aside;
	struct catalog_cursor *columns; /* for reading documents sequentially */
	uint64_t all;                   /* matches, including partial ones */
	/* The purpose of the current pass over the segments. */
	enum {
		CATALOG_INDEX_SEARCH_RANK,
		CATALOG_INDEX_SEARCH_NOTE_GIVEN,
	} doing;
	struct catalog_index_same_title given; /* titles on earlier pages, when grouping */
	struct catalog_buffer met;             /* when grouping, the matches (same_title.h) */
	size_t met_head_len;                   /* the bytes of met that precede the tail's */
	struct catalog_found *found;
	struct catalog_close_set *set; /* that limits the results; NULL: none */
	bool is_deciding;              /* the set is undecided, and this search decides it */
	bool only_decides;             /* and nobody needs its results */
	/* The members in the current window that match no word. */
	uint64_t similar[CATALOG_INDEX_LIST_WINDOW_WORDS];
	struct catalog_index_place *places; /* of each hit; NULL unless the search is semantic */
	struct catalog_index_cursor start;  /* with places: continues at the first hit */
};

/* Whether facets count the partial matches together with the full ones. */
static inline bool catalog_index_search_counts_all(const struct catalog_index_search *search)
{
	return (search->query->for_page || search->set != NULL) && !search->is_deciding;
}

/* Whether the search is limited to a set with members, which need not match a word. */
static inline bool catalog_index_search_has_members(const struct catalog_index_search *search)
{
	return search->set != NULL && !search->is_deciding && search->set->members.len > 0;
}

#endif
