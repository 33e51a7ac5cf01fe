#include "node/http/page/say.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/date.h"

/* Around a text within a sentence that has no markup: FIRST STRONG ISOLATE, POP DIRECTIONAL
 * ISOLATE. */
#define ISOLATE "\342\201\250"
#define POP     "\342\201\251"

enum form { WITH_MARKS, PLAIN };

static const struct node_say_place *find(const struct node_say_place *places, const char *name,
					 size_t len)
{
	for (; places != NULL && places->kind != NODE_SAY_IS_END; places++)
		if (strlen(places->name) == len && memcmp(places->name, name, len) == 0)
			return places;
	return NULL;
}

/* --- values ------------------------------------------------------------------------------- */

/* A value as text. */
static int value_of(struct node_page *page, const struct node_say_place *place,
		    struct catalog_buffer *text)
{
	struct node_locale *locale = &page->locale;

	switch (place->kind) {
	case NODE_SAY_IS_NUMBER: return node_locale_number(locale, place->number, text);
	case NODE_SAY_IS_BYTES: return node_locale_bytes(locale, place->number, text);
	case NODE_SAY_IS_DATE: return node_locale_date(locale, place->text, false, text);
	case NODE_SAY_IS_MOMENT: return node_locale_date(locale, place->text, true, text);
	case NODE_SAY_IS_AGO: return node_locale_ago(locale, place->text, page->now_s, text);
	case NODE_SAY_IS_TEXT: return catalog_buffer_append(text, place->text, strlen(place->text));
	case NODE_SAY_IS_END:
	case NODE_SAY_IS_LINK:
	case NODE_SAY_IS_TARGET:
	case NODE_SAY_IS_MARK: break;
	}
	return 0;
}

static void write_value(struct node_page *page, const struct node_say_place *place)
{
	bool is_time = place->kind == NODE_SAY_IS_DATE || place->kind == NODE_SAY_IS_MOMENT ||
		       place->kind == NODE_SAY_IS_AGO;
	char whole[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_buffer text = {0};
	int r = value_of(page, place, &text);

	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	if (r == 0 && is_time) {
		catalog_date_whole(place->text, whole); /* HTML has three places for the rest */
		node_html_raw(&page->html, "<time datetime=\"");
		node_html_text(&page->html, whole);
		node_html_raw(&page->html, "\">");
	} else if (place->kind == NODE_SAY_IS_TEXT) {
		node_html_raw(&page->html, "<bdi>");
	}
	if (r == 0)
		node_html_text(&page->html, (const char *)text.bytes);
	node_html_raw(&page->html, is_time                           ? "</time>"
				   : place->kind == NODE_SAY_IS_TEXT ? "</bdi>"
								     : "");
	catalog_buffer_close(&text);
}

static void write_mark(struct node_page *page, const struct node_say_place *place, bool is_end)
{
	bool is_mark = place->kind == NODE_SAY_IS_MARK;

	node_html_raw(&page->html, is_end ? "</" : "<");
	node_html_raw(&page->html, is_mark ? place->text : "a");
	if (place->kind == NODE_SAY_IS_LINK && !is_end)
		node_page_href(page, place->text);
	if (place->kind == NODE_SAY_IS_TARGET && !is_end) {
		node_html_raw(&page->html, " href=\"");
		node_html_text(&page->html, place->text);
		node_html_raw(&page->html, "\"");
	}
	node_html_raw(&page->html, ">");
}

/* --- sentences ---------------------------------------------------------------------------- */

/* A piece of a sentence: text, a value's place, or the beginning or end of what is marked. */
struct piece {
	const char *text;
	size_t len;
	const struct node_say_place *place; /* NULL: text */
	bool is_end;
};

/* Take the next piece off *sentence; false at the end. */
static bool next_piece(const char **sentence, const struct node_say_place *places,
		       struct piece *ret_piece)
{
	const char *at = *sentence;
	size_t len = strcspn(at, "{<");
	char close = at[0] == '{' ? '}' : '>';

	*ret_piece = (struct piece){.text = at, .len = len};
	if (at[0] == '\0')
		return false;
	if (len == 0) {
		bool is_end = at[0] == '<' && at[1] == '/';
		const char *name = at + 1 + is_end, *end = strchr(name, close);

		if (end != NULL)
			ret_piece->place = find(places, name, (size_t)(end - name));
		ret_piece->is_end = is_end;
		/* What is no place is text, as far as the next. */
		len = ret_piece->place != NULL ? (size_t)(end - at) + 1 : 1 + strcspn(at + 1, "{<");
		ret_piece->len = len;
	}
	*sentence = at + len;
	return true;
}

static void write_sentence(struct node_page *page, const char *sentence,
			   const struct node_say_place *places)
{
	struct piece piece;

	while (next_piece(&sentence, places, &piece)) {
		if (piece.place == NULL)
			node_html_text_n(&page->html, piece.text, piece.len);
		else if (piece.place->kind >= NODE_SAY_IS_LINK)
			write_mark(page, piece.place, piece.is_end);
		else
			write_value(page, piece.place);
	}
}

int node_say_plain(struct node_page *page, const char *english, const struct node_say_place *places,
		   struct catalog_buffer *text)
{
	const char *sentence = node_words_text(page->words, english);
	struct piece piece;
	int r = 0;

	while (r == 0 && next_piece(&sentence, places, &piece)) {
		bool is_isolated = piece.place != NULL && piece.place->kind == NODE_SAY_IS_TEXT;

		if (piece.place == NULL)
			r = catalog_buffer_append(text, piece.text, piece.len);
		if (r == 0 && is_isolated)
			r = catalog_buffer_append(text, ISOLATE, sizeof ISOLATE - 1);
		if (r == 0 && piece.place != NULL)
			r = value_of(page, piece.place, text);
		if (r == 0 && is_isolated)
			r = catalog_buffer_append(text, POP, sizeof POP - 1);
	}
	return r;
}

void node_say_with(struct node_page *page, const char *english, const struct node_say_place *places)
{
	write_sentence(page, node_words_text(page->words, english), places);
}

void node_say_count_with(struct node_page *page, const char *one, const char *many, int64_t count,
			 const struct node_say_place *places)
{
	struct node_say_place all[8] = {NODE_SAY_NUMBER("count", count)};

	for (size_t i = 1; i < 7 && places != NULL && places->kind != NODE_SAY_IS_END; i++)
		all[i] = *places++;
	write_sentence(page, node_words_plural(page->words, one, many, count), all);
}

void node_say_words(struct node_page *page, const char *english)
{
	node_say_with(page, english, NULL);
}

void node_say_count(struct node_page *page, const char *one, const char *many, int64_t count)
{
	node_say_count_with(page, one, many, count, NULL);
}

void node_say_attribute_with(struct node_page *page, const char *attribute, const char *english,
			     const struct node_say_place *places)
{
	struct catalog_buffer text = {0};
	int r = node_say_plain(page, english, places, &text);

	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	node_html_raw(&page->html, " ");
	node_html_raw(&page->html, attribute);
	node_html_raw(&page->html, "=\"");
	if (r == 0)
		node_html_text(&page->html, (const char *)text.bytes);
	node_html_raw(&page->html, "\"");
	catalog_buffer_close(&text);
}

void node_say_attribute(struct node_page *page, const char *attribute, const char *english)
{
	node_say_attribute_with(page, attribute, english, NULL);
}
