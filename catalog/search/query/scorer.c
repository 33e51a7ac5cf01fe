#include "catalog/search/query/scorer.h"

#include <math.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/bits.h"
#include "catalog/search/query/threshold.h"

#define WORDS         CATALOG_INDEX_LIST_WINDOW_WORDS
#define PLACE_WEIGHT  4.0f
#define PERIOD_WEIGHT 2.5f
#define PLACE_MISSED  0.65f
#define IN_ENGLISH    0.8f /* factors of translations that are not in the reader's language */
#define IN_ANOTHER    0.5f
#define WORTH_MAX     (CATALOG_INDEX_IMPACT_K1 + 1)

static const struct rule {
	const char *name;
	float worth; /* the highest, or the only one if is_fixed */
	float coverage;
	bool is_fixed;
	bool is_partial; /* does not make a full match */
	bool is_translated;
} rules[] = {
	[CATALOG_INDEX_WAY_TYPED] = {"as typed", WORTH_MAX, 1, .is_fixed = false},
	[CATALOG_INDEX_WAY_PART] = {"in part", WORTH_MAX, 0.5f, .is_partial = true},
	[CATALOG_INDEX_WAY_TRANSLATION] = {"translated", WORTH_MAX, 0.9f, .is_translated = true},
	[CATALOG_INDEX_WAY_SYNONYM] = {"by a synonym", WORTH_MAX, 0.6f, .is_translated = true},
	[CATALOG_INDEX_WAY_TEXT] = {"in the text", 2.0f, 1, .is_fixed = false},
	[CATALOG_INDEX_WAY_NAME] = {"in the member's or publisher's name", 1.6f, 1,
				    .is_fixed = true},
	[CATALOG_INDEX_WAY_TRANSLATED_NAME] = {"translated, in the member's or publisher's name",
					       1.6f, 1, .is_fixed = true, .is_translated = true},
	[CATALOG_INDEX_WAY_COUNTRY] = {"by country", 1.6f, 1, .is_fixed = true},
	[CATALOG_INDEX_WAY_SUBREGION] = {"by region", 1.6f, 1, .is_fixed = true},
	[CATALOG_INDEX_WAY_REGION] = {"by a region around it", 0.8f, 1, .is_fixed = true},
	[CATALOG_INDEX_WAY_TIME] = {"by period", 1.8f, 1, .is_fixed = true},
	[CATALOG_INDEX_WAY_UNDATED] = {"undated", 0, 0.3f, .is_fixed = true, .is_partial = true},
};

/* One concept in one window. */
struct pass {
	const struct catalog_index_concept *concept;
	float weight;
	float topic_weight; /* of all topic words */
	uint32_t window;
	uint64_t some[WORDS]; /* slots that have any way */
	uint64_t *met;        /* a way that makes a full match */
	uint64_t *indirect;   /* as in struct catalog_index_grades */
	uint64_t own[WORDS];  /* such a way that needs no translation */
	const char *best;     /* name of the last way that was a slot's best */
};

static bool has(const uint64_t *bits, uint32_t at)
{
	return (bits[at / 64] >> at % 64 & 1) != 0;
}

/* A slot's value if it is valid, else 0. Which slots are valid is as good as random, so this uses
 * a mask instead of a branch. */
static float if_valid(const float *value, bool is_valid)
{
	uint32_t bits;
	float kept;

	memcpy(&bits, value, sizeof bits);
	bits &= -(uint32_t)is_valid;
	memcpy(&kept, &bits, sizeof kept);
	return kept;
}

/* Return the sums of a slot, which start at 0. */
static struct catalog_index_scorer_slot *slot_of(struct catalog_index_scorer *scorer, uint32_t at)
{
	uint32_t next = scorer->slot_count, is_new = scorer->places[at] == 0;
	uint32_t place = scorer->places[at] | (next & -is_new);

	scorer->slots[next] = (struct catalog_index_scorer_slot){.at = at};
	scorer->slot_count = next + is_new;
	scorer->places[at] = (uint16_t)place;
	return &scorer->slots[place];
}

static void clear_slots(struct catalog_index_scorer *scorer)
{
	if (scorer->slot_count == 0)
		memset(scorer->places, 0, sizeof scorer->places);
	for (uint32_t i = 1; i < scorer->slot_count; i++)
		scorer->places[scorer->slots[i].at] = 0;
	scorer->slots[0] = (struct catalog_index_scorer_slot){0};
	scorer->slot_count = 1;
}

static float larger(float a, float b)
{
	return a > b ? a : b;
}

const uint64_t *catalog_index_scorer_candidates(const struct catalog_index_scorer *scorer,
						const uint64_t *bits, uint64_t *room)
{
	if (!scorer->is_pruned)
		return bits;
	memcpy(room, bits, sizeof scorer->candidates);
	catalog_index_bits_and(room, scorer->candidates);
	return room;
}

/* List the candidates among bits in scorer->listed. Returns their number. */
static size_t list_slots(struct catalog_index_scorer *scorer, const uint64_t *bits)
{
	CATALOG_SCRATCH uint64_t room[WORDS];
	size_t count;

	(void)catalog_index_bits_list(catalog_index_scorer_candidates(scorer, bits, room),
				      CATALOG_INDEX_LIST_WINDOW, scorer->listed,
				      &count); /* room for all */
	return count;
}

static float weight_of(const struct catalog_index_plan *plan,
		       const struct catalog_index_concept *concept)
{
	if (concept->kind == CATALOG_INDEX_CONCEPT_TOPIC)
		return plan->leaves[concept->leaf].idf;
	return concept->kind == CATALOG_INDEX_CONCEPT_PLACE ? PLACE_WEIGHT : PERIOD_WEIGHT;
}

float catalog_index_scorer_weight(const struct catalog_index_plan *plan,
				  const struct catalog_index_concept *concept)
{
	return weight_of(plan, concept);
}

/* The factor of typed words in a listing; hands->spoken is open if the plan has own languages. */
static float language_factor(const struct catalog_index_hands *hands, uint32_t at)
{
	uint32_t own = hands->plan->own;
	uint32_t set = own != 0 ? catalog_index_columns_languages(&hands->spoken, at) : 0;

	return set != 0 && (set & own) == 0 ? (float)CATALOG_INDEX_PLAN_FOREIGN : 1;
}

/* The factor of translations in a listing.  Languages without a stemmer, such as Chinese, have
 * the empty set. */
static float reader_factor(const struct catalog_index_hands *hands, uint32_t at, uint32_t english)
{
	uint32_t set = catalog_index_columns_languages(&hands->spoken, at);

	if (set == hands->plan->concepts.reader || (set & hands->plan->concepts.reader) != 0)
		return 1;
	return (set & english) != 0 ? IN_ENGLISH : IN_ANOTHER;
}

/* About how many listings of the segment meet a way; 0 only if none does. */
static uint64_t estimate(const struct catalog_index_hands *hands, uint16_t nth)
{
	const struct catalog_index_node *node = &hands->plan->nodes[nth];
	uint64_t count = node->kind == CATALOG_INDEX_NODE_OR ? 0 : hands->segment->slots;

	if (node->kind == CATALOG_INDEX_NODE_LEAF) {
		enum catalog_index_leaf_kind kind = hands->plan->leaves[node->leaf].kind;

		if (kind == CATALOG_INDEX_LEAF_WORD || kind == CATALOG_INDEX_LEAF_VALUE)
			return hands->states[node->leaf].postings;
		return kind == CATALOG_INDEX_LEAF_PHRASE ? hands->states[node->leaf].slot_count
							 : count;
	}
	for (uint16_t at = node->child;
	     node->kind != CATALOG_INDEX_NODE_NOT && at != CATALOG_INDEX_PLAN_NONE;
	     at = hands->plan->nodes[at].next) {
		uint64_t child = estimate(hands, at);

		if (node->kind == CATALOG_INDEX_NODE_OR)
			count += child;
		else if (child < count)
			count = child;
	}
	return count;
}

/* Keep what a way is worth in the slots of bits, where it is the best so far. */
static void take_way(struct catalog_index_scorer *scorer, struct pass *pass,
		     const struct catalog_index_way *way, const uint64_t *bits)
{
	const struct rule *rule = &rules[way->kind];
	bool typed = way->kind == CATALOG_INDEX_WAY_TYPED || way->kind == CATALOG_INDEX_WAY_PART;
	float most = rule->worth * pass->weight, scale = typed ? 1 : pass->weight;
	float factor = way->factor, coverage = rule->coverage;
	bool by_language = typed && scorer->hands->plan->own != 0, is_best = false;
	bool is_translation = rule->is_translated && way->kind != CATALOG_INDEX_WAY_SYNONYM;
	bool by_reader = is_translation && scorer->hands->plan->concepts.has_reader;
	uint32_t english = by_reader ? catalog_index_text_language("en") : 0;
	size_t count = list_slots(scorer, bits);

	for (size_t i = 0; i < count; i++) {
		uint32_t at = scorer->listed[i];
		struct catalog_index_scorer_slot *slot = slot_of(scorer, at);
		float evidence = most, value, best = slot->best;

		if (!rule->is_fixed)
			evidence = if_valid(&scorer->scores[at], has(scorer->scored, at)) * scale;
		if (by_language)
			evidence *= language_factor(scorer->hands, at);
		value = evidence * factor;
		value = value < most ? value : most;
		if (by_reader)
			value *= reader_factor(scorer->hands, at, english);
		is_best |= value >= best;
		slot->best = larger(value, best);
		slot->best_coverage = larger(coverage, slot->best_coverage);
		slot->best_evidence = larger(evidence, slot->best_evidence);
	}
	if (is_best)
		pass->best = rule->name;
	catalog_index_bits_or(pass->some, bits);
	if (!rule->is_partial && !way->is_guess)
		catalog_index_bits_or(pass->met, bits);
	if (!rule->is_partial && !rule->is_translated)
		catalog_index_bits_or(pass->own, bits);
	if (rule->is_translated || way->kind == CATALOG_INDEX_WAY_COUNTRY)
		catalog_index_bits_or(pass->indirect, bits);
}

static int trace_concept(struct catalog_index_scorer *scorer, const struct pass *pass, float value)
{
	const struct catalog_index_plan *plan = scorer->hands->plan;
	const struct catalog_index_concept *concept = pass->concept;
	struct catalog_span text = {(const uint8_t *)concept->text, concept->text_len};
	const struct catalog_index_leaf *leaf = &plan->leaves[concept->leaf];
	bool is_topic = concept->kind == CATALOG_INDEX_CONCEPT_TOPIC;
	int r;

	if (is_topic && leaf->count > 0)
		text = (struct catalog_span){plan->terms[leaf->first].bytes,
					     plan->terms[leaf->first].len};
	r = catalog_buffer_print(scorer->trace, "%s%.3f (\"%.*s\"",
				 scorer->trace->len > 0 ? " + " : "", (double)value, (int)text.len,
				 (const char *)text.bytes);
	if (r == 0 && is_topic && leaf->meant > 0)
		r = catalog_buffer_print(
			scorer->trace, ", corrected to \"%.*s\",",
			(int)plan->terms[leaf->first + leaf->meant].len,
			(const char *)plan->terms[leaf->first + leaf->meant].bytes);
	return r != 0 ? r
		      : catalog_buffer_print(scorer->trace,
					     " %s: %s %.3f, weight in the listing %.3f)",
					     pass->best, is_topic ? "rarity" : "importance",
					     (double)pass->weight, (double)(value / pass->weight));
}

/* Add the best way of each slot to its sums. */
static int add_concept(struct catalog_index_scorer *scorer, const struct pass *pass)
{
	bool is_topic = pass->concept->kind == CATALOG_INDEX_CONCEPT_TOPIC;
	size_t count = list_slots(scorer, pass->some);
	float weight = pass->weight, best = 0;

	for (size_t i = 0; i < count; i++) {
		struct catalog_index_scorer_slot *slot =
			&scorer->slots[scorer->places[scorer->listed[i]]];

		best = slot->best;
		if (is_topic)
			slot->topic += slot->best_coverage * weight + 1024 - 1024;
		else if (pass->topic_weight > 0)
			best *= slot->topic / pass->topic_weight;
		/* Rounded, so that the sums do not depend on the order of the concepts. */
		slot->sum += best + 1024 - 1024;
		slot->coverage += slot->best_coverage * weight + 1024 - 1024;
		slot->evidence += is_topic ? slot->best_evidence + 1024 - 1024 : 0;
		slot->best = slot->best_coverage = slot->best_evidence = 0;
	}
	return scorer->trace == NULL || count == 0 ? 0 : trace_concept(scorer, pass, best);
}

static int score_concept(struct catalog_index_scorer *scorer, size_t nth, const uint64_t *need,
			 struct pass *pass)
{
	const struct catalog_index_plan *plan = scorer->hands->plan;
	const struct catalog_index_concepts *concepts = &plan->concepts;
	uint64_t bits[WORDS], allowed[WORDS], named[WORDS] = {0}, assumed[WORDS] = {0};

	pass->concept = &concepts->items[nth];
	pass->weight = weight_of(plan, pass->concept);
	memset(pass->some, 0, sizeof pass->some);
	pass->met = memset(scorer->grades.met[nth], 0, sizeof bits);
	pass->indirect = memset(scorer->grades.indirect[nth], 0, sizeof bits);
	memset(pass->own, 0, sizeof pass->own);
	for (size_t i = 0; i < concepts->way_count; i++) {
		const struct catalog_index_way *way = &concepts->ways[i];
		int r;

		if (way->owner != pass->concept->owner ||
		    (catalog_index_way_needs_relaxing(way) &&
		     concepts->demand != CATALOG_INDEX_DEMAND_ANY) ||
		    estimate(scorer->hands, way->node) == 0)
			continue;
		memset(scorer->scored, 0, sizeof bits);
		r = scorer->evaluate(scorer->arg, way->node, pass->window, need, bits);
		if (r != 0)
			return r;
		if (way->kind == CATALOG_INDEX_WAY_EXCLUDED) {
			need = memcpy(allowed, need, sizeof allowed);
			catalog_index_bits_remove(allowed, bits);
			continue;
		}
		if (way->kind == CATALOG_INDEX_WAY_ELSEWHERE) {
			catalog_index_bits_remove(bits, named);
			catalog_index_bits_or(scorer->grades.elsewhere, bits);
			continue;
		}
		if (way->kind == CATALOG_INDEX_WAY_STATED)
			catalog_index_bits_remove(pass->indirect, bits);
		else if (!catalog_index_bits_are_none(bits))
			take_way(scorer, pass, way, bits);
		if (way->kind == CATALOG_INDEX_WAY_COUNTRY || way->kind == CATALOG_INDEX_WAY_NAME)
			catalog_index_bits_or(assumed, bits);
		if (way->kind == CATALOG_INDEX_WAY_REGION) { /* after those that name the place */
			catalog_index_bits_remove(bits, named);
			catalog_index_bits_or(scorer->grades.regional, bits);
		}
		if (catalog_index_way_names_place(way) || way->kind == CATALOG_INDEX_WAY_REGION)
			catalog_index_bits_or(named, bits);
	}
	if (pass->concept->kind == CATALOG_INDEX_CONCEPT_PLACE) {
		catalog_index_bits_remove(assumed, named);
		catalog_index_bits_or(scorer->grades.regional, assumed);
	}
	catalog_index_bits_and(scorer->grades.full, pass->met);
	return add_concept(scorer, pass);
}

/* Order the topics, the rarest first. Returns their number. */
static size_t sort_topics(const struct catalog_index_plan *plan,
			  uint8_t ret_order[CATALOG_INDEX_CONCEPTS_MAX])
{
	const struct catalog_index_concepts *concepts = &plan->concepts;
	size_t count = 0;

	for (size_t i = concepts->mention_count; i < concepts->count; i++) {
		float weight = weight_of(plan, &concepts->items[i]);
		size_t at = count++;

		for (; at > 0 && weight_of(plan, &concepts->items[ret_order[at - 1]]) < weight;
		     at--)
			ret_order[at] = ret_order[at - 1];
		ret_order[at] = (uint8_t)i;
	}
	return count;
}

/* The highest score that the topics order[0..count), the places and periods, and the optional words
 * can add to a listing. */
static float bound_of(const struct catalog_index_plan *plan, const uint8_t *order, size_t count)
{
	float weights = 0, optional = 0;

	for (size_t i = 0; i < count; i++)
		weights += weight_of(plan, &plan->concepts.items[order[i]]);
	for (size_t i = 0; i < plan->concepts.mention_count; i++)
		weights += weight_of(plan, &plan->concepts.items[i]);
	for (uint16_t at = plan->nodes[plan->root].child; at != CATALOG_INDEX_PLAN_NONE;
	     at = plan->nodes[at].next)
		if (plan->nodes[at].optional)
			optional += catalog_index_threshold_bound(plan, at);
	return weights * WORTH_MAX + optional;
}

/* Keep as candidates the slots that may be full matches, or may reach the floor by gaining rest. */
static void prune(struct catalog_index_scorer *scorer, float rest)
{
	float least = catalog_index_threshold_margin(scorer->floor) - rest;

	if (least <= 0)
		return;
	memcpy(scorer->candidates, scorer->grades.full, sizeof scorer->candidates);
	scorer->is_pruned = true;
	for (uint32_t i = 1; i < scorer->slot_count; i++) {
		uint32_t at = scorer->slots[i].at;

		scorer->candidates[at / 64] |= (uint64_t)(scorer->slots[i].sum >= least) << at % 64;
	}
}

/* Narrow bits to the slots that meet enough topic words. */
static int score_topics(struct catalog_index_scorer *scorer, struct pass *pass, uint64_t *bits)
{
	const struct catalog_index_plan *plan = scorer->hands->plan;
	bool any = plan->concepts.demand == CATALOG_INDEX_DEMAND_ANY;
	uint8_t order[CATALOG_INDEX_CONCEPTS_MAX];
	size_t count = sort_topics(plan, order);
	uint64_t some[WORDS] = {0}, translated[WORDS];

	for (size_t i = 0; i < count && !catalog_index_bits_are_none(bits); i++) {
		int r = score_concept(scorer, order[i], bits, pass);

		if (r != 0)
			return r;
		pass->topic_weight += pass->weight;
		catalog_index_bits_remove(pass->indirect, pass->own);
		memcpy(translated, pass->met, sizeof translated);
		catalog_index_bits_remove(translated, pass->own);
		catalog_index_bits_or(scorer->grades.translated, translated);
		if (any) {
			catalog_index_bits_or(some, pass->some);
			prune(scorer, bound_of(plan, order + i + 1, count - i - 1));
		} else {
			catalog_index_bits_and(bits, pass->met);
		}
	}
	memcpy(scorer->grades.on_topic, scorer->grades.full, sizeof some);
	if (any && count > 0)
		catalog_index_bits_and(bits, some);
	return 0;
}

/* Score the places and periods. They narrow bits only if nothing else selects results. */
static int score_mentions(struct catalog_index_scorer *scorer, struct pass *pass, uint64_t *bits,
			  uint64_t *placed)
{
	const struct catalog_index_concepts *concepts = &scorer->hands->plan->concepts;
	uint64_t some[WORDS] = {0};

	for (size_t i = 0; i < concepts->mention_count && !catalog_index_bits_are_none(bits); i++) {
		int r = score_concept(scorer, i, bits, pass);

		if (r != 0)
			return r;
		catalog_index_bits_or(some, pass->met);
		if (pass->concept->kind == CATALOG_INDEX_CONCEPT_PLACE)
			catalog_index_bits_or(placed, pass->met);
		if (concepts->demand == CATALOG_INDEX_DEMAND_ALL)
			catalog_index_bits_and(bits, pass->met);
	}
	if (concepts->count == concepts->mention_count && !concepts->has_literal)
		catalog_index_bits_and(bits, some);
	return 0;
}

/* Start the sums with the scores of phrases and groups, which were matched before. */
static int take_literal(struct catalog_index_scorer *scorer, const uint64_t *need)
{
	size_t count;
	int r = 0;

	if (catalog_index_bits_are_none(scorer->scored))
		return 0;
	catalog_index_bits_and(scorer->scored, need);
	count = list_slots(scorer, scorer->scored);
	for (size_t i = 0; i < count; i++) {
		uint32_t at = scorer->listed[i];
		float sum = scorer->scores[at] * language_factor(scorer->hands, at);

		slot_of(scorer, at)->sum = sum;
		if (scorer->trace != NULL)
			r = catalog_buffer_print(scorer->trace, "%.3f (phrases and groups)",
						 (double)sum);
	}
	return r;
}

static int finish(struct catalog_index_scorer *scorer, const uint64_t *bits, const uint64_t *placed)
{
	const struct catalog_index_plan *plan = scorer->hands->plan;
	const struct catalog_index_concepts *concepts = &plan->concepts;
	struct catalog_index_grades *grades = &scorer->grades;
	float literal = concepts->has_literal ? PLACE_WEIGHT : 0; /* which is always covered */
	float weights = literal, thin = 0, coverage = 1, place = 1;
	const float by_place[] = {concepts->has_place ? PLACE_MISSED : 1, 1};
	size_t count = list_slots(scorer, bits);

	for (size_t i = 0; i < concepts->count; i++) {
		weights += weight_of(plan, &concepts->items[i]);
		if (i >= concepts->mention_count)
			thin += weight_of(plan, &concepts->items[i]) *
				(float)CATALOG_INDEX_PLAN_THIN;
	}
	memset(grades->strong, 0, sizeof grades->strong);
	for (size_t i = 0; i < count; i++) {
		uint32_t at = scorer->listed[i];
		const struct catalog_index_scorer_slot *slot = &scorer->slots[scorer->places[at]];

		/* Translations alone must not change the scores of typed words. */
		if (concepts->mention_count > 0)
			coverage = sqrtf((slot->coverage + literal) / weights);
		place = by_place[has(placed, at)];
		scorer->scores[at] = scorer->last_score = slot->sum * coverage * place;
		grades->strong[at / 64] |= (uint64_t)(slot->evidence >= thin) << at % 64;
	}
	catalog_index_bits_and(grades->strong, grades->full);
	if (!concepts->promotes)
		catalog_index_bits_remove(grades->strong, grades->translated);
	memcpy(scorer->scored, bits, sizeof grades->strong);
	if (scorer->is_pruned)
		catalog_index_bits_and(scorer->scored, scorer->candidates);
	if (scorer->trace == NULL)
		return 0;
	return catalog_buffer_print(scorer->trace, "] * %.3f (coverage)%s", (double)coverage,
				    place < 1 ? " * 0.65 (in none of the places)" : "");
}

int catalog_index_scorer_window(struct catalog_index_scorer *scorer, uint32_t window,
				const uint64_t *need, uint64_t *bits)
{
	uint64_t placed[WORDS] = {0};
	struct pass pass = {.window = window};
	int r = 0;

	if (scorer->hands->plan->own != 0 || scorer->hands->plan->concepts.has_reader)
		r = catalog_index_leaf_open_spoken(scorer->hands, window);
	clear_slots(scorer);
	memcpy(bits, need, sizeof placed);
	memset(scorer->grades.full, 0xff, sizeof scorer->grades.full);
	memset(scorer->grades.translated, 0, sizeof scorer->grades.translated);
	memset(scorer->grades.regional, 0, sizeof scorer->grades.regional);
	memset(scorer->grades.elsewhere, 0, sizeof scorer->grades.elsewhere);
	if (r == 0)
		r = take_literal(scorer, need);
	if (r == 0)
		r = score_topics(scorer, &pass, bits);
	if (r == 0)
		r = score_mentions(scorer, &pass, bits, placed);
	return r == 0 ? finish(scorer, bits, placed) : r;
}
