#include "catalog/vocabulary/price.h"

#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/count.h"
#include "catalog/base/heading.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_prices_price, catalog_list_prices_cost,
	catalog_list_prices_currency, catalog_list_prices_period, catalog_list_prices_unit,
	catalog_list_prices_note, catalog_list_prices_filler, catalog_list_prices_mention,
	catalog_list_prices_unrelated, catalog_list_prices_doubtful;

/* Set n has bit n. */
enum { PRICE = 1, COST = 2, CURRENCY = 4, PERIOD = 8, UNIT = 16, NOTE = 32, FILLER = 64 };
enum { NUMBER = 128, END = 256 };
static const struct catalog_wordlist *const sets[] = {
	&catalog_list_prices_price,  &catalog_list_prices_cost, &catalog_list_prices_currency,
	&catalog_list_prices_period, &catalog_list_prices_unit, &catalog_list_prices_note,
	&catalog_list_prices_filler};

/* As catalog_heading_split(), but any currency sign becomes "eur", and "%" a number. */
static void split(const char *heading, size_t len, char words[CATALOG_HEADING_WORDS_BYTES])
{
	char text[CATALOG_HEADING_WORDS_BYTES] = "";
	uint32_t c;
	int step;

	for (size_t at = 0, used = 0; at < len && used + sizeof " eur " < sizeof text &&
				      (step = catalog_utf8_next(heading + at, len - at, &c)) > 0;
	     at += (size_t)step) {
		const char *sign = u_charType((UChar32)c) == U_CURRENCY_SYMBOL ? " eur "
				   : c == '%'                                  ? "0"
				   : u_ispunct((UChar32)c)                     ? " "
									       : NULL;

		used += (size_t)snprintf(text + used, sizeof text - used, "%.*s",
					 sign != NULL ? (int)strlen(sign) : step,
					 sign != NULL ? sign : heading + at);
	}
	catalog_heading_split(text, words);
}

/* The kinds of the listed words that make up a text without spaces; 0 if there are no such words.
 */
static unsigned kinds_of(const char *text, size_t len)
{
	unsigned from[CATALOG_HEADING_WORDS_BYTES] = {0}; /* the result for each rest of the text */

	from[len] = END;
	for (size_t at = len; at-- > 0;) {
		if (text[at] >= '0' && text[at] <= '9' && from[at + 1] != 0)
			from[at] = from[at + 1] | NUMBER;
		for (size_t end = len; end > at && from[at] == 0; end--)
			for (size_t i = 0; from[end] != 0 && i < COUNT(sets); i++)
				if (catalog_wordlist_find(sets[i], text + at, end - at) != NULL)
					from[at] = from[end] | 1U << i;
	}
	return from[0];
}

struct catalog_price catalog_price_read(const char *heading, size_t len)
{
	char words[CATALOG_HEADING_WORDS_BYTES], joined[CATALOG_HEADING_WORDS_BYTES];
	unsigned kinds = 0, whole = 0;
	size_t used = 0;
	bool follows_per = false;

	split(heading, len, words);
	for (const char *word = words + 1; (len = strcspn(word, " ")) > 0; word += len + 1) {
		unsigned own = kinds_of(word, len);
		bool is_unit = follows_per && own == 0;

		kinds |= is_unit ? UNIT : own & CURRENCY;
		memcpy(joined + used, word, len);
		used += is_unit ? 0 : len;
		follows_per = strncmp(word, "per ", 4) == 0 || (follows_per && (own & NUMBER) != 0);
	}
	if (catalog_wordlist_within(&catalog_list_prices_doubtful, words) == NULL)
		whole = kinds_of(joined, used);
	kinds = whole != 0 ? whole | (kinds & UNIT) : kinds & CURRENCY;
	return (struct catalog_price){kinds & PRICE,  kinds & COST,   kinds & CURRENCY,
				      kinds & PERIOD, kinds & UNIT,   kinds & NOTE,
				      kinds & FILLER, kinds & NUMBER, whole == 0};
}

bool catalog_price_is_clear(const char *heading)
{
	struct catalog_price words = catalog_price_read(heading, strlen(heading));
	bool is_rate = words.has_period || words.has_unit;

	if (words.has_number && !is_rate && !words.has_note) /* "Price 2019", "Fee (%)" */
		return false;
	if (words.has_cost)
		return !words.has_price && !is_rate && !words.has_note && !words.has_filler;
	return words.has_price || (words.has_currency && is_rate);
}

bool catalog_price_is_mentioned(const char *heading)
{
	struct catalog_price known = catalog_price_read(heading, strlen(heading));
	char words[CATALOG_HEADING_WORDS_BYTES];

	split(heading, strlen(heading), words);
	return (known.has_currency && !known.has_other) ||
	       (catalog_wordlist_within(&catalog_list_prices_mention, words) != NULL &&
		catalog_wordlist_within(&catalog_list_prices_unrelated, words) == NULL);
}
