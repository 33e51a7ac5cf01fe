/* The property table gives the name under which a property is exported.  Words stay words here:
 * catalog/export/shape.h makes of them what DCAT-AP wants.  What has no place is left out, and
 * catalog/export/dcat.c adds what is missing as a whole.
 *
 * What a reader of RDF kept under "extra" goes out under its own name again.
 */
#include "catalog/export/node.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/extra.h"
#include "catalog/export/facts.h"
#include "catalog/export/make.h"
#include "catalog/export/measured.h"
#include "catalog/export/shape.h"
#include "catalog/export/term.h"
#include "catalog/format/build/build.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/terms.h"

#define LICENSE_BYTES 200 /* of one that is said at each distribution again: a name, no text */

static const struct catalog_export_make_profile profile;

/* --- parts -------------------------------------------------------------------------- */

static struct catalog_value *node_of(struct catalog_export_make *maker,
				     const struct catalog_value *part, const char *type,
				     enum catalog_property_type class)
{
	struct catalog_value *node = catalog_map_check(&maker->error, catalog_value_new_map()),
			     *types;

	if (node == NULL)
		return NULL;
	types = catalog_map_check(&maker->error, catalog_value_new_list());
	if (types != NULL)
		catalog_map_push(&maker->error, types, catalog_value_new_string(type));
	catalog_map_put(&maker->error, node, "@type", types);
	catalog_export_make_properties(maker, &profile, class, part, node);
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
	return is_pointer(part)
		       ? catalog_export_term_reference(maker, catalog_value_get(part, "id"))
		       : node_of(maker, part,
				 catalog_export_facts_is_person(part) ? "foaf:Person" : "foaf:Agent",
				 CATALOG_PROPERTY_AGENT);
}

static struct catalog_value *contact(struct catalog_export_make *maker,
				     const struct catalog_value *part)
{
	return node_of(maker, part, "vcard:Kind", CATALOG_PROPERTY_CONTACT);
}

static struct catalog_value *place(struct catalog_export_make *maker,
				   const struct catalog_value *part)
{
	bool is_country =
		catalog_value_count(part) == 2 && catalog_value_get(part, "country") != NULL &&
		catalog_export_make_is_iri(catalog_value_text(catalog_value_get(part, "id")));

	return is_pointer(part) || is_country
		       ? catalog_export_term_reference(maker, catalog_value_get(part, "id"))
		       : node_of(maker, part, "dct:Location", CATALOG_PROPERTY_PLACE);
}

static struct catalog_value *period(struct catalog_export_make *maker,
				    const struct catalog_value *part)
{
	return node_of(maker, part, "dct:PeriodOfTime", CATALOG_PROPERTY_PERIOD);
}

static struct catalog_value *checksum(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	return node_of(maker, part, "spdx:Checksum", CATALOG_PROPERTY_CHECKSUM);
}

static struct catalog_value *service(struct catalog_export_make *maker,
				     const struct catalog_value *part)
{
	return node_of(maker, part, "dcat:DataService", CATALOG_PROPERTY_SERVICE);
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
		catalog_map_put(&maker->error, node, "dcat:accessURL",
				catalog_export_make_pair(
					maker, "@id", find_address(maker->item, part), NULL, NULL));
	if (license == NULL || catalog_value_get(node, "dct:license") != NULL ||
	    catalog_value_text_len(license) > LICENSE_BYTES)
		return;
	made = licence(maker, license);
	if (made != NULL)
		catalog_map_put(&maker->error, node, "dct:license", made);
}

static struct catalog_value *distribution(struct catalog_export_make *maker,
					  const struct catalog_value *part)
{
	struct catalog_value *node =
		node_of(maker, part, "dcat:Distribution", CATALOG_PROPERTY_DISTRIBUTION);

	if (node == NULL)
		return NULL;
	inherit(maker, part, node);
	catalog_export_measured_dcat(maker, part, node);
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
		catalog_map_put(&maker->error, node, "@id",
				catalog_value_new_string((char *)name.bytes));
	catalog_buffer_close(&name);
}

/* Files keep their names when others come before them. */
static struct catalog_value *distributions(struct catalog_export_make *maker,
					   const struct catalog_value *list)
{
	struct catalog_value *all = catalog_export_make_each(maker, list, distribution);
	struct catalog_name_uuid *parts = calloc(catalog_value_count(list) + 1, sizeof *parts);
	char text[CATALOG_NAME_UUID_BYTES];

	if (parts == NULL)
		maker->error = -ENOMEM;
	else
		catalog_name_parts(maker->item->urn, list, parts);
	for (size_t i = 0; parts != NULL && maker->error == 0 && i < catalog_value_count(all); i++) {
		catalog_name_uuid_write(&parts[i], text);
		name_below(maker, all, i, text);
	}
	free(parts);
	return all;
}

static const struct catalog_export_make_exception exceptions[] = {
	{CATALOG_PROPERTY_DATASET, "identifier", catalog_export_term_notations},
	{CATALOG_PROPERTY_DATASET, "policy", catalog_export_extra_policies},
	{CATALOG_PROPERTY_DATASET, "distribution", distributions},
	{CATALOG_PROPERTY_DISTRIBUTION, "accessURL", catalog_export_term_address},
	{CATALOG_PROPERTY_DISTRIBUTION, "downloadURL", catalog_export_term_address},
	{CATALOG_PROPERTY_DISTRIBUTION, "policy", catalog_export_extra_one_policy},
	{CATALOG_PROPERTY_CHECKSUM, "algorithm", catalog_export_term_algorithm},
	{.property = NULL},
};

static const struct catalog_export_make_profile profile = {
	.format = CATALOG_PROPERTY_DCAT,
	.types[CATALOG_PROPERTY_SERVICE] = service,
	.types[CATALOG_PROPERTY_AGENT] = agent,
	.types[CATALOG_PROPERTY_CONTACT] = contact,
	.types[CATALOG_PROPERTY_PLACE] = place,
	.types[CATALOG_PROPERTY_PERIOD] = period,
	.types[CATALOG_PROPERTY_CHECKSUM] = checksum,
	.types[CATALOG_PROPERTY_TERM] = catalog_export_term_words,
	.types[CATALOG_PROPERTY_EMAIL] = catalog_export_term_mailbox,
	.types[CATALOG_PROPERTY_MEDIA_TYPE] = catalog_export_term_media_type,
	.types[CATALOG_PROPERTY_THEME] = catalog_export_term_words,
	.types[CATALOG_PROPERTY_FREQUENCY] = catalog_export_term_words,
	.types[CATALOG_PROPERTY_LICENCE] = licence,
	.types[CATALOG_PROPERTY_ACCESS] = catalog_export_term_words,
	.types[CATALOG_PROPERTY_TITLE] = catalog_export_term_lang,
	.types[CATALOG_PROPERTY_DESCRIPTION] = catalog_export_term_lang,
	.types[CATALOG_PROPERTY_TEXT] = catalog_export_term_lang,
	.types[CATALOG_PROPERTY_RIGHTS] = catalog_export_term_lang,
	.types[CATALOG_PROPERTY_KEYWORDS] = catalog_export_term_lang,
	.types[CATALOG_PROPERTY_URL] = catalog_export_term_reference,
	.types[CATALOG_PROPERTY_DATE] = catalog_export_term_date,
	.types[CATALOG_PROPERTY_DECIMAL] = catalog_export_term_decimal,
	.types[CATALOG_PROPERTY_DURATION] = catalog_export_term_duration,
	.types[CATALOG_PROPERTY_BYTES] = catalog_export_term_bytes,
	.types[CATALOG_PROPERTY_BOX] = catalog_export_term_box,
	.types[CATALOG_PROPERTY_GEOMETRY] = catalog_export_term_geometry,
	.exceptions = exceptions,
};

/* What others expect of each dataset, from what is known besides. */
static void complete(struct catalog_export_make *maker, struct catalog_value *node)
{
	const struct catalog_export_item *item = maker->item;

	catalog_map_put(&maker->error, node, "@id", catalog_value_new_string(item->uri));
	catalog_map_put(&maker->error, node, "dct:identifier", catalog_value_new_string(item->uri));
	if (item->landing_page != NULL && catalog_value_get(node, "dcat:landingPage") == NULL)
		catalog_map_put(&maker->error, node, "dcat:landingPage",
				catalog_export_make_pair(maker, "@id", item->landing_page, NULL,
							 NULL));
	if (catalog_value_get(node, "dct:description") == NULL)
		catalog_map_put(&maker->error, node, "dct:description",
				catalog_value_clone(catalog_value_get(node, "dct:title")));
	if (catalog_value_get(node, "dct:publisher") == NULL && item->member_title != NULL)
		catalog_map_put(&maker->error, node, "dct:publisher",
				catalog_export_make_pair(maker, "foaf:name", item->member_title,
							 NULL, NULL));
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
		catalog_map_push(&maker->error, graph, shaped);
	return maker->error == 0 ? shaped : NULL;
}

/* Add the sample, which is a file or only a link, if the terms offer it. */
static void add_sample(struct catalog_export_make *maker, struct catalog_value *node)
{
	const struct catalog_value *listing = maker->item->listing;
	const struct catalog_value *file = catalog_attached_sample_in(listing, listing);
	struct catalog_value *terms =
		catalog_map_check(&maker->error, catalog_terms_statement(listing));
	const char *url = catalog_value_get_text(terms, "sample");
	struct catalog_value *link = catalog_export_make_pair(maker, "accessURL", url, NULL, NULL);
	struct catalog_value *sample = NULL;

	if (maker->error == 0 && catalog_export_make_is_iri(url))
		sample = distribution(maker, file != NULL ? file : link);
	if (sample != NULL && catalog_reader_build_add(node, "adms:sample", sample) < 0)
		maker->error = -ENOMEM;
	catalog_value_free(link);
	catalog_value_free(terms);
}

static void add_dataset(struct catalog_export_make *maker, struct catalog_value *graph)
{
	const struct catalog_value *listing = maker->item->listing;
	struct catalog_value *copy;
	const struct catalog_value *data =
		catalog_attached_omit_sample(&maker->error, listing, &copy);
	const char *source =
		catalog_value_text(catalog_value_get(catalog_value_get(listing, "extra"), "@id"));
	struct catalog_value *node = node_of(maker, data, "dcat:Dataset", CATALOG_PROPERTY_DATASET);

	if (node != NULL && catalog_attached_sample_url(data)[0] != '\0' &&
	    catalog_attached_sample_in(data, data) == NULL)
		add_sample(maker, node);
	catalog_value_free(copy);
	if (node != NULL)
		complete(maker, node);
	node = add(maker, node, "dcat:Dataset", graph);
	if (node == NULL)
		return;
	if (catalog_export_make_is_iri(source))
		catalog_map_put(&maker->error, node, "fedcat:source",
				catalog_export_make_pair(maker, "@id", source, NULL, NULL));
	/* Whatever a reader assumes of text without a language. */
	catalog_map_put(&maker->error, node, "fedcat:language", catalog_value_new_string("und"));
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
			catalog_map_put(&maker->error, one, "dcat:servesDataset",
					catalog_export_make_pair(maker, "@id", maker->item->uri,
								 NULL, NULL));
	}
	catalog_value_free(all);
}

static struct catalog_value *make_graph(struct catalog_export_make *maker)
{
	struct catalog_value *graph = catalog_map_check(&maker->error, catalog_value_new_list());

	if (graph != NULL)
		add_dataset(maker, graph);
	if (maker->error == 0)
		add_services(maker, graph);
	return graph;
}

int catalog_export_node_make(const struct catalog_export_item *item,
			     struct catalog_value **ret_graph)
{
	struct catalog_export_make maker = {.item = item};
	struct catalog_value *graph = make_graph(&maker);

	if (maker.omits_permissions) { /* also those that were converted before this was known */
		catalog_value_free(graph);
		graph = make_graph(&maker);
	}
	if (maker.error < 0) {
		catalog_value_free(graph);
		return maker.error;
	}
	*ret_graph = graph;
	return 0;
}
