#include "node/http/export/links.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/export/facts.h"
#include "catalog/export/schema_org.h"
#include "catalog/base/json.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/attached.h"
#include "node/http/export/canonical.h"
#include "node/http/export/item.h"

#define HEADER_MAX                                                                                 \
	2000          /* bytes, since nginx takes 4 KB of all headers; the link set has the rest */
#define REST_BYTES 50 /* of a link beside its address and type */
#define FILES_MAX  10 /* in the header; the link set has all */

/* Told of each link; type may be NULL. */
typedef int (*link_function)(void *arg, const char *relation, const char *url, const char *type);

static int say_below(const struct node_http_item *item, const char *relation, const char *what,
		     const char *suffix, const char *type, link_function say, void *arg)
{
	/* Without an address for others it is a reference to this server. */
	size_t site = item->item.page != NULL
			      ? strlen(item->item.page) - strlen("/listing/") - (item->path.len - 1)
			      : 0;
	struct catalog_buffer url = {0};
	int r = catalog_buffer_print(&url, "%.*s/%s/%s%s%c", (int)site,
				     item->item.page != NULL ? item->item.page : "", what,
				     item->path.bytes, suffix, '\0');

	if (r == 0)
		r = say(arg, relation, (const char *)url.bytes, type);
	catalog_buffer_close(&url);
	return r;
}

/* What describes it, in each form. */
static int say_descriptions(const struct node_http_item *item, link_function say, void *arg)
{
	static const struct {
		const char *what, *suffix, *type;
	} rows[] = {
		{"dataset", ".ttl", "text/turtle"},
		{"dataset", ".rdf", "application/rdf+xml"},
		{"dataset", ".jsonld", "application/ld+json"},
		{"listing", ".bib", "application/x-bibtex"},
		{"listing", ".ris", "application/x-research-info-systems"},
		{"listing", ".csl.json", "application/vnd.citationstyles.csl+json"},
		{"listing", ".datacite.xml", "application/vnd.datacite.datacite+xml"},
	};
	int r = 0;

	for (size_t i = 0; i < sizeof rows / sizeof *rows && r == 0; i++)
		r = say_below(item, "describedby", rows[i].what, rows[i].suffix, rows[i].type, say,
			      arg);
	return r;
}

static int say_links(const struct node_http_item *item, size_t files_max, link_function say,
		     void *arg)
{
	const struct catalog_value *listing = item->item.listing;
	const struct catalog_value *files;
	struct catalog_value *copy;
	const char *license = catalog_value_text(catalog_value_get(listing, "license"));
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES], url[CATALOG_EXPORT_FACTS_DOI_BYTES + 20];
	int r = 0;

	if (catalog_export_facts_doi(&item->item, doi)) {
		(void)snprintf(url, sizeof url, "https://doi.org/%s", doi);
		if (catalog_url_check(url) == 0)
			r = say(arg, "cite-as", url, NULL);
	} else if (item->item.page != NULL) {
		r = say(arg, "cite-as", item->item.uri, NULL);
	}
	if (r == 0)
		r = say(arg, "type", "https://schema.org/Dataset", NULL);
	if (r == 0 && catalog_export_facts_licence(license, url))
		r = say(arg, "license", url, NULL);
	if (r == 0)
		r = say_descriptions(item, say, arg);
	files = catalog_value_get(catalog_attached_omit_sample(&r, listing, &copy), "distribution");
	for (size_t i = 0; i < catalog_value_count(files) && i < files_max && r == 0; i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *address = catalog_value_text(catalog_value_get(file, "downloadURL"));

		if (address != NULL)
			r = say(arg, "item", address, catalog_export_facts_media_type(file));
	}
	catalog_value_free(copy);
	return r;
}

/* --- the header ----------------------------------------------------------------------------- */

/* Whether text can stand in a header between quotes. */
static bool is_plain(const char *text)
{
	for (; *text != '\0'; text++)
		if (*text <= ' ' || *text == '"' || *text == '\\' || *text >= 0x7f)
			return false;
	return true;
}

static int say_header(void *arg, const char *relation, const char *url, const char *type)
{
	struct catalog_buffer *header = arg;

	if (!is_plain(url) || strchr(url, '>') != NULL ||
	    header->len + strlen(url) + (type != NULL ? strlen(type) : 0) + REST_BYTES > HEADER_MAX)
		return 0;
	return catalog_buffer_print(header, "%s<%s>; rel=\"%s\"%s%s%s", header->len > 0 ? ", " : "",
				    url, relation,
				    type != NULL && is_plain(type) ? "; type=\"" : "",
				    type != NULL && is_plain(type) ? type : "",
				    type != NULL && is_plain(type) ? "\"" : "");
}

/* --- the page's head ------------------------------------------------------------------------- */

static int add_schema(struct node_http_context *context, const struct node_http_item *item,
		      struct catalog_buffer *json)
{
	const struct catalog_export_catalogue catalogue = {
		.title = catalog_charter_name(context->charter)};
	struct catalog_value *node = NULL;
	int r = catalog_export_schema_org_make(&catalogue, &item->item, &node);

	if (r == 0)
		r = catalog_json_write(node, CATALOG_JSON_COMPACT, json);
	catalog_value_free(node);
	return r;
}

int node_http_links_add(struct node_http_context *context, const struct catalog_value *show,
			struct catalog_buffer *header, struct catalog_buffer *canonical,
			struct catalog_buffer *schema)
{
	struct node_http_item item;
	int r = node_http_item_of(context, show, &item);

	if (r != 0)
		return r == -ENOMEM ? r : 0;
	r = say_below(&item, "linkset", "linkset", "", "application/linkset+json", say_header,
		      header);
	if (r == 0)
		r = say_links(&item, FILES_MAX, say_header, header);
	/* Every node has this page; search engines are to keep one. */
	if (r == 0)
		r = node_http_canonical_listing(context, item.item.member,
						(const char *)item.path.bytes, canonical);
	if (r == 0 && canonical->len > 0) {
		item.item.page =
			(const char *)canonical->bytes; /* only for the url of schema.org */
		canonical->len--;
	}
	if (r == 0)
		r = add_schema(context, &item, schema);
	if (r == 0)
		r = catalog_buffer_append(header, "", 1);
	node_http_item_close(&item);
	return r;
}

/* --- the link set ---------------------------------------------------------------------------- */

/* {"relation": [{"href": url, "type": type}]} */
static int say_set(void *arg, const char *relation, const char *url, const char *type)
{
	struct catalog_value *context = arg, *link, *list;

	if (catalog_value_get(context, relation) == NULL &&
	    catalog_value_set(context, relation, catalog_value_new_list()) != 0)
		return -ENOMEM;
	link = catalog_map_of("href", catalog_value_new_string(url));
	catalog_map_optional(&link, "type", type);
	/* The map is ours. */
	list = (struct catalog_value *)(uintptr_t)catalog_value_get(context, relation);
	return catalog_map_append(&link, list);
}

int node_http_links_set(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *ret_error)
{
	struct catalog_value *set = NULL, *list = NULL, *links = NULL;
	struct node_http_item item;
	int r = node_http_item_find(context, &item, ret_error);

	if (r != 0)
		return r;
	links = catalog_value_new_map();
	list = catalog_value_new_list();
	set = catalog_value_new_map();
	r = links == NULL || list == NULL || set == NULL ? -ENOMEM : 0;
	if (r == 0)
		r = catalog_value_set(links, "anchor",
				      catalog_value_new_string(item.item.page != NULL
								       ? item.item.page
								       : item.item.uri));
	if (r == 0)
		r = say_links(&item, SIZE_MAX, say_set, links);
	if (r == 0) {
		r = catalog_value_append(list, links);
		links = NULL; /* taken */
	}
	if (r == 0) {
		r = catalog_value_set(set, "linkset", list);
		list = NULL; /* taken */
	}
	node_http_item_close(&item);
	catalog_value_free(links);
	catalog_value_free(list);
	if (r == 0)
		r = node_http_reply_json(reply, set);
	else
		catalog_value_free(set);
	reply->type = node_http_request_full_type(context->form); /* which is JSON, too */
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
