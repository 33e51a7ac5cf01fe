/* The rows of JSON and XML: every row takes at least one byte. */
#include "tests/fuzz/target.h"
#include "tools/editor/attachment/nested.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	require(editor_nested_rows((struct catalog_span){data, size}) <= size);
	return 0;
}
