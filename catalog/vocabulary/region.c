#include "catalog/vocabulary/region.h"

#include <ctype.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/tables.h"

int catalog_region_find(const char *country, const char *ret_names[CATALOG_REGION_OF_COUNTRY_MAX])
{
	char code[3] = "";
	int count = 0;

	if (strlen(country) != 2 || strchr(country, ' ') != NULL)
		return 0;
	code[0] = (char)toupper((unsigned char)country[0]);
	code[1] = (char)toupper((unsigned char)country[1]);
	for (size_t i = 0; i < catalog_regions_count; i++) {
		const struct catalog_tables_region *row = &catalog_regions_table[i];

		if (count + 2 > CATALOG_REGION_OF_COUNTRY_MAX ||
		    strstr(row->countries, code) == NULL)
			continue;
		ret_names[count++] = row->region;
		if (row->part != NULL)
			ret_names[count++] = row->part;
	}
	return count;
}

const char *catalog_region_title(const char *name)
{
	for (size_t i = 0; i < catalog_regions_count; i++) {
		const struct catalog_tables_region *row = &catalog_regions_table[i];

		if (strcasecmp(row->region, name) == 0)
			return row->region;
		if (row->part != NULL && strcasecmp(row->part, name) == 0)
			return row->part;
	}
	return NULL;
}

const char *catalog_region_meant(const char *name, size_t nth)
{
	for (size_t i = 0; i < catalog_region_aliases_count; i++) {
		const char *const *region = catalog_region_aliases_table[i].regions;

		if (strcasecmp(catalog_region_aliases_table[i].name, name) != 0)
			continue;
		for (; nth > 0 && *region != NULL; nth--)
			region++;
		return *region;
	}
	return nth == 0 ? catalog_region_title(name) : NULL;
}
