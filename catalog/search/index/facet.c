#include "catalog/search/index/facet.h"

#include <assert.h>
#include <endian.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/bounds.h"
#include "catalog/base/date.h"
#include "catalog/base/casefold.h"
#include "catalog/base/scan.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/file_formats.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/search/text/detect.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/use.h"

#define CHOICE_BYTES 64 /* of a choice as it is typed, with the NUL */

static const char *const names[CATALOG_INDEX_FACET_COUNTED] = {
#define NAME(number, id, name, ...) [number] = name,
	CATALOG_INDEX_FACETS(NAME)
#undef NAME
};

const char *catalog_index_facet_name(enum catalog_index_facet facet)
{
	assert(facet < CATALOG_INDEX_FACET_COUNT);
	return facet < CATALOG_INDEX_FACET_COUNTED ? names[facet] : NULL;
}

const char *catalog_index_facet_choices(enum catalog_index_facet facet)
{
	static const char *const choices[CATALOG_INDEX_FACET_COUNTED] = {
#define CHOICES(number, id, name, title, value, words, help) [number] = (words),
		CATALOG_INDEX_FACETS(CHOICES)
#undef CHOICES
	};

	assert(facet < CATALOG_INDEX_FACET_COUNTED);
	return choices[facet];
}

bool catalog_index_facet_may_have(enum catalog_index_facet facet, const char *text, size_t len)
{
	const char *choices = catalog_index_facet_choices(facet);
	char given[CHOICE_BYTES] = "", lower[CHOICE_BYTES];

	if (choices == NULL || len >= sizeof given)
		return choices == NULL;
	memcpy(given, text, len);
	return catalog_casefold_write(given, lower, sizeof lower) > 0 &&
	       catalog_one_of_words(lower, choices);
}

enum catalog_index_facet catalog_index_facet_of(const char *name, size_t len)
{
	if (len == 7 && memcmp(name, "license", 7) == 0)
		return CATALOG_INDEX_FACET_LICENCE;
	for (int i = 0; i < CATALOG_INDEX_FACET_COUNTED; i++)
		if (names[i] != NULL && strlen(names[i]) == len && memcmp(names[i], name, len) == 0)
			return (enum catalog_index_facet)i;
	return CATALOG_INDEX_FACET_COUNT;
}

/* --- dates ------------------------------------------------------------------------------ */

/* The number of two digits of a date that was checked. */
static int two_digits(const char *at)
{
	return (at[0] - '0') * 10 + at[1] - '0';
}

int32_t catalog_index_facet_day(const char *date, enum catalog_index_end end)
{
	int year, month = 1, day = 1;
	bool has_month, has_day;

	if (date == NULL || catalog_date_check(date) != 0)
		return CATALOG_INDEX_FACET_NO_DAY;
	year = two_digits(date) * 100 + two_digits(date + 2);
	has_month = date[4] == '-';
	if (has_month)
		month = two_digits(date + 5);
	has_day = has_month && date[7] == '-';
	if (has_day)
		day = two_digits(date + 8);
	if (!has_month && end == CATALOG_INDEX_LAST)
		return catalog_date_days(year + 1, 1, 1) - 1;
	if (!has_day && end == CATALOG_INDEX_LAST)
		return month == 12 ? catalog_date_days(year + 1, 1, 1) - 1 : catalog_date_days(year, month + 1, 1) - 1;
	return catalog_date_days(year, month, day);
}

/* Seconds since 1970 of a date and time; 0 if there is none or it was before. */
static uint32_t seconds_of(const char *date)
{
	int32_t day = catalog_index_facet_day(date, CATALOG_INDEX_FIRST);
	const char *time, *zone;
	int64_t seconds;

	if (day == CATALOG_INDEX_FACET_NO_DAY)
		return 0;
	time = strchr(date, 'T');
	seconds = (int64_t)day * 86400;
	if (time != NULL)
		seconds += two_digits(time + 1) * 3600 + two_digits(time + 4) * 60 +
			   (time[6] == ':' ? two_digits(time + 7) : 0);
	zone = time != NULL ? strpbrk(time, "+-") : NULL;
	if (zone != NULL)
		seconds += (zone[0] == '+' ? -1 : 1) *
			   (two_digits(zone + 1) * 3600 + two_digits(zone + 4) * 60);
	if (seconds <= 0)
		return 0;
	return seconds > UINT32_MAX ? UINT32_MAX : (uint32_t)seconds;
}

void catalog_index_facet_numbers(const struct catalog_value *listing, int64_t signed_s,
				 struct catalog_index_numbers *ret_numbers)
{
	const struct catalog_value *spatial = catalog_value_get(listing, "spatial");
	const struct catalog_value *temporal = catalog_value_get(listing, "temporal");
	const char *modified = catalog_value_find_text(listing, "modified"),
		   *issued = catalog_value_find_text(listing, "issued");
	struct catalog_index_numbers numbers = {
		.modified = seconds_of(modified != NULL ? modified : issued),
		.issued = catalog_index_facet_day(issued, CATALOG_INDEX_FIRST),
		.start = CATALOG_INDEX_FACET_NO_DAY,
		.end = CATALOG_INDEX_FACET_NO_DAY,
		.bbox = {NAN, NAN, NAN, NAN}};
	struct catalog_bounds box;

	if (catalog_bounds_merge(spatial, &box))
		memcpy(numbers.bbox,
		       (float[]){(float)box.west, (float)box.south, (float)box.east, (float)box.north},
		       sizeof numbers.bbox);
	for (size_t i = 0; i < catalog_value_count(temporal); i++) {
		const struct catalog_value *time = catalog_value_at(temporal, i, NULL);
		int32_t start = catalog_index_facet_day(catalog_value_find_text(time, "start"),
							CATALOG_INDEX_FIRST);
		int32_t end = catalog_index_facet_day(catalog_value_find_text(time, "end"),
						      CATALOG_INDEX_LAST);

		if (start == CATALOG_INDEX_FACET_NO_DAY && end == CATALOG_INDEX_FACET_NO_DAY)
			continue;
		if (start == CATALOG_INDEX_FACET_NO_DAY)
			start = INT32_MIN + 1; /* open: from ever, to ever */
		if (end == CATALOG_INDEX_FACET_NO_DAY)
			end = INT32_MAX;
		if (numbers.end == CATALOG_INDEX_FACET_NO_DAY || start < numbers.start)
			numbers.start = start;
		if (numbers.end == CATALOG_INDEX_FACET_NO_DAY || end > numbers.end)
			numbers.end = end;
	}
	if (numbers.modified > signed_s) /* a day, as most say it: the hour is nobody's advantage */
		numbers.modified = signed_s > 0 ? (uint32_t)(signed_s - signed_s % 86400) : 0;
	*ret_numbers = numbers;
}

/* --- values ----------------------------------------------------------------------------- */

struct values {
	struct catalog_licence_memory *memory;
	struct catalog_theme_memory *themes;
	catalog_index_facet_each each;
	void *arg;
};

static int give(const struct values *values, enum catalog_index_facet facet, const char *text)
{
	return text == NULL || text[0] == '\0'
		       ? 0
		       : values->each(values->arg, facet, text, strlen(text));
}

/* What people write, who may have had nothing to say.  (Of a code, NA is Namibia's.) */
static int give_words(const struct values *values, enum catalog_index_facet facet, const char *text)
{
	return text == NULL || catalog_placeholder_is(text, strlen(text)) ? 0
								     : give(values, facet, text);
}

struct catalog_span catalog_index_facet_access(const char *text, size_t len)
{
	static const char closed[] = "non-public";
	struct catalog_span tail = catalog_url_tail(text, len);

	return tail.len == sizeof closed - 1 &&
			       strncasecmp((const char *)tail.bytes, "non_public", tail.len) == 0
		       ? (struct catalog_span){(const uint8_t *)closed, tail.len}
		       : tail;
}

static int give_access(const struct values *values, const char *text)
{
	struct catalog_span access = {NULL, 0};

	if (text != NULL)
		access = catalog_index_facet_access(text, strlen(text));
	return access.len == 0 ? 0
			       : values->each(values->arg, CATALOG_INDEX_FACET_ACCESS,
					      (const char *)access.bytes, access.len);
}

/* One address for those that are known; others are told apart by more than their last part. */
static int give_licence(const struct values *values, const char *text)
{
	struct catalog_licence licence;
	struct catalog_span core;
	int r;

	if (text == NULL)
		return 0;
	r = catalog_licence_recall(values->memory, text, strlen(text), &licence);
	if (r != -ENOENT)
		return r == 0 ? give(values, CATALOG_INDEX_FACET_LICENCE, licence.address) : 0;
	core = catalog_licence_core(text);
	return core.len == 0 ? 0
			     : values->each(values->arg, CATALOG_INDEX_FACET_LICENCE,
					    (const char *)core.bytes, core.len);
}

const char *catalog_index_facet_doi(const char *text, size_t len)
{
	const char *doi = catalog_scan_find(text, len, "10."), *end = text + len, *at;

	if (doi == NULL || (doi != text && catalog_scan_find(text, len, "doi") == NULL &&
			    catalog_scan_find(text, len, "DOI") == NULL))
		return NULL;
	for (at = doi + 3; at < end && ((*at >= '0' && *at <= '9') || *at == '.'); at++)
		;
	return at - doi >= 7 && at + 1 < end && *at == '/' ? doi : NULL;
}

int catalog_index_facet_dois(const struct catalog_value *listing, catalog_index_facet_each each,
			     void *arg)
{
	const struct catalog_value *ids = catalog_value_get(listing, "identifier");
	int r = 0;

	for (size_t i = 0; r == 0 && i <= catalog_value_count(ids); i++) {
		const char *text = i == 0 ? catalog_value_find_text(listing, "landingPage")
					  : catalog_value_text(catalog_value_at(ids, i - 1, NULL));
		size_t len = text != NULL ? strlen(text) : 0;
		const char *doi = text != NULL ? catalog_index_facet_doi(text, len) : NULL;

		if (doi != NULL)
			r = each(arg, CATALOG_INDEX_FACET_DOI, doi, (size_t)(text + len - doi));
	}
	return r;
}

static int is_there(void *arg, enum catalog_index_facet facet, const char *text, size_t len)
{
	(void)facet;
	(void)text;
	(void)len;
	*(bool *)arg = true;
	return 1;
}

static int give_doi(const struct values *values, const struct catalog_value *listing)
{
	bool found = false;

	(void)catalog_index_facet_dois(listing, is_there, &found); /* as told there */
	return give(values, CATALOG_INDEX_FACET_DOI, found ? "yes" : "no");
}

static int give_distributions(const struct values *values, const struct catalog_value *listing)
{
	const struct catalog_value *all = catalog_value_get(listing, "distribution");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const struct catalog_value *one = catalog_value_at(all, i, NULL);
		struct catalog_span formats[CATALOG_FILE_FORMATS_MAX];
		size_t count;

		r = give_licence(values, catalog_value_find_text(one, "license"));
		if (r != 0 || catalog_attached_is_sample(listing, one))
			continue; /* the data need not have its sample's format */
		count = catalog_file_formats(one, formats);
		for (size_t k = 0; r == 0 && k < count; k++)
			r = values->each(values->arg, CATALOG_INDEX_FACET_FORMAT,
					 (const char *)formats[k].bytes, formats[k].len);
	}
	return r;
}

static int give_keywords(const struct values *values, const struct catalog_value *map)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(map); i++) {
		const struct catalog_value *list = catalog_value_at(map, i, NULL);

		for (size_t k = 0; r == 0 && k < catalog_value_count(list); k++)
			r = give_words(values, CATALOG_INDEX_FACET_KEYWORD,
				 catalog_value_text(catalog_value_at(list, k, NULL)));
	}
	return r;
}

struct catalog_span catalog_index_facet_bare_theme(struct catalog_span theme)
{
	const char *text = (const char *)theme.bytes;
	size_t at = theme.len;

	if (at > 0 && text[at - 1] == ')') {
		at--;
		while (at > 0 && text[at - 1] >= '0' && text[at - 1] <= '9')
			at--;
		if (at > 1 && text[at - 1] == '(')
			theme.len = at - 1;
	}
	while (theme.len > 0 && text[theme.len - 1] == ' ')
		theme.len--;
	for (at = 0; at < theme.len && strchr("0123456789. ", text[at]) != NULL;)
		at++;
	if (at == theme.len || catalog_placeholder_is(text, theme.len))
		theme.len = 0;
	return theme;
}

/* Whether the name of an industry is counted as a theme, because it stands for no EU theme. */
static bool is_own_theme(const char *industry)
{
	struct catalog_theme theme;

	return catalog_theme_find(industry, strlen(industry), &theme) != 0 || theme.code == NULL;
}

/* A theme is counted as what it stands for; as it stands it is still found, and by industry. */
static int give_theme(const struct values *values, const char *text)
{
	struct catalog_theme themes[CATALOG_THEME_PARTS_MAX];
	struct catalog_span tail = catalog_url_tail(text, strlen(text));
	size_t count = catalog_theme_recall(values->themes, (const char *)tail.bytes,
					    tail.len, themes);
	bool counted = false;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		char industry[CATALOG_INDEX_FACET_INDUSTRY_BYTES];

		r = give(values, CATALOG_INDEX_FACET_THEME, themes[i].code);
		counted = counted || themes[i].code != NULL;
		/* The filter "tourism" finds the theme "Travel" too, so that value counts it. */
		if (r == 0 && themes[i].industry != NULL && is_own_theme(themes[i].industry)) {
			r = give(values, CATALOG_INDEX_FACET_THEME, themes[i].industry);
			counted = counted || count > 1;
		}
		if (r == 0 && themes[i].industry != NULL) {
			catalog_index_facet_industry(themes[i].industry, industry);
			r = give(values, CATALOG_INDEX_FACET_THEME_URL, industry);
		}
	}
	if (r == 0 && count > 0)
		r = values->each(values->arg, CATALOG_INDEX_FACET_THEME_URL,
				 (const char *)tail.bytes, tail.len);
	tail = catalog_index_facet_bare_theme(tail);
	if (r == 0 && !counted && tail.len > 0)
		r = values->each(values->arg, CATALOG_INDEX_FACET_THEME, (const char *)tail.bytes,
				 tail.len);
	return r == 0 && strstr(text, "://") != NULL
		       ? give(values, CATALOG_INDEX_FACET_THEME_URL, text)
		       : r;
}

static int give_themes(const struct values *values, const struct catalog_value *themes)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(themes); i++) {
		const char *text = catalog_value_text(catalog_value_at(themes, i, NULL));

		if (text != NULL && text[0] != '\0')
			r = give_theme(values, text);
	}
	return r;
}

/* By its English name, else by that of the first language. */
static int give_publisher(const struct values *values, const struct catalog_value *called)
{
	const char *name = catalog_value_find_text(called, "en");

	if (name == NULL)
		name = catalog_value_text(catalog_value_first(called));
	return give_words(values, CATALOG_INDEX_FACET_PUBLISHER, name);
}

static int give_frequency(const struct values *values, const char *text)
{
	return give(values, CATALOG_INDEX_FACET_FREQUENCY,
		    text != NULL ? catalog_frequency_find(text, strlen(text)) : NULL);
}

static int give_purposes(const struct values *values, struct catalog_span line)
{
	static const struct {
		const char *value, *purpose;
	} purposes[] = {{"research", "research"},
			{"education", "education"},
			{"commercial", "commercial"},
			{"ai-training", "ai training"}};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof purposes / sizeof *purposes; i++) {
		struct catalog_use use;

		catalog_use_ask(line, &(struct catalog_odrl_question){.purpose = purposes[i].purpose},
				&use);
		if (use.answer == CATALOG_USE_YES)
			r = give(values, CATALOG_INDEX_FACET_PERMITS, purposes[i].value);
	}
	return r;
}

/* The line that answers questions of use, and what it answers to the plainest. */
static int give_use(const struct values *values, const struct catalog_value *listing)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	char line[CATALOG_USE_LINE_BYTES];
	struct catalog_span encoded;
	struct catalog_use use;
	int r;

	catalog_use_write(listing, values->memory, line);
	encoded = (struct catalog_span){(const uint8_t *)line, strlen(line)};
	catalog_use_ask(encoded, &any, &use);
	r = give(values, CATALOG_INDEX_FACET_USE, catalog_use_value(&use));
	if (r == 0)
		r = give(values, CATALOG_INDEX_FACET_AVAILABILITY, catalog_use_availability(&use));
	if (r == 0)
		r = give_purposes(values, encoded);
	return r == 0 ? give(values, CATALOG_INDEX_FACET_POLICY, line) : r;
}

/* The language that a text plainly is in; NULL if it does not tell. */
static const char *detect(const struct catalog_value *text)
{
	const char *bytes = catalog_value_text(text);

	return bytes == NULL ? NULL
			     : catalog_index_detect_tag((struct catalog_span){
				       (const uint8_t *)bytes, strlen(bytes)});
}

/* A language has its shortest code, "es" for "spa".  Each shorter tag is a value too, so that "zh"
 * both counts and finds zh-Hant. */
static int give_language(const struct values *values, const char *tag)
{
	char found[CATALOG_READER_LANGUAGE_BYTES];
	int r = 0;

	if (tag == NULL)
		return 0;
	if (strcspn(tag, "-") != 2 && catalog_reader_language_find(tag, found) == 0)
		tag = found;
	for (size_t end = 0, len; r == 0 && tag[end] != '\0';) {
		end += tag[end] == '-';
		len = strcspn(tag + end, "-");
		end += len;
		if (len > 1 || tag[end] == '\0') /* "en-x" of en-x-legal is no tag */
			r = values->each(values->arg, CATALOG_INDEX_FACET_LANGUAGE, tag, end);
	}
	return r;
}

static int give_declared(const struct values *values, const struct catalog_value *list)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++)
		r = give_language(values, catalog_value_text(catalog_value_at(list, i, NULL)));
	return r;
}

/* Those that are declared, else those of the title. */
static int give_languages(const struct values *values, const struct catalog_value *listing)
{
	const struct catalog_value *declared = catalog_value_get(listing, "language");
	const struct catalog_value *titles = catalog_value_get(listing, "title");
	int r = 0;

	if (catalog_value_count(declared) > 0)
		return give_declared(values, declared);
	for (size_t i = 0; r == 0 && i < catalog_value_count(titles); i++) {
		const char *tag;
		const struct catalog_value *title = catalog_value_at(titles, i, &tag);

		if (strcmp(tag, "und") == 0)
			tag = detect(title);
		if (tag == NULL)
			tag = detect(catalog_value_get(catalog_value_get(listing, "description"),
						       "und"));
		r = give_language(values, tag);
	}
	return r;
}

static int give_places(const struct values *values, const struct catalog_value *places)
{
	bool has_box = false;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(places); i++) {
		const struct catalog_value *place = catalog_value_at(places, i, NULL);

		has_box = has_box || catalog_value_count(catalog_value_get(place, "bbox")) == 4;
		r = give(values, CATALOG_INDEX_FACET_COUNTRY,
			 catalog_value_find_text(place, "country"));
	}
	return r == 0 ? give(values, CATALOG_INDEX_FACET_COORDINATES, has_box ? "yes" : "no") : r;
}

void catalog_index_facet_industry(const char *name,
				  char ret_value[CATALOG_INDEX_FACET_INDUSTRY_BYTES])
{
	int n = snprintf(ret_value, CATALOG_INDEX_FACET_INDUSTRY_BYTES, "industry/%s", name);

	assert(n > 0 && n < CATALOG_INDEX_FACET_INDUSTRY_BYTES);
	(void)n;
}

int catalog_index_facet_values(const struct catalog_value *listing,
			       struct catalog_licence_memory *memory,
			       struct catalog_theme_memory *themes, catalog_index_facet_each each,
			       void *arg)
{
	const struct values values = {memory, themes, each, arg};
	const char *issued = catalog_value_find_text(listing, "issued");
	int r;

	if (issued == NULL)
		issued = catalog_value_find_text(listing, "modified");
	if ((r = give_places(&values, catalog_value_get(listing, "spatial"))) != 0 ||
	    (r = give_themes(&values, catalog_value_get(listing, "theme"))) != 0 ||
	    (r = give_licence(&values, catalog_value_find_text(listing, "license"))) != 0 ||
	    (r = give_distributions(&values, listing)) != 0 ||
	    (r = give_access(&values, catalog_value_find_text(listing, "accessRights"))) != 0 ||
	    (r = give_languages(&values, listing)) != 0 ||
	    (r = give_keywords(&values, catalog_value_get(listing, "keyword"))) != 0 ||
	    (r = give_publisher(&values, catalog_value_get(catalog_value_get(listing, "publisher"),
							   "name"))) != 0 ||
	    (r = give_frequency(&values, catalog_value_find_text(listing, "frequency"))) != 0 ||
	    (r = give_doi(&values, listing)) != 0)
		return r;
	if (issued != NULL && strlen(issued) >= 4)
		r = each(arg, CATALOG_INDEX_FACET_YEAR, issued, 4);
	return r == 0 ? give_use(&values, listing) : r;
}
