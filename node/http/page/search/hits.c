#include "node/http/page/search/hits.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/search/index/query.h"
#include "catalog/search/mention/place.h"
#include "catalog/search/text/detect.h"
#include "node/http/page/search/copies.h"
#include "node/http/page/brand.h"
#include "node/http/page/fee.h"
#include "node/http/page/language.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"

#define PLACES_MAX  3    /* countries that a row names */
#define FORMATS_MAX 2    /* likewise */
#define SNIPPET_MAX 1000 /* bytes: 200 characters are fewer */

static struct node_view *add_title(struct node_page *page, struct node_view *list,
				   const struct catalog_value *hit, const char *lang)
{
	const char *title = catalog_value_get_text(hit, "title");
	const char *tag = catalog_value_get_text(hit, "title_lang");
	const struct catalog_value *translation = catalog_value_get(hit, "title_translation");
	struct node_view *view = node_view_map(list, NULL);

	if (translation != NULL) {
		node_page_original(view, "original_title", title, tag,
				   catalog_value_get_text(translation, "from"));
		title = catalog_value_get_text(translation, "text");
		lang = catalog_value_get_text(translation, "lang");
	}
	node_view_copy(view, hit, "member id fee");
	node_fee_add(page, view, catalog_value_get_text(hit, "fee"),
		     catalog_value_get_text(hit, "member"));
	node_page_terminator(view, CATALOG_ADDRESS_PAGE, catalog_value_get_text(hit, "id"));
	node_view_text(view, "title", title[0] != '\0' ? title : catalog_value_get_text(hit, "id"));
	node_language_mark(page, view, lang);
	node_brand_add_other_title(
		page,
		node_names_add_member(page, view, "signer", catalog_value_get_text(hit, "member")),
		catalog_value_get_text(hit, "member"));
	node_terms_add_use(page, view, catalog_value_get(hit, "use"));
	return view;
}

/* Copy text without the signs of Markdown that a few words of it are full of: "[the
 * report](https://...)" is the report. */
static void strip(const char *text, char ret_words[SNIPPET_MAX])
{
	size_t len = 0;

	while (*text != '\0' && len + 1 < SNIPPET_MAX) {
		if (text[0] == ']' && text[1] == '(') {
			text += strcspn(text, ")");
			text += *text == ')';
		} else if (text[0] == '*' && text[1] == '*') {
			text += 2;
		} else if (*text == '#' && strspn(text, "#") > 1) { /* of a heading */
			text += strspn(text, "# ");
		} else if (*text == '[' && strstr(text, "](") != NULL) {
			text++;
		} else {
			ret_words[len++] = *text++;
		}
	}
	ret_words[len] = '\0';
}

static void add_snippet(const struct node_page *page, struct node_view *view,
			const struct catalog_value *hit, const char *context)
{
	const char *snippet = catalog_value_get_text(hit, "snippet");
	const struct catalog_value *translation = catalog_value_get(hit, "snippet_translation");
	const char *tag = translation != NULL ? catalog_value_get_text(translation, "lang")
					      : catalog_value_get_text(hit, "snippet_lang");
	char words[SNIPPET_MAX];

	if (translation == NULL &&
	    (snippet[0] == '\0' || strcmp(snippet, catalog_value_get_text(hit, "title")) == 0))
		return;
	strip(translation != NULL ? catalog_value_get_text(translation, "text") : snippet, words);
	node_view_flag(view, "machine_snippet", translation != NULL);
	view = node_view_map(view, "snippet");
	node_view_text(view, "text", words);
	node_language_mark(page, view, node_language_of_text(words, tag, context));
}

static void add_column(const struct node_page *page, struct node_view *view,
		       const struct catalog_value *column, const char *context)
{
	const char *text = catalog_value_get_text(column, "description");

	view = node_view_map(view, "column");
	node_view_copy(view, column, "name table description");
	node_language_mark(page, view, node_language_of_text(text, NULL, context));
}

/* The answer to a question about use, and its reason. */
static void add_usage(struct node_view *view, const struct catalog_value *hit)
{
	const char *answer = catalog_value_get_text(hit, "usage");

	if (answer[0] == '\0')
		return;
	view = node_view_map(view, "usage");
	node_view_text(view, "answer",
		       strcmp(answer, "yes") == 0 || strcmp(answer, "no") == 0 ? answer
									       : "unknown");
	node_terms_add_reason(view, catalog_value_get(hit, "usage_because"));
}

/* The language in which a hit has the translated words: that of its title, or else its description,
 * unless it is the query's own.  "" if it is unknown. */
static const char *language_of(const struct catalog_value *hit)
{
	static const char *const keys[][2] = {{"title_lang", "title"}, {"snippet_lang", "snippet"}};

	for (size_t i = 0; i < 2 && catalog_value_get(hit, "by_translation") != NULL; i++) {
		const char *tag = catalog_value_get_text(hit, keys[i][0]);
		const char *text = catalog_value_get_text(hit, keys[i][1]);

		if (strcmp(tag, "und") == 0)
			tag = catalog_index_detect_tag(
				(struct catalog_span){(const uint8_t *)text, strlen(text)});
		if (tag != NULL && tag[0] != '\0' &&
		    strncmp(tag, catalog_value_get_text(hit, "query_lang"), 2) != 0)
			return tag;
	}
	return "";
}

/* Add "maker" if the publisher is not the member itself. */
static void add_maker(struct node_view *view, const struct catalog_value *hit)
{
	const char *name = catalog_value_get_text(hit, "publisher");
	const char *value = catalog_value_get_text(hit, "publisher_value");

	if (name[0] == '\0')
		return;
	view = node_view_map(view, "maker");
	node_view_text(view, "name", name);
	node_view_text(view, "value", value);
	node_page_lang(view, catalog_value_get_text(hit, "publisher_lang"));
}

/* Add "places", as in "Bonn, Germany".  A locality may already include its country.  If the query
 * has a place, a row without one must not seem to be about it. */
static void add_places(struct node_page *page, struct node_view *view,
		       const struct catalog_value *hit, bool asks_place)
{
	const struct catalog_value *codes = catalog_value_get(hit, "place");
	const struct catalog_value *regions = catalog_value_get(hit, "regions");
	const char *locality = catalog_value_get_text(hit, "locality");
	struct node_view *list = node_view_list(view, "places");
	size_t count = catalog_value_count(codes);

	if (locality[0] != '\0')
		node_view_text(list, NULL, locality);
	for (size_t i = 0; i < count && i < PLACES_MAX; i++) {
		char room[NODE_LOCALE_NAME_BYTES];
		const char *name = node_names_of(
			page, "place", catalog_value_text(catalog_value_at(codes, i, NULL)), room);
		const char *last = strrchr(locality, ',');

		if (last == NULL ? strcmp(locality, name) != 0 : strstr(last, name) == NULL)
			node_view_text(list, NULL, name);
	}
	for (size_t i = 0; i < catalog_value_count(regions); i++) {
		const char *code = catalog_value_text(catalog_value_at(regions, i, NULL));
		const char *name = catalog_place_name(catalog_place_find(code), page->locale.tag);

		if (strcmp(name, locality) != 0 && count++ < PLACES_MAX)
			node_view_text(list, NULL, name);
	}
	if (asks_place && count == 0 && locality[0] == '\0') {
		const char *stated = catalog_value_get_text(hit, "place_name");

		if (stated[0] != '\0')
			node_view_text(list, NULL, stated);
		node_view_flag(view, "place_unstated", stated[0] == '\0');
	}
	node_view_count(view, "more_places", (int64_t)count - PLACES_MAX);
	node_view_copy(view, hit, "place_estimated");
}

static void add_formats(struct node_page *page, struct node_view *view,
			const struct catalog_value *hit)
{
	const struct catalog_value *formats = catalog_value_get(hit, "formats");
	struct node_view *list = node_view_list(view, "formats");

	for (size_t i = 0; i < catalog_value_count(formats) && i < FORMATS_MAX; i++)
		node_names_add(page, list, NULL, "format",
			       catalog_value_text(catalog_value_at(formats, i, NULL)));
	node_view_count(view, "more_formats", (int64_t)catalog_value_count(formats) - FORMATS_MAX);
}

static void add_period(struct node_view *view, const struct catalog_value *hit)
{
	int from = (int)catalog_value_get_int(hit, "from", 0);
	int to = (int)catalog_value_get_int(hit, "to", 0);

	if (from == 0 && to == 0)
		return;
	view = node_view_map(view, "period");
	node_view_print(view, "start", "%.0d", from); /* 0 becomes "" */
	node_view_print(view, "end", "%.0d", to);
	node_view_flag(view, "single", from == to);
	node_view_copy(view, hit, "period_estimated");
}

/* Whether the row shows a title in the reader's language that has a word of the search. */
static bool has_telling_title(const struct node_page *page, const struct catalog_value *hit)
{
	const struct catalog_value *translation = catalog_value_get(hit, "title_translation");
	const char *tag = translation != NULL ? catalog_value_get_text(translation, "lang")
					      : catalog_value_get_text(hit, "title_lang");
	const char *title = translation != NULL ? catalog_value_get_text(translation, "text")
						: catalog_value_get_text(hit, "title");

	return strncmp(tag, page->texts[0] != '\0' ? page->texts : "en", 2) == 0 &&
	       node_highlight_is_in(&page->translations, title);
}

/* Whether the title or the opening of the description has all the words of a translation. */
static bool has_translation(const struct catalog_value *hit, const char *text, const char *tag)
{
	CATALOG_SCRATCH struct node_highlight all, one;
	bool has = true;

	all.count = 0;
	one.count = 1;
	node_highlight_add(&all, text, tag);
	for (size_t i = 0; has && i < all.count; i++) {
		one.words[0] = all.words[i];
		has = node_highlight_is_in(&one, catalog_value_get_text(hit, "title")) ||
		      node_highlight_is_in(&one, catalog_value_get_text(hit, "opening"));
	}
	return has && all.count > 0;
}

/* Whether a row may quote the words that it has only by translation.  The index also accepts
 * "räumlichen" for "Lichen", so the listing must visibly have a translation into its language. */
static bool is_confirmed(const struct catalog_value *hit, const struct catalog_value *searched,
			 const char *tag)
{
	CATALOG_SCRATCH struct node_highlight translated;

	node_highlight_read(&translated, catalog_value_get_text(hit, "by_translation"));
	for (size_t i = 0; translated.count > 0 && i < catalog_value_count(searched); i++) {
		const struct catalog_value *one = catalog_value_at(searched, i, NULL);
		const struct catalog_value *meant = catalog_value_get(one, "translations");

		if (strncmp(tag, catalog_value_get_text(one, "language"), 2) != 0)
			continue;
		for (size_t k = 0; k < catalog_value_count(meant); k++)
			if (has_translation(
				    hit, catalog_value_text(catalog_value_at(meant, k, NULL)), tag))
				return true;
	}
	return translated.count == 0;
}

/* Add the note beside the title. */
static void add_reason(struct node_page *page, struct node_view *view,
		       const struct catalog_value *hit, const struct catalog_value *searched)
{
	const char *language = language_of(hit);
	bool is_partial = catalog_value_get(hit, "missing") != NULL;
	const char *words = catalog_value_get_text(hit, is_partial ? "by_translation" : "matched");
	const char *own =
		language[0] != '\0' ? language : catalog_value_get_text(hit, "query_lang");
	const char *reason = "";
	char tag[NODE_WORDS_TAG_BYTES];

	if ((is_partial ? language[0] != '\0' : catalog_value_get_bool(hit, "translated")) &&
	    !has_telling_title(page, hit) && is_confirmed(hit, searched, own))
		reason = "translation";
	if (catalog_value_get(hit, "keyword") != NULL && catalog_value_get(hit, "column") == NULL) {
		words = catalog_value_get_text(hit, "keyword");
		reason = "keyword";
	}
	if (words[0] == '\0')
		reason = "";
	if (catalog_value_get_bool(hit, "undated"))
		reason = "undated";
	node_view_text(view, "reason", reason);
	node_view_text(view, "words", words);
	(void)snprintf(tag, sizeof tag, "%.*s", (int)strcspn(language, "-"), language); /* fits */
	node_names_add(page, view, "language", "language", tag);
}

static void add_hit(struct node_page *page, struct node_view *list, const struct catalog_value *hit,
		    const struct catalog_value *found, bool is_nested)
{
	const char *lang = node_language_of_hit(hit, catalog_value_get(found, "hits"));
	const char *detected = catalog_value_get_text(hit, "detected_lang");
	const char *context = detected[0] != '\0' ? detected : lang;
	struct node_view *view = add_title(page, list, hit, lang);
	const struct catalog_value *column = catalog_value_get(hit, "column");

	node_page_reference(view, catalog_value_get_text(hit, "member"),
			    catalog_value_get_text(hit, "id"));
	add_maker(view, hit);
	add_places(page, view, hit,
		   catalog_values_find(catalog_value_get(found, "understood"), "kind", "place") !=
			   NULL);
	add_period(view, hit);
	add_reason(page, view, hit, catalog_value_get(found, "searched"));
	add_usage(view, hit);
	add_formats(page, view, hit);
	if (column != NULL)
		add_column(page, view, column, context);
	else
		add_snippet(page, view, hit, context);
	node_view_time(view, "date", NODE_VIEW_SHORT_DATE, catalog_value_get_text(hit, "modified"));
	node_view_copy(view, hit, "explanation translated");
	node_view_flag(view, "nested", is_nested);
	node_page_copies_add(page, view, catalog_value_get(hit, "copies"),
			     catalog_value_get(found, "hits"));
	node_page_copies_add_group(page, view, hit);
}

void node_hits_add(struct node_page *page, struct node_view *view,
		   const struct catalog_value *found)
{
	const struct catalog_value *hits = catalog_value_get(found, "hits");
	struct node_view *list = node_view_list(view, "hits");
	bool folded[NODE_SEARCH_HITS_MAX], is_nested = view != page->view || page->search == NULL;

	node_page_copies_fold(page, hits, folded);
	for (size_t i = 0; i < catalog_value_count(hits); i++)
		if (!folded[i])
			add_hit(page, list, catalog_value_at(hits, i, NULL), found, is_nested);
	node_view_flag(view, "is_results", true);
}

void node_hits_add_titles(struct node_page *page, struct node_view *view,
			  const struct catalog_value *hits, size_t max_count)
{
	struct node_view *list = node_view_list(view, "hits");

	for (size_t i = 0; i < catalog_value_count(hits) && i < max_count; i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);

		add_maker(add_title(page, list, hit, node_language_of_hit(hit, hits)), hit);
	}
}
