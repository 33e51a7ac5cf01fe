#include "catalog/export/dcat_us_3.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/export/dcat_us.h"
#include "catalog/export/facts.h"
#include "catalog/export/fit.h"
#include "catalog/model/listing.h"
#include "catalog/base/url.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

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
		catalog_export_make_set(maker, node, "title",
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
	double at[4] = {0};
	char polygon[400];

	for (size_t i = 0; i < 4 && i < catalog_value_count(corners); i++)
		at[i] = catalog_value_double(catalog_value_at(corners, i, NULL));
	(void)snprintf(polygon, sizeof polygon,
		       "POLYGON((%.10g %.10g,%.10g %.10g,%.10g %.10g,%.10g %.10g,%.10g %.10g))",
		       at[0], at[1], at[2], at[1], at[2], at[3], at[0], at[3], at[0], at[1]);
	return catalog_export_dcat_us_text(maker, polygon);
}

static struct catalog_value *location(struct catalog_export_make *maker,
				      const struct catalog_value *part)
{
	static const struct catalog_export_dcat_us_row rows[] = {
		{"name", "prefLabel", catalog_export_dcat_us_lang},
		{"id", "identifier", catalog_export_make_literal},
		{"bbox", "bbox", box},
		{"geometry", "geometry", catalog_export_make_literal},
	};

	return catalog_export_dcat_us_node(maker, part, "Location", rows, COUNT(rows));
}

static struct catalog_value *locations(struct catalog_export_make *maker,
				       const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, location);
}

static struct catalog_value *span(struct catalog_export_make *maker,
				  const struct catalog_value *part)
{
	static const struct catalog_export_dcat_us_row rows[] = {
		{"start", "startDate", catalog_export_make_literal},
		{"end", "endDate", catalog_export_make_literal},
	};

	return catalog_value_get(part, "start") != NULL || catalog_value_get(part, "end") != NULL
		       ? catalog_export_dcat_us_node(maker, part, "PeriodOfTime", rows, COUNT(rows))
		       : NULL;
}

static struct catalog_value *spans(struct catalog_export_make *maker,
				   const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, span);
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

static const struct catalog_export_fit_row fits[] = {
	{"isReferencedBy", CATALOG_EXPORT_FIT_URLS}, {"issued", CATALOG_EXPORT_FIT_MOMENT},
	{"keyword", CATALOG_EXPORT_FIT_TEXTS},       {"language", CATALOG_EXPORT_FIT_SHORT_TAGS},
	{"modified", CATALOG_EXPORT_FIT_MOMENT},     {"relation", CATALOG_EXPORT_FIT_URLS},
};

static struct catalog_value *file(struct catalog_export_make *maker,
				  const struct catalog_value *part)
{
	static const struct catalog_export_dcat_us_row rows[] = {
		{"id", "identifier", catalog_export_make_literal},
		{"title", "title", catalog_export_dcat_us_lang},
		{"description", "description", catalog_export_dcat_us_lang},
		{"accessURL", "accessURL", catalog_export_make_literal},
		{"downloadURL", "downloadURL", catalog_export_make_literal},
		{"format", "format", catalog_export_make_literal},
		{"byteSize", "byteSize", digits},
		{"checksum", "checksum", checksum},
		{"license", "license", catalog_export_make_literal},
		{"rights", "rights", lang_alone},
		{"issued", "issued", catalog_export_make_literal},
		{"modified", "modified", catalog_export_make_literal},
		{"language", "language", catalog_export_make_literal},
		{"conformsTo", "conformsTo", standards},
		{"availability", "availability", catalog_export_make_literal},
	};
	const struct catalog_value *license = catalog_value_get(maker->item->listing, "license");
	struct catalog_value *node =
		catalog_export_dcat_us_node(maker, part, "Distribution", rows, COUNT(rows));
	const char *type = catalog_export_facts_media_type(part);

	if (node == NULL)
		return NULL;
	if (type != NULL)
		catalog_export_make_set(maker, node, "mediaType",
					catalog_export_dcat_us_text(maker, type));
	if (license != NULL && catalog_value_get(node, "license") == NULL)
		catalog_export_make_set(maker, node, "license", catalog_value_clone(license));
	catalog_export_dcat_us_fit(maker, node, fits, COUNT(fits));
	return node;
}

static struct catalog_value *files(struct catalog_export_make *maker,
				   const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, file);
}

static const struct catalog_export_dcat_us_row rows[] = {
	{"title", "title", catalog_export_dcat_us_lang},
	{"description", "description", catalog_export_dcat_us_lang},
	{"keyword", "keyword", catalog_export_dcat_us_keywords},
	{"theme", "theme", catalog_export_make_literal},
	{"identifier", "otherIdentifier", catalog_export_make_literal},
	{"landingPage", "landingPage", document},
	{"page", "page", documents},
	{"accessRights", "accessRights", catalog_export_make_literal},
	{"rights", "rights", lang_alone},
	{"creator", "creator", creator},
	{"issued", "issued", catalog_export_make_literal},
	{"modified", "modified", catalog_export_make_literal},
	{"frequency", "accrualPeriodicity", catalog_export_dcat_us_interval},
	{"language", "language", catalog_export_make_literal},
	{"spatial", "spatial", locations},
	{"temporal", "temporal", spans},
	{"provenance", "provenance", lang_alone},
	{"version", "version", catalog_export_make_literal},
	{"versionNotes", "versionNotes", catalog_export_dcat_us_lang},
	{"type", "category", text_alone},
	{"conformsTo", "conformsTo", standards},
	{"isReferencedBy", "isReferencedBy", catalog_export_make_literal},
	{"relation", "relation", catalog_export_make_literal},
	{"distribution", "distribution", files},
};

struct catalog_value *
catalog_export_dcat_us_3_make(struct catalog_export_make *maker,
			      const struct catalog_export_catalogue *catalogue)
{
	static const struct catalog_export_dcat_us_row contact_rows[] = {
		{"phone", "tel", catalog_export_make_literal},
	};
	struct catalog_value *record = catalog_export_dcat_us_node(maker, maker->item->listing,
								   "Dataset", rows, COUNT(rows));

	if (record == NULL)
		return NULL;
	catalog_export_dcat_us_fit(maker, record, fits, COUNT(fits));
	catalog_export_dcat_us_complete(maker, record);
	catalog_export_make_set(maker, record, "@id", catalog_value_new_string(maker->item->uri));
	catalog_export_make_set(
		maker, record, "publisher",
		catalog_export_make_pair(maker, "@type", "Organization", "name",
					 catalog_export_facts_publisher(maker->item)));
	catalog_export_make_set(maker, record, "contactPoint",
				catalog_export_dcat_us_contact(maker, "Kind", contact_rows,
							       COUNT(contact_rows), catalogue));
	return record;
}
