#include "catalog/search/query/mentions.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/derive.h"
#include "catalog/search/index/value.h"
#include "catalog/search/mention/mention.h"
#include "catalog/search/mention/place.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/query/plan_builder.h"

#define NONE       CATALOG_INDEX_PLAN_NONE
#define WORDS_MAX  CATALOG_INDEX_QUERY_WORDS_MAX
#define DENSE      0xe0 /* first byte of characters from U+0800 on */
#define CLITIC_MAX 2    /* letters attached to a mention: "qu'Oman", "Kenya's" */
#define SPARE      16   /* leaves that a mention must leave unused */

/* --- matching a place ------------------------------------------------------------------------- */

/* The ways in which a listing meets a place: by its countries, by its member's or publisher's
 * name, by a name of the place in its text, or by a region that it states. */

#define LANGUAGES_MAX 64 /* of the index, in which names are looked for */
#define NAMES_MAX     32
#define PHRASES_MAX   4 /* names of several words; each needs two leaves */
#define NAME_WORDS    6
#define TAG_BYTES     16

struct word {
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
};

struct name {
	const char *text;
	uint32_t languages; /* of the listings in which it counts */
	struct word words[NAME_WORDS];
	struct word variant; /* of the last word, in the other Chinese script */
	size_t count;
};

struct names {
	struct name items[NAMES_MAX];
	size_t count;
};

static int add_countries(struct catalog_index_prepared *question, uint16_t owner, const char *codes,
			 enum catalog_index_way_kind kind)
{
	struct catalog_index_plan_builder maker = {.plan = &question->plan};
	struct catalog_index_leaf *leaf;
	uint16_t node;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_VALUE, &node, &leaf);

	if (r != 0)
		return r;
	leaf->facet = kind == CATALOG_INDEX_WAY_STATED ? CATALOG_INDEX_FACET_PLACE
						       : CATALOG_INDEX_FACET_COUNTRY;
	for (size_t at = 0, len = strlen(codes); r == 0 && at + 2 <= len; at += 3)
		r = catalog_index_filter_read(question->txn, question->state, question->text,
					      leaf->facet, codes + at, 2, &leaf->values);
	return r != 0 ? r : catalog_index_concept_add_way(&question->plan, owner, kind, node, 1);
}

/* "Asia ex-Japan" has the name of Japan, but does not meet it. */
static int add_exclusion(struct catalog_index_prepared *question, uint16_t owner, const char *code)
{
	struct catalog_index_plan_builder maker = {.plan = &question->plan};
	struct catalog_index_leaf *leaf;
	char value[sizeof CATALOG_INDEX_DERIVE_EXCLUDED];
	size_t len = (size_t)snprintf(value, sizeof value, CATALOG_INDEX_DERIVE_EXCLUDED, code);
	uint16_t node;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_VALUE, &node, &leaf);

	if (r != 0)
		return r;
	leaf->facet = CATALOG_INDEX_FACET_THEME_URL;
	r = catalog_index_filter_read(question->txn, question->state, question->text, leaf->facet,
				      value, len, &leaf->values);
	return r != 0 ? r
		      : catalog_index_concept_add_way(&question->plan, owner,
						      CATALOG_INDEX_WAY_EXCLUDED, node, 1);
}

/* A country is met by the regions around it, and a region by itself and its parts. */
static bool is_region_of(enum catalog_index_way_kind kind, const struct catalog_place *place,
			 const struct catalog_place *region)
{
	if (kind == CATALOG_INDEX_WAY_SUBREGION)
		return catalog_place_is_in(region, place);
	return catalog_place_is_in(place, region) == (kind == CATALOG_INDEX_WAY_REGION);
}

static int add_regions(struct catalog_index_prepared *question, uint16_t owner,
		       const struct catalog_place *place, enum catalog_index_way_kind kind)
{
	struct catalog_index_plan_builder maker = {.plan = &question->plan};
	const struct catalog_place *region = NULL;
	struct catalog_index_leaf *leaf;
	uint16_t node;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_VALUE, &node, &leaf);

	if (r != 0)
		return r;
	leaf->facet = CATALOG_INDEX_FACET_THEME_URL;
	while (r == 0 && (region = catalog_place_next_region(region)) != NULL) {
		char value[CATALOG_INDEX_DERIVE_REGION_BYTES];

		if (is_region_of(kind, place, region))
			r = catalog_index_filter_read(
				question->txn, question->state, question->text, leaf->facet, value,
				catalog_index_derive_region_value(region, value), &leaf->values);
	}
	return r != 0 ? r : catalog_index_concept_add_way(&question->plan, owner, kind, node, 1);
}

static void list_language(struct names *names, const struct catalog_place *place, const char *tag,
			  uint32_t languages)
{
	const char *texts[CATALOG_PLACE_NAMES_MAX];
	size_t count = catalog_place_names(place, tag, texts);

	for (size_t i = 0; i < count; i++) {
		size_t at = 0;

		while (at < names->count && strcmp(names->items[at].text, texts[i]) != 0)
			at++;
		if (at == NAMES_MAX)
			continue;
		if (at == names->count) {
			names->items[at].text = texts[i];
			names->items[names->count++].languages = 0;
		}
		names->items[at].languages |=
			languages != 0 ? languages : CATALOG_INDEX_PLAN_ANYWHERE;
	}
}

/* List the English and local names, and those in the languages of the listings. */
static int list_names(const struct catalog_index_prepared *question,
		      const struct catalog_place *place, struct names *names)
{
	uint32_t count = question->state->values[CATALOG_INDEX_FACET_LANGUAGE];
	struct catalog_index_value_group group = {0};

	names->count = 0;
	list_language(names, place, "en", CATALOG_INDEX_PLAN_ANYWHERE);
	for (uint32_t id = 0; id < count && id < LANGUAGES_MAX; id++) {
		struct catalog_span value;
		char tag[TAG_BYTES];
		int r = catalog_index_value_get(question->txn, CATALOG_INDEX_FACET_LANGUAGE, id,
						&group, &value);

		if (r != 0)
			return r;
		if (value.len == 0 || value.len >= sizeof tag)
			continue;
		memcpy(tag, value.bytes, value.len);
		tag[value.len] = '\0';
		list_language(names, place, tag, catalog_index_text_language(tag));
	}
	return 0;
}

static int take_word(void *arg, enum catalog_index_text_form form, struct catalog_span text)
{
	struct name *name = arg;
	struct word *word = &name->variant;

	if (form == CATALOG_INDEX_TEXT_PART)
		return 0;
	if (form == CATALOG_INDEX_TEXT_WORD) {
		if (name->count == NAME_WORDS)
			return -E2BIG;
		word = &name->words[name->count++];
	}
	memcpy(word->bytes, text.bytes, text.len);
	word->len = text.len;
	return 0;
}

/* Divide a name into words. It has none if it is too long, or an abbreviation such as "US", which
 * the index cannot tell from a word. */
static int read_name(struct catalog_index_text *text, struct name *name)
{
	struct catalog_span bytes = {(const uint8_t *)name->text, strlen(name->text)};
	int r;

	name->count = name->variant.len = 0;
	r = catalog_index_text_words(text, bytes, 0, take_word, name);
	if (r == -E2BIG || (name->count > 0 && bytes.len <= 2 * name->count))
		name->count = 0;
	return r == -E2BIG ? 0 : r;
}

static int add_term(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
		    const struct word *word, uint32_t languages)
{
	/* Only scripts without spaces need variants and parts of words. */
	size_t forms = word->bytes[0] >= DENSE ? CATALOG_INDEX_TERMS_FORMS : 1;
	struct catalog_index_term *term;
	int r = catalog_index_plan_builder_term(
		plan, leaf, (struct catalog_span){word->bytes, word->len}, &term);

	for (size_t form = 0; r == 0 && form < forms; form++)
		catalog_index_plan_builder_allow(term, form, CATALOG_INDEX_PLAN_WORD, languages);
	return r;
}

/* Let a finished leaf meet the place in the text, and in the member's or publisher's name. */
static int add_leaf(struct catalog_index_plan *plan, uint16_t owner, uint16_t node)
{
	struct catalog_index_leaf *leaf = &plan->leaves[plan->nodes[node].leaf];
	int r = catalog_index_concept_add_way(plan, owner, CATALOG_INDEX_WAY_TEXT, node, 1);

	leaf->scored = leaf->quoted = true;
	leaf->rarity = 1;
	return r != 0 ? r
		      : catalog_index_concept_add_name(plan, owner, CATALOG_INDEX_WAY_NAME,
						       plan->nodes[node].leaf);
}

/* One leaf has all names of one word. */
static int add_words(struct catalog_index_plan *plan, uint16_t owner, const struct names *names)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	struct catalog_index_leaf *leaf;
	uint16_t node;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_WORD, &node, &leaf);

	for (size_t i = 0; r == 0 && i < names->count; i++) {
		const struct name *name = &names->items[i];

		if (name->count != 1)
			continue;
		r = add_term(plan, leaf, &name->words[0], name->languages);
		if (r == 0 && name->variant.len > 0)
			r = add_term(plan, leaf, &name->variant, name->languages);
	}
	return r != 0 ? r : add_leaf(plan, owner, node);
}

/* Whether every word of a name occurs in the index. */
static int is_indexed(const struct catalog_index_prepared *question, const struct name *name,
		      bool *ret_is)
{
	int r = 0;

	*ret_is = true;
	for (size_t i = name->count; r == 0 && *ret_is && i > 0; i--) {
		const struct word *word = &name->words[i - 1];

		*ret_is = false;
		for (size_t s = 0; r == 0 && !*ret_is && s < question->state->count; s++) {
			struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];

			r = catalog_index_terms_find_forms(
				question->cursor, question->state->segments[s].id,
				(struct catalog_span){word->bytes, word->len}, lists);
			*ret_is = r == 0 && lists[0].count > 0;
		}
	}
	return r;
}

static int add_phrase(struct catalog_index_plan *plan, uint16_t owner, const struct name *name)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	struct catalog_index_leaf *leaf;
	uint16_t node;
	int r = catalog_index_plan_builder_room(plan, name->count);

	if (r == 0)
		r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_PHRASE, &node,
						    &leaf);
	if (r != 0)
		return r;
	for (; leaf->count < name->count; leaf->count++) {
		const struct word *word = &name->words[leaf->count];
		struct catalog_index_term *term = &plan->terms[plan->term_count++];

		*term = (struct catalog_index_term){.len = word->len,
						    .weights = {CATALOG_INDEX_PLAN_WORD},
						    .languages = {CATALOG_INDEX_PLAN_ANYWHERE}};
		memcpy(term->bytes, word->bytes, word->len);
	}
	return add_leaf(plan, owner, node);
}

/* Limit a place's ways in the text to what describes the data.  "Kenya Water Trust" may publish
 * data about Uganda, so its name meets Kenya only in a way of its own. */
static void exclude_names(struct catalog_index_plan *plan, uint16_t owner)
{
	for (size_t i = 0; i < plan->concepts.way_count; i++) {
		const struct catalog_index_way *way = &plan->concepts.ways[i];
		uint16_t at = way->node;

		if (way->owner != owner || way->kind != CATALOG_INDEX_WAY_TEXT)
			continue;
		if (plan->nodes[at].kind == CATALOG_INDEX_NODE_AND)
			at = plan->nodes[at].child;
		for (; at != NONE; at = plan->nodes[at].next)
			plan->leaves[plan->nodes[at].leaf].fields =
				(uint8_t)~CATALOG_INDEX_FIELDS_NAMES;
	}
}

/* Add them to the concept of the node owner. Returns 0, -E2BIG if only some fit, -ENOMEM, -EIO. */
static int place_ways_add(struct catalog_index_prepared *question, uint16_t owner,
			  const struct catalog_place *place)
{
	enum catalog_place_kind kind = catalog_place_kind(place);
	bool has_countries = kind == CATALOG_PLACE_COUNTRY || kind == CATALOG_PLACE_REGION;
	const char *codes = catalog_place_countries(place);
	struct names names;
	size_t phrases = 0;
	int r = list_names(question, place, &names);

	if (r == 0 && has_countries)
		r = add_countries(question, owner, codes, CATALOG_INDEX_WAY_COUNTRY);
	if (r == 0 && has_countries && question->query->for_reader)
		r = add_countries(question, owner, codes, CATALOG_INDEX_WAY_STATED);
	for (size_t i = 0; r == 0 && i < names.count; i++)
		r = read_name(question->text, &names.items[i]);
	if (r == 0)
		r = add_words(&question->plan, owner, &names);
	for (size_t i = 0; r == 0 && i < names.count && phrases < PHRASES_MAX; i++) {
		bool is = false;

		if (names.items[i].count > 1)
			r = is_indexed(question, &names.items[i], &is);
		if (r == 0 && is)
			r = add_phrase(&question->plan, owner, &names.items[i]);
		phrases += is;
	}
	if (r != 0 || !has_countries)
		return r;
	exclude_names(&question->plan, owner);
	r = add_regions(question, owner, place,
			kind == CATALOG_PLACE_COUNTRY ? CATALOG_INDEX_WAY_REGION
						      : CATALOG_INDEX_WAY_SUBREGION);
	return r != 0 ? r : add_regions(question, owner, place, CATALOG_INDEX_WAY_ELSEWHERE);
}

/* --- mentions --------------------------------------------------------------------------------- */

/* The leaf of a word without quotes or a field, or NULL. */
static struct catalog_index_leaf *plain_word(struct catalog_index_plan *plan, uint16_t node)
{
	const struct catalog_index_node *own = &plan->nodes[node];
	struct catalog_index_leaf *leaf;

	if (own->is_word)
		own = &plan->nodes[own->child];
	if (own->kind != CATALOG_INDEX_NODE_LEAF)
		return NULL;
	leaf = &plan->leaves[own->leaf];
	return leaf->kind == CATALOG_INDEX_LEAF_WORD && leaf->scored && !leaf->quoted &&
			       leaf->fields == 0 && leaf->count > 0
		       ? leaf
		       : NULL;
}

/* Copy the query, with quotation marks in place of everything but spaces and plain words. */
static void copy_plain(struct catalog_index_plan *plan, const char *text, size_t len, char *copy)
{
	for (size_t i = 0; i < len; i++)
		copy[i] = text[i] == ' ' ? ' ' : '"';
	for (uint16_t at = plan->nodes[plan->root].child; at != NONE; at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = plain_word(plan, at);

		if (leaf != NULL)
			memcpy(copy + (leaf->text - text), leaf->text, leaf->text_len);
	}
	/* A dash between spaces has no leaf, but joins the years of a range. */
	for (size_t i = 1; i + 1 < len; i++)
		if (text[i] == '-' && text[i - 1] == ' ' && text[i + 1] == ' ')
			copy[i] = '-';
}

/* Whether a mention is only a part of a typed word, such as an identifier or a URL. */
static bool is_embedded(const struct catalog_index_leaf *leaf, const char *start, const char *end)
{
	size_t outside = 0;
	bool has_number = false;

	for (const char *at = leaf->text; at < leaf->text + leaf->text_len; at++) {
		if ((uint8_t)*at >= DENSE)
			return false;
		if (at >= start && at < end)
			continue;
		has_number |= *at >= '0' && *at <= '9';
		outside += (*at | 0x20) >= 'a' && (*at | 0x20) <= 'z';
	}
	return has_number || outside > CLITIC_MAX;
}

struct comparison {
	const struct catalog_index_term *term;
	bool overlaps;
};

/* Scripts without spaces may be divided differently within the mention and within the query. */
static int compare_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct comparison *with = arg;
	const struct catalog_index_term *term = with->term;

	if (form != CATALOG_INDEX_TEXT_WORD)
		return 0;
	if (word.len == term->len)
		with->overlaps |= memcmp(word.bytes, term->bytes, word.len) == 0;
	else if (term->bytes[term->len - 1] >= 0x80 || term->bytes[0] <= '9')
		with->overlaps |= memmem(word.bytes, word.len, term->bytes, term->len) != NULL ||
				  memmem(term->bytes, term->len, word.bytes, word.len) != NULL;
	return 0;
}

/* Find the nodes of a mention's words. *ret_count is 0 if the mention must be ignored. */
static int find_words(struct catalog_index_prepared *question, const char *start, size_t len,
		      uint16_t ret_nodes[WORDS_MAX], size_t *ret_count)
{
	struct catalog_index_plan *plan = &question->plan;
	size_t count = 0;
	int r = 0;

	*ret_count = 0;
	for (uint16_t at = plan->nodes[plan->root].child; r == 0 && at != NONE && count < WORDS_MAX;
	     at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = plain_word(plan, at);
		struct comparison with;

		if (leaf == NULL || leaf->text >= start + len ||
		    leaf->text + leaf->text_len <= start)
			continue;
		if (is_embedded(leaf, start, start + len))
			return 0;
		with.term = &plan->terms[leaf->first];
		with.overlaps = leaf->text >= start && leaf->text + leaf->text_len <= start + len;
		if (!with.overlaps)
			r = catalog_index_text_words(
				question->text, (struct catalog_span){(const uint8_t *)start, len},
				0, compare_word, &with);
		if (with.overlaps)
			ret_nodes[count++] = at;
	}
	*ret_count = count;
	return r;
}

static bool has_digit(const struct catalog_index_term *term)
{
	for (size_t i = 0; i < term->len; i++)
		if (term->bytes[i] >= '0' && term->bytes[i] <= '9')
			return true;
	return false;
}

/* Let a concept be met by its typed words: a period's numbers, or a place's words but stop words.
 */
static int add_typed(struct catalog_index_plan *plan, const uint16_t *nodes, size_t count,
		     bool is_place)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	uint16_t first = NONE, last = NONE, node;
	size_t used = 0;
	int r = 0;

	for (size_t i = 0; i < count; i++) {
		struct catalog_index_leaf *leaf = plain_word(plan, nodes[i]);
		bool counts = is_place ? count == 1 || !leaf->small
				       : has_digit(&plan->terms[leaf->first]);

		leaf->quoted = true;
		leaf->small = false;
		leaf->rarity = 1;
		plan->nodes[nodes[i]].is_mention = true;
		if (!counts || r != 0 ||
		    (r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_LEAF, &node)) !=
			    0)
			continue;
		plan->nodes[node].leaf = (uint16_t)(leaf - plan->leaves);
		catalog_index_plan_builder_append(&maker, &first, &last, node);
		used++;
	}
	if (r != 0 || used == 0)
		return r;
	node = first;
	if (used > 1) {
		if ((r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_AND, &node)) !=
		    0)
			return r;
		plan->nodes[node].child = first;
	}
	return catalog_index_concept_add_way(plan, nodes[0], CATALOG_INDEX_WAY_TEXT, node,
					     1.0f / (float)used);
}

static int64_t day_of(int year, enum catalog_index_end end)
{
	char text[16];

	if (year <= CATALOG_MENTION_YEAR_MIN || year >= CATALOG_MENTION_YEAR_MAX)
		return end == CATALOG_INDEX_FIRST ? INT32_MIN : INT32_MAX;
	(void)snprintf(text, sizeof text, "%04d", year);
	return catalog_index_facet_day(text, end);
}

static int add_period(struct catalog_index_plan *plan, uint16_t owner,
		      const struct catalog_mention *period)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	struct catalog_index_leaf *within, *any;
	uint16_t covering, dated, undated;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_TIME, &covering,
						&within);

	if (r != 0 ||
	    (r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_TIME, &dated, &any)) !=
		    0 ||
	    (r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_NOT, &undated)) != 0)
		return r;
	within->from = day_of(period->from, CATALOG_INDEX_FIRST);
	within->to = day_of(period->to, CATALOG_INDEX_LAST);
	any->from = INT32_MIN;
	any->to = INT32_MAX;
	plan->nodes[undated].child = dated;
	r = catalog_index_concept_add_way(plan, owner, CATALOG_INDEX_WAY_TIME, covering, 1);
	return r != 0 ? r
		      : catalog_index_concept_add_way(plan, owner, CATALOG_INDEX_WAY_UNDATED,
						      undated, 1);
}

static void describe(const struct catalog_mention *mention, struct catalog_understood *item)
{
	size_t len = 0;

	*item = (struct catalog_understood){
		.is_place = mention->place != NULL, .start = mention->at, .len = mention->len};
	if (!item->is_place) {
		item->from = mention->from;
		item->to = mention->to < CATALOG_MENTION_YEAR_MAX ? mention->to : 0;
		return;
	}
	(void)snprintf(item->code, sizeof item->code, "%s", catalog_place_code(mention->place));
	(void)snprintf(item->name, sizeof item->name, "%s",
		       catalog_place_name(mention->place, NULL));
	for (const char *at = catalog_place_countries(mention->place);
	     *at != '\0' && len + 1 < sizeof item->countries; at++)
		if (*at != ' ')
			item->countries[len++] = *at;
}

static int add_mention(struct catalog_index_prepared *question,
		       const struct catalog_mention *mention)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_concepts *concepts = &plan->concepts;
	const char *text = question->query->text + mention->at;
	bool is_place = mention->place != NULL;
	uint16_t nodes[WORDS_MAX];
	size_t count;
	int r = find_words(question, text, mention->len, nodes, &count);

	if (r != 0 || count == 0)
		return r;
	if (question->understood == NULL)
		question->understood =
			malloc(CATALOG_INDEX_UNDERSTOOD_MAX * sizeof *question->understood);
	if (question->understood == NULL)
		return -ENOMEM;
	describe(mention, &question->understood[concepts->mention_count++]);
	concepts->items[concepts->count++] = (struct catalog_index_concept){
		.kind = is_place ? CATALOG_INDEX_CONCEPT_PLACE : CATALOG_INDEX_CONCEPT_PERIOD,
		.owner = nodes[0],
		.text = text,
		.text_len = mention->len};
	concepts->has_place |= is_place;
	concepts->places |= (uint8_t)(is_place << (concepts->count - 1));
	if (is_place && catalog_place_kind(mention->place) == CATALOG_PLACE_COUNTRY)
		r = add_exclusion(question, nodes[0], catalog_place_code(mention->place));
	if (r == 0)
		r = add_typed(plan, nodes, count, is_place);
	if (r == 0)
		r = is_place ? place_ways_add(question, nodes[0], mention->place)
			     : add_period(plan, nodes[0], mention);
	return r == -E2BIG ? 0 : r; /* a very long question does with fewer ways */
}

int catalog_index_mentions_add(struct catalog_index_prepared *question)
{
	const struct catalog_mention_options options = {.language = question->query->lang};
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_mention mentions[CATALOG_MENTION_MAX];
	char plain[CATALOG_QUERY_BYTES_MAX];
	size_t len = strnlen(question->query->text, sizeof plain), count;
	int r = 0;

	if (len == 0)
		return 0;
	copy_plain(plan, question->query->text, len, plain);
	count = catalog_mention_find((struct catalog_span){(const uint8_t *)plain, len}, &options,
				     mentions);
	for (size_t i = 0;
	     r == 0 && i < count && plan->concepts.mention_count < CATALOG_INDEX_UNDERSTOOD_MAX &&
	     plan->leaf_count + SPARE < CATALOG_INDEX_PLAN_LEAVES_MAX;
	     i++)
		r = mentions[i].is_excluded ? 0 : add_mention(question, &mentions[i]);
	return r;
}
