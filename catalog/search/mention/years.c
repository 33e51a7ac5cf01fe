#include "catalog/search/mention/years.h"

#include <strings.h>

#include "catalog/search/mention/gazetteer.h"

/* Numbers outside these limits are rarely years. */
#define QUESTION_YEAR_MIN 1500
#define TITLE_YEAR_MIN    1750
#define YEAR_MAX          2100
#define MINGUO_OFFSET     1911
#define MINGUO_YEAR_MIN   60
#define MINGUO_YEAR_MAX   130

#define DIGITS_MAX         9
#define JOINED_LETTERS_MIN 5

struct number {
	size_t start, end, digits;
	int value;
};

struct reader {
	const struct catalog_folded *text;
	const struct catalog_mention_options *options;
	int era; /* added to the numbers, or 0 */
	bool is_fiscal;
};

static struct number read_number(const struct catalog_folded *text, size_t at)
{
	struct number n = {.start = at, .end = at};

	for (; n.digits < DIGITS_MAX && catalog_folded_is_digit(text, n.end); n.digits++)
		n.value = n.value * 10 + (text->bytes[n.end++] - '0');
	return n;
}

/* If a word of a role is at *at or after a space there, move *at to its end. */
static bool accept_word(const struct catalog_folded *text, size_t *at,
			enum catalog_gazetteer_role role)
{
	size_t start = catalog_folded_skip_space(text, *at);
	const struct catalog_gazetteer_term *term = catalog_gazetteer_at(text, start, role);

	if (term != NULL)
		*at = start + term->len;
	return term != NULL;
}

/* If a word of a role precedes *at, move *at to its start. */
static bool accept_before(const struct catalog_folded *text, size_t *at,
			  enum catalog_gazetteer_role role, int *ret_value)
{
	size_t end = *at;

	*at = catalog_gazetteer_before(text, end, role, ret_value);
	return *at != end;
}

/* The sign at a position if it joins two numbers without a space; otherwise 0. */
static char joining_sign(const struct catalog_folded *text, size_t at)
{
	if (at == 0 || at >= text->len || catalog_folded_has(text, at, CATALOG_FOLDED_SPACED) ||
	    !catalog_folded_is_digit(text, at - 1) || !catalog_folded_is_digit(text, at + 1))
		return 0;
	return text->info[at].sign;
}

static bool is_year(const struct reader *reader, int value)
{
	return value >= (reader->options->is_title ? TITLE_YEAR_MIN : QUESTION_YEAR_MIN) &&
	       value <= YEAR_MAX;
}

/* The year that a number stands for, or 0. */
static int year_of(const struct reader *reader, struct number n)
{
	int year = 0;

	if (reader->era != 0 && n.value > 0 && is_year(reader, n.value + reader->era))
		year = n.value + reader->era;
	else if (n.digits == 4)
		year = n.value;
	else if (n.digits == 2 && reader->is_fiscal)
		year = n.value + (n.value < 50 ? 2000 : 1900);
	else if (n.digits == 8 && n.value / 100 % 100 >= 1 && n.value / 100 % 100 <= 12 &&
		 n.value % 100 >= 1 && n.value % 100 <= 31)
		year = n.value / 10000;
	return is_year(reader, year) ? year : 0;
}

/* Whether a number without the name of the era is a Minguo year: "105年", "105-108年". */
static bool is_minguo(const struct reader *reader, struct number n)
{
	const struct catalog_folded *text = reader->text;
	size_t at = n.end;

	if (reader->options->country == NULL || strcasecmp(reader->options->country, "TW") != 0 ||
	    n.digits > 3 || n.value < MINGUO_YEAR_MIN || n.value > MINGUO_YEAR_MAX)
		return false;
	if (text->info[at].sign == '-' || accept_word(text, &at, CATALOG_GAZETTEER_TO))
		at = read_number(text, catalog_folded_skip_space(text, at)).end;
	return accept_word(text, &at, CATALOG_GAZETTEER_YEAR);
}

/* "1950s", "años 90", "90er", "1990年代". */
static bool read_decade(const struct reader *reader, struct number n, struct catalog_years *ret)
{
	const struct catalog_folded *text = reader->text;
	bool has_word_before;
	int year = n.value;

	if (n.value % 10 != 0 || (n.digits != 2 && n.digits != 4))
		return false;
	ret->start = n.start;
	ret->end = n.end;
	has_word_before = accept_before(text, &ret->start, CATALOG_GAZETTEER_DECADE_BEFORE, NULL);
	if (!accept_word(text, &ret->end, CATALOG_GAZETTEER_DECADE_AFTER) && !has_word_before)
		return false;
	if (n.digits == 2) {
		/* "30s" is more often an age or a duration. */
		if (!has_word_before && (n.value < 50 || reader->options->is_title))
			return false;
		year += n.value < 20 ? 2000 : 1900;
	}
	ret->from = year;
	ret->to = year + (year % 100 == 0 && year < 2000 ? 99 : 9);
	return is_year(reader, year);
}

/* The end of the month and day that follow a year: "-01-31". */
static size_t skip_month_and_day(const struct catalog_folded *text, size_t at)
{
	char sign = joining_sign(text, at);

	for (int most = 12; most <= 31 && (sign == '-' || sign == '/' || sign == '.'); most += 19) {
		struct number n = read_number(text, at + 1);

		if (n.digits > 2 || n.value > most)
			break;
		at = n.end;
		if (joining_sign(text, at) != sign)
			break;
	}
	return at;
}

/* "2015-16".  "2010-12" is more likely a month, unless it is the next year. */
static void read_short_range(const struct catalog_folded *text, struct catalog_years *years)
{
	char sign = joining_sign(text, years->end);
	struct number n;
	int to;

	if (sign != '-' && sign != '/')
		return;
	n = read_number(text, years->end + 1);
	to = years->from - years->from % 100 + n.value;
	if (to == years->from - 99)
		to += 100;
	if (n.digits == 2 && joining_sign(text, n.end) != sign && to <= YEAR_MAX &&
	    (to == years->from + 1 || (to > years->from && n.value > 12))) {
		years->to = to;
		years->end = n.end;
	}
}

static bool read_year(const struct reader *reader, struct number n, struct catalog_years *ret)
{
	const struct catalog_folded *text = reader->text;
	size_t unit = n.end;
	char sign = joining_sign(text, n.end);

	*ret = (struct catalog_years){n.start, n.end, year_of(reader, n), year_of(reader, n)};
	if (ret->from == 0 || sign == ':' || text->info[n.end].sign == '%')
		return false;
	if ((text->bytes[n.end] != ' ' || text->info[n.end].sign == ' ') &&
	    accept_word(text, &unit, CATALOG_GAZETTEER_UNIT))
		return false;
	if (accept_word(text, &ret->end, CATALOG_GAZETTEER_YEAR))
		return true;
	/* Without 年, numbers such as 1999 in Chinese titles are those of telephone services. */
	if (reader->options->is_title && reader->era == 0 && ret->from < 2000 &&
	    catalog_folded_has(text, n.end, CATALOG_FOLDED_UNSPACED) &&
	    catalog_gazetteer_at(text, n.end, CATALOG_GAZETTEER_TO) == NULL)
		return false;
	if (reader->era == 0)
		read_short_range(text, ret);
	if (ret->end == n.end)
		ret->end = skip_month_and_day(text, n.end);
	if (text->bytes[ret->end] == 'q' && read_number(text, ret->end + 1).digits == 1)
		ret->end += 2; /* a quarter */
	return catalog_folded_has(text, ret->end, CATALOG_FOLDED_BOUNDARY) ||
	       (catalog_folded_has(text, ret->end, CATALOG_FOLDED_UPPER) &&
		catalog_folded_has(text, ret->end + 1, CATALOG_FOLDED_LOWER));
}

/* Extend a period by its second part: "-2012", "to FY19", "to present". */
static bool read_range_end(struct reader *reader, bool is_between, struct catalog_years *years)
{
	const struct catalog_folded *text = reader->text;
	size_t at = years->end;
	char sign = text->info[at].sign;
	struct catalog_years last;
	struct number n;

	if (!accept_word(text, &at, CATALOG_GAZETTEER_TO) &&
	    !(is_between && accept_word(text, &at, CATALOG_GAZETTEER_AND))) {
		if (sign != '-' && sign != '/' &&
		    (sign != '.' || text->info[at + 1].offset != text->info[at].offset + 2 ||
		     catalog_folded_has(text, at, CATALOG_FOLDED_SPACED))) /* not ".." */
			return false;
		at++;
	}
	if (accept_word(text, &at, CATALOG_GAZETTEER_PRESENT)) {
		years->to = CATALOG_MENTION_YEAR_MAX;
		years->end = at;
		return true;
	}
	if (accept_word(text, &at, CATALOG_GAZETTEER_FISCAL))
		reader->is_fiscal = true;
	n = read_number(text, catalog_folded_skip_space(text, at));
	if ((!read_decade(reader, n, &last) && !read_year(reader, n, &last)) || last.to < years->to)
		return false;
	years->to = last.to;
	years->end = last.end;
	return true;
}

/* "2010 onwards", "自104年起".  A single Chinese character may instead start a word: 起火. */
static bool read_onwards(const struct catalog_folded *text, struct catalog_years *years)
{
	size_t start = years->start, end = years->end;

	if (!accept_word(text, &end, CATALOG_GAZETTEER_ONWARDS))
		return false;
	if (!accept_before(text, &start, CATALOG_GAZETTEER_FROM, NULL) && end - years->end <= 3 &&
	    catalog_folded_has(text, end, CATALOG_FOLDED_UNSPACED))
		return false;
	years->start = start;
	years->end = end;
	return true;
}

/* Apply the words around a year or decade. */
static void read_context(struct reader *reader, struct catalog_years *years)
{
	const struct catalog_folded *text = reader->text;
	size_t start = years->start;
	bool is_between = accept_before(text, &start, CATALOG_GAZETTEER_BETWEEN, NULL);

	if (read_range_end(reader, is_between, years)) {
		if (is_between || accept_before(text, &start, CATALOG_GAZETTEER_FROM, NULL) ||
		    accept_before(text, &start, CATALOG_GAZETTEER_SINCE, NULL))
			years->start = start;
	} else if (read_onwards(text, years) ||
		   accept_before(text, &years->start, CATALOG_GAZETTEER_SINCE, NULL)) {
		years->to = CATALOG_MENTION_YEAR_MAX;
	} else if (accept_before(text, &years->start, CATALOG_GAZETTEER_AFTER, NULL)) {
		years->from = years->to + 1;
		years->to = CATALOG_MENTION_YEAR_MAX;
	} else if (accept_before(text, &years->start, CATALOG_GAZETTEER_BEFORE, NULL)) {
		/* A title without a first year does not claim all of history. */
		years->to = years->from - 1;
		years->from = reader->options->is_title ? years->to : CATALOG_MENTION_YEAR_MIN;
	} else if (!reader->options->is_title &&
		   accept_before(text, &years->start, CATALOG_GAZETTEER_UNTIL, NULL)) {
		years->from = CATALOG_MENTION_YEAR_MIN;
	}
}

/* Whether a number continues another one or has a label: "1:2000", "0.1999", "ISO 2022". */
static bool is_other_number(const struct catalog_folded *text, size_t at)
{
	char sign;

	if (at == 0)
		return false;
	if (text->info[at - 1].sign == '#' || text->info[at - 1].sign == '$')
		return true;
	sign = joining_sign(text, at - 1);
	if (sign == '.' && (at < 3 || !catalog_folded_is_digit(text, at - 3)))
		return at < 3 || text->info[at - 3].sign != '.'; /* but "1.1.2020" is a date */
	return sign == ':' ||
	       catalog_gazetteer_before(text, at, CATALOG_GAZETTEER_LABEL, NULL) != at;
}

/* Titles that were file names join a year to a word: "Europawahl2019", but not "IDS2018". */
static bool follows_word(const struct catalog_folded *text, size_t at)
{
	for (size_t i = 1; i <= JOINED_LETTERS_MIN; i++)
		if (i > at || !catalog_folded_has(text, at - i, CATALOG_FOLDED_LOWER))
			return false;
	return true;
}

static bool read_numeric(struct reader *reader, size_t at, struct catalog_years *ret)
{
	const struct catalog_folded *text = reader->text;
	struct number n = read_number(text, at);
	size_t start = at;

	if (!accept_before(text, &start, CATALOG_GAZETTEER_ERA, &reader->era))
		reader->is_fiscal = accept_before(text, &start, CATALOG_GAZETTEER_FISCAL, NULL);
	if (!catalog_folded_has(text, start, CATALOG_FOLDED_BOUNDARY) &&
	    !(reader->options->is_title && follows_word(text, start)))
		return false;
	if (start == at && read_decade(reader, n, ret))
		return true;
	if (reader->era == 0 && is_minguo(reader, n))
		reader->era = MINGUO_OFFSET;
	if (!read_year(reader, n, ret) || is_other_number(text, start))
		return false;
	ret->start = start;
	return true;
}

bool catalog_years_read(const struct catalog_folded *text, size_t at,
			const struct catalog_mention_options *options,
			struct catalog_years *ret_years)
{
	struct reader reader = {.text = text, .options = options};

	if (catalog_folded_is_digit(text, at)) {
		if (!read_numeric(&reader, at, ret_years))
			return false;
	} else {
		const struct catalog_gazetteer_term *decade =
			options->is_title
				? NULL
				: catalog_gazetteer_at(text, at, CATALOG_GAZETTEER_DECADE);

		if (decade == NULL)
			return false;
		*ret_years = (struct catalog_years){at, at + decade->len, decade->value,
						    decade->value + 9};
	}
	read_context(&reader, ret_years);
	return true;
}
