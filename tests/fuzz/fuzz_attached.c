/* Any text as a file name, a download's path and a Range header. */
#include <stdlib.h>
#include <string.h>

#include "catalog/vocabulary/attached.h"
#include "tests/fuzz/target.h"
#include "tools/editor/http/download.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	char name[CATALOG_ATTACHED_NAME_BYTES], url[CATALOG_URL_BYTES_MAX];
	struct editor_download_range range;
	struct catalog_attached file;

	require(text != NULL);
	(void)catalog_attached_name(text, name); /* a refused name is also set */
	require(catalog_attached_url("https://example.org", "id", name, url) == 0);
	require(catalog_attached_parse(url, &file) && strcmp(file.name, name) == 0);
	if (catalog_attached_parse(text, &file))
		require(strlen(file.key) == 64 && strpbrk(file.name, "/\\\"\r\n") == NULL);
	if (editor_download_range(text, 1000, &range) == 206)
		require(range.len > 0 && range.start < 1000 && range.len <= 1000 - range.start);
	free(text);
	return 0;
}
