/* The stored form of a consent.  `fedcat backup` links this file, but not the HTTP server. */
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/consent.h"

struct editor_consent editor_consent_read(const struct catalog_value *map, const char *name_key)
{
	struct editor_consent consent = {
		.revision = (int64_t)catalog_value_get_count(map, "revision"),
		.time_s = (int64_t)catalog_value_get_count(map, "consented")};

	/* A text that does not fit names no account. */
	(void)snprintf(consent.name, sizeof consent.name, "%s",
		       catalog_value_get_text(map, name_key));
	(void)snprintf(consent.handle, sizeof consent.handle, "%s",
		       catalog_value_get_text(map, "handle"));
	return consent;
}

void editor_consent_write(const struct editor_consent *consent, const char *name_key,
			  struct catalog_value **map)
{
	if (consent->name[0] == '\0')
		return;
	catalog_map_text(map, name_key, consent->name);
	catalog_map_text(map, "handle", consent->handle);
	catalog_map_count(map, "revision", (uint64_t)consent->revision);
	catalog_map_count(map, "consented", (uint64_t)consent->time_s);
}
