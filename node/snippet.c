/* node/snippet.c - the words of the query and of the description are made equal as the search index
 * does it (folded and stemmed), and only runs of letters have a place in the text.  Of a script that
 * writes no spaces a run is a sentence: there the folded word is looked for in the bytes, where it
 * mostly stands as it is. */
#include "node/snippet.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/base/text.h"
#include "catalog/model/columns.h"
#include "catalog/search/query/index.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/text.h"
#include "catalog/model/listing.h"
#include "catalog/search/index/query.h"
#include "catalog/base/utf8.h"

#define FORMS_MAX         (4 * CATALOG_INDEX_QUERY_WORDS_MAX)
#define CHARACTERS_BEFORE 60 /* of context before the word */
#define CHARACTERS_BRIEF  16 /* likewise, on the single line of a row */
#define KEYWORDS_SEARCHED 100
#define BYTES_VISIBLE     48 /* a word this near the start needs no cut on that line */
#define NO_LANGUAGE       UINT32_MAX
#define BREAK_BEFORE      30 /* how far back from a cut we look for a space */

struct form {
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
	uint64_t word; /* the bit of its word in the query; 0 for a stop word */
};

struct node_snippet {
	struct catalog_index_lender *lender;
	struct catalog_index_text *text;
	uint32_t language;               /* the one at hand */
	char query[CATALOG_QUERY_BYTES_MAX + 1];
	struct form forms[FORMS_MAX]; /* of the query, in the language at hand */
	size_t form_count;
	uint32_t letters;     /* with which they begin (catalog/search/text/text) */
	uint64_t words, seen; /* the bits of all forms; those that see_word() has found */
	const uint8_t *found; /* where the first of them is in a text */
	uint64_t skipped;     /* the bits of the words that is_form() ignores */
};

static uint64_t words_in(struct node_snippet *snippet, const char *text);

int node_snippet_new(struct catalog_store *store, const char *query,
		     struct node_snippet **ret_snippet)
{
	struct node_snippet *snippet = calloc(1, sizeof *snippet);
	size_t len = strnlen(query, CATALOG_QUERY_BYTES_MAX);
	int r;

	if (snippet == NULL)
		return -ENOMEM;
	memcpy(snippet->query, query, len);
	snippet->lender = store == NULL ? NULL : catalog_index_lender_of(store);
	snippet->language = NO_LANGUAGE;
	r = store == NULL ? catalog_index_text_new(&snippet->text)
			  : catalog_index_lender_borrow(snippet->lender, &snippet->text);
	if (r != 0) {
		node_snippet_free(snippet);
		return r;
	}
	*ret_snippet = snippet;
	return 0;
}

void node_snippet_free(struct node_snippet *snippet)
{
	if (snippet == NULL)
		return;
	if (snippet->lender == NULL)
		catalog_index_text_free(snippet->text);
	else
		catalog_index_lender_give_back(snippet->lender, snippet->text);
	free(snippet);
}

struct catalog_licence_memory *node_snippet_licences(struct node_snippet *snippet)
{
	return catalog_index_text_licences(snippet->text);
}

static bool is_operator(struct catalog_span run)
{
	return (run.len == 2 && memcmp(run.bytes, "OR", 2) == 0) ||
	       (run.len == 3 && (memcmp(run.bytes, "AND", 3) == 0 || memcmp(run.bytes, "NOT", 3) == 0));
}

static int keep_form(void *arg, enum catalog_index_text_form kind, struct catalog_span word)
{
	struct node_snippet *snippet = arg;
	struct form *form = &snippet->forms[snippet->form_count];

	if (kind == CATALOG_INDEX_TEXT_PART || snippet->form_count == FORMS_MAX ||
	    word.len > sizeof form->bytes || word.len == 0 ||
	    is_operator(catalog_index_text_run(snippet->text)))
		return 0;
	memcpy(form->bytes, word.bytes, word.len);
	form->len = word.len;
	if (kind == CATALOG_INDEX_TEXT_STEM && snippet->form_count > 0)
		form->word = form[-1].word;
	else
		form->word = catalog_index_detect_is_small(word, snippet->language)
				     ? 0
				     : (snippet->words + 1) & ~snippet->words;
	snippet->words |= form->word;
	if (word.bytes[0] >= 'a' && word.bytes[0] <= 'z')
		snippet->letters |= UINT32_C(1) << (word.bytes[0] - 'a');
	snippet->form_count++;
	return 0;
}

static int is_form(void *arg, enum catalog_index_text_form kind, struct catalog_span word)
{
	struct node_snippet *snippet = arg;
	struct catalog_span run;

	if (kind == CATALOG_INDEX_TEXT_PART)
		return 0;
	for (size_t i = 0; i < snippet->form_count; i++) {
		const struct form *form = &snippet->forms[i];

		if (form->len != word.len || memcmp(form->bytes, word.bytes, word.len) != 0 ||
		    (snippet->skipped != 0 && (form->word & ~snippet->skipped) == 0))
			continue;
		run = catalog_index_text_run(snippet->text);
		snippet->found = memmem(run.bytes, run.len, form->bytes, form->len);
		if (snippet->found == NULL)
			snippet->found = run.bytes;
		return 1;
	}
	return 0;
}

/* Make the forms of the query for a set of languages.  Returns 0, -ENOMEM. */
static int use_language(struct node_snippet *snippet, uint32_t language)
{
	int r;

	if (snippet->language == language)
		return 0;
	snippet->form_count = 0;
	snippet->letters = 0;
	snippet->words = 0;
	snippet->language = language;
	r = catalog_index_text_words(
		snippet->text,
		(struct catalog_span){(const uint8_t *)snippet->query, strlen(snippet->query)},
		language, keep_form, snippet);
	if (r != 0)
		snippet->language = NO_LANGUAGE;
	return r;
}

/* Find the first word of the query in text.  With a title, skip its words and the stop words.
 * Returns 1 and where, 0 if there is none, -ENOMEM. */
static int find(struct node_snippet *snippet, struct catalog_span text, const char *tag,
		const char *title, size_t *ret_at)
{
	uint32_t language = catalog_index_text_language(tag);
	struct catalog_span searched = text;
	int r;

	if (snippet->query[0] == '\0')
		return 0;
	if (title != NULL && language == 0)
		language = catalog_index_text_language("en");
	r = use_language(snippet, language);
	if (r != 0)
		return r;
	snippet->skipped = title != NULL ? words_in(snippet, title) | ~snippet->words : 0;
	if (snippet->skipped == UINT64_MAX)
		return 0;
	if (searched.len > NODE_SNIPPET_SEARCHED_MAX)
		searched.len = NODE_SNIPPET_SEARCHED_MAX;
	r = catalog_index_text_some_words(snippet->text, searched, language, snippet->letters,
					  is_form, snippet);
	if (r == 1)
		*ret_at = (size_t)(snippet->found - text.bytes);
	return r;
}

/* Where the character before the one at `at` begins; at > 0. */
static size_t back(struct catalog_span text, size_t at)
{
	assert(at > 0);
	return catalog_utf8_start(text.bytes, at - 1);
}

/* Where the character after the one at `at` begins; at < text.len. */
static size_t forth(struct catalog_span text, size_t at)
{
	uint32_t character;
	int len;

	if (text.bytes[at] < 0x80)
		return at + 1;
	len = catalog_utf8_next((const char *)text.bytes + at, text.len - at, &character);
	return at + (len > 0 ? (size_t)len : 1);
}

/* Where to begin so that the word at `at` has something before it: after a space, if one is near.
 */
static size_t begin_of(struct catalog_span text, size_t at, unsigned characters)
{
	size_t from = at, place;

	for (unsigned i = 0; i < characters && from > 0; i++)
		from = back(text, from);
	if (from == 0)
		return 0;
	for (place = from; place < at; place++)
		if (catalog_text_is_space(text.bytes[place]))
			return place + 1;
	return from; /* no spaces here: any character will do */
}

/* Where to end, at most the characters' limit after from: before a space, if one is near. */
static size_t end_of(struct catalog_span text, size_t from)
{
	size_t to = from, place;

	for (unsigned i = 0; i < NODE_SNIPPET_CHARACTERS_MAX && to < text.len; i++)
		to = forth(text, to);
	if (to == text.len || catalog_text_is_space(text.bytes[to]))
		return to;
	place = to;
	for (unsigned i = 0; i < BREAK_BEFORE && place > from; i++) {
		place = back(text, place);
		if (catalog_text_is_space(text.bytes[place]))
			return place;
	}
	return to;
}

/* Append the text between as one line, with marks for what was left out. */
static int write_line(struct catalog_span text, size_t from, size_t to, struct catalog_buffer *line)
{
	static const char more[] = "\xe2\x80\xa6"; /* three dots */
	size_t before = line->len;
	bool gap = false;
	uint8_t *end;
	int r = catalog_buffer_reserve(line, to - from + 2 * sizeof more);

	if (r != 0)
		return r;
	if (from > 0)
		r = catalog_buffer_append(line, more, sizeof more - 1);
	end = line->bytes + line->len;
	for (size_t i = from; i < to; i++) {
		if (catalog_text_is_space(text.bytes[i])) {
			gap = end > line->bytes + before;
			continue;
		}
		if (gap)
			*end++ = ' ';
		gap = false;
		*end++ = text.bytes[i];
	}
	line->len = (size_t)(end - line->bytes);
	if (r == 0 && to < text.len)
		r = catalog_buffer_append(line, more, sizeof more - 1);
	assert(r == 0); /* there was room */
	return r;
}

int node_snippet_of(struct node_snippet *snippet, const struct catalog_value *description,
		    const char *lang, struct catalog_buffer *ret_text, const char **ret_tag)
{
	return node_snippet_beyond(snippet, description, NULL, lang, ret_text, ret_tag);
}

int node_snippet_beyond(struct node_snippet *snippet, const struct catalog_value *description,
			const char *title, const char *lang, struct catalog_buffer *ret_text,
			const char **ret_tag)
{
	const char *tag = NULL, *text = catalog_listing_text(description, lang, &tag);
	struct catalog_span span;
	size_t at = 0, from;
	int r;

	if (text == NULL)
		return -ENOENT;
	r = find(snippet, catalog_span_of(text), tag, title, &at);
	for (size_t i = 0; r == 0 && i < catalog_value_count(description); i++) {
		const char *other_tag;
		const char *other =
			catalog_value_text(catalog_value_at(description, i, &other_tag));

		if (other == NULL || other == text)
			continue;
		r = find(snippet, catalog_span_of(other), other_tag, title, &at);
		if (r == 1) {
			text = other;
			tag = other_tag;
		}
	}
	if (r < 0)
		return r;
	span = catalog_span_of(text);
	from = begin_of(span, at, CHARACTERS_BEFORE);
	if (title != NULL && at > BYTES_VISIBLE)
		from = begin_of(span, at, CHARACTERS_BRIEF);
	r = write_line(span, from, end_of(span, from), ret_text);
	if (r == 0)
		*ret_tag = tag;
	return r;
}

/* --- columns ------------------------------------------------------------------------------ */

struct match {
	struct node_snippet *snippet;
	uint64_t wanted; /* the words of the query that a column should explain */
	size_t count;
	int score;
	const char *table, *name, *description;
};

static int see_word(void *arg, enum catalog_index_text_form kind, struct catalog_span word)
{
	struct node_snippet *snippet = arg;

	(void)kind;
	for (size_t i = 0; i < snippet->form_count; i++)
		if (snippet->forms[i].len == word.len &&
		    memcmp(snippet->forms[i].bytes, word.bytes, word.len) == 0)
			snippet->seen |= snippet->forms[i].word;
	return 0;
}

/* The words of the query that are in text (may be NULL).  A failure only loses a hint. */
static uint64_t words_in(struct node_snippet *snippet, const char *text)
{
	struct catalog_span span = {(const uint8_t *)text, text != NULL ? strlen(text) : 0};

	snippet->seen = 0;
	if (span.len > NODE_SNIPPET_SEARCHED_MAX)
		span.len = NODE_SNIPPET_SEARCHED_MAX;
	if (span.len > 0)
		(void)catalog_index_text_some_words(snippet->text, span, snippet->language,
						    snippet->letters, see_word, snippet);
	return snippet->seen;
}

/* A catalog_columns_fn.  The column with most words wins, and then that with most in its name. */
static int match_column(void *arg, const struct catalog_columns_table *table,
			const struct catalog_column *column)
{
	struct match *match = arg;
	char divided[CATALOG_COLUMNS_WORDS_BYTES];
	uint64_t name = words_in(match->snippet, column->name);
	uint64_t title = words_in(match->snippet, column->title) & match->wanted;
	uint64_t description = words_in(match->snippet, column->description) & match->wanted;
	int score;

	if (catalog_columns_divide(column->name, divided))
		name |= words_in(match->snippet, divided);
	name &= match->wanted;
	score = 64 * __builtin_popcountll(name | title | description) + __builtin_popcountll(name);
	if (score > match->score) {
		match->score = score;
		match->table = table->file == NULL ? table->name : "";
		match->name = column->name;
		match->description = (description & ~title) != 0 || column->title[0] == '\0'
					     ? column->description
					     : column->title;
	}
	return name == match->wanted || ++match->count == CATALOG_COLUMNS_SEARCHED_MAX;
}

static void add_line(struct catalog_value **map, const char *key, const char *text)
{
	struct catalog_buffer line = {0};

	if (write_line(catalog_span_of(text), 0, end_of(catalog_span_of(text), 0), &line) != 0)
		catalog_map_drop(map);
	else if (line.len > 0)
		catalog_map_text_n(map, key, (const char *)line.bytes, line.len);
	catalog_buffer_close(&line);
}

/* The words of the query that a column should explain.  Returns 0, -ENOMEM. */
static int find_wanted(struct node_snippet *snippet, const struct catalog_value *listing,
		       const char *lang, uint64_t *ret_wanted)
{
	const char *tag = "und";
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), lang, &tag);
	uint32_t language = catalog_index_text_language(tag);
	int r = use_language(snippet, language != 0 ? language : catalog_index_text_language("en"));

	if (r != 0)
		return r;
	*ret_wanted = snippet->words;
	if (strstr(snippet->query, "column:") == NULL)
		*ret_wanted &= ~words_in(snippet, title);
	return 0;
}

uint64_t node_snippet_unseen(struct node_snippet *snippet, const char *title, const char *line)
{
	uint64_t words = snippet->words & ~words_in(snippet, line);

	return words != 0 ? words & ~words_in(snippet, title) : 0;
}

const char *node_snippet_keyword(struct node_snippet *snippet, const struct catalog_value *listing,
				 uint64_t words)
{
	const struct catalog_value *lists = catalog_value_get(listing, "keyword");
	const char *best = NULL;
	int most = 0, left = KEYWORDS_SEARCHED;

	for (size_t i = 0; i < catalog_value_count(lists); i++) {
		const struct catalog_value *list = catalog_value_at(lists, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list) && left > 0; k++, left--) {
			const char *keyword = catalog_value_text(catalog_value_at(list, k, NULL));
			uint64_t found = words_in(snippet, keyword) & words;

			if (found == words)
				return keyword;
			if (__builtin_popcountll(found) > most) {
				most = __builtin_popcountll(found);
				best = keyword;
			}
		}
	}
	return best;
}

bool node_snippet_wants_column(struct node_snippet *snippet, const struct catalog_value *listing,
			       const char *lang)
{
	uint64_t wanted;

	return find_wanted(snippet, listing, lang, &wanted) != 0 || wanted != 0;
}

int node_snippet_column(struct node_snippet *snippet, const struct catalog_value *listing,
			const char *lang, struct catalog_value **ret_column)
{
	struct match match = {.snippet = snippet};
	struct catalog_value *column;
	int r = find_wanted(snippet, listing, lang, &match.wanted);

	if (r != 0)
		return r;
	if (match.wanted != 0)
		(void)catalog_columns_walk(listing, match_column, &match); /* it only ends early */
	if (match.name == NULL)
		return -ENOENT;
	column = catalog_map_new();
	catalog_map_text(&column, "name", "");
	add_line(&column, "name", match.name);
	add_line(&column, "table", match.table);
	add_line(&column, "description", match.description);
	return catalog_map_close(&column, ret_column);
}
