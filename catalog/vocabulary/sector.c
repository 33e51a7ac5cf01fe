#include "catalog/vocabulary/sector.h"

#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/tables.h"

extern const struct catalog_wordlist catalog_list_sectors;

const char *catalog_sector_of_member(const char *sector)
{
	char folded[CATALOG_FOLD_LABEL_BYTES_MAX + 1];
	struct catalog_theme themes[CATALOG_THEME_PARTS_MAX];
	const char *name;

	if (!catalog_fold_label(sector, strlen(sector), folded))
		return NULL;
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++)
		if (strcmp(folded, catalog_industries_table[i].name) == 0 ||
		    strcasecmp(folded, catalog_industries_table[i].title) == 0)
			return catalog_industries_table[i].name;
	name = catalog_wordlist_concept(&catalog_list_sectors, folded);
	if (name == NULL && catalog_theme_find_all(sector, strlen(sector), themes) > 0)
		name = themes[0].industry;
	return name;
}
