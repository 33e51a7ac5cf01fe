/* catalog/vocabulary/commons.c - recognises the names of Creative Commons licences.  A text matches
 * only if every word is known: the words of the titles of versions 2.0 to 4.0, in all their
 * languages. */
#include "catalog/vocabulary/commons.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/licences.h"

#define TEXT_MAX   200 /* a longer text is more than a name */
#define WORDS_MAX  24
#define WORD_BYTES 64

extern const struct catalog_wordlist catalog_list_creative_commons_cc,
	catalog_list_creative_commons_by, catalog_list_creative_commons_nc,
	catalog_list_creative_commons_nd, catalog_list_creative_commons_sa,
	catalog_list_creative_commons_zero, catalog_list_creative_commons_international,
	catalog_list_creative_commons_filler, catalog_list_creative_commons_not,
	catalog_list_creative_commons_bare, catalog_list_creative_commons_ports;

/* The meaning of a word in a licence name. */
enum part {
	BY = 1,
	NC = 2,
	ND = 4,
	SA = 8,
	ZERO = 16,
	OWN = 32,   /* names Creative Commons */
	WORLD = 64, /* "International", which only their names have after a version */
	REST = 128, /* a filler word */
	NOT = 256,  /* a negation, before "commercial" or "derivatives" */
	BARE = 512, /* means the opposite without a negation */
};

static const struct {
	enum part part;
	const struct catalog_wordlist *words;
} table[] = {
	{OWN, &catalog_list_creative_commons_cc},
	{BY, &catalog_list_creative_commons_by},
	{NC, &catalog_list_creative_commons_nc},
	{ND, &catalog_list_creative_commons_nd},
	{SA, &catalog_list_creative_commons_sa},
	{ZERO, &catalog_list_creative_commons_zero},
	{WORLD, &catalog_list_creative_commons_international},
	{REST, &catalog_list_creative_commons_filler},
	{NOT, &catalog_list_creative_commons_not},
	{BARE, &catalog_list_creative_commons_bare},
};

/* The meanings of a lower-case word; 0 if it cannot occur in a licence name. */
static unsigned parts_of(const char *word)
{
	unsigned parts = 0;

	for (size_t i = 0; i < sizeof table / sizeof *table; i++)
		if (catalog_wordlist_has(table[i].words, word))
			parts |= table[i].part;
	return parts;
}

/* The code of a jurisdiction to which versions 1.0 to 3.0 were ported ("österreich": "at"), or word
 * itself if it names none. */
static const char *port_of(const char *word)
{
	const char *port = catalog_wordlist_concept(&catalog_list_creative_commons_ports, word);

	return port != NULL ? port : word;
}

size_t catalog_commons_sign_len(const unsigned char *text, size_t len)
{
	if (len >= 3 &&
	    (text[0] == 0xe2 || text[0] == 0xef || (text[0] == 0xe3 && text[1] == 0x80)))
		return 3;
	return len >= 2 && text[0] == 0xc2 ? 2 : 0;
}

struct commons {
	unsigned parts;
	char version[4]; /* "4.0", or "" */
	char port[4];    /* of a country: "at" */
	bool has_not;    /* also "no" after the version, which may be Norway */
	bool after_deed; /* a language code may follow, and is ignored */
};

static bool take_port(struct commons *commons, const char *word)
{
	const char *country = word;

	word = port_of(country);
	if (word != country)
		commons->parts |= WORLD; /* a country name counts like "International" */
	if (strcmp(word, "igo") == 0 && commons->version[0] == '\0')
		return true; /* "CC BY-IGO" */
	if (strlen(word) != 2 && strcmp(word, "igo") != 0)
		return false;
	if (commons->version[0] == '\0' || commons->port[0] != '\0')
		return strcmp(commons->port, word) == 0;
	if (commons->version[0] != '4') /* version 4 has no ports, whatever a title says */
		(void)snprintf(commons->port, sizeof commons->port, "%.3s", word);
	return true;
}

static bool take_digits(struct commons *commons, const char *word)
{
	size_t have = strlen(commons->version);

	if (have == 0 && commons->parts == OWN && strcmp(word, "0") == 0) {
		commons->parts |= ZERO; /* "CC-0" */
		return true;
	}
	if (strlen(word) != 1 || have == 3)
		return strcmp(word, "0") == 0 || strcmp(word, commons->version) == 0;
	(void)snprintf(commons->version + have, sizeof commons->version - have,
		       have == 0 ? "%s" : ".%s", word);
	return true;
}

/* Consume a word.  Returns whether it can occur in the name of a Creative Commons licence. */
static bool take(struct commons *commons, const char *word)
{
	size_t len = strlen(word);
	unsigned parts;

	if (isdigit((unsigned char)word[0]))
		return take_digits(commons, word);
	parts = parts_of(word);
	commons->has_not = commons->has_not || parts == NOT;
	if (parts != 0 &&
	    !(len == 2 && (parts == REST || parts == NOT) && commons->version[0] != '\0')) {
		commons->parts |= parts;
		commons->after_deed = commons->after_deed || strcmp(word, "deed") == 0;
		return true;
	}
	return commons->after_deed ? len == 2 : take_port(commons, word);
}

/* Whether the words name a Creative Commons licence.  "Attribution 4.0 International" is
 * sufficient. */
static bool is_commons(const struct commons *commons)
{
	return (commons->parts & OWN) != 0 ||
	       ((commons->parts & BY) != 0 && (commons->parts & WORLD) != 0 &&
		strlen(commons->version) == 3);
}

/* Parse a name.  Repetitions count once, as in "4.0 International (CC BY 4.0)". */
static bool read_commons(const char *name, size_t name_len, struct commons *ret_commons)
{
	char plain[TEXT_MAX + 1], text[2 * TEXT_MAX + 1], word[WORD_BYTES];
	struct commons commons = {0};
	size_t count = 0, taken = 0, len;

	memcpy(plain, name, name_len);
	plain[name_len] = '\0';
	len = catalog_casefold_write(plain, text, sizeof text);
	for (size_t i = 0; i <= len; i++) {
		unsigned char c = i < len ? (unsigned char)text[i] : ' ';
		size_t sign =
			i < len ? catalog_commons_sign_len((const unsigned char *)text + i, len - i)
				: 0;
		bool digit = isdigit(c) != 0, parts = sign > 0 || (c < 0x80 && !isalnum(c));

		/* A digit starts a new word ("by4"), except in "CC0". */
		if (count > 0 &&
		    (parts || isdigit((unsigned char)word[count - 1]) ||
		     (digit && !(count == 2 && c == '0' && memcmp(word, "cc", 2) == 0)))) {
			word[count] = '\0';
			count = 0;
			if (taken++ == WORDS_MAX)
				return false;
			if (strlen(commons.version) == 3 && isdigit((unsigned char)word[0])) {
				if (strchr(commons.version, word[0]) == NULL)
					return false;
			} else if (!take(&commons, word)) {
				return false;
			}
		}
		if (parts) {
			i += sign > 0 ? sign - 1 : 0;
			continue;
		}
		if (count == sizeof word - 1)
			return false;
		word[count++] = (char)c;
	}
	*ret_commons = commons;
	return is_commons(&commons);
}

static unsigned terms_of(unsigned parts)
{
	return CATALOG_LICENCES_SOURCE |
	       ((parts & ND) != 0 ? CATALOG_LICENCES_NO_CHANGES : CATALOG_LICENCES_CHANGES) |
	       ((parts & NC) != 0 ? CATALOG_LICENCES_NO_COMMERCE : 0) |
	       ((parts & SA) != 0 ? CATALOG_LICENCES_ALIKE : 0);
}

int catalog_commons_read(const char *text, size_t len, struct catalog_commons *ret_commons)
{
	struct commons commons;
	unsigned parts;

	if (len > TEXT_MAX || !read_commons(text, len, &commons))
		return -ENOENT;
	parts = commons.parts & (BY | NC | ND | SA);
	*ret_commons = (struct catalog_commons){.terms = 0};
	if ((commons.parts & NOT) != 0 && (parts & (NC | ND)) == 0)
		return -ENOENT; /* "Nicht unter CC BY 4.0" */
	if ((commons.parts & BARE) != 0 && !commons.has_not)
		return -ENOENT; /* "CC BY 4.0, uso comercial" */
	if ((commons.parts & ZERO) != 0)
		return parts == 0 ? 0 : -ENOENT;
	if ((parts & BY) == 0 || (parts & (ND | SA)) == (ND | SA))
		return -ENOENT;
	ret_commons->terms = terms_of(parts);
	(void)snprintf(ret_commons->letters, sizeof ret_commons->letters, "BY%s%s%s",
		       (parts & NC) != 0 ? "-NC" : "", (parts & ND) != 0 ? "-ND" : "",
		       (parts & SA) != 0 ? "-SA" : "");
	if (strlen(commons.version) == 1)
		memcpy(commons.version + 1, ".0", sizeof ".0"); /* "CC BY 4" */
	memcpy(ret_commons->version, commons.version, sizeof commons.version);
	memcpy(ret_commons->port, commons.port, sizeof commons.port);
	return 0;
}
