#include "catalog/reader/json/datajson_put.h"

#include "catalog/format/datajson.h"

int catalog_reader_datajson_put(struct catalog_reader_sink *sink,
				const struct catalog_reader_place *place, const char *language,
				struct catalog_value *record)
{
	struct catalog_reader_build build;
	struct catalog_reader_own own;
	int r;

	catalog_reader_own_take(record, &own);
	catalog_reader_datajson_build(language, record, &own, &build);
	/* The first identifier is the name; the sink knows where it is. */
	r = catalog_reader_sink_put(sink, place, own.is_ours ? own.id : NULL, &build);
	catalog_reader_own_close(&own);
	return r;
}
