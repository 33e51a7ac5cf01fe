/* catalog/search/query/cursor.h - where an answer ended, in text: the next begins there, at the same cost
 * however deep, and sees no listing that came after the first answer.
 *
 * It carries what the first answer weighed words by, so that scores stay as they were.  It is no
 * secret and proves nothing: who makes up one gets some page of a search that anybody may ask for.
 */
#ifndef CATALOG_SEARCH_QUERY_CURSOR_H
#define CATALOG_SEARCH_QUERY_CURSOR_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/search/query/plan.h"

#define CATALOG_INDEX_CURSOR_CHOSEN_MAX 10

/* The first hits of a semantic search, which are distinct.  A word search has none. */
struct catalog_index_chosen {
	uint8_t count, returned;
	uint32_t docs[CATALOG_INDEX_CURSOR_CHOSEN_MAX];
};

/* How the first page has decided its set (catalog/search/query/close_set.h). */
enum catalog_index_cursor_basis {
	CATALOG_INDEX_CURSOR_NO_SET,
	CATALOG_INDEX_CURSOR_UNLISTED, /* the full matches were enough, with or without meaning */
	CATALOG_INDEX_CURSOR_BY_WORDS,
	CATALOG_INDEX_CURSOR_BY_MEANING,
};

struct catalog_index_cursor {
	uint64_t query; /* a hash of it, and of the store */
	double key;     /* of the last hit */
	uint32_t doc;
	uint32_t bound; /* documents from this on came later */
	bool relaxed;   /* some of the words do */
	bool in_tail;   /* see struct catalog_index_search */
	bool whole;     /* the last hit had all of them */
	bool titled;    /* the question is a title */
	bool promotes;  /* see struct catalog_index_concepts */
	bool is_one_list;         /* see struct catalog_index_search */
	bool skips_rebuilt; /* the caller finds the listings that a rebuild has since renumbered */
	int8_t tier;      /* of the last hit */
	float bar;        /* see struct catalog_index_tiers */
	enum catalog_index_cursor_basis basis;
	struct catalog_index_chosen chosen;
	uint16_t idf_count;
	float idfs[CATALOG_INDEX_PLAN_LEAVES_MAX];
};

/* Documents have other numbers in each store, so the hash is of that, too: incarnation is
 * catalog_store_incarnation()'s. */
uint64_t catalog_index_cursor_hash(const struct catalog_query *query, uint64_t incarnation);

/* The caller owns *ret_text.  Returns 0, -ENOMEM. */
int catalog_index_cursor_write(const struct catalog_index_cursor *cursor, char **ret_text);

/* Returns 0, -ESTALE if the text is no cursor. */
int catalog_index_cursor_read(const char *text, struct catalog_index_cursor *ret_cursor);

/* Give a cursor from before the last rebuild the new document numbers.  Returns false if it
 * overlaps a rebuild, and may therefore miss listings.  doc_next is that of the index. */
bool catalog_index_cursor_follow(struct catalog_txn *txn, uint32_t doc_next,
				 struct catalog_index_cursor *cursor);

#endif
