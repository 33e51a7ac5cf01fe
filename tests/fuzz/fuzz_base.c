/* Any bytes as a source's base or row: a valid one has one encoding, and no merge fails. */
#include <string.h>

#include "catalog/base/map.h"
#include "node/source/merge.h"
#include "node/source/row.h"
#include "tests/fuzz/target.h"

static struct catalog_value *titled(const char *title)
{
	return catalog_map_of("title", catalog_map_of("en", catalog_value_new_string(title)));
}

static void check_row(struct catalog_span bytes)
{
	struct catalog_span rest = bytes;
	struct catalog_buffer queue = {0};
	struct node_source_row row;

	if (bytes.len == 0 || node_source_row_decode(&rest, &row) != 0)
		return;
	/* A queue starts with the id, and omits the older base, whose length is then one byte. */
	require(node_source_row_queue("", &row, &queue) == 0);
	for (size_t len = row.versions[1].base.len; len != 0; len >>= 8)
		rest.len++;
	require(queue.len - 1 == bytes.len - rest.len - row.versions[1].base.len);
	require(memcmp(queue.bytes + 1, bytes.bytes, queue.len - 2) == 0);
	catalog_buffer_close(&queue);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_value *record = titled("Rice"), *listing = titled("Maize"), *paths = NULL;
	struct catalog_value *text =
		catalog_value_new_string_n(size > 0 ? (const char *)data : "", size);
	struct node_base_source source = {0};
	struct node_merge_input input = {
		.source = &source, .record = record, .listing = listing, .base = {data, size}};
	struct catalog_buffer bytes = {0};
	struct node_merge_result result;
	struct node_base base;

	check_row(input.base);
	if (node_base_decode(input.base, &base) == 0) {
		require(node_base_remember(&base, &base.keys, &bytes) == 0);
		require(node_base_begin(base.rules, base.stamp, &base.keys, &bytes) == 0);
		for (size_t i = 0; i < base.count; i++)
			require(node_base_add(node_base_at(&base, i), &bytes) == 0);
		require(bytes.len == size && memcmp(bytes.bytes, data, size) == 0);
	}
	if (node_base_from_text(catalog_value_text(text), &bytes) == 0)
		input.base = catalog_buffer_span(&bytes);
	(void)node_base_keys_from_value(text, &base.keys);
	require(node_merge_edits_find(&source, input.base, listing, &paths) == 0);
	require(node_merge_record(&input, &result) == 0);
	require(node_base_decode(catalog_buffer_span(&result.base), &base) == 0);
	node_merge_close(&result);
	catalog_buffer_close(&bytes);
	catalog_value_free(paths);
	catalog_value_free(text);
	catalog_value_free(record);
	catalog_value_free(listing);
	return 0;
}
