#include "node/branding/filter.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/index/facets.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/answer/search_query.h"
#include "node/branding/places.h"

static const char *find_facet(const char *name, size_t len)
{
	static const char *const names[] = {CATALOG_INDEX_FACETS_NAMES};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strlen(names[i]) == len && memcmp(names[i], name, len) == 0)
			return names[i];
	return NULL;
}

/* Read the term at *text, and move behind it. */
static int read_term(const char **text, struct node_branding_filter_term *term,
		     struct node_error *error)
{
	size_t name_len = strcspn(*text, ": "), len;
	const char *value = *text + name_len + 1;
	bool is_quoted;

	if (value[-1] != ':')
		return node_error_set(error, -EINVAL,
				      "\"%.*s\" is not a filter; expected FACET:VALUE, such as "
				      "country:KE or region:\"Eastern Africa\"",
				      (int)name_len, *text);
	term->facet = find_facet(*text, name_len);
	if (term->facet == NULL)
		return node_error_set(error, -EINVAL,
				      "unknown facet \"%.*s\"; expected one of %.*s", (int)name_len,
				      *text, (int)sizeof CATALOG_INDEX_FACETS_WORDS - 2,
				      CATALOG_INDEX_FACETS_WORDS);
	is_quoted = value[0] == '"';
	value += is_quoted;
	len = strcspn(value, is_quoted ? "\"" : " ");
	if (is_quoted && value[len] != '"')
		return node_error_set(error, -EINVAL, "%s: the closing quotation mark is missing",
				      term->facet);
	if (len == 0 || len >= sizeof term->value)
		return node_error_set(error, -EINVAL, "%s: the value is empty or too long",
				      term->facet);
	memcpy(term->value, value, len);
	term->value[len] = '\0';
	*text = value + len + is_quoted;
	return 0;
}

static int check_country(char value[NODE_BRANDING_FILTER_VALUE_BYTES], struct node_error *error)
{
	char code[3];

	if (!node_branding_places_code(value, strlen(value), code) &&
	    catalog_reader_country_find(value, code) != 0)
		return node_error_set(error, -EINVAL,
				      "country: \"%.40s\" is not a known country or area; expected "
				      "a two-letter ISO 3166-1 code, such as KE",
				      value);
	memcpy(value, code, sizeof code);
	return 0;
}

static int check_term(struct node_branding_filter_term *term, const struct catalog_charter *charter,
		      struct node_error *error)
{
	const struct node_control_options options = {0}; /* used only to look up a member */
	enum catalog_index_facet facet = catalog_index_facet_of(term->facet, strlen(term->facet));
	struct node_search_query query;
	struct catalog_value *request;
	int r;

	if (facet == CATALOG_INDEX_FACET_COUNTRY || facet == CATALOG_INDEX_FACET_PLACE)
		return check_country(term->value, error);
	if (facet == CATALOG_INDEX_FACET_MEMBER)
		return charter == NULL || catalog_charter_member_named(charter, term->value) != NULL
			       ? 0
			       : node_error_set(error, -EINVAL,
						"the charter has no member \"%.60s\"; see 'fedcat "
						"members'",
						term->value);
	if (!catalog_index_facet_may_have(facet, term->value, strlen(term->value)))
		return node_error_set(error, -EINVAL, "%s: \"%.40s\" is not one of %s", term->facet,
				      term->value, catalog_index_facet_choices(facet));
	request = catalog_map_new();
	catalog_map_text(&request, term->facet, term->value);
	r = request != NULL ? node_search_query_read(&options, request, &query, error)
			    : node_error_set(error, -ENOMEM, "out of memory");
	catalog_map_drop(&request);
	return r;
}

int node_branding_filter_read(const char *text, const struct catalog_charter *charter,
			      struct node_branding_filter *ret_filter, struct node_error *ret_error)
{
	ret_filter->count = 0;
	if (!catalog_utf8_is_text(text, strlen(text), false))
		return node_error_set(ret_error, -EINVAL, "expected one line of text in UTF-8");
	for (text += strspn(text, " "); *text != '\0'; text += strspn(text, " ")) {
		struct node_branding_filter_term *term = &ret_filter->terms[ret_filter->count];
		int r;

		if (ret_filter->count == NODE_BRANDING_FILTER_TERMS_MAX)
			return node_error_set(ret_error, -E2BIG, "too many terms (limit %d)",
					      NODE_BRANDING_FILTER_TERMS_MAX);
		r = read_term(&text, term, ret_error);
		if (r == 0)
			r = check_term(term, charter, ret_error);
		if (r != 0)
			return r;
		ret_filter->count++;
	}
	return 0;
}
