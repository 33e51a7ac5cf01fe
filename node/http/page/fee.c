#include "node/http/page/fee.h"

#include <ctype.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/one_of.h"
#include "catalog/base/wordlist.h"
#include "catalog/model/translations.h"
#include "catalog/vocabulary/price.h"

#define DIGITS           "0123456789"
#define FEE_BYTES        96
#define NUMBER_MAX       INT64_C(99999999999)
#define DIGITS_MAX       11
#define MYRIAD_DIGITS    4
#define GROUP_DIGITS     3
#define PERIOD_COUNT_MAX 999 /* "2024年" is a date */

extern const struct catalog_wordlist catalog_list_fee_words;

static void skip_spaces(const char **at)
{
	*at += catalog_casefold_spaces(*at);
}

static bool accept_sign(const char **at, char sign)
{
	if (**at != sign)
		return false;
	++*at;
	skip_spaces(at);
	return true;
}

/* The concept of the longest word at *at, which is advanced; "" if there is none. */
static const char *read_word(const char **at)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_prefix(&catalog_list_fee_words, *at, strlen(*at));

	if (entry == NULL)
		return "";
	*at += entry->len;
	skip_spaces(at);
	return entry->concept;
}

/* Append digits to a number, unless it would get too long.  Returns their count. */
static int read_digits(const char **at, int64_t *number)
{
	int count = 0;

	for (; isdigit((unsigned char)**at) && count < DIGITS_MAX && *number <= NUMBER_MAX / 10;
	     count++)
		*number = *number * 10 + (*(*at)++ - '0');
	return count;
}

/* A comma must precede three digits, because "1,5" could be a decimal or a list. */
static bool read_amount(const char **at, struct node_fee *fee)
{
	int count = read_digits(at, &fee->amount);
	bool is_valid = count > 0 && (**at != ',' || (count <= GROUP_DIGITS && fee->amount > 0));

	while (is_valid && **at == ',') {
		++*at;
		is_valid = read_digits(at, &fee->amount) == GROUP_DIGITS;
	}
	if (is_valid && **at == '.') {
		++*at;
		is_valid = (fee->decimals = read_digits(at, &fee->amount)) > 0;
	}
	skip_spaces(at);
	return is_valid;
}

/* "年" or "3个月", of which word has been read unless it is "". */
static bool read_unit(const char **at, const char *word, struct node_fee *fee)
{
	if (word[0] == '\0' && read_digits(at, &fee->period_count) > 0) {
		skip_spaces(at);
		word = read_word(at);
	} else {
		fee->period_count = 1;
	}
	fee->period = word;
	if (strcmp(word, "use") == 0)
		return fee->period_count == 1;
	return catalog_one_of_words(word, "year quarter month week day hour") &&
	       fee->period_count > 0 && fee->period_count <= PERIOD_COUNT_MAX;
}

/* "/ 年", "/ 3个月", "每年" or "(包年)" at the end of a fee that has no period yet. */
static bool read_period(const char *at, struct node_fee *fee)
{
	bool has_bracket = accept_sign(&at, '('), has_slash = !has_bracket && accept_sign(&at, '/');
	const char *word = read_word(&at);

	if (strcmp(word, "per") == 0)
		word = read_word(&at);
	else if (!has_bracket && !has_slash)
		return false;
	return fee->period[0] == '\0' && read_unit(&at, word, fee) &&
	       (!has_bracket || accept_sign(&at, ')')) && *at == '\0';
}

bool node_fee_read(const char *text, const char *country, struct node_fee *ret_fee)
{
	char lower[FEE_BYTES];
	const char *at = lower, *word, *rest;

	*ret_fee = (struct node_fee){.currency = "", .period = ""};
	if (strchr(text, '\n') != NULL || catalog_casefold_write(text, lower, sizeof lower) == 0)
		return false;
	skip_spaces(&at);
	if (!isdigit((unsigned char)*at)) {
		word = read_word(&at);
		if (strcmp(word, "per") != 0)
			return ret_fee->is_free = strcmp(word, "free") == 0 && *at == '\0';
		word = read_word(&at);
		if (!read_unit(&at, word, ret_fee))
			return false;
	}
	if (!read_amount(&at, ret_fee))
		return false;
	rest = at;
	word = read_word(&at);
	if (strcmp(word, "myriad") == 0) {
		for (int i = 0; i < MYRIAD_DIGITS; i++)
			if (ret_fee->decimals > 0)
				ret_fee->decimals--;
			else
				ret_fee->amount *= 10;
		word = read_word(&at);
	}
	if (strcmp(word, "yuan") == 0 && strcmp(country, "CN") == 0)
		word = "CNY";
	if (!isupper((unsigned char)word[0]))
		return ret_fee->amount == 0 && read_period(rest, ret_fee);
	ret_fee->currency = word;
	return *at == '\0' || read_period(at, ret_fee);
}

int node_fee_write(const struct node_fee *fee, struct node_locale *locale,
		   struct catalog_buffer *text)
{
	int r = catalog_buffer_print(text, "%s%s", fee->currency,
				     fee->currency[0] != '\0' ? " " : "");

	if (r == 0)
		r = node_locale_decimal(locale, fee->amount, fee->decimals, text);
	if (r != 0 || fee->period[0] == '\0' || strcmp(fee->period, "use") == 0)
		return r;
	r = catalog_buffer_print(text, " / ");
	return r != 0 ? r : node_locale_period(locale, fee->period, fee->period_count, text);
}

static bool is_ascii(const char *text)
{
	while (*text != '\0' && (*text & 0x80) == 0)
		text++;
	return *text == '\0';
}

/* Whether a fee is only zero with a currency or a period: "0.00", "€0", "0 EUR / month". */
static bool is_zero(const char *text)
{
	struct catalog_price words;

	if (strchr(text, '0') == NULL || strpbrk(text, "123456789%") != NULL ||
	    strlen(text) >= FEE_BYTES)
		return false;
	words = catalog_price_read(text, strlen(text));
	return !words.has_other && !words.has_note && !words.has_unit && !words.has_price &&
	       !words.has_cost;
}

int node_fee_group(const char *text, struct catalog_buffer *grouped)
{
	struct catalog_price words;
	int r = 0;

	if (strchr(text, '.') == NULL)
		return 0;
	words = catalog_price_read(text, strlen(text));
	if (!words.has_currency || words.has_other)
		return 0;
	for (const char *at = text; r == 0 && *at != '\0';) {
		size_t len = strspn(at, DIGITS ".,"), whole = strspn(at, DIGITS);
		size_t decimals = at[whole] == '.' ? strspn(at + whole + 1, DIGITS) : 0;
		bool is_amount = *at != '0' && decimals > 0 && whole + 1 + decimals == len;

		for (size_t i = 0; r == 0 && (i == 0 || i < len); i++, at++)
			r = catalog_buffer_print(grouped, "%s%c",
						 is_amount && i > 0 && i < whole &&
								 (whole - i) % GROUP_DIGITS == 0
							 ? ","
							 : "",
						 *at);
	}
	if (r != 0 || grouped->len == strlen(text))
		grouped->len = 0;
	return r;
}

static void add_as_written(struct node_view *view, const char *text)
{
	struct catalog_buffer grouped = {0};
	int r = node_fee_group(text, &grouped);

	if (r == 0 && grouped.len == 0)
		node_view_flag(view, "fee_reading", false);
	else
		node_page_take(node_view_map(view, "fee_reading"), "grouped", &grouped, r);
	catalog_buffer_close(&grouped);
}

void node_fee_add(struct node_page *page, struct node_view *view, const char *text,
		  const char *member)
{
	const struct catalog_member *seller =
		catalog_charter_member_named(page->reader.charter, member);
	struct catalog_buffer price = {0};
	struct node_fee fee;

	if (is_zero(text)) {
		node_view_flag(node_view_map(view, "fee_reading"), "is_free", true);
		return;
	}
	if (is_ascii(text) || catalog_translations_is_same_language(page->words->tag, "zh") ||
	    !node_fee_read(text, seller != NULL ? seller->country : "", &fee)) {
		add_as_written(view, text);
		return;
	}
	view = node_view_map(view, "fee_reading");
	node_view_flag(view, "is_free", fee.is_free);
	node_view_flag(view, "is_per_use", strcmp(fee.period, "use") == 0);
	node_view_text(view, "written", text);
	if (!fee.is_free)
		node_page_take(view, "price", &price, node_fee_write(&fee, &page->locale, &price));
}
