#include "catalog/search/index/derive.h"

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"

static bool states_country(const struct catalog_value *listing)
{
	const struct catalog_value *places = catalog_value_get(listing, "spatial");

	for (size_t i = 0; i < catalog_value_count(places); i++)
		if (catalog_value_get_text(catalog_value_at(places, i, NULL), "country")[0] != '\0')
			return true;
	return false;
}

void catalog_index_derive_coverage(const struct catalog_value *listing, const char *member_country,
				   struct catalog_mention_coverage *ret_coverage)
{
	const struct catalog_value *titles = catalog_value_get(listing, "title");

	*ret_coverage = (struct catalog_mention_coverage){0};
	for (size_t i = 0; i < catalog_value_count(titles); i++) {
		const char *tag = NULL;
		const struct catalog_value *title = catalog_value_at(titles, i, &tag);

		if (catalog_value_type(title) != CATALOG_VALUE_STRING)
			continue;
		catalog_mention_add_title(
			ret_coverage,
			(struct catalog_span){(const uint8_t *)catalog_value_text(title),
					      catalog_value_text_len(title)},
			tag, member_country[0] != '\0' ? member_country : NULL);
	}
	if (states_country(listing))
		ret_coverage->country_count = 0;
}

void catalog_index_derive_period(const struct catalog_mention_coverage *coverage,
				 struct catalog_index_numbers *numbers)
{
	if (!coverage->has_years || numbers->start != CATALOG_INDEX_FACET_NO_DAY)
		return;
	numbers->start = coverage->from == CATALOG_MENTION_YEAR_MIN
				 ? INT32_MIN + 1
				 : catalog_date_days(coverage->from, 1, 1);
	numbers->end = coverage->to == CATALOG_MENTION_YEAR_MAX
			       ? INT32_MAX
			       : catalog_date_days(coverage->to, 12, 31);
}
