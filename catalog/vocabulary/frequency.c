#include "catalog/vocabulary/frequency.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"

#define PHRASE_BYTES 80

extern const struct catalog_wordlist catalog_list_frequency_terms, catalog_list_frequencies,
	catalog_list_frequency_rounded;

/* Each takes what is at most so many days apart. */
static const struct {
	double days;
	const char *word;
} lengths[] = {
	{0.04, "continuous"},     {0.5, "hourly"},         {2, "daily"},
	{10.5, "weekly"},         {20, "every two weeks"}, {45, "monthly"},
	{75, "every two months"}, {135, "quarterly"},      {270, "half-yearly"},
	{548, "yearly"},
};

/* A repeating interval of ISO 8601, as DCAT-US writes it: "R/P3M", "R/PT1H". */
static const char *of_interval(const char *text, size_t len)
{
	char copy[16], *unit;
	double number, days;
	const char *at = copy;
	bool is_time;

	if (len >= sizeof copy || len < 3)
		return NULL;
	memcpy(copy, text, len);
	copy[len] = '\0';
	if (strncmp(at, "R/", 2) == 0)
		at += 2;
	if (*at++ != 'P')
		return NULL;
	is_time = *at == 'T';
	at += is_time;
	number = strtod(at, &unit);
	if (!(number > 0) || unit[0] == '\0' || unit[1] != '\0')
		return NULL;
	switch (*unit) {
	case 'S': days = number / 86400; break;
	case 'H': days = number / 24; break;
	case 'D': days = number; break;
	case 'W': days = number * 7; break;
	case 'M': days = is_time ? number / 1440 : number * 30.4; break;
	case 'Y': days = number * 365.25; break;
	default: return NULL;
	}
	for (size_t i = 0; i < sizeof lengths / sizeof *lengths; i++)
		if (days <= lengths[i].days)
			return lengths[i].word;
	return "less than yearly";
}

static const char *of_phrase(const char *text, size_t len)
{
	char plain[PHRASE_BYTES], lower[PHRASE_BYTES];

	if (len >= sizeof plain)
		return NULL;
	memcpy(plain, text, len);
	plain[len] = '\0';
	(void)catalog_casefold_write(plain, lower, sizeof lower); /* "" is in no list */
	return catalog_wordlist_concept(&catalog_list_frequencies, lower);
}

const char *catalog_frequency_find(const char *text, size_t len)
{
	const char *word;
	struct catalog_span tail = catalog_url_tail(text, len);
	const char *at = (const char *)tail.bytes;

	if (len >= 3 && memcmp(text, "R/P", 3) == 0) /* not a URL, though it has a slash */
		return of_interval(text, len);
	while (tail.len > 0 && (at[tail.len - 1] == ' ' || at[tail.len - 1] == '.'))
		tail.len--;
	word = catalog_fold_concept(&catalog_list_frequency_terms, at, tail.len);
	if (word == NULL)
		word = of_phrase(at, tail.len);
	return word != NULL ? word : of_interval(at, tail.len);
}

bool catalog_frequency_is_rounded(const char *text, size_t len)
{
	struct catalog_span tail = catalog_url_tail(text, len);
	const char *at = (const char *)tail.bytes, *word = of_interval(text, len);
	char interval[16];

	if (word == NULL) {
		while (tail.len > 0 && (at[tail.len - 1] == ' ' || at[tail.len - 1] == '.'))
			tail.len--;
		return catalog_fold_concept(&catalog_list_frequency_rounded, at, tail.len) != NULL;
	}
	(void)snprintf(interval, sizeof interval, "%.*s", (int)len, text); /* it fits */
	return strcmp(word, "less than yearly") != 0 &&
	       !catalog_one_of_words(
		       strchr(interval, 'P'),
		       "PT1S PT1H PT24H P1D P7D P1W P14D P2W P1M P2M P3M P6M P12M P1Y");
}
