/* catalog/vocabulary/permission.c - the words of a text, without articles and the like, must be
 * phrases of catalog/data/permissions.txt, one after the other, and one of them must permit use.
 * What asks for the source may say whose it is: names follow it. */
#include "catalog/vocabulary/permission.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/casefold.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/licences.h"

#define TEXT_MAX   240 /* bytes; a longer text has more to say */
#define WORDS_MAX  40
#define WORD_BYTES 40

extern const struct catalog_wordlist catalog_list_permissions_may, catalog_list_permissions_source,
	catalog_list_permissions_about, catalog_list_permissions_nc, catalog_list_permissions_link,
	catalog_list_permissions_first, catalog_list_permissions_nd, catalog_list_permissions_noun,
	catalog_list_permission_stop_words;

enum role {
	MAY = 1,    /* permits use */
	SOURCE = 2, /* asks for the source */
	ABOUT = 4,  /* says how, beside such: "must", "required" */
	NC = 8,     /* no commercial use */
	LINK = 16,  /* nothing by itself */
	FIRST = 32, /* only at the start: "sharing and commercial use prohibited" says more */
	ND = 64,    /* no changes */
	NOUN = 128, /* ends the phrase before it: "for commercial" "purposes" */
};

static const struct {
	enum role role;
	const struct catalog_wordlist *phrases;
} table[] = {
	{MAY, &catalog_list_permissions_may},     {SOURCE, &catalog_list_permissions_source},
	{ABOUT, &catalog_list_permissions_about}, {NC, &catalog_list_permissions_nc},
	{LINK, &catalog_list_permissions_link},   {FIRST, &catalog_list_permissions_first},
	{ND, &catalog_list_permissions_nd},       {NOUN, &catalog_list_permissions_noun},
};

struct word {
	char text[WORD_BYTES]; /* in small letters */
	bool is_name;          /* begins with a capital letter */
	bool after_sign;       /* after what ends a sentence or a part of it */
};

struct words {
	size_t count;
	struct word each[WORDS_MAX];
};

/* Chinese is written without spaces: each of its characters is a word. */
static bool is_ideograph(uint32_t character)
{
	return character >= 0x3400 && character <= 0x9fff;
}

/* Signs beyond ASCII: Latin-1's, general punctuation, those of East Asia, Arabic's. */
static bool is_sign(uint32_t c)
{
	return c < 0x80 ? isalnum((int)c) == 0
			: c < 0xc0 || (c >= 0x2000 && c < 0x3040) || c >= 0xfe00 || c == 0x60c ||
				  c == 0x61b;
}

static int add_word(struct words *words, const char *text, size_t len, bool after_sign)
{
	struct word *word = &words->each[words->count];
	char plain[WORD_BYTES];

	if (words->count == WORDS_MAX || len >= sizeof plain)
		return -ENOENT;
	memcpy(plain, text, len);
	plain[len] = '\0';
	if (catalog_casefold_write(plain, word->text, sizeof word->text) == 0)
		return -ENOENT;
	word->is_name = strcmp(plain, word->text) != 0;
	word->after_sign = after_sign;
	words->count +=
		catalog_wordlist_has(&catalog_list_permission_stop_words, word->text) ? 0 : 1;
	return 0;
}

/* Split a text into its words, without the small ones. */
static int split(const char *text, size_t len, struct words *ret_words)
{
	bool after_sign = false;
	size_t start = 0, used = 0; /* the word before: [start, used) */
	int r = 0;

	ret_words->count = 0;
	for (size_t i = 0; r == 0 && i < len;) {
		uint32_t character;
		int taken = catalog_utf8_next(text + i, len - i, &character);

		if (taken < 0 || character == '?')
			return -ENOENT;
		if (is_sign(character) || is_ideograph(character)) {
			if (used > start) {
				r = add_word(ret_words, text + start, used - start, after_sign);
				after_sign = false;
			}
			if (r == 0 && is_ideograph(character))
				r = add_word(ret_words, text + i, (size_t)taken, false);
			after_sign =
				after_sign ||
				(is_sign(character) && character >= 0x21 &&
				 (character >= 0x80 || strchr("-'\":(", (int)character) == NULL));
			start = i + (size_t)taken;
		}
		i += (size_t)taken;
		used = i;
	}
	return r == 0 && used > start ? add_word(ret_words, text + start, used - start, after_sign)
				      : r;
}

/* How many of the words from at on are the phrase; 0 if they are not. */
static size_t match(const struct words *words, size_t at, const char *phrase, size_t len)
{
	size_t used = 0, first = at;

	if (phrase[0] != words->each[at].text[0]) /* most */
		return 0;
	for (; at < words->count; at++) {
		const char *word = words->each[at].text;
		size_t letters = strlen(word);

		if (letters > len - used || memcmp(phrase + used, word, letters) != 0)
			return 0;
		used += letters;
		if (used == len)
			return at + 1 - first;
		if (phrase[used] == ' ')
			used++;
		else if ((unsigned char)word[0] < 0xe3) /* within a word, but for Chinese */
			return 0;
	}
	return 0;
}

/* The longest phrase at a place: its number of words, and its roles. */
static size_t find(const struct words *words, size_t at, unsigned *ret_roles)
{
	size_t longest = 0;

	*ret_roles = 0;
	for (size_t i = 0; i < COUNT(table); i++)
		for (size_t k = 0; k < table[i].phrases->count; k++) {
			const struct catalog_wordlist_entry *phrase = &table[i].phrases->entries[k];
			size_t count = match(words, at, phrase->word, phrase->len);

			if (count < longest || count == 0 ||
			    (at > 0 &&
			     catalog_wordlist_has(&catalog_list_permissions_first, phrase->word)))
				continue;
			*ret_roles = (count == longest ? *ret_roles : 0) | table[i].role;
			longest = count;
		}
	return longest;
}

/* Whether a word with a capital letter may be a name, and no limit: "(Academic Only)", "CC BY-SA".
 */
static bool may_be_name(const struct word *word)
{
	static const char limits[] = "no non not noncommercial only except unless cc nc nd "
				     "não nicht pas nur solo sólo apenas seulement uniquement";

	return word->is_name && !word->after_sign && !catalog_one_of_words(word->text, limits);
}

/* Past the names of whose source it is.  Where a word that asks for it is in capitals too, as in a
 * title or in German, names cannot be told. */
static size_t skip_names(const struct words *words, size_t at)
{
	if (!words->each[at - 1].is_name)
		while (at < words->count && may_be_name(&words->each[at]))
			at++;
	return at;
}

/* The terms of a text of which each word is known, and which has one of the roles that are needed.
 */
static int read_terms(const char *text, size_t len, unsigned needed, unsigned *ret_terms)
{
	bool about = false, source = false; /* since what is neither */
	struct words words;
	unsigned all = 0, last = 0;

	if (len > TEXT_MAX || split(text, len, &words) != 0)
		return -ENOENT;
	for (size_t at = 0; at < words.count;) {
		unsigned roles, next = NC | ND | SOURCE | ((last & NC) != 0 ? NOUN : 0);
		size_t count = find(&words, at, &roles);

		/* A denial may reach further: "do not modify, copy and distribute". */
		if (count == 0 || ((last & (ND | FIRST)) != 0 && (roles & next) == 0))
			return -ENOENT;
		at += count;
		last = (roles & NOUN) != 0 ? last : roles;
		all |= roles & (MAY | NC | ND | SOURCE);
		if ((roles & SOURCE) != 0) {
			source = true;
			at = skip_names(&words, at);
		} else if ((roles & ABOUT) != 0) {
			about = about || (roles & LINK) == 0;
			if (source && strcmp(words.each[at - 1].text, "to") == 0)
				at = skip_names(&words, at); /* attribution to KNBS */
		} else {
			if (about && !source)
				return -ENOENT; /* something else is required */
			about = source = false;
		}
	}
	if ((all & needed) == 0 || (about && !source))
		return -ENOENT;
	*ret_terms = ((all & SOURCE) != 0 ? CATALOG_LICENCES_SOURCE : 0) |
		     ((all & NC) != 0 ? CATALOG_LICENCES_NO_COMMERCE : 0) |
		     ((all & ND) != 0 ? CATALOG_LICENCES_NO_CHANGES : 0);
	return 0;
}

int catalog_permission_read(const char *text, size_t len, unsigned *ret_terms)
{
	return read_terms(text, len, MAY, ret_terms);
}

int catalog_permission_read_limits(const char *text, size_t len, unsigned *ret_terms)
{
	return read_terms(text, len, NC | ND, ret_terms);
}

bool catalog_permission_is_open(const char *text, size_t len)
{
	unsigned terms;

	return read_terms(text, len, MAY | SOURCE, &terms) == 0 &&
	       (terms & ~(unsigned)CATALOG_LICENCES_SOURCE) == 0;
}
