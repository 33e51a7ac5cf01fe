#include "catalog/export/term.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/export/facts.h"
#include "catalog/vocabulary/storage.h"

#define XSD         "xsd:"
#define MEDIA_TYPES "http://www.iana.org/assignments/media-types/"
/* The type under which CKAN's and udata's harvesters look for GeoJSON, with this scheme. */
#define GEOJSON_IMT "https://www.iana.org/assignments/media-types/application/vnd.geo+json"
#define ALGORITHMS  "http://spdx.org/rdf/terms#checksumAlgorithm_"
#define WKT         "geosparql:wktLiteral"
#define GEOJSON     "geosparql:geoJSONLiteral"

struct catalog_value *catalog_export_term_reference(struct catalog_export_make *maker,
						    const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	return catalog_export_make_is_iri(text)
		       ? catalog_export_make_pair(maker, "@id", text, NULL, NULL)
		       : NULL;
}

struct catalog_value *catalog_export_term_address(struct catalog_export_make *maker,
						  const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_storage storage;

	return text != NULL && catalog_storage_read(text, &storage) == 0
		       ? catalog_export_make_pair(maker, "@id", storage.url, NULL, NULL)
		       : catalog_export_term_reference(maker, value);
}

/* A URL as what it names, words as words. */
struct catalog_value *catalog_export_term_words(struct catalog_export_make *maker,
						const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text == NULL)
		return NULL;
	return (strstr(text, "://") != NULL || strncmp(text, "urn:", 4) == 0) &&
			       catalog_export_make_is_iri(text)
		       ? catalog_export_term_reference(maker, value)
		       : catalog_export_make_literal(maker, value);
}

static struct catalog_value *tagged(struct catalog_export_make *maker, const char *tag,
				    const struct catalog_value *text)
{
	if (strcmp(tag, "und") == 0)
		return catalog_export_make_literal(maker, text);
	return catalog_value_text(text) == NULL
		       ? NULL
		       : catalog_export_make_pair(maker, "@value", catalog_value_text(text),
						  "@language", tag);
}

/* {tag: text} or {tag: [text]}. */
struct catalog_value *catalog_export_term_lang(struct catalog_export_make *maker,
					       const struct catalog_value *map)
{
	struct catalog_value *all = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t i = 0; all != NULL && i < catalog_value_count(map); i++) {
		const char *tag;
		const struct catalog_value *value = catalog_value_at(map, i, &tag);
		bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
		size_t count = is_list ? catalog_value_count(value) : 1;

		for (size_t k = 0; k < count; k++) {
			struct catalog_value *one = tagged(
				maker, tag, is_list ? catalog_value_at(value, k, NULL) : value);

			if (one != NULL)
				catalog_map_push(&maker->error, all, one);
		}
	}
	return all;
}

struct catalog_value *catalog_export_term_date(struct catalog_export_make *maker,
					       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value), *type;
	size_t len = text != NULL ? strlen(text) : 0;

	if (text == NULL)
		return NULL;
	if (len > 10 && text[16] != ':')
		return catalog_export_make_literal(maker, value); /* XML Schema wants seconds */
	type = len > 10    ? XSD "dateTime"
	       : len == 10 ? XSD "date"
	       : len == 7  ? XSD "gYearMonth"
			   : XSD "gYear";
	return catalog_export_make_pair(maker, "@value", text, "@type", type);
}

struct catalog_value *catalog_export_term_bytes(struct catalog_export_make *maker,
						const struct catalog_value *value)
{
	char text[32];

	if (catalog_value_type(value) != CATALOG_VALUE_INT)
		return NULL;
	snprintf(text, sizeof text, "%lld", (long long)catalog_value_int(value));
	return catalog_export_make_pair(maker, "@value", text, "@type", XSD "nonNegativeInteger");
}

struct catalog_value *catalog_export_term_decimal(struct catalog_export_make *maker,
						  const struct catalog_value *value)
{
	return catalog_export_make_pair(maker, "@value", catalog_value_text(value), "@type",
					XSD "decimal");
}

struct catalog_value *catalog_export_term_duration(struct catalog_export_make *maker,
						   const struct catalog_value *value)
{
	return catalog_export_make_pair(maker, "@value", catalog_value_text(value), "@type",
					XSD "duration");
}

/* IANA's IRI, where the text is a media type. */
struct catalog_value *catalog_export_term_media_type(struct catalog_export_make *maker,
						     const struct catalog_value *value)
{
	const char *text = catalog_value_text(value), *slash;
	char iri[200];

	if (text == NULL)
		return NULL;
	slash = strchr(text, '/');
	if (slash == NULL || slash == text || slash[1] == '\0' || strlen(text) > 120 ||
	    text[strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+.-"
			      "_/")] != '\0')
		return catalog_export_term_words(maker, value);
	snprintf(iri, sizeof iri, MEDIA_TYPES "%s", text);
	return catalog_export_make_pair(maker, "@id", iri, NULL, NULL);
}

struct catalog_value *catalog_export_term_algorithm(struct catalog_export_make *maker,
						    const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char iri[200];

	if (text == NULL || strlen(text) > 60 ||
	    text[strspn(text,
			"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-")] !=
		    '\0')
		return catalog_export_term_words(maker, value);
	snprintf(iri, sizeof iri, ALGORITHMS "%s", text);
	return catalog_export_make_pair(maker, "@id", iri, NULL, NULL);
}

struct catalog_value *catalog_export_term_mailbox(struct catalog_export_make *maker,
						  const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char iri[400];

	if (text == NULL || strlen(text) > 350)
		return NULL;
	snprintf(iri, sizeof iri, "mailto:%s", text);
	return catalog_export_make_is_iri(iri)
		       ? catalog_export_make_pair(maker, "@id", iri, NULL, NULL)
		       : catalog_export_make_literal(maker, value);
}

struct catalog_value *catalog_export_term_box(struct catalog_export_make *maker,
					      const struct catalog_value *value)
{
	char polygon[CATALOG_EXPORT_FACTS_BOX_BYTES];

	return catalog_export_facts_box(value, polygon)
		       ? catalog_export_make_pair(maker, "@value", polygon, "@type", GEOJSON_IMT)
		       : NULL;
}

struct catalog_value *catalog_export_term_geometry(struct catalog_export_make *maker,
						   const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	bool is_json = text != NULL && text[0] == '{';
	struct catalog_value *node;

	if (text == NULL)
		return NULL;
	node = catalog_map_check(&maker->error, catalog_value_new_map());
	if (node != NULL)
		catalog_map_put(&maker->error, node,
				is_json ? "geosparql:asGeoJSON" : "geosparql:asWKT",
				catalog_export_make_pair(maker, "@value", text, "@type",
							 is_json ? GEOJSON : WKT));
	return node;
}

/* What the source called the dataset; dct:identifier is its name here. */
static struct catalog_value *notation(struct catalog_export_make *maker,
				      const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char url[CATALOG_EXPORT_FACTS_LINK_BYTES];
	bool is_address;

	if (text == NULL)
		return NULL;
	is_address = (strstr(text, "://") != NULL || strncmp(text, "urn:", 4) == 0) &&
		     catalog_export_make_is_iri(text);
	/* An IRI may have only one notation, however listings spell the DOI. */
	if (!is_address && catalog_export_facts_doi_url(text, url))
		return catalog_export_make_pair(maker, "skos:notation", url, "@id", url);
	is_address = is_address && strcmp(text, maker->item->uri) != 0;
	return catalog_export_make_pair(maker, "skos:notation", text, is_address ? "@id" : NULL,
					text);
}

struct catalog_value *catalog_export_term_notations(struct catalog_export_make *maker,
						    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, notation);
}
