#include "catalog/export/datajson.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/export/dcat.h"
#include "catalog/export/dcat_us_1.h"
#include "catalog/export/dcat_us_3.h"
#include "catalog/base/json.h"
#include "catalog/model/listing.h"
#include "catalog/format/datajson.h"
#include "catalog/vocabulary/attached.h"

#define POD     "https://project-open-data.cio.gov/v1.1/schema"
#define DCAT_US "https://raw.githubusercontent.com/DOI-DO/dcat-us/main/context/dcat-us-3.0.jsonld"

/* The catalogue's members as JSON, open where the datasets go. */
int catalog_export_datajson_begin(enum catalog_export_datajson_version version,
				  const struct catalog_export_catalogue *catalogue,
				  struct catalog_buffer *buffer)
{
	bool is_first = version == CATALOG_EXPORT_DATAJSON_1_1;
	struct catalog_export_make maker = {0};
	struct catalog_value *map = catalog_export_make_pair(
		&maker, "@context", is_first ? POD "/catalog.jsonld" : DCAT_US, "@type",
		is_first ? "dcat:Catalog" : "Catalog");
	int r;

	if (map == NULL)
		return -ENOMEM;
	catalog_map_put(&maker.error, map, "title", catalog_value_new_string(catalogue->title));
	if (is_first) {
		catalog_map_put(&maker.error, map, "conformsTo", catalog_value_new_string(POD));
		catalog_map_put(&maker.error, map, "describedBy",
				catalog_value_new_string(POD "/catalog.json"));
	} else {
		catalog_map_put(&maker.error, map, "@id", catalog_value_new_string(catalogue->uri));
		catalog_map_put(&maker.error, map, "publisher",
				catalog_export_make_pair(&maker, "@type", "Organization", "name",
							 catalogue->title));
	}
	r = maker.error;
	if (r == 0)
		r = catalog_json_write(map, CATALOG_JSON_COMPACT, buffer);
	catalog_value_free(map);
	if (r < 0)
		return r;
	buffer->len--; /* the "}" */
	return catalog_buffer_print(buffer, ",\n\"dataset\":[\n");
}

static int read_back(const struct catalog_value *record, struct catalog_value **ret_listing)
{
	struct catalog_value *copy = catalog_value_clone(record);
	struct catalog_reader_build build = {0};
	struct catalog_reader_own own;
	int r;

	if (copy == NULL)
		return -ENOMEM;
	catalog_reader_own_take(copy, &own);
	catalog_reader_datajson_build("und", false, copy, &own, &build);
	r = build.error;
	if (r == 0)
		r = catalog_reader_own_settle(&build);
	if (r == 0) {
		*ret_listing = build.listing;
		build.listing = NULL;
	}
	catalog_reader_build_close(&build);
	catalog_reader_own_close(&own);
	catalog_value_free(copy);
	return r;
}

int catalog_export_datajson_make(enum catalog_export_datajson_version version,
				 const struct catalog_export_catalogue *catalogue,
				 const struct catalog_export_item *item,
				 struct catalog_value **ret_record)
{
	struct catalog_export_item data = *item;
	struct catalog_export_make maker = {.item = &data, .tag = "und"};
	struct catalog_value *record, *copy, *read = NULL, *patch = NULL;
	int r;

	(void)catalog_listing_text(catalog_value_get(item->listing, "title"), NULL, &maker.tag);
	data.listing = catalog_attached_omit_sample(&maker.error, item->listing, &copy);
	record = version == CATALOG_EXPORT_DATAJSON_1_1
			 ? catalog_export_dcat_us_1_make(&maker, catalogue)
			 : catalog_export_dcat_us_3_make(&maker, catalogue);
	catalog_value_free(copy);
	if (record == NULL)
		return -ENOMEM;
	catalog_map_put(&maker.error, record, "fedcat:id", catalog_value_new_string(item->id));
	catalog_map_put(&maker.error, record, "fedcat:member",
			catalog_value_new_string(item->member));
	if (item->receipt != NULL && item->log != NULL) {
		catalog_map_put(&maker.error, record, "fedcat:receipt",
				catalog_value_new_string(item->receipt));
		catalog_map_put(&maker.error, record, "fedcat:log",
				catalog_value_new_string(item->log));
	}
	catalog_map_put(&maker.error, record, "fedcat:language",
			catalog_value_new_string(maker.tag));
	r = maker.error;
	if (r == 0)
		r = read_back(record, &read);
	if (r == 0)
		r = catalog_export_dcat_patch(read, item->listing, &patch);
	if (r == 0 && patch != NULL)
		r = catalog_value_set(record, "fedcat:exact", patch);
	catalog_value_free(read);
	if (r < 0) {
		catalog_value_free(record);
		return r;
	}
	*ret_record = record;
	return 0;
}
