#include "catalog/search/query/user_terms.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include <unicode/utf8.h>

#include "catalog/search/text/detect.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/index/verbatim.h"

#define NONE        CATALOG_INDEX_PLAN_NONE
#define NAME_LEAST  6   /* bytes of an identifier at the end of an address */
#define RESPELT_MAX 100 /* bytes of a word whose umlauts are written otherwise */

static int each_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_index_plan_builder *maker = arg;
	struct catalog_index_plan *plan = maker->plan;
	uint32_t languages = maker->anywhere ? CATALOG_INDEX_PLAN_ANYWHERE
					     : catalog_index_text_languages(maker->text);
	struct catalog_index_leaf *leaf;
	struct catalog_index_term *term;
	uint16_t node;
	int r;

	if (form == CATALOG_INDEX_TEXT_PART)
		return 0; /* asked for whole words */
	if (form == CATALOG_INDEX_TEXT_WORD) {
		if (plan->word_count++ == CATALOG_INDEX_QUERY_WORDS_MAX)
			return catalog_index_plan_builder_too_much(maker);
		r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_WORD, &node, &leaf);
		if (r != 0)
			return r;
		catalog_index_plan_builder_append(maker, &maker->first, &maker->last, node);
		leaf->scored = true;
		leaf->text = maker->from->text;
		leaf->text_len = maker->from->len;
		if (maker->from->field != CATALOG_INDEX_FIELD_COUNT)
			leaf->fields = (uint8_t)(1u << maker->from->field);
		if ((r = catalog_index_plan_builder_term(plan, leaf, word, &term)) != 0)
			return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
		catalog_index_plan_builder_allow(term, 0, CATALOG_INDEX_PLAN_WORD,
						 CATALOG_INDEX_PLAN_ANYWHERE);
		catalog_index_plan_builder_allow(term, 2, CATALOG_INDEX_PLAN_PART,
						 CATALOG_INDEX_PLAN_ANYWHERE);
		/* A word that is its own stem is not told as a stem: "yield" must find "yields". */
		if (languages != 0)
			catalog_index_plan_builder_allow(term, 1, CATALOG_INDEX_PLAN_STEM,
							 languages);
		return 0;
	}
	if (languages != CATALOG_INDEX_PLAN_ANYWHERE)
		languages &= ~catalog_index_detect_small_stem(word);
	if (languages == 0)
		return 0;
	/* A stem that is a word is stored as the word only. */
	leaf = &plan->leaves[plan->leaf_count - 1];
	if ((r = catalog_index_plan_builder_term(plan, leaf, word, &term)) != 0)
		return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
	catalog_index_plan_builder_allow(term, 0, CATALOG_INDEX_PLAN_STEM, languages);
	catalog_index_plan_builder_allow(term, 1, CATALOG_INDEX_PLAN_STEM, languages);
	if (catalog_index_text_languages(maker->text) != CATALOG_INDEX_PLAN_ANYWHERE)
		return 0;
	/* Another way to write the same, which all that has the word as it was typed has, too: so
	 * that both together are the word, and not more than any other. */
	catalog_index_plan_builder_allow(term, 2, CATALOG_INDEX_PLAN_PART, languages);
	plan->terms[leaf->first].weights[0] = CATALOG_INDEX_PLAN_WORD - CATALOG_INDEX_PLAN_STEM;
	return 0;
}

int catalog_index_user_terms_words(struct catalog_index_plan_builder *maker,
				   struct catalog_span bytes, uint32_t languages)
{
	return catalog_index_text_words(maker->text, bytes, languages, each_word, maker);
}

/* --- letters that others type otherwise --- */

/* The languages that write ae, oe and ue where a keyboard has no umlauts, and those that write a
 * nasal as a dot or, as books do, as a moon with a dot. */
static uint32_t respelling_languages(void)
{
	return catalog_index_text_language("de") | catalog_index_text_language("da") |
	       catalog_index_text_language("no") | catalog_index_text_language("sv") |
	       catalog_index_text_language("hi") | catalog_index_text_language("ne");
}

/* Exchange both signs for a nasal in Devanagari, U+0901 and U+0902. */
static bool exchange_nasals(char *piece, size_t len)
{
	bool changed = false;

	for (size_t i = 0; i + 2 < len; i++)
		if (memcmp(piece + i, "\340\244\201", 3) == 0 ||
		    memcmp(piece + i, "\340\244\202", 3) == 0) {
			piece[i + 2] ^= 3;
			changed = true;
		}
	return changed;
}

/* Write a piece as others type it, in as many bytes: "Koeln" as Köln, "Köln" as Koeln.  Returns
 * whether that changes it.  After a vowel or q, "ue" is none: neue, Steuer. */
static bool respell(char *piece, size_t len)
{
	static const char *const umlauts[][2] = {{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"},
						 {"Ä", "Ae"}, {"Ö", "Oe"}, {"Ü", "Ue"}};
	bool has = memchr(piece, 0xc3, len) != NULL, changed = exchange_nasals(piece, len);

	for (size_t i = 0; i + 1 < len; i++)
		for (size_t k = 0; k < sizeof umlauts / sizeof *umlauts; k++) {
			if (strncasecmp(piece + i, umlauts[k][has ? 0 : 1], 2) != 0 ||
			    (!has && i > 0 && strchr("aeqAEQ", piece[i - 1]) != NULL))
				continue;
			memcpy(piece + i++, umlauts[k][has ? 1 : 0], 2);
			changed = true;
			break;
		}
	return changed;
}

static int each_respelt(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_index_plan_builder *maker = arg;
	struct catalog_index_leaf *leaf =
		&maker->plan->leaves[maker->plan->nodes[maker->first].leaf];

	return form == CATALOG_INDEX_TEXT_PART
		       ? 0
		       : catalog_index_plan_add_term_of(maker->plan, leaf, word,
							form == CATALOG_INDEX_TEXT_WORD
								? CATALOG_INDEX_PLAN_WORD
								: CATALOG_INDEX_PLAN_STEM,
							respelling_languages());
}

/* Let a word also be met as others type it. */
static int add_respelt(struct catalog_index_plan_builder *maker)
{
	uint32_t languages = maker->languages & respelling_languages();
	size_t len = maker->from->len;
	char bytes[RESPELT_MAX];
	int r;

	if (languages == 0 || maker->anywhere || len > sizeof bytes)
		return 0;
	memcpy(bytes, maker->from->text, len);
	if (!respell(bytes, len))
		return 0;
	r = catalog_index_text_words(maker->text,
				     (struct catalog_span){(const uint8_t *)bytes, len}, languages,
				     each_respelt, maker);
	return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
}

static int each_of_phrase(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_index_plan_builder *maker = arg;
	struct catalog_index_plan *plan = maker->plan;
	struct catalog_index_term *term;
	int r;

	if (form != CATALOG_INDEX_TEXT_WORD)
		return 0;
	if (plan->word_count++ == CATALOG_INDEX_QUERY_WORDS_MAX)
		return catalog_index_plan_builder_too_much(maker);
	if ((r = catalog_index_plan_builder_room(plan, 1)) != 0)
		return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
	term = &plan->terms[plan->term_count++];
	*term = (struct catalog_index_term){
		.len = word.len, .weights = {1.0f}, .languages = {CATALOG_INDEX_PLAN_ANYWHERE}};
	memcpy(term->bytes, word.bytes, word.len);
	maker->phrase->count++;
	return 0;
}

/* Let each word of a piece of text also be met by a name (catalog/search/index/verbatim). */
static int add_one_name(struct catalog_index_plan_builder *maker, struct catalog_span name)
{
	uint8_t term[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
	int r = catalog_index_verbatim_name(maker->text, name, term, &len);

	for (uint16_t at = maker->first; r == 0 && at != NONE; at = maker->plan->nodes[at].next)
		r = catalog_index_plan_add_term(
			maker->plan, &maker->plan->leaves[maker->plan->nodes[at].leaf],
			(struct catalog_span){term, len}, CATALOG_INDEX_PLAN_WORD);
	return r == -ENOENT ? 0 : r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
}

/* The piece may be an identifier or an address; a page of another catalogue mostly has the
 * identifier at the end of its address. */
static int add_name(struct catalog_index_plan_builder *maker)
{
	struct catalog_span piece = {(const uint8_t *)maker->from->text, maker->from->len}, tail;
	bool digit = false;
	int r = add_one_name(maker, piece);

	if (r != 0 || memmem(piece.bytes, piece.len, "://", 3) == NULL)
		return r;
	while (piece.len > 0 && piece.bytes[piece.len - 1] == '/')
		piece.len--;
	tail = (struct catalog_span){piece.bytes + piece.len, 0};
	while (tail.len < piece.len && strchr("/#=", tail.bytes[-1]) == NULL) {
		tail.bytes--;
		tail.len++;
		digit = digit || (*tail.bytes >= '0' && *tail.bytes <= '9');
	}
	return digit && tail.len >= NAME_LEAST ? add_one_name(maker, tail) : 0;
}

/* What stands in one piece in the question, and is several words, may be one in a listing:
 * "covid-19" is "COVID19".  Each of the words is then met by the whole. */
static int join(struct catalog_index_plan_builder *maker)
{
	struct catalog_index_plan *plan = maker->plan;
	uint8_t joined[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len = 0;
	int r = 0;

	for (uint16_t at = maker->first; at != NONE; at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = &plan->leaves[plan->nodes[at].leaf];
		const struct catalog_index_term *word = &plan->terms[leaf->first];

		if (len + word->len > sizeof joined)
			return 0;
		memcpy(joined + len, word->bytes, word->len);
		len += word->len;
	}
	for (uint16_t at = maker->first; r == 0 && at != NONE; at = plan->nodes[at].next)
		r = catalog_index_plan_add_term(plan, &plan->leaves[plan->nodes[at].leaf],
						(struct catalog_span){joined, len},
						CATALOG_INDEX_PLAN_WORD);
	return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
}

/* Append the simplified form of a word that is one Chinese character. */
static bool append_character(const struct catalog_index_term *word, uint8_t *pair, size_t *len)
{
	int32_t at = 0, c;

	if (!catalog_index_letter_is_chinese((struct catalog_span){word->bytes, word->len}))
		return false;
	U8_NEXT(word->bytes, at, (int32_t)word->len, c);
	c = catalog_index_letter_simplify((uint16_t)c);
	U8_APPEND_UNSAFE(pair, *len, c);
	return true;
}

/* Characters that stand alone beside one another may be of a word that a listing has, written
 * otherwise, and that no dictionary knows so: let them be met by the two within a longer word. */
static int join_characters(struct catalog_index_plan_builder *maker)
{
	struct catalog_index_plan *plan = maker->plan;
	int r = 0;

	for (uint16_t at = maker->first, next; r == 0 && at != NONE; at = next) {
		struct catalog_index_leaf *first = &plan->leaves[plan->nodes[at].leaf], *second;
		uint8_t pair[2 * U8_MAX_LENGTH];
		size_t len = 0;

		next = plan->nodes[at].next;
		if (next == NONE || !append_character(&plan->terms[first->first], pair, &len))
			continue;
		second = &plan->leaves[plan->nodes[next].leaf];
		if (!append_character(&plan->terms[second->first], pair, &len))
			continue;
		r = catalog_index_plan_add_term(plan, first, (struct catalog_span){pair, len},
						CATALOG_INDEX_PLAN_PART);
		if (r == 0)
			r = catalog_index_plan_add_term(plan, second,
							(struct catalog_span){pair, len},
							CATALOG_INDEX_PLAN_PART);
	}
	return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
}

/* Where the digits begin in a word of two letters or more and then digits; 0: it is another. */
static size_t digits_of(const struct catalog_index_term *word)
{
	size_t at = 0, end;

	while (at < word->len && word->bytes[at] > '9')
		at++;
	for (end = at; end < word->len && word->bytes[end] >= '0' && word->bytes[end] <= '9';)
		end++;
	return at >= 2 && end > at && end == word->len ? at : 0;
}

/* "natura2000" is "Natura 2000", too. */
static int take_apart(struct catalog_index_plan_builder *maker, uint16_t node)
{
	struct catalog_index_plan *plan = maker->plan;
	size_t digits = digits_of(&plan->terms[plan->leaves[plan->nodes[node].leaf].first]);
	int r = digits == 0 ? 0 : catalog_index_plan_add_apart(plan, node, digits);

	return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
}

/* Of several words in one piece, none is asked for in others: a character that stands alone among
 * them was not typed alone. */
static void take_whole(struct catalog_index_plan_builder *maker)
{
	struct catalog_index_plan *plan = maker->plan;

	for (uint16_t at = maker->first; at != NONE; at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = &plan->leaves[plan->nodes[at].leaf];

		for (size_t i = leaf->first; i < leaf->first + leaf->count; i++)
			if (catalog_index_letter_is_chinese((struct catalog_span){
				    plan->terms[i].bytes, plan->terms[i].len}))
				plan->terms[i].weights[CATALOG_INDEX_TERMS_FORMS - 1] = 0;
	}
}

int catalog_index_user_terms_text(struct catalog_index_plan_builder *maker,
				  const struct catalog_query_node *from, uint16_t *ret_node)
{
	struct catalog_span bytes = {(const uint8_t *)from->text, from->len};
	int r;

	maker->from = from;
	maker->first = maker->last = NONE;
	/* A query does not say its language: stem by each that the index holds. */
	r = catalog_index_user_terms_words(maker, bytes, maker->languages);
	if (r != 0)
		return r;
	*ret_node = maker->first;
	if (maker->first == NONE)
		return 0;
	if ((r = add_name(maker)) != 0)
		return r;
	if (maker->first == maker->last) {
		r = add_respelt(maker);
		return r == 0 ? take_apart(maker, maker->first) : r;
	}
	take_whole(maker);
	r = join(maker);
	if (r == 0)
		r = join_characters(maker);
	if (r != 0)
		return r;
	r = catalog_index_plan_builder_node(maker, CATALOG_INDEX_NODE_AND, ret_node);
	if (r == 0)
		maker->plan->nodes[*ret_node].child = maker->first;
	return r;
}

/* What is quoted in one piece may be a name, too. */
static int add_quoted_name(struct catalog_index_plan_builder *maker,
			   const struct catalog_query_node *from, uint16_t *node)
{
	struct catalog_span piece = {(const uint8_t *)from->text, from->len};
	uint8_t name[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	struct catalog_index_leaf *leaf;
	struct catalog_index_term *term;
	uint16_t either, named;
	size_t len;
	int r = catalog_index_verbatim_name(maker->text, piece, name, &len);

	if (r != 0)
		return r == -ENOENT ? 0 : r;
	if ((r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_WORD, &named, &leaf)) !=
		    0 ||
	    (r = catalog_index_plan_builder_node(maker, CATALOG_INDEX_NODE_OR, &either)) != 0)
		return r;
	r = catalog_index_plan_builder_term(maker->plan, leaf, (struct catalog_span){name, len},
					    &term);
	if (r != 0)
		return r == -E2BIG ? catalog_index_plan_builder_too_much(maker) : r;
	catalog_index_plan_builder_allow(term, CATALOG_INDEX_TERMS_FORMS - 1, 1.0f,
					 CATALOG_INDEX_PLAN_ANYWHERE);
	leaf->scored = leaf->quoted = true;
	leaf->text = from->text;
	leaf->text_len = from->len;
	maker->plan->nodes[either].is_word = true;
	maker->plan->nodes[either].child = *node;
	maker->plan->nodes[*node].next = named;
	*node = either;
	return 0;
}

int catalog_index_user_terms_phrase(struct catalog_index_plan_builder *maker,
				    const struct catalog_query_node *from, uint16_t *ret_node)
{
	struct catalog_span bytes = {(const uint8_t *)from->text, from->len};
	int r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_PHRASE, ret_node,
						&maker->phrase);

	if (r != 0)
		return r;
	maker->phrase->scored = maker->phrase->quoted = true;
	maker->phrase->text = from->text;
	maker->phrase->text_len = from->len;
	if (from->field != CATALOG_INDEX_FIELD_COUNT)
		maker->phrase->fields = (uint8_t)(1u << from->field);
	r = catalog_index_text_words(maker->text, bytes, 0, each_of_phrase, maker);
	if (r == 0 && maker->phrase->count == 0)
		*ret_node = NONE; /* no words: text that says nothing */
	if (r == 0 && maker->phrase->count == 1)
		maker->phrase->kind = CATALOG_INDEX_LEAF_WORD;
	return r == 0 && maker->phrase->count > 1 && memchr(from->text, ' ', from->len) == NULL
		       ? add_quoted_name(maker, from, ret_node)
		       : r;
}

int catalog_index_user_terms_prefix(struct catalog_index_plan_builder *maker,
				    const struct catalog_query_node *from, uint16_t *ret_node)
{
	struct catalog_buffer folded = {0};
	struct catalog_index_leaf *leaf;
	struct catalog_index_term *term;
	size_t len;
	int r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_PREFIX, ret_node, &leaf);

	if (r == 0)
		r = catalog_index_text_fold(
			maker->text, (struct catalog_span){(const uint8_t *)from->text, from->len},
			&folded);
	if (r == -EBADMSG)
		r = 0;
	len = folded.len;
	if (r == 0 && len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX && len > 0) {
		r = catalog_index_plan_builder_term(maker->plan, leaf, catalog_buffer_span(&folded),
						    &term);
		if (r == 0)
			catalog_index_plan_builder_allow(term, 0, 1.0f,
							 CATALOG_INDEX_PLAN_ANYWHERE);
		else if (r == -E2BIG)
			r = catalog_index_plan_builder_too_much(maker);
	}
	if (r == 0) {
		leaf->scored = true;
		if (from->field != CATALOG_INDEX_FIELD_COUNT)
			leaf->fields = (uint8_t)(1u << from->field);
	}
	catalog_buffer_close(&folded);
	return r;
}
