#include "catalog/export/label.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/format/build/build.h"

#define THEMES          "urn:fedcat:theme:"
#define WORDS_BYTES_MAX 200

/* Formats and rights statements stay blank, because the harvester would prefer an IRI to the text.
 */
static const char *const properties[] = {
	"adms:identifier",
	"adms:sample",
	"adms:status",
	"dcat:compressFormat",
	"dcat:mediaType",
	"dcat:packageFormat",
	"dcat:theme",
	"dcatap:applicableLegislation",
	"dcatap:availability",
	"dct:accrualPeriodicity",
	"dct:conformsTo",
	"dct:hasVersion",
	"dct:isReferencedBy",
	"dct:isVersionOf",
	"dct:language",
	"dct:license",
	"dct:provenance",
	"dct:relation",
	"dct:type",
	"foaf:page",
	"odrl:hasPolicy", /* ODRL requires a uid, which in RDF is the IRI */
	"odrl:inheritFrom",
	"spdx:algorithm",
};

/* Append the words of node as a path segment.  *ret_is_all tells whether node says nothing else. */
static int append_words(const struct catalog_value *node, struct catalog_buffer *iri,
			bool *ret_is_all)
{
	const struct catalog_value *notation = catalog_value_get(node, "skos:notation");
	char room[32];
	const char *text = catalog_reader_build_text(notation != NULL ? notation : node, room);
	size_t len = text != NULL ? strnlen(text, WORDS_BYTES_MAX) : 0;

	*ret_is_all = false;
	if (len == 0)
		return 0;
	len = catalog_utf8_start(text, len);
	*ret_is_all =
		text[len] == '\0' &&
		catalog_value_count(node) == (catalog_value_get(node, "@type") != NULL ? 2 : 1);
	return catalog_url_append(iri, text, len, "");
}

/* Append the IRI of a node below the base: "BASE#type-Survey", and "/2" for the second such node.
 */
static int append_fragment(struct catalog_export_label *label, const char *property,
			   const struct catalog_buffer *words, struct catalog_buffer *iri)
{
	const struct catalog_value *before;
	int64_t number;
	int r = catalog_buffer_print(iri, "%s%c%s-%.*s%c", label->base,
				     strchr(label->base, '#') != NULL ? '-' : '#',
				     strchr(property, ':') + 1, (int)words->len,
				     words->len > 0 ? (const char *)words->bytes : "", '\0');

	if (r != 0)
		return r;
	iri->len--; /* the NUL */
	before = catalog_value_get(label->uses, (const char *)iri->bytes);
	number = before != NULL ? catalog_value_int(before) + 1 : 1;
	r = catalog_value_set(label->uses, (const char *)iri->bytes, catalog_value_new_int(number));
	return r == 0 && number > 1 ? catalog_buffer_print(iri, "/%lld", (long long)number) : r;
}

int catalog_export_label_name(struct catalog_export_label *label, const char *property,
			      struct catalog_value *node)
{
	struct catalog_buffer words = {0}, iri = {0};
	bool is_all;
	int r;

	if (label->base == NULL || catalog_value_type(node) != CATALOG_VALUE_MAP ||
	    catalog_value_get(node, "@id") != NULL || catalog_value_get(node, "@value") != NULL ||
	    catalog_value_get(node, "@list") != NULL ||
	    catalog_value_get(node, "odrl:uid") != NULL ||
	    !catalog_one_of_texts(property, properties, COUNT(properties)))
		return 0;
	r = append_words(node, &words, &is_all);
	if (r == 0 && is_all && strcmp(property, "dcat:theme") == 0)
		r = catalog_buffer_print(&iri, THEMES "%.*s", (int)words.len,
					 (const char *)words.bytes);
	else if (r == 0)
		r = append_fragment(label, property, &words, &iri);
	if (r == 0)
		r = catalog_value_set(node, "@id",
				      catalog_value_new_string_n((const char *)iri.bytes, iri.len));
	catalog_buffer_close(&words);
	catalog_buffer_close(&iri);
	return r == 0 ? 0 : -ENOMEM;
}
