#include "catalog/vocabulary/purpose.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/denial.h"

#define WORD_BYTES 24

extern const struct catalog_wordlist catalog_list_commerce, catalog_list_purpose_nouns,
	catalog_list_purpose_verbs;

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
	static const char *const between[] = {"for", "de", "di",   "fines", "fins", "scopo",
					      "but", "ال", "用于", "用於",  "ki"};
	/* What may be written in one with the word, or is several words. */
	static const char *const prefixes[] = {"non", "no",       "not",       "nicht",
					       "не",  "غير",      "गैर",        "非",
					       "不",  "isiyo ya", "yasiyo ya", "usio wa"};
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
	for (size_t i = 0; i < catalog_list_commerce.count && purpose.len > 0; i++) {
		const struct catalog_wordlist_entry *stem = &catalog_list_commerce.entries[i];
		const uint8_t *at = memmem(purpose.bytes, purpose.len, stem->word, stem->len);

		if (at != NULL && !ends_in_denial(purpose.bytes, (size_t)(at - purpose.bytes)))
			return !catalog_purpose_is_not_commercial(purpose);
	}
	return false;
}

const char *catalog_purpose_action(const char *purpose)
{
	char first[WORD_BYTES];
	const char *action;

	if (purpose == NULL)
		return "use";
	if (catalog_purpose_is_commercial(
		    (struct catalog_span){(const uint8_t *)purpose, strlen(purpose)}))
		return "commercialize";
	/* One that is cut is none of those. */
	(void)snprintf(first, sizeof first, "%.*s", (int)strcspn(purpose, " "), purpose);
	action = catalog_wordlist_concept(&catalog_list_purpose_verbs, first);
	if (action == NULL)
		action = catalog_wordlist_concept(&catalog_list_purpose_nouns, purpose);
	return action != NULL ? action : "use";
}

bool catalog_purpose_is_recognised(const char *purpose)
{
	if (purpose == NULL || catalog_wordlist_has(&catalog_list_purpose_nouns, purpose))
		return true;
	for (size_t i = 0; i < catalog_list_commerce.count; i++)
		if (strstr(purpose, catalog_list_commerce.entries[i].word) != NULL)
			return true; /* commercial or non-commercial */
	return strcmp(catalog_purpose_action(purpose), "use") != 0;
}
