#include "catalog/format/build/types.h"

#include <assert.h>
#include <string.h>

#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"

static const struct {
	catalog_reader_build_field single, list;
} fields[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_SERVICE] = {catalog_reader_part_service, catalog_reader_part_services},
	[CATALOG_PROPERTY_AGENT] = {catalog_reader_part_agent, catalog_reader_part_agents},
	[CATALOG_PROPERTY_CONTACT] = {NULL, catalog_reader_part_contacts},
	[CATALOG_PROPERTY_PLACE] = {NULL, catalog_reader_part_places},
	[CATALOG_PROPERTY_PERIOD] = {NULL, catalog_reader_part_periods},
	[CATALOG_PROPERTY_CHECKSUM] = {catalog_reader_part_checksum, NULL},
	[CATALOG_PROPERTY_LINE] = {catalog_reader_field_line, catalog_reader_field_lines},
	[CATALOG_PROPERTY_TERM] = {catalog_reader_field_line, catalog_reader_field_lines},
	[CATALOG_PROPERTY_PHRASE] = {catalog_reader_field_phrase, NULL},
	[CATALOG_PROPERTY_MEDIA_TYPE] = {catalog_reader_field_line, NULL},
	[CATALOG_PROPERTY_THEME] = {NULL, catalog_reader_field_phrases},
	[CATALOG_PROPERTY_FREQUENCY] = {catalog_reader_field_phrase, NULL},
	[CATALOG_PROPERTY_LICENCE] = {catalog_reader_field_licence, NULL},
	[CATALOG_PROPERTY_ACCESS] = {catalog_reader_rights_access, NULL},
	[CATALOG_PROPERTY_TITLE] = {catalog_reader_field_title, NULL},
	[CATALOG_PROPERTY_DESCRIPTION] = {catalog_reader_field_text, NULL},
	[CATALOG_PROPERTY_TEXT] = {catalog_reader_field_text, NULL},
	[CATALOG_PROPERTY_RIGHTS] = {catalog_reader_rights_texts, NULL},
	[CATALOG_PROPERTY_KEYWORDS] = {catalog_reader_field_keywords, NULL},
	[CATALOG_PROPERTY_URL] = {catalog_reader_field_url, catalog_reader_field_urls},
	[CATALOG_PROPERTY_DATE] = {catalog_reader_field_date, NULL},
	[CATALOG_PROPERTY_LANGUAGE] = {NULL, catalog_reader_field_languages},
	[CATALOG_PROPERTY_BYTES] = {catalog_reader_field_bytes, NULL},
	[CATALOG_PROPERTY_POLICY] = {NULL, catalog_reader_field_maps},
};

catalog_reader_build_field catalog_reader_types_field(enum catalog_property_type class,
						      const struct catalog_property *property)
{
	catalog_reader_build_field field =
		property->is_list ? fields[property->type].list : fields[property->type].single;

	assert(field != NULL);
	if (property->type == CATALOG_PROPERTY_DATE && class == CATALOG_PROPERTY_DATASET &&
	    strcmp(property->name, "modified") == 0)
		return catalog_reader_field_modified;
	return field;
}
