/* catalog/search/query/plan.h - a query in terms of the index: a tree of conditions whose leaves are
 * terms, sets of documents or comparisons with numbers. */
#ifndef CATALOG_SEARCH_QUERY_PLAN_H
#define CATALOG_SEARCH_QUERY_PLAN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/concept.h"
#include "catalog/search/query/index.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/text/text.h"
#include "catalog/search/index/query.h"

#define CATALOG_INDEX_PLAN_NODES_MAX  256
#define CATALOG_INDEX_PLAN_LEAVES_MAX 128
#define CATALOG_INDEX_PLAN_TERMS_MAX  1024
#define CATALOG_INDEX_PLAN_LINES_MAX                                                               \
	8192 /* different ones (catalog/vocabulary/use) that answer alike */

/* What a document's having a word counts for, by the form that it has it in. */
#define CATALOG_INDEX_PLAN_WORD     1.0f
#define CATALOG_INDEX_PLAN_PART     0.7f
#define CATALOG_INDEX_PLAN_STEM     0.65f
#define CATALOG_INDEX_PLAN_TYPO     0.4f
#define CATALOG_INDEX_PLAN_COMPOUND 0.4f

#define CATALOG_INDEX_PLAN_ANYWHERE UINT32_MAX /* in listings of any language */

/* What the rarity of a small word counts for: it tells how many listings are in its language, and
 * little of what one is about. */
#define CATALOG_INDEX_PLAN_SMALL 0.3f

/* The same of a word that was taken for another. */
#define CATALOG_INDEX_PLAN_GUESS 0.6f

/* Of what all words are worth that occur as often as in a text about them: less is by the way. */
#define CATALOG_INDEX_PLAN_THIN 0.6

/* What a listing is worth in none of the asker's languages: its "Art" is hardly the art that was
 * asked for. */
#define CATALOG_INDEX_PLAN_FOREIGN 0.6

/* What a listing is worth whose title is the whole question: more than all words together. */
#define CATALOG_INDEX_PLAN_TITLE 1000.0f

struct catalog_index_term {
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
	float weights[CATALOG_INDEX_TERMS_FORMS]; /* as catalog_index_terms_find_forms(); 0: not */
	uint32_t languages[CATALOG_INDEX_TERMS_FORMS]; /* of the listings in which it counts */
	bool is_compound; /* which has the word, and says nothing of how rare that is */
};

enum catalog_index_leaf_kind {
	CATALOG_INDEX_LEAF_WORD,   /* any of the terms */
	CATALOG_INDEX_LEAF_PHRASE, /* all of the terms, one after the other */
	CATALOG_INDEX_LEAF_PREFIX, /* words that begin as the one term */
	CATALOG_INDEX_LEAF_VALUE,  /* any of the values of a facet; of none: nothing */
	CATALOG_INDEX_LEAF_ISSUED,
	CATALOG_INDEX_LEAF_MODIFIED,
	CATALOG_INDEX_LEAF_TIME,
	CATALOG_INDEX_LEAF_BBOX,
	CATALOG_INDEX_LEAF_UNSTATED, /* no value of the facet, or only that with the number `from` */
};

struct catalog_index_leaf {
	enum catalog_index_leaf_kind kind;
	uint8_t fields; /* bits; 0: any */
	bool scored, small;
	bool divided;        /* the parts of a word that is another leaf */
	bool quoted;         /* as it stands, and no word like it */
	bool title;          /* the whole question, as a title */
	size_t first, count; /* of its terms */
	uint64_t found;      /* documents in all segments, dead ones included */
	uint64_t typed;      /* those that have it as it was typed */
	uint64_t translated; /* about how many have one of its translations */
	float rarity;        /* that it counts for, given by who added it; 0: that of its terms */
	float idf;
	enum catalog_index_facet facet;
	struct catalog_buffer values; /* terms of the dictionary, each after its length (u16) */
	int64_t from, to;
	float bbox[4];
	bool within;
	size_t meant; /* place among its terms of what a misspelled word is taken for; 0: none */
	const char *text; /* of the query; the word as it was typed */
	size_t text_len;
};

enum catalog_index_node_kind {
	CATALOG_INDEX_NODE_ALL,
	CATALOG_INDEX_NODE_LEAF,
	CATALOG_INDEX_NODE_AND,
	CATALOG_INDEX_NODE_OR,
	CATALOG_INDEX_NODE_NOT,
	CATALOG_INDEX_NODE_CONCEPTS, /* those of the plan; the last required child of the root */
};
#define CATALOG_INDEX_PLAN_NONE UINT16_MAX

struct catalog_index_node {
	enum catalog_index_node_kind kind;
	bool optional; /* only counts */
	bool tiers;    /* what meets all but optional children is told from the rest */
	bool is_word;  /* an OR of the ways in which one typed word may be written */
	bool by_best;  /* an OR whose best child alone counts; none is below another */
	bool is_mention; /* a word of a place or period */
	bool is_filter;  /* a condition that the query has besides its text */
	uint8_t filter; /* 1 + the facet that the query has it for besides its text; 0: it is none */
	uint16_t leaf, child, next;
};

struct catalog_index_plan {
	struct catalog_index_node nodes[CATALOG_INDEX_PLAN_NODES_MAX];
	struct catalog_index_leaf leaves[CATALOG_INDEX_PLAN_LEAVES_MAX];
	struct catalog_index_concepts concepts;
	struct catalog_index_term *terms; /* CATALOG_INDEX_PLAN_TERMS_MAX at most */
	uint16_t node_count, leaf_count, root;
	size_t term_count, term_room, word_count;
	uint16_t typed[CATALOG_INDEX_QUERY_WORDS_MAX], typed_count; /* the required words' leaves */
	uint16_t in_title; /* a node outside the tree: a title has all of those; or none */
	uint32_t filters; /* as in struct catalog_found */
	uint32_t asked; /* languages that the question is in; 0: not known */
	uint32_t own;   /* of who asks, and of the question's small words: they come first; 0: none */
	bool guessed;   /* words stand for what is likely meant: to have all of them says little */
};

/* Make the plan of a query; its texts are borrowed.  End it with _close, also after a failure.
 * Returns 0, -E2BIG, -EINVAL, each with a sentence in *ret_why, -ENOMEM, -EIO. */
int catalog_index_plan_make(struct catalog_txn *txn, const struct catalog_index_state *state,
			    struct catalog_index_text *text, uint32_t languages, const struct catalog_query *query,
			    struct catalog_index_plan *plan, const char **ret_why);
void catalog_index_plan_close(struct catalog_index_plan *plan);

/* Decide which words are small, those of the question's languages being plan->asked; a small word
 * beside others only counts if the question is lenient.  An abbreviation is none. */
void catalog_index_plan_take_small(struct catalog_index_plan *plan,
				   const struct catalog_query *query);

/* Let listings count most that have the term of a whole title (catalog/search/index/verbatim).  The leaf is
 * the last.  Returns 0, -E2BIG, -ENOMEM. */
int catalog_index_plan_add_title(struct catalog_index_plan *plan, struct catalog_span term,
				 const char *question);

/* Add a term to a word's leaf, which must be the one whose terms are last, or whose terms are moved
 * there.  Returns 0, -E2BIG. */
int catalog_index_plan_add_term(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				struct catalog_span word, float weight);
/* The same for a word that counts in listings of those languages alone. */
int catalog_index_plan_add_term_of(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				   struct catalog_span word, float weight, uint32_t languages);

/* Let the word of a leaf's node also be met by both of two words, in any of their forms in those
 * languages.  Returns 0, -E2BIG, -ENOMEM. */
int catalog_index_plan_add_parts(struct catalog_index_plan *plan, struct catalog_index_text *text,
				 uint16_t node, struct catalog_span first,
				 struct catalog_span second, uint32_t languages);

/* Let the word of a leaf's node also be met by both its parts, one after the other: the second
 * begins at that byte.  Returns likewise. */
int catalog_index_plan_add_apart(struct catalog_index_plan *plan, uint16_t node, size_t at);

#endif
