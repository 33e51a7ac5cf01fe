#include "tools/scan/headers.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/link_report.h"
#include "tools/scan/directory.h"

void tools_scan_headers_load(struct tools_scan_files *files, const char *dir)
{
	struct catalog_value *all =
		tools_scan_directory_read(dir, TOOLS_SCAN_HEADERS, TOOLS_SCAN_HEADERS_BYTES_MAX);
	char key[CATALOG_HASH_HEX_BYTES];

	for (size_t i = 0; i < files->count; i++) {
		struct tools_scan_file *file = &files->list[i];
		const struct catalog_value *used = catalog_value_get(file->memory, "header");
		const struct catalog_value *one =
			catalog_value_get(all, node_link_report_key(file->url, key));

		if (catalog_value_get(one, "proposer") != NULL)
			one = NULL;
		file->header.row = (uint32_t)catalog_value_get_count(one, "row");
		(void)snprintf(file->header.digest, sizeof file->header.digest, "%s",
			       catalog_value_get_text(one, "digest")); /* a valid one fits */
		if (file->restricted_count > 0) {                      /* keep none of its cells */
			catalog_map_drop(&file->memory);
		} else if (file->memory != NULL &&
			   (catalog_value_get_count(used, "row") != file->header.row ||
			    strcmp(catalog_value_get_text(used, "digest"), file->header.digest) !=
				    0)) {
			catalog_value_free(catalog_value_take(file->memory, "etag"));
			catalog_value_free(catalog_value_take(file->memory, "modified"));
		}
	}
	catalog_value_free(all);
}

static struct catalog_value *describe(const struct catalog_reader_result_header *header,
				      const char *text)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_count(&map, "row", header->row);
	catalog_map_text(&map, "digest", header->digest);
	catalog_map_optional(&map, "text", text);
	return map;
}

void tools_scan_headers_remember(struct tools_scan_file *file,
				 const struct tools_scan_measure *measure)
{
	struct catalog_value *rows, *ids;
	int r = 0;

	if (file->header.row == 0 && measure->candidate_count == 0)
		return;
	rows = catalog_value_new_list();
	ids = catalog_value_new_list();
	for (size_t i = 0; i < measure->candidate_count; i++)
		catalog_map_push(
			&r, rows,
			describe(&measure->candidates[i].header, measure->candidates[i].text));
	for (size_t i = 0; i < file->use_count; i++)
		catalog_map_push(&r, ids, catalog_value_new_string(file->uses[i].id));
	catalog_map_value(&file->memory, "header", describe(&file->header, NULL));
	catalog_map_value(&file->memory, "candidates", rows);
	catalog_map_value(&file->memory, "ids", ids);
	if (r != 0)
		catalog_map_drop(&file->memory);
}
