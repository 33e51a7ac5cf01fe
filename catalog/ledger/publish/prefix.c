#include "catalog/ledger/publish/prefix.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

const char *catalog_prefix_apply(const char *prefix, const char *id,
				 char room[CATALOG_ID_BYTES_MAX + 1])
{
	char text[CATALOG_PREFIX_BYTES_MAX + CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (prefix[0] == '\0')
		return id;
	if (id[0] == CATALOG_PREFIX_NONE && catalog_id_check(id + 1) == 0) {
		memcpy(room, id + 1, strlen(id + 1) + 1);
		return room;
	}
	(void)snprintf(text, sizeof text, "%s%s", prefix, id); /* both fit */
	r = catalog_id_make(text, room);
	assert(r == 0); /* it is not empty */
	return room;
}

bool catalog_prefix_owns(const struct catalog_value *prefixes, const char *prefix, const char *id)
{
	size_t len = strlen(prefix);

	if (strncmp(id, prefix, len) != 0)
		return false;
	for (size_t i = 0; i < catalog_value_count(prefixes); i++) {
		const char *other = catalog_value_text(catalog_value_at(prefixes, i, NULL));

		if (other != NULL && strlen(other) > len && strncmp(id, other, strlen(other)) == 0)
			return false;
	}
	return true;
}
