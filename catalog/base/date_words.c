#include "catalog/base/date_words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/wordlist.h"

#define DIGITS "0123456789"

extern const struct catalog_wordlist catalog_list_months, catalog_list_calendar_months,
	catalog_list_date_signs, catalog_list_date_fillers;

/* Year 1 of an era, less one. */
static const struct {
	const char *name;
	int before;
} eras[] = {
	{"令和", 2018},     {"平成", 1988}, {"昭和", 1925}, {"大正", 1911}, {"明治", 1867},
	{"中華民國", 1911}, {"民國", 1911}, {"民国", 1911}, {"พ.ศ.", -543}, {"พ.ศ", -543},
	{"r", 2018},        {"h", 1988},    {"s", 1925},
};

static bool is(const char *word, size_t len, const char *name)
{
	return strlen(name) == len && strncmp(word, name, len) == 0;
}

const char *catalog_date_words_sign(const char *text, size_t *ret_len)
{
	const struct catalog_wordlist_entry *entry;
	const char *sign;

	if ((*text & 0x80) == 0)
		return NULL;
	entry = catalog_wordlist_prefix(&catalog_list_date_signs, text, strlen(text));
	if (entry == NULL)
		return NULL;
	sign = strcmp(entry->concept, "space") == 0 ? " " : entry->concept;
	if (strlen(sign) > entry->len)
		return NULL;
	*ret_len = entry->len;
	return sign;
}

bool catalog_date_words_is_era(const char *word, size_t len, enum catalog_calendar *ret_calendar)
{
	static const char *const marks[] = {"هـ", "ه", "ھ", "هجري", "هجرية", "ah"};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (is(word, len, marks[i])) {
			*ret_calendar = CATALOG_CALENDAR_HIJRI;
			return true;
		}
	return false;
}

int catalog_date_words_month(const char *word, size_t len, enum catalog_calendar *ret_calendar)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_find(&catalog_list_calendar_months, word, len);

	if (entry != NULL)
		*ret_calendar = entry->concept_index < 12 ? CATALOG_CALENDAR_HIJRI
							  : CATALOG_CALENDAR_PERSIAN;
	else
		entry = catalog_wordlist_prefix(&catalog_list_months, word, len);
	return entry != NULL ? entry->concept_index % 12 + 1 : 0;
}

static bool is_filler_of(const char *concept, const char *word, size_t len)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_find(&catalog_list_date_fillers, word, len);

	return entry != NULL && strcmp(entry->concept, concept) == 0;
}

bool catalog_date_words_is_filler(const char *word, size_t len)
{
	return is_filler_of("ignore", word, len);
}

bool catalog_date_words_is_weekday(const char *word, size_t len)
{
	return is_filler_of("weekday", word, len);
}

/* Whether text goes on with a month and a day: "-05-14", "/5/14". */
static bool has_day(const char *text)
{
	for (int i = 0; i < 2; i++) {
		size_t len;

		if (*text == '\0' || strchr("-/.", *text) == NULL)
			return false;
		len = strspn(++text, DIGITS);
		if (len == 0 || len > 2)
			return false;
		text += len;
	}
	return true;
}

void catalog_date_words_to_gregorian(char *lower, size_t room)
{
	const char *year = lower, *rest;
	int before = 0;
	char date[100];
	size_t digits;

	for (size_t i = 0; i < sizeof eras / sizeof *eras && before == 0; i++) {
		size_t len = strlen(eras[i].name);

		/* A letter alone is an era only before a whole date. */
		if (strncmp(lower, eras[i].name, len) != 0 ||
		    (len == 1 && !has_day(lower + 1 + strspn(lower + 1, DIGITS))))
			continue;
		before = eras[i].before;
		year += len;
	}
	year += strspn(year, " ");
	digits = strspn(year, DIGITS);
	rest = year + digits;
	if (before != 0 && digits == 0 && strncmp(year, "元", 3) == 0) /* "first" */
		rest += 3;
	else if (before == 0 && digits == 3 && has_day(rest))
		before = 1911; /* only Taiwan's years have three digits */
	else if (before == 0 || digits == 0 || digits > 4)
		return;
	snprintf(date, sizeof date, "%04ld%s", before + (digits == 0 ? 1 : strtol(year, NULL, 10)),
		 rest);
	if (strlen(date) < room)
		memcpy(lower, date, strlen(date) + 1);
}
