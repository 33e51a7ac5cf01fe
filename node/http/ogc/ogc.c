#include "node/http/ogc/ogc.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/export/ogc_record.h"
#include "node/http/api/openapi.h"

#define JSON       "application/json"
#define PATH_BYTES (sizeof "/ogc/collections//items" + CATALOG_MEMBER_NAME_BYTES_MAX)

/* The classes that define q, bbox and datetime are not claimed.  They require that words are
 * matched as a phrase, and that a record without a place or period matches every box or interval.
 */
static const char classes[][80] = {
	"http://www.opengis.net/spec/ogcapi-common-1/1.0/conf/core",
	"http://www.opengis.net/spec/ogcapi-common-1/1.0/conf/landing-page",
	"http://www.opengis.net/spec/ogcapi-common-1/1.0/conf/json",
	"http://www.opengis.net/spec/ogcapi-common-1/1.0/conf/oas30",
	"http://www.opengis.net/spec/ogcapi-records-1/1.0/conf/record-core",
	"http://www.opengis.net/spec/ogcapi-records-1/1.0/conf/record-collection",
	"http://www.opengis.net/spec/ogcapi-records-1/1.0/conf/json",
	"http://www.opengis.net/spec/ogcapi-records-1/1.0/conf/oas30",
};

int node_ogc_begin(const struct node_http_context *context,
		   const struct catalog_member **ret_member, struct node_error *ret_error)
{
	const char *format = node_http_request_parameter(context->request, "f");
	const char *name = context->request->member;

	*ret_member = NULL;
	if (format != NULL && strcmp(format, "json") != 0)
		return node_error_set(ret_error, -EINVAL, "f: \"%.40s\" is not supported; use json",
				      format);
	if (name == NULL || strcmp(name, NODE_OGC_ALL) == 0)
		return 0;
	*ret_member = catalog_charter_member_named(context->charter, name);
	if (*ret_member != NULL)
		return 0;
	return node_error_set(ret_error, -ENOENT,
			      "collection \"%.70s\" not found; use " NODE_OGC_ALL
			      " or the short name of a member",
			      name);
}

int node_ogc_reply(const struct node_http_context *context, int error,
		   struct catalog_value *document, struct node_http_reply *reply,
		   struct node_error *ret_error)
{
	if (error != 0)
		catalog_map_drop(&document);
	if (node_http_reply_json(reply, document) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	reply->type = node_http_request_full_type(context->form);
	return 0;
}

/* Append a link to a path of this node. */
static void add_link(const struct node_http_context *context, int *error,
		     struct catalog_value *links, const char *rel, const char *path,
		     const char *type, const char *title)
{
	struct catalog_buffer url = {0};

	if (catalog_buffer_print(&url, "%s%s%c", node_ogc_base(context), path, '\0') != 0)
		*error = -ENOMEM;
	else
		catalog_export_ogc_record_link(error, links, rel, (const char *)url.bytes, type,
					       title);
	catalog_buffer_close(&url);
}

int node_ogc_landing(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	static const struct {
		const char *rel, *path, *type, *title;
	} rows[] = {
		{"self", "/ogc", JSON, "This document"},
		{"service-desc", "/ogc/api", NODE_HTTP_REQUEST_OPENAPI_TYPE, "API definition"},
		{"conformance", "/ogc/conformance", JSON, "Conformance classes"},
		{"http://www.opengis.net/def/rel/ogc/1.0/conformance", "/ogc/conformance", JSON,
		 "Conformance classes"},
		{"data", "/ogc/collections", JSON, "Collections"},
		{"http://www.opengis.net/def/rel/ogc/1.0/ogc-catalog",
		 "/ogc/collections/" NODE_OGC_ALL, CATALOG_EXPORT_OGC_CATALOG_MEDIA,
		 "All datasets"},
	};
	const struct catalog_member *member;
	struct catalog_value *page, *links;
	int r = node_ogc_begin(context, &member, ret_error);

	if (r != 0)
		return r;
	links = catalog_value_new_list();
	for (size_t i = 0; i < COUNT(rows); i++)
		add_link(context, &r, links, rows[i].rel, rows[i].path, rows[i].type,
			 rows[i].title);
	page = catalog_map_of("links", links);
	catalog_map_text(&page, "title", catalog_charter_name(context->charter));
	catalog_map_text(&page, "description",
			 "A federated data catalogue. To search it in QGIS, use the URL of a "
			 "collection, such as collections/" NODE_OGC_ALL ".");
	return node_ogc_reply(context, r, page, reply, ret_error);
}

int node_ogc_conformance(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const struct catalog_member *member;
	struct catalog_value *page;
	int r = node_ogc_begin(context, &member, ret_error);

	if (r != 0)
		return r;
	page = catalog_map_new();
	catalog_map_texts(&page, "conformsTo", (const char *)classes, sizeof *classes,
			  COUNT(classes));
	return node_ogc_reply(context, 0, page, reply, ret_error);
}

int node_ogc_description(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const struct catalog_member *member;
	struct catalog_value *document = NULL;
	int r = node_ogc_begin(context, &member, ret_error);

	if (r != 0)
		return r;
	r = node_openapi_make_part(context->routes, node_ogc_base(context), "/ogc", &document);
	return node_ogc_reply(context, r, document, reply, ret_error);
}

/* The collection of a member, or of all listings if member is NULL. */
static struct catalog_value *make_collection(const struct node_http_context *context, int *error,
					     const struct catalog_member *member)
{
	const char *id = member != NULL ? member->name : NODE_OGC_ALL;
	struct catalog_value *links = catalog_value_new_list(), *collection;
	char path[PATH_BYTES];

	(void)snprintf(path, sizeof path, "/ogc/collections/%s", id); /* all three fit */
	add_link(context, error, links, "self", path, CATALOG_EXPORT_OGC_CATALOG_MEDIA, NULL);
	(void)snprintf(path, sizeof path, "/ogc/collections/%s/items", id);
	add_link(context, error, links, "items", path, CATALOG_EXPORT_OGC_RECORD_MEDIA, "Records");
	(void)snprintf(path, sizeof path, "/members/%s", id);
	add_link(context, error, links, "alternate", member != NULL ? path : "/", "text/html",
		 "Catalogue page");
	catalog_export_ogc_record_link(error, links, "profile",
				       "http://www.opengis.net/def/profile/OGC/0/ogc-catalog", NULL,
				       NULL);
	collection = catalog_map_of("links", links);
	catalog_map_text(&collection, "id", id);
	catalog_map_text(&collection, "type", "Collection");
	catalog_map_text(&collection, "itemType", "record");
	catalog_map_text(&collection, "title",
			 member != NULL ? member->title : catalog_charter_name(context->charter));
	catalog_map_text(&collection, "description",
			 member != NULL ? "The datasets of this member of the federation."
					: "The datasets of all members of the federation.");
	return collection;
}

int node_ogc_collections(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const struct catalog_member *member;
	struct catalog_value *page, *list, *links;
	int r = node_ogc_begin(context, &member, ret_error);

	if (r != 0)
		return r;
	list = catalog_value_new_list();
	catalog_map_push(&r, list, make_collection(context, &r, NULL));
	for (size_t i = 0; i < catalog_charter_member_count(context->charter); i++) {
		member = catalog_charter_member_at(context->charter, i);
		catalog_map_push(&r, list, make_collection(context, &r, member));
	}
	links = catalog_value_new_list();
	add_link(context, &r, links, "self", "/ogc/collections", JSON, NULL);
	page = catalog_map_of("collections", list);
	catalog_map_value(&page, "links", links);
	return node_ogc_reply(context, r, page, reply, ret_error);
}

int node_ogc_collection(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *ret_error)
{
	const struct catalog_member *member;
	struct catalog_value *collection;
	int r = node_ogc_begin(context, &member, ret_error);

	if (r != 0)
		return r;
	collection = make_collection(context, &r, member);
	return node_ogc_reply(context, r, collection, reply, ret_error);
}
