#include "node/http/ckan/count.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/export/ckan_part.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/value_get.h"
#include "node/http/ckan/filter.h"
#include "node/http/ckan/tag_index.h"

#define ITEMS_STANDARD 50

static const struct facet {
	const char *field;
	enum catalog_index_facet facet;
} facets[] = {
	{"tags", CATALOG_INDEX_FACET_KEYWORD},       {"organization", CATALOG_INDEX_FACET_MEMBER},
	{"groups", CATALOG_INDEX_FACET_THEME},       {"res_format", CATALOG_INDEX_FACET_FORMAT},
	{"license_id", CATALOG_INDEX_FACET_LICENCE},
};
#define FACETS (sizeof facets / sizeof *facets)

static const struct facet *facet_of(const char *field)
{
	for (size_t i = 0; i < FACETS; i++)
		if (strcmp(facets[i].field, field) == 0)
			return &facets[i];
	return NULL;
}

/* --- values ------------------------------------------------------------------------------- */

struct item {
	char name[CATALOG_EXPORT_CKAN_PART_TAG_BYTES], title[CATALOG_EXPORT_CKAN_PART_TAG_BYTES];
};

static void copy(char to[CATALOG_EXPORT_CKAN_PART_TAG_BYTES], const char *text)
{
	size_t len = strnlen(text, CATALOG_EXPORT_CKAN_PART_TAG_BYTES - 1);

	while (len > 0 && text[len] != '\0' && ((uint8_t)text[len] & 0xc0) == 0x80)
		len--; /* do not split a character */
	memcpy(to, text, len);
	to[len] = '\0';
}

/* Get the CKAN name and title of an index value.  Returns false if CKAN has no such value. */
static bool name_item(const struct node_ckan_match *match, enum catalog_index_facet facet,
		      const char *value, struct item *ret_item)
{
	const struct catalog_member *member;
	struct catalog_licence licence;

	copy(ret_item->name, value);
	copy(ret_item->title, value);
	switch ((int)facet) {
	case CATALOG_INDEX_FACET_MEMBER:
		member = catalog_charter_member_named(match->ckan->charter, value);
		if (member != NULL)
			copy(ret_item->title, member->title);
		return member != NULL;
	case CATALOG_INDEX_FACET_THEME:
		if (catalog_theme_label(value) == NULL)
			return false;
		copy(ret_item->title, catalog_theme_label(value));
		if (ret_item->title[0] >= 'a' && ret_item->title[0] <= 'z')
			ret_item->title[0] = (char)(ret_item->title[0] - 'a' + 'A');
		return true;
	case CATALOG_INDEX_FACET_FORMAT:
		for (char *c = ret_item->name; *c != '\0'; c++)
			*c = (char)(*c >= 'a' && *c <= 'z' ? *c - 'a' + 'A' : *c);
		copy(ret_item->title, ret_item->name);
		return true;
	case CATALOG_INDEX_FACET_LICENCE:
		catalog_export_ckan_part_licence(value, ret_item->name);
		if (catalog_licence_read(value, strlen(value), &licence) == 0)
			copy(ret_item->title, licence.name);
		return true;
	default: return true;
	}
}

/* Add count to the item with the same name, or append a new item. */
static int add_item(struct catalog_value *items, const struct item *item, uint64_t count)
{
	struct catalog_value *fields;

	for (size_t i = 0; i < catalog_value_count(items); i++) {
		/* We own the list, so it is safe to cast away const. */
		struct catalog_value *one =
			(struct catalog_value *)(uintptr_t)catalog_value_at(items, i, NULL);

		if (strcmp(catalog_value_get_text(one, "name"), item->name) == 0)
			return catalog_value_set(
				one, "count",
				catalog_value_new_int(catalog_value_get_int(one, "count", 0) +
						      (int64_t)count));
	}
	fields = catalog_map_new();
	catalog_map_text(&fields, "name", item->name);
	catalog_map_text(&fields, "display_name", item->title);
	catalog_map_count(&fields, "count", count);
	return catalog_map_append(&fields, items);
}

/* List at most `most` values of a facet, each with a count of at least `least`. */
static int make_items(const struct node_ckan_match *match, const struct facet *facet,
		      const struct catalog_found *found, size_t most, uint64_t least,
		      struct catalog_value **ret_items)
{
	const struct catalog_facet *values = &found->facets[facet->facet];
	struct catalog_value *items = catalog_value_new_list();
	int r = items != NULL ? 0 : -ENOMEM;

	if (r == 0 && facet->facet == CATALOG_INDEX_FACET_KEYWORD)
		r = node_ckan_tag_index_count(match, most, least, items);
	for (size_t i = 0; r == 0 && i < values->count && catalog_value_count(items) < most; i++) {
		struct item item;

		if (values->values[i].count >= least &&
		    name_item(match, facet->facet, values->values[i].value, &item))
			r = add_item(items, &item, values->values[i].count);
	}
	if (r == 0)
		*ret_items = items;
	else
		catalog_value_free(items);
	return r;
}

/* --- search facets ------------------------------------------------------------------------ */

static int by_title_down(const void *a, const void *b)
{
	const struct catalog_value *const *x = a, *const *y = b;

	return -strcmp(catalog_value_get_text(*x, "display_name"),
		       catalog_value_get_text(*y, "display_name"));
}

/* Build {title, items}, with the items in descending order as in CKAN. */
static struct catalog_value *make_search_facet(const char *field, const struct catalog_value *items)
{
	size_t count = catalog_value_count(items);
	const struct catalog_value **sorted = calloc(count + 1, sizeof *sorted);
	struct catalog_value *list = catalog_value_new_list();
	struct catalog_value *fields;

	if (sorted == NULL || list == NULL) {
		free(sorted);
		catalog_value_free(list);
		return NULL;
	}
	for (size_t i = 0; i < count; i++)
		sorted[i] = catalog_value_at(items, i, NULL);
	qsort(sorted, count, sizeof *sorted, by_title_down);
	fields = catalog_map_new();
	catalog_map_text(&fields, "title", field);
	for (size_t i = 0; i < count; i++)
		if (catalog_value_append(list, catalog_value_clone(sorted[i])) != 0)
			catalog_map_drop(&fields);
	catalog_map_value(&fields, "items", list);
	free(sorted);
	return fields;
}

static int by_name(const void *a, const void *b)
{
	const struct catalog_value *const *x = a, *const *y = b;

	return strcmp(catalog_value_get_text(*x, "name"), catalog_value_get_text(*y, "name"));
}

/* {name: count}.  The names are sorted first, because a map is slow to fill in any other order. */
static struct catalog_value *make_facet(const struct catalog_value *items)
{
	size_t count = catalog_value_count(items);
	const struct catalog_value **sorted = calloc(count + 1, sizeof *sorted);
	struct catalog_value *map = sorted != NULL ? catalog_value_new_map() : NULL;

	for (size_t i = 0; map != NULL && i < count; i++)
		sorted[i] = catalog_value_at(items, i, NULL);
	if (map != NULL)
		qsort(sorted, count, sizeof *sorted, by_name);
	for (size_t i = 0; map != NULL && i < count; i++)
		if (catalog_value_set(map, catalog_value_get_text(sorted[i], "name"),
				      catalog_value_clone(catalog_value_get(sorted[i], "count"))) !=
		    0) {
			catalog_value_free(map);
			map = NULL;
		}
	free(sorted);
	return map;
}

static int refuse(struct node_ckan_call *ask, const char *field, const char *problem)
{
	(void)node_error_set(&ask->error, -EINVAL, "facet.field: \"%.60s\" %s", field, problem);
	return node_ckan_call_refuse_query(ask, 400, "Search Query Error",
					   "Search Query is invalid: ");
}

/* Count the requested facet fields over the matching rows. */
static int count(struct node_ckan_call *ask, struct node_ckan_match *match,
		 const struct catalog_value *fields, struct catalog_value *plain,
		 struct catalog_value *search)
{
	struct catalog_found found = {0};
	uint32_t asked = 0;
	int64_t most, least;
	int r;

	if ((r = node_ckan_call_number(ask, "facet.limit", ITEMS_STANDARD, INT64_MIN, INT32_MAX,
				       &most)) != 0 ||
	    (r = node_ckan_call_number(ask, "facet.mincount", 1, 0, INT64_MAX, &least)) != 0)
		return r;
	if (most < 0)
		most = INT32_MAX;
	for (size_t i = 0; i < catalog_value_count(fields); i++) {
		const char *field = catalog_value_text(catalog_value_at(fields, i, NULL));
		const struct facet *facet = facet_of(field);

		if (facet == NULL)
			return refuse(ask, field,
				      "is not supported; use tags, organization, groups, "
				      "res_format or license_id");
		if (facet->facet != CATALOG_INDEX_FACET_KEYWORD)
			asked |= UINT32_C(1) << facet->facet;
	}
	if (asked != 0)
		r = node_ckan_filter_count(match, asked, 0, &found, &ask->error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(fields); i++) {
		const char *field = catalog_value_text(catalog_value_at(fields, i, NULL));
		const struct facet *facet = facet_of(field);
		struct catalog_value *items = NULL;

		if (field != NULL && catalog_value_get(plain, field) != NULL)
			continue; /* duplicate field */
		if (most > CATALOG_INDEX_VALUES_MAX && facet->facet != CATALOG_INDEX_FACET_THEME &&
		    found.facets[facet->facet].distinct > CATALOG_INDEX_VALUES_MAX)
			r = refuse(ask, field,
				   "has too many values; use a facet.limit of at most 1000");
		else
			r = make_items(match, facet, &found, (size_t)most, (uint64_t)least, &items);
		if (r == 0)
			r = catalog_value_set(plain, field, make_facet(items));
		if (r == 0)
			r = catalog_value_set(search, field, make_search_facet(field, items));
		catalog_value_free(items);
	}
	catalog_index_found_close(&found);
	return r;
}

int node_ckan_count_facets(struct node_ckan_call *ask, struct node_ckan_match *match,
			   struct catalog_value **ret_facets,
			   struct catalog_value **ret_search_facets)
{
	struct catalog_value *fields = node_ckan_call_words(ask, "facet.field");
	struct catalog_value *plain = catalog_value_new_map(), *search = catalog_value_new_map();
	int r = fields != NULL && plain != NULL && search != NULL ? 0 : -ENOMEM;

	if (r == 0 && catalog_value_count(fields) > 0 && node_ckan_call_bool(ask, "facet", true))
		r = count(ask, match, fields, plain, search);
	catalog_value_free(fields);
	if (r != 0) {
		catalog_value_free(plain);
		catalog_value_free(search);
		return r;
	}
	*ret_facets = plain;
	*ret_search_facets = search;
	return 0;
}

int node_ckan_count_all(struct node_ckan_call *ask, const char *field,
			struct catalog_value **ret_items)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	const struct facet *facet = facet_of(field);
	struct node_ckan_match match = {0};
	struct catalog_found found = {0};
	int r = node_ckan_match_open(ckan, ask->http, &match, &ask->error);

	if (r == 0)
		r = node_ckan_filter_count(&match, UINT32_C(1) << facet->facet, 0, &found,
					   &ask->error);
	if (r == 0)
		r = make_items(&match, facet, &found, CATALOG_INDEX_VALUES_MAX, 1, ret_items);
	catalog_index_found_close(&found);
	node_ckan_match_close(&match);
	return r;
}

const char *node_ckan_count_group(const char *id)
{
	struct catalog_export_make make = {.error = 0};

	for (size_t i = 0; i < CATALOG_THEME_CODES; i++) {
		const char *code = catalog_theme_code(i);
		struct catalog_value *group = catalog_export_ckan_part_make_group(&make, code);
		bool is_it = strcmp(id, code) == 0 ||
			     strcmp(id, catalog_value_get_text(group, "id")) == 0;

		catalog_value_free(group);
		if (is_it)
			return code;
	}
	return NULL;
}
