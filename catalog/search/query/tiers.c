#include "catalog/search/query/tiers.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#include "catalog/search/index/bits.h"
#include "catalog/search/query/plan_builder.h"
#include "catalog/search/query/relax.h"
#include "catalog/search/query/search.h"

#define NONE     CATALOG_INDEX_PLAN_NONE
#define ACCIDENT 0.5 /* of the best partial match's score */

bool catalog_index_tiers_is_identifier(const char *text)
{
	const char *word = text + strspn(text, " ");
	size_t len = strcspn(word, " ");
	bool is_code = false, has_lower = false;

	for (size_t i = 0; i < len; i++) {
		if ((uint8_t)word[i] >= 0x80) /* a Chinese sentence has no spaces either */
			return false;
		is_code |= strchr(i + 1 < len ? "0123456789_./:#" : "0123456789", word[i]) != NULL;
		has_lower |= word[i] >= 'a' && word[i] <= 'z';
	}
	return word[len + strspn(word + len, " ")] == '\0' &&
	       (is_code || (!has_lower && memchr(word, '-', len) != NULL));
}

void catalog_index_tiers_note_words(struct catalog_index_plan *plan)
{
	for (uint16_t at = plan->nodes[plan->root].child; at != NONE; at = plan->nodes[at].next) {
		uint16_t leaf;

		if (!catalog_index_relax_is_word(plan, at))
			continue;
		leaf = catalog_index_concept_typed_leaf(plan, at);
		/* A corrected word was not typed. */
		if (plan->leaves[leaf].meant > 0 ||
		    plan->typed_count == CATALOG_INDEX_QUERY_WORDS_MAX) {
			plan->typed_count = 0;
			return;
		}
		plan->typed[plan->typed_count++] = leaf;
	}
}

void catalog_index_tiers_plan_titles(struct catalog_index_plan *plan)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	uint16_t first = NONE, last = NONE, node;

	if (plan->in_title != NONE || plan->typed_count == 0)
		return;
	for (size_t i = 0; i < plan->typed_count; i++) {
		struct catalog_index_leaf *leaf;
		int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_WORD, &node,
							&leaf);

		if (r != 0)
			return;
		*leaf = plan->leaves[plan->typed[i]]; /* a leaf's lists can be read only once */
		assert(leaf->values.len == 0);
		leaf->fields = 1u << CATALOG_INDEX_FIELD_TITLE;
		leaf->scored = false;
		catalog_index_plan_builder_append(&maker, &first, &last, node);
	}
	if (catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_AND, &node) != 0)
		return;
	plan->nodes[node].child = first;
	plan->in_title = node;
}

static bool has_translations(const struct catalog_index_concepts *concepts)
{
	for (size_t i = 0; i < concepts->way_count; i++)
		if (concepts->ways[i].kind == CATALOG_INDEX_WAY_TRANSLATION ||
		    concepts->ways[i].kind == CATALOG_INDEX_WAY_SYNONYM)
			return true;
	return false;
}

void catalog_index_tiers_init(struct catalog_index_search *search)
{
	const struct catalog_query *query = search->query;
	struct catalog_index_tiers *tiers = &search->tiers;

	tiers->is_on = search->question->raises_translations &&
		       query->sort == CATALOG_QUERY_RELEVANCE && query->least <= 0 &&
		       query->text[0] != '\0';
	if (!tiers->is_on || catalog_index_tiers_is_identifier(query->text))
		return;
	tiers->has_accidents = query->sieve == NULL;
	tiers->bar = search->from != NULL ? search->from->bar : 0;
	if (has_translations(&search->plan->concepts))
		catalog_index_tiers_plan_titles(search->plan);
}

bool catalog_index_tiers_is_watching(const struct catalog_index_search *search)
{
	return search->tiers.has_accidents && search->found->total < CATALOG_INDEX_ENOUGH;
}

int catalog_index_tiers_window(struct catalog_index_search *search, uint32_t window,
			       const uint16_t *slots, size_t count)
{
	uint64_t need[CATALOG_INDEX_LIST_WINDOW_WORDS] = {0};

	for (size_t i = 0; i < count; i++)
		need[slots[i] / 64] |= UINT64_C(1) << slots[i] % 64;
	catalog_index_bits_and(need, catalog_index_match_whole(search->match));
	return catalog_index_match_node(search->match, search->plan->in_title, window, need,
					search->tiers.titled);
}

bool catalog_index_tiers_is_exact(const struct catalog_index_search *search, double score)
{
	return search->question->titled && score > (double)CATALOG_INDEX_PLAN_TITLE / 4;
}

void catalog_index_tiers_assign(struct catalog_index_search *search, struct catalog_index_hit *hit)
{
	const struct catalog_index_grades *grades = catalog_index_match_grades(search->match);
	uint32_t word = hit->slot % CATALOG_INDEX_LIST_WINDOW / 64, bit = hit->slot % 64;
	struct catalog_index_tiers *tiers = &search->tiers;

	if (!hit->whole) {
		tiers->best_partial = fmax(tiers->best_partial, hit->key);
		return;
	}
	if ((tiers->titled[word] >> bit & 1) != 0 ||
	    catalog_index_tiers_is_exact(search, hit->key)) {
		hit->tier = CATALOG_INDEX_TIER_TITLE;
		return;
	}
	if (tiers->full_count < CATALOG_INDEX_ENOUGH)
		tiers->full[tiers->full_count++] = hit->key;
	if (hit->key < (double)tiers->bar)
		hit->whole = false;
	else if (grades != NULL && (grades->elsewhere[word] >> bit & 1) != 0)
		hit->tier = CATALOG_INDEX_TIER_ELSEWHERE;
	else if (grades != NULL && (grades->regional[word] >> bit & 1) != 0)
		hit->tier = CATALOG_INDEX_TIER_REGION;
}

uint64_t catalog_index_tiers_settle(struct catalog_index_search *search)
{
	struct catalog_index_tiers *tiers = &search->tiers;
	uint64_t count = 0;

	if (!catalog_index_tiers_is_watching(search))
		return 0;
	if (search->from == NULL)
		tiers->bar = (float)(ACCIDENT * tiers->best_partial);
	for (size_t i = 0; i < tiers->full_count; i++)
		count += tiers->full[i] < (double)tiers->bar;
	assert(count <= search->found->total);
	return count;
}
