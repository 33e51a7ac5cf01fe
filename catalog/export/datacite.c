#include "catalog/export/datacite.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/export/facts.h"
#include "catalog/export/person.h"
#include "catalog/export/xml.h"
#include "catalog/vocabulary/attached.h"

#define KERNEL "http://datacite.org/schema/kernel-4"

#define DIGITS "[0-9][0-9][0-9]"
#define BASE32 "[0-9a-z][0-9a-z][0-9a-z]"
#define ORCID  DIGITS "[0-9]-" DIGITS "[0-9]-" DIGITS "[0-9]-" DIGITS "[0-9X]"

/* A registry of people or organisations.  The pattern of an id is that of fnmatch(3). */
static const struct registry {
	const char *scheme, *host, *pattern;
	bool needs_host; /* an id alone could be anything else */
} registries[] = {
	{"ORCID", "orcid.org/", ORCID, false},
	{"ROR", "ror.org/", "0" BASE32 BASE32 "[0-9][0-9]", true},
};

struct registered {
	const struct registry *registry; /* NULL: the agent has no such id */
	char url[64];
};

static void put(struct catalog_export_xml *xml, const char *markup)
{
	catalog_export_xml_put(xml, markup);
}

/* <group><name xml:lang="en">text</name>...</group>, or nothing if there is no text. */
static void put_lang(struct catalog_export_xml *xml, const char *open, const char *name,
		     const struct catalog_value *map, const char *close)
{
	const char *tag;

	if (catalog_value_count(map) == 0)
		return;
	put(xml, open);
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const struct catalog_value *value = catalog_value_at(map, i, &tag);
		bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;

		for (size_t k = 0; k < (is_list ? catalog_value_count(value) : 1); k++)
			catalog_export_xml_element(
				xml, name, "xml:lang", strcmp(tag, "und") == 0 ? NULL : tag,
				catalog_value_text(is_list ? catalog_value_at(value, k, NULL)
							   : value));
	}
	put(xml, close);
}

static void put_identifier(struct catalog_export_xml *xml, const struct catalog_export_item *item)
{
	const struct catalog_value *others = catalog_value_get(item->listing, "identifier");
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES];
	bool has_doi = catalog_export_facts_doi(item, doi);
	const char *address = catalog_export_facts_address(item);
	const char *type = strncmp(address, "urn:", 4) == 0 ? "URN" : "URL";

	catalog_export_xml_element(xml, "identifier", "identifierType", has_doi ? "DOI" : type,
				   has_doi ? doi : address);
	put(xml, "<alternateIdentifiers>\n");
	catalog_export_xml_element(xml, "alternateIdentifier", "alternateIdentifierType", "URN",
				   item->urn);
	for (size_t i = 0; i < catalog_value_count(others); i++)
		catalog_export_xml_element(xml, "alternateIdentifier", "alternateIdentifierType",
					   "local",
					   catalog_value_text(catalog_value_at(others, i, NULL)));
	put(xml, "</alternateIdentifiers>\n");
}

/* Find an agent's ORCID or ROR id.  Its URL needs no escaping. */
static struct registered find_registered(const struct catalog_value *agent)
{
	const char *texts[] = {catalog_value_get_text(agent, "id"),
			       catalog_value_get_text(agent, "url")};
	struct registered found = {0};

	for (size_t i = 0; i < COUNT(texts); i++)
		for (size_t k = 0; k < COUNT(registries); k++) {
			const struct registry *registry = &registries[k];
			const char *host = strstr(texts[i], registry->host);
			bool has_host = host != NULL &&
					(host == texts[i] || host[-1] == '/' || host[-1] == '.');
			const char *id = has_host ? host + strlen(registry->host) : texts[i];

			if ((!has_host && registry->needs_host) ||
			    fnmatch(registry->pattern, id, 0) != 0)
				continue;
			found.registry = registry;
			(void)snprintf(found.url, sizeof found.url, "https://%s%s", registry->host,
				       id); /* it fits */
			return found;
		}
	return found;
}

static void put_publisher(struct catalog_export_xml *xml, const struct catalog_export_item *item)
{
	struct registered id = find_registered(catalog_value_get(item->listing, "publisher"));

	put(xml, "<publisher");
	if (id.registry != NULL && xml->error == 0)
		xml->error = catalog_buffer_print(
			xml->buffer,
			" publisherIdentifier=\"%s\" publisherIdentifierScheme=\"%s\" "
			"schemeURI=\"https://%s\"",
			id.url, id.registry->scheme, id.registry->host);
	put(xml, ">");
	if (xml->error == 0)
		xml->error =
			catalog_export_xml_text(catalog_export_facts_publisher(item), xml->buffer);
	put(xml, "</publisher>\n");
}

/* The name type is omitted if the source does not give it. */
static void put_creator(struct catalog_export_xml *xml, const struct catalog_value *agent,
			const char *name, struct registered id)
{
	struct catalog_export_person person;
	bool is_person = catalog_export_person_read(agent, &person);
	const char *type = person.is_organisation || agent == NULL ? "Organizational" : NULL;

	if (name == NULL)
		return;
	put(xml, "<creator>");
	catalog_export_xml_element(xml, "creatorName", "nameType", is_person ? "Personal" : type,
				   person.inverted[0] != '\0' ? person.inverted : name);
	if (person.given[0] != '\0') {
		catalog_export_xml_element(xml, "givenName", NULL, NULL, person.given);
		catalog_export_xml_element(xml, "familyName", NULL, NULL, person.family);
	}
	if (id.registry != NULL && xml->error == 0)
		xml->error = catalog_buffer_print(xml->buffer,
						  "<nameIdentifier nameIdentifierScheme=\"%s\" "
						  "schemeURI=\"https://%s\">%s</nameIdentifier>\n",
						  id.registry->scheme, id.registry->host, id.url);
	put(xml, "</creator>\n");
}

static void put_creators(struct catalog_export_xml *xml, const struct catalog_export_item *item)
{
	const struct catalog_value *creators = catalog_value_get(item->listing, "creator");
	const struct catalog_value *publisher = catalog_value_get(item->listing, "publisher");

	put(xml, "<creators>\n");
	for (size_t i = 0; i < catalog_value_count(creators); i++) {
		const struct catalog_value *one = catalog_value_at(creators, i, NULL);

		put_creator(xml, one, catalog_export_facts_name(one), find_registered(one));
	}
	if (catalog_value_count(creators) == 0)
		put_creator(xml, catalog_export_facts_is_person(publisher) ? publisher : NULL,
			    catalog_export_facts_publisher(item), find_registered(publisher));
	put(xml, "</creators>\n");
}

static void put_dates(struct catalog_export_xml *xml, const struct catalog_export_item *item)
{
	const char *issued = catalog_value_text(catalog_value_get(item->listing, "issued"));
	char year[5];

	(void)snprintf(year, sizeof year, "%.4s", catalog_export_facts_some_date(item));
	catalog_export_xml_element(xml, "publicationYear", NULL, NULL, year);
	put(xml, "<dates>\n");
	if (issued == NULL) { /* OpenAIRE wants one: it says whence the year is */
		bool is_said = catalog_export_facts_date(item)[0] != '\0';

		put(xml, "<date dateType=\"Issued\" dateInformation=\"");
		put(xml, is_said ? "year of the last change; the publisher gives no issue date"
				 : "year of this entry; the publisher gives no date");
		put(xml, "\">");
		put(xml, year); /* digits */
		put(xml, "</date>\n");
	}
	catalog_export_xml_element(xml, "date", "dateType", "Issued", issued);
	catalog_export_xml_element(
		xml, "date", "dateType", "Updated",
		catalog_value_text(catalog_value_get(item->listing, "modified")));
	put(xml, "</dates>\n");
}

static void put_files(struct catalog_export_xml *xml, const struct catalog_value *list)
{
	if (catalog_value_count(list) == 0)
		return;
	put(xml, "<formats>\n");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		catalog_export_xml_element(
			xml, "format", NULL, NULL,
			catalog_export_facts_media_type(catalog_value_at(list, i, NULL)));
	put(xml, "</formats>\n");
}

static void put_rights(struct catalog_export_xml *xml, const struct catalog_export_item *item)
{
	static const struct {
		const char *uri, *name;
	} access[] = {
		[CATALOG_EXPORT_FACTS_OPEN] = {"http://purl.org/coar/access_right/c_abf2",
					       "open access"},
		[CATALOG_EXPORT_FACTS_RESTRICTED] = {"http://purl.org/coar/access_right/c_16ec",
						     "restricted access"},
		[CATALOG_EXPORT_FACTS_CLOSED] = {"http://purl.org/coar/access_right/c_14cb",
						 "metadata only access"},
	};
	enum catalog_export_facts_access may = catalog_export_facts_access(item);
	const char *licence = catalog_value_text(catalog_value_get(item->listing, "license"));
	char url[CATALOG_EXPORT_FACTS_LICENCE_BYTES];
	bool has_url = catalog_export_facts_licence(licence, url);

	put(xml, "<rightsList>\n");
	catalog_export_xml_element(xml, "rights", "rightsURI", access[may].uri, access[may].name);
	catalog_export_xml_element(xml, "rights", "rightsURI", has_url ? url : NULL, licence);
	put(xml, "</rightsList>\n");
}

static void put_box(struct catalog_export_xml *xml, const struct catalog_export_box *box)
{
	static const char *const sides[] = {"westBoundLongitude", "southBoundLatitude",
					    "eastBoundLongitude", "northBoundLatitude"};
	const double edges[] = {box->west, box->south, box->east, box->north};
	char degrees[40];

	put(xml, "<geoLocationBox>\n");
	for (size_t i = 0; i < 4; i++) {
		(void)snprintf(degrees, sizeof degrees, "%.10g", edges[i]);
		catalog_export_xml_element(xml, sides[i], NULL, NULL, degrees);
	}
	put(xml, "</geoLocationBox>\n");
}

static void put_places(struct catalog_export_xml *xml, const struct catalog_value *list)
{
	if (catalog_value_count(list) == 0)
		return;
	put(xml, "<geoLocations>\n");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *place = catalog_value_at(list, i, NULL);
		struct catalog_export_box boxes[2];
		size_t count = catalog_export_box_split(catalog_value_get(place, "bbox"), boxes);

		put(xml, "<geoLocation>\n");
		catalog_export_xml_element(xml, "geoLocationPlace", NULL, NULL,
					   catalog_export_facts_place(place));
		for (size_t k = 0; k < count; k++) {
			put(xml, k > 0 ? "</geoLocation>\n<geoLocation>\n" : "");
			put_box(xml, &boxes[k]);
		}
		put(xml, "</geoLocation>\n");
	}
	put(xml, "</geoLocations>\n");
}

int catalog_export_datacite_write(const struct catalog_export_item *item,
				  struct catalog_buffer *buffer)
{
	const struct catalog_value *listing = item->listing;
	const struct catalog_value *languages = catalog_value_get(listing, "language");
	struct catalog_export_xml xml = {.buffer = buffer};
	struct catalog_value *copy;
	const struct catalog_value *data =
		catalog_attached_omit_sample(&xml.error, item->listing, &copy);

	put(&xml,
	    "<resource xmlns=\"" KERNEL "\" "
	    "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:schemaLocation=\"" KERNEL
	    " http://schema.datacite.org/meta/kernel-4/metadata.xsd\">\n");
	put_identifier(&xml, item);
	put_creators(&xml, item);
	put_lang(&xml, "<titles>\n", "title", catalog_value_get(listing, "title"), "</titles>\n");
	put_publisher(&xml, item);
	put_dates(&xml, item);
	catalog_export_xml_element(&xml, "resourceType", "resourceTypeGeneral", "Dataset",
				   "Dataset");
	put_lang(&xml, "<subjects>\n", "subject", catalog_value_get(listing, "keyword"),
		 "</subjects>\n");
	catalog_export_xml_element(&xml, "language", NULL, NULL,
				   catalog_value_text(catalog_value_first(languages)));
	put_files(&xml, catalog_value_get(data, "distribution"));
	catalog_export_xml_element(&xml, "version", NULL, NULL,
				   catalog_value_text(catalog_value_get(listing, "version")));
	put_rights(&xml, item);
	put(&xml, "<descriptions>\n");
	catalog_export_xml_element(&xml, "description", "descriptionType", "Abstract",
				   catalog_export_facts_description(item));
	put(&xml, "</descriptions>\n");
	put_places(&xml, catalog_value_get(listing, "spatial"));
	put(&xml, "</resource>\n");
	catalog_value_free(copy);
	return xml.error;
}
