#include "tools/harvest/idset.h"

void tools_idset_close(struct tools_idset *set)
{
	catalog_reader_duplicates_close(&set->table);
}

int tools_idset_add(struct tools_idset *set, const char *id)
{
	return catalog_reader_duplicates_add(&set->table, id);
}

bool tools_idset_has(const struct tools_idset *set, const char *id)
{
	return catalog_reader_duplicates_has_any(&set->table, id);
}
