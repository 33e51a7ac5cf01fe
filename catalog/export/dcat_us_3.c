#include "catalog/export/dcat_us_3.h"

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

static const struct catalog_export_make_profile profile;

static struct catalog_value *lang_alone(struct catalog_export_make *maker,
					const struct catalog_value *map)
{
	return catalog_export_dcat_us_alone(maker, catalog_export_dcat_us_lang(maker, map));
}

static struct catalog_value *text_alone(struct catalog_export_make *maker,
					const struct catalog_value *value)
{
	return catalog_export_dcat_us_alone(
		maker, catalog_export_dcat_us_text(maker, catalog_value_text(value)));
}

static struct catalog_value *digits(struct catalog_export_make *maker,
				    const struct catalog_value *value)
{
	char number[32];

	(void)snprintf(number, sizeof number, "%" PRId64, catalog_value_int(value));
	return catalog_export_dcat_us_text(maker, number);
}

/* A page, whose title the schema wants: the dataset's. */
static struct catalog_value *document(struct catalog_export_make *maker,
				      const struct catalog_value *url)
{
	struct catalog_value *node = catalog_export_make_pair(maker, "@type", "Document",
							      "accessURL", catalog_value_text(url));

	if (node != NULL)
		catalog_map_put(&maker->error, node, "title",
				catalog_export_dcat_us_text(
					maker, catalog_export_facts_title(maker->item)));
	return node;
}

static struct catalog_value *documents(struct catalog_export_make *maker,
				       const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, document);
}

static struct catalog_value *standard(struct catalog_export_make *maker,
				      const struct catalog_value *value)
{
	return catalog_export_make_pair(maker, "@type", "Standard", "identifier",
					catalog_value_text(value));
}

static struct catalog_value *standards(struct catalog_export_make *maker,
				       const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, standard);
}

static struct catalog_value *creator(struct catalog_export_make *maker,
				     const struct catalog_value *list)
{
	const char *name = catalog_export_facts_name(catalog_value_first(list));

	return name != NULL ? catalog_export_make_pair(maker, "@type", "Agent", "name", name)
			    : NULL;
}

static struct catalog_value *box(struct catalog_export_make *maker,
				 const struct catalog_value *corners)
{
	char polygon[CATALOG_EXPORT_BOX_BYTES];

	return catalog_export_box_write(corners, CATALOG_EXPORT_BOX_WKT, polygon)
		       ? catalog_export_dcat_us_text(maker, polygon)
		       : NULL;
}

static struct catalog_value *location(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	return catalog_export_dcat_us_node(maker, part, "Location", &profile,
					   CATALOG_PROPERTY_PLACE);
}

static struct catalog_value *span(struct catalog_export_make *maker,
				  const struct catalog_value *part)
{
	return catalog_value_get(part, "start") != NULL || catalog_value_get(part, "end") != NULL
		       ? catalog_export_dcat_us_node(maker, part, "PeriodOfTime", &profile,
						     CATALOG_PROPERTY_PERIOD)
		       : NULL;
}

static struct catalog_value *checksum(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	const char *algorithm = catalog_value_text(catalog_value_get(part, "algorithm"));
	const char *value = catalog_value_text(catalog_value_get(part, "value"));

	return algorithm != NULL && value != NULL
		       ? catalog_export_make_pair(maker, "algorithm", algorithm, "checksumValue",
						  value)
		       : NULL;
}

static const struct catalog_export_conform_row fits[] = {
	{"isReferencedBy", CATALOG_EXPORT_CONFORM_URLS},
	{"issued", CATALOG_EXPORT_CONFORM_MOMENT},
	{"keyword", CATALOG_EXPORT_CONFORM_TEXTS},
	{"language", CATALOG_EXPORT_CONFORM_SHORT_TAGS},
	{"modified", CATALOG_EXPORT_CONFORM_MOMENT},
	{"relation", CATALOG_EXPORT_CONFORM_URLS},
};

static struct catalog_value *file(struct catalog_export_make *maker,
				  const struct catalog_value *part)
{
	const struct catalog_value *license = catalog_value_get(maker->item->listing, "license");
	struct catalog_value *node = catalog_export_dcat_us_node(
		maker, part, "Distribution", &profile, CATALOG_PROPERTY_DISTRIBUTION);
	const char *type = catalog_export_facts_media_type(part);

	if (node == NULL)
		return NULL;
	if (type != NULL)
		catalog_map_put(&maker->error, node, "mediaType",
				catalog_export_dcat_us_text(maker, type));
	if (license != NULL && catalog_value_get(node, "license") == NULL)
		catalog_map_put(&maker->error, node, "license", catalog_value_clone(license));
	catalog_export_measured_json(maker, part, "rowCount", node);
	catalog_export_dcat_us_fit(maker, node, fits, COUNT(fits));
	return node;
}

static const struct catalog_export_make_exception exceptions[] = {
	{CATALOG_PROPERTY_DATASET, "landingPage", document},
	{CATALOG_PROPERTY_DATASET, "page", documents},
	{CATALOG_PROPERTY_DATASET, "creator", creator},
	{CATALOG_PROPERTY_DATASET, "provenance", lang_alone},
	{CATALOG_PROPERTY_DATASET, "type", text_alone},
	{CATALOG_PROPERTY_DATASET, "conformsTo", standards},
	{CATALOG_PROPERTY_DISTRIBUTION, "conformsTo", standards},
	{.property = NULL},
};

static const struct catalog_export_make_profile profile = {
	.format = CATALOG_PROPERTY_DCAT_US_3,
	.types[CATALOG_PROPERTY_DISTRIBUTION] = file,
	.types[CATALOG_PROPERTY_PLACE] = location,
	.types[CATALOG_PROPERTY_PERIOD] = span,
	.types[CATALOG_PROPERTY_CHECKSUM] = checksum,
	.types[CATALOG_PROPERTY_FREQUENCY] = catalog_export_dcat_us_interval,
	.types[CATALOG_PROPERTY_TITLE] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_DESCRIPTION] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_TEXT] = catalog_export_dcat_us_lang,
	.types[CATALOG_PROPERTY_RIGHTS] = lang_alone,
	.types[CATALOG_PROPERTY_KEYWORDS] = catalog_export_dcat_us_keywords,
	.types[CATALOG_PROPERTY_BYTES] = digits,
	.types[CATALOG_PROPERTY_BOX] = box,
	.exceptions = exceptions,
};

struct catalog_value *
catalog_export_dcat_us_3_make(struct catalog_export_make *maker,
			      const struct catalog_export_catalogue *catalogue)
{
	struct catalog_value *record = catalog_export_dcat_us_node(
		maker, maker->item->listing, "Dataset", &profile, CATALOG_PROPERTY_DATASET);

	if (record == NULL)
		return NULL;
	catalog_export_dcat_us_fit(maker, record, fits, COUNT(fits));
	catalog_export_dcat_us_complete(maker, record);
	if (maker->item->landing_page != NULL) {
		struct catalog_value *url =
			catalog_export_dcat_us_text(maker, maker->item->landing_page);

		if (url != NULL)
			catalog_map_put(&maker->error, record, "landingPage", document(maker, url));
		catalog_value_free(url);
	}
	catalog_map_put(&maker->error, record, "@id", catalog_value_new_string(maker->item->uri));
	catalog_map_put(&maker->error, record, "publisher",
			catalog_export_make_pair(maker, "@type", "Organization", "name",
						 catalog_export_facts_publisher(maker->item)));
	catalog_map_put(&maker->error, record, "contactPoint",
			catalog_export_dcat_us_contact(maker, "Kind", &profile, catalogue));
	return record;
}
