#include "catalog/export/export.h"

#include <errno.h>
#include <string.h>

#include "catalog/export/ckan.h"
#include "catalog/export/datajson.h"
#include "catalog/export/dcat.h"
#include "catalog/export/ntriples.h"
#include "catalog/export/rdfxml.h"
#include "catalog/export/turtle.h"
#include "catalog/base/iri.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"

static int put(struct catalog_buffer *buffer, const char *text)
{
	return catalog_buffer_append(buffer, text, strlen(text));
}

/* Append a value, which is taken, and a line break. */
static int put_line(struct catalog_buffer *buffer, struct catalog_value *value)
{
	int r = value == NULL ? -ENOMEM : catalog_json_write(value, CATALOG_JSON_COMPACT, buffer);

	catalog_value_free(value);
	return r < 0 ? r : put(buffer, "\n");
}

/* --- RDF -------------------------------------------------------------------------------- */

static int begin_jsonld(struct catalog_buffer *buffer)
{
	const char *prefix, *namespace;
	int r = put(buffer, "{\"@context\":{");

	for (size_t i = 0; r == 0 && catalog_iri_prefix_at(i, &prefix, &namespace); i++)
		r = catalog_buffer_print(buffer, "%s\n\"%s\":\"%s\"", i > 0 ? "," : "", prefix,
					 namespace);
	return r < 0 ? r : put(buffer, "},\n\"@graph\":[\n");
}

/* Append nodes; those of JSON-LD are elements of a list, and the first of all has none before it.
 */
static int write_graph(const struct catalog_export *export, const char *uri,
		       const struct catalog_value *graph, bool is_first,
		       struct catalog_buffer *buffer)
{
	int r = 0;

	if (export->format == CATALOG_EXPORT_TURTLE)
		return catalog_export_turtle_write(graph, buffer);
	if (export->format == CATALOG_EXPORT_RDFXML)
		return catalog_export_rdfxml_write(graph, buffer);
	if (export->format == CATALOG_EXPORT_NTRIPLES)
		return catalog_export_ntriples_write(uri, graph, buffer);
	for (size_t i = 0; i < catalog_value_count(graph) && r == 0; i++) {
		if (i > 0 || !is_first)
			r = put(buffer, ",\n");
		if (r == 0)
			r = catalog_json_write(catalog_value_at(graph, i, NULL),
					       CATALOG_JSON_COMPACT, buffer);
	}
	return r;
}

/* Append the node of the catalogue, which is the first, or of the page.  The node is taken. */
static int write_node(const struct catalog_export *export, struct catalog_value *node,
		      bool is_first, struct catalog_buffer *buffer)
{
	struct catalog_value *graph = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, graph, node);
	if (r == 0)
		r = write_graph(export, is_first ? "catalog" : "page", graph, is_first, buffer);
	catalog_value_free(graph);
	return r;
}

static int begin_rdf(struct catalog_export *export, struct catalog_buffer *buffer)
{
	int r = 0;

	if (export->format == CATALOG_EXPORT_TURTLE)
		r = catalog_export_turtle_begin(buffer);
	else if (export->format == CATALOG_EXPORT_RDFXML)
		r = catalog_export_rdfxml_begin(buffer);
	else if (export->format == CATALOG_EXPORT_JSONLD)
		r = begin_jsonld(buffer);
	if (r != 0 || export->catalogue.uri == NULL)
		return r;
	return write_node(export, catalog_export_dcat_catalogue(&export->catalogue), true, buffer);
}

static int write_rdf(struct catalog_export *export, const struct catalog_export_item *item,
		     struct catalog_buffer *buffer)
{
	struct catalog_export_item named = *item;
	struct catalog_value *graph = NULL;
	struct catalog_buffer good = {0};
	int r = 0;

	named.is_for_xml = export->format == CATALOG_EXPORT_RDFXML;
	if (catalog_url_check(item->uri) != 0) {
		r = catalog_url_repair(item->uri, &good);
		if (r == -EBADMSG) {
			good.len = 0;
			r = catalog_buffer_print(&good, "urn:x-fedcat:%zu%c", strlen(item->uri),
						 '\0');
		}
		named.uri = (const char *)good.bytes;
	}
	if (r == 0)
		r = catalog_export_dcat_make(&export->catalogue, &named, &graph);
	if (r == 0)
		r = catalog_export_described_prune(&export->said, graph);
	if (r == 0)
		r = write_graph(export, named.uri, graph,
				export->catalogue.uri == NULL && !export->has_listing, buffer);
	catalog_value_free(graph);
	catalog_buffer_close(&good);
	return r;
}

/* --- JSON ------------------------------------------------------------------------------- */

static int write_datajson(const struct catalog_export *export,
			  const struct catalog_export_item *item, struct catalog_buffer *buffer)
{
	struct catalog_value *record = NULL;
	int r = catalog_export_datajson_make(export->format == CATALOG_EXPORT_DCAT_US_3
						     ? CATALOG_EXPORT_DATAJSON_3_0
						     : CATALOG_EXPORT_DATAJSON_1_1,
					     &export->catalogue, item, &record);

	if (r == 0 && export->has_listing)
		r = put(buffer, ",\n");
	if (r == 0)
		r = catalog_json_write(record, CATALOG_JSON_COMPACT, buffer);
	catalog_value_free(record);
	return r;
}

static int write_ckan(const struct catalog_export_item *item, struct catalog_buffer *buffer)
{
	const struct catalog_export_ckan_since since = {NULL, NULL};
	struct catalog_value *package = NULL;
	int r = catalog_export_ckan_make_exact(item, &since, &package);

	return r < 0 ? r : put_line(buffer, package);
}

/* {"id": ..., "listing": ..., "log": ..., "member": ..., "receipt": ...} and a line break. */
static int write_native(const struct catalog_export_item *item, struct catalog_buffer *buffer)
{
	struct catalog_value *line = catalog_map_new();

	catalog_map_text(&line, "member", item->member);
	catalog_map_text(&line, "id", item->id);
	catalog_map_value(&line, "listing", catalog_value_clone(item->listing));
	catalog_map_optional(&line, "receipt", item->receipt);
	catalog_map_optional(&line, "log", item->log);
	return put_line(buffer, line);
}

/* --- files ------------------------------------------------------------------------------ */

int catalog_export_begin(struct catalog_export *export, struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	int r = 0;

	switch (export->format) {
	case CATALOG_EXPORT_JSONLD:
	case CATALOG_EXPORT_TURTLE:
	case CATALOG_EXPORT_RDFXML:
	case CATALOG_EXPORT_NTRIPLES: r = begin_rdf(export, buffer); break;
	case CATALOG_EXPORT_DATAJSON:
		r = catalog_export_datajson_begin(CATALOG_EXPORT_DATAJSON_1_1, &export->catalogue,
						  buffer);
		break;
	case CATALOG_EXPORT_DCAT_US_3:
		r = catalog_export_datajson_begin(CATALOG_EXPORT_DATAJSON_3_0, &export->catalogue,
						  buffer);
		break;
	case CATALOG_EXPORT_CKAN:
	case CATALOG_EXPORT_NATIVE: break;
	}
	if (r < 0)
		buffer->len = len;
	return r;
}

int catalog_export_listing(struct catalog_export *export, const struct catalog_export_item *item,
			   struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	int r = 0;

	switch (export->format) {
	case CATALOG_EXPORT_JSONLD:
	case CATALOG_EXPORT_TURTLE:
	case CATALOG_EXPORT_RDFXML:
	case CATALOG_EXPORT_NTRIPLES: r = write_rdf(export, item, buffer); break;
	case CATALOG_EXPORT_DATAJSON:
	case CATALOG_EXPORT_DCAT_US_3: r = write_datajson(export, item, buffer); break;
	case CATALOG_EXPORT_CKAN: r = write_ckan(item, buffer); break;
	case CATALOG_EXPORT_NATIVE: r = write_native(item, buffer); break;
	}
	if (r < 0)
		buffer->len = len;
	else
		export->has_listing = true;
	return r;
}

int catalog_export_end(struct catalog_export *export, struct catalog_buffer *buffer)
{
	const struct catalog_export_page *page = export->catalogue.page; /* only RDF has pages */
	int r = page != NULL ? write_node(export, catalog_export_dcat_page(page), false, buffer)
			     : 0;

	catalog_export_described_close(&export->said);
	if (r < 0)
		return r;
	switch (export->format) {
	case CATALOG_EXPORT_JSONLD:
	case CATALOG_EXPORT_DATAJSON:
	case CATALOG_EXPORT_DCAT_US_3: return put(buffer, "\n]}\n");
	case CATALOG_EXPORT_RDFXML: return catalog_export_rdfxml_end(buffer);
	case CATALOG_EXPORT_TURTLE:
	case CATALOG_EXPORT_NTRIPLES:
	case CATALOG_EXPORT_CKAN:
	case CATALOG_EXPORT_NATIVE: break;
	}
	return 0;
}

bool catalog_export_lacked_memory(int r)
{
	bool has_lacked = r == -ENOMEM && errno == ENOMEM; /* set by malloc() */

	errno = 0; /* so that it does not count for a later listing */
	return has_lacked;
}
