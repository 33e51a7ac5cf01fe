#include "tools/harvest/idset.h"

#include "catalog/reader/core/files.h"

void tools_idset_close(struct tools_idset *set)
{
	catalog_reader_files_free(set->table);
	set->table = NULL;
}

int tools_idset_add(struct tools_idset *set, const char *id)
{
	const struct catalog_reader_files_place place = {.number = 1};
	struct catalog_reader_files_place first;
	int r = 0;

	if (set->table == NULL) {
		r = catalog_reader_files_new(&set->table);
		if (r == 0)
			r = catalog_reader_files_begin(set->table, NULL);
		if (r != 0)
			tools_idset_close(set);
	}
	if (r == 0)
		r = catalog_reader_files_take(set->table, id,
					      (struct catalog_span){(const uint8_t *)"", 0}, &place,
					      &first);
	return r < 0 ? r : 0;
}

bool tools_idset_has(const struct tools_idset *set, const char *id)
{
	return set->table != NULL && catalog_reader_files_has(set->table, id);
}
