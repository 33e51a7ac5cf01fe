/* The names are in the property table: those of data.json, common additions ("url" of a
 * distribution), and the model's own where data.json has none, so that an export keeps everything.
 */
#include "catalog/format/datajson.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/format/build/part.h"

static void distributions(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value);

static const catalog_reader_build_field fields[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_DISTRIBUTION] = distributions,
};

static const struct catalog_reader_build_row distribution_rows[] = {
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};
static const struct catalog_reader_build_schema distribution_schema = {
	CATALOG_PROPERTY_DISTRIBUTION, CATALOG_PROPERTY_DCAT_US, fields, distribution_rows,
	COUNT(distribution_rows),
};

static void distributions(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value)
{
	catalog_reader_part_each_class(build, target, value, &distribution_schema);
}

static const struct catalog_reader_build_row dataset_rows[] = {
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
	{"original", "original", catalog_reader_field_originals},
};
static const struct catalog_reader_build_schema dataset_schema = {
	CATALOG_PROPERTY_DATASET, CATALOG_PROPERTY_DCAT_US, fields, dataset_rows,
	COUNT(dataset_rows),
};

void catalog_reader_datajson_build(const char *language, bool is_whole,
				   struct catalog_value *record,
				   const struct catalog_reader_own *own,
				   struct catalog_reader_build *build)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	is_whole &= !own->is_ours;
	if (!is_whole &&
	    catalog_reader_build_language(catalog_value_get(record, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, own->language[0] != '\0' ? own->language : language);
	build->is_whole = is_whole;
	build->is_foreign = !own->is_ours;
	if (!own->is_ours) /* what was published was meant to be */
		build->hidden = catalog_reader_hidden_of(record);
	catalog_reader_build_class(build, &dataset_schema, record, build->listing, "");
	catalog_reader_own_apply(own, build);
}
