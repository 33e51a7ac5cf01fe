/* Any URL and title give a file name that is one visible path component, and that can be made
 * unique. */
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "tests/fuzz/target.h"
#include "tools/command/get/name.h"

static void check(const char *name)
{
	size_t len = strlen(name);

	require(len > 0 && strchr(".-", name[0]) == NULL && name[len - 1] != '.');
	require(strpbrk(name, "/\\:*?\"<>|~ ") == NULL && strstr(name, "..") == NULL);
	require(catalog_utf8_is_text(name, len, false));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup((const char *)data, size), names[3][TOOLS_NAME_BYTES];
	struct catalog_value *distribution = catalog_map_new();
	struct catalog_hash keys[3];

	require(text != NULL);
	catalog_map_text(&distribution, "format", text);
	catalog_map_value(&distribution, "title",
			  catalog_map_of("en", catalog_value_new_string(text)));
	tools_name_reduce((const char *)data, size, "file", names[0]);
	tools_name_of_file(distribution, text, names[1]);
	tools_name_of_file(NULL, text, names[2]);
	(void)tools_name_is_of_file(distribution, text); /* it must only not crash */
	for (size_t i = 0; i < 3; i++) {
		require(tools_name_claim(names[i], 1, keys, i) == 0);
		check(names[i]);
	}
	require(strcmp(names[0], names[1]) != 0 && strcmp(names[1], names[2]) != 0);
	catalog_value_free(distribution);
	free(text);
	return 0;
}
