/* catalog/search/index/words.c - the texts of a listing, each in its language, taken apart into words. */
#include "catalog/search/index/words.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/entry.h"
#include "catalog/model/shown.h"
#include "catalog/model/translations.h"
#include "catalog/search/index/derive.h"
#include "catalog/search/index/ending.h"
#include "catalog/search/index/keys.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/postings.h"
#include "catalog/search/index/series.h"
#include "catalog/search/index/trigrams.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/text/run.h"
#include "catalog/search/text/stemmed.h"
#include "catalog/search/text/text.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/vocabulary/region.h"

#define GAP 1 /* position between two texts, so that no phrase spans them */
#define CAMEL_LEAST 6 /* bytes of a camelCase word; "kWh" and "mRNA" have no parts */

_Static_assert(CATALOG_INDEX_WORDS_SLOTS_MAX <= UINT16_MAX, "a slot is 16 bits");

struct catalog_index_words {
	struct catalog_index_lender *lender;
	struct catalog_index_text *text; /* lent, until the terms are sorted */
	struct catalog_index_postings *postings;
	struct catalog_buffer folded;
	uint32_t languages;
	uint32_t count, count_max;             /* slots */
	struct catalog_index_numbers *numbers; /* of each; they never move, since they are lent */
	struct catalog_index_words_placed *placed;
	char member_title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1], member_country[3]; /* of the last */
	char member_sector[CATALOG_CHARTER_SECTOR_BYTES_MAX + 1];
	/* The slot at hand. */
	uint16_t counts[CATALOG_INDEX_FIELD_COUNT];
	uint32_t position, columns;
	enum catalog_index_field field; /* while a text is added */
	bool is_translation;            /* likewise */
	uint32_t language;              /* likewise; 0: not known */
	uint64_t title;                 /* likewise: its sum (catalog/search/index/verbatim) */
	struct catalog_span word;       /* whose stems come next; borrowed from text */
	uint32_t likely;                /* of texts that do not say; 0: not known */
	const uint8_t *told;            /* the text that it was found of, if any */
	uint32_t english, compounding;  /* sets of languages (catalog/search/text/text) */
};

/* --- beginning ------------------------------------------------------------------------ */

int catalog_index_words_new(struct catalog_index_lender *lender, size_t slots_max,
			    struct catalog_index_words **ret_words)
{
	struct catalog_index_words *words = calloc(1, sizeof *words);
	int r;

	assert(slots_max >= 1);
	assert(slots_max <= CATALOG_INDEX_WORDS_SLOTS_MAX);
	if (words == NULL)
		return -ENOMEM;
	words->lender = lender;
	words->count_max = (uint32_t)slots_max;
	words->english = catalog_index_text_language("en");
	words->compounding = catalog_index_ending_languages();
	words->numbers = calloc(slots_max, sizeof *words->numbers);
	words->placed = calloc(slots_max, sizeof *words->placed);
	r = words->numbers == NULL || words->placed == NULL
		    ? -ENOMEM
		    : catalog_index_postings_new(&words->postings);
	if (r == 0)
		r = catalog_index_lender_borrow(lender, &words->text);
	if (r == 0)
		catalog_index_text_begin(words->text); /* its marks were of other postings */
	if (r != 0) {
		catalog_index_words_free(words);
		return r;
	}
	*ret_words = words;
	return 0;
}

void catalog_index_words_free(struct catalog_index_words *words)
{
	if (words == NULL)
		return;
	free(words->numbers);
	free(words->placed);
	catalog_index_postings_free(words->postings);
	catalog_buffer_close(&words->folded);
	catalog_index_lender_give_back(words->lender, words->text);
	free(words);
}

int catalog_index_words_begin(struct catalog_index_words *words, uint32_t *ret_slot)
{
	assert(words->text != NULL); /* not sorted yet */
	if (words->count == words->count_max)
		return -ENOSPC;
	catalog_index_postings_begin(words->postings, (uint16_t)words->count);
	words->position = 0;
	memset(words->counts, 0, sizeof words->counts);
	*ret_slot = words->count++;
	return 0;
}

/* --- a listing's text ----------------------------------------------------------------- */

static void count_occurrence(const struct catalog_index_words *words,
			     struct catalog_index_occurrence *occurrence)
{
	if (words->is_translation)
		occurrence->translated |= (uint8_t)(1u << words->field);
	else if (occurrence->counts[words->field] < UINT16_MAX)
		occurrence->counts[words->field]++;
}

/* Note how a stem ends, if it may be a compound. */
static int add_ending(struct catalog_index_words *words, struct catalog_span stem)
{
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];
	struct catalog_span term = catalog_index_ending_term(stem, bytes);
	struct catalog_index_occurrence *occurrence;

	return term.len == 0 ? 0
			     : catalog_index_postings_note(words->postings, term, 0, &occurrence);
}

/* Whoever asks for one Chinese character wants what has it in any word of its title: note each of
 * a word's as a part of it. */
static int add_characters(struct catalog_index_words *words, struct catalog_span word)
{
	struct catalog_index_occurrence *occurrence;
	int r = 0;

	for (size_t at = 0, from = 0; r == 0 && at < word.len; from = at) {
		struct catalog_span one = {word.bytes + from, 0};

		U8_FWD_1(word.bytes, at, word.len);
		one.len = at - from;
		if (one.len == word.len || !catalog_index_letter_is_chinese(one))
			continue;
		r = catalog_index_postings_note(words->postings, one, CATALOG_INDEX_TEXT_PART,
						&occurrence);
		if (r == 0)
			count_occurrence(words, occurrence);
	}
	return r;
}

/* Note that the word at hand has a stem. */
static int add_stem(struct catalog_index_words *words, struct catalog_span stem)
{
	uint32_t none = 0, *mark = catalog_index_text_mark(words->text);
	uint8_t bytes[CATALOG_INDEX_STEMMED_BYTES_MAX];
	struct catalog_span term = {bytes, 0};

	if (mark == NULL || *mark == 0)
		term = catalog_index_stemmed_write(
			stem, words->word, catalog_index_text_languages(words->text), bytes);
	return catalog_index_postings_count(words->postings, term, mark != NULL ? mark : &none);
}

/* Note a word or a part of one. */
static int add_word(struct catalog_index_words *words, enum catalog_index_text_form form,
		    struct catalog_span word)
{
	struct catalog_index_occurrence *occurrence;
	uint32_t none = 0, *mark = catalog_index_text_mark(words->text);
	int r;

	r = catalog_index_postings_note_again(words->postings, word, (uint8_t)form,
					      mark != NULL ? mark : &none, &occurrence);
	if (r != 0)
		return r;
	count_occurrence(words, occurrence);
	if (form == CATALOG_INDEX_TEXT_WORD) {
		words->word = word;
		if (words->field == CATALOG_INDEX_FIELD_TITLE)
			words->title = catalog_index_verbatim_add(words->title, word);
		if (!words->is_translation && words->counts[words->field] < UINT16_MAX)
			words->counts[words->field]++;
		words->position++;
		catalog_index_postings_place(words->postings, occurrence, words->position);
	}
	return 0;
}

static int each_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_index_words *words = arg;
	int r;

	assert(word.len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX);
	r = form == CATALOG_INDEX_TEXT_STEM ? add_stem(words, word) : add_word(words, form, word);
	if (r == 0 && form != CATALOG_INDEX_TEXT_PART &&
	    (words->field == CATALOG_INDEX_FIELD_TITLE ||
	     words->field == CATALOG_INDEX_FIELD_KEYWORD) &&
	    word.bytes[0] >= 0xe3)
		r = add_characters(words, word);
	return r == 0 && (words->language & words->compounding) != 0 &&
			       form != CATALOG_INDEX_TEXT_PART &&
			       catalog_index_text_languages(words->text) == words->language
		       ? add_ending(words, word)
		       : r;
}

/* Note words again of which there is no more to note than themselves and their stems. */
static int again_words(void *arg, const struct catalog_index_text_marks *marks, size_t count)
{
	struct catalog_index_words *words = arg;
	size_t all = words->counts[words->field] + count;
	int r = catalog_index_postings_note_words(words->postings, marks, count, words->field,
						  words->position);

	words->counts[words->field] = (uint16_t)(all < UINT16_MAX ? all : UINT16_MAX);
	words->position += (uint32_t)count;
	return r;
}

static struct catalog_span span_of(const struct catalog_value *text)
{
	return (struct catalog_span){(const uint8_t *)catalog_value_text(text),
				     catalog_value_text_len(text)};
}

/* The likely language of a listing's untagged texts.  The declared language is that of the data, so
 * an untagged description that is plainly in another one comes first. */
static void guess_language(struct catalog_index_words *words, const struct catalog_value *listing)
{
	const struct catalog_value *declared = catalog_value_get(listing, "language");
	const struct catalog_value *texts = catalog_value_get(listing, "description");
	uint32_t language = 0, of_data = 0;

	if (catalog_value_count(declared) == 1) {
		const char *tag = catalog_value_text(catalog_value_first(declared));

		of_data = tag == NULL ? 0 : catalog_index_text_language(tag);
	}
	words->told = NULL;
	for (size_t i = 0; language == 0 && i < catalog_value_count(texts); i++) {
		const char *tag = "und";
		const struct catalog_value *text = catalog_value_at(texts, i, &tag);

		if (catalog_value_type(text) != CATALOG_VALUE_STRING ||
		    (of_data != 0 && strcmp(tag, "und") != 0))
			continue;
		language = catalog_index_detect_language(span_of(text));
		words->told = span_of(text).bytes;
	}
	words->likely = language != 0 ? language : of_data;
}

/* Words of a text in the language of a BCP 47 tag. */
static int add_text(struct catalog_index_words *words, const struct catalog_value *text,
		    const char *tag)
{
	uint32_t language = catalog_index_text_language(tag);
	struct catalog_span bytes;
	bool is_plain;

	words->title = CATALOG_INDEX_VERBATIM_BEGIN;
	if (catalog_value_type(text) != CATALOG_VALUE_STRING)
		return 0;
	bytes = span_of(text);
	if (strcmp(tag, "und") == 0) {
		language = bytes.bytes == words->told ? words->likely
						      : catalog_index_detect_language(bytes);
		language = language != 0 ? language : words->likely;
	}
	words->language = language;
	words->languages |= language;
	words->numbers[words->count - 1].languages |= language;
	words->position += GAP;
	is_plain =
		words->field != CATALOG_INDEX_FIELD_TITLE && (language & words->compounding) == 0;
	/* Where nothing tells, English endings are as good a guess as there is. */
	return catalog_index_text_marked_words(
		words->text, bytes,
		language == 0 && strcmp(tag, "und") == 0 ? words->english : language, each_word,
		is_plain ? again_words : NULL, words);
}

/* Note the term of a whole title or of a series; 0 has none. */
static int add_whole(struct catalog_index_words *words, uint32_t number)
{
	uint8_t term[CATALOG_INDEX_VERBATIM_TITLE_BYTES];
	struct catalog_index_occurrence *occurrence;

	if (number == 0)
		return 0;
	catalog_index_verbatim_title_term(number, term);
	return catalog_index_postings_note(
		words->postings, (struct catalog_span){term, sizeof term}, 0, &occurrence);
}

/* Note the title that was just added, as a whole. */
static int add_title(struct catalog_index_words *words)
{
	uint32_t number = catalog_index_verbatim_end(words->title);
	uint32_t *first = &words->numbers[words->count - 1].title;

	*first = *first == 0 ? number : *first;
	return add_whole(words, number);
}

static int each_name(void *arg, enum catalog_index_text_form form, struct catalog_span name)
{
	struct catalog_index_words *words = arg;
	struct catalog_index_occurrence *occurrence;

	return catalog_index_verbatim_is(name)
		       ? catalog_index_postings_note(words->postings, name, 0, &occurrence)
		       : add_word(words, form, name);
}

/* A map from tag to text, or to a list of texts. */
static int add_lang(struct catalog_index_words *words, const struct catalog_value *map,
		    enum catalog_index_field field)
{
	int r = 0;

	words->field = field;
	if (catalog_value_type(map) != CATALOG_VALUE_MAP)
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(map); i++) {
		const char *tag;
		const struct catalog_value *child = catalog_value_at(map, i, &tag);

		if (catalog_value_type(child) != CATALOG_VALUE_LIST) {
			r = add_text(words, child, tag);
			if (r == 0 && field == CATALOG_INDEX_FIELD_TITLE)
				r = add_title(words);
			continue;
		}
		for (size_t k = 0; r == 0 && k < catalog_value_count(child); k++)
			r = add_text(words, catalog_value_at(child, k, NULL), tag);
	}
	return r;
}

/* A DOI can be searched for, as the words that its letters and digits are. */
static int each_doi(void *arg, enum catalog_index_facet facet, const char *text, size_t len)
{
	struct catalog_index_words *words = arg;

	(void)facet;
	words->position += GAP;
	words->language = 0;
	return catalog_index_text_words(words->text,
					(struct catalog_span){(const uint8_t *)text, len}, 0,
					each_word, words);
}

static int each_value(void *arg, enum catalog_index_facet facet, const char *text, size_t len);

/* A country's regions go where the country does, be it the listing's own or its member's. */
static int add_regions(struct catalog_index_words *words, const char *country, size_t len)
{
	const char *names[CATALOG_REGION_OF_COUNTRY_MAX];
	char code[3] = "";
	int count, r = 0;

	if (len != 2)
		return 0;
	memcpy(code, country, len);
	count = catalog_region_find(code, names);
	for (int i = 0; i < count && r == 0; i++)
		r = each_value(words, CATALOG_INDEX_FACET_REGION, names[i], strlen(names[i]));
	return r;
}

static int each_value(void *arg, enum catalog_index_facet facet, const char *text, size_t len)
{
	static const uint8_t front[] = {CATALOG_INDEX_TERMS_FILTER};
	struct catalog_index_words *words = arg;
	struct catalog_index_occurrence *occurrence;
	uint8_t kind = (uint8_t)facet;
	int r;

	if (facet == CATALOG_INDEX_FACET_COUNTRY) {
		words->placed[words->count - 1].has_country = true;
		r = add_regions(words, text, len);
		if (r != 0)
			return r;
	}
	words->folded.len = 0;
	if ((r = catalog_buffer_append(&words->folded, front, sizeof front)) != 0 ||
	    (r = catalog_buffer_append(&words->folded, &kind, 1)) != 0)
		return r;
	if (facet == CATALOG_INDEX_FACET_TAG)
		r = catalog_buffer_append(&words->folded, text, len);
	else
		r = catalog_index_text_fold(
			words->text, (struct catalog_span){(const uint8_t *)text, len}, &words->folded);
	if (r != 0 || words->folded.len == 2)
		return r == -EBADMSG ? 0 : r; /* too long for anybody to ask for, or nothing */
	return catalog_index_postings_note(words->postings, catalog_buffer_span(&words->folded), 0,
					   &occurrence);
}

/* A name says nothing about the listing's language, so it is stemmed like the other texts. */
static int add_name(struct catalog_index_words *words, enum catalog_index_field field,
		    const char *name)
{
	uint32_t languages = words->numbers[words->count - 1].languages;

	if (name == NULL || name[0] == '\0')
		return 0;
	words->field = field;
	words->language = languages;
	words->position += GAP;
	return catalog_index_text_marked_words(
		words->text, (struct catalog_span){(const uint8_t *)name, strlen(name)},
		languages != 0 ? languages : words->english, each_word,
		(languages & words->compounding) == 0 ? again_words : NULL, words);
}

/* Add the parts of the titles' camelCase words: "monthlyInvoiceLines". */
static int add_title_parts(struct catalog_index_words *words, const struct catalog_value *titles)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(titles); i++) {
		const struct catalog_value *title = catalog_value_at(titles, i, NULL);
		char word[CATALOG_COLUMNS_WORDS_BYTES], divided[CATALOG_COLUMNS_WORDS_BYTES];
		struct catalog_index_run run;

		for (size_t at = 0; r == 0 && catalog_value_type(title) == CATALOG_VALUE_STRING &&
				    catalog_index_run_next(span_of(title), &at, &run);) {
			if (run.bytes.len < CAMEL_LEAST || run.bytes.len >= sizeof word ||
			    run.dense)
				continue;
			memcpy(word, run.bytes.bytes, run.bytes.len);
			word[run.bytes.len] = '\0';
			if (catalog_columns_divide(word, divided))
				r = add_name(words, CATALOG_INDEX_FIELD_TITLE, divided);
		}
	}
	return r;
}

static int add_creators(struct catalog_index_words *words, const struct catalog_value *creators)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(creators); i++) {
		const struct catalog_value *names =
			catalog_value_get(catalog_value_at(creators, i, NULL), "name");

		for (size_t k = 0; r == 0 && k < catalog_value_count(names); k++)
			r = add_name(words, CATALOG_INDEX_FIELD_CREATOR,
				     catalog_value_text(catalog_value_at(names, k, NULL)));
	}
	return r;
}

/* A catalog_columns_fn; returns 1 at the limit. */
static int add_column(void *arg, const struct catalog_columns_table *table,
		      const struct catalog_column *column)
{
	struct catalog_index_words *words = arg;
	char divided[CATALOG_COLUMNS_WORDS_BYTES];
	const char *const texts[] = {column->name,
				     catalog_columns_divide(column->name, divided) ? divided : "",
				     column->title, column->description};
	int r = 0;

	(void)table;
	for (size_t i = 0; r == 0 && i < sizeof texts / sizeof *texts; i++)
		r = add_name(words, CATALOG_INDEX_FIELD_COLUMN, texts[i]);
	return r != 0 ? r : ++words->columns == CATALOG_COLUMNS_SEARCHED_MAX;
}

static int add_names(struct catalog_index_words *words, const struct catalog_member *member,
		     const struct catalog_value *listing)
{
	int r;

	memcpy(words->member_title, member->title, sizeof words->member_title);
	memcpy(words->member_country, member->country, sizeof words->member_country);
	memcpy(words->member_sector, member->sector, sizeof words->member_sector);
	if ((r = add_name(words, CATALOG_INDEX_FIELD_MEMBER, member->title)) != 0 ||
	    (r = add_name(words, CATALOG_INDEX_FIELD_MEMBER, member->name)) != 0 ||
	    (r = add_creators(words, catalog_value_get(listing, "creator"))) != 0)
		return r;
	words->columns = 0;
	r = catalog_columns_walk(listing, add_column, words);
	return r < 0 ? r : 0;
}

bool catalog_index_words_are_stale(const struct catalog_index_words *words,
				   const struct catalog_member *member)
{
	return strcmp(words->member_title, member->title) != 0 ||
	       strcmp(words->member_country, member->country) != 0 ||
	       strcmp(words->member_sector, member->sector) != 0;
}

static int add_sector(struct catalog_index_words *words, const struct catalog_value *listing,
		      const char *sector)
{
	unsigned evidence = catalog_index_derive_evidence(listing, sector);
	char value[CATALOG_INDEX_FACET_INDUSTRY_BYTES];
	int r = each_value(words, CATALOG_INDEX_FACET_INDUSTRY, sector, strlen(sector));

	if (r != 0 || evidence == 0)
		return r;
	(void)snprintf(value, sizeof value, CATALOG_INDEX_DERIVE_EVIDENCE, evidence,
		       (int)strlen(sector), sector); /* it fits */
	return each_value(words, CATALOG_INDEX_FACET_THEME_URL, value, strlen(value));
}

static int add_stated_regions(struct catalog_index_words *words, const struct catalog_value *listing)
{
	const struct catalog_place *regions[CATALOG_INDEX_DERIVE_REGIONS_MAX];
	size_t count = catalog_index_derive_regions(listing, regions);
	char value[CATALOG_INDEX_DERIVE_REGION_BYTES];
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = each_value(words, CATALOG_INDEX_FACET_THEME_URL, value,
			       catalog_index_derive_region_value(regions[i], value));
	return r;
}

/* What the titles say in place of what the listing does not state. */
static int add_derived(struct catalog_index_words *words, const struct catalog_member *member,
		       const struct catalog_value *listing)
{
	const char *sectors[CATALOG_THEME_INDUSTRIES];
	size_t sector_count = catalog_index_derive_sectors(listing, member->sector, sectors);
	struct catalog_index_numbers *numbers = &words->numbers[words->count - 1];
	struct catalog_index_derive_places places;
	struct catalog_mention_coverage coverage;
	int r = 0;

	catalog_index_derive_coverage(listing, member->country, &coverage);
	catalog_index_derive_period(&coverage, numbers);
	if (coverage.has_years &&
	    (r = catalog_index_series_read(words->text, member, listing, numbers)) == 0)
		r = add_whole(words, numbers->series);
	catalog_index_derive_places(listing, member->country, &coverage, &places);
	words->placed[words->count - 1].is_silent = places.is_silent;
	words->placed[words->count - 1].has_country |= places.excludes_own; /* it gets none */
	for (size_t i = 0; r == 0 && i < coverage.country_count; i++)
		r = each_value(words, CATALOG_INDEX_FACET_COUNTRY, coverage.countries[i], 2);
	for (size_t i = 0; r == 0 && i < places.count; i++) {
		r = each_value(words, CATALOG_INDEX_FACET_PLACE, places.codes[i], 2);
		if (r == 0)
			r = each_value(words, CATALOG_INDEX_FACET_COUNTRY, places.codes[i], 2);
	}
	for (size_t i = 0; r == 0 && i < places.excluded_count; i++) {
		char value[sizeof CATALOG_INDEX_DERIVE_EXCLUDED];

		(void)snprintf(value, sizeof value, CATALOG_INDEX_DERIVE_EXCLUDED,
			       places.excluded[i]); /* it fits */
		r = each_value(words, CATALOG_INDEX_FACET_THEME_URL, value, strlen(value));
	}
	for (size_t i = 0; r == 0 && i < sector_count; i++)
		r = add_sector(words, listing, sectors[i]);
	return r == 0 ? add_stated_regions(words, listing) : r;
}

/* The values of shown columns count as a part of the description. */
static int add_shown(struct catalog_index_words *words, const struct catalog_value *listing)
{
	struct catalog_shown all[CATALOG_SHOWN_MAX];
	size_t count = catalog_shown_read(listing, all);
	int r = 0;

	words->field = CATALOG_INDEX_FIELD_DESCRIPTION;
	for (size_t i = 0; r == 0 && i < count; i++) {
		r = add_text(words, all[i].value, "und");
		for (size_t k = 0; r == 0 && k < catalog_value_count(all[i].value); k++)
			r = add_text(words, catalog_value_at(all[i].value, k, NULL), "und");
	}
	return r;
}

static int add_words(struct catalog_index_words *words, const struct catalog_value *listing)
{
	const struct catalog_value *distributions = catalog_value_get(listing, "distribution");
	int r;

	guess_language(words, listing);
	if ((r = add_lang(words, catalog_value_get(listing, "title"), CATALOG_INDEX_FIELD_TITLE)) !=
		    0 ||
	    (r = add_lang(words, catalog_value_get(listing, "keyword"),
			  CATALOG_INDEX_FIELD_KEYWORD)) != 0 ||
	    (r = catalog_index_facet_dois(listing, each_doi, words)) != 0 ||
	    (r = catalog_index_verbatim_names(words->text, listing, each_name, words)) != 0 ||
	    (r = add_lang(words, catalog_value_get(listing, "description"),
			  CATALOG_INDEX_FIELD_DESCRIPTION)) != 0 ||
	    (r = add_shown(words, listing)) != 0 ||
	    (r = add_lang(words, catalog_value_get(catalog_value_get(listing, "publisher"), "name"),
			  CATALOG_INDEX_FIELD_PUBLISHER)) != 0)
		return r;
	for (size_t i = 0; r == 0 && i < catalog_value_count(distributions); i++)
		r = add_lang(words,
			     catalog_value_get(catalog_value_at(distributions, i, NULL), "title"),
			     CATALOG_INDEX_FIELD_DISTRIBUTION);
	return r;
}

static int add_translations(struct catalog_index_words *words, const struct catalog_value *listing,
			    enum catalog_index_field field)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	size_t count = catalog_translations_read(listing, catalog_index_impact_field(field), all);
	uint32_t *languages = &words->numbers[words->count - 1].languages;
	int r = 0;

	if (count > 0 && *languages == 0) /* text of unknown language has English stems */
		*languages = words->english;
	words->field = field;
	words->is_translation = true;
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_span text = {(const uint8_t *)all[i].text, strlen(all[i].text)};

		words->language = catalog_index_text_language(all[i].to);
		*languages |= words->language;
		words->languages |= *languages;
		words->position += GAP;
		r = catalog_index_text_marked_words(words->text, text, words->language, each_word,
						    NULL, words);
	}
	words->is_translation = false;
	return r;
}

int catalog_index_words_add(struct catalog_index_words *words, const struct catalog_member *member,
			    const struct catalog_value *listing, int64_t signed_s)
{
	int r;

	assert(words->text != NULL); /* not sorted yet */
	assert(words->count > 0);
	catalog_index_facet_numbers(listing, signed_s, &words->numbers[words->count - 1]);
	if ((r = add_words(words, listing)) != 0 || (r = add_names(words, member, listing)) != 0 ||
	    (r = add_title_parts(words, catalog_value_get(listing, "title"))) != 0 ||
	    (r = add_translations(words, listing, CATALOG_INDEX_FIELD_TITLE)) != 0 ||
	    (r = add_translations(words, listing, CATALOG_INDEX_FIELD_DESCRIPTION)) != 0 ||
	    (r = catalog_index_postings_weigh(words->postings, words->counts)) != 0 ||
	    (r = add_derived(words, member, listing)) != 0)
		return r;
	return catalog_index_facet_values(listing, catalog_index_text_licences(words->text),
					  catalog_index_text_themes(words->text),
					  each_value, words);
}

int catalog_index_words_add_keys(struct catalog_index_words *words,
				 const struct catalog_member *member, struct catalog_span bytes,
				 const struct catalog_value *listing)
{
	const struct catalog_value *distributions = catalog_value_get(listing, "distribution");
	struct catalog_index_numbers *numbers = &words->numbers[words->count - 1];
	size_t count = catalog_value_count(distributions);
	struct catalog_name_uuid *uuids;
	struct catalog_entry entry;
	struct catalog_name name;
	int r = catalog_entry_decode(bytes, &entry);

	if (r != 0)
		return r;
	catalog_name_of(&member->federation, member->name, entry.id, &name);
	memcpy(numbers->slug, name.slug, strlen(name.slug) + 1);
	numbers->keys = (struct catalog_index_keys){
		.title = catalog_index_keys_title(
			catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL)),
		.uuid = (uint32_t)catalog_number_get(name.uuid.bytes, 4),
		.is_first = entry.prev == CATALOG_ENTRY_PREV_NONE};
	catalog_index_trigrams_make(listing, member->name, entry.id, numbers);
	uuids = calloc(count + 2, sizeof *uuids);
	if (uuids == NULL)
		return -ENOMEM;
	catalog_name_parts(name.urn, distributions, uuids);
	uuids[count++] = name.uuid;
	if (strcmp(name.slug + strlen(member->name) + 1, entry.id) != 0) /* else the view has it */
		catalog_name_uuid_of(name.slug, &uuids[count++]);
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_index_occurrence *occurrence;
		uint8_t term[CATALOG_INDEX_KEYS_TERM_BYTES];

		r = catalog_index_postings_note(
			words->postings, catalog_index_keys_term(&uuids[i], term), 0, &occurrence);
	}
	free(uuids);
	return r == 0 ? catalog_index_keys_tags(listing, each_value, words) : r;
}

int catalog_index_words_add_value(struct catalog_index_words *words, enum catalog_index_facet facet,
				  const char *text)
{
	assert(words->text != NULL); /* not sorted yet */
	assert(words->count > 0);
	return each_value(words, facet, text, strlen(text));
}

/* --- reading -------------------------------------------------------------------------- */

int catalog_index_words_sort(struct catalog_index_words *words)
{
	int r;

	assert(words->text != NULL);
	r = catalog_index_postings_sort(words->postings);
	/* The rest was for adding. */
	catalog_index_lender_give_back(words->lender, words->text);
	words->text = NULL;
	catalog_buffer_close(&words->folded);
	return r;
}

size_t catalog_index_words_bytes(const struct catalog_index_words *words)
{
	return sizeof *words + words->count_max * (sizeof *words->numbers + sizeof *words->placed) +
	       catalog_index_postings_bytes(words->postings);
}

uint32_t catalog_index_words_count(const struct catalog_index_words *words)
{
	return words->count;
}

uint32_t catalog_index_words_languages(const struct catalog_index_words *words)
{
	return words->languages;
}

const struct catalog_index_numbers *
catalog_index_words_of(const struct catalog_index_words *words, uint32_t slot,
		       struct catalog_index_words_placed *ret_placed)
{
	assert(slot < words->count);
	*ret_placed = words->placed[slot];
	return &words->numbers[slot];
}

bool catalog_index_words_term(const struct catalog_index_words *words, size_t i,
			      struct catalog_span *ret_term, size_t *ret_first, size_t *ret_count)
{
	return catalog_index_postings_term(words->postings, i, ret_term, ret_first, ret_count);
}

struct catalog_index_posting catalog_index_words_posting(const struct catalog_index_words *words,
							 size_t at)
{
	return catalog_index_postings_get(words->postings, at);
}
