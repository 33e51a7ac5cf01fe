#include "catalog/export/dublin.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/export/authority.h"
#include "catalog/export/facts.h"
#include "catalog/export/xml.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/attached.h"

/* Writes what a property says as elements of one name. */
typedef void (*write_function)(struct catalog_export_xml *xml, const char *name,
			       const struct catalog_value *value);

static void texts(struct catalog_export_xml *xml, const char *name,
		  const struct catalog_value *value)
{
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		catalog_export_xml_element(xml, name, NULL, NULL, catalog_value_text(value));
	else
		for (size_t i = 0; i < catalog_value_count(value); i++)
			catalog_export_xml_element(
				xml, name, NULL, NULL,
				catalog_value_text(catalog_value_at(value, i, NULL)));
}

/* {tag: text} or {tag: [text]}, each in its language. */
static void lang(struct catalog_export_xml *xml, const char *name, const struct catalog_value *map)
{
	const char *tag;

	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const struct catalog_value *value = catalog_value_at(map, i, &tag);
		size_t count = catalog_value_type(value) == CATALOG_VALUE_LIST
				       ? catalog_value_count(value)
				       : 1;

		for (size_t k = 0; k < count; k++)
			catalog_export_xml_element(
				xml, name, "xml:lang", strcmp(tag, "und") == 0 ? NULL : tag,
				catalog_value_text(catalog_value_type(value) == CATALOG_VALUE_LIST
							   ? catalog_value_at(value, k, NULL)
							   : value));
	}
}

static void languages(struct catalog_export_xml *xml, const char *name,
		      const struct catalog_value *list)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *tag = catalog_value_text(catalog_value_at(list, i, NULL));
		const char *code = catalog_export_authority_language(tag);

		catalog_export_xml_element(xml, name, NULL, NULL, code != NULL ? code : tag);
	}
}

static void places(struct catalog_export_xml *xml, const char *name,
		   const struct catalog_value *list)
{
	for (size_t i = 0; i < catalog_value_count(list); i++)
		catalog_export_xml_element(
			xml, name, NULL, NULL,
			catalog_export_facts_place(catalog_value_at(list, i, NULL)));
}

static void periods(struct catalog_export_xml *xml, const char *name,
		    const struct catalog_value *list)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *part = catalog_value_at(list, i, NULL);
		const char *start = catalog_value_text(catalog_value_get(part, "start"));
		const char *end = catalog_value_text(catalog_value_get(part, "end"));
		char both[120];

		(void)snprintf(both, sizeof both, "%.50s/%.50s", start != NULL ? start : "",
			       end != NULL ? end : "");
		catalog_export_xml_element(
			xml, name, NULL, NULL,
			start != NULL || end != NULL
				? both
				: catalog_value_text(catalog_value_get(part, "text")));
	}
}

/* The media types of the files, each once. */
static void formats(struct catalog_export_xml *xml, const char *name,
		    const struct catalog_value *list)
{
	const char *types[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(list) && count < sizeof types / sizeof *types;
	     i++) {
		const char *type = catalog_export_facts_media_type(catalog_value_at(list, i, NULL));
		size_t k = 0;

		while (type != NULL && k < count && strcmp(types[k], type) != 0)
			k++;
		if (type == NULL || k < count)
			continue;
		types[count++] = type;
		catalog_export_xml_element(xml, name, NULL, NULL, type);
	}
}

static const struct {
	const char *key, *name;
	write_function write;
} rows[] = {
	{"title", "dc:title", lang},
	{"keyword", "dc:subject", lang},
	{"theme", "dc:subject", texts},
	{"description", "dc:description", lang},
	{"language", "dc:language", languages},
	{"distribution", "dc:format", formats},
	{"spatial", "dc:coverage", places},
	{"temporal", "dc:coverage", periods},
	{"relation", "dc:relation", texts},
	{"isReferencedBy", "dc:relation", texts},
	{"source", "dc:source", texts},
	{"license", "dc:rights", texts},
	{"rights", "dc:rights", lang},
};

/* An address that stays comes first: some take the first alone. */
static void write_identifiers(struct catalog_export_xml *xml,
			      const struct catalog_export_item *item)
{
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES], url[CATALOG_EXPORT_FACTS_DOI_BYTES + 20];
	const char *name = "dc:identifier";

	if (catalog_export_facts_doi(item, doi)) {
		(void)snprintf(url, sizeof url, "https://doi.org/%s", doi);
		catalog_export_xml_element(xml, name, NULL, NULL, url);
	}
	catalog_export_xml_element(xml, name, NULL, NULL,
				   item->page != NULL ? item->page
						      : catalog_export_facts_address(item));
	texts(xml, name, catalog_value_get(item->listing, "identifier"));
}

int catalog_export_dublin_write(const struct catalog_export_item *item,
				struct catalog_buffer *buffer)
{
	static const char *const access[] = {
		[CATALOG_EXPORT_FACTS_OPEN] = "info:eu-repo/semantics/openAccess",
		[CATALOG_EXPORT_FACTS_RESTRICTED] = "info:eu-repo/semantics/restrictedAccess",
		[CATALOG_EXPORT_FACTS_CLOSED] = "info:eu-repo/semantics/closedAccess",
	};
	const struct catalog_value *creators = catalog_value_get(item->listing, "creator");
	const char *date = catalog_export_facts_date(item);
	struct catalog_export_xml xml = {.buffer = buffer};
	struct catalog_value *copy;
	const struct catalog_value *data =
		catalog_attached_omit_sample(&xml.error, item->listing, &copy);

	catalog_export_xml_put(
		&xml, "<oai_dc:dc xmlns:oai_dc=\"http://www.openarchives.org/OAI/2.0/oai_dc/\" "
		      "xmlns:dc=\"http://purl.org/dc/elements/1.1/\" "
		      "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" "
		      "xsi:schemaLocation=\"http://www.openarchives.org/OAI/2.0/oai_dc/ "
		      "http://www.openarchives.org/OAI/2.0/oai_dc.xsd\">\n");
	write_identifiers(&xml, item);
	for (size_t i = 0; i < COUNT(rows); i++)
		rows[i].write(&xml, rows[i].name, catalog_value_get(data, rows[i].key));
	for (size_t i = 0; i < catalog_value_count(creators); i++)
		catalog_export_xml_element(
			&xml, "dc:creator", NULL, NULL,
			catalog_export_facts_name(catalog_value_at(creators, i, NULL)));
	if (catalog_value_count(creators) == 0)
		catalog_export_xml_element(&xml, "dc:creator", NULL, NULL,
					   catalog_export_facts_publisher(item));
	catalog_export_xml_element(&xml, "dc:publisher", NULL, NULL,
				   catalog_export_facts_publisher(item));
	catalog_export_xml_element(&xml, "dc:date", NULL, NULL, date[0] != '\0' ? date : NULL);
	catalog_export_xml_element(&xml, "dc:type", NULL, NULL, "dataset");
	catalog_export_xml_element(&xml, "dc:type", NULL, NULL,
				   "http://purl.org/coar/resource_type/c_ddb1");
	catalog_export_xml_element(&xml, "dc:rights", NULL, NULL,
				   access[catalog_export_facts_access(item)]);
	catalog_export_xml_put(&xml, "</oai_dc:dc>\n");
	catalog_value_free(copy);
	return xml.error;
}
