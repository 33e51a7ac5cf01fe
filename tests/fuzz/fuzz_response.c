/* An HTTP response is read alike in one piece and byte by byte. */
#include <errno.h>
#include <string.h>

#include "node/transport/response.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct node_response whole = {0}, cut = {0};
	int r = node_response_read(&whole, (struct catalog_span){data, size}), again = -EAGAIN;

	for (size_t i = 0; i < size && again == -EAGAIN; i++)
		again = node_response_read(&cut, (struct catalog_span){data + i, 1});
	require(again == r && cut.state == whole.state && cut.body.len == whole.body.len);
	require(whole.body.len <= size && whole.body.len <= NODE_RESPONSE_BYTES_MAX);
	require(cut.body.len == 0 || memcmp(cut.body.bytes, whole.body.bytes, cut.body.len) == 0);
	catalog_buffer_close(&whole.body);
	catalog_buffer_close(&cut.body);
	return 0;
}
