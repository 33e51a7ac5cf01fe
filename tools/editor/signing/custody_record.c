/* Reads the node's description of a custody.  Commands link this file, but not the HTTP server. */
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/signing/custody.h"

struct editor_custody editor_custody_parse(const struct catalog_value *map, const char *requested)
{
	struct editor_custody custody = {.is_offered = catalog_value_get_bool(map, "offered"),
					 .is_lost = catalog_value_get(map, "lost") != NULL,
					 .has_file = catalog_value_get_bool(map, "kept"),
					 .is_restored = catalog_value_get_bool(map, "restored")};

	custody.is_kept = custody.is_lost || custody.has_file;
	if (custody.is_kept)
		custody.downloaded_s = catalog_value_get_int(map, "downloaded", 0);
	custody.keeps_requested =
		requested != NULL &&
		catalog_values_contain_text(catalog_value_get(map, "waiting"), requested);
	return custody;
}
