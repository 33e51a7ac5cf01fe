#include "catalog/search/index/verbatim.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/text/letter.h"
#include "catalog/base/scan.h"

#define FNV_BASIS      CATALOG_INDEX_VERBATIM_BEGIN
#define FNV_PRIME      UINT64_C(1099511628211)
#define NAME_BYTES_MAX 2048 /* longer names are unlikely in a query */
#define PLAIN_MAX      24   /* maximum length of a name indexed as a plain word */
#define NAME_DIGITS    5

/* Term prefixes that no word starts with. */
#define TITLE '='
#define NAME  '~'

/* A digit of a term is any byte except those that mark word forms. */
#define DIGIT_LEAST 6
#define DIGIT_COUNT (256 - DIGIT_LEAST)

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/* Write the last count digits of a number. */
static void put_digits(uint64_t number, uint8_t *to, size_t count)
{
	for (; count > 0; count--, number /= DIGIT_COUNT)
		to[count - 1] = (uint8_t)(DIGIT_LEAST + number % DIGIT_COUNT);
}

bool catalog_index_verbatim_is(struct catalog_span term)
{
	return term.len > 0 && (term.bytes[0] == TITLE || term.bytes[0] == NAME);
}

/* --- titles ------------------------------------------------------------------------------- */

/* Chinese is hashed by simplified character, so that script and word segmentation do not matter. */
static bool is_chinese(const uint8_t *bytes, size_t len)
{
	return len >= 3 && bytes[0] >= 0xe4 && bytes[0] <= 0xe9;
}

uint64_t catalog_index_verbatim_add(uint64_t sum, struct catalog_span word)
{
	size_t i = 0;

	while (is_chinese(word.bytes + i, word.len - i)) {
		uint16_t letter = catalog_index_letter_simplify(
			(uint16_t)((word.bytes[i] & 0xf) << 12 | (word.bytes[i + 1] & 0x3f) << 6 |
				   (word.bytes[i + 2] & 0x3f)));

		sum = ((sum ^ letter) * FNV_PRIME ^ ' ') * FNV_PRIME;
		i += 3;
	}
	if (i > 0 && i == word.len)
		return sum;
	for (; i < word.len; i++)
		sum = (sum ^ word.bytes[i]) * FNV_PRIME;
	return (sum ^ ' ') * FNV_PRIME;
}

uint32_t catalog_index_verbatim_end(uint64_t sum)
{
	if (sum == FNV_BASIS)
		return 0;
	sum ^= sum >> 32;
	return (uint32_t)sum != 0 ? (uint32_t)sum : 1;
}

static int each_of_title(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	uint64_t *sum = arg;

	if (form == CATALOG_INDEX_TEXT_WORD)
		*sum = catalog_index_verbatim_add(*sum, word);
	return 0;
}

int catalog_index_verbatim_title(struct catalog_index_text *text, struct catalog_span title,
				 uint32_t *ret_title)
{
	uint64_t sum = FNV_BASIS;
	int r = catalog_index_text_words(text, title, 0, each_of_title, &sum);

	if (r != 0 || sum == FNV_BASIS)
		return r != 0 ? r : -ENOENT;
	*ret_title = catalog_index_verbatim_end(sum);
	return 0;
}

void catalog_index_verbatim_title_term(uint32_t title,
				       uint8_t ret_term[CATALOG_INDEX_VERBATIM_TITLE_BYTES])
{
	ret_term[0] = TITLE;
	put_digits(title, ret_term + 1, CATALOG_INDEX_VERBATIM_TITLE_BYTES - 1);
}

void catalog_index_verbatim_key(uint32_t title, char ret_key[CATALOG_INDEX_VERBATIM_KEY_BYTES])
{
	for (size_t i = 0; i + 1 < CATALOG_INDEX_VERBATIM_KEY_BYTES; i++, title >>= 6)
		ret_key[i] = digits[title & 63];
	ret_key[CATALOG_INDEX_VERBATIM_KEY_BYTES - 1] = '\0';
}

int catalog_index_verbatim_key_read(const char *key, uint32_t *ret_title)
{
	uint64_t title = 0;

	if (strlen(key) != CATALOG_INDEX_VERBATIM_KEY_BYTES - 1)
		return -EINVAL;
	for (size_t i = CATALOG_INDEX_VERBATIM_KEY_BYTES - 1; i > 0; i--) {
		const char *digit = strchr(digits, key[i - 1]);

		if (digit == NULL)
			return -EINVAL;
		title = title << 6 | (uint64_t)(digit - digits);
	}
	if (title == 0 || title > UINT32_MAX)
		return -EINVAL;
	*ret_title = (uint32_t)title;
	return 0;
}

/* --- names -------------------------------------------------------------------------------- */

/* Strip a prefix that only gives the kind of name, such as a URL scheme or "uuid:". */
static struct catalog_span without_kind(const char *name, size_t len)
{
	static const char *const kinds[] = {"urn:uuid:", "uuid:", "hdl:", "www."};
	const char *doi = catalog_index_facet_doi(name, len), *scheme;

	if (doi != NULL)
		return (struct catalog_span){(const uint8_t *)doi, (size_t)(name + len - doi)};
	scheme = catalog_scan_find(name, len, "://");
	if (scheme != NULL && scheme - name <= 8) {
		len -= (size_t)(scheme + 3 - name);
		name = scheme + 3;
	}
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		size_t own = strlen(kinds[i]);

		if (len > own && strncasecmp(name, kinds[i], own) == 0) {
			name += own;
			len -= own;
		}
	}
	return (struct catalog_span){(const uint8_t *)name, len};
}

struct name {
	uint64_t hash;
	uint8_t *bytes; /* the first PLAIN_MAX */
	size_t len;
	bool digit;
};

static void take_letter(struct name *name, uint8_t letter)
{
	name->hash = (name->hash ^ letter) * FNV_PRIME;
	name->digit |= (uint8_t)(letter - '0') < 10;
	if (name->len < PLAIN_MAX)
		name->bytes[name->len] = letter;
	name->len++;
}

static int each_of_name(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct name *name = arg;

	if (form != CATALOG_INDEX_TEXT_WORD)
		return 0;
	for (size_t i = 0; i < word.len; i++)
		take_letter(name, word.bytes[i]);
	return 0;
}

/* Fast path without the tokenizer for ASCII names, the usual case.  Returns false for others. */
static bool take_ascii(struct catalog_span name, struct name *made)
{
	struct name own = *made; /* a local copy stays in registers */

	if (catalog_scan_ascii(name.bytes, name.len) < name.len)
		return false;
	for (size_t i = 0, len = 0; i < name.len; i++) {
		uint8_t c = name.bytes[i];

		if ((uint8_t)((c | 0x20) - 'a') >= 26 && (uint8_t)(c - '0') >= 10)
			len = 0;
		else if (len++ < CATALOG_INDEX_TEXT_WORD_BYTES_MAX) /* long words are truncated */
			take_letter(&own, c | 0x20);                /* convert to lower case */
	}
	*made = own;
	return true;
}

int catalog_index_verbatim_name(struct catalog_index_text *text, struct catalog_span name,
				uint8_t ret_term[CATALOG_INDEX_TEXT_WORD_BYTES_MAX],
				size_t *ret_len)
{
	char decoded[NAME_BYTES_MAX];
	static const char opening[] = {'<', '(', '{', '[', '"', '\'', ' '};
	struct name made = {.hash = FNV_BASIS, .bytes = ret_term};
	struct catalog_span plain;
	size_t start = 0, len;
	int r = 0;

	if (name.len == 0 || name.len > sizeof decoded)
		return -ENOENT;
	len = catalog_url_decode((const char *)name.bytes, name.len, decoded);
	while (start < len && memchr(opening, decoded[start], sizeof opening) != NULL)
		start++;
	plain = without_kind(decoded + start, len - start);
	if (!take_ascii(plain, &made))
		r = catalog_index_text_words(text, plain, 0, each_of_name, &made);
	if (r != 0 || made.len == 0)
		return r != 0 ? r : -ENOENT;
	if (!made.digit && made.len <= PLAIN_MAX) {
		*ret_len = made.len;
		return 0;
	}
	ret_term[0] = NAME;
	put_digits(made.hash ^ made.hash >> 32, ret_term + 1, NAME_DIGITS);
	*ret_len = 1 + NAME_DIGITS;
	return 0;
}

struct giver {
	struct catalog_index_text *text;
	catalog_index_text_each each;
	void *arg;
};

static int give(const struct giver *giver, const char *name)
{
	uint8_t term[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
	int r = name == NULL ? -ENOENT
			     : catalog_index_verbatim_name(
				       giver->text,
				       (struct catalog_span){(const uint8_t *)name, strlen(name)},
				       term, &len);

	if (r != 0)
		return r == -ENOENT ? 0 : r;
	return giver->each(giver->arg, CATALOG_INDEX_TEXT_PART, (struct catalog_span){term, len});
}

int catalog_index_verbatim_names(struct catalog_index_text *text,
				 const struct catalog_value *listing, catalog_index_text_each each,
				 void *arg)
{
	const struct catalog_value *ids = catalog_value_get(listing, "identifier");
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const struct giver giver = {text, each, arg};
	int r = give(&giver, catalog_value_find_text(listing, "landingPage"));

	for (size_t i = 0; r == 0 && i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL)), *tail = id;

		for (const char *at = id; at != NULL && *at != '\0'; at++)
			if ((*at == '/' || *at == '#' || *at == ':') && at[1] != '\0')
				tail = at + 1;
		r = give(&giver, id);
		if (r == 0 && tail != id)
			r = give(&giver, tail);
	}
	for (size_t i = 0;
	     r == 0 && i < catalog_value_count(files) && i < CATALOG_INDEX_VERBATIM_NAMES_MAX;
	     i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		r = give(&giver, catalog_value_find_text(file, "downloadURL"));
		if (r == 0)
			r = give(&giver, catalog_value_find_text(file, "accessURL"));
	}
	return r;
}
