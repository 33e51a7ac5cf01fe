#include "node/answer/brief.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/export/facts.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/file_formats.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/model/listing.h"
#include "catalog/search/index/derive.h"
#include "catalog/vocabulary/use_wording.h"
#include "catalog/base/value_get.h"
#include "catalog/search/index/verbatim.h"
#include "node/answer/answer.h"
#include "node/memo.h"

#define FORMATS_MAX   8
#define COUNTRIES_MAX 8
#define PART_MIN      10 /* bytes of a name that identify an institution */
#define PERIOD_MAX    60 /* bytes; a longer one is for the listing itself */

constexpr size_t PLACE_MAX = 60; /* bytes of the name of a place that is not recognised */

/* The terms of a yes, each in a word. */
static struct catalog_value *terms_of(const struct catalog_use *use)
{
	struct catalog_value *list = catalog_value_new_list();
	unsigned terms = use->answer == CATALOG_USE_YES ? use->terms : 0;
	const char *word;

	for (size_t i = 0; list != NULL && (word = catalog_use_term(terms, i)) != NULL; i++)
		if (catalog_value_append(list, catalog_value_new_string(word)) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	return list;
}

struct catalog_value *node_brief_because(const struct catalog_use_wording *wording)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "why", wording->why);
	catalog_map_text(&fields, "by", wording->by[0] != '\0' ? wording->by : NULL);
	catalog_map_value(&fields, "terms", terms_of(&wording->use));
	return fields;
}

static struct catalog_value *use_of(const struct catalog_use_wording *wording)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "value", wording->value);
	catalog_map_text(&fields, "availability", catalog_use_availability(&wording->use));
	catalog_map_text(&fields, "answer", wording->answer);
	catalog_map_text(&fields, "reason", wording->reason);
	catalog_map_text(&fields, "url", wording->url[0] != '\0' ? wording->url : NULL);
	catalog_map_value(&fields, "because", node_brief_because(wording));
	return fields;
}

static void read_use(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		     struct catalog_use_wording *ret_told)
{
	static const struct catalog_odrl_question any = {NULL, NULL};

	catalog_use_wording_read(listing, memory, &any, ret_told);
}

struct catalog_value *node_brief_use(const struct catalog_value *listing)
{
	struct catalog_use_wording wording;

	read_use(listing, NULL, &wording);
	return use_of(&wording);
}

/* Append a text to a list unless it is there.  Returns 0, -ENOMEM. */
static int add_once(struct catalog_value *list, const char *text, size_t len)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *other = catalog_value_text(catalog_value_at(list, i, NULL));

		if (strlen(other) == len && memcmp(other, text, len) == 0)
			return 0;
	}
	return catalog_value_append(list, catalog_value_new_string_n(text, len));
}

static const char *stated_format(const struct catalog_value *file)
{
	const char *format = catalog_value_find_text(file, "format");

	return format != NULL ? format : catalog_value_get_text(file, "mediaType");
}

bool node_brief_lacks_format(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *before = NULL;

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const char *format = stated_format(catalog_value_at(files, i, NULL));

		if ((before == NULL || strcmp(format, before) != 0) &&
		    catalog_format_find(format, strlen(format)).len == 0)
			return true;
		before = format;
	}
	return false;
}

static struct catalog_value *formats_of(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *list = catalog_value_new_list();
	const char *before = NULL; /* some have hundreds of files, nearly all of one format */
	int r = list == NULL ? -1 : 0;

	for (size_t i = 0;
	     r == 0 && i < catalog_value_count(files) && catalog_value_count(list) < FORMATS_MAX;
	     i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *format = stated_format(file);
		struct catalog_span names[CATALOG_FILE_FORMATS_MAX];
		size_t count;

		if ((before != NULL && strcmp(format, before) == 0) ||
		    catalog_attached_is_sample(listing, file))
			continue;
		count = catalog_format_find_all(format, strlen(format), names);
		before = count > 0 ? format : NULL;
		if (count == 0)
			count = catalog_file_formats(file, names);
		for (size_t k = 0; r == 0 && k < count; k++)
			r = add_once(list, (const char *)names[k].bytes, names[k].len);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* Finding places in titles is the costliest part of a row, and readers who filter or reword a
 * search get many of the same rows again. */
static struct node_memo origins = NODE_MEMO_OF(struct node_brief_origin, 2048);

void node_brief_read_origin(const struct catalog_value *listing, const struct catalog_hash *key,
			    const struct catalog_member *member,
			    const struct catalog_value *details,
			    struct node_brief_origin *ret_origin)
{
	if (!node_memo_get(&origins, key, ret_origin)) {
		catalog_index_derive_coverage(listing, member->country, &ret_origin->titles);
		catalog_index_derive_places(listing, member->country, &ret_origin->titles,
					    &ret_origin->places);
		node_memo_put(&origins, key, ret_origin);
	}
	ret_origin->member_country = member->country;
	ret_origin->default_city = catalog_index_derive_default(&ret_origin->places, details);
}

static struct catalog_value *countries_of(const struct node_brief_origin *origin)
{
	const struct catalog_index_derive_places *places = &origin->places;
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -1 : 0;

	for (size_t i = 0; r == 0 && i < origin->titles.country_count; i++)
		r = add_once(list, origin->titles.countries[i], 2);
	for (size_t i = 0; r == 0 && i < places->count && catalog_value_count(list) < COUNTRIES_MAX;
	     i++)
		r = add_once(list, places->codes[i], 2);
	if (r == 0 && places->is_silent && places->count == 0 && origin->member_country[0] != '\0')
		r = add_once(list, origin->member_country, strlen(origin->member_country));
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

int node_brief_write_period(const struct catalog_value *period, struct catalog_buffer *text)
{
	const char *start = catalog_value_get_text(period, "start"),
		   *end = catalog_value_get_text(period, "end");

	if (strcmp(start, end) != 0)
		return catalog_buffer_print(text, "%s..%s", start, end);
	return catalog_buffer_print(
		text, "%s", start[0] != '\0' ? start : catalog_value_get_text(period, "text"));
}

/* Add the period that the data is about, if there is only one and it is short. */
static void add_period(struct catalog_value **fields, const struct catalog_value *periods)
{
	struct catalog_buffer text = {0};

	if (catalog_value_count(periods) == 1 &&
	    node_brief_write_period(catalog_value_first(periods), &text) != 0)
		catalog_map_drop(fields);
	else if (text.len > 0 && text.len <= PERIOD_MAX)
		catalog_map_text_n(fields, "temporal", (const char *)text.bytes, text.len);
	else
		catalog_map_null(fields, "temporal");
	catalog_buffer_close(&text);
}

void node_brief_add(struct catalog_value **fields, const struct catalog_value *listing,
		    const char *lang, const struct node_brief_origin *origin,
		    struct catalog_licence_memory *memory)
{
	const struct catalog_value *publisher = catalog_value_get(listing, "publisher"),
				   *periods = catalog_value_get(listing, "temporal");
	struct catalog_use_wording wording;
	char site[CATALOG_EXPORT_FACTS_LABEL_BYTES];

	if (origin == NULL && memory != NULL) {
		read_use(listing, memory, &wording);
		catalog_map_value(fields, "use", use_of(&wording));
	}
	if (origin == NULL)
		return;
	catalog_map_text(fields, "publisher",
			 catalog_export_facts_label(publisher, lang, NULL, site));
	if (memory != NULL) {
		read_use(listing, memory, &wording);
		catalog_map_text(fields, "licence",
				 wording.licence[0] != '\0' ? wording.licence : NULL);
		catalog_map_value(fields, "use", use_of(&wording));
		catalog_map_value(fields, "formats", formats_of(listing));
	}
	catalog_map_text(fields, "issued",
			 catalog_value_text(catalog_value_get(listing, "issued")));
	add_period(fields, periods);
	catalog_map_value(fields, "countries", countries_of(origin));
}

/* The city or subdivision of a country that the listing's only place below a country names, or
 * NULL.  Portals also put coordinates and remarks into this property, so it is read as a title. */
static const char *locality_of(const struct catalog_value *listing, const char *country,
			       const char *lang)
{
	const struct catalog_value *places = catalog_value_get(listing, "spatial");
	struct catalog_mention_coverage found = {0};
	size_t count = 0;
	char code[3];

	for (size_t i = 0; i < catalog_value_count(places); i++) {
		const char *tag = NULL;
		const char *name = catalog_listing_text(
			catalog_value_get(catalog_value_at(places, i, NULL), "name"), lang, &tag);

		if (name == NULL || catalog_reader_country_find(name, code) == 0)
			continue;
		if (++count > 1)
			return NULL;
		catalog_mention_add_title(
			&found, (struct catalog_span){(const uint8_t *)name, strlen(name)}, tag,
			country);
	}
	return found.is_city_alone && !found.has_other_city ? catalog_place_name(found.city, lang)
							    : NULL;
}

/* The years that span all stated periods, or else those in the titles.  An open end is omitted. */
static void add_years(struct catalog_value **fields, const struct catalog_value *periods,
		      const struct catalog_mention_coverage *titles)
{
	int from = CATALOG_MENTION_YEAR_MAX, to = CATALOG_MENTION_YEAR_MIN;

	for (size_t i = 0; i < catalog_value_count(periods); i++) {
		const struct catalog_value *period = catalog_value_at(periods, i, NULL);
		const char *start = catalog_value_get_text(period, "start");
		const char *end = catalog_value_get_text(period, "end");
		int first = (int)strtol(start, NULL, 10);
		int last = end[0] != '\0' ? (int)strtol(end, NULL, 10) : CATALOG_MENTION_YEAR_MAX;

		if (start[0] == '\0' && end[0] == '\0')
			continue;
		from = first < from ? first : from;
		to = last > to ? last : to;
	}
	if (from > to && !titles->has_years)
		return;
	if (from > to) {
		from = titles->from;
		to = titles->to;
		catalog_map_bool(fields, "period_estimated", true);
	}
	if (from > CATALOG_MENTION_YEAR_MIN)
		catalog_map_count(fields, "from", (uint64_t)from);
	if (to < CATALOG_MENTION_YEAR_MAX)
		catalog_map_count(fields, "to", (uint64_t)to);
}

/* Whether a name is a title, or most of it: "Department of Labor" of "US Department of Labor". */
static bool is_title(const char *name, const char *title)
{
	size_t len = strlen(name);

	return len >= PART_MIN && 2 * len >= strlen(title) ? strcasestr(title, name) != NULL
							   : strcasecmp(title, name) == 0;
}

/* Whether a publisher's name in any language is one of the member's names. */
static bool is_member(const struct catalog_value *names, const struct catalog_member *member,
		      const struct catalog_value *details)
{
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		if (name != NULL &&
		    (is_title(name, member->title) || strcasecmp(name, member->name) == 0 ||
		     is_title(name, catalog_value_get_text(details, "other_title"))))
			return true;
	}
	return false;
}

void node_brief_add_publisher(struct catalog_value **fields, const struct catalog_value *listing,
			      const char *lang, const struct catalog_member *member,
			      const struct catalog_value *details)
{
	const struct catalog_value *agent = catalog_value_get(listing, "publisher");
	const struct catalog_value *names = catalog_value_get(agent, "name");
	char site[CATALOG_EXPORT_FACTS_LABEL_BYTES];
	const char *tag = NULL, *name = catalog_export_facts_label(agent, lang, &tag, site);
	const char *english = catalog_value_text(catalog_value_get(names, "en"));

	if (name == NULL || catalog_placeholder_is(name, strlen(name)) ||
	    is_member(names, member, details))
		return;
	catalog_map_text(fields, "publisher", name);
	catalog_map_text(fields, "publisher_lang", tag);
	catalog_map_text(fields, "publisher_value",
			 english != NULL ? english
					 : catalog_value_text(catalog_value_first(names)));
}

struct catalog_value *node_brief_place(const struct catalog_value *listing, const char *lang,
				       const struct node_brief_origin *origin,
				       const char **ret_locality)
{
	const struct catalog_index_derive_places *places = &origin->places;
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	*ret_locality = origin->default_city[0] != '\0' ? origin->default_city : NULL;
	if (places->city != NULL)
		*ret_locality = catalog_place_name(places->city, lang);
	else if (*ret_locality == NULL && places->count == 1)
		*ret_locality = locality_of(listing, places->codes[0], lang);
	for (size_t i = 0; i < places->count; i++)
		catalog_map_push(&r, list, catalog_value_new_string(places->codes[i]));
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

/* Add the first name among the stated places, shortened if it is long. */
static void add_place_name(struct catalog_value **fields, const struct catalog_value *places,
			   const char *lang)
{
	for (size_t i = 0; i < catalog_value_count(places); i++) {
		const char *name = catalog_listing_text(
			catalog_value_get(catalog_value_at(places, i, NULL), "name"), lang, NULL);
		char text[PLACE_MAX + sizeof "…"];
		size_t len;

		if (name == NULL || catalog_placeholder_is(name, strlen(name)))
			continue;
		len = catalog_utf8_start(name, strnlen(name, PLACE_MAX));
		(void)snprintf(text, sizeof text, "%.*s%s", (int)len, name,
			       name[len] != '\0' ? "…" : ""); /* it fits */
		catalog_map_text(fields, "place_name", text);
		return;
	}
}

void node_brief_add_row(struct catalog_value **fields, const struct catalog_value *listing,
			const char *lang, const struct node_brief_origin *origin)
{
	const struct catalog_place *regions[CATALOG_INDEX_DERIVE_REGIONS_MAX];
	size_t count = catalog_index_derive_regions(listing, regions);
	struct catalog_value *codes = count > 0 ? catalog_value_new_list() : NULL;
	int r = 0;

	for (size_t i = 0; i < count; i++)
		catalog_map_push(&r, codes,
				 catalog_value_new_string(catalog_place_code(regions[i])));
	if (r != 0)
		catalog_map_drop(&codes);
	if (count > 0)
		catalog_map_value(fields, "regions", codes);
	else if (origin->places.count == 0)
		add_place_name(fields, catalog_value_get(listing, "spatial"), lang);
	add_years(fields, catalog_value_get(listing, "temporal"), &origin->titles);
	catalog_map_value(fields, "formats", formats_of(listing));
}

int node_brief_add_match(struct catalog_txn *txn, const struct catalog_hit *hit,
			 struct catalog_value **fields)
{
	char key[CATALOG_INDEX_VERBATIM_KEY_BYTES];
	struct catalog_buffer bytes = {0};
	struct catalog_value *years;
	int r = 0;

	catalog_map_optional(fields, "missing", hit->missing);
	catalog_map_optional(fields, "by_translation", hit->by_translation);
	catalog_map_optional(fields, "matched", hit->matched);
	if (hit->is_undated)
		catalog_map_bool(fields, "undated", true);
	if (hit->has_other_members)
		catalog_map_bool(fields, "other_members", true);
	if (!hit->is_series)
		return 0;
	catalog_index_verbatim_key(hit->title, key);
	catalog_map_text(fields, "series", key);
	years = catalog_value_new_list();
	for (size_t i = 0; r == 0 && years != NULL && i < hit->year_count; i++) {
		struct catalog_value *year;
		struct catalog_entry entry;

		r = node_answer_entry_head(txn, hit->log, hit->years[i].index, &bytes, &entry);
		if (r != 0)
			break;
		year = catalog_map_new();
		catalog_map_text(&year, "id", entry.id);
		catalog_map_count(&year, "from", (uint64_t)hit->years[i].from);
		catalog_map_count(&year, "to", (uint64_t)hit->years[i].to);
		r = catalog_map_append(&year, years);
	}
	catalog_map_value(fields, "years", years);
	catalog_buffer_close(&bytes);
	return r;
}
