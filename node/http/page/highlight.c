#include "node/http/page/highlight.h"

#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>

#include "catalog/search/text/detect.h"
#include "catalog/search/text/letter.h"
#include "catalog/base/utf8.h"

#define WHOLE_MAX 4      /* letters: a shorter word is marked only as a whole */
#define LONG      7      /* letters: another form of such a word may lack two, of others one */
#define ENDING    3      /* letters that it may have in their place */
#define SPACELESS 0x2e80 /* from here on scripts write no spaces: a word may begin anywhere */

/* A letter without case and accent; a Chinese character in its simplified form. */
static uint32_t fold(const UNormalizer2 *normalizer, uint32_t c)
{
	UErrorCode status = U_ZERO_ERROR;
	UChar parts[8];

	if (c < 0x80)
		return c >= 'A' && c <= 'Z' ? c + 32 : c;
	if (c >= SPACELESS && c <= UINT16_MAX)
		c = catalog_index_letter_simplify((uint16_t)c);
	if (c < SPACELESS && normalizer != NULL &&
	    unorm2_getDecomposition(normalizer, (UChar32)c, parts, 8, &status) > 0 &&
	    U_SUCCESS(status) && parts[0] < 0xd800)
		c = parts[0];
	return (uint32_t)u_foldCase((UChar32)c, U_FOLD_CASE_DEFAULT);
}

static const UNormalizer2 *open_normalizer(void)
{
	UErrorCode status = U_ZERO_ERROR;
	const UNormalizer2 *normalizer = unorm2_getNFDInstance(&status); /* ICU's own */

	return U_SUCCESS(status) ? normalizer : NULL;
}

static bool is_letter(uint32_t c)
{
	if (c < 0x80)
		return (c | 0x20) - 'a' < 26 || c - '0' < 10;
	return u_isalnum((UChar32)c) || u_charType((UChar32)c) == U_NON_SPACING_MARK;
}

/* The character at *at, which is moved on; what is no UTF-8 is a space. */
static inline uint32_t next(const char *text, size_t len, size_t *at)
{
	uint32_t c = (uint8_t)text[*at];
	int n = c < 0x80 ? 1 : catalog_utf8_next(text + *at, len - *at, &c);

	*at += n > 0 ? (size_t)n : 1;
	return n > 0 ? c : ' ';
}

static void append_words(struct node_highlight *highlight, const char *query)
{
	const UNormalizer2 *normalizer = open_normalizer();
	size_t len = strlen(query), at = 0;

	while (at < len && highlight->count < NODE_HIGHLIGHT_WORDS_MAX) {
		size_t start = at, n = 0;
		uint32_t c = next(query, len, &at);

		while (is_letter(c) && n < NODE_HIGHLIGHT_LETTERS_MAX) {
			highlight->words[highlight->count].letters[n++] = fold(normalizer, c);
			c = at < len ? next(query, len, &at) : ' ';
		}
		/* "title:" names a field, and OR and NOT are no words. */
		if (n == 0 || c == ':' || strncmp(query + start, "OR ", 3) == 0 ||
		    strncmp(query + start, "AND ", 4) == 0 ||
		    strncmp(query + start, "NOT ", 4) == 0)
			continue;
		highlight->words[highlight->count++].len = n;
	}
}

void node_highlight_read(struct node_highlight *highlight, const char *query)
{
	highlight->count = 0;
	append_words(highlight, query);
}

static bool is_small(const struct node_highlight *highlight, size_t i, const char *tag)
{
	char word[4 * NODE_HIGHLIGHT_LETTERS_MAX];
	size_t len = 0;

	for (size_t k = 0; k < highlight->words[i].len; k++)
		len += catalog_utf8_write(highlight->words[i].letters[k], word + len);
	return catalog_index_detect_is_small_in((struct catalog_span){(const uint8_t *)word, len},
						tag);
}

void node_highlight_skip(struct node_highlight *highlight, const char *query, const char *reader)
{
	const char *tag = catalog_index_detect_tag(
		(struct catalog_span){(const uint8_t *)query, strlen(query)});
	struct node_highlight others = {0};
	char two[3];

	(void)snprintf(two, sizeof two, "%s", tag != NULL ? tag : reader);
	for (size_t i = 0; i < highlight->count; i++)
		if (!is_small(highlight, i, two))
			others.words[others.count++] = highlight->words[i];
	if (others.count > 0)
		*highlight = others;
}

void node_highlight_add(struct node_highlight *highlight, const char *text, const char *tag)
{
	size_t kept = highlight->count;
	char two[3];

	(void)snprintf(two, sizeof two, "%.2s", tag); /* it fits */
	append_words(highlight, text);
	for (size_t i = kept; i < highlight->count; i++)
		if (!is_small(highlight, i, two) && !is_small(highlight, i, "en"))
			highlight->words[kept++] = highlight->words[i];
	highlight->count = kept;
}

/* How many bytes of text from at on, whose folded first letter is given, are a form of a word; 0:
 * none is. */
static size_t match(const struct node_highlight *highlight, const UNormalizer2 *normalizer,
		    const char *text, size_t len, size_t at, uint32_t first)
{
	size_t best = 0;

	for (size_t i = 0; i < highlight->count; i++) {
		const uint32_t *letters = highlight->words[i].letters;
		size_t word = highlight->words[i].len, to = at, n = 0, end = at;
		bool is_spaceless = letters[0] >= SPACELESS, is_short = word <= WHOLE_MAX;
		bool is_plural = word == WHOLE_MAX && letters[word - 1] == 's';
		size_t needed = is_spaceless || (is_short && !is_plural)
					? word
					: word - (word < LONG ? 1 : 2);
		size_t whole, more = 0;

		if (letters[0] != first)
			continue;
		while (to < len && n < word &&
		       fold(normalizer, next(text, len, &to)) == letters[n]) {
			n++;
			end = to;
		}
		if (n < needed)
			continue;
		whole = end;
		for (to = end; !is_spaceless && to < len && is_letter(next(text, len, &to)); more++)
			end = to;
		if (n < word &&
		    catalog_index_detect_is_small(
			    (struct catalog_span){(const uint8_t *)text + at, end - at}, 0))
			continue; /* "are" is no form of "ares" */
		if (n < word && more > (is_short ? 0 : ENDING))
			continue; /* "water" is no part of "watchdog", and no bed of "bedrock" */
		if (end - at > best && (!is_short || end <= whole + 1)) /* "map" and "maps" */
			best = end - at;
	}
	return best;
}

/* Find the next word from *start on.  Returns its length, or 0 if there is none. */
static size_t find(const struct node_highlight *highlight, const char *text, size_t len,
		   size_t *start)
{
	const UNormalizer2 *normalizer = highlight->count > 0 ? open_normalizer() : NULL;
	size_t at = *start, found = 0;
	bool was_letter = at > 0;

	while (highlight->count > 0 && at < len && found == 0) {
		bool is_in_word;
		uint32_t c;

		*start = at;
		c = next(text, len, &at);
		is_in_word = is_letter(c);
		if (is_in_word && (!was_letter || c >= SPACELESS))
			found = match(highlight, normalizer, text, len, *start,
				      fold(normalizer, c));
		was_letter = is_in_word;
	}
	return found;
}

bool node_highlight_is_in(const struct node_highlight *highlight, const char *text)
{
	size_t start = 0;

	return find(highlight, text, strlen(text), &start) > 0;
}

void node_highlight_write(struct node_html *html, const struct node_highlight *highlight,
			  const char *text)
{
	size_t len = strlen(text), start = 0, written = 0, found;

	while ((found = find(highlight, text, len, &start)) > 0) {
		node_html_text_n(html, text + written, start - written);
		node_html_raw(html, "<mark>");
		node_html_text_n(html, text + start, found);
		node_html_raw(html, "</mark>");
		start = written = start + found;
	}
	node_html_text_n(html, text + written, len - written);
}
