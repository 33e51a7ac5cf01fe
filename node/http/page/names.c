#include "node/http/page/names.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uchar.h>
#include <unicode/uscript.h>

#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/region.h"
#include "catalog/vocabulary/sector.h"
#include "catalog/vocabulary/theme.h"
#include "node/answer/display_case.h"
#include "node/branding/branding.h"
#include "node/http/page/terms.h"
#include "node/http/page/words.h"

#define ACRONYM_MAX 6 /* letters */
#define HUES        6 /* of monograms: .c0 to .c5 in style.css */

static const char *theme_of(const char *value)
{
	const char *label = catalog_theme_label(value);

	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES && label == NULL; i++)
		if (strcmp(catalog_theme_industry(i)->name, value) == 0)
			label = catalog_theme_industry(i)->title;
	return label;
}

/* Only our own keys and their titles are translated.  Any other sector is the organisation's, and
 * stays as written. */
const char *node_names_sector(const struct node_page *page, const char *value)
{
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++)
		if (strcmp(catalog_theme_industry(i)->name, value) == 0 ||
		    strcasecmp(catalog_theme_industry(i)->title, value) == 0)
			return node_words_text(page->words, catalog_theme_industry(i)->title);
	return strcasecmp(value, "general") == 0
		       ? node_words_text(page->words, NODE_WORDS("Not stated"))
		       : value;
}

/* The label of a term in catalog/data/frequency_terms.txt; any other value is returned as it is. */
static const char *frequency_of(const struct node_page *page, const char *value, bool is_phrase)
{
	static const struct {
		const char *term, *label, *phrase;
	} frequencies[] = {
		{"continuous", NODE_WORDS("Continuous"), NODE_WORDS("Updated continuously")},
		{"hourly", NODE_WORDS("Hourly"), NODE_WORDS("Updated hourly")},
		{"daily", NODE_WORDS("Daily"), NODE_WORDS("Updated daily")},
		{"weekly", NODE_WORDS("Weekly"), NODE_WORDS("Updated weekly")},
		{"every two weeks", NODE_WORDS("Every two weeks"),
		 NODE_WORDS("Updated every two weeks")},
		{"monthly", NODE_WORDS("Monthly"), NODE_WORDS("Updated monthly")},
		{"every two months", NODE_WORDS("Every two months"),
		 NODE_WORDS("Updated every two months")},
		{"quarterly", NODE_WORDS("Quarterly"), NODE_WORDS("Updated quarterly")},
		{"half-yearly", NODE_WORDS("Every six months"),
		 NODE_WORDS("Updated every six months")},
		{"yearly", NODE_WORDS("Annual"), NODE_WORDS("Updated annually")},
		{"less than yearly", NODE_WORDS("Less than once a year"),
		 NODE_WORDS("Updated less than once a year")},
		{"irregular", NODE_WORDS("Irregular"), NODE_WORDS("Updated irregularly")},
		{"not updated", NODE_WORDS("Never"), NODE_WORDS("No updates planned")},
	};

	for (size_t i = 0; i < sizeof frequencies / sizeof *frequencies; i++)
		if (strcmp(frequencies[i].term, value) == 0)
			return node_words_text(page->words, is_phrase ? frequencies[i].phrase
								      : frequencies[i].label);
	return value;
}

const char *node_names_update_phrase(const struct node_page *page, const char *term)
{
	return frequency_of(page, term, true);
}

/* Formats are file extensions, which are conventionally shown in upper case. */
static const char *format_of(const char *value, char room[NODE_LOCALE_NAME_BYTES])
{
	size_t len = strlen(value);

	if (len > 8 || strchr(value, '/') != NULL)
		return NULL;
	for (size_t i = 0; i <= len; i++)
		room[i] = (char)toupper((unsigned char)value[i]);
	return room;
}

/* Get a value's spelling from its newest listing, truncated to fit a name.  Returns false if it is
 * unknown. */
static bool is_written(const struct node_page *page, enum catalog_index_facet facet,
		       const char *value, char room[NODE_LOCALE_NAME_BYTES])
{
	static const char ellipsis[] = "\u2026";
	char text[NODE_DISPLAY_CASE_BYTES];
	struct catalog_txn *txn;
	bool is_known;
	size_t len;

	if (page->reader.display_case == NULL || catalog_store_begin(page->reader.store, &txn) != 0)
		return false;
	is_known = node_display_case_find(page->reader.display_case, txn, facet, value, text);
	catalog_store_end(txn);
	if (!is_known)
		return false;
	len = strlen(text);
	if (len >= NODE_LOCALE_NAME_BYTES) {
		len = catalog_utf8_start(text, NODE_LOCALE_NAME_BYTES - sizeof ellipsis);
		memcpy(text + len, ellipsis, sizeof ellipsis);
		len += sizeof ellipsis - 1;
	}
	memcpy(room, text, len + 1);
	return true;
}

/* "MINISTRY OF HEALTH", but not "NOAA": all in capitals, with a word too long for an acronym. */
static bool is_shouted(const char *text)
{
	size_t letters = 0, longest = 0;

	for (; *text != '\0'; text++) {
		if (islower((unsigned char)*text))
			return false;
		letters = isupper((unsigned char)*text) ? letters + 1 : 0;
		longest = letters > longest ? letters : longest;
	}
	return longest > ACRONYM_MAX;
}

/* Restore the case of a publisher, which the index stores in lower case.  Use a member's title from
 * the charter, or the spelling in the newest listing, or else title case.  Words of up to three
 * letters, such as "of" and "des", are not capitalised. */
static const char *publisher_of(const struct node_page *page, const char *value,
				char room[NODE_LOCALE_NAME_BYTES])
{
	size_t count = catalog_charter_member_count(page->reader.charter), len = strlen(value);

	for (size_t i = 0; i < count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(page->reader.charter, i);

		if (strcasecmp(member->title, value) == 0)
			return member->title;
	}
	if (is_written(page, CATALOG_INDEX_FACET_PUBLISHER, value, room) && !is_shouted(room))
		return room;
	if (len >= NODE_LOCALE_NAME_BYTES)
		return value;
	memcpy(room, value, len + 1);
	for (size_t at = 0; at < len; at++) {
		size_t word = strcspn(room + at, " ");

		if (at == 0 || word > 3)
			room[at] = (char)toupper((unsigned char)room[at]);
		at += word;
	}
	return room;
}

/* Format a year in the digits of the user's locale. */
static bool year_of(struct node_page *page, const char *value, char room[NODE_LOCALE_NAME_BYTES])
{
	struct catalog_buffer text = {0};
	bool is_written = strlen(value) == 4 &&
			  node_locale_date(&page->locale, value, false, &text) == 0 &&
			  text.len < NODE_LOCALE_NAME_BYTES;

	if (is_written) {
		memcpy(room, text.bytes, text.len);
		room[text.len] = '\0';
	}
	catalog_buffer_close(&text);
	return is_written;
}

/* A concept that catalogues name by a URL or a code. */
static bool find_concept(const struct node_locale *locale, const char *value,
			 char ret_name[NODE_LOCALE_NAME_BYTES])
{
	char name[CATALOG_CONCEPT_NAME_BYTES];

	(void)locale;
	if (catalog_concept_name(value, name) != 0)
		return false;
	(void)snprintf(ret_name, NODE_LOCALE_NAME_BYTES, "%s", name); /* it fits */
	return true;
}

/* Capitalise a source's own term to match the names that are shown next to it. */
static const char *own_of(const struct node_page *page, const char *facet, const char *value,
			  char room[NODE_LOCALE_NAME_BYTES])
{
	static const struct {
		const char *name;
		enum catalog_index_facet facet;
	} facets[] = {{"theme", CATALOG_INDEX_FACET_THEME},
		      {"licence", CATALOG_INDEX_FACET_LICENCE},
		      {"format", CATALOG_INDEX_FACET_FORMAT}};
	size_t len = strlen(value);

	for (size_t i = 0; i < sizeof facets / sizeof *facets; i++)
		if (strcmp(facets[i].name, facet) == 0 &&
		    is_written(page, facets[i].facet, value, room)) {
			value = room;
			break;
		}
	if (len >= NODE_LOCALE_NAME_BYTES)
		return value;
	if (value != room)
		memcpy(room, value, len + 1);
	if (strchr(room, '/') == NULL) /* but not "image/fits" or URLs */
		room[0] = (char)toupper((unsigned char)room[0]);
	return room;
}

/* The operator's name for a country or area, else ICU's. */
static const char *country_of(struct node_page *page, const char *code,
			      char room[NODE_LOCALE_NAME_BYTES])
{
	const char *const tags[] = {page->locale.tag, page->words->tag, ""};
	const struct node_branding *branding = page->reader.branding;

	for (size_t i = 0; branding != NULL && i < sizeof tags / sizeof *tags; i++) {
		const char *name = node_branding_places_find(&branding->places, code, tags[i]);

		if (name != NULL)
			return name;
	}
	return node_locale_name(&page->locale, node_locale_country, code, room) ? room : code;
}

const char *node_names_of(struct node_page *page, const char *facet, const char *value,
			  char room[NODE_LOCALE_NAME_BYTES])
{
	const struct catalog_member *member;
	const char *name = NULL;

	if (strcmp(facet, "country") == 0 || strcmp(facet, "place") == 0)
		return country_of(page, value, room);
	if (strcmp(facet, "language") == 0)
		return node_locale_name(&page->locale, node_locale_language, value, room) ? room
											  : value;
	if (strcmp(facet, "publisher") == 0)
		return publisher_of(page, value, room);
	if (strcmp(facet, "frequency") == 0)
		return frequency_of(page, value, false);
	if (strcmp(facet, "sector") == 0)
		return node_names_sector(page, value);
	if (strcmp(facet, "year") == 0)
		return year_of(page, value, room) ? room : value;
	if (strcmp(facet, "format") == 0)
		name = format_of(value, room);
	else if (catalog_one_of_words(facet, "use availability permits"))
		name = node_terms_english(value);
	else if (strcmp(facet, "theme") == 0 || strcmp(facet, "industry") == 0)
		name = theme_of(value);
	else if (strcmp(facet, "region") == 0)
		name = node_locale_name(&page->locale, node_locale_region, value, room)
			       ? room
			       : catalog_region_title(value);
	else if (strcmp(facet, "licence") == 0 || strcmp(facet, "access") == 0)
		name = node_locale_name(&page->locale, find_concept, value, room) ? room : NULL;
	else if (strcmp(facet, "doi") == 0)
		name = strcmp(value, "yes") == 0 ? NODE_WORDS("With DOI")
						 : NODE_WORDS("Without DOI");
	else if (strcmp(facet, "coordinates") == 0)
		name = strcmp(value, "yes") == 0 ? NODE_WORDS("With coordinates")
						 : NODE_WORDS("Without coordinates");
	else if (strcmp(facet, "member") == 0 &&
		 (member = catalog_charter_member_named(page->reader.charter, value)) != NULL)
		return member->title;
	/* A text without a translation is returned unchanged. */
	if (name == NULL && strcmp(facet, "keyword") != 0)
		name = own_of(page, facet, value, room);
	return node_words_text(page->words, name != NULL ? name : value);
}

void node_names_add(struct node_page *page, struct node_view *parent, const char *key,
		    const char *facet, const char *value)
{
	char room[NODE_LOCALE_NAME_BYTES];

	node_view_text(parent, key,
		       value[0] != '\0' ? node_names_of(page, facet, value, room) : "");
}

/* The script of a text's first letter. */
static UScriptCode script_of(const char *text)
{
	UErrorCode status = U_ZERO_ERROR;
	uint32_t character = 0;
	int len;

	while ((len = catalog_utf8_next(text, strlen(text), &character)) > 0 &&
	       !u_isalpha((UChar32)character))
		text += len;
	return uscript_getScript((UChar32)character, &status);
}

void node_names_add_sector(struct node_page *page, struct node_view *parent, const char *key,
			   const char *sector)
{
	const char *label = node_names_sector(page, sector), *recognised = "";
	const char *industry = label == sector ? catalog_sector_of_member(sector) : NULL;
	struct node_view *view = key != NULL ? node_view_map(parent, key) : parent;

	if (industry != NULL && script_of(node_names_sector(page, industry)) != script_of(sector))
		recognised = node_names_sector(page, industry);
	node_view_text(view, "label", label);
	node_view_text(view, "recognised", recognised);
}

/* The first character of a title, after any quotation marks or brackets. */
void node_names_add_monogram(struct node_view *view, const char *name, const char *title)
{
	uint32_t character = 0;
	unsigned hash = 0;
	int len;

	while ((len = catalog_utf8_next(title, strlen(title), &character)) > 0 &&
	       !u_isalnum((UChar32)character))
		title += len;
	for (; *name != '\0'; name++)
		hash = hash * 31 + (unsigned char)*name;
	node_view_text_n(view, "initial", title, len > 0 ? (size_t)len : 0);
	node_view_print(view, "hue", "%u", hash % HUES);
}

struct node_view *node_names_add_member(struct node_page *page, struct node_view *parent,
					const char *key, const char *name)
{
	const struct catalog_member *member =
		catalog_charter_member_named(page->reader.charter, name);
	const char *title = member != NULL ? member->title : name;
	struct node_view *view = node_view_map(parent, key);

	node_view_text(view, "name", name);
	node_view_text(view, "title", title);
	node_names_add(page, view, "based_in", "country", member != NULL ? member->country : "");
	node_names_add_monogram(view, name, title);
	return view;
}
