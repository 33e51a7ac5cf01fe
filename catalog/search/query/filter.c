#include "catalog/search/query/filter.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/index/value.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/region.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/use.h"

#define NAME_BYTES    64    /* of a country or language, with the NUL; a longer one is nobody's */
#define LICENCE_BYTES 128   /* likewise, or of a URL that has a name */
#define YEAR_BYTES    4
#define PARTS_MAX     CATALOG_FORMAT_NAMES_MAX /* values that one text stands for */
#define KNOWN_MAX     10000 /* years, or licences, that are looked at */
#define KINDS_MAX     256   /* licences that one name stands for: anybody can publish more */

static int add_term(struct catalog_buffer *values, struct catalog_span term)
{
	uint8_t len[2] = {(uint8_t)term.len, (uint8_t)(term.len >> 8)};
	int r = catalog_buffer_append(values, len, sizeof len);

	return r == 0 ? catalog_buffer_append(values, term.bytes, term.len) : r;
}

int catalog_index_filter_add(struct catalog_buffer *values, enum catalog_index_facet facet,
			     uint32_t id)
{
	uint8_t term[CATALOG_INDEX_VALUE_TERM_BYTES];

	return add_term(values, catalog_index_value_term(facet, id, term));
}

/* Append a folded value, if some listing has ever had it. */
static int add_value(struct catalog_txn *txn, const struct catalog_index_state *state,
		     struct catalog_buffer *values, enum catalog_index_facet facet,
		     struct catalog_span value)
{
	uint8_t term[2 + CATALOG_INDEX_TEXT_FOLD_BYTES_MAX] = {CATALOG_INDEX_TERMS_FILTER,
							       (uint8_t)facet};
	uint32_t id;
	int r;

	if (facet != CATALOG_INDEX_FACET_THEME_URL) {
		r = catalog_index_value_find(txn, state, facet, value, &id);
		if (r != 0)
			return r == -ENOENT ? 0 : r;
		return catalog_index_filter_add(values, facet, id);
	}
	if (value.len > sizeof term - 2)
		return 0;
	if (value.len > 0)
		memcpy(term + 2, value.bytes, value.len);
	return add_term(values, (struct catalog_span){term, 2 + value.len});
}

/* Where a theme is to be looked for, and as what. */
static enum catalog_index_facet ask_theme(struct catalog_span *theme,
					  char industry[CATALOG_INDEX_FACET_INDUSTRY_BYTES])
{
	const char *name;

	switch (catalog_theme_ask((const char *)theme->bytes, theme->len, &name)) {
	case CATALOG_THEME_CODE:
		*theme = (struct catalog_span){(const uint8_t *)name, strlen(name)};
		return CATALOG_INDEX_FACET_THEME;
	case CATALOG_THEME_INDUSTRY:
		catalog_index_facet_industry(name, industry);
		*theme = (struct catalog_span){(const uint8_t *)industry, strlen(industry)};
		return CATALOG_INDEX_FACET_THEME_URL;
	case CATALOG_THEME_WORD: return CATALOG_INDEX_FACET_THEME_URL;
	case CATALOG_THEME_ITSELF: break;
	}
	return memmem(theme->bytes, theme->len, "://", 3) != NULL ? CATALOG_INDEX_FACET_THEME_URL
								  : CATALOG_INDEX_FACET_THEME;
}

/* Without scheme and without a slash at its end. */
static struct catalog_span bare_licence(struct catalog_span licence)
{
	static const char *const schemes[] = {"https://", "http://"};

	for (size_t i = 0; i < 2; i++) {
		size_t len = strlen(schemes[i]);

		if (licence.len <= len || memcmp(licence.bytes, schemes[i], len) != 0)
			continue;
		licence.bytes += len;
		licence.len -= len;
		while (licence.len > 0 && licence.bytes[licence.len - 1] == '/')
			licence.len--;
		break;
	}
	return licence;
}

/* A licence that is asked for by name.  Empty fields match nothing. */
struct wanted {
	char name[LICENCE_BYTES]; /* "CC BY 4.0" */
	/* Its address finds all versions of "CC BY"; its CKAN id is kept only if that was typed. */
	struct catalog_licence licence;
	size_t name_len, address_len;
};

static void read_wanted(const char *text, size_t len, struct catalog_span value,
			struct wanted *wanted)
{
	char name[CATALOG_CONCEPT_NAME_BYTES];

	if (value.len < sizeof wanted->name)
		memcpy(wanted->name, value.bytes, value.len);
	if (catalog_concept_name(wanted->name, name) == 0)
		(void)snprintf(wanted->name, sizeof wanted->name, "%s", name);
	if (catalog_licence_read(text, len, &wanted->licence) != 0 ||
	    strlen(wanted->licence.ckan) != len || strncasecmp(wanted->licence.ckan, text, len) != 0)
		wanted->licence.ckan[0] = '\0';
	wanted->name_len = strlen(wanted->name);
	wanted->address_len = strlen(wanted->licence.address);
}

/* Whether a value is the wanted name, or lies below the wanted address. */
static bool is_wanted(const struct wanted *wanted, struct catalog_span value)
{
	const char *text = (const char *)value.bytes;
	size_t front = wanted->address_len;

	return (value.len > 0 && value.len == wanted->name_len &&
		strncasecmp(text, wanted->name, value.len) == 0) ||
	       (front > 0 && value.len > front && text[front] == '/' &&
		strncasecmp(text, wanted->licence.address, front) == 0);
}

/* Append the licences of the index that a name stands for.  Recognised ones are all compared, by
 * their stored names; of the others, only the text of the first KNOWN_MAX. */
static int add_licences(struct catalog_txn *txn, const char *text, size_t len,
			struct catalog_span value, struct catalog_buffer *values)
{
	const enum catalog_index_facet facet = CATALOG_INDEX_FACET_LICENCE;
	struct catalog_index_value_group group = {0};
	struct catalog_cursor *cursor = NULL;
	struct catalog_index_licence names;
	struct wanted wanted = {0};
	size_t count = 0;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_INDEX, &cursor);

	read_wanted(text, len, value, &wanted);
	for (uint32_t id = 0; r == 0 && count < KINDS_MAX; id++) {
		if ((r = catalog_index_value_licence(cursor, &id, &names)) != 0 ||
		    (r = catalog_index_value_get(txn, facet, id, &group, &value)) != 0)
			break;
		if ((names.name[0] != '\0' && strcasecmp(names.name, wanted.name) == 0) ||
		    (names.ckan[0] != '\0' && strcmp(names.ckan, wanted.licence.ckan) == 0) ||
		    (id >= KNOWN_MAX && is_wanted(&wanted, value))) {
			r = catalog_index_filter_add(values, facet, id);
			count++;
		}
	}
	catalog_store_cursor_close(cursor);
	r = r == -ENOENT ? 0 : r;
	for (uint32_t id = 0; r == 0 && id < KNOWN_MAX && count < 2 * KINDS_MAX &&
			      catalog_index_value_get(txn, facet, id, &group, &value) == 0;
	     id++)
		if (is_wanted(&wanted, value)) {
			r = catalog_index_filter_add(values, facet, id);
			count++;
		}
	return r;
}

/* Append the years of the index that lie in "2019..2021", of which either end may be left out. */
static int add_years(struct catalog_txn *txn, const char *text, size_t len, const char *dots,
		     struct catalog_buffer *values)
{
	struct catalog_index_value_group group = {0};
	size_t first = (size_t)(dots - text), last = len - first - 2;
	struct catalog_span known;
	int r = 0;

	if ((first != 0 && first != YEAR_BYTES) || (last != 0 && last != YEAR_BYTES))
		return 0;
	for (uint32_t id = 0;
	     r == 0 && id < KNOWN_MAX &&
	     catalog_index_value_get(txn, CATALOG_INDEX_FACET_YEAR, id, &group, &known) == 0;
	     id++)
		if (known.len == YEAR_BYTES && memcmp(known.bytes, text, first) >= 0 &&
		    memcmp(known.bytes, dots + 2, last) <= 0)
			r = catalog_index_filter_add(values, CATALOG_INDEX_FACET_YEAR, id);
	return r;
}

/* Append the kinds of a yes to "May I use it?". */
static int add_yes(struct catalog_txn *txn, const struct catalog_index_state *state,
		   struct catalog_buffer *values)
{
	const char *kind;
	int r = 0;

	for (size_t i = 0; r == 0 && (kind = catalog_use_yes(i)) != NULL; i++)
		r = add_value(txn, state, values, CATALOG_INDEX_FACET_USE,
			      (struct catalog_span){(const uint8_t *)kind, strlen(kind)});
	return r;
}

/* The one word for a frequency; what is none is looked for as it stands. */
static struct catalog_span ask_frequency(struct catalog_span text)
{
	const char *word = catalog_frequency_find((const char *)text.bytes, text.len);

	return word != NULL ? (struct catalog_span){(const uint8_t *)word, strlen(word)} : text;
}

/* The code of a country that comes by its name. */
static struct catalog_span ask_country(struct catalog_span text, char code[3])
{
	char name[NAME_BYTES];

	if (text.len <= 2 || text.len >= sizeof name)
		return text;
	memcpy(name, text.bytes, text.len);
	name[text.len] = '\0';
	return catalog_reader_country_find(name, code) == 0
		       ? (struct catalog_span){(const uint8_t *)code, strlen(code)}
		       : text;
}

/* The tag of a language that comes as one, or as a code or name; else the text's last part. */
static struct catalog_span ask_language(struct catalog_span text,
					char tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char name[NAME_BYTES];

	if (text.len < sizeof name) {
		memcpy(name, text.bytes, text.len);
		name[text.len] = '\0';
		if (catalog_reader_language_find(name, tag) == 0)
			return (struct catalog_span){(const uint8_t *)tag, strlen(tag)};
	}
	return catalog_url_tail((const char *)text.bytes, text.len);
}

static int read_one(struct catalog_txn *txn, const struct catalog_index_state *state,
		    struct catalog_index_text *folder, enum catalog_index_facet facet,
		    const char *text, size_t len, struct catalog_buffer *values)
{
	struct catalog_span value = {(const uint8_t *)text, len};
	char industry[CATALOG_INDEX_FACET_INDUSTRY_BYTES], code[3];
	char tag[CATALOG_READER_LANGUAGE_BYTES], address[CATALOG_LICENCE_BYTES];
	struct catalog_buffer folded = {0};
	bool licence = facet == CATALOG_INDEX_FACET_LICENCE;
	const char *dots = facet == CATALOG_INDEX_FACET_YEAR ? memmem(text, len, "..", 2) : NULL;
	bool by_name = licence;
	int r;

	if (dots != NULL)
		return add_years(txn, text, len, dots, values);
	if (facet == CATALOG_INDEX_FACET_THEME)
		facet = ask_theme(&value, industry);
	else if (facet == CATALOG_INDEX_FACET_ACCESS)
		value = catalog_index_facet_access(text, len);
	else if (facet == CATALOG_INDEX_FACET_COUNTRY || facet == CATALOG_INDEX_FACET_PLACE)
		value = ask_country(value, code);
	else if (facet == CATALOG_INDEX_FACET_FREQUENCY)
		value = ask_frequency(value);
	else if (licence && catalog_licence_find(text, len, address) == 0) {
		value = (struct catalog_span){(const uint8_t *)address, strlen(address)};
		/* An address finds what the facet counts under it, and no more. */
		by_name = memchr(text, '/', len) == NULL;
	} else if (licence)
		value = bare_licence(value);
	else if (facet == CATALOG_INDEX_FACET_LANGUAGE)
		value = ask_language(value, tag);
	if (facet == CATALOG_INDEX_FACET_USE && len == 3 && strncasecmp(text, "yes", 3) == 0)
		return add_yes(txn, state, values);
	r = catalog_index_text_fold(folder, value, &folded);
	if (r == 0)
		r = add_value(txn, state, values, facet, catalog_buffer_span(&folded));
	if (r == 0 && facet == CATALOG_INDEX_FACET_THEME_URL) /* as it is counted, too */
		r = add_value(txn, state, values, CATALOG_INDEX_FACET_THEME,
			      catalog_buffer_span(&folded));
	if (r == 0 && by_name)
		r = add_licences(txn, text, len, value, values);
	catalog_buffer_close(&folded);
	return r == -EBADMSG ? 0 : r;
}

/* The themes of the EU and the industries in "heal,envi"; 0 if any part is none. */
static size_t find_themes(const char *text, size_t len, struct catalog_span ret_parts[PARTS_MAX])
{
	size_t count = 0;

	for (const char *end = text + len, *comma; text < end; text = comma + 1) {
		const char *name;
		enum catalog_theme_question kind;

		while (text < end && *text == ' ')
			text++;
		comma = memchr(text, ',', (size_t)(end - text));
		comma = comma != NULL ? comma : end;
		kind = catalog_theme_ask(text, (size_t)(comma - text), &name);
		if (count == PARTS_MAX ||
		    (kind != CATALOG_THEME_CODE && kind != CATALOG_THEME_INDUSTRY))
			return 0;
		ret_parts[count++] =
			(struct catalog_span){(const uint8_t *)text, (size_t)(comma - text)};
	}
	return count;
}

static size_t find_regions(const char *text, size_t len, struct catalog_span ret_parts[PARTS_MAX])
{
	char name[NAME_BYTES] = "";
	const char *region;
	size_t count = 0;

	if (len < sizeof name)
		memcpy(name, text, len);
	while (count < PARTS_MAX && (region = catalog_region_meant(name, count)) != NULL)
		ret_parts[count++] = (struct catalog_span){(const uint8_t *)region, strlen(region)};
	return count;
}

/* The values that a text stands for where they may be several; 0: it is read as it is. */
static size_t find_parts(enum catalog_index_facet facet, const char *text, size_t len,
			 struct catalog_span ret_parts[PARTS_MAX])
{
	const char *name;

	if (facet == CATALOG_INDEX_FACET_FORMAT)
		return catalog_format_find_all(text, len, ret_parts);
	if (facet == CATALOG_INDEX_FACET_REGION)
		return find_regions(text, len, ret_parts);
	if (facet == CATALOG_INDEX_FACET_THEME && len > 0 && text[len - 1] == ')') {
		ret_parts[0] = catalog_index_facet_bare_theme(
			(struct catalog_span){(const uint8_t *)text, len});
		return ret_parts[0].len > 0 && ret_parts[0].len < len;
	}
	return facet == CATALOG_INDEX_FACET_THEME && memchr(text, ',', len) != NULL &&
			       catalog_theme_ask(text, len, &name) != CATALOG_THEME_CODE
		       ? find_themes(text, len, ret_parts)
		       : 0;
}

/* Custom terms that link to a known licence are counted under that link, without its scheme.  Such a
 * value must find those listings, and not the licence's. */
static int add_counted_link(struct catalog_txn *txn, const struct catalog_index_state *state,
			    struct catalog_index_text *folder, struct catalog_span text,
			    struct catalog_buffer *values)
{
	struct catalog_buffer folded = {0};
	int r = catalog_index_text_fold(folder, text, &folded);

	if (r == 0)
		r = add_value(txn, state, values, CATALOG_INDEX_FACET_LICENCE,
			      catalog_buffer_span(&folded));
	catalog_buffer_close(&folded);
	return r == -EBADMSG ? 0 : r;
}

int catalog_index_filter_read(struct catalog_txn *txn, const struct catalog_index_state *state,
			      struct catalog_index_text *folder, enum catalog_index_facet facet,
			      const char *text, size_t len, struct catalog_buffer *values)
{
	struct catalog_span parts[PARTS_MAX];
	size_t count = find_parts(facet, text, len, parts), before = values->len;
	int r = 0;

	if (facet == CATALOG_INDEX_FACET_LICENCE && memchr(text, '/', len) != NULL)
		r = add_counted_link(txn, state, folder,
				     (struct catalog_span){(const uint8_t *)text, len}, values);
	if (r != 0 || values->len > before)
		return r;
	if (count == 0 || facet == CATALOG_INDEX_FACET_THEME) /* a theme may be called so */
		r = read_one(txn, state, folder, facet, text, len, values);
	for (size_t i = 0; r == 0 && i < count; i++)
		r = read_one(txn, state, folder, facet, (const char *)parts[i].bytes, parts[i].len,
			     values);
	return r;
}
