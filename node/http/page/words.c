#include "node/http/page/words.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

const struct node_words node_words_english = {.tag = "en"};

/* --- choosing ----------------------------------------------------------------------------- */

/* Whether a tag of Chinese means its traditional letters: by their name, else by where. */
static bool is_traditional(const char *tag, size_t len)
{
	static const char *const where[] = {"TW", "HK", "MO"};
	bool is_there = false;

	if (len < 2 || strncasecmp(tag, "zh", 2) != 0)
		return false;
	for (size_t at = 0, part; at < len; at += part + 1) {
		for (part = 0; at + part < len && tag[at + part] != '-';)
			part++;
		if (part == 4 && strncasecmp(tag + at, "Han", 3) == 0)
			return tolower((unsigned char)tag[at + 3]) == 't';
		for (size_t i = 0; i < sizeof where / sizeof *where; i++)
			is_there = is_there ||
				   (at > 0 && part == 2 && strncasecmp(tag + at, where[i], 2) == 0);
	}
	return is_there;
}

/* The language of a tag of len bytes; NULL if there is none.  Of Chinese there are two, by script.
 */
static const struct node_words *find_language(const char *tag, size_t len)
{
	size_t primary = 0;

	while (primary < len && tag[primary] != '-')
		primary++;
	if (primary == 2 && strncasecmp(tag, "en", 2) == 0)
		return &node_words_english;
	for (size_t i = 0; i < node_words_count; i++)
		if (strcspn(node_words_table[i].tag, "-") == primary &&
		    strncasecmp(node_words_table[i].tag, tag, primary) == 0 &&
		    (node_words_table[i].tag[primary] == '-') == is_traditional(tag, len))
			return &node_words_table[i];
	return NULL;
}

/* The weight in thousandths behind a tag of an Accept-Language header: ";q=0.8". */
static unsigned weight_of(const char *text, size_t len)
{
	const char *q = memchr(text, '=', len);
	unsigned weight = 0, digit = 1000;

	if (q == NULL)
		return 1000;
	for (const char *at = q + 1; at < text + len && digit > 0; at++) {
		if (*at == '.')
			continue;
		if (*at < '0' || *at > '9')
			break;
		weight += digit * (unsigned)(*at - '0');
		digit /= 10;
	}
	return weight > 1000 ? 1000 : weight;
}

static void copy_tag(const char *tag, size_t len, char ret_tag[NODE_WORDS_TAG_BYTES])
{
	(void)snprintf(ret_tag, NODE_WORDS_TAG_BYTES, "%.*s", (int)len,
		       tag); /* cut: a region less */
}

const struct node_words *node_words_choose(const char *lang, const char *accept_language,
					   char ret_tag[NODE_WORDS_TAG_BYTES])
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
	const struct node_words *best = lang != NULL ? find_language(lang, strlen(lang)) : NULL;
	unsigned best_weight = 0;

	copy_tag("en", 2, ret_tag);
	if (best != NULL) {
		copy_tag(lang, strspn(lang, letters), ret_tag);
		return best;
	}
	while (accept_language != NULL && *accept_language != '\0') {
		const struct node_words *words;
		size_t item, tag;
		unsigned weight;

		accept_language += strspn(accept_language, " \t,");
		item = strcspn(accept_language, ",");
		tag = strspn(accept_language, letters);
		words = find_language(accept_language, tag);
		weight = weight_of(accept_language + tag, item - tag);
		if (words != NULL && weight > best_weight) {
			best = words;
			best_weight = weight;
			copy_tag(accept_language, tag, ret_tag);
		}
		accept_language += item;
	}
	return best != NULL ? best : &node_words_english;
}

/* --- looking up --------------------------------------------------------------------------- */

static int compare(const void *english, const void *row)
{
	return strcmp(english, ((const struct node_words_row *)row)->english);
}

static const struct node_words_row *find_row(const struct node_words *words, const char *english)
{
	const struct node_words_row *row = NULL;

	for (; words != NULL && row == NULL; words = words->fallback)
		if (words->count > 0)
			row = bsearch(english, words->rows, words->count, sizeof words->rows[0],
				      compare);
	return row;
}

const char *node_words_text(const struct node_words *words, const char *english)
{
	const struct node_words_row *row = find_row(words, english);

	return row != NULL ? row->texts[0] : english;
}

const char *node_words_plural(const struct node_words *words, const char *one, const char *many,
			      int64_t number)
{
	const struct node_words_row *row = find_row(words, one);
	unsigned form;

	if (row == NULL)
		return number == 1 ? one : many;
	form = words->plural((unsigned long)number);
	return form < NODE_WORDS_PLURALS && row->texts[form] != NULL ? row->texts[form]
								     : row->texts[0];
}
