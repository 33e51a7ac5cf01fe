/* Reads the packages of a CKAN response or dump; catalog/format/ckan.h converts each. */
#include <errno.h>

#include "catalog/reader/core/format.h"
#include "catalog/format/ckan.h"
#include "catalog/reader/json/records.h"

struct reading {
	struct catalog_reader_sink *sink;
	const char *language;
};

static int put(const struct reading *reading, const struct catalog_reader_place *place,
	       struct catalog_value *package)
{
	struct catalog_reader_build build;
	struct catalog_reader_own own;
	int r;

	catalog_reader_own_take(package, &own);
	r = catalog_reader_ckan_build(reading->language, package, &own, &build);
	if (r == -ENOMEM)
		catalog_reader_build_close(&build);
	else
		r = catalog_reader_sink_put(reading->sink, place, own.is_ours ? own.id : NULL,
					    &build);
	catalog_reader_own_close(&own);
	return r;
}

static int each_record(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	const struct catalog_value *result = catalog_value_get(record, "result");
	struct catalog_value *package;
	int r;

	/* The answer to package_show wraps it. */
	if (catalog_value_type(result) != CATALOG_VALUE_MAP)
		result = record;
	package = catalog_reader_build_without_nothing(result);
	if (package == NULL)
		return -ENOMEM;
	r = put(arg, place, package);
	catalog_value_free(package);
	return r;
}

int catalog_reader_ckan_read(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_sink *sink,
			     struct catalog_reader_error *ret_error)
{
	struct reading reading = {sink, options->default_language};
	const struct catalog_reader_records records = {each_record, NULL, &reading};

	return catalog_reader_records_read(source, sink, &records, ret_error);
}
