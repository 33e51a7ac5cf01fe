#include "catalog/model/mention.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/uscript.h>

#include "catalog/base/casefold.h"
#include "catalog/base/html_reference.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/model/shown.h"

#define PLAIN_BYTES  2048 /* a longer text is compared as it is typed */
#define LONG_DIGITS  10
#define MARKUP_SIGNS "&<*`"

enum word_class { NO_WORD, LETTER, DIGIT };

struct search {
	const char *lower; /* NULL matches every text */
	const char *replacement;
	catalog_mention_visit *visit;
	void *arg;
	int error;
};

static enum word_class class_at(const char *at)
{
	UErrorCode error = U_ZERO_ERROR;
	uint32_t character;
	UScriptCode script;

	if (catalog_utf8_next(at, strnlen(at, 4), &character) <= 0)
		return NO_WORD;
	if (u_isdigit((UChar32)character))
		return DIGIT;
	/* Korean has spaces, but attaches particles to names. */
	script = uscript_getScript((UChar32)character, &error);
	if (uscript_breaksBetweenLetters(script) || script == USCRIPT_HANGUL)
		return NO_WORD;
	return (U_GET_GC_MASK((UChar32)character) & (U_GC_L_MASK | U_GC_M_MASK)) != 0 ? LETTER
										      : NO_WORD;
}

bool catalog_mention_is_boundary(const char *text, const char *at)
{
	const char *before = at;

	while (before > text && (*--before & 0xc0) == 0x80)
		continue;
	return at == text || class_at(at) == NO_WORD || class_at(at) != class_at(before);
}

bool catalog_mention_counts(const char *text, const char *at, size_t len, size_t wanted_len)
{
	return wanted_len >= CATALOG_MENTION_SHORT_BYTES ||
	       (catalog_mention_is_boundary(text, at) &&
		catalog_mention_is_boundary(text, at + len));
}

static const char *next_words(const char *text, const char *from, const char *words,
			      size_t *ret_len)
{
	char room[PLAIN_BYTES];
	bool is_plain = catalog_casefold_write_as(words, true, room, sizeof room) >
			2; /* "Lê" is not "le" */
	const char *plain = is_plain ? room : words;
	size_t len = strlen(plain), typed_len = strlen(words), exact_len;

	for (; (from = catalog_casefold_find_words(from, plain, is_plain, ret_len)) != NULL; from++)
		if (((len >= CATALOG_MENTION_SHORT_BYTES || len == typed_len || len == *ret_len) &&
		     catalog_mention_counts(text, from, *ret_len, len)) ||
		    (catalog_mention_counts(text, from, *ret_len, typed_len) &&
		     catalog_casefold_find_words(from, words, false, &exact_len) == from))
			break;
	return from;
}

size_t catalog_mention_join(const char *lower, char ret_joined[CATALOG_MENTION_JOINED_BYTES])
{
	size_t len = 0;

	(void)catalog_casefold_write_as(lower, true, ret_joined,
					CATALOG_MENTION_JOINED_BYTES); /* "" if it is too long */
	for (const char *at = ret_joined; *at != '\0';) {
		size_t separator = catalog_casefold_separator(at);

		if (separator == 0)
			ret_joined[len++] = *at++;
		at += separator;
	}
	ret_joined[len] = '\0';
	return len >= CATALOG_MENTION_SHORT_BYTES ? len : 0;
}

bool catalog_mention_is_long_number(const char *joined, size_t len)
{
	return len >= LONG_DIGITS && strspn(joined, "0123456789") >= len;
}

/* The first match of the words or of the joined form.  The words match only where the joined form
 * occurs too, so a text without any match is read once. */
static const char *next_match(const char *text, const char *from, const char *lower,
			      size_t *ret_len)
{
	char words[PLAIN_BYTES], joined[CATALOG_MENTION_JOINED_BYTES];
	size_t size = strlen(lower) + 1, joined_len = catalog_mention_join(lower, joined), len = 0;
	const char *at = NULL, *first;

	if (size > sizeof words)
		return next_words(text, from, lower, ret_len);
	if (joined_len > 0 && (at = catalog_casefold_find_joined(from, joined, &len)) == NULL)
		return NULL;
	while (at != NULL && !catalog_mention_is_long_number(joined, joined_len) &&
	       !(catalog_mention_is_boundary(text, at) &&
		 catalog_mention_is_boundary(text, at + len)))
		at = catalog_casefold_find_joined(at + 1, joined, &len);
	(void)catalog_casefold_words(memcpy(words, lower, size)); /* the length is not needed */
	first = next_words(text, from, words, ret_len);
	if (at == NULL || (first != NULL && first <= at))
		return first;
	*ret_len = len;
	return at;
}

const char *catalog_mention_next(const char *text, const char *from, const char *lower,
				 size_t *ret_len)
{
	size_t start = strspn(lower, CATALOG_CASEFOLD_GAP), end = strlen(lower);
	const char *at = next_match(text, from, lower, ret_len);

	if (at == NULL)
		return NULL;
	/* Include the typed signs at both ends, as in "+49 30" and "Ltd.", if the text has them. */
	for (; start > 0 && at > from && at[-1] == lower[start - 1]; start--, at--)
		++*ret_len;
	while (strchr(CATALOG_CASEFOLD_GAP, lower[end - 1]) != NULL)
		end--;
	for (; lower[end] != '\0' && at[*ret_len] == lower[end]; end++)
		++*ret_len;
	return at;
}

static bool has_free_keys(const char *key)
{
	return key != NULL && (strcmp(key, "extra") == 0 || strcmp(key, "original") == 0);
}

/* Decode the percent-encoded characters of a text in place.  Escapes that are not UTF-8 stay. */
static void decode_percent(char *text)
{
	for (const char *at = text; *at != '\0';) {
		char bytes[4];
		uint32_t character;
		size_t len = catalog_url_character(at, bytes, &character);

		if (len > 0 && character >= ' ') {
			memcpy(text, bytes, len);
			text += len;
			at += 3 * len;
		} else {
			*text++ = *at++;
		}
	}
	*text = '\0';
}

/* The length of the HTML tag or Markdown emphasis at the start of a text, or 0. */
static size_t markup_length(const char *at)
{
	size_t len;

	if (at[0] != '<' || !isalpha((unsigned char)at[1 + (at[1] == '/')]))
		return strspn(at, "*`");
	len = 1 + strcspn(at + 1, "<>");
	return at[len] == '>' ? len + 1 : 0;
}

/* Reduce a text in place to what a reader sees: "<b>Zo&euml;</b> *Lee*" becomes "Zoë Lee". */
static void decode_markup(char *text)
{
	const char *start = text;

	for (const char *at = text; *at != '\0';) {
		char bytes[4] = {*at};
		size_t count = 1, len = markup_length(at);

		if (len > 0) { /* as in "Ann<br>Lee", markup separates words */
			bytes[0] = ' ';
			count = text > start && !isspace((unsigned char)text[-1]) &&
				class_at(at + len) != NO_WORD;
		} else if (*at == '&') {
			len = catalog_html_reference_read(at, strnlen(at, 16), bytes, &count);
		}
		memcpy(text, bytes, count);
		text += count;
		at += len > 0 ? len : 1;
	}
	*text = '\0';
}

static bool check_verbatim(const struct search *search, const char *property, const char *text)
{
	if (search->lower != NULL &&
	    catalog_mention_next(text, text, search->lower, &(size_t){0}) == NULL)
		return false;
	if (search->visit != NULL)
		search->visit(search->arg, property, text);
	return true;
}

static bool check_decoded(struct search *search, const char *property, const char *text,
			  const char *signs, void decode(char *))
{
	char *decoded;
	bool is_found;

	if (strpbrk(text, signs) == NULL)
		return false;
	decoded = strdup(text);
	if (decoded == NULL) {
		search->error = -ENOMEM;
		return true;
	}
	decode(decoded);
	is_found = strcmp(decoded, text) != 0 && check_verbatim(search, property, decoded);
	free(decoded);
	return is_found;
}

/* The two decodings are applied separately, because a tag can contain a percent-encoded link. */
static bool check(struct search *search, const char *property, const char *text)
{
	bool is_found = text != NULL && check_verbatim(search, property, text);

	if (text != NULL && (!is_found || search->lower == NULL))
		is_found |= check_decoded(search, property, text, "%", decode_percent);
	if (text != NULL && (!is_found || search->lower == NULL))
		is_found |= check_decoded(search, property, text, MARKUP_SIGNS, decode_markup);
	return is_found;
}

static size_t walk(struct search *search, const char *property, const struct catalog_value *value,
		   bool reads_keys)
{
	size_t count = check(search, property, catalog_value_text(value));
	char digits[24];

	if (catalog_value_type(value) == CATALOG_VALUE_INT) {
		(void)snprintf(digits, sizeof digits, "%" PRId64, catalog_value_int(value));
		return check(search, property, digits);
	}
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		count += reads_keys && check(search, property, key);
		count += walk(search, property != NULL ? property : key, child,
			      reads_keys || has_free_keys(key));
	}
	return count;
}

size_t catalog_mention_each(const struct catalog_value *listing, const char *lower,
			    catalog_mention_visit *visit, void *arg)
{
	return walk(&(struct search){.lower = lower, .visit = visit, .arg = arg}, NULL, listing,
		    false);
}

void catalog_mention_texts(const char *property, const struct catalog_value *value,
			   catalog_mention_visit *visit, void *arg)
{
	(void)walk(&(struct search){.visit = visit, .arg = arg}, property, value,
		   has_free_keys(property));
}

void catalog_mention_text(const char *text, catalog_mention_visit *visit, void *arg)
{
	(void)check(&(struct search){.visit = visit, .arg = arg}, NULL, text);
}

static bool is_in_link(char byte)
{
	return byte > ' ' && byte < 0x7f && strchr("\"<>(),;", byte) == NULL;
}

/* Extend a mention to the URL or email address that contains it, if there is one and the
 * replacement cannot be meant for it.  from is the earliest start.  Returns whether it did. */
static bool extend_to_link(const struct search *search, const char *from, const char **at,
			   size_t *len)
{
	const char *start = *at, *end = *at + *len;

	if (memchr(start, ' ', *len) != NULL ||
	    (search->replacement[0] != '\0' && strchr(search->lower, ' ') == NULL))
		return false;
	while (start > from && is_in_link(start[-1]))
		start--;
	while (is_in_link(*end) && (strchr(".:!?", *end) == NULL || is_in_link(end[1])))
		end++;
	if (memchr(start, '@', (size_t)(end - start)) == NULL &&
	    memmem(start, (size_t)(end - start), "://", 3) == NULL)
		return false;
	*at = start;
	*len = (size_t)(end - start);
	return true;
}

/* Whether a whole value is a URL, a path or an email address.  A Chinese sentence has no spaces
 * either, and may have a slash. */
static bool is_link(const char *text)
{
	const char *sign = strpbrk(text, "/@");

	while (sign != NULL && text < sign && is_in_link(*text))
		text++;
	return text == sign && strchr(text, ' ') == NULL;
}

/* Remove the words that still have the text, which are links that encode it. */
static void remove_words(struct search *search, char *text)
{
	char *end = text;

	for (char separator = ' '; separator != '\0';) {
		size_t len = strcspn(text, " \n");

		separator = text[len];
		text[len] = '\0';
		if (!check(search, NULL, text)) {
			memmove(end, text, len);
			end += len;
		}
		*end++ = separator;
		text += len + 1;
	}
}

/* Append a text and its NUL, with the mentions replaced that need no decoding. */
static int append_replaced(const struct search *search, const char *whole,
			   struct catalog_buffer *out)
{
	const char *text = whole, *at;
	size_t len;
	int r = 0;

	for (; r == 0 && (at = catalog_mention_next(whole, text, search->lower, &len)) != NULL;
	     text = at + len) {
		const char *replacement =
			extend_to_link(search, text, &at, &len) ? "" : search->replacement;

		r = catalog_buffer_print(out, "%.*s%s", (int)(at - text), text, replacement);
	}
	return r == 0 ? catalog_buffer_append(out, text, strlen(text) + 1) : r;
}

/* This and replace() return NULL if nothing remains. */
static struct catalog_value *replace_text(struct search *search, const char *text)
{
	struct catalog_buffer out = {0};
	struct catalog_value *value = NULL;
	size_t len;
	int r;

	if (text == NULL || (search->replacement[0] == '\0' && is_link(text)))
		return NULL;
	r = append_replaced(search, text, &out);
	if (r == 0 && check_decoded(search, NULL, (char *)out.bytes, MARKUP_SIGNS, decode_markup)) {
		struct catalog_buffer marked = out;

		out = (struct catalog_buffer){0};
		decode_markup((char *)marked.bytes);
		r = append_replaced(search, (char *)marked.bytes, &out);
		catalog_buffer_close(&marked);
	}
	if (r == 0) {
		remove_words(search, (char *)out.bytes);
		text = (const char *)out.bytes + strspn((const char *)out.bytes, " \n");
		for (len = strlen(text); len > 0 && strchr(" \n", text[len - 1]) != NULL;)
			len--;
		if (len > 0 && !check(search, NULL, text)) /* the rest may form the text again */
			value = catalog_map_check(&r, catalog_value_new_string_n(text, len));
	}
	catalog_buffer_close(&out);
	search->error = r != 0 ? r : search->error;
	return value;
}

static struct catalog_value *replace(struct search *search, const struct catalog_value *value,
				     bool reads_keys)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;

	if (walk(search, "", value, reads_keys) == 0)
		return catalog_map_check(&search->error, catalog_value_clone(value));
	if (catalog_value_count(value) == 0)
		return replace_text(search, catalog_value_text(value));
	copy = catalog_map_check(&search->error,
				 is_map ? catalog_value_new_map() : catalog_value_new_list());
	for (size_t i = 0; copy != NULL && i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *old = catalog_value_at(value, i, &key);
		struct catalog_value *child =
			reads_keys && check(search, NULL, key)
				? NULL
				: replace(search, old, reads_keys || has_free_keys(key));

		if (child != NULL && is_map)
			catalog_map_put(&search->error, copy, key, child);
		else if (child != NULL)
			catalog_map_push(&search->error, copy, child);
	}
	if (catalog_value_count(copy) == 0)
		catalog_map_drop(&copy);
	return copy;
}

/* Move a shown column to its heading without the text, and add that to a list.  A heading that
 * another member of "extra" has gets a number. */
static void replace_heading(struct search *search, struct catalog_value *extra, const char *old,
			    struct catalog_value *headings)
{
	struct catalog_value *rest = replace_text(search, old);
	struct catalog_buffer name = {0};

	for (size_t number = 1; rest != NULL && search->error == 0; number++) {
		name.len = 0;
		search->error =
			catalog_buffer_print(&name, "%s%s%.0zu%c", catalog_value_text(rest),
					     number > 1 ? " " : "", number > 1 ? number : 0, '\0');
		if (search->error != 0 || catalog_value_get(extra, (char *)name.bytes) != NULL)
			continue;
		catalog_map_put(&search->error, extra, (char *)name.bytes,
				catalog_value_take(extra, old));
		catalog_map_push(&search->error, headings,
				 catalog_value_new_string((char *)name.bytes));
		break;
	}
	catalog_buffer_close(&name);
	catalog_value_free(rest);
}

/* A copy of a listing whose shown headings are edited like cells; NULL if none has the text. */
static struct catalog_value *replace_headings(struct search *search,
					      const struct catalog_value *listing)
{
	struct catalog_shown all[CATALOG_SHOWN_MAX];
	size_t count = catalog_shown_read(listing, all);
	struct catalog_value *copy, *extra, *headings;

	if (count == 0 || walk(search, "", catalog_shown_headings(listing), false) == 0 ||
	    (copy = catalog_map_check(&search->error, catalog_value_clone(listing))) == NULL)
		return NULL;
	extra = catalog_value_take(copy, "extra");
	headings = catalog_value_new_list();
	for (size_t i = 0; i < count; i++)
		if (check(search, NULL, all[i].heading))
			replace_heading(search, extra, all[i].heading, headings);
		else
			catalog_map_push(&search->error, headings,
					 catalog_value_new_string(all[i].heading));
	catalog_map_put(&search->error, extra, CATALOG_SHOWN_KEY, headings);
	catalog_map_put(&search->error, copy, "extra", extra);
	return copy;
}

struct catalog_value *catalog_mention_replace(const struct catalog_value *listing,
					      const char *lower, const char *replacement)
{
	struct search search = {.lower = lower, .replacement = replacement};
	struct catalog_value *edited = replace_headings(&search, listing), *copy;

	listing = edited != NULL ? edited : listing;
	copy = replace(&search, listing, false);
	if (copy == NULL)
		copy = catalog_value_new_map();
	/* A column may have lost its value. */
	if (search.error == 0 && catalog_shown_headings(copy) != NULL)
		search.error = catalog_shown_set(copy, catalog_shown_headings(listing));
	catalog_value_free(edited);
	if (search.error != 0)
		catalog_map_drop(&copy);
	return copy;
}
