#include "node/source/plan/survey.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/format/naming.h"
#include "catalog/model/stored.h"
#include "node/source/base.h"
#include "node/source/layout/layout.h"

/* The first records are sampled, and then every hundredth. */
#define SAMPLES_FIRST 200
#define SAMPLES_STEP  100

bool node_survey_may_be_table(const struct catalog_value *description)
{
	return catalog_one_of_words(catalog_value_get_text(description, "format"),
				    "csv workbook objects yaml html readme odcs");
}

int node_survey_mark_keys(struct node_survey *survey, const struct catalog_value *listing,
			  bool adds)
{
	const struct catalog_value *maps[] = {listing, catalog_value_get(listing, "extra")};
	const char *key;
	int r = 0;

	for (size_t i = 0; i < 2 && survey->unpublished != NULL; i++)
		for (size_t k = 0; k < catalog_value_count(maps[i]); k++) {
			(void)catalog_value_at(maps[i], k, &key); /* only for the key */
			if (adds)
				catalog_map_put(&r, survey->unpublished, key,
						catalog_value_new_bool(true));
			else
				catalog_value_free(catalog_value_take(survey->unpublished, key));
		}
	return r;
}

static int add_sample(struct node_survey *survey, const struct catalog_reader_record *record)
{
	char title[CATALOG_ID_BYTES_MAX + 1], id[NODE_SURVEY_OPAQUE_LEN + 1];
	struct node_base_source source;
	struct catalog_value *listing;
	int r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);

	if (r != 0)
		return r;
	catalog_reader_naming_title(listing, title);
	r = node_survey_mark_keys(survey, listing, true);
	if (survey->cells != NULL && catalog_value_get(listing, "extra") != NULL)
		catalog_map_put(&r, survey->cells, record->id,
				catalog_value_take(listing, "extra"));
	catalog_value_free(listing);
	catalog_map_put(&r, survey->samples, record->id, catalog_value_new_string(title));
	if (r != 0 || survey->salt == NULL || record->has_identifier ||
	    (r = node_base_source_init(survey->salt, NULL, &source)) != 0)
		return r;
	/* The record may have had this id before the store was lost. */
	(void)snprintf(id, sizeof id, "%016" PRIx64,
		       node_base_hash(&source, record->encoded.bytes, record->encoded.len));
	return catalog_value_set(survey->samples, id, catalog_value_new_string(title));
}

/* A node_reader_read_each. */
static int on_record(void *arg, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	struct node_survey *survey = arg;
	/* A copy of the member's listing does not show that the listing came from this input. */
	bool counts = record->hidden != CATALOG_READER_COPY && record->encoded.len > 0;
	int r = counts && survey->evidence != NULL
			? node_source_evidence_add(survey->evidence, record)
			: 0;

	if (r == 0 && counts && survey->samples != NULL && record->id != NULL &&
	    (survey->records++ < SAMPLES_FIRST || survey->records % SAMPLES_STEP == 0) &&
	    catalog_value_count(survey->samples) < survey->samples_max)
		r = add_sample(survey, record);
	return r != 0 ? r : survey->each(survey->each_arg, record, repairs);
}

int node_survey_run(struct node_survey *survey, const struct catalog_reader_options *options,
		    const struct catalog_value *layout, node_reader_read_each each, void *each_arg,
		    struct catalog_value **description)
{
	struct catalog_reader_options settled = *options;
	struct node_layout_options storage = {0};
	int r = layout != NULL ? node_layout_apply(layout, &storage, &settled) : 0;

	if (survey->keeps_maps) {
		settled.maps = options->maps;
		settled.map_count = options->map_count;
	}
	settled.described = node_source_description_add;
	settled.described_arg = &survey->facts;
	survey->each = each;
	survey->each_arg = each_arg;
	survey->records = 0;
	if (survey->evidence != NULL)
		node_source_evidence_clear(survey->evidence);
	if (r == 0)
		r = survey->read(survey->arg, survey->file, &settled, on_record, survey,
				 survey->error);
	node_layout_apply_close(&storage);
	catalog_value_free(*description);
	*description = node_source_description_take(&survey->facts);
	return r == -ENOMEM || *description == NULL
		       ? node_error_set(survey->error, -ENOMEM, "out of memory")
		       : r;
}
