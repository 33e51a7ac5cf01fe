/* catalog/search/query/concept.h - the concepts of a question: topic words, places and periods.
 *
 * A listing meets a concept in one of several ways, and only the best way counts. A plan has
 * concepts only if the question has a place, a period or a translation. catalog/search/README.md
 * gives the ranking rule.
 */
#ifndef CATALOG_SEARCH_QUERY_CONCEPT_H
#define CATALOG_SEARCH_QUERY_CONCEPT_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/index.h"

#define CATALOG_INDEX_CONCEPTS_MAX (CATALOG_INDEX_QUERY_WORDS_MAX + CATALOG_INDEX_UNDERSTOOD_MAX)
#define CATALOG_INDEX_WAYS_MAX     192

struct catalog_index_plan;

enum catalog_index_concept_kind {
	CATALOG_INDEX_CONCEPT_TOPIC,
	CATALOG_INDEX_CONCEPT_PLACE,
	CATALOG_INDEX_CONCEPT_PERIOD,
};

enum catalog_index_way_kind {
	CATALOG_INDEX_WAY_TYPED,       /* a topic word; its node's score includes the weight */
	CATALOG_INDEX_WAY_PART,        /* likewise, one part of a compound */
	CATALOG_INDEX_WAY_TRANSLATION, /* the node's score is the worth, here and below */
	CATALOG_INDEX_WAY_SYNONYM,
	CATALOG_INDEX_WAY_TEXT, /* a place or period in the listing's text */
	CATALOG_INDEX_WAY_NAME, /* in the member's or publisher's name; fixed worth from here on */
	CATALOG_INDEX_WAY_TRANSLATED_NAME,
	CATALOG_INDEX_WAY_COUNTRY,
	CATALOG_INDEX_WAY_SUBREGION, /* the listing states the named region, or a part of it */
	CATALOG_INDEX_WAY_REGION,    /* it states a region around the named country */
	CATALOG_INDEX_WAY_TIME,
	CATALOG_INDEX_WAY_UNDATED,
	CATALOG_INDEX_WAY_EXCLUDED,  /* the first: it excludes the place, so no other way counts */
	CATALOG_INDEX_WAY_STATED,    /* after COUNTRY: it is the data's own; this has no worth */
	CATALOG_INDEX_WAY_ELSEWHERE, /* the last: it states another region; no worth either */
};

struct catalog_index_way {
	enum catalog_index_way_kind kind;
	uint16_t owner; /* the node of the concept's first typed word */
	uint16_t node;  /* the condition; outside the plan's tree */
	float factor;   /* multiplies the worth */
	bool is_guess;  /* it translates a corrected word; two guesses make no full match */
};

/* Whether a way counts only in a search that admits partial matches. */
static inline bool catalog_index_way_needs_relaxing(const struct catalog_index_way *way)
{
	return way->kind == CATALOG_INDEX_WAY_PART || way->is_guess;
}

/* Whether a listing that meets a place in this way names the place itself. */
static inline bool catalog_index_way_names_place(const struct catalog_index_way *way)
{
	return way->kind == CATALOG_INDEX_WAY_TEXT || way->kind == CATALOG_INDEX_WAY_STATED ||
	       way->kind == CATALOG_INDEX_WAY_SUBREGION;
}

struct catalog_index_concept {
	enum catalog_index_concept_kind kind;
	uint16_t owner; /* as in its ways */
	uint16_t leaf;  /* of a topic: its idf is the weight, so that cursors preserve it */
	const char *text;
	size_t text_len;
};

/* What a listing must meet to be a result. */
enum catalog_index_demand {
	CATALOG_INDEX_DEMAND_ALL,    /* every concept */
	CATALOG_INDEX_DEMAND_TOPICS, /* every topic word */
	CATALOG_INDEX_DEMAND_ANY,    /* one topic word */
};

struct catalog_index_concepts {
	size_t count, way_count, mention_count;
	enum catalog_index_demand demand;
	bool has_place;
	uint8_t places;   /* a bit for each of the items that is one */
	bool has_literal; /* a phrase, prefix or group selects the results, as topic words do */
	uint32_t reader;  /* translations count most in these languages, then in English */
	bool has_reader;
	bool promotes; /* full matches rank first even if they need a translation */
	struct catalog_index_concept
		items[CATALOG_INDEX_CONCEPTS_MAX]; /* places and periods first */
	struct catalog_index_way ways[CATALOG_INDEX_WAYS_MAX];
};

/* Add a way to meet the concept of the node owner. Returns 0, -E2BIG. */
int catalog_index_concept_add_way(struct catalog_index_plan *plan, uint16_t owner,
				  enum catalog_index_way_kind kind, uint16_t node, float factor);

/* Add a way that is met if a leaf matches in the member's or publisher's name. Returns 0, -E2BIG.
 */
int catalog_index_concept_add_name(struct catalog_index_plan *plan, uint16_t owner,
				   enum catalog_index_way_kind kind, uint16_t leaf);

/* Whether the word of a leaf was typed with a capital. */
bool catalog_index_concept_is_capitalised(const struct catalog_index_plan *plan, uint16_t leaf);

/* The leaf of a word's node that has the word as it was typed. */
uint16_t catalog_index_concept_typed_leaf(const struct catalog_index_plan *plan, uint16_t node);

/* If the plan has any ways, replace its top-level words with one node of concepts. Call it last,
 * when the leaves have their rarity. docs is the size of the index. Returns 0, -E2BIG. */
int catalog_index_concept_finish(struct catalog_index_plan *plan, uint64_t docs);

/* Admit listings that meet only one topic word. Returns false if that changes nothing. */
bool catalog_index_concept_relax(struct catalog_index_concepts *concepts);

#endif
