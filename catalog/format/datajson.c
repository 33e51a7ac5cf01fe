/* The names of data.json, those that its users have added in numbers ("url" of a distribution), and
 * where it has none, the model's own, so that our export keeps everything.
 */
#include "catalog/format/datajson.h"

#include <errno.h>
#include <string.h>

#include "catalog/vocabulary/reader_language.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const struct catalog_reader_build_row distribution_rows[] = {
	{"@type", "extra", catalog_reader_field_type},
	{"language", "language", catalog_reader_field_languages},
	{"id", "id", catalog_reader_field_line},
	{"@id", "id", catalog_reader_field_line},
	{"identifier", "id", catalog_reader_field_line},
	{"title", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"accessURL", "accessURL", catalog_reader_field_url},
	{"downloadURL", "downloadURL", catalog_reader_field_url},
	{"url", "accessURL", catalog_reader_field_url},
	{"mediaType", "mediaType", catalog_reader_field_line},
	{"format", "format", catalog_reader_field_line},
	{"byteSize", "byteSize", catalog_reader_field_bytes},
	{"checksum", "checksum", catalog_reader_part_checksum},
	{"license", "license", catalog_reader_field_licence},
	{"rights", "rights", catalog_reader_rights_texts},
	{"issued", "issued", catalog_reader_field_date},
	{"modified", "modified", catalog_reader_field_date},
	{"conformsTo", "conformsTo", catalog_reader_field_lines},
	{"availability", "availability", catalog_reader_field_line},
	{"policy", "policy", catalog_reader_field_maps},
	{"service", "service", catalog_reader_part_service},
	{"extra", "extra", catalog_reader_field_extra},
};

static void distributions(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value)
{
	catalog_reader_part_each(build, target, value, distribution_rows, COUNT(distribution_rows));
}

static const struct catalog_reader_build_row dataset_rows[] = {
	{"@type", "extra", catalog_reader_field_type},
	{"language", "language", catalog_reader_field_languages},
	{"identifier", "identifier", catalog_reader_field_lines},
	{"title", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"keyword", "keyword", catalog_reader_field_keywords},
	{"theme", "theme", catalog_reader_field_phrases},
	{"landingPage", "landingPage", catalog_reader_field_url},
	{"references", "page", catalog_reader_field_urls},
	{"page", "page", catalog_reader_field_urls},
	{"license", "license", catalog_reader_field_licence},
	{"accessLevel", "accessRights", catalog_reader_rights_access},
	{"accessRights", "accessRights", catalog_reader_rights_access},
	{"rights", "rights", catalog_reader_rights_texts},
	{"policy", "policy", catalog_reader_field_maps},
	{"contactPoint", "contact", catalog_reader_part_contacts},
	{"contact", "contact", catalog_reader_part_contacts},
	{"creator", "creator", catalog_reader_part_agents},
	{"publisher", "publisher", catalog_reader_part_agent},
	{"issued", "issued", catalog_reader_field_date},
	{"accrualPeriodicity", "frequency", catalog_reader_field_phrase},
	{"modified", "modified", catalog_reader_field_modified},
	{"spatial", "spatial", catalog_reader_part_places},
	{"temporal", "temporal", catalog_reader_part_periods},
	{"provenance", "provenance", catalog_reader_field_text},
	{"version", "version", catalog_reader_field_phrase},
	{"versionNotes", "versionNotes", catalog_reader_field_text},
	{"type", "type", catalog_reader_field_line},
	{"conformsTo", "conformsTo", catalog_reader_field_lines},
	{"source", "source", catalog_reader_field_lines},
	{"relation", "relation", catalog_reader_field_lines},
	{"isVersionOf", "isVersionOf", catalog_reader_field_lines},
	{"hasVersion", "hasVersion", catalog_reader_field_lines},
	{"isReferencedBy", "isReferencedBy", catalog_reader_field_lines},
	{"distribution", "distribution", distributions},
	{"service", "service", catalog_reader_part_services},
	{"extra", "extra", catalog_reader_field_extra},
	{"original", "original", catalog_reader_field_originals},
};

void catalog_reader_datajson_build(const char *language, struct catalog_value *record,
				   const struct catalog_reader_own *own,
				   struct catalog_reader_build *build)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(catalog_value_get(record, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, own->language[0] != '\0' ? own->language : language);
	if (!own->is_ours) /* what was published was meant to be */
		build->hidden = catalog_reader_hidden_of(record);
	catalog_reader_build_object(build, dataset_rows, COUNT(dataset_rows), record,
				    build->listing, "");
	catalog_reader_own_apply(own, build);
}
