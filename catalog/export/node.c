/* One table for each kind of node says under which name a property goes.  Words stay words here:
 * catalog/export/shape.h makes of them what DCAT-AP wants.  What has no place is left out, and
 * catalog/export/dcat.c adds what is missing as a whole.
 *
 * What a reader of RDF kept under "extra" goes out under its own name again.
 */
#include "catalog/export/node.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "catalog/export/extra.h"
#include "catalog/export/make.h"
#include "catalog/export/shape.h"
#include "catalog/export/term.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/vocabulary/licence.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

#define LICENSE_BYTES 200 /* of one that is said at each distribution again: a name, no text */

struct row {
	const char *key;
	const char *name;
	catalog_export_make_function make;
};

/* --- parts -------------------------------------------------------------------------- */

static void fill(struct catalog_export_make *maker, const struct catalog_value *part,
		 const struct row *rows, size_t count, struct catalog_value *node)
{
	for (size_t i = 0; i < count && maker->error == 0; i++) {
		const struct catalog_value *value = catalog_value_get(part, rows[i].key);
		struct catalog_value *one = value != NULL ? rows[i].make(maker, value) : NULL;

		if (one != NULL)
			catalog_export_make_set(maker, node, rows[i].name, one);
	}
}

static struct catalog_value *node_of(struct catalog_export_make *maker,
				     const struct catalog_value *part, const char *type,
				     const struct row *rows, size_t count)
{
	struct catalog_value *node = catalog_export_make_made(maker, catalog_value_new_map()),
			     *types;

	if (node == NULL)
		return NULL;
	types = catalog_export_make_made(maker, catalog_value_new_list());
	if (types != NULL)
		catalog_export_make_append(maker, types, catalog_value_new_string(type));
	catalog_export_make_set(maker, node, "@type", types);
	fill(maker, part, rows, count, node);
	catalog_export_extra_add(maker, part, node);
	return node;
}

/* A part that has nothing but an IRI is only pointed to. */
static bool is_pointer(const struct catalog_value *part)
{
	return catalog_value_count(part) == 1 &&
	       catalog_export_make_is_iri(catalog_value_text(catalog_value_get(part, "id")));
}

static struct catalog_value *agent(struct catalog_export_make *maker,
				   const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"name", "foaf:name", catalog_export_term_lang},
		{"id", "dct:identifier", catalog_export_term_words},
		{"type", "dct:type", catalog_export_term_words},
		{"email", "foaf:mbox", catalog_export_term_mailbox},
		{"url", "foaf:homepage", catalog_export_term_reference},
	};

	return is_pointer(part)
		       ? catalog_export_term_reference(maker, catalog_value_get(part, "id"))
		       : node_of(maker, part, "foaf:Agent", rows, COUNT(rows));
}

static struct catalog_value *agents(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, agent);
}

static struct catalog_value *contact(struct catalog_export_make *maker,
				     const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"name", "vcard:fn", catalog_export_make_literal},
		{"email", "vcard:hasEmail", catalog_export_term_mailbox},
		{"url", "vcard:hasURL", catalog_export_term_reference},
		{"phone", "vcard:hasTelephone", catalog_export_make_literal},
	};

	return node_of(maker, part, "vcard:Kind", rows, COUNT(rows));
}

static struct catalog_value *contacts(struct catalog_export_make *maker,
				      const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, contact);
}

static struct catalog_value *place(struct catalog_export_make *maker,
				   const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"name", "skos:prefLabel", catalog_export_term_lang},
		{"id", "dct:identifier", catalog_export_term_words},
		{"bbox", "dcat:bbox", catalog_export_term_box},
		{"geometry", "geosparql:hasGeometry", catalog_export_term_geometry},
	};
	bool is_country =
		catalog_value_count(part) == 2 && catalog_value_get(part, "country") != NULL &&
		catalog_export_make_is_iri(catalog_value_text(catalog_value_get(part, "id")));

	return is_pointer(part) || is_country
		       ? catalog_export_term_reference(maker, catalog_value_get(part, "id"))
		       : node_of(maker, part, "dct:Location", rows, COUNT(rows));
}

static struct catalog_value *places(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, place);
}

static struct catalog_value *period(struct catalog_export_make *maker,
				    const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"start", "dcat:startDate", catalog_export_term_date},
		{"end", "dcat:endDate", catalog_export_term_date},
		{"text", "rdfs:label", catalog_export_make_literal},
	};

	return node_of(maker, part, "dct:PeriodOfTime", rows, COUNT(rows));
}

static struct catalog_value *periods(struct catalog_export_make *maker,
				     const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, period);
}

static struct catalog_value *checksum(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"algorithm", "spdx:algorithm", catalog_export_term_algorithm},
		{"value", "spdx:checksumValue", catalog_export_make_literal},
	};

	return node_of(maker, part, "spdx:Checksum", rows, COUNT(rows));
}

static struct catalog_value *service(struct catalog_export_make *maker,
				     const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"id", "dct:identifier", catalog_export_make_literal},
		{"title", "dct:title", catalog_export_term_lang},
		{"description", "dct:description", catalog_export_term_lang},
		{"endpointURL", "dcat:endpointURL", catalog_export_term_references},
		{"endpointDescription", "dcat:endpointDescription", catalog_export_term_references},
	};

	return node_of(maker, part, "dcat:DataService", rows, COUNT(rows));
}

/* The first address that the dataset has, the nearest to its data first. */
static const char *find_address(const struct catalog_export_item *item,
				const struct catalog_value *part)
{
	const struct catalog_value *pages = catalog_value_get(item->listing, "page");
	const char *const addresses[] = {
		catalog_value_text(catalog_value_get(part, "downloadURL")),
		catalog_value_text(catalog_value_get(item->listing, "landingPage")),
		catalog_value_text(catalog_value_first(pages)),
		item->page,
	};

	for (size_t i = 0; i < COUNT(addresses); i++)
		if (catalog_export_make_is_iri(addresses[i]))
			return addresses[i];
	return item->uri;
}

/* "None" and "not specified" are no licence. */
static struct catalog_value *licence(struct catalog_export_make *maker,
				     const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_licence known;

	return text != NULL && catalog_licence_read(text, strlen(text), &known) == -ENODATA
		       ? NULL
		       : catalog_export_term_words(maker, value);
}

/* What DCAT-AP has at the distribution, and sources often at the dataset alone. */
static void inherit(struct catalog_export_make *maker, const struct catalog_value *part,
		    struct catalog_value *node)
{
	const struct catalog_value *license = catalog_value_get(maker->item->listing, "license");
	struct catalog_value *made;

	if (catalog_value_get(catalog_value_get(node, "dcat:accessURL"), "@id") == NULL)
		catalog_export_make_set(maker, node, "dcat:accessURL",
					catalog_export_make_pair(maker, "@id",
								 find_address(maker->item, part),
								 NULL, NULL));
	if (license == NULL || catalog_value_get(node, "dct:license") != NULL ||
	    catalog_value_text_len(license) > LICENSE_BYTES)
		return;
	made = licence(maker, license);
	if (made != NULL)
		catalog_export_make_set(maker, node, "dct:license", made);
}

static struct catalog_value *distribution(struct catalog_export_make *maker,
					  const struct catalog_value *part)
{
	static const struct row rows[] = {
		{"id", "dct:identifier", catalog_export_make_literal},
		{"title", "dct:title", catalog_export_term_lang},
		{"description", "dct:description", catalog_export_term_lang},
		{"accessURL", "dcat:accessURL", catalog_export_term_address},
		{"downloadURL", "dcat:downloadURL", catalog_export_term_address},
		{"mediaType", "dcat:mediaType", catalog_export_term_media_type},
		{"format", "dct:format", catalog_export_term_words},
		{"byteSize", "dcat:byteSize", catalog_export_term_bytes},
		{"checksum", "spdx:checksum", checksum},
		{"license", "dct:license", licence},
		{"rights", "dct:rights", catalog_export_term_lang},
		{"issued", "dct:issued", catalog_export_term_date},
		{"modified", "dct:modified", catalog_export_term_date},
		{"language", "dct:language", catalog_export_term_literals},
		{"conformsTo", "dct:conformsTo", catalog_export_term_all_words},
		{"availability", "dcatap:availability", catalog_export_term_words},
		{"policy", "odrl:hasPolicy", catalog_export_extra_policies},
		{"service", "dcat:accessService", service},
	};

	struct catalog_value *node = node_of(maker, part, "dcat:Distribution", rows, COUNT(rows));

	if (node != NULL)
		inherit(maker, part, node);
	return node;
}

/* Name the i-th node of a list of ours below the dataset: "#what". */
static void name_below(struct catalog_export_make *maker, const struct catalog_value *list,
		       size_t i, const char *what)
{
	struct catalog_value *node =
		(struct catalog_value *)(uintptr_t)catalog_value_at(list, i, NULL);
	struct catalog_buffer name = {0};

	if (catalog_buffer_print(&name, "%s#%s%c", maker->item->uri, what, '\0') < 0)
		maker->error = -ENOMEM;
	else
		catalog_export_make_set(maker, node, "@id",
					catalog_value_new_string((char *)name.bytes));
	catalog_buffer_close(&name);
}

/* Files keep their names when others come before them. */
static struct catalog_value *distributions(struct catalog_export_make *maker,
					   const struct catalog_value *list)
{
	struct catalog_value *all = catalog_export_make_each(maker, list, distribution);
	struct catalog_name_uuid parts[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	char text[CATALOG_NAME_UUID_BYTES];

	if (maker->error < 0)
		return all;
	catalog_name_parts(maker->item->urn, list, parts);
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		catalog_name_uuid_write(&parts[i], text);
		name_below(maker, all, i, text);
	}
	return all;
}

static const struct row dataset_rows[] = {
	{"title", "dct:title", catalog_export_term_lang},
	{"description", "dct:description", catalog_export_term_lang},
	{"keyword", "dcat:keyword", catalog_export_term_lang},
	{"theme", "dcat:theme", catalog_export_term_all_words},
	{"identifier", "adms:identifier", catalog_export_term_notations},
	{"landingPage", "dcat:landingPage", catalog_export_term_reference},
	{"page", "foaf:page", catalog_export_term_references},
	{"license", "dct:license", licence},
	{"accessRights", "dct:accessRights", catalog_export_term_words},
	{"rights", "dct:rights", catalog_export_term_lang},
	{"policy", "odrl:hasPolicy", catalog_export_extra_policies},
	{"contact", "dcat:contactPoint", contacts},
	{"creator", "dct:creator", agents},
	{"publisher", "dct:publisher", agent},
	{"issued", "dct:issued", catalog_export_term_date},
	{"modified", "dct:modified", catalog_export_term_date},
	{"frequency", "dct:accrualPeriodicity", catalog_export_term_words},
	{"language", "dct:language", catalog_export_term_literals},
	{"spatial", "dct:spatial", places},
	{"temporal", "dct:temporal", periods},
	{"provenance", "dct:provenance", catalog_export_term_lang},
	{"version", "dcat:version", catalog_export_make_literal},
	{"versionNotes", "adms:versionNotes", catalog_export_term_lang},
	{"type", "dct:type", catalog_export_term_words},
	{"conformsTo", "dct:conformsTo", catalog_export_term_all_words},
	/* DCAT-AP's dct:source is another dataset of the same catalogue. */
	{"source", "prov:wasDerivedFrom", catalog_export_term_all_words},
	{"isVersionOf", "dct:isVersionOf", catalog_export_term_all_words},
	{"hasVersion", "dct:hasVersion", catalog_export_term_all_words},
	{"isReferencedBy", "dct:isReferencedBy", catalog_export_term_all_words},
	{"relation", "dct:relation", catalog_export_term_all_words},
	{"distribution", "dcat:distribution", distributions},
};

/* What others expect of each dataset, from what is known besides. */
static void complete(struct catalog_export_make *maker, struct catalog_value *node)
{
	const struct catalog_export_item *item = maker->item;

	catalog_export_make_set(maker, node, "@id", catalog_value_new_string(item->uri));
	catalog_export_make_set(maker, node, "dct:identifier", catalog_value_new_string(item->uri));
	if (catalog_value_get(node, "dct:description") == NULL)
		catalog_export_make_set(maker, node, "dct:description",
					catalog_value_clone(catalog_value_get(node, "dct:title")));
	if (catalog_value_get(node, "dct:publisher") == NULL && item->member_title != NULL)
		catalog_export_make_set(maker, node, "dct:publisher",
					catalog_export_make_pair(maker, "foaf:name",
								 item->member_title, NULL, NULL));
}

/* Put a node in shape (and free it) and append it to graph.  Returns what was appended, NULL if it
 * has no shape. */
static struct catalog_value *add(struct catalog_export_make *maker, struct catalog_value *node,
				 const char *class, struct catalog_value *graph)
{
	struct catalog_value *shaped = NULL;
	int r = maker->error;

	if (r == 0)
		r = catalog_export_shape_make(node, class, &shaped);
	catalog_value_free(node);
	if (r < 0)
		maker->error = r;
	else if (shaped != NULL)
		catalog_export_make_append(maker, graph, shaped);
	return maker->error == 0 ? shaped : NULL;
}

static void add_dataset(struct catalog_export_make *maker, struct catalog_value *graph)
{
	const struct catalog_value *listing = maker->item->listing;
	const char *source =
		catalog_value_text(catalog_value_get(catalog_value_get(listing, "extra"), "@id"));
	struct catalog_value *node =
		node_of(maker, listing, "dcat:Dataset", dataset_rows, COUNT(dataset_rows));

	if (node != NULL)
		complete(maker, node);
	node = add(maker, node, "dcat:Dataset", graph);
	if (node == NULL)
		return;
	if (catalog_export_make_is_iri(source))
		catalog_export_make_set(maker, node, "fedcat:source",
					catalog_export_make_pair(maker, "@id", source, NULL, NULL));
	/* Whatever a reader assumes of text without a language. */
	catalog_export_make_set(maker, node, "fedcat:language", catalog_value_new_string("und"));
}

/* Services point to the dataset, not it to them. */
static void add_services(struct catalog_export_make *maker, struct catalog_value *graph)
{
	struct catalog_value *all = catalog_export_make_each(
		maker, catalog_value_get(maker->item->listing, "service"), service);
	char what[40];

	for (size_t i = 0; i < catalog_value_count(all) && maker->error == 0; i++) {
		struct catalog_value *one;

		(void)snprintf(what, sizeof what, "service-%zu", i);
		name_below(maker, all, i, what);
		one = add(maker, catalog_export_make_literal(maker, catalog_value_at(all, i, NULL)),
			  "dcat:DataService", graph);
		if (one != NULL)
			catalog_export_make_set(maker, one, "dcat:servesDataset",
						catalog_export_make_pair(maker, "@id",
									 maker->item->uri, NULL,
									 NULL));
	}
	catalog_value_free(all);
}

int catalog_export_node_make(const struct catalog_export_item *item,
			     struct catalog_value **ret_graph)
{
	struct catalog_export_make maker = {.item = item};
	struct catalog_value *graph = catalog_export_make_made(&maker, catalog_value_new_list());

	if (graph != NULL)
		add_dataset(&maker, graph);
	if (maker.error == 0)
		add_services(&maker, graph);
	if (maker.error < 0) {
		catalog_value_free(graph);
		return maker.error;
	}
	*ret_graph = graph;
	return 0;
}
