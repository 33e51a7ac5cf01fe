/* catalog/vocabulary/permission.c - recognises permissions in free text.  Without its stop words,
 * the text must be a sequence of phrases from catalog/data/permissions.txt, and one of them must
 * permit use.  An attribution phrase may be followed by names. */
#include "catalog/vocabulary/permission.h"

#include <ctype.h>
#include <errno.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/casefold.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/licences.h"

#define TEXT_MAX   240 /* bytes; a longer text has further terms */
#define WORDS_MAX  40
#define WORD_BYTES 40

extern const struct catalog_wordlist catalog_list_permissions_may, catalog_list_permissions_source,
	catalog_list_permissions_about, catalog_list_permissions_nc, catalog_list_permissions_link,
	catalog_list_permissions_first, catalog_list_permissions_nd, catalog_list_permissions_noun,
	catalog_list_permission_stop_words, catalog_list_permissions_everything,
	catalog_list_permissions_commerce, catalog_list_permissions_sharing;

enum role {
	MAY = 1,    /* permits use */
	SOURCE = 2, /* requires attribution */
	ABOUT = 4,  /* qualifies attribution: "must", "required" */
	NC = 8,     /* no commercial use */
	LINK = 16,  /* a connective with no meaning of its own */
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
	char text[WORD_BYTES]; /* in lower case */
	bool is_name;          /* begins with a capital letter */
	bool after_sign;       /* follows the end of a sentence or clause */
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

/* Whether a character is punctuation: ASCII, Latin-1, general, East Asian or Arabic. */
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

/* Split a text into words, omitting stop words. */
static int split(const char *text, size_t len, struct words *ret_words)
{
	bool after_sign = false;
	size_t start = 0, used = 0; /* the pending word is [start, used) */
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

/* Return the number of words from at on that match the phrase, or 0. */
static size_t match(const struct words *words, size_t at, const char *phrase, size_t len)
{
	size_t used = 0, first = at;

	if (phrase[0] != words->each[at].text[0]) /* fast path */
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
		else if ((unsigned char)word[0] < 0xe3) /* inside a word, unless Chinese */
			return 0;
	}
	return 0;
}

/* Find the longest phrase at a position.  Returns its number of words and sets its roles. */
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

/* Whether a capitalised word may be a name rather than a restriction such as "(Academic Only)" or
 * "CC BY-SA". */
static bool may_be_name(const struct word *word)
{
	static const char limits[] = "no non not noncommercial only except unless cc nc nd "
				     "não nicht pas nur solo sólo apenas seulement uniquement";

	return word->is_name && !word->after_sign && !catalog_one_of_words(word->text, limits);
}

/* Skip the names after an attribution phrase.  If the phrase is capitalised too, as in a title or
 * in German, names cannot be recognised. */
static size_t skip_names(const struct words *words, size_t at)
{
	if (!words->each[at - 1].is_name)
		while (at < words->count && may_be_name(&words->each[at]))
			at++;
	return at;
}

/* Read the terms of a text.  Every word must be known, and one of the needed roles must occur. */
static int read_terms(const char *text, size_t len, unsigned needed, unsigned *ret_terms)
{
	bool about = false, source = false; /* seen since the last phrase of another role */
	struct words words;
	unsigned all = 0, last = 0;

	if (len > TEXT_MAX || split(text, len, &words) != 0)
		return -ENOENT;
	for (size_t at = 0; at < words.count;) {
		unsigned roles, next = NC | ND | SOURCE | ((last & NC) != 0 ? NOUN : 0);
		size_t count = find(&words, at, &roles);

		/* A negation may extend further: "do not modify, copy and distribute". */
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

static bool mentions(const char *lower, const struct catalog_wordlist *phrases)
{
	for (size_t i = 0; i < phrases->count; i++)
		if (memmem(lower, strlen(lower), phrases->entries[i].word, phrases->entries[i].len))
			return true;
	return false;
}

bool catalog_permission_names(const char *text, const char *purpose)
{
	char lower[3 * TEXT_MAX];

	if (catalog_one_of_words(purpose, "research education"))
		return true;
	if (catalog_casefold_write(text, lower, sizeof lower) == 0)
		return false;
	return mentions(lower, &catalog_list_permissions_everything) ||
	       (strcmp(purpose, "commercial") == 0 &&
		mentions(lower, &catalog_list_permissions_commerce)) ||
	       (strcmp(purpose, "redistribution") == 0 &&
		mentions(lower, &catalog_list_permissions_sharing));
}
