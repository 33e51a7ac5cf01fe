/* catalog/vocabulary/tables.h - tables that the build compiles from catalog/data/tables/.  Each
 * data file describes its fields; an empty field is NULL. */
#ifndef CATALOG_VOCABULARY_TABLES_H
#define CATALOG_VOCABULARY_TABLES_H

#include <stddef.h>

#include "catalog/vocabulary/theme.h"

struct catalog_tables_country {
	const char *alpha2, *alpha3, *name;
};

struct catalog_tables_country_group {
	const char *id, *countries;
};

struct catalog_tables_region {
	const char *region, *part, *countries;
};

struct catalog_tables_region_alias {
	const char *name;
	const char *const *regions; /* ends with NULL */
};

struct catalog_tables_theme {
	const char *code, *label, *industry;
};

extern const struct catalog_tables_country catalog_countries_table[];
extern const struct catalog_tables_country_group catalog_country_groups_table[];
extern const size_t catalog_country_groups_count;
extern const struct catalog_tables_region catalog_regions_table[];
extern const struct catalog_tables_region_alias catalog_region_aliases_table[];
extern const struct catalog_tables_theme catalog_themes_table[CATALOG_THEME_CODES];
extern const struct catalog_theme_industry catalog_industries_table[CATALOG_THEME_INDUSTRIES];
extern const size_t catalog_countries_count, catalog_regions_count, catalog_region_aliases_count;

#endif
