#include "node/source/layout/encoding.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

bool node_layout_encoding_is_doubtful(const struct catalog_value *layout,
				      const struct catalog_value *description)
{
	const char *known = catalog_value_text(catalog_value_get(layout, "encoding_proposal"));
	const char *other = catalog_value_get_text(description, "other_encoding");

	if (catalog_value_get(description, "proposed_encoding") == NULL)
		return false;
	if (catalog_value_get(layout, "encoding") == NULL)
		return true;
	return other[0] != '\0' &&
	       (known == NULL || (known[0] != '\0' && strcmp(known, other) != 0));
}

void node_layout_encoding_confirm(int *error, struct catalog_value *layout,
				  const struct catalog_value *description)
{
	const char *proposed = catalog_value_get_text(description, "proposed_encoding");
	const char *proposal = catalog_value_get_text(description, "other_encoding");

	if (proposed[0] != '\0')
		catalog_map_put(error, layout, "encoding", catalog_value_new_string(proposed));
	/* A proposal that agrees does not replace one that was declined, which may return. */
	if (proposal[0] == '\0' && catalog_value_get(description, "encoding_example") != NULL &&
	    catalog_value_get_text(layout, "encoding_proposal")[0] == '\0')
		proposal = catalog_value_get_text(description, "encoding");
	if (proposal[0] != '\0' && catalog_value_get(layout, "encoding") != NULL)
		catalog_map_put(error, layout, "encoding_proposal",
				catalog_value_new_string(proposal));
}
