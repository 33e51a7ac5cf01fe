/* Whatever the file holds: reading ends, and gives at most one map for each line. */
#include <stdio.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "node/home/link_report.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char dir[] = "/tmp/fedcat_fuzz.XXXXXX", path[64];
	size_t lines = 0, found = 0;
	int64_t after = 0;
	FILE *file;

	require(mkdtemp(dir) != NULL);
	snprintf(path, sizeof path, "%s/" NODE_LINK_REPORT_FILE, dir);
	file = fopen(path, "we");
	require(file != NULL && fwrite(data, 1, size, file) == size && fclose(file) == 0);
	for (size_t i = 0; i < size; i++)
		lines += data[i] == '\n';
	do {
		const struct catalog_value *links;
		struct catalog_value *page;
		int64_t next;

		require(node_link_report_read(dir, NULL, after, &page) == 0);
		links = catalog_value_get(page, "links");
		for (size_t i = 0; i < catalog_value_count(links); i++, found++)
			require(catalog_value_type(catalog_value_at(links, i, NULL)) ==
				CATALOG_VALUE_MAP);
		next = catalog_value_get_int(page, "after", 0);
		require(next == 0 || (next > after && next <= (int64_t)size));
		after = next;
		catalog_value_free(page);
	} while (after > 0);
	require(found <= lines); /* the first line is the summary */
	require(unlink(path) == 0 && rmdir(dir) == 0);
	return 0;
}
