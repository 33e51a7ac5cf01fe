#include "catalog/vocabulary/purpose.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/among.h"
#include "catalog/vocabulary/denial.h"

#define WORD_BYTES   24
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Whether the first *len bytes of a text end with a word; if so *len becomes where it begins. */
static bool take_last(const uint8_t *text, size_t *len, const char *word)
{
	size_t own = strlen(word), end = *len;

	while (end > 0 && strchr(" _-", text[end - 1]) != NULL)
		end--;
	if (end < own || memcmp(text + end - own, word, own) != 0 ||
	    (end < *len && end > own && isalpha(text[end - own - 1]) != 0))
		return false; /* "casino business" */
	*len = end - own;
	return true;
}

/* Whether a text denies the word that follows it: "research, not for ". */
static bool ends_in_denial(const uint8_t *text, size_t len)
{
	static const char *const between[] = {"for",   "de",  "di", "fines", "fins",
					      "scopo", "but", "ال", "用于",  "用於"};
	/* What may be written in one with the word, or is several words. */
	static const char *const prefixes[] = {"non", "no", "not", "nicht",    "не",       "غير",
					       "गैर",  "非", "不",  "isiyo ya", "yasiyo ya"};
	size_t start;

	for (size_t i = 0; i < COUNT(between); i++)
		(void)take_last(text, &len, between[i]); /* most are not there */
	for (size_t i = 0; i < COUNT(prefixes); i++)
		if (take_last(text, &len, prefixes[i]))
			return true;
	while (len > 0 && strchr(" _-", text[len - 1]) != NULL)
		len--;
	for (start = len; start > 0 && (text[start - 1] >= 0x80 || isalpha(text[start - 1]) != 0);)
		start--;
	return catalog_denial_of((const char *)text + start, len - start) != CATALOG_DENIAL_NONE;
}

bool catalog_purpose_is_not_commercial(struct catalog_span purpose)
{
	return purpose.len > 0 && memmem(purpose.bytes, purpose.len, "commerc", 7) != NULL &&
	       memcmp(purpose.bytes, "no", 2) == 0;
}

bool catalog_purpose_is_commercial(struct catalog_span purpose)
{
	static const char *const stems[] = {
		"commerc", "business", "profit",   "kommerz", "gewerb", "бизнес",    "comerci",
		"lucro",   "lucrat",   "biashara", "коммерч", "تجار",   "व्यावसायिक", "商业",
		"商業",    "商用",     "營利",     "营利",    "営利",   "वाणिज्य",    "व्यापार"};

	for (size_t i = 0; i < COUNT(stems) && purpose.len > 0; i++) {
		const uint8_t *at = memmem(purpose.bytes, purpose.len, stems[i], strlen(stems[i]));

		if (at != NULL && !ends_in_denial(purpose.bytes, (size_t)(at - purpose.bytes)))
			return !catalog_purpose_is_not_commercial(purpose);
	}
	return false;
}

const char *catalog_purpose_action(const char *purpose)
{
	static const struct {
		const char *action;
		const char *nouns; /* by themselves: "change", but not "change in climate" */
		const char *verbs; /* also with what follows: "sharing it with students" */
	} actions[] = {
		{"commercialize",
		 "sale sales resale marketing advertising company corporate entreprise empresa",
		 "sell selling resell reselling"},
		{"distribute", "redistribution distribution republication dissemination",
		 "share sharing distribute distributing redistribute redistributing republish "
		 "republishing"},
		{"derive", "adaptation change changes modification modifications translation",
		 "changing adapt adapting modify modifying alter altering edit editing derive "
		 "deriving derivative derivatives remix remixing translate translating transform "
		 "transforming"},
	};
	char first[WORD_BYTES];

	if (purpose == NULL)
		return "use";
	if (catalog_purpose_is_commercial(
		    (struct catalog_span){(const uint8_t *)purpose, strlen(purpose)}))
		return "commercialize";
	/* One that is cut is none of those. */
	(void)snprintf(first, sizeof first, "%.*s", (int)strcspn(purpose, " "), purpose);
	for (size_t i = 0; i < COUNT(actions); i++)
		if (catalog_among_words(first, actions[i].verbs) ||
		    (strcmp(first, purpose) == 0 && catalog_among_words(first, actions[i].nouns)))
			return actions[i].action;
	return "use";
}
