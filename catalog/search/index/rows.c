#include "catalog/search/index/rows.h"

#include "catalog/search/index/keys.h"

int catalog_index_rows_open(struct catalog_txn *txn, const struct catalog_index_segment *segment,
			    uint32_t window, struct catalog_index_rows *rows)
{
	uint32_t slots = catalog_index_segment_window_slots(segment->slots, window);
	const struct {
		uint8_t kind;
		struct catalog_index_column *column;
	} all[] = {
		{CATALOG_INDEX_COLUMNS_DOC, &rows->doc},
		{CATALOG_INDEX_COLUMNS_ENTRY, &rows->entry},
		{CATALOG_INDEX_COLUMNS_MODIFIED, &rows->modified},
		{CATALOG_INDEX_COLUMNS_ISSUED, &rows->issued},
		{CATALOG_INDEX_COLUMNS_TIME, &rows->time},
		{CATALOG_INDEX_COLUMNS_BBOX, &rows->bbox},
		{CATALOG_INDEX_COLUMNS_TITLE, &rows->title},
		{CATALOG_INDEX_COLUMNS_GROUP, &rows->group},
		{CATALOG_INDEX_COLUMNS_YEARS, &rows->years},
		{CATALOG_INDEX_COLUMNS_LANGUAGES, &rows->languages},
		{CATALOG_INDEX_COLUMNS_KEYS, &rows->keys},
		{CATALOG_INDEX_COLUMNS_TRIGRAMS, &rows->trigrams},
	};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof all / sizeof *all; i++)
		r = catalog_index_columns_get(txn, segment->id, window, all[i].kind, slots,
					      all[i].column);
	for (uint8_t i = 0; r == 0 && i < CATALOG_INDEX_FACET_COUNTED; i++)
		r = catalog_index_columns_get_facet(txn, segment->id, window,
						    (enum catalog_index_facet)i, slots,
						    &rows->facets[i]);
	return r;
}

int catalog_index_rows_copy(const struct catalog_index_rows *rows, uint32_t slot,
			    struct catalog_index_window *to)
{
	uint32_t nth = to->count++, ids[CATALOG_INDEX_FACET_VALUES_MAX];
	struct catalog_index_numbers *numbers = &to->numbers[nth];
	int r = 0;

	to->docs[nth] = catalog_index_columns_u32(&rows->doc, slot);
	catalog_index_columns_entry(&rows->entry, slot, &to->logs[nth], &to->indexes[nth]);
	numbers->modified = catalog_index_columns_u32(&rows->modified, slot);
	numbers->issued = rows->issued.none
				  ? CATALOG_INDEX_FACET_NO_DAY
				  : (int32_t)catalog_index_columns_u32(&rows->issued, slot);
	catalog_index_columns_time(&rows->time, slot, &numbers->start, &numbers->end);
	catalog_index_columns_bbox(&rows->bbox, slot, numbers->bbox);
	numbers->title = catalog_index_columns_u32(&rows->title, slot);
	numbers->years = catalog_index_columns_u32(&rows->years, slot);
	numbers->series = numbers->years != 0 ? catalog_index_columns_u32(&rows->group, slot) : 0;
	numbers->languages = catalog_index_columns_languages(&rows->languages, slot);
	memset(numbers->trigrams, 0xff, sizeof numbers->trigrams); /* excludes nothing */
	if (!rows->trigrams.none)
		memcpy(numbers->trigrams,
		       rows->trigrams.bytes.bytes + slot * sizeof numbers->trigrams,
		       sizeof numbers->trigrams);
	if (!rows->keys.none)
		(void)memccpy(numbers->slug,
			      catalog_index_keys_get(&rows->keys, slot, &numbers->keys), '\0',
			      sizeof numbers->slug - 1); /* the last byte stays NUL */
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED && r == 0; f++) {
		uint32_t n = catalog_index_columns_ids(&rows->facets[f], slot, ids);

		for (uint32_t i = 0; i < n && r == 0; i++)
			r = catalog_index_columns_add_value(to, nth, (enum catalog_index_facet)f,
							    ids[i]);
	}
	return r;
}
