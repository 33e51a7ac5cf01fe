#include "catalog/export/dcat_us_1.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/export/dcat_us.h"
#include "catalog/export/facts.h"
#include "catalog/export/conform.h"
#include "catalog/export/measured.h"
#include "catalog/model/listing.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/access.h"

static const struct catalog_export_make_profile profile;

static struct catalog_value *first(struct catalog_export_make *maker,
				   const struct catalog_value *list)
{
	return catalog_export_dcat_us_text(maker, catalog_value_text(catalog_value_first(list)));
}

static struct catalog_value *licence(struct catalog_export_make *maker,
				     const struct catalog_value *value)
{
	char url[CATALOG_EXPORT_FACTS_LICENCE_BYTES];

	return catalog_export_facts_licence(catalog_value_text(value), url)
		       ? catalog_export_dcat_us_text(maker, url)
		       : NULL;
}

/* What the source said under names that we do not know, as it was. */
static void add_extra(struct catalog_export_make *maker, const struct catalog_value *part,
		      struct catalog_value *node)
{
	const struct catalog_value *extra = catalog_value_get(part, "extra");
	const char *name;

	for (size_t i = 0; i < catalog_value_count(extra) && node != NULL; i++) {
		const struct catalog_value *child = catalog_value_at(extra, i, &name);

		if (strncmp(name, "fedcat:", 7) != 0 && name[0] != '@' &&
		    catalog_value_get(node, name) == NULL)
			catalog_map_put(&maker->error, node, name, catalog_value_clone(child));
	}
}

static struct catalog_value *publisher(struct catalog_export_make *maker,
				       const struct catalog_value *part)
{
	static const struct catalog_export_conform_row fits[] = {
		{"subOrganizationOf", CATALOG_EXPORT_CONFORM_NEVER},
	};
	struct catalog_value *node = catalog_export_dcat_us_node(maker, part, "org:Organization",
								 &profile, CATALOG_PROPERTY_AGENT);

	add_extra(maker, part, node);
	catalog_export_dcat_us_fit(maker, node, fits, COUNT(fits));
	if (node != NULL && catalog_value_get(node, "name") == NULL)
		catalog_map_put(&maker->error, node, "name",
				catalog_export_dcat_us_text(
					maker, catalog_export_facts_publisher(maker->item)));
	return node;
}

/* A name, or a box as "west,south,east,north"; across the date line, as GeoJSON. */
static struct catalog_value *place(struct catalog_export_make *maker,
				   const struct catalog_value *list)
{
	const struct catalog_value *part = catalog_value_first(list),
				   *box = catalog_value_get(part, "bbox");
	const char *said;
	struct catalog_export_box boxes[2];
	size_t count = catalog_export_box_split(box, boxes);
	char corners[CATALOG_EXPORT_BOX_BYTES];

	if (catalog_value_get(part, "name") != NULL)
		return catalog_export_dcat_us_lang(maker, catalog_value_get(part, "name"));
	if (count == 2 && catalog_export_facts_box(box, corners))
		return catalog_export_dcat_us_text(maker, corners);
	if (count == 1) {
		snprintf(corners, sizeof corners, "%.10g,%.10g,%.10g,%.10g", boxes[0].west,
			 boxes[0].south, boxes[0].east, boxes[0].north);
		return catalog_export_dcat_us_text(maker, corners);
	}
	said = catalog_value_text(catalog_value_get(part, "geometry"));
	return catalog_export_dcat_us_text(
		maker, said != NULL ? said : catalog_value_text(catalog_value_get(part, "id")));
}

/* "2020/2021": the schema wants both. */
static struct catalog_value *period(struct catalog_export_make *maker,
				    const struct catalog_value *list)
{
	const struct catalog_value *part = catalog_value_first(list);
	const char *start = catalog_value_text(catalog_value_get(part, "start"));
	const char *end = catalog_value_text(catalog_value_get(part, "end"));
	char both[120];

	if (start == NULL || end == NULL)
		return NULL;
	snprintf(both, sizeof both, "%.50s/%.50s", start, end);
	return catalog_export_dcat_us_text(maker, both);
}

static struct catalog_value *distribution(struct catalog_export_make *maker,
					  const struct catalog_value *part)
{
	static const struct catalog_export_conform_row fits[] = {
		{"conformsTo", CATALOG_EXPORT_CONFORM_URL},
		{"describedBy", CATALOG_EXPORT_CONFORM_URL},
		{"describedByType", CATALOG_EXPORT_CONFORM_MEDIA_TYPE},
		{"description", CATALOG_EXPORT_CONFORM_LONG_TEXT},
		{"mediaType", CATALOG_EXPORT_CONFORM_MEDIA_TYPE},
	};
	struct catalog_value *node = catalog_export_dcat_us_node(
		maker, part, "dcat:Distribution", &profile, CATALOG_PROPERTY_DISTRIBUTION);
	const char *type = catalog_export_facts_media_type(part);

	add_extra(maker, part, node);
	catalog_export_measured_json(maker, part, "rowCount", node);
	if (node != NULL && catalog_value_get(node, "mediaType") == NULL && type != NULL)
		catalog_map_put(&maker->error, node, "mediaType",
				catalog_export_dcat_us_text(maker, type));
	catalog_export_dcat_us_fit(maker, node, fits, COUNT(fits));
	/* The schema asks for the type of each file. */
	if (node != NULL && catalog_value_get(node, "downloadURL") != NULL &&
	    catalog_value_get(node, "mediaType") == NULL)
		catalog_map_put(&maker->error, node, "mediaType",
				catalog_export_dcat_us_text(maker, "application/octet-stream"));
	return node;
}

static const struct catalog_export_make_exception exceptions[] = {
	{CATALOG_PROPERTY_DATASET, "license", licence},
	{CATALOG_PROPERTY_DATASET, "publisher", publisher},
	{CATALOG_PROPERTY_DATASET, "spatial", place},
	{CATALOG_PROPERTY_DATASET, "temporal", period},
	{CATALOG_PROPERTY_DATASET, "conformsTo", first},
	{CATALOG_PROPERTY_DISTRIBUTION, "conformsTo", first},
	{.property = NULL},
};

static const struct catalog_export_make_profile profile = {
	.format = CATALOG_PROPERTY_DCAT_US,
	.types[CATALOG_PROPERTY_DISTRIBUTION] = distribution,
	.types[CATALOG_PROPERTY_FREQUENCY] = catalog_export_dcat_us_interval,
	.types[CATALOG_PROPERTY_TITLE] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_DESCRIPTION] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_RIGHTS] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_KEYWORDS] = catalog_export_dcat_us_keywords,
	.exceptions = exceptions,
};

static const struct catalog_export_conform_row fits[] = {
	{"accrualPeriodicity", CATALOG_EXPORT_CONFORM_TEXT},
	{"bureauCode", CATALOG_EXPORT_CONFORM_CODES},
	{"conformsTo", CATALOG_EXPORT_CONFORM_URL},
	{"dataQuality", CATALOG_EXPORT_CONFORM_TRUTH},
	{"describedBy", CATALOG_EXPORT_CONFORM_URL},
	{"describedByType", CATALOG_EXPORT_CONFORM_MEDIA_TYPE},
	{"isPartOf", CATALOG_EXPORT_CONFORM_TEXT},
	{"issued", CATALOG_EXPORT_CONFORM_DATE},
	{"keyword", CATALOG_EXPORT_CONFORM_TEXTS},
	{"landingPage", CATALOG_EXPORT_CONFORM_URL},
	{"license", CATALOG_EXPORT_CONFORM_URL},
	{"modified", CATALOG_EXPORT_CONFORM_TIME},
	{"primaryITInvestmentUII", CATALOG_EXPORT_CONFORM_NEVER},
	{"programCode", CATALOG_EXPORT_CONFORM_CODES},
	{"references", CATALOG_EXPORT_CONFORM_URLS},
	{"rights", CATALOG_EXPORT_CONFORM_SHORT_TEXT},
	{"spatial", CATALOG_EXPORT_CONFORM_TEXT},
	{"systemOfRecords", CATALOG_EXPORT_CONFORM_TEXT},
	{"temporal", CATALOG_EXPORT_CONFORM_TEXT},
	{"theme", CATALOG_EXPORT_CONFORM_TEXTS},
};

/* Required fields, which may have been filled from others. */
static const struct catalog_export_conform_row completed[] = {
	{"description", CATALOG_EXPORT_CONFORM_LONG_TEXT},
	{"keyword", CATALOG_EXPORT_CONFORM_TEXTS},
};

struct catalog_value *
catalog_export_dcat_us_1_make(struct catalog_export_make *maker,
			      const struct catalog_export_catalogue *catalogue)
{
	const struct catalog_value *listing = maker->item->listing;
	const char *rights = catalog_value_text(catalog_value_get(listing, "accessRights"));
	static const char *const levels[] = {
		[CATALOG_EXPORT_FACTS_UNSAID] = "public", /* one must be said */
		[CATALOG_EXPORT_FACTS_OPEN] = "public",
		[CATALOG_EXPORT_FACTS_RESTRICTED] = "restricted public",
		[CATALOG_EXPORT_FACTS_CLOSED] = "non-public",
	};
	enum catalog_export_facts_access access = catalog_export_facts_access(maker->item);
	/* Conditions such as "licensed" have no level, but are not public. */
	bool is_unclear =
		access == CATALOG_EXPORT_FACTS_UNSAID && catalog_access_read(rights) == 'u';
	const char *level = levels[is_unclear ? CATALOG_EXPORT_FACTS_RESTRICTED : access];
	struct catalog_value *record = catalog_export_dcat_us_node(
		maker, listing, "dcat:Dataset", &profile, CATALOG_PROPERTY_DATASET);
	struct catalog_value *one;

	if (record == NULL)
		return NULL;
	add_extra(maker, listing, record);
	catalog_map_put(&maker->error, record, "accessLevel",
			catalog_export_dcat_us_text(maker, level));
	if (rights != NULL && strcmp(rights, level) == 0)
		catalog_value_free(catalog_value_take(record, "accessRights"));
	/* data.json takes how often a dataset changes for when it has. */
	one = catalog_value_get(record, "modified") == NULL
		      ? catalog_export_dcat_us_interval(maker,
							catalog_value_get(listing, "frequency"))
		      : NULL;
	if (one != NULL)
		catalog_map_put(&maker->error, record, "modified", one);
	catalog_export_dcat_us_fit(maker, record, fits, COUNT(fits));
	catalog_export_dcat_us_complete(maker, record);
	if (maker->item->landing_page != NULL)
		catalog_map_put(&maker->error, record, "landingPage",
				catalog_value_new_string(maker->item->landing_page));
	catalog_export_dcat_us_fit(maker, record, completed, COUNT(completed));
	/* Some harvesters go through the files without looking whether there are any. */
	if (catalog_value_get(record, "distribution") == NULL)
		catalog_map_put(&maker->error, record, "distribution",
				catalog_map_check(&maker->error, catalog_value_new_list()));
	if (catalog_value_get(record, "publisher") == NULL)
		catalog_map_put(&maker->error, record, "publisher", publisher(maker, NULL));
	one = catalog_export_dcat_us_contact(maker, "vcard:Contact", &profile, catalogue);
	if (one != NULL) {
		add_extra(maker, catalog_value_first(catalog_value_get(listing, "contact")), one);
		catalog_map_put(&maker->error, record, "contactPoint", one);
	}
	return record;
}
