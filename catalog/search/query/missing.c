#include "catalog/search/query/missing.h"

#include <string.h>

#include "catalog/search/index/columns.h"

#define NONE     CATALOG_INDEX_PLAN_NONE
#define UNSPACED 0xe0 /* first byte of the scripts that have no spaces */

/* List the leaves of the required words of a relaxed plan without concepts; return their number. */
static size_t list_words(const struct catalog_index_plan *plan,
			 uint16_t ret_leaves[CATALOG_INDEX_CONCEPTS_MAX])
{
	uint16_t any = plan->nodes[plan->root].child;
	size_t count = 0;

	if (any == NONE || !plan->nodes[any].tiers)
		return 0;
	for (uint16_t at = plan->nodes[any].child; at != NONE; at = plan->nodes[at].next)
		if (!plan->nodes[at].optional && count < CATALOG_INDEX_CONCEPTS_MAX)
			ret_leaves[count++] = catalog_index_concept_typed_leaf(plan, at);
	return count;
}

void catalog_index_missing_note(const struct catalog_index_search *search,
				struct catalog_index_hit *hit)
{
	const struct catalog_index_grades *grades = catalog_index_match_grades(search->match);
	uint32_t word = hit->slot % CATALOG_INDEX_LIST_WINDOW / 64, bit = hit->slot % 64;
	uint16_t leaves[CATALOG_INDEX_CONCEPTS_MAX];
	size_t count =
		grades != NULL ? search->plan->concepts.count : list_words(search->plan, leaves);

	if ((search->similar[word] >> bit & 1) != 0) {
		hit->missing = CATALOG_INDEX_MISSING_ALL;
		hit->translated = false;
		return;
	}
	for (size_t i = 0; i < count; i++) {
		hit->missing |= (~catalog_index_match_met(search->match, i)[word] >> bit & 1) << i;
		if (grades != NULL)
			hit->indirect |= (grades->indirect[i][word] >> bit & 1) << i;
	}
}

double catalog_index_missing_share(const struct catalog_index_plan *plan,
				   const struct catalog_index_hit *hit)
{
	const struct catalog_index_concepts *concepts = &plan->concepts;
	uint16_t leaves[CATALOG_INDEX_CONCEPTS_MAX];
	size_t count = concepts->count > 0 ? concepts->count : list_words(plan, leaves);
	double all = 0, lacking = 0;

	for (uint16_t at = plan->nodes[plan->root].child; at != NONE; at = plan->nodes[at].next) {
		const struct catalog_index_node *node = &plan->nodes[at];

		if (node->kind == CATALOG_INDEX_NODE_LEAF && !node->optional &&
		    plan->leaves[node->leaf].scored) /* a phrase, which every match has */
			all += (double)plan->leaves[node->leaf].idf;
	}
	for (size_t i = 0; i < count; i++) {
		float weight = concepts->count > 0
				       ? catalog_index_scorer_weight(plan, &concepts->items[i])
				       : plan->leaves[leaves[i]].idf;

		all += (double)weight;
		lacking += (hit->missing >> i & 1) != 0 ? (double)weight : 0;
	}
	return all > 0 && hit->key > 0 ? 1 - lacking / all : 0;
}

bool catalog_index_missing_is_undated(const struct catalog_index_search *search,
				      const struct catalog_index_hit *hit)
{
	const struct catalog_index_concepts *concepts = &search->plan->concepts;
	const struct catalog_index_segment *segment = &search->state.segments[hit->segment];
	uint32_t window = hit->slot / CATALOG_INDEX_LIST_WINDOW;
	struct catalog_index_column column;
	uint64_t periods = 0;
	int32_t start, end;

	for (size_t i = 0; i < concepts->mention_count; i++)
		if (concepts->items[i].kind == CATALOG_INDEX_CONCEPT_PERIOD)
			periods |= UINT64_C(1) << i;
	if (hit->missing == 0 || (hit->missing & ~periods) != 0)
		return false;
	/* Matching the period has read this column, and reported any error. */
	if (catalog_index_columns_get(search->txn, segment->id, window, CATALOG_INDEX_COLUMNS_TIME,
				      catalog_index_segment_window_slots(segment->slots, window),
				      &column) != 0)
		return false;
	catalog_index_columns_time(&column, hit->slot % CATALOG_INDEX_LIST_WINDOW, &start, &end);
	return start == CATALOG_INDEX_FACET_NO_DAY;
}

/* A word as it was typed.  In scripts without spaces, several words share one text. */
static struct catalog_span text_of(const struct catalog_index_plan *plan, const uint16_t *leaves,
				   size_t first, size_t count, size_t nth)
{
	const struct catalog_index_leaf *leaf = &plan->leaves[leaves[nth]];

	for (size_t i = first; i < count && leaf->count > 0; i++)
		if (i != nth && plan->leaves[leaves[i]].text == leaf->text)
			return (struct catalog_span){plan->terms[leaf->first].bytes,
						     plan->terms[leaf->first].len};
	return (struct catalog_span){(const uint8_t *)leaf->text, leaf->text_len};
}

/* Join the texts of the parts in a set: the words, then the places and periods.  The separator
 * stands between parts that were typed side by side, and a comma between all others. */
static int join(const struct catalog_index_plan *plan, uint64_t set, const char *separator,
		char **ret_text)
{
	const struct catalog_index_concepts *concepts = &plan->concepts;
	uint16_t leaves[CATALOG_INDEX_CONCEPTS_MAX] = {0};
	size_t count = concepts->count > 0 ? concepts->count : list_words(plan, leaves);
	size_t first = concepts->mention_count;
	struct catalog_buffer text = {0};
	const char *previous = NULL, *end = NULL;
	int r = 0;

	for (size_t i = first; i < concepts->count; i++)
		leaves[i] = concepts->items[i].leaf;
	for (size_t k = 0; r == 0 && k < count; k++) {
		size_t i = (first + k) % count;
		const char *run =
			i >= first ? plan->leaves[leaves[i]].text : concepts->items[i].text;
		size_t len =
			i >= first ? plan->leaves[leaves[i]].text_len : concepts->items[i].text_len;
		bool is_joined = run != NULL && run == previous; /* typed without a space */
		const char *gap = end == NULL                                  ? ""
				  : is_joined || end + strspn(end, " ") == run ? separator
									       : ", ";
		struct catalog_span part;

		previous = (set >> i & 1) != 0 ? run : NULL;
		if ((set >> i & 1) == 0)
			continue;
		part = i >= first ? text_of(plan, leaves, first, count, i)
				  : (struct catalog_span){(const uint8_t *)run, len};
		end = run != NULL ? run + len : "";
		r = catalog_buffer_print(&text, "%s%.*s",
					 is_joined && part.bytes[0] >= UNSPACED ? "" : gap,
					 (int)part.len, (const char *)part.bytes);
	}
	if (r == 0 && text.len > 0)
		r = catalog_buffer_append(&text, "", 1);
	*ret_text = (char *)text.bytes; /* freed with the hit, also after a failure */
	return r;
}

int catalog_index_missing_describe(const struct catalog_index_search *search,
				   const struct catalog_index_hit *hit, struct catalog_hit *ret_hit)
{
	const struct catalog_index_plan *plan = search->plan;
	uint64_t mentions = (UINT64_C(1) << plan->concepts.mention_count) - 1;
	int r = join(plan, hit->missing, ", ", &ret_hit->missing);

	ret_hit->is_undated =
		search->places != NULL && catalog_index_missing_is_undated(search, hit);
	/* A place that is only the member's country is not worth naming. */
	if (r == 0 && (hit->missing != 0 || hit->translated))
		r = join(plan,
			 ~hit->missing & ~(hit->missing != 0 ? hit->indirect & mentions : mentions),
			 " ", &ret_hit->matched);
	return r == 0 ? join(plan, hit->indirect & ~mentions, " ", &ret_hit->by_translation) : r;
}
