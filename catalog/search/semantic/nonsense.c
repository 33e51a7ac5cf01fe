#include "catalog/search/semantic/nonsense.h"

#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"

#define WORD_BYTES_MAX 100 /* the rest of a longer word is not examined */
#define REPEATS_MIN    5   /* Estonian has four equal letters within a word */
#define ACRONYM_MAX    5   /* letters without a vowel, as in "LGBTQ" */
#define RANDOM_MIN     4   /* letters of a shorter word with two rare ones, as in "zxqv" */

extern const struct catalog_wordlist catalog_list_keyboard;

/* Every character beyond ASCII counts as a letter. */
static bool is_letter(char c)
{
	return (uint8_t)c >= 0x80 || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static bool has_held_key(const char *word, size_t len)
{
	uint32_t character, last = 0;
	unsigned repeats = 0, count = 0;

	for (int n; repeats < REPEATS_MIN && (n = catalog_utf8_next(word, len, &character)) > 0;
	     word += n, len -= (size_t)n) {
		repeats = character == last ? repeats + 1 : 1;
		last = character;
		count++;
	}
	return repeats == REPEATS_MIN || (repeats == REPEATS_MIN - 1 && count == repeats);
}

static bool is_unpronounceable(const char *word, size_t len)
{
	size_t longest = 0, rare = 0;

	/* In Czech and Welsh, r and w can be vowels, so they end a run of consonants. */
	for (size_t at = 0; at < len; at++) {
		size_t run = strspn(word + at, "bcdfghjklmnpqstvxz");

		longest = run > longest ? run : longest;
		rare += strchr("jqxz", word[at]) != NULL &&
			(len >= ACRONYM_MAX || strchr(word, word[at]) == word + at); /* "xlsx" */
	}
	if (strspn(word, "bcdfghjklmnpqrstvwxz") == len && (longest >= 3 || rare >= 3))
		return len > ACRONYM_MAX || (len >= RANDOM_MIN && rare >= 2);
	/* Hands that rest on the middle row type "ajsdhakjsd". */
	return strspn(word, "asdfghjkl") == len && memchr(word, 'j', len) != NULL && longest >= 4;
}

static bool is_random(const char *text, size_t len)
{
	char word[WORD_BYTES_MAX + 1] = "";

	len = len < WORD_BYTES_MAX ? len : WORD_BYTES_MAX;
	for (size_t i = 0; i < len; i++)
		word[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] - 'A' + 'a' : text[i]);
	return has_held_key(word, len) || is_unpronounceable(word, len) ||
	       catalog_wordlist_within(&catalog_list_keyboard, word) != NULL;
}

bool catalog_nonsense_is(const char *text, bool is_unmatched)
{
	size_t all = 0, random = 0;

	while (*text != '\0') {
		size_t len = 0;

		while (is_letter(text[len]))
			len++;
		/* Capitals are not folded here, because such a word may be an acronym. */
		if (is_unmatched && len > 0 && is_unpronounceable(text, len))
			return true;
		all += len;
		random += len > 0 && is_random(text, len) ? len : 0;
		text += len > 0 ? len : 1;
	}
	return 2 * random >= all;
}
