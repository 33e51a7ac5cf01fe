#include "catalog/export/label.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/format/build/build.h"
#include "catalog/model/name.h"

#define THEMES          "urn:fedcat:theme:"
#define WORDS_BYTES_MAX 200

/* Formats and rights statements stay blank, because the harvester would prefer an IRI to the text.
 */
static const char *const properties[] = {
	"adms:identifier",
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
	"spdx:algorithm",
};

/* Append the words of node as a path segment.  *ret_is_all tells whether node says nothing else. */
static int append_words(const struct catalog_value *node, struct catalog_buffer *iri,
			bool *ret_is_all)
{
	const struct catalog_value *notation = catalog_value_get(node, "skos:notation");
	char room[32], words[WORDS_BYTES_MAX + 1], segment[3 * WORDS_BYTES_MAX + 1];
	const char *text = catalog_reader_build_text(notation != NULL ? notation : node, room);
	size_t len = text != NULL ? strnlen(text, WORDS_BYTES_MAX) : 0;

	*ret_is_all = false;
	if (text == NULL)
		return 0;
	while (len > 0 && ((unsigned char)text[len] & 0xc0) == 0x80)
		len--;
	*ret_is_all =
		text[len] == '\0' &&
		catalog_value_count(node) == (catalog_value_get(node, "@type") != NULL ? 2 : 1);
	(void)snprintf(words, sizeof words, "%.*s", (int)len, text); /* it fits */
	return catalog_buffer_append(iri, segment, catalog_url_segment(words, segment));
}

/* Append a digest of node, so that different nodes with the same words stay apart. */
static int append_digest(const struct catalog_value *node, struct catalog_buffer *iri)
{
	struct catalog_buffer json = {0};
	struct catalog_name_uuid uuid;
	char text[CATALOG_NAME_UUID_BYTES];
	int r = catalog_json_write(node, CATALOG_JSON_COMPACT, &json);

	if (r == 0)
		r = catalog_buffer_append(&json, "", 1);
	if (r == 0) {
		catalog_name_uuid_of((const char *)json.bytes, &uuid);
		catalog_name_uuid_write(&uuid, text);
		r = catalog_buffer_print(iri, "-%.8s", text);
	}
	catalog_buffer_close(&json);
	return r;
}

int catalog_export_label_name(const char *base, const char *property, struct catalog_value *node)
{
	struct catalog_buffer name = {0}, iri = {0};
	bool is_all;
	int r;

	if (base == NULL || catalog_value_type(node) != CATALOG_VALUE_MAP ||
	    catalog_value_get(node, "@id") != NULL || catalog_value_get(node, "@value") != NULL ||
	    catalog_value_get(node, "@list") != NULL ||
	    !catalog_one_of_texts(property, properties, COUNT(properties)))
		return 0;
	r = append_words(node, &name, &is_all);
	if (r == 0 && !is_all)
		r = append_digest(node, &name);
	if (r == 0 && is_all && strcmp(property, "dcat:theme") == 0)
		r = catalog_buffer_print(&iri, THEMES);
	else if (r == 0)
		r = catalog_buffer_print(&iri, "%.*s#%s-", (int)strcspn(base, "#"), base,
					 strchr(property, ':') + 1);
	if (r == 0)
		r = catalog_buffer_append(&iri, name.bytes, name.len);
	if (r == 0)
		r = catalog_value_set(node, "@id",
				      catalog_value_new_string_n((const char *)iri.bytes, iri.len));
	catalog_buffer_close(&name);
	catalog_buffer_close(&iri);
	return r == 0 ? 0 : -ENOMEM;
}
