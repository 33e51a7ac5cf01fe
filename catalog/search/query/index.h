/* catalog/search/query/index.h - search the index: queries, hits, facets and suggestions. */
#ifndef CATALOG_SEARCH_QUERY_INDEX_H
#define CATALOG_SEARCH_QUERY_INDEX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/facet.h"
#include "catalog/search/index/index.h"
#include "catalog/vocabulary/use.h"

#define CATALOG_INDEX_QUERY_WORDS_MAX 32
#define CATALOG_INDEX_HITS_MAX        1000  /* of one answer */
#define CATALOG_INDEX_WINDOW_MAX      10000 /* offset + limit */
#define CATALOG_INDEX_SKIP_MAX        50000
#define CATALOG_INDEX_POSTINGS_MAX    UINT64_C(200000000)
#define CATALOG_INDEX_VALUES_DEFAULT  50
#define CATALOG_INDEX_VALUES_MAX      1000
#define CATALOG_INDEX_SUGGEST_MAX     20
#define CATALOG_INDEX_YEARS_MAX       9  /* of a series that a hit lists */
#define CATALOG_INDEX_ENOUGH          10 /* with all words: where there are fewer, some do */

#define CATALOG_INDEX_QUESTION_BYTES_MAX 4096 /* before it is shortened */

struct catalog_close_set;
struct catalog_index_prepared;
struct catalog_vector;
struct catalog_vectors;

enum catalog_query_sort {
	CATALOG_QUERY_RELEVANCE,   /* the best first, and of equals the newest entry */
	CATALOG_QUERY_BY_MODIFIED, /* what was modified last first */
	CATALOG_QUERY_BY_ENTRY,    /* the newest entry first */
};
/* Which partial matches a lenient query finds. */
enum catalog_query_partial {
	CATALOG_QUERY_PARTIAL_BY_ORDER,     /* see lenient */
	CATALOG_QUERY_PARTIAL_NONE,         /* full matches only */
	CATALOG_QUERY_PARTIAL_AS_RELEVANCE, /* in any order, those that relevance would find */
	/* The list of a results page, in any order (catalog/search/query/close_set.h): */
	CATALOG_QUERY_PARTIAL_CLOSE, /* the close matches, which may include neighbours */
	CATALOG_QUERY_PARTIAL_ALL,   /* the weaker matches as well */
};
enum catalog_query_box {
	CATALOG_QUERY_BOX_NONE,
	CATALOG_QUERY_BOX_MEETS, /* the listing's box and this have something in common */
	CATALOG_QUERY_BOX_WITHIN,
};

/* What is searched for.  All of {.text = "", .limit = 1} is left out when it is zero. */
struct catalog_query {
	const char *text;    /* catalog/query; "" finds all that the filters let through */
	uint32_t languages;  /* of who asks, a set (catalog/search/text/text); 0: not known */
	const char *lang;    /* the same as a BCP 47 tag, or NULL */
	const char *member;  /* short name */
	const char *scope;   /* a member; unlike a filter, it is never set aside to count facets */
	const char *country; /* ISO 3166-1 alpha-2: where the data is of (spatial), else its
				member's country */
	const char
		*theme; /* exact, case folded: the theme's URL, its last part, or its plain name */
	const char *values[CATALOG_INDEX_FACET_COUNTED]; /* likewise, by facet; of several lines any
							    one is met, but all of "permits" */
	const char *usage;                    /* "research in KE": catalog/vocabulary/use */
	enum catalog_use_answer usage_answer; /* CATALOG_USE_ASK stands for UNSAID, too */
	int64_t since;                        /* modified at or after: seconds since 1970 */
	int32_t time_from, time_to; /* days since 1970-01-01, both included; 0, 0: not asked */
	enum catalog_query_box box;
	double bbox[4]; /* west, south, east, north; west > east crosses the date line */
	enum catalog_query_sort sort;
	enum catalog_query_partial partial;
	const char *cursor;  /* of the answer before: go on there; offset is then 0 */
	uint32_t facets;     /* to count: a bit for each of enum catalog_index_facet */
	size_t facet_values; /* of each, the most frequent; 0: CATALOG_INDEX_VALUES_DEFAULT */
	bool lenient;        /* a word that is nowhere may be misspelled; and if fewer than
				CATALOG_INDEX_ENOUGH have all words, those with some of them follow: in
				another order than by relevance only if nothing has all */
	bool continues;      /* by relevance, partial matches follow any number of full ones; `more`
				counts those only on the pages that reach them */
	bool recognise;      /* places and periods in the text (catalog/search/query/concept.h) */
	bool anywhere;       /* stems count in listings of every language: to compare totals */
	bool gather;         /* by relevance: of listings with one title only the best is a hit */
	bool for_reader;     /* the order of relevance that people get: translations count nearly as
				typed words, most in the reader's language; with `continues`, all
				full matches come first, and `more` is exact on every page */
	bool for_page;       /* the same in any order; also gather series, let members take turns,
				and describe how each hit matched */
	uint32_t title;      /* only those with this title or series (catalog_hit); 0: any */
	uint8_t unstated;    /* 1 + a filter to replace (catalog/search/query/left_out.h); 0: none */
	bool rarest;         /* match any of the rarest words only (catalog/search/query/relax.h) */
	bool explain;
	size_t offset, limit;  /* limit 1..CATALOG_INDEX_HITS_MAX */
	/* Results to skip before offset, also after a cursor: at most CATALOG_INDEX_SKIP_MAX, or any
	 * number if the text is empty and the order is not by modification. */
	uint64_t skip;
	uint64_t postings_max; /* to read at most; 0: CATALOG_INDEX_POSTINGS_MAX */
	bool (*wants)(void *arg, uint32_t log,
		      uint64_t index); /* one more filter, of entries; NULL: all */
	void *wants_arg;
	/* If not NULL, the documents (uint32_t each) of all entries that wants accepts. */
	const struct catalog_buffer *wanted_docs;
	/* Filters a window of the segment at an index of the state, by clearing bits; NULL: none. */
	void (*sieve)(void *arg, size_t segment, uint32_t window, uint64_t *bits);
	void *sieve_arg;
	bool (*is_over)(void *arg); /* asked now and then; NULL: never */
	void *over_arg;
	/* Lets words stand for more than they do (catalog/search/translate/expand); NULL: nothing
	 * does.  What it returns, if not 0, is returned. */
	int (*widen)(void *arg, struct catalog_index_prepared *question);
	void *widen_arg;
	/* Whether a word of the text is spelt correctly although no listing has it
	 * (catalog/search/translate/known); NULL: no such word is. */
	bool (*is_known)(void *arg, const struct catalog_index_prepared *question,
			 struct catalog_span word);
	void *known_arg;
	/* What scores less than this part of the best is left out.  Then total counts what is left,
	 * CATALOG_INDEX_HITS_MAX at most.  0: nothing is. */
	double least;
	/* If not NULL, the query's vector and the listings' vectors, with which the first hits are
	 * chosen (catalog/search/query/semantic.h).  Later pages need neither, except for
	 * CATALOG_QUERY_PARTIAL_CLOSE and _ALL. */
	const struct catalog_vector *vector;
	const struct catalog_vectors *vectors;
	double cosine_min; /* that the model needs of a neighbour among many listings; 0: none */
	/* If not NULL, an undecided set in which the close matches stay after the search
	 * (catalog/search/query/close_set.h).  The caller closes it. */
	struct catalog_close_set *set;
};

struct catalog_hit {
	uint32_t log;
	uint64_t index; /* of the entry that puts the listing */
	uint32_t segment, slot; /* in this snapshot; segment is an index of the state */
	double score;
	uint32_t title;    /* a number that other listings with this title have; 0: none */
	uint64_t like;     /* how many others with this title match, if they are gathered */
	char *explanation; /* NULL if it was not asked for */
	bool translated;   /* a word matched only through a translation or synonym */
	bool is_partial;   /* it lacks a word, place or period; only with for_reader or for_page */
	bool is_closest;   /* partial, similar or an accident (catalog/search/query/tiers.h) */
	bool is_similar;   /* chosen for its vector alone; its score is 0 */
	/* The rest is set only with for_page.  For a hit of a series, title is the series. */
	bool is_series;
	bool is_undated;        /* in a semantic search, it lacks only a period, and states none */
	bool has_other_members; /* among the others with this title */
	char *missing;          /* words, places and periods of the query that it lacks; or NULL */
	char *by_translation;   /* words that it has only in another language; or NULL */
	char *matched;          /* those that it has; of a full match, only the words; or NULL */
	size_t year_count;
	struct catalog_hit_year {
		uint64_t index;
		int from, to;
	} years[CATALOG_INDEX_YEARS_MAX]; /* of the series' matches, without its own; latest first */
};

/* A place or period that was recognised in the query. */
#define CATALOG_INDEX_UNDERSTOOD_MAX 8
struct catalog_understood {
	bool is_place;
	bool is_uncovered; /* a place that no close match meets; with CATALOG_QUERY_PARTIAL_CLOSE */
	size_t start, len; /* bytes of the query's text */
	char code[48];     /* of a place (catalog/search/mention/place.h) */
	char name[128];    /* in English */
	char countries[768]; /* ISO 3166-1 alpha-2 codes, concatenated: "KEUG" */
	int from, to;        /* years of a period, inclusive; 0: open */
};

struct catalog_facet_value {
	char *value;
	uint64_t count;
};
struct catalog_facet {
	struct catalog_facet_value *values; /* most frequent first, then by value */
	size_t count;
	uint64_t distinct; /* how many values there are in all */
};

struct catalog_found {
	struct catalog_hit *hits;
	size_t count;
	uint64_t total;     /* that meet all words, places and periods; exact unless partial */
	uint64_t more;      /* that have some of them, and come after those; 0 if not asked for */
	uint64_t accidents; /* of total, those that are ordered among the partial matches */
	/* With CATALOG_QUERY_PARTIAL_CLOSE or _ALL, total and more count the set, and so do facets. */
	uint64_t similar;   /* of more, the neighbours that match no word */
	uint64_t matches;   /* that have a word, including weaker ones, and omitted neighbours */
	bool has_matches;   /* that number is known, which would otherwise take another search */
	bool is_doubtful;   /* the search probably has no answer */
	bool partial;       /* the budget was spent, or the index is made anew: some of what matches
			       was not looked at */
	bool is_semantic;   /* vectors have chosen the hits that start the first page */
	uint32_t filters;   /* of the query, a bit for each (catalog/search/query/left_out.h) */
	char *shortened;    /* the text that replaced a long one, also for understood; or NULL */
	char *did_you_mean; /* the query with words that are known; or NULL */
	char *cursor;       /* for the next; NULL at the end */
	struct catalog_understood *understood; /* in the order of the text */
	size_t understood_count;
	struct catalog_facet facets[CATALOG_INDEX_FACET_COUNTED];
	uint64_t usage[CATALOG_USE_ANSWERS]; /* of facet policy: what usage answers */
};

/* Search.  Facets count the full matches, or the partial ones if there is no full match.
 * For a page, they count both.
 * A facet that is filtered by and counted is counted as if it were not filtered by: so one
 * sees what another value would add.  Only "permits" keeps its filter.
 * The caller owns what *ret_found holds and ends it with
 * catalog_index_found_close(). Returns 0, -E2BIG if the query has too many bytes, words or parts,
 * -EINVAL if something in it has no meaning, each with a sentence in *ret_why (borrowed for ever),
 * -ESTALE if the cursor is none for this query, -EPROTONOSUPPORT as batch_new, -ENOMEM, -EIO. */
int catalog_index_find(struct catalog_txn *txn, const struct catalog_query *query,
		       struct catalog_found *ret_found, const char **ret_why);
void catalog_index_found_close(struct catalog_found *found);

/* Whether a query has words, and asks for the list of a results page. */
bool catalog_index_wants_set(const struct catalog_query *query);

/* The same as catalog_index_find(), in short: hits[] has room for query->limit, and offset + limit is at most
 * CATALOG_INDEX_WINDOW_MAX, else -EINVAL. */
int catalog_index_search(struct catalog_txn *txn, const struct catalog_query *query,
			 struct catalog_hit *ret_hits, size_t *ret_count, uint64_t *ret_total);

/* Words of titles that begin as the last word of text does, in listings that match the earlier
 * words, most frequent first: at most CATALOG_INDEX_SUGGEST_MAX, each with its count, as a facet,
 * which catalog_index_suggest_close() ends.
 * Returns 0, -EPROTONOSUPPORT, -ENOMEM, -EIO. */
int catalog_index_suggest(struct catalog_txn *txn, const char *text,
			  struct catalog_facet *ret_words);
void catalog_index_suggest_close(struct catalog_facet *words);

#endif
