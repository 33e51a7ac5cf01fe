#include "tools/reader/page_json.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/iri.h"
#include "catalog/base/text.h"
#include "catalog/reader/json/json.h"
#include "catalog/reader/json/mapping.h"
#include "catalog/reader/json/records.h"
#include "catalog/reader/json/repair.h"
#include "catalog/reader/json/terms.h"
#include "catalog/base/value_get.h"
#include "tools/web/address.h"

/* Where a record has the key that identifies it in its API, in order of preference. */
static const char *const id_paths[] = {"id",          "_id",        "uuid",
				       "global_id",   "dataset_id", "datasetid",
				       "resource.id", "identifier", "@id"};

/* Members that hold the next page, ignoring a prefix such as "hydra:". */
static const char *const next_keys[] = {"next", "nextPage", "next_page", "@odata.nextLink"};

/* Members that hold the total.  The scanner reports numbers; this file adds strings of digits. */
static const char *const total_keys[] = {"count", "total", "totalItems", "found"};

/* APIs that page by offset and give no link, each recognised by a member of its response. */
static const struct {
	const char *member, *parameter;
} offsets[] = {
	{"total_count", "offset"},                 /* OpenDataSoft Explore API 2.1 */
	{"nhits", "start"},                        /* OpenDataSoft API 1 */
	{"resultSetSize", "offset"},               /* Socrata Discovery API */
	{"exceededTransferLimit", "resultOffset"}, /* ArcGIS layers and tables */
};

struct search {
	const char *name;
	const char *path, *short_path; /* of the array, with and without the envelope */
};

static const struct search ckan = {"the CKAN package_search API", "result.results", "results"};
static const struct search dataverse = {"the Dataverse search API", "data.items", "items"};
static const struct search nada = {"the NADA search API", "result.rows", "rows"};

struct scan {
	const struct search *search; /* NULL: any API */
	const char *url;
	struct tools_page *page;
	bool wants_ids;
};

/* --- links ----------------------------------------------------------------------------------- */

/* A whole number, which PHP applications often write as a string; 0 if value is not one. */
static uint64_t number_of(const struct catalog_value *value)
{
	char room[32];

	return catalog_text_number(catalog_reader_build_text(value, room));
}

/* A link is a string, a map that holds one, or a list of these. */
static const char *link_of(const struct catalog_value *value)
{
	static const char *const keys[] = {"@id", "@value", "href"};
	const char *text;

	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		value = catalog_value_first(value);
	text = catalog_value_text(value);
	for (size_t i = 0; text == NULL && i < COUNT(keys); i++)
		text = catalog_value_text(catalog_value_get(value, keys[i]));
	return text;
}

static int take_next(const struct scan *scan, const struct catalog_value *value)
{
	const char *link = link_of(value);
	struct tools_page *page = scan->page;

	if (link != NULL && strpbrk(link, "/?") != NULL)
		return page->next.len > 0 ? 0 : catalog_iri_resolve(scan->url, link, &page->next);
	if ((link != NULL && link[0] != '\0') || number_of(value) > 0 ||
	    (catalog_value_type(value) == CATALOG_VALUE_BOOL && catalog_value_bool(value)))
		page->has_more = true; /* a cursor, a page number or a flag */
	else
		page->is_last = true;
	return 0;
}

/* Inspect one member that may be about paging. */
static int take_member(struct scan *scan, const char *key, const struct catalog_value *value,
		       bool is_outer)
{
	bool is_cut = catalog_reader_records_is_truncated(key, value);
	const char *name = key;

	for (size_t i = 0; i < COUNT(offsets); i++)
		if (strcmp(key, offsets[i].member) == 0 && (is_outer || is_cut))
			(void)snprintf(scan->page->offset, sizeof scan->page->offset, "%s",
				       offsets[i].parameter); /* it fits */
	scan->page->has_more |= is_cut;
	for (const char *at = key; *at != '\0'; at++)
		if (*at == ':' || *at == '#')
			name = at + 1;
	if (catalog_one_of_texts(name, next_keys, COUNT(next_keys)))
		return take_next(scan, value);
	if (strcmp(catalog_value_get_text(value, "rel"), "next") == 0 || /* OGC API, STAC */
	    strcmp(catalog_value_get_text(value, "ref"), "next") == 0)   /* Pure */
		return take_next(scan, value);
	return 0;
}

/* Look for Hydra's links anywhere in a node of JSON-LD.  The reader finds them only if the document
 * defines its terms, but many refer to Hydra's remote context. */
static int find_hydra(struct scan *scan, const struct catalog_value *node)
{
	bool is_map = catalog_value_type(node) == CATALOG_VALUE_MAP;
	bool is_view = strstr(catalog_value_get_text(node, "@type"), "Collection") != NULL;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(node); i++) {
		const char *key = "";
		const struct catalog_value *child = catalog_value_at(node, i, is_map ? &key : NULL);

		if (is_view || strstr(key, "hydra") != NULL || strcmp(key, "nextPage") == 0)
			r = take_member(scan, key, child, false);
		if (r == 0)
			r = find_hydra(scan, child);
	}
	return r;
}

/* --- records --------------------------------------------------------------------------------- */

/* Count a record under its key, or else under the hash of its text. */
static int count_record(struct tools_page *page, const struct catalog_value *record,
			struct catalog_span text)
{
	char room[32];
	const char *id = NULL;

	for (size_t i = 0; id == NULL && i < COUNT(id_paths); i++)
		id = catalog_reader_build_text(catalog_reader_terms_get(record, id_paths[i]), room);
	return id != NULL ? tools_page_count(page, id) : tools_page_count_text(page, text);
}

static int on_record(void *arg, const struct catalog_reader_json_item *item)
{
	struct scan *scan = arg;
	struct catalog_value *record = NULL;
	int r;

	if (!scan->wants_ids || !scan->page->is_list || item->is_too_big)
		return tools_page_count(scan->page, NULL);
	if (catalog_reader_repair_read(item->text, &record, NULL) == -ENOMEM)
		return -ENOMEM;
	r = count_record(scan->page, record, item->text);
	if (r == 0 && scan->page->has_rdf)
		r = find_hydra(scan, record);
	catalog_value_free(record);
	return r;
}

static int on_array(void *arg, const char *path)
{
	struct scan *scan = arg;

	scan->page->is_list = scan->search == NULL || strcmp(path, scan->search->path) == 0 ||
			      strcmp(path, scan->search->short_path) == 0;
	return 0;
}

static int on_total(void *arg, uint64_t total)
{
	struct scan *scan = arg;

	if (total > scan->page->total)
		scan->page->total = total;
	return 0;
}

static int on_member(void *arg, const char *key, const struct catalog_reader_json_item *item)
{
	struct scan *scan = arg;
	struct catalog_value *value = NULL;
	int r;

	if (item->is_too_big || strcmp(key, "@context") == 0)
		return 0;
	r = catalog_reader_repair_read(item->text, &value, NULL);
	if (r != 0)
		return r == -ENOMEM ? r : 0;
	if (strcmp(key, "nextStart") == 0 && number_of(value) > 0 &&
	    scan->page->next.len == 0) /* ArcGIS */
		r = tools_address_with_number(scan->url, "start", number_of(value),
					      &scan->page->next);
	if (catalog_one_of_texts(key, total_keys, COUNT(total_keys)))
		(void)on_total(scan, number_of(value)); /* it cannot fail */
	if (r == 0)
		r = take_member(scan, key, value, true);
	if (r == 0 && scan->page->has_rdf)
		r = find_hydra(scan, value);
	/* Links are often grouped: "links", "view", "pagination". */
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *inner = "";
		bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
		const struct catalog_value *child =
			catalog_value_at(value, i, is_map ? &inner : NULL);

		r = take_member(scan, inner, child, false);
		/* PxWeb has them in "page". */
		for (size_t k = 0; r == 0 && strcmp(key, "page") == 0 &&
				   strcmp(inner, "links") == 0 && k < catalog_value_count(child);
		     k++)
			r = take_member(scan, "", catalog_value_at(child, k, NULL), false);
	}
	catalog_value_free(value);
	return r;
}

/* --- responses ------------------------------------------------------------------------------- */

/* Returns 0, -EBADMSG and *ret_error, -ENOMEM. */
static int run(struct scan *scan, struct catalog_span text, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_json_found found = {.record = on_record,
							.member = scan->search == NULL ? on_member
										       : NULL,
							.array = on_array,
							.total = on_total,
							.arg = scan};
	struct catalog_reader_source source;
	int r = catalog_reader_source_of_bytes(text, &source);

	if (r != 0)
		return r;
	scan->wants_ids = text.len <= TOOLS_PAGE_KEYED_BYTES_MAX;
	r = catalog_reader_json_scan(&source, &found, ret_error);
	catalog_reader_source_close(&source);
	scan->page->is_counted = r == 0 && scan->page->is_list;
	if (!scan->page->is_counted) {
		scan->page->is_list = false;
		scan->page->records = scan->page->ids.len = 0;
	}
	return r == 0 || r == -ENOMEM ? r : -EBADMSG;
}

int tools_page_json_any(struct catalog_span text, const char *url, struct tools_page *page)
{
	struct scan scan = {.url = url, .page = page};
	struct catalog_reader_error error;

	if (run(&scan, text, &error) == -ENOMEM)
		return -ENOMEM;
	if (!page->is_list && !page->has_rdf) {
		page->next.len = page->total = 0;
		page->has_more = page->is_last = false;
	}
	return 0;
}

/* --- responses with a mapping ------------------------------------------------------------------
 */

/* Resolve the result of a mapping's `next`.  A query alone keeps the other parameters of url. */
static int take_mapped_next(const char *link, const char *url, struct tools_page *page)
{
	struct catalog_buffer whole = {0};
	int r;

	page->next.len = 0;
	page->has_more = false;
	page->is_last = link == NULL;
	if (link == NULL)
		return 0;
	if (link[0] != '?' || strchr(link, '#') != NULL)
		return catalog_iri_resolve(url, link, &page->next);
	r = catalog_iri_resolve(url, link, &whole);
	if (r == 0)
		r = tools_address_merge((const char *)whole.bytes, url, &page->next);
	catalog_buffer_close(&whole);
	return r;
}

/* The usual members give the link and the total, unless the mapping defines them. */
static int take_mapped(const struct catalog_reader_mapping_page *mapped, struct catalog_span text,
		       const char *url, struct tools_page *page)
{
	struct scan scan = {.url = url, .page = page};
	struct catalog_reader_error error;
	struct catalog_buffer json = {0};
	int r = run(&scan, text, &error) == -ENOMEM ? -ENOMEM : 0;

	page->records = page->ids.len = 0;
	page->is_counted = page->is_list = true;
	if (mapped->has_total)
		page->total = mapped->total;
	if (r == 0 && mapped->has_next)
		r = take_mapped_next(catalog_value_text(mapped->next), url, page);
	for (size_t i = 0; r == 0 && i < catalog_value_count(mapped->records); i++) {
		const struct catalog_value *record = catalog_value_at(mapped->records, i, NULL);

		json.len = 0;
		r = catalog_json_write(record, CATALOG_JSON_COMPACT, &json);
		if (r == 0)
			r = count_record(page, record, catalog_buffer_span(&json));
	}
	catalog_buffer_close(&json);
	return r;
}

int tools_page_json_mapped(struct catalog_span text, const struct catalog_reader_options *options,
			   struct tools_page *page)
{
	struct catalog_reader_mapping *mapping = NULL;
	struct catalog_reader_mapping_page mapped = {0};
	struct catalog_reader_error error = {.text = "cannot read the response"};
	struct catalog_reader_source source;
	int r = catalog_reader_source_of_bytes(text, &source);

	if (r != 0)
		return r;
	r = catalog_reader_source_decode(&source, NULL, NULL);
	if (r == 0)
		r = catalog_reader_mapping_new(options, &mapping, &error);
	if (r == 0)
		r = catalog_reader_mapping_page_init(mapping, &source, &mapped, &error);
	if (r == 0)
		r = take_mapped(&mapped, text, options->base_url, page);
	else if (r == -ENOENT)
		r = tools_page_json_any(text, options->base_url, page);
	if (r != 0 && r != -ENOMEM)
		(void)snprintf(page->problem, sizeof page->problem, "%s", error.text); /* it fits */
	catalog_reader_mapping_page_close(&mapped);
	catalog_reader_mapping_free(mapping);
	catalog_reader_source_close(&source);
	return r == -ENOMEM ? r : 0;
}

/* --- searches -------------------------------------------------------------------------------- */

/* Explain a response without results: {"success": false, "error": {"message": ...}}, or a string.
 */
static void explain(const struct search *search, const struct catalog_value *response,
		    char ret_problem[TOOLS_PAGE_TEXT_BYTES])
{
	static const char *const paths[] = {"error.message", "errors", "message"};
	const char *message = catalog_value_text(response);

	for (size_t i = 0; message == NULL && i < COUNT(paths); i++)
		message = catalog_value_text(catalog_reader_terms_get(response, paths[i]));
	if (message != NULL)
		(void)snprintf(ret_problem, TOOLS_PAGE_TEXT_BYTES,
			       "the portal returned the error \"%.200s\"", message);
	else
		(void)snprintf(ret_problem, TOOLS_PAGE_TEXT_BYTES, "not a valid response from %s",
			       search->name);
}

int tools_page_json_search(enum tools_page_kind kind, struct catalog_span text, const char *url,
			   uint64_t before, struct tools_page *page)
{
	struct scan scan = {.search = kind == TOOLS_PAGE_CKAN   ? &ckan
				      : kind == TOOLS_PAGE_NADA ? &nada
								: &dataverse,
			    .url = url,
			    .page = page};
	struct catalog_reader_error error = {0};
	struct catalog_value *response = NULL;
	uint64_t number = 1;
	int r = run(&scan, text, &error);

	if (r == -EBADMSG) {
		(void)snprintf(page->problem, sizeof page->problem,
			       "the response is truncated or invalid: %.200s", error.text);
		return 0;
	}
	if (r == 0 && (!page->is_counted || kind == TOOLS_PAGE_NADA) &&
	    catalog_reader_repair_read(text, &response, NULL) == -ENOMEM)
		r = -ENOMEM;
	if (r == 0 && !page->is_counted)
		explain(scan.search, response, page->problem);
	if (page->total == 0)
		page->total = number_of(catalog_reader_terms_get(response, "result.found"));
	if (page->total == 0)
		page->total = number_of(catalog_value_get(response, "found"));
	catalog_value_free(response);
	if (r != 0 || page->records == 0 ||
	    (page->total > 0 && before + page->records >= page->total))
		return r;
	if (kind != TOOLS_PAGE_NADA)
		return tools_address_with_number(url, "start", before + page->records, &page->next);
	(void)tools_address_number(url, "page", &number); /* else this is the first */
	return tools_address_with_number(url, "page", number + 1, &page->next);
}
