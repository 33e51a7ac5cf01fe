#include "catalog/search/query/optional.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/wordlist.h"
#include "catalog/search/index/derive.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/query/plan_builder.h"

#define NONE      CATALOG_INDEX_PLAN_NONE
#define WORDS_MAX 4    /* of a term in the list */
#define UNSPACED  0xe0 /* first byte of the scripts whose terms have no spaces */
/* A format's share of the topic's rarity.  It lifts a match in a short description to about the
 * score of one in the title. */
#define FORMAT_SHARE 0.8f

/* In the order of the list. */
enum kind { DATASET, FORMAT, EXCEL, FILE_WORD };
extern const struct catalog_wordlist catalog_list_optional_words;

/* The folded word of a node, or NULL if it is quoted, has a field, or is in a file name or URL. */
static const struct catalog_index_term *word_of(const struct catalog_index_plan *plan,
						uint16_t node)
{
	const struct catalog_index_leaf *leaf;

	if (node == NONE || plan->nodes[node].kind != CATALOG_INDEX_NODE_LEAF)
		return NULL;
	leaf = &plan->leaves[plan->nodes[node].leaf];
	if (leaf->kind != CATALOG_INDEX_LEAF_WORD || leaf->quoted || leaf->fields != 0)
		return NULL;
	for (size_t i = 1; i + 1 < leaf->text_len && plan->terms[leaf->first].bytes[0] < 0x80; i++)
		if (strchr("/._:", leaf->text[i]) != NULL)
			return NULL;
	return &plan->terms[leaf->first];
}

bool catalog_index_optional_is_term(const uint8_t *bytes, size_t len)
{
	return catalog_wordlist_find(&catalog_list_optional_words, (const char *)bytes, len) !=
	       NULL;
}

/* Record the terms that start at a node, for each of their nodes. */
static void find_terms(const struct catalog_index_plan *plan, uint16_t first,
		       const struct catalog_wordlist_entry **entries)
{
	char text[WORDS_MAX * (CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1)];
	const struct catalog_index_term *word;
	uint16_t nodes[WORDS_MAX];
	size_t len = 0, count = 0;

	for (uint16_t at = first; count < WORDS_MAX && (word = word_of(plan, at)) != NULL;
	     at = plan->nodes[at].next) {
		const struct catalog_wordlist_entry *entry;

		if (len > 0 && word->bytes[0] < UNSPACED)
			text[len++] = ' ';
		memcpy(text + len, word->bytes, word->len);
		len += word->len;
		nodes[count++] = at;
		entry = catalog_wordlist_find(&catalog_list_optional_words, text, len);
		for (size_t i = 0; entry != NULL && i < count; i++)
			entries[nodes[i]] = entry;
	}
}

/* The rarity of the topic words in a node; 0 if it has none. */
static float rarity_of(const struct catalog_index_plan *plan, uint16_t nth)
{
	const struct catalog_index_node *node = &plan->nodes[nth];
	float most = 0;

	if (node->kind == CATALOG_INDEX_NODE_LEAF) {
		const struct catalog_index_leaf *leaf = &plan->leaves[node->leaf];

		if (!leaf->scored || leaf->small)
			return 0;
		return leaf->kind == CATALOG_INDEX_LEAF_PREFIX ? 1 : leaf->idf;
	}
	for (uint16_t at = node->child; at != NONE; at = plan->nodes[at].next) {
		float own = rarity_of(plan, at);

		most = own > most ? own : most;
	}
	return most;
}

/* Add an optional condition after a node, which scores the listings with one of its values. Returns
 * NULL if the query is too long to have a preference. */
static struct catalog_index_leaf *add_preference(struct catalog_index_plan *plan, uint16_t after,
						 const char *text, float rarity)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	struct catalog_index_leaf *leaf;
	uint16_t node;

	if (catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_VALUE, &node, &leaf) != 0)
		return NULL;
	leaf->scored = leaf->small = true;
	leaf->rarity = rarity;
	leaf->text = text;
	leaf->text_len = strlen(text);
	plan->nodes[node].optional = true;
	plan->nodes[node].next = plan->nodes[after].next;
	plan->nodes[after].next = node;
	return leaf;
}

static int prefer(struct catalog_index_prepared *question, uint16_t word, const char *formats,
		  float rarity)
{
	struct catalog_index_leaf *leaf = add_preference(&question->plan, word, formats, rarity);

	if (leaf == NULL)
		return 0;
	leaf->facet = CATALOG_INDEX_FACET_FORMAT;
	return catalog_index_filter_read(question->txn, question->state, question->text,
					 leaf->facet, formats, leaf->text_len, &leaf->values);
}

/* Sectors are estimates, so a list of one starts with the strongest evidence. */
static int prefer_evidence(struct catalog_index_prepared *question, const char *sectors)
{
	struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	for (unsigned evidence = 1; r == 0 && evidence <= CATALOG_INDEX_DERIVE_EVIDENCE_MAX;
	     evidence++) {
		struct catalog_index_leaf *leaf = add_preference(
			plan, plan->nodes[plan->root].child, sectors, (float)evidence);

		for (const char *at = sectors; r == 0 && leaf != NULL && *at != '\0';) {
			size_t len = strcspn(at, "\n");
			char value[CATALOG_INDEX_FACET_INDUSTRY_BYTES];

			(void)snprintf(value, sizeof value, CATALOG_INDEX_DERIVE_EVIDENCE, evidence,
				       (int)len, at);
			leaf->facet = CATALOG_INDEX_FACET_THEME_URL;
			r = catalog_index_filter_read(question->txn, question->state,
						      question->text, leaf->facet, value,
						      strlen(value), &leaf->values);
			at += len + (at[len] == '\n');
		}
	}
	return r;
}

int catalog_index_optional_mark(struct catalog_index_prepared *question)
{
	const struct catalog_wordlist_entry *entries[CATALOG_INDEX_PLAN_NODES_MAX] = {NULL};
	struct catalog_index_plan *plan = &question->plan;
	uint16_t first = plan->nodes[plan->root].child;
	bool has_format = false;
	const struct catalog_query *query = question->query;
	float topic = 0;
	int r = 0;

	if (query->text[0] == '\0' && query->values[CATALOG_INDEX_FACET_INDUSTRY] != NULL &&
	    query->for_reader && query->sort == CATALOG_QUERY_RELEVANCE)
		return prefer_evidence(question, query->values[CATALOG_INDEX_FACET_INDUSTRY]);
	for (uint16_t at = first; at != NONE; at = plan->nodes[at].next) {
		find_terms(plan, at, entries);
		if (entries[at] == NULL)
			topic += rarity_of(plan, at);
		else if (entries[at]->concept_index == FORMAT ||
			 entries[at]->concept_index == EXCEL)
			has_format = true;
	}
	for (uint16_t at = first; r == 0 && at != NONE; at = plan->nodes[at].next) {
		enum kind kind = entries[at] != NULL ? entries[at]->concept_index : DATASET;
		bool is_format = kind == FORMAT || kind == EXCEL;
		struct catalog_index_leaf *leaf;

		if (entries[at] == NULL || (kind == FILE_WORD && !has_format))
			continue;
		leaf = &plan->leaves[plan->nodes[at].leaf];
		/* Without a topic, a format is the topic, or else the whole word for "dataset". */
		if (topic <= 0 && (is_format || !has_format)) {
			if (entries[at]->len > plan->terms[leaf->first].len || is_format)
				plan->nodes[at].optional = leaf->small = false;
			continue;
		}
		plan->nodes[at].optional = leaf->small = true;
		leaf->quoted = true; /* neither translated nor corrected */
		if (is_format)
			r = prefer(question, at, kind == EXCEL ? "xls, xlsx" : entries[at]->word,
				   topic * FORMAT_SHARE);
	}
	return r;
}
