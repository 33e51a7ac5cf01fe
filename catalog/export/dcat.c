/* The node is read back as a reader of any of the formats will read it, from its statements, and
 * compared with the listing: so the promise that nothing is lost does not depend on the tables that
 * write and those that read saying the same.
 */
#include "catalog/export/dcat.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/exact.h"
#include "catalog/export/make.h"
#include "catalog/export/node.h"
#include "catalog/base/json.h"
#include "catalog/format/build/own.h"
#include "catalog/format/dcat.h"
#include "catalog/format/jsonld_node.h"
#include "catalog/model/translations.h"

#define HYDRA "http://www.w3.org/ns/hydra/core#"

int catalog_export_dcat_say(const struct catalog_value *graph,
			    int (*say)(void *arg, const struct catalog_reader_statement *statement),
			    void *arg)
{
	static const struct catalog_reader_jsonld_context nothing;
	struct catalog_reader_jsonld_nodes nodes = {.say = say, .arg = arg};
	char subject[CATALOG_READER_JSONLD_IRI_BYTES_MAX];
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(graph) && r == 0; i++)
		r = catalog_reader_jsonld_node_read(
			&nodes, &nothing, catalog_value_at(graph, i, NULL), NULL, subject);
	return r;
}

/* Append JSON to text without the two characters that XML has no place for: U+FFFE and U+FFFF. */
static int append_escaped(struct catalog_span json, struct catalog_buffer *text)
{
	int r = 0;

	if (memchr(json.bytes, 0xef, json.len) == NULL)
		return catalog_buffer_append(text, json.bytes, json.len);
	for (size_t i = 0; i < json.len && r == 0; i++) {
		const uint8_t *at = json.bytes + i;

		if (json.len - i >= 3 && at[0] == 0xef && at[1] == 0xbf && at[2] >= 0xbe) {
			r = catalog_buffer_print(text, "\\uff%s", at[2] == 0xbe ? "fe" : "ff");
			i += 2;
		} else {
			r = catalog_buffer_append(text, at, 1);
		}
	}
	return r;
}

int catalog_export_dcat_patch(const struct catalog_value *read, const struct catalog_value *listing,
			      struct catalog_value **ret_patch)
{
	struct catalog_value *patch = NULL, *copy = NULL;
	struct catalog_buffer json = {0}, text = {0};
	int r = 0;

	if (catalog_translations_any(listing)) { /* publishing would discard them */
		listing = copy = catalog_value_clone(listing);
		r = copy == NULL ? -ENOMEM : catalog_translations_strip(copy);
	}
	if (r == 0)
		r = catalog_exact_diff(read, listing, &patch);
	catalog_value_free(copy);
	*ret_patch = NULL;
	if (r == 0 && catalog_value_count(patch) > 0) {
		r = catalog_json_write(patch, CATALOG_JSON_COMPACT, &json);
		if (r == 0)
			r = append_escaped(catalog_buffer_span(&json), &text);
		if (r == 0) {
			*ret_patch = catalog_value_new_string_n((char *)text.bytes, text.len);
			r = *ret_patch == NULL ? -ENOMEM : 0;
		}
	}
	catalog_value_free(patch);
	catalog_buffer_close(&json);
	catalog_buffer_close(&text);
	return r;
}

static int add(void *arg, const struct catalog_reader_statement *statement)
{
	return catalog_reader_graph_add(arg, statement);
}

/* The listing that graph reads back as. */
static int read_back(const struct catalog_value *nodes, struct catalog_value **ret_listing)
{
	struct catalog_reader_graph_dataset dataset = {0};
	struct catalog_reader_graph *graph = NULL;
	struct catalog_reader_build build = {0};
	char identifier[CATALOG_READER_DCAT_ID_BYTES_MAX];
	int r = catalog_reader_graph_new(NULL, &graph);

	if (r == 0)
		r = catalog_export_dcat_say(nodes, add, graph);
	if (r == 0)
		r = catalog_reader_graph_finish(graph);
	if (r == 0)
		r = catalog_reader_graph_next(graph, &dataset);
	if (r == 0 && dataset.node != NULL) {
		catalog_reader_dcat_build(dataset.node, "und", &build, identifier);
		r = build.error;
		if (r == 0)
			r = catalog_reader_own_settle(&build);
		if (r == 0) {
			*ret_listing = build.listing;
			build.listing = NULL;
		}
		catalog_reader_build_close(&build);
	} else if (r == 0 || r == -ENOENT) {
		*ret_listing = catalog_value_new_map();
		r = *ret_listing == NULL ? -ENOMEM : 0;
	}
	catalog_value_free(dataset.node);
	catalog_reader_graph_free(graph);
	return r;
}

/* {"@value": text, "@type": "rdf:JSON"}. */
static int set_exact(struct catalog_value *node, struct catalog_value *patch)
{
	struct catalog_value *literal = catalog_map_of("@value", patch);

	catalog_map_text(&literal, "@type", "rdf:JSON");
	return catalog_value_set(node, "fedcat:exact", literal);
}

/* Set a reference to url beside what node says under name already, if anything. */
static void add_reference(struct catalog_export_make *maker, struct catalog_value *node,
			  const char *name, const char *url)
{
	struct catalog_value *reference = catalog_export_make_pair(maker, "@id", url, NULL, NULL);

	if (reference != NULL && catalog_reader_build_add(node, name, reference) < 0)
		maker->error = -ENOMEM;
}

static void add_links(struct catalog_export_make *maker, struct catalog_value *node)
{
	const struct catalog_export_item *item = maker->item;
	struct catalog_buffer checkpoint = {0};

	if (item->receipt == NULL || item->log == NULL)
		return;
	if (catalog_buffer_print(&checkpoint, "%s" CATALOG_READER_OWN_CHECKPOINT "%c", item->log,
				 '\0') < 0) {
		maker->error = -ENOMEM;
		return;
	}
	add_reference(maker, node, "prov:has_provenance", item->receipt);
	add_reference(maker, node, "rdfs:seeAlso", (const char *)checkpoint.bytes);
	add_reference(maker, node, "fedcat:receipt", item->receipt);
	add_reference(maker, node, "fedcat:log", item->log);
	catalog_buffer_close(&checkpoint);
}

/* --- the catalogue ------------------------------------------------------------------------ */

/* When the listing came, and what it is about. */
static struct catalog_value *make_record(struct catalog_export_make *maker)
{
	const struct catalog_export_item *item = maker->item;
	struct catalog_value *record =
		catalog_export_make_pair(maker, "@type", "dcat:CatalogRecord", NULL, NULL);
	struct catalog_buffer name = {0};

	if (record == NULL)
		return NULL;
	if (catalog_buffer_print(&name, "%s#record%c", item->uri, '\0') < 0)
		maker->error = -ENOMEM;
	else
		catalog_map_put(&maker->error, record, "@id",
				catalog_value_new_string((const char *)name.bytes));
	catalog_buffer_close(&name);
	catalog_map_put(
		&maker->error, record, "dct:modified",
		catalog_export_make_pair(maker, "@value", item->taken, "@type", "xsd:dateTime"));
	add_reference(maker, record, "foaf:primaryTopic", item->uri);
	if (item->receipt != NULL)
		add_reference(maker, record, "prov:has_provenance", item->receipt);
	return record;
}

static struct catalog_value *make_entry(struct catalog_export_make *maker,
					const struct catalog_export_catalogue *catalogue)
{
	struct catalog_value *node =
		catalog_export_make_pair(maker, "@id", catalogue->uri, NULL, NULL);

	if (node == NULL)
		return NULL;
	add_reference(maker, node, "dcat:dataset", maker->item->uri);
	if (maker->item->taken != NULL)
		catalog_map_put(&maker->error, node, "dcat:record", make_record(maker));
	return node;
}

struct catalog_value *
catalog_export_dcat_catalogue(const struct catalog_export_catalogue *catalogue)
{
	struct catalog_export_make maker = {0};
	struct catalog_value *node;
	struct catalog_buffer text = {0};

	node = catalog_export_make_pair(&maker, "@id", catalogue->uri, "@type", "dcat:Catalog");
	if (catalog_buffer_print(&text, "The datasets that the members of %s list.%c",
				 catalogue->title, '\0') < 0)
		maker.error = -ENOMEM;
	else
		catalog_map_value(&node, "dct:description",
				  catalog_export_make_pair(&maker, "@value", (char *)text.bytes,
							   "@language", "en"));
	catalog_map_text(&node, "dct:title", catalogue->title);
	catalog_map_value(&node, "dct:publisher",
			  catalog_export_make_pair(&maker, "@type", "foaf:Agent", "foaf:name",
						   catalogue->title));
	catalog_buffer_close(&text);
	if (catalogue->page != NULL)
		catalog_map_count(&node, HYDRA "totalItems", catalogue->page->total);
	if (maker.error < 0)
		catalog_map_drop(&node);
	return node;
}

struct catalog_value *catalog_export_dcat_page(const struct catalog_export_page *page)
{
	struct catalog_export_make maker = {0};
	struct catalog_value *node = catalog_export_make_pair(&maker, "@id", page->self, "@type",
							      HYDRA "PartialCollectionView");

	if (node == NULL)
		return NULL;
	add_reference(&maker, node, HYDRA "first", page->first);
	if (page->next != NULL)
		add_reference(&maker, node, HYDRA "next", page->next);
	if (maker.error < 0)
		catalog_map_drop(&node);
	return node;
}

/* --- listings ----------------------------------------------------------------------------- */

static void add_translations(struct catalog_export_make *maker, struct catalog_value *node,
			     const char *name)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	size_t count = catalog_translations_read(maker->item->listing, name + strlen("dct:"), all);

	for (size_t i = 0; i < count; i++) {
		char tag[64];
		struct catalog_value *text;

		(void)snprintf(tag, sizeof tag, "%s-t-%s" CATALOG_TRANSLATIONS_TAG_END, all[i].to,
			       all[i].from); /* it fits */
		text = catalog_export_make_pair(maker, "@value", all[i].text, "@language", tag);
		if (text != NULL && catalog_reader_build_add(node, name, text) < 0)
			maker->error = -ENOMEM;
	}
}

int catalog_export_dcat_make(const struct catalog_export_catalogue *catalogue,
			     const struct catalog_export_item *item,
			     struct catalog_value **ret_graph)
{
	struct catalog_export_make maker = {.item = item};
	struct catalog_value *graph = NULL, *node = NULL, *read = NULL, *patch = NULL;
	int r = catalog_export_node_make(item, &graph);

	if (r < 0)
		return r;
	/* The graph is ours. */
	node = (struct catalog_value *)(uintptr_t)catalog_value_first(graph);
	catalog_map_put(&maker.error, node, "fedcat:id", catalog_value_new_string(item->id));
	catalog_map_put(&maker.error, node, "fedcat:member",
			catalog_value_new_string(item->member));
	add_links(&maker, node);
	add_translations(&maker, node, "dct:title");
	add_translations(&maker, node, "dct:description");
	r = maker.error;
	if (r == 0)
		r = read_back(graph, &read);
	if (r == 0)
		r = catalog_export_dcat_patch(read, item->listing, &patch);
	if (r == 0 && patch != NULL)
		r = set_exact(node, patch);
	catalog_value_free(read);
	if (r == 0 && catalogue->uri != NULL)
		r = catalog_value_append(graph, make_entry(&maker, catalogue));
	if (r == 0)
		r = maker.error;
	if (r < 0) {
		catalog_value_free(graph);
		return r;
	}
	*ret_graph = graph;
	return 0;
}
