/* catalog/vocabulary/licence.c - licence recognition.  Creative Commons names consist of a few
 * known words, which commons_read() parses.  Other licences are looked up in a table, comparing
 * only letters and digits. */
#include "catalog/vocabulary/licence.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/casefold.h"
#include "catalog/base/url.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/licences.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/placeholder.h"

#define TEXT_MAX    200 /* a longer text is not just a name */
#define NAMES_MAX   2048
#define ITALY       "w3id.org/italia/controlled-vocabulary/licences/"
#define COMMONS_LEN (sizeof "creativecommons.org/" - 1)

extern const struct catalog_wordlist catalog_list_licence_placeholders;

/* --- Creative Commons ------------------------------------------------------------------------- */

/* Recognises Creative Commons licences by the components of their names, in many languages.
 *
 * A text matches only if every word is known: the words of the titles of versions 2.0 to 4.0, in
 * all their languages. */

struct commons {
	unsigned terms;   /* bits of enum catalog_licences_terms */
	char letters[12]; /* "BY-NC-SA"; "": CC0 */
	char version[4];  /* "4.0"; "" if not stated */
	char port[4];     /* jurisdiction of a ported licence: "at"; "" if unported */
};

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

/* Return the length of the ignorable non-ASCII punctuation at the start of text, or 0: dashes and
 * quotes (U+2000 to 2FFF), East Asian brackets and commas (U+3000 to 303F), full-width symbols
 * (U+FF00 and up), a middle dot, (c). */
static size_t commons_sign_len(const unsigned char *text, size_t len)
{
	if (len >= 3 &&
	    (text[0] == 0xe2 || text[0] == 0xef || (text[0] == 0xe3 && text[1] == 0x80)))
		return 3;
	return len >= 2 && text[0] == 0xc2 ? 2 : 0;
}

struct commons_words {
	unsigned parts;
	char version[4]; /* "4.0", or "" */
	char port[4];    /* of a country: "at" */
	bool has_not;    /* also "no" after the version, which may be Norway */
	bool after_deed; /* a language code may follow, and is ignored */
};

static bool take_port(struct commons_words *commons, const char *word)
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

static bool take_digits(struct commons_words *commons, const char *word)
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
static bool take(struct commons_words *commons, const char *word)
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
static bool is_commons(const struct commons_words *commons)
{
	return (commons->parts & OWN) != 0 ||
	       ((commons->parts & BY) != 0 && (commons->parts & WORLD) != 0 &&
		strlen(commons->version) == 3);
}

/* Parse a name.  Repetitions count once, as in "4.0 International (CC BY 4.0)". */
static bool read_commons(const char *name, size_t name_len, struct commons_words *ret_commons)
{
	char plain[TEXT_MAX + 1], text[2 * TEXT_MAX + 1], word[WORD_BYTES];
	struct commons_words commons = {0};
	size_t count = 0, taken = 0, len;

	memcpy(plain, name, name_len);
	plain[name_len] = '\0';
	len = catalog_casefold_write(plain, text, sizeof text);
	for (size_t i = 0; i <= len; i++) {
		unsigned char c = i < len ? (unsigned char)text[i] : ' ';
		size_t sign =
			i < len ? commons_sign_len((const unsigned char *)text + i, len - i) : 0;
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

/* Parse text[0..len), which must name a licence and nothing else.  Returns 0, -ENOENT. */
static int commons_read(const char *text, size_t len, struct commons *ret_commons)
{
	struct commons_words commons;
	unsigned parts;

	if (len > TEXT_MAX || !read_commons(text, len, &commons))
		return -ENOENT;
	parts = commons.parts & (BY | NC | ND | SA);
	*ret_commons = (struct commons){.terms = 0};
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

/* --- all licences ----------------------------------------------------------------------------- */

/* Return the length of an insignificant "version", "ver" or "v" before a number, or 0. */
static size_t idle_len(const unsigned char *text, size_t len, size_t at)
{
	static const char *const idle[] = {"version", "ver", "v"};

	if (at > 0 && (text[at - 1] >= 0x80 || isalnum(text[at - 1])))
		return 0;
	for (size_t i = 0; i < sizeof idle / sizeof *idle; i++) {
		size_t word = strlen(idle[i]), next = at + word;

		if (next >= len || strncasecmp((const char *)text + at, idle[i], word) != 0)
			continue;
		while (next < len && strchr(". /", text[next]) != NULL)
			next++;
		if (next < len && isdigit(text[next]))
			return next - at;
	}
	return 0;
}

/* Return the length of an insignificant ".0" after an integer, as in "version 2.0", or 0. */
static size_t idle_fraction(const unsigned char *text, size_t len, size_t at)
{
	return at > 0 && isdigit(text[at - 1]) && at + 1 < len && strchr("._-", text[at]) != NULL &&
			       text[at + 1] == '0' &&
			       (at + 2 == len || (!isalnum(text[at + 2]) && text[at + 2] != '.'))
		       ? 2
		       : 0;
}

/* Return the next letter or digit from *at on, in lower case, or 0 at the end.  Western European
 * letters take two bytes, and the second determines the case.  "License" is read as "licence". */
static unsigned char next_letter(const unsigned char *text, size_t len, size_t *at)
{
	while (*at < len) {
		unsigned char c = text[*at];
		size_t sign = commons_sign_len(text + *at, len - *at);

		if (sign == 0 && (c | 0x20) == 'v')
			sign = idle_len(text, len, *at);
		else if (sign == 0 && !isalnum(c))
			sign = idle_fraction(text, len, *at);
		if (sign > 0) {
			*at += sign;
			continue;
		}
		if ((c | 0x20) == 's' && *at >= 5 &&
		    strncasecmp((const char *)text + *at - 5, "licen", 5) == 0)
			c = 'c';
		(*at)++;
		if (*at >= 2 && text[*at - 2] == 0xc3 && c >= 0x80 && c <= 0x9e)
			return c | 0x20;
		if (c >= 0x80 || isalnum(c))
			return (unsigned char)tolower(c);
	}
	return 0;
}

static bool is_same(const char *a, size_t a_len, const char *b, size_t b_len)
{
	size_t a_at = 0, b_at = 0;

	for (;;) {
		unsigned char c = next_letter((const unsigned char *)a, a_len, &a_at);

		if (c != next_letter((const unsigned char *)b, b_len, &b_at))
			return false;
		if (c == 0)
			return true;
	}
}

/* --- the table ---------------------------------------------------------------------------- */

/* The names of all rows, in table order: ids, common spellings and the URL. */
static struct name {
	uint32_t hash;
	uint16_t row, len;
	const char *text;
} names[NAMES_MAX];
static size_t name_count;

/* Texts that is_same() considers equal have the same hash. */
static uint32_t hash_of(const char *text, size_t len)
{
	uint32_t hash = 0;
	unsigned char letter;

	for (size_t at = 0; (letter = next_letter((const unsigned char *)text, len, &at)) != 0;)
		hash = hash * 31 + letter;
	return hash;
}

static void add_name(size_t row, const char *text, size_t len)
{
	assert(name_count < NAMES_MAX);
	names[name_count++] = (struct name){hash_of(text, len), (uint16_t)row, (uint16_t)len, text};
}

static void list_names(void)
{
	for (size_t i = 0; i < catalog_licences_count; i++) {
		const struct catalog_licences_row *row = &catalog_licences_table[i];
		const char *ids[] = {row->name, row->spdx, row->eu};

		for (size_t k = 0; k < sizeof ids / sizeof *ids; k++)
			if (ids[k] != NULL)
				add_name(i, ids[k], strlen(ids[k]));
		for (const char *name = row->names, *end; *name != '\0';
		     name = end + (*end == '|')) {
			end = strchrnul(name, '|');
			add_name(i, name, (size_t)(end - name));
		}
		if (row->url != NULL) {
			struct catalog_span url = catalog_url_core(row->url);

			add_name(i, (const char *)url.bytes, url.len);
		}
	}
}

static void copy_id(char ret_id[CATALOG_LICENCE_ID_BYTES], const char *id)
{
	(void)snprintf(ret_id, CATALOG_LICENCE_ID_BYTES, "%s", id != NULL ? id : "");
}

/* Return CKAN's generic licence id for these terms. */
static const char *ckan_kind(unsigned terms)
{
	if ((terms & (CATALOG_LICENCES_ASK | CATALOG_LICENCES_NOTHING)) != 0)
		return "other-closed";
	if ((terms & (CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_ASK_COMMERCE)) != 0)
		return "other-nc";
	if (!catalog_licence_is_open(terms))
		return "other-closed";
	if ((terms & CATALOG_LICENCES_ALIKE) != 0)
		return "other-open";
	return (terms & CATALOG_LICENCES_SOURCE) != 0 ? "other-at" : "other-pd";
}

static void give_row(const struct catalog_licences_row *row, struct catalog_licence *licence)
{
	struct catalog_span core = catalog_url_core(row->url != NULL ? row->url : row->name);

	*licence = (struct catalog_licence){.terms = row->terms};
	(void)snprintf(licence->address, sizeof licence->address, "%.*s", (int)core.len,
		       (const char *)core.bytes);
	if (row->url != NULL)
		(void)snprintf(licence->url, sizeof licence->url, "%s", row->url);
	(void)snprintf(licence->name, sizeof licence->name, "%s", row->name);
	copy_id(licence->spdx, row->spdx);
	copy_id(licence->eu, row->eu);
	copy_id(licence->ckan, row->ckan != NULL ? row->ckan : ckan_kind(row->terms));
}

/* --- Creative Commons ------------------------------------------------------------------------- */

/* Whether SPDX has an id for this country-specific version. */
static bool spdx_has_port(const char *letters, const char *version, const char *port)
{
	static const char *const known[] = {
		"BY-2.5-AU",       "BY-3.0-AT",        "BY-3.0-AU",        "BY-3.0-DE",
		"BY-3.0-IGO",      "BY-3.0-NL",        "BY-3.0-US",        "BY-NC-3.0-DE",
		"BY-NC-ND-3.0-DE", "BY-NC-ND-3.0-IGO", "BY-NC-SA-2.0-DE",  "BY-NC-SA-2.0-FR",
		"BY-NC-SA-2.0-UK", "BY-NC-SA-3.0-DE",  "BY-NC-SA-3.0-IGO", "BY-ND-3.0-DE",
		"BY-SA-2.0-UK",    "BY-SA-2.1-JP",     "BY-SA-3.0-AT",     "BY-SA-3.0-DE",
		"BY-SA-3.0-IGO"};
	char id[CATALOG_LICENCE_ID_BYTES];

	(void)snprintf(id, sizeof id, "%s-%s-%s", letters, version, port);
	for (size_t i = 0; i < sizeof known / sizeof *known; i++)
		if (strcasecmp(known[i], id) == 0)
			return true;
	return false;
}

static void give_zero(struct catalog_licence *licence)
{
	static const struct catalog_licences_row zero = {
		"https://creativecommons.org/publicdomain/zero/1.0/",
		"CC0 1.0",
		"CC0-1.0",
		"cc-zero",
		"CC0",
		0,
		""};

	give_row(&zero, licence);
}

/* Set the ids of a Creative Commons licence.  SPDX and EU ids need a version.  port is in upper
 * case. */
static void give_commons_ids(const char *letters, const char *version, const char *port,
			     struct catalog_licence *licence)
{
	bool in_eu = port[0] == '\0' || strcmp(port, "AT") == 0 || strcmp(port, "NL") == 0;
	size_t len = 3;

	copy_id(licence->ckan, (licence->terms & CATALOG_LICENCES_NO_CHANGES) != 0
				       ? ckan_kind(licence->terms)
			       : (licence->terms & CATALOG_LICENCES_NO_COMMERCE) != 0 ? "cc-nc"
			       : (licence->terms & CATALOG_LICENCES_ALIKE) != 0       ? "cc-by-sa"
										      : "cc-by");
	if (strlen(version) != 3)
		return;
	if (port[0] == '\0' || spdx_has_port(letters, version, port))
		(void)snprintf(licence->spdx, sizeof licence->spdx, "CC-%s-%s%s%s", letters,
			       version, port[0] != '\0' ? "-" : "", port);
	if (!in_eu)
		return;
	memcpy(licence->eu, "CC_", 3);
	for (const char *c = letters; *c != '\0'; c++)
		if (*c != '-')
			licence->eu[len++] = *c;
	(void)snprintf(licence->eu + len, sizeof licence->eu - len, "_%c_%c%s%s", version[0],
		       version[2], port[0] != '\0' ? "_" : "", port);
}

static void give_commons(const struct commons *commons, struct catalog_licence *licence)
{
	const char *letters = commons->letters, *version = commons->version, *port = commons->port;
	char small[sizeof commons->letters], capitals[sizeof commons->port] = "";

	if (letters[0] == '\0') {
		give_zero(licence);
		return;
	}
	*licence = (struct catalog_licence){.terms = commons->terms};
	for (size_t i = 0; i < sizeof small; i++)
		small[i] = (char)tolower((unsigned char)letters[i]);
	for (size_t i = 0; port[i] != '\0'; i++)
		capitals[i] = (char)toupper((unsigned char)port[i]);
	(void)snprintf(licence->address, sizeof licence->address,
		       "creativecommons.org/licenses/%s%s%s%s%s", small,
		       version[0] != '\0' ? "/" : "", version, port[0] != '\0' ? "/" : "", port);
	(void)snprintf(licence->url, sizeof licence->url, "https://%.*s/",
		       (int)sizeof licence->url - 10, licence->address);
	(void)snprintf(licence->name, sizeof licence->name, "CC %s%s%s%s%s", letters,
		       version[0] != '\0' ? " " : "", version, port[0] != '\0' ? " " : "",
		       capitals);
	give_commons_ids(letters, version, capitals, licence);
}

/* --- texts -------------------------------------------------------------------------------- */

static bool is_at(const char *text, size_t len, const char *word)
{
	return len >= strlen(word) && strncasecmp(text, word, strlen(word)) == 0;
}

/* Strip the parts of a URL that do not identify the licence. */
static struct catalog_span strip(const char *text, size_t len)
{
	static const char *const fronts[] = {"https://", "http://", "www.", "spdx.org/licenses/",
					     "publications.europa.eu/resource/authority/licence/"};

	for (size_t i = 0; i < sizeof fronts / sizeof *fronts; i++) {
		size_t front = strlen(fronts[i]);

		if (len <= front || strncmp(text, fronts[i], front) != 0)
			continue;
		text += front;
		len -= front;
		if (i == 3 && len > 5 && memcmp(text + len - 5, ".html", 5) == 0)
			len -= 5;
	}
	/* Italy's vocabulary prefixes each name with a code: "A21_CCBY40". */
	if (len > strlen(ITALY) && memcmp(text, ITALY, strlen(ITALY)) == 0 &&
	    memchr(text + strlen(ITALY), '_', len - strlen(ITALY)) != NULL) {
		const char *name =
			(const char *)memchr(text + strlen(ITALY), '_', len - strlen(ITALY)) + 1;

		len -= (size_t)(name - text);
		text = name;
	}
	if (is_at(text, len, "creativecommons.org/") || is_at(text, len, "rightsstatements.org/"))
		for (size_t i = COMMONS_LEN; i < len; i++)
			if (text[i] == '?' || text[i] == '#' || is_at(text + i, len - i, "/deed") ||
			    is_at(text + i, len - i, "/legalcode"))
				len = i; /* drop the presentation form and the language */
	return (struct catalog_span){(const uint8_t *)text, len};
}

/* --- names ------------------------------------------------------------------------------------ */

static const struct catalog_licences_row *find_row(const char *text, size_t len)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	uint32_t hash;

	(void)pthread_once(&once, list_names); /* cannot fail with valid arguments */
	if (len > 4 && strncasecmp(text, "the ", 4) == 0) {
		text += 4;
		len -= 4;
	}
	hash = hash_of(text, len);
	for (size_t i = 0; len > 0 && i < name_count; i++)
		if (names[i].hash == hash && is_same(names[i].text, names[i].len, text, len))
			return &catalog_licences_table[names[i].row];
	return NULL;
}

/* Whether the letters are initials of words of the name, in order: "LO" for Licence Ouverte. */
static bool are_initials(const char *letters, size_t count, const char *name, size_t len)
{
	size_t found = 0;

	for (size_t i = 0; i < len && found < count; i++)
		if ((i == 0 || name[i - 1] == ' ') && name[i] == letters[found])
			found++;
	return count > 1 && found == count;
}

/* Find a name that has a synonym or its initials in parentheses. */
static const struct catalog_licences_row *find_named_twice(const char *text, size_t len)
{
	const char *open = memchr(text, '(', len);
	const char *close = open != NULL ? memchr(open, ')', len - (size_t)(open - text)) : NULL;
	const struct catalog_licences_row *row;
	char name[TEXT_MAX + 1];
	size_t inner, front;

	if (close == NULL || open == text)
		return NULL;
	front = (size_t)(open - text);
	inner = (size_t)(close - open) - 1;
	(void)snprintf(name, sizeof name, "%.*s%.*s", (int)front, text,
		       (int)(len - front - inner - 2), close + 1);
	row = find_row(name, strlen(name));
	return row != NULL && (are_initials(open + 1, inner, text, front) ||
			       find_row(open + 1, inner) == row)
		       ? row
		       : NULL;
}

int catalog_licence_read(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	struct catalog_span name = strip(text, len);
	const struct catalog_licences_row *row;
	struct commons commons;

	text = (const char *)name.bytes;
	len = name.len;
	if (len == 0 || len > TEXT_MAX)
		return -ENOENT;
	if (commons_read(text, len, &commons) == 0) {
		give_commons(&commons, ret_licence);
		return 0;
	}
	row = find_row(text, len);
	if (row == NULL)
		row = find_named_twice(text, len);
	if (row != NULL) {
		give_row(row, ret_licence);
		return 0;
	}
	for (size_t i = 0; i < catalog_list_licence_placeholders.count; i++)
		if (is_same(catalog_list_licence_placeholders.entries[i].word,
			    catalog_list_licence_placeholders.entries[i].len, text, len))
			return -ENODATA;
	return catalog_placeholder_is(text, len) ? -ENODATA : -ENOENT;
}

static void read_name_or_terms(const char *text, size_t len,
			       struct catalog_licence_known *ret_known)
{
	ret_known->found = catalog_licence_text_read(text, len, &ret_known->licence);
	if (ret_known->found != 0)
		ret_known->licence = (struct catalog_licence){.terms = CATALOG_LICENCES_ASK};
	if (ret_known->found == -ENOENT) /* on failure the terms stay "ask" */
		(void)catalog_permission_read(text, len, &ret_known->licence.terms);
}

int catalog_licence_recall(struct catalog_licence_memory *memory, const char *text, size_t len,
			   struct catalog_licence *ret_licence)
{
	struct catalog_licence_known unkept = {.found = 0}, *known = &unkept;
	size_t number = CATALOG_MEMO_COUNT;
	bool is_known = memory != NULL && catalog_memo_find(&memory->recent, text, len, &number);

	if (number < CATALOG_MEMO_COUNT)
		known = &memory->known[number];
	if (!is_known)
		read_name_or_terms(text, len, known);
	*ret_licence = known->licence;
	return known->found;
}

struct catalog_span catalog_licence_core(const char *text)
{
	const char *link = strstr(text, "](http"), *start = link != NULL ? link + 2 : text;
	const char *end = link != NULL ? strchr(start, ')') : NULL;
	struct catalog_span core = catalog_url_core(start);

	if (end != NULL)
		core.len = (size_t)(end - (const char *)core.bytes);
	while (core.len > 0 && core.bytes[core.len - 1] == '/')
		core.len--;
	return core;
}

int catalog_licence_find(const char *text, size_t len, char ret_address[CATALOG_LICENCE_BYTES])
{
	struct catalog_licence licence;
	int r = catalog_licence_read(text, len, &licence);

	if (r == 0)
		memcpy(ret_address, licence.address, sizeof licence.address);
	return r;
}

bool catalog_licence_is_open(unsigned terms)
{
	return (terms & ~(unsigned)(CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_ALIKE |
				    CATALOG_LICENCES_CHANGES)) == 0;
}
