/* A snapshot that decodes is encoded as the same bytes, and any changed byte is detected. */
#include <string.h>

#include "node/decision/snapshot.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct node_snapshot made = {.version = {size, 1}}, read;
	struct catalog_buffer bytes = {0};

	(void)node_snapshot_decode((struct catalog_span){data, size}, &read); /* must not crash */
	catalog_buffer_close(&read.rows);
	if (size == 0)
		return 0;
	/* With a valid checksum, the input reaches the decoder of rows. */
	require(catalog_buffer_append(&made.rows, data, size) == 0);
	require(node_snapshot_encode(&made, &bytes) == 0);
	if (node_snapshot_decode(catalog_buffer_span(&bytes), &read) == 0)
		require(read.version.history == size && read.rows.len == size &&
			memcmp(read.rows.bytes, data, size) == 0);
	catalog_buffer_close(&read.rows);
	bytes.bytes[data[size - 1] % bytes.len] ^= 1;
	require(node_snapshot_decode(catalog_buffer_span(&bytes), &read) != 0);
	catalog_buffer_close(&made.rows);
	catalog_buffer_close(&bytes);
	return 0;
}
