#include "catalog/base/utf8.h"
#include "catalog/upkeep/index_rebuild.h"
#include "node/http/page/search/similar.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/mention/topic.h"
#include "catalog/search/text/text.h"
#include "catalog/vocabulary/fold.h"
#include "node/http/page/search/copies.h"

#define QUERY_BYTES 300
#define WORDS_MAX   64 /* of a title that are compared */
#define SHORT_CHARS 3  /* most words of up to this length are articles and prepositions */
#define STEM_CHARS  5  /* of a word that are compared, so that endings do not matter */

#define ENDING_BYTES 3 /* by which two forms of one word may differ in length */

/* In a larger index, only the rarest words of the title are searched for. */
#define EXHAUSTIVE_LISTINGS_MAX 20000

/* The least Dice coefficient of two titles' words. */
#define OVERLAP_MIN_PERCENT 30

/* --- the search --------------------------------------------------------------------------- */

/* Append text and a space, with spaces in place of the signs of the query syntax. */
static size_t add_text(char query[QUERY_BYTES], size_t len, const char *text)
{
	size_t count = text != NULL ? strnlen(text, QUERY_BYTES - 2 - len) : 0;

	count = catalog_utf8_start(text, count);
	for (size_t i = 0; i < count; i++)
		query[len++] = (char)(strchr("\"():*-[]{}^~\\|&!+'", text[i]) ? ' ' : text[i]);
	query[len++] = ' ';
	query[len] = '\0';
	return len;
}

static void lower_operators(char *query)
{
	static const char *const operators[] = {"AND ", "NOT ", "OR "};

	for (char *word = query; *word != '\0'; word += strcspn(word, " ") + 1)
		for (size_t i = 0; i < sizeof operators / sizeof *operators; i++)
			if (strncmp(word, operators[i], strlen(operators[i])) == 0)
				for (char *at = word; *at != ' '; at++)
					*at = (char)(*at | 0x20);
}

static void write_query(const char *title, const struct catalog_value *keywords,
			char ret_query[QUERY_BYTES])
{
	size_t len = add_text(ret_query, 0, title);

	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		const struct catalog_value *list = catalog_value_at(keywords, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list) && len < QUERY_BYTES / 2; k++)
			len = add_text(ret_query, len,
				       catalog_value_text(catalog_value_at(list, k, NULL)));
	}
	lower_operators(ret_query);
}

static bool is_index_large(struct catalog_store *store)
{
	struct catalog_txn *txn;
	uint64_t indexed = 0;
	bool is_rebuilding;

	if (catalog_store_begin(store, &txn) != 0)
		return false;
	(void)catalog_index_rebuild_progress(txn, &is_rebuilding,
					     &indexed); /* the search fails too */
	catalog_store_end(txn);
	return indexed > EXHAUSTIVE_LISTINGS_MAX;
}

static int search(const struct node_page *page, struct node_session *session, const char *title,
		  const struct catalog_value *keywords, size_t limit,
		  struct catalog_value **ret_found)
{
	struct catalog_value *fields = catalog_map_new(), *request = NULL;
	bool is_large = is_index_large(page->reader.store);
	char query[QUERY_BYTES];
	int r;

	write_query(title, is_large ? NULL : keywords, query);
	catalog_map_bool(&fields, "rarest", is_large);
	catalog_map_bool(&fields, "titles", true);
	catalog_map_bool(&fields, "skip_details", true);
	catalog_map_bool(&fields, "skip_tail", true);
	catalog_map_text(&fields, "op", "search");
	catalog_map_text(&fields, "text", query);
	catalog_map_text(&fields, "literal", "yes");
	catalog_map_text(&fields, "translate", "no");
	catalog_map_count(&fields, "limit", limit);
	if (page->texts[0] != '\0')
		catalog_map_text(&fields, "lang", page->texts);
	r = catalog_map_close(&fields, &request);
	if (r == 0)
		r = node_control_handle(session, request, ret_found, NULL);
	while (r == -E2BIG && node_http_search_shorten(request))
		r = node_control_handle(session, request, ret_found, NULL);
	catalog_value_free(request);
	return r;
}

/* --- comparing titles --------------------------------------------------------------------- */

struct word {
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX]; /* folded */
	size_t len, stem_len;
	bool is_joined; /* to the word before it, by a hyphen */
};

struct title {
	struct catalog_index_text *text;
	const uint8_t *previous_end;  /* of the last of the words, as written */
	struct word words[WORDS_MAX]; /* with distinct stems */
	size_t count;
};

static const struct word *find_word(const struct title *title, const struct word *word)
{
	for (size_t i = 0; i < title->count; i++)
		if (title->words[i].stem_len == word->stem_len &&
		    memcmp(title->words[i].bytes, word->bytes, word->stem_len) == 0)
			return &title->words[i];
	return NULL;
}

static bool is_abbreviation(struct catalog_span written)
{
	return written.len >= 2 && written.bytes[1] >= 'A' && written.bytes[1] <= 'Z';
}

/* Numbers and short words say nothing about the subject.  Words of Chinese, Japanese and Korean
 * (from U+3000) are short only if they have one character. */
static int add_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct title *title = arg;
	struct catalog_span written = catalog_index_text_run(title->text);
	struct word *added = &title->words[title->count];
	size_t chars = 0, len = 0;

	if (form != CATALOG_INDEX_TEXT_WORD || word.len == 0 || title->count == WORDS_MAX ||
	    (word.bytes[0] >= '0' && word.bytes[0] <= '9'))
		return 0;
	for (; len < word.len && chars < STEM_CHARS; chars++)
		for (len++; len < word.len && (word.bytes[len] & 0xc0) == 0x80;)
			len++;
	if (chars <= (word.bytes[0] >= 0xe3 ? 1 : SHORT_CHARS) && !is_abbreviation(written))
		return 0;
	assert(word.len <= sizeof added->bytes);
	*added = (struct word){.len = word.len, .stem_len = len};
	memcpy(added->bytes, word.bytes, word.len);
	added->is_joined = title->count > 0 && written.bytes - title->previous_end == 1 &&
			   *title->previous_end == '-';
	if (find_word(title, added) == NULL) {
		title->previous_end = written.bytes + written.len;
		title->count++;
	}
	return 0;
}

static int read_title(struct catalog_index_text *text, const char *words, struct title *ret_title)
{
	*ret_title = (struct title){.text = text};
	return catalog_index_text_words(
		text, (struct catalog_span){(const uint8_t *)words, strlen(words)}, 0, add_word,
		ret_title);
}

/* Whether the word names a subject unambiguously, as "rainfall" does and "locations" does not. */
static bool is_subject(const struct word *word, const char *language)
{
	return catalog_topic_is_clear((struct catalog_span){word->bytes, word->len}, language);
}

static bool is_keyword(const struct word *word, const struct catalog_value *keywords)
{
	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		const struct catalog_value *list = catalog_value_at(keywords, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list); k++) {
			const char *text = catalog_value_text(catalog_value_at(list, k, NULL));
			char folded[CATALOG_FOLD_LABEL_BYTES_MAX + 1];

			if (text != NULL && catalog_fold_label(text, strlen(text), folded) &&
			    strlen(folded) == word->len &&
			    memcmp(folded, word->bytes, word->len) == 0)
				return true;
		}
	}
	return false;
}

/* keywords are those of a, and language is that of b.  "Half-hourly" is two words for the overlap,
 * but one piece of evidence.  One piece is enough only if it names a subject, is a keyword, or is
 * all that one of the titles says. */
static bool is_similar(const struct title *a, const struct catalog_value *keywords,
		       const struct title *b, const char *language)
{
	const struct word *own = NULL, *other = NULL;
	size_t shared = 0, pieces = 0;

	for (size_t i = 0; i < a->count; i++) {
		const struct word *found = find_word(b, &a->words[i]);

		if (found == NULL)
			continue;
		pieces += shared++ == 0 || own + 1 != &a->words[i] || other + 1 != found ||
			  !(a->words[i].is_joined || found->is_joined);
		own = &a->words[i];
		other = found;
	}
	if (shared == 0 || 2 * shared * 100 < (a->count + b->count) * OVERLAP_MIN_PERCENT)
		return false;
	if (pieces > 1 || (is_subject(own, language) && is_subject(other, language)))
		return true;
	return (shared == a->count || shared == b->count || is_keyword(own, keywords)) &&
	       own->len <= other->len + ENDING_BYTES && other->len <= own->len + ENDING_BYTES;
}

/* --- the list ----------------------------------------------------------------------------- */

static bool is_same_listing(const struct catalog_value *hit, const struct catalog_value *show)
{
	return strcmp(catalog_value_get_text(hit, "id"), catalog_value_get_text(show, "id")) == 0 &&
	       strcmp(catalog_value_get_text(hit, "member"),
		      catalog_value_get_text(catalog_value_get(show, "member"), "name")) == 0;
}

struct catalog_value *node_similar_find(const struct node_page *page, struct node_session *session,
					const struct catalog_value *show, const char *title,
					const struct catalog_value *copies)
{
	struct catalog_index_lender *lender = catalog_index_lender_of(page->reader.store);
	struct catalog_value *found = NULL, *list;
	struct catalog_index_text *text = NULL;
	const struct catalog_value *keywords =
		catalog_value_get(catalog_value_get(show, "listing"), "keyword");
	const struct catalog_value *hits;
	struct title own, other;
	int r;

	if (title == NULL)
		return NULL;
	if (search(page, session, title, keywords,
		   1 + catalog_value_count(copies) + NODE_SIMILAR_MAX, &found) != 0)
		return NULL;
	hits = catalog_value_get(found, "hits");
	list = catalog_value_new_list();
	r = list == NULL ? -ENOMEM : catalog_index_lender_borrow(lender, &text);
	if (r == 0)
		r = read_title(text, title, &own);
	for (size_t i = 0; r == 0 && i < catalog_value_count(hits); i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);

		if (is_same_listing(hit, show) || node_page_copies_get(copies, hit) != NULL)
			continue;
		r = read_title(text, catalog_value_get_text(hit, "title"), &other);
		if (r == 0 && catalog_value_count(list) < NODE_SIMILAR_MAX &&
		    is_similar(&own, keywords, &other, catalog_value_get_text(hit, "title_lang")))
			r = catalog_value_append(list, catalog_value_clone(hit));
	}
	catalog_index_lender_give_back(lender, text);
	catalog_value_free(found);
	if (r == 0)
		return catalog_map_of("hits", list);
	catalog_value_free(list);
	return NULL;
}
