#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/model/id.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/json/records.h"

static int each_record(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	struct catalog_reader_sink *sink = arg;
	struct catalog_value *listing = catalog_value_take(record, "listing");
	const char *id = catalog_value_text(catalog_value_get(record, "id"));
	const char *member = catalog_value_text(catalog_value_get(record, "member"));
	struct catalog_reader_place stated = *place;
	struct catalog_reader_build build;

	if (listing == NULL || id == NULL) {
		catalog_value_free(listing);
		return catalog_reader_sink_reject(sink, place,
						  "an object without \"id\" or \"listing\"",
						  "{\"id\": ..., \"listing\": {...}}");
	}
	/* As it is: it was checked and repaired when it was first read. */
	catalog_reader_build_init(&build, "und");
	catalog_value_free(build.listing);
	build.listing = listing;
	build.is_exact = true;
	if (member != NULL)
		(void)snprintf(build.member, sizeof build.member, "%s", member);
	stated.is_stated = true;
	return catalog_reader_sink_put(sink, &stated, id, &build);
}

int catalog_reader_native_read(struct catalog_reader_source *source,
			       const struct catalog_reader_options *options,
			       struct catalog_reader_sink *sink,
			       struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_records records = {each_record, NULL, sink};

	(void)options;
	return catalog_reader_records_read(source, sink, &records, ret_error);
}
