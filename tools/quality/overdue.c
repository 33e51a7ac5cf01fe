#include "tools/quality/overdue.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "catalog/search/index/facet.h"
#include "catalog/vocabulary/frequency.h"
#include "tools/quality/tables.h"

static const struct tools_quality_interval *find_interval(const char *frequency)
{
	const char *word = catalog_frequency_find(frequency, strlen(frequency));
	const char *slash = strrchr(frequency, '/');
	const char *term = slash != NULL ? slash + 1 : frequency;

	for (size_t i = 0; word != NULL && i < tools_quality_intervals_count; i++) {
		const struct tools_quality_interval *interval = &tools_quality_intervals_table[i];

		for (const char *const *name = interval->frequency; *name != NULL; name++)
			if (strcmp(*name, word) == 0 || strcasecmp(*name, term) == 0)
				return interval;
	}
	return NULL;
}

/* The latest of day and the dates of a dataset or file. */
static int32_t latest(int32_t day, const struct catalog_value *part)
{
	int32_t modified = catalog_index_facet_day(catalog_value_get_text(part, "modified"),
						   CATALOG_INDEX_LAST);
	int32_t issued =
		catalog_index_facet_day(catalog_value_get_text(part, "issued"), CATALOG_INDEX_LAST);

	if (modified > day)
		day = modified;
	return issued > day ? issued : day;
}

int32_t tools_quality_overdue_days(const struct catalog_value *listing, int64_t now_s)
{
	const struct tools_quality_interval *interval =
		find_interval(catalog_value_get_text(listing, "frequency"));
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	int32_t updated;
	int64_t late;

	if (interval == NULL)
		return 0;
	updated = latest(CATALOG_INDEX_FACET_NO_DAY, listing);
	for (size_t i = 0; i < catalog_value_count(files); i++)
		updated = latest(updated, catalog_value_at(files, i, NULL));
	if (updated == CATALOG_INDEX_FACET_NO_DAY)
		return 0;
	late = now_s / TOOLS_QUALITY_DAY_S - updated - interval->days;
	return late > interval->grace ? (int32_t)late : 0;
}
