/* catalog/search/mention/topic.h - scores a text for each sector by the terms that it contains.
 *
 * tools/generate/mksectors.c compiles the terms (catalog/data/sector_terms.txt) to a hash table
 * that has their fingerprints only.  A change alters the search index: raise CATALOG_INDEX_VERSION.
 *
 * Threads  any: the data is constant, and nothing is allocated.
 */
#ifndef CATALOG_SEARCH_MENTION_TOPIC_H
#define CATALOG_SEARCH_MENTION_TOPIC_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/vocabulary/theme.h"

#define CATALOG_TOPIC_SLOTS     65536
#define CATALOG_TOPIC_HASH_SEED UINT64_C(0xcbf29ce484222325)

/* Linear probing from the hash's highest 16 bits; a slot without a fingerprint is free. */
struct catalog_topic_slot {
	unsigned fingerprint : 22;
	unsigned language : 4; /* index in catalog_topic_languages */
	unsigned weight : 2;   /* 2, or 1 for a hint, or 0 for a phrase that only hides its words */
	unsigned industry : 4;
};
extern const struct catalog_topic_slot catalog_topic_slots[CATALOG_TOPIC_SLOTS];
extern const char catalog_topic_languages[]; /* two letters each, English first */

/* A bit for each prefix of each term, so that a search stops when no term can match any more. */
#define CATALOG_TOPIC_PREFIX_WORDS 16384
extern const uint64_t catalog_topic_prefixes[CATALOG_TOPIC_PREFIX_WORDS];

static inline size_t catalog_topic_prefix_bit(uint64_t hash)
{
	return (size_t)(hash >> 44) % (64 * CATALOG_TOPIC_PREFIX_WORDS);
}

/* Extend a hash of folded text (folded.h) by one byte. */
static inline uint64_t catalog_topic_hash(uint64_t hash, char byte)
{
	return (hash ^ (uint8_t)byte ^ hash >> 32) * UINT64_C(0x9e3779b97f4a7c15);
}

static inline unsigned catalog_topic_fingerprint(uint64_t hash)
{
	return (unsigned)(hash >> 26 & 0x3fffff) | 1;
}

/* The evidence for each industry.  A hint is an ambiguous term, such as "bank" or "road". */
struct catalog_topic_scores {
	unsigned all[CATALOG_THEME_INDUSTRIES];
	unsigned clear[CATALOG_THEME_INDUSTRIES]; /* the part that does not come from hints */
};

/* Add factor times the weight of each term in text to the scores of its industry.  language is a
 * BCP 47 tag; English terms always count, and all do if the vocabulary lacks the language. */
void catalog_topic_score(struct catalog_span text, const char *language, unsigned factor,
			 struct catalog_topic_scores *scores);

/* Return whether text has a term of some industry that is more than a hint. */
bool catalog_topic_is_clear(struct catalog_span text, const char *language);

#endif
