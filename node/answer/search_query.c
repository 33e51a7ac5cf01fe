#include "node/answer/search_query.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/search/text/text.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/region.h"
#include "node/answer/answer.h"
#include "node/answer/search.h"
#include "node/budget.h"
#include "node/clock.h"

#define BUDGET_MS    2000 /* then what was found so far is the answer, and says so */
#define RAREST_POSTINGS_MAX 100000 /* for a text whose rarest words are frequent */

static const char *text_of(const struct catalog_value *request, const char *key)
{
	const char *text = catalog_value_text(catalog_value_get(request, key));

	return text != NULL && text[0] != '\0' ? text : NULL;
}

static bool is_over(void *arg)
{
	const struct node_search_query *query = arg;

	return node_budget_is_past(query->deadline_ms);
}

static int check_country(const char *name, const char *given, struct node_error *error)
{
	bool is_code = strlen(given) == 2 && isalpha((unsigned char)given[0]) &&
		       isalpha((unsigned char)given[1]);
	char code[3];

	if (!is_code && catalog_reader_country_find(given, code) != 0)
		return node_error_set(error, -EINVAL,
				      "%s: \"%.40s\" is not a known country; expected a name "
				      "or a two-letter ISO 3166-1 code, such as KE",
				      name, given);
	return 0;
}

static int check_choice(enum catalog_index_facet facet, const char *given, struct node_error *error)
{
	if (!catalog_index_facet_may_have(facet, given, strlen(given)))
		return node_error_set(error, -EINVAL, "%s: \"%.40s\" is not one of %s",
				      catalog_index_facet_name(facet), given,
				      catalog_index_facet_choices(facet));
	return 0;
}

/* Check one value of a facet: members, countries, regions, frequencies and answers that there are
 * not are slips. */
static int check_known(const struct node_control_options *options, enum catalog_index_facet facet,
		       const char *value, struct node_error *error)
{
	const struct catalog_member *member;

	if (facet == CATALOG_INDEX_FACET_MEMBER)
		return node_answer_member(options, value, &member, error);
	if (catalog_index_facet_choices(facet) != NULL)
		return check_choice(facet, value, error);
	if (facet == CATALOG_INDEX_FACET_REGION && catalog_region_meant(value, 0) == NULL)
		return node_error_set(
			error, -EINVAL,
			"region: \"%.40s\" is not a known region; expected a United Nations "
			"region, such as Africa, Eastern Africa or least developed countries",
			value);
	if (facet == CATALOG_INDEX_FACET_FREQUENCY &&
	    catalog_frequency_find(value, strlen(value)) == NULL)
		return node_error_set(error, -EINVAL,
				      "frequency: \"%.40s\" is not a known frequency; expected a "
				      "word such as daily, monthly, yearly or irregular",
				      value);
	if (facet == CATALOG_INDEX_FACET_COUNTRY || facet == CATALOG_INDEX_FACET_PLACE)
		return check_country(catalog_index_facet_name(facet), value, error);
	return 0;
}

/* Names can contain commas, so a comma does not separate values. */
static int check_value(const struct node_control_options *options, enum catalog_index_facet facet,
		       const char *value, struct node_error *error)
{
	const char *name = catalog_index_facet_name(facet), *comma = strchr(value, ',');
	int r = check_known(options, facet, value, error);

	if (r == 0 || comma == NULL)
		return r;
	return node_error_set(error, r,
			      "%s: \"%.40s\" is not a known %s; for several values, repeat the "
			      "filter: --%s A --%s B, or %s=A&%s=B in a URL",
			      name, value, name, name, name, name, name);
}

/* Read what a facet is filtered by: a text, or a list of them, which become lines of one. */
static int read_values(const struct node_control_options *options,
		       const struct catalog_value *request, enum catalog_index_facet facet,
		       struct node_search_query *to, struct node_error *error)
{
	const char *name = catalog_index_facet_name(facet);
	const struct catalog_value *given = catalog_value_get(request, name);
	const char *text = catalog_value_text(given);
	char *line = to->lists + to->lists_len;
	int r = 0;

	if (text != NULL) {
		to->query.values[facet] = text[0] != '\0' ? text : NULL;
		/* an empty name is no member, and no country */
		return text[0] != '\0' || facet == CATALOG_INDEX_FACET_MEMBER ||
				       facet == CATALOG_INDEX_FACET_COUNTRY
			       ? check_value(options, facet, text, error)
			       : 0;
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(given); i++) {
		const char *value = catalog_value_text(catalog_value_at(given, i, NULL));
		size_t len = strlen(value);

		if (len + 2 > sizeof to->lists - to->lists_len)
			return node_error_set(error, -E2BIG, "%s: the combined values are too long",
					      name);
		r = check_value(options, facet, value, error);
		memcpy(to->lists + to->lists_len, value, len);
		to->lists_len += len;
		to->lists[to->lists_len++] = i + 1 < catalog_value_count(given) ? '\n' : '\0';
		to->query.values[facet] = line;
	}
	return r;
}

static int read_sort(const char *text, enum catalog_query_sort *ret_sort, struct node_error *error)
{
	if (text == NULL || strcmp(text, "relevance") == 0)
		*ret_sort = CATALOG_QUERY_RELEVANCE;
	else if (strcmp(text, "modified") == 0)
		*ret_sort = CATALOG_QUERY_BY_MODIFIED;
	else if (strcmp(text, "entry") == 0)
		*ret_sort = CATALOG_QUERY_BY_ENTRY;
	else
		return node_error_set(error, -EINVAL,
				      "sort: \"%.40s\" is not one of relevance, modified, entry",
				      text);
	return 0;
}

/* "yes", "no" or "unknown" before a colon says which answer is wanted; yes if nothing does. */
static int read_usage(const char *text, struct node_search_query *to, struct node_error *error)
{
	static const enum catalog_use_answer answers[] = {CATALOG_USE_YES, CATALOG_USE_NO,
							  CATALOG_USE_ASK};
	struct catalog_odrl_question question;
	struct catalog_use_text parts;
	const char *colon = strchr(text, ':');

	to->query.usage_answer = CATALOG_USE_YES;
	for (size_t i = 0; colon != NULL && i < sizeof answers / sizeof *answers; i++) {
		const char *word = catalog_use_word(answers[i]);

		if (strlen(word) == (size_t)(colon - text) &&
		    memcmp(word, text, strlen(word)) == 0) {
			to->query.usage_answer = answers[i];
			text = colon + 1;
			colon = NULL;
		}
	}
	if (strlen(text) >= sizeof to->usage || catalog_use_question(text, &parts, &question) != 0)
		return node_error_set(
			error, -EINVAL,
			"usage: \"%.40s\" is not valid; expected a purpose, a country or both, for "
			"example \"research in KE\", \"commercial\" or \"no:commercial\"",
			text);
	memcpy(to->usage, text, strlen(text) + 1);
	to->query.usage = to->usage;
	return 0;
}

static int read_time(const char *text, struct catalog_query *query, struct node_error *error)
{
	const char *dots = strstr(text, "..");
	char from[40] = "";
	size_t len = dots != NULL ? (size_t)(dots - text) : strlen(text);
	const char *to = dots != NULL ? dots + 2 : text;

	if (len < sizeof from) {
		memcpy(from, text, len);
		from[len] = '\0';
		query->time_from = len == 0 ? INT32_MIN + 1
					    : catalog_index_facet_day(from, CATALOG_INDEX_FIRST);
		query->time_to =
			to[0] == '\0' ? INT32_MAX : catalog_index_facet_day(to, CATALOG_INDEX_LAST);
		if (query->time_from != CATALOG_INDEX_FACET_NO_DAY &&
		    query->time_to != CATALOG_INDEX_FACET_NO_DAY &&
		    query->time_from <= query->time_to && (len > 0 || to[0] != '\0'))
			return 0;
	}
	return node_error_set(error, -EINVAL,
			      "time: \"%.40s\" is not valid; expected an interval, such as "
			      "1990..2000 or 2020-03..",
			      text);
}

static int read_box(const char *text, const char *how, struct catalog_query *query,
		    struct node_error *error)
{
	const char *at = text;
	char *end;
	size_t n = 0;

	for (; n < 4; n++) {
		query->bbox[n] = strtod(at, &end);
		if (end == at || !isfinite(query->bbox[n]) || *end != (n < 3 ? ',' : '\0'))
			break;
		at = end + 1;
	}
	if (n < 4 || query->bbox[1] > query->bbox[3])
		return node_error_set(
			error, -EINVAL,
			"bbox: \"%.60s\" is not a valid bounding box; expected "
			"west,south,east,north in degrees, such as 33.9,-4.7,41.9,5.0",
			text);
	if (how == NULL || strcmp(how, "meets") == 0)
		query->box = CATALOG_QUERY_BOX_MEETS;
	else if (strcmp(how, "within") == 0)
		query->box = CATALOG_QUERY_BOX_WITHIN;
	else
		return node_error_set(error, -EINVAL, "box: \"%.40s\" is not one of meets, within",
				      how);
	return 0;
}

/* Names of facets between commas; "all" is all but policy. */
static int read_facets(const char *text, uint32_t *ret_facets, struct node_error *error)
{
	uint32_t facets = 0;

	while (*text != '\0') {
		size_t len = strcspn(text, ",");
		enum catalog_index_facet facet = catalog_index_facet_of(text, len);

		if (len == 3 && memcmp(text, "all", 3) == 0)
			facets |= ((UINT32_C(1) << CATALOG_INDEX_FACET_COUNTED) - 1) &
				  ~(UINT32_C(1) << CATALOG_INDEX_FACET_POLICY |
				    UINT32_C(1) << CATALOG_INDEX_FACET_TAG |
				    UINT32_C(1) << CATALOG_INDEX_FACET_THEME_URL);
		else if (facet < CATALOG_INDEX_FACET_COUNTED)
			facets |= UINT32_C(1) << facet;
		else
			return node_error_set(
				error, -EINVAL,
				"facets: \"%.*s\" is not one of " CATALOG_INDEX_FACETS_WORDS "all",
				(int)(len < 40 ? len : 40), text);
		text += len + (text[len] == ',');
	}
	*ret_facets = facets;
	return 0;
}

/* Those with the title of a hit, each by itself; "all": so is everything. */
static int read_like(const char *text, struct catalog_query *query, struct node_error *error)
{
	query->gather = text == NULL;
	if (text == NULL || strcmp(text, "all") == 0 ||
	    catalog_index_verbatim_key_read(text, &query->title) == 0)
		return 0;
	return node_error_set(error, -EINVAL,
			      "like: \"%.40s\" is not valid; expected \"all\" or the like.key "
			      "value of a search result",
			      text);
}

static int read_literal(const char *text, struct catalog_query *query, struct node_error *error)
{
	query->recognise = text == NULL || strcmp(text, "no") == 0;
	if (query->recognise || strcmp(text, "yes") == 0)
		return 0;
	return node_error_set(error, -EINVAL, "literal: \"%.40s\" is not one of yes, no", text);
}

int node_search_query_date(const struct catalog_value *request, const char *key,
			   struct catalog_query *query, struct node_error *ret_error)
{
	const char *text = text_of(request, key);
	int32_t day = text != NULL ? catalog_index_facet_day(text, CATALOG_INDEX_FIRST) : 0;

	if (day == CATALOG_INDEX_FACET_NO_DAY)
		return node_error_set(ret_error, -EINVAL,
				      "%s: \"%.40s\" is not valid; expected a date, such as 2026-11-24",
				      key, text);
	query->since = (int64_t)day * 86400;
	return 0;
}

static int read_filters(const struct node_control_options *options,
			const struct catalog_value *request, struct node_search_query *to,
			struct node_error *error)
{
	const char *text;
	int r = 0;

	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if (catalog_index_facet_name((enum catalog_index_facet)f) != NULL)
			r = read_values(options, request, (enum catalog_index_facet)f, to, error);
	if (r == 0 && (text = text_of(request, "usage")) != NULL)
		r = read_usage(text, to, error);
	if (r == 0 && (text = text_of(request, "time")) != NULL)
		r = read_time(text, &to->query, error);
	if (r == 0 && (text = text_of(request, "bbox")) != NULL)
		r = read_box(text, text_of(request, "box"), &to->query, error);
	return r == 0 ? node_search_query_date(request, "since", &to->query, error) : r;
}

enum catalog_query_partial node_search_query_partial(const struct catalog_value *request,
						     enum catalog_query_partial otherwise)
{
	const char *text = catalog_value_get_text(request, "partial");

	if (strcmp(text, "close") == 0)
		return CATALOG_QUERY_PARTIAL_CLOSE;
	if (strcmp(text, "all") == 0)
		return CATALOG_QUERY_PARTIAL_ALL;
	return strcmp(text, "no") == 0 ? CATALOG_QUERY_PARTIAL_NONE : otherwise;
}

int node_search_query_read(const struct node_control_options *options,
			   const struct catalog_value *request, struct node_search_query *ret_query,
			   struct node_error *ret_error)
{
	struct catalog_query *query = &ret_query->query;
	const char *text = text_of(request, "text");
	int r;

	memset(ret_query, 0, sizeof *ret_query);
	query->text = text != NULL ? text : "";
	query->scope = options->scope;
	query->lenient = true;
	query->rarest = catalog_value_get_bool(request, "rarest");
	query->for_page = catalog_value_get_bool(request, "for_page");
	query->partial = node_search_query_partial(request, CATALOG_QUERY_PARTIAL_BY_ORDER);
	query->postings_max = query->rarest ? RAREST_POSTINGS_MAX : 0;
	query->lang = text_of(request, "lang");
	if (query->lang != NULL)
		query->languages = catalog_index_text_language(query->lang);
	query->cursor = text_of(request, "cursor");
	query->explain = text_of(request, "explain") != NULL;
	ret_query->deadline_ms = node_clock_ms() + BUDGET_MS;
	query->is_over = is_over;
	query->over_arg = ret_query;
	ret_query->known =
		(struct catalog_words_known){options->shared_table, text_of(request, "lang")};
	query->is_known = catalog_words_known_has;
	query->known_arg = &ret_query->known;
	if ((r = read_filters(options, request, ret_query, ret_error)) != 0 ||
	    (r = read_sort(text_of(request, "sort"), &query->sort, ret_error)) != 0)
		return r;
	if ((r = read_like(text_of(request, "like"), query, ret_error)) != 0 ||
	    (r = read_literal(text_of(request, "literal"), query, ret_error)) != 0)
		return r;
	text = text_of(request, "semantic");
	if (text != NULL && strcmp(text, "yes") != 0 && strcmp(text, "no") != 0)
		return node_error_set(ret_error, -EINVAL, "semantic: \"%.40s\" is not one of yes, no",
				      text);
	text = text_of(request, "facets");
	if (text != NULL && (r = read_facets(text, &query->facets, ret_error)) != 0)
		return r;
	if (query->usage != NULL && query->facets != 0)
		query->facets |= UINT32_C(1) << CATALOG_INDEX_FACET_POLICY;
	r = node_answer_number(request, "values", CATALOG_INDEX_VALUES_DEFAULT, 1,
			       CATALOG_INDEX_VALUES_MAX, &query->facet_values, ret_error);
	if (r == 0)
		r = node_answer_number(request, "offset", 0, 0, CATALOG_INDEX_WINDOW_MAX,
				       &query->offset, ret_error);
	if (r == 0)
		r = node_answer_number(request, "limit", NODE_SEARCH_HITS_DEFAULT, 1,
				       NODE_SEARCH_HITS_MAX, &query->limit, ret_error);
	if (r == 0 && query->offset + query->limit > CATALOG_INDEX_WINDOW_MAX)
		r = node_error_set(ret_error, -E2BIG,
				   "search: offset can only reach the first %d results; use the "
				   "cursor, or add words or filters",
				   CATALOG_INDEX_WINDOW_MAX);
	return r;
}
