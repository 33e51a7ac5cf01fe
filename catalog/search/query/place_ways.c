#include "catalog/search/query/place_ways.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/search/index/value.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/query/plan_builder.h"

#define LANGUAGES_MAX 64 /* of the index, in which names are looked for */
#define NAMES_MAX     32
#define PHRASES_MAX   4 /* names of several words; each needs two leaves */
#define NAME_WORDS    6
#define TAG_BYTES     16
#define DENSE         0xe0 /* first byte of characters from U+0800 on */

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

int catalog_index_place_ways_add(struct catalog_index_prepared *question, uint16_t owner,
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
	if (r == 0 && has_countries && question->query->for_page)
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
	return r;
}
