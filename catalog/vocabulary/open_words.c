/* catalog/vocabulary/open_words.c - a word says "open", denies, names a limit, or says nothing.
 * Each limit must be denied, and each denial be of a limit. */
#include "catalog/vocabulary/open_words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/casefold.h"
#include "catalog/base/span.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/denial.h"

#define TEXT_BYTES 256 /* a longer text has more to say */

extern const struct catalog_wordlist catalog_list_open_access_open,
	catalog_list_open_access_limit_prefix, catalog_list_open_access_filler,
	catalog_list_open_access_joint, catalog_list_open_access_lack;

/* Whether a word names a limit, and not the lack of one: "unbeschränkt", "bedingungslos". */
static bool is_limit(const char *word)
{
	static const char *const fronts[] = {"zugriffs", "zugangs", "nutzungs", "toegangs",
					     "gebruiks", "åtkomst", "tilgangs", "adgangs",
					     "bruks",    "käyttö",  "ein",      "ge",
					     "be",       "ال",      ""};

	if (catalog_wordlist_within(&catalog_list_open_access_lack, word) != NULL)
		return false;
	if (strstr(word, "schränkung") != NULL) /* German makes any compound of it */
		return true;
	for (size_t k = 0; k < COUNT(fronts); k++) {
		if (catalog_wordlist_prefix(&catalog_list_open_access_limit_prefix, word,
					    strlen(word)) != NULL)
			return true;
		if (catalog_starts_with(word, fronts[k]))
			word += strlen(fronts[k]);
	}
	return false;
}

static bool is_letter(char c)
{
	return (unsigned char)c >= 0x80 || isalnum((unsigned char)c) != 0;
}

/* In small letters, and with phrases in words that the lists have. */
static bool write_plain(const char *text, size_t len, char ret_lower[TEXT_BYTES])
{
	/* None grows. */
	static const struct {
		const char *phrase, *plain;
	} phrases[] = {
		{"’", "'"},
		{"–", ","},
		{" - ", ","},
		{"read-only", ""},
		{"read only", ""},
		{"of charge", ""},
		{"open government", "open"},
		{"government open", "open"},
		{"government data", "data"},
		{"gobierno abierto", "abierto"},
		{"del gobierno", ""},
		{"de gobierno", ""},
		{"access or use", "use"},
		{"access and use", "use"},
		{"access/use", "use"},
		{"use or access", "access"},
		{"use and access", "access"},
		{"use/access", "access"},
		{"zugangs- und", ""},
		{"zugriffs- und", ""},
		{"restrictions and conditions", "limit"},
		{"all users", "all"},
		{"personal data", "pii"},
		{"personal or", "pii or"},
		{"permission required", "limit"},
		{"permissions required", "limit"},
		{"permissions needed", "limit"},
		{"permission needed", "limit"},
		{"permission is required", "limit"},
		{"permission is needed", "limit"},
	};
	char copy[TEXT_BYTES];

	if (len >= sizeof copy)
		return false;
	(void)snprintf(copy, sizeof copy, "%.*s", (int)len, text); /* it fits */
	if (catalog_casefold_write(copy, ret_lower, TEXT_BYTES) == 0)
		return false;
	for (size_t i = 0; i < COUNT(phrases); i++)
		for (char *at = ret_lower; (at = strstr(at, phrases[i].phrase)) != NULL; at++) {
			memset(at, ' ', strlen(phrases[i].phrase));
			memcpy(at, phrases[i].plain, strlen(phrases[i].plain));
		}
	return true;
}

/* Where a clause is, after a word. */
enum clause {
	PLAIN,
	DENYING, /* a limit must follow: "no" */
	DENIED,  /* "no fee" */
	FURTHER, /* another may follow: "no fee or" */
	NOTHING, /* "none": of limits, unless more is said, as in "none available" */
	OTHER,   /* it does not plainly say "open" */
};

static enum clause after_filler(enum clause clause, const char *word)
{
	if (clause == DENYING && catalog_wordlist_has(&catalog_list_open_access_joint, word))
		return OTHER;
	return clause == DENIED && strcmp(word, "or") == 0 ? FURTHER : clause;
}

static enum clause after_word(enum clause clause, const char *word, bool *is_said)
{
	/* Here, where each word is known, "ni" is Slovene. */
	if (catalog_denial_of(word, strlen(word)) != CATALOG_DENIAL_NONE || strcmp(word, "ni") == 0)
		return clause == DENYING ? OTHER : DENYING; /* "no access without login" */
	if (catalog_wordlist_has(&catalog_list_open_access_filler, word))
		return after_filler(clause, word);
	if (clause == DENIED && catalog_one_of_words(word, "apply restrictions constraints"))
		return DENIED; /* but not "apply online" */
	if (clause == DENIED && catalog_one_of_words(word, "free frei"))
		return OTHER; /* "not fee-free" */
	*is_said = true;
	if (catalog_wordlist_has(&catalog_list_open_access_open, word))
		return clause == DENYING || clause == NOTHING ? OTHER : clause;
	return (clause == DENYING || clause == FURTHER) && is_limit(word) ? DENIED : OTHER;
}

static enum clause after_sign(enum clause clause, char sign)
{
	if (strchr(" -'_", sign) != NULL)
		return clause;
	if (clause == DENYING || sign == '?')
		return OTHER;
	if (sign == '/')
		return clause == DENIED ? FURTHER : clause;
	return PLAIN;
}

bool catalog_open_words_are(const char *text, size_t len)
{
	char lower[TEXT_BYTES], word[TEXT_BYTES];
	enum clause clause = PLAIN;
	bool is_said = false;

	if (!write_plain(text, len, lower))
		return false;
	for (const char *at = lower; *at != '\0' && clause != OTHER;) {
		size_t letters = 0;

		while (is_letter(at[letters]))
			letters++;
		if (letters == 0) {
			clause = after_sign(clause, *at++);
			continue;
		}
		(void)snprintf(word, sizeof word, "%.*s", (int)letters, at); /* it fits */
		if (at == lower && strcmp(word, "none") == 0) { /* but not "access: none" */
			clause = NOTHING;
			is_said = true;
		} else {
			clause = after_word(clause, word, &is_said);
		}
		at += letters;
	}
	return is_said && clause != DENYING && clause != OTHER;
}
