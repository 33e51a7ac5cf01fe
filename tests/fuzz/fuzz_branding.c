/* The parsers of the home page filter and of place names accept only what is within their limits.
 */
#include <stdlib.h>
#include <string.h>

#include "node/branding/filter.h"
#include "node/branding/places.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct node_branding_places places = {0};
	struct node_branding_filter filter;
	struct node_error error;

	require(text != NULL);
	if (node_branding_filter_read(text, NULL, &filter, &error) == 0)
		for (size_t i = 0; i < filter.count; i++)
			require(filter.terms[i].value[0] != '\0' &&
				strchr(filter.terms[i].value, '\n') == NULL);
	if (node_branding_places_read(text, "names", &places, &error) == 0) {
		const char *name = node_branding_places_find(&places, "KE", "");

		require(name == NULL ||
			(name[0] != '\0' && strlen(name) < NODE_BRANDING_PLACES_NAME_BYTES));
	} else {
		require(strncmp(error.text, "names line ", 11) == 0);
	}
	node_branding_places_close(&places);
	free(text);
	return 0;
}
