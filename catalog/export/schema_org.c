#include "catalog/export/schema_org.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/export/facts.h"
#include "catalog/export/make.h"
#include "catalog/export/measured.h"
#include "catalog/export/person.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/storage.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/terms_wording.h"

#define DESCRIPTION_CHARACTERS     50 /* of schema.org: search engines want as many */
#define DESCRIPTION_CHARACTERS_MAX 5000

struct row {
	const char *key;
	const char *name;
	catalog_export_make_function make;
};

static struct catalog_value *text(struct catalog_export_make *maker, const char *said)
{
	return said != NULL && said[0] != '\0'
		       ? catalog_map_check(&maker->error, catalog_value_new_string(said))
		       : NULL;
}

static void set_text(struct catalog_export_make *maker, struct catalog_value *node,
		     const char *name, const char *said)
{
	struct catalog_value *one = text(maker, said);

	if (one != NULL)
		catalog_map_put(&maker->error, node, name, one);
}

static struct catalog_value *lang(struct catalog_export_make *maker,
				  const struct catalog_value *map)
{
	return text(maker, catalog_listing_text(map, "en", NULL));
}

/* The texts of all languages in one list. */
static struct catalog_value *keywords(struct catalog_export_make *maker,
				      const struct catalog_value *map)
{
	struct catalog_value *all = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t i = 0; all != NULL && i < catalog_value_count(map); i++) {
		const struct catalog_value *list = catalog_value_at(map, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list); k++)
			catalog_map_push(&maker->error, all,
					 catalog_value_clone(catalog_value_at(list, k, NULL)));
	}
	return all;
}

/* An address, or a work with a name: search engines take no text.  "notspecified" is none. */
static struct catalog_value *licence(struct catalog_export_make *maker,
				     const struct catalog_value *value)
{
	char url[CATALOG_EXPORT_FACTS_LICENCE_BYTES];
	const char *said = catalog_value_text(value);
	struct catalog_licence known;

	if (catalog_export_facts_licence(said, url))
		return text(maker, url);
	if (said == NULL || catalog_licence_read(said, strlen(said), &known) == -ENODATA)
		return NULL;
	return catalog_export_make_pair(maker, "@type", "CreativeWork", "name", said);
}

static struct catalog_value *agent(struct catalog_export_make *maker,
				   const struct catalog_value *part)
{
	const char *name = catalog_export_facts_name(part);
	struct catalog_export_person person;
	const char *type = catalog_export_person_read(part, &person) ? "Person" : "Organization";
	struct catalog_value *node =
		name != NULL ? catalog_export_make_pair(maker, "@type", type, "name", name) : NULL;

	if (node == NULL)
		return NULL;
	set_text(maker, node, "givenName", person.given);
	set_text(maker, node, "familyName", person.family);
	set_text(maker, node, "url", catalog_value_text(catalog_value_get(part, "url")));
	return node;
}

static struct catalog_value *agents(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, agent);
}

/* "2020/2021", with two points where it is open. */
static struct catalog_value *period(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	const struct catalog_value *part = catalog_value_first(list);
	const char *start = catalog_value_text(catalog_value_get(part, "start"));
	const char *end = catalog_value_text(catalog_value_get(part, "end"));
	char both[120];

	if (start == NULL && end == NULL)
		return NULL;
	(void)snprintf(both, sizeof both, "%.50s/%.50s", start != NULL ? start : "..",
		       end != NULL ? end : "..");
	return text(maker, both);
}

/* A box goes south, west, north, east. */
static struct catalog_value *shape(struct catalog_export_make *maker,
				   const struct catalog_export_box *box)
{
	char corners[160];

	(void)snprintf(corners, sizeof corners, "%.10g %.10g %.10g %.10g", box->south, box->west,
		       box->north, box->east);
	return catalog_export_make_pair(maker, "@type", "GeoShape", "box", corners);
}

static struct catalog_value *place(struct catalog_export_make *maker,
				   const struct catalog_value *part)
{
	struct catalog_export_box boxes[2];
	size_t count = catalog_export_box_split(catalog_value_get(part, "bbox"), boxes);
	struct catalog_value *node = catalog_export_make_pair(maker, "@type", "Place", NULL, NULL);
	struct catalog_value *geo;

	if (node == NULL)
		return NULL;
	set_text(maker, node, "name", catalog_export_facts_place(part));
	if (count == 0)
		return node;
	geo = count == 1 ? shape(maker, &boxes[0]) : catalog_value_new_list();
	for (size_t i = 0; count > 1 && i < count; i++)
		catalog_map_push(&maker->error, geo, shape(maker, &boxes[i]));
	catalog_map_put(&maker->error, node, "geo", geo);
	return node;
}

static struct catalog_value *places(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, place);
}

static struct catalog_value *download(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	const char *url = catalog_value_text(catalog_value_get(part, "downloadURL"));
	const struct catalog_value *size = catalog_value_get(part, "byteSize");
	const char *type = catalog_export_facts_media_type(part);
	struct catalog_value *node;
	struct catalog_storage storage;
	char bytes[40];

	if (url == NULL)
		url = catalog_value_text(catalog_value_get(part, "accessURL"));
	if (url == NULL)
		return NULL;
	if (catalog_storage_read(url, &storage) == 0)
		url = storage.url;
	if (!catalog_url_is_http_or_ftp(url))
		return NULL;
	node = catalog_export_make_pair(maker, "@type", "DataDownload", "contentUrl", url);
	if (node == NULL)
		return NULL;
	set_text(maker, node, "name",
		 catalog_listing_text(catalog_value_get(part, "title"), "en", NULL));
	set_text(maker, node, "encodingFormat",
		 type != NULL ? type : catalog_value_text(catalog_value_get(part, "format")));
	if (catalog_value_type(size) == CATALOG_VALUE_INT) {
		(void)snprintf(bytes, sizeof bytes, "%lld B", (long long)catalog_value_int(size));
		set_text(maker, node, "contentSize", bytes);
	}
	catalog_export_measured_download(maker, part, node);
	return node;
}

static struct catalog_value *downloads(struct catalog_export_make *maker,
				       const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, download);
}

static const struct row rows[] = {
	{"title", "name", lang},
	{"keyword", "keywords", keywords},
	{"identifier", "identifier", catalog_export_make_literal},
	{"landingPage", "sameAs", catalog_export_make_literal},
	{"license", "license", licence},
	{"creator", "creator", agents},
	{"publisher", "publisher", agent},
	{"issued", "datePublished", catalog_export_make_literal},
	{"modified", "dateModified", catalog_export_make_literal},
	{"language", "inLanguage", catalog_export_make_literal},
	{"spatial", "spatialCoverage", places},
	{"temporal", "temporalCoverage", period},
	{"version", "version", catalog_export_make_literal},
	{"distribution", "distribution", downloads},
};

/* How many bytes the first characters of a text take, or all. */
static size_t cut(const char *said, size_t characters)
{
	size_t at = 0;

	for (; said[at] != '\0'; at++)
		if (((unsigned char)said[at] & 0xc0) != 0x80 && characters-- == 0)
			break;
	return at;
}

/* The description: not too long, and a short one with whose it is. */
static void set_description(struct catalog_export_make *maker, struct catalog_value *node)
{
	const struct catalog_export_item *item = maker->item;
	const char *said = catalog_export_facts_description(item);
	bool is_short = said[cut(said, DESCRIPTION_CHARACTERS - 1)] == '\0';
	const char *publisher = catalog_export_facts_publisher(item);
	struct catalog_buffer whole = {0};

	if (catalog_buffer_print(&whole, "%.*s", (int)cut(said, DESCRIPTION_CHARACTERS_MAX - 300),
				 said) != 0 ||
	    (is_short &&
	     catalog_buffer_print(&whole, " - a dataset that %.*s publishes, listed by %.60s",
				  (int)cut(publisher, 200), publisher, item->member) != 0))
		maker->error = -ENOMEM;
	else
		catalog_map_put(&maker->error, node, "description",
				catalog_value_new_string_n((const char *)whole.bytes, whole.len));
	catalog_buffer_close(&whole);
}

/* Importers take conditionsOfAccess for the access level, so it has no words of the publisher. */
static void set_terms(struct catalog_export_make *maker, struct catalog_value *node)
{
	struct catalog_value *terms = catalog_terms_statement(maker->item->listing), *part;
	const struct catalog_value *countries = catalog_value_get(terms, "countries");
	const char *fee = catalog_value_text(catalog_value_get(terms, "fee"));

	if (catalog_map_check(&maker->error, terms) == NULL)
		return;
	catalog_map_put(&maker->error, node, "conditionsOfAccess",
			catalog_terms_wording(terms, false));
	part = catalog_export_make_pair(maker, "@type", "CreativeWork", "name", "Terms of use");
	catalog_map_put(&maker->error, part, "text", catalog_terms_wording(terms, true));
	catalog_map_put(&maker->error, node, "usageInfo", part);
	if (fee != NULL) {
		part = catalog_export_make_pair(maker, "@type", "Offer", "description", fee);
		if (countries != NULL)
			catalog_map_put(&maker->error, part,
					strcmp(catalog_value_get_text(countries, "rule"), "only") ==
							0
						? "eligibleRegion"
						: "ineligibleRegion",
					catalog_value_clone(catalog_value_get(countries, "codes")));
		catalog_map_put(&maker->error, node, "offers", part);
		catalog_map_put(&maker->error, node, "isAccessibleForFree",
				catalog_value_new_bool(false));
	}
	catalog_value_free(terms);
}

static void fill(struct catalog_export_make *maker, struct catalog_value *node)
{
	struct catalog_value *copy;
	const struct catalog_value *listing =
		catalog_attached_omit_sample(&maker->error, maker->item->listing, &copy);

	for (size_t i = 0; i < COUNT(rows) && maker->error == 0; i++) {
		const struct catalog_value *value = catalog_value_get(listing, rows[i].key);
		struct catalog_value *one = value != NULL ? rows[i].make(maker, value) : NULL;

		if (one != NULL)
			catalog_map_put(&maker->error, node, rows[i].name, one);
	}
	catalog_value_free(copy);
}

int catalog_export_schema_org_make(const struct catalog_export_catalogue *catalogue,
				   const struct catalog_export_item *item,
				   struct catalog_value **ret_node)
{
	struct catalog_export_make maker = {.item = item};
	struct catalog_value *node = catalog_export_make_pair(
		&maker, "@context", "https://schema.org/", "@type", "Dataset");
	enum catalog_export_facts_access access = catalog_export_facts_access(item);

	if (node == NULL)
		return -ENOMEM;
	fill(&maker, node);
	set_description(&maker, node);
	catalog_export_measured_variables(&maker, item->listing, node);
	set_text(&maker, node, "@id", item->uri);
	set_text(&maker, node, "url", item->page);
	if (catalog_value_get(node, "publisher") == NULL)
		catalog_map_put(&maker.error, node, "publisher",
				catalog_export_make_pair(&maker, "@type", "Organization", "name",
							 catalog_export_facts_publisher(item)));
	if (catalog_value_get(node, "creator") == NULL)
		catalog_map_put(&maker.error, node, "creator",
				catalog_value_clone(catalog_value_get(node, "publisher")));
	if (access != CATALOG_EXPORT_FACTS_UNSAID)
		catalog_map_put(&maker.error, node, "isAccessibleForFree",
				catalog_value_new_bool(access == CATALOG_EXPORT_FACTS_OPEN));
	if ((access != CATALOG_EXPORT_FACTS_UNSAID && access != CATALOG_EXPORT_FACTS_OPEN) ||
	    catalog_value_get(item->listing, "policy") != NULL ||
	    catalog_terms_is_marked(catalog_value_get(item->listing, "extra")))
		set_terms(&maker, node);
	catalog_map_put(
		&maker.error, node, "includedInDataCatalog",
		catalog_export_make_pair(&maker, "@type", "DataCatalog", "name", catalogue->title));
	if (maker.error < 0) {
		catalog_value_free(node);
		return maker.error;
	}
	*ret_node = node;
	return 0;
}
