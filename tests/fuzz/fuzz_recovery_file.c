/* A recovery file that parses is within the limits, and survives being written and read again. */
#include <string.h>

#include "node/home/recovery_file.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_span input = {data, size};
	struct node_recovery_file file, again;
	struct catalog_buffer text = {0};

	if (node_recovery_file_parse("input", input, &file, NULL) != 0)
		return 0;
	require(node_recovery_file_is(input));
	require(file.iterations >= NODE_RECOVERY_FILE_ITERATIONS_MIN &&
		file.iterations <= NODE_RECOVERY_FILE_ITERATIONS_MAX);
	require(node_recovery_file_format(&file, &text) == 0);
	require(node_recovery_file_parse("output", catalog_buffer_span(&text), &again, NULL) == 0);
	require(strcmp(file.member, again.member) == 0 && file.iterations == again.iterations);
	require(memcmp(file.ciphertext, again.ciphertext, sizeof file.ciphertext) == 0);
	catalog_buffer_close(&text);
	return 0;
}
