#include "node/mcp/dataset.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/export/cite.h"
#include "catalog/model/columns.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/base/value_get.h"
#include "node/mcp/response.h"

#define COLUMNS_MAX 300

/* Texts in several languages, of which one is told. */
static const char *const worded[] = {"title",  "description",  "name",
				     "rights", "versionNotes", "provenance"};

/* What nobody asks an assistant for: shapes of places, machines' policies, the source's own form.
 */
static const char *const left_out[] = {"geometry", "policy", "original", "extra"};

static struct catalog_value *tell(const struct catalog_value *value, const char *lang,
				  size_t characters_max);

/* The first items of a list. */
static struct catalog_value *tell_list(const struct catalog_value *value, const char *lang)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(value) && i < NODE_MCP_DATASET_ITEMS; i++) {
		const struct catalog_value *item = catalog_value_at(value, i, NULL);

		if (list == NULL)
			return NULL;
		if (catalog_value_append(list,
					 tell(item, lang, NODE_MCP_DATASET_PART_CHARACTERS)) == 0)
			continue;
		catalog_value_free(list);
		return NULL;
	}
	return list;
}

static struct catalog_value *tell_map(const struct catalog_value *value, const char *lang,
				      size_t characters_max)
{
	struct catalog_value *map = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(value) && map != NULL; i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(value, i, &key);
		const char *text = catalog_value_type(child) == CATALOG_VALUE_MAP &&
						   catalog_one_of_texts(key, worded, COUNT(worded))
					   ? catalog_listing_text(child, lang, NULL)
					   : NULL;

		if (catalog_one_of_texts(key, left_out, COUNT(left_out)))
			continue;
		if (catalog_value_set(map, key,
				      text != NULL ? node_mcp_response_cut(text, characters_max)
						   : tell(child, lang, characters_max)) == 0)
			continue;
		catalog_value_free(map);
		map = NULL;
	}
	return map;
}

/* A value as short as it is read. */
static struct catalog_value *tell(const struct catalog_value *value, const char *lang,
				  size_t characters_max)
{
	enum catalog_value_type type = catalog_value_type(value);

	if (type == CATALOG_VALUE_STRING)
		return node_mcp_response_cut(catalog_value_text(value), characters_max);
	if (type == CATALOG_VALUE_LIST)
		return tell_list(value, lang);
	return type == CATALOG_VALUE_MAP ? tell_map(value, lang, characters_max)
					 : catalog_value_clone(value);
}

struct columns {
	struct catalog_value *list;
	size_t count;
};

/* A catalog_columns_fn. */
static int add_column(void *arg, const struct catalog_columns_table *table,
		      const struct catalog_column *column)
{
	const char *const texts[][2] = {{"table", table->name},
					{"name", column->name},
					{"title", column->title},
					{"type", column->type},
					{"description", column->description}};
	struct columns *columns = arg;
	struct catalog_value *fields;

	if (columns->count++ >= COLUMNS_MAX)
		return 0;
	fields = catalog_map_new();
	for (size_t i = 0; i < COUNT(texts); i++)
		if (texts[i][1][0] != '\0')
			catalog_map_value(&fields, texts[i][0],
					  node_mcp_response_cut(texts[i][1],
								NODE_MCP_DATASET_PART_CHARACTERS));
	return catalog_map_append(&fields, columns->list);
}

static int add_columns(const struct catalog_value *listing, struct catalog_value **fields)
{
	struct columns columns = {.list = catalog_value_new_list()};
	int r = columns.list == NULL ? -ENOMEM
				     : catalog_columns_walk(listing, add_column, &columns);

	if (columns.count > COLUMNS_MAX)
		catalog_map_count(fields, "columns_in_all", columns.count);
	if (columns.count > 0)
		catalog_map_value(fields, "columns", columns.list);
	else
		catalog_value_free(columns.list);
	return r;
}

/* Long texts are cut, but a list of countries is not. */
static struct catalog_value *tell_terms(const struct catalog_value *terms)
{
	struct catalog_value *map = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(terms); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(terms, i, &key);

		catalog_map_named(&map, key,
				  catalog_value_text(value) != NULL
					  ? tell(value, NULL, NODE_MCP_DATASET_CHARACTERS)
					  : catalog_value_clone(value));
	}
	return map;
}

/* How to cite it, in a line; the links of the fields that are there already are its own. */
static int add_citation(const struct node_mcp *mcp, const struct catalog_value *show,
			struct catalog_value **fields)
{
	const struct catalog_value *member = catalog_value_get(show, "member");
	const char *name = catalog_value_get_text(member, "name"),
		   *id = catalog_value_get_text(show, "id");
	struct catalog_buffer site = {0}, iri = {0}, text = {0};
	struct catalog_name names;
	bool has_site = false;
	int r = node_mcp_response_site(mcp, show, &site);

	catalog_name_of(catalog_charter_federation(mcp->charter), name, id, &names);
	if (r == 0) {
		has_site = site.bytes[0] != '\0';
		r = catalog_name_iri((const char *)site.bytes, name, id, &names, &iri);
	}
	if (r >= 0) {
		const struct catalog_export_item item = {
			.member = name,
			.member_title = catalog_value_get_text(member, "title"),
			.id = id,
			.uri = (const char *)iri.bytes,
			.urn = names.urn,
			.slug = names.slug,
			.page = has_site ? catalog_value_text(catalog_value_get(*fields, "page"))
					 : NULL,
			.taken = catalog_value_text(
				catalog_value_get(catalog_value_get(show, "entry"), "time")),
			.receipt =
				has_site ? catalog_value_text(catalog_value_get(*fields, "receipt"))
					 : NULL,
			.shares_landing_page = catalog_value_get_bool(show, "shares_landing_page"),
			.listing = catalog_value_get(show, "listing")};

		r = catalog_export_cite_write(CATALOG_EXPORT_CITE_TEXT, &item, &text);
	}
	if (r >= 0) {
		while (text.len > 0 && text.bytes[text.len - 1] == '\n')
			text.len--;
		catalog_map_value(fields, "citation",
				  catalog_value_new_string_n((const char *)text.bytes, text.len));
	}
	catalog_buffer_close(&site);
	catalog_buffer_close(&iri);
	catalog_buffer_close(&text);
	return r < 0 ? r : 0;
}

int node_mcp_dataset_answer(const struct node_mcp *mcp, struct catalog_value *given,
			    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	static const char *const kept[] = {"id",  "state",    "reason",
					   "use", "verified", "verification"};
	const char *lang = catalog_value_text(catalog_value_get(given, "lang"));
	const struct catalog_value *member, *listing;
	struct catalog_value *request = catalog_value_clone(given), *show = NULL;
	struct catalog_value *fields;
	size_t files;
	int r;

	if (request == NULL ||
	    catalog_value_set(request, "op", catalog_value_new_string("show")) != 0) {
		catalog_value_free(request);
		return -ENOMEM;
	}
	r = mcp->ask(mcp->arg, request, &show, ret_error);
	if (r != 0)
		return r;
	member = catalog_value_get(show, "member");
	listing = catalog_value_get(show, "listing");
	files = catalog_value_count(catalog_value_get(listing, "distribution"));
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", catalog_value_get_text(member, "name"));
	catalog_map_text(&fields, "member_title", catalog_value_get_text(member, "title"));
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		node_mcp_response_copy(&fields, show, kept[i]);
	if (catalog_value_count(catalog_value_get(show, "terms")) > 0)
		catalog_map_value(&fields, "terms", tell_terms(catalog_value_get(show, "terms")));
	node_mcp_response_links(&fields, mcp, show, catalog_value_get_text(member, "name"),
				catalog_value_get_text(show, "id"));
	if (catalog_value_type(listing) == CATALOG_VALUE_MAP) {
		catalog_map_value(&fields, "listing",
				  tell(listing, lang, NODE_MCP_DATASET_CHARACTERS));
		r = add_citation(mcp, show, &fields);
	}
	if (r == 0)
		r = add_columns(listing, &fields);
	if (files > NODE_MCP_DATASET_ITEMS)
		catalog_map_count(&fields, "files_in_all", files);
	catalog_value_free(show);
	if (r == 0)
		return catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}
