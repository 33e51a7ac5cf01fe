/* The WebSocket frame decoder.  The first byte chooses the role and how the rest is cut.  Cutting
 * changes nothing, the payload is no larger than the input, and the other role accepts the reply.
 */
#include <errno.h>
#include <string.h>

#include "node/transport/frames.h"
#include "tests/fuzz/target.h"

static int feed(bool is_client, struct catalog_span bytes, size_t step,
		struct catalog_buffer *payload)
{
	struct catalog_buffer reply = {0}, nothing = {0};
	struct node_frames *frames, *other;
	int r = 0;

	require(node_frames_new(is_client, &frames) == 0);
	require(node_frames_new(!is_client, &other) == 0);
	for (size_t at = 0; at < bytes.len && r == 0; at += step) {
		const struct catalog_span part = {bytes.bytes + at,
						  bytes.len - at < step ? bytes.len - at : step};
		const size_t before = payload->len;

		r = node_frames_read(frames, part, payload);
		require(payload->len - before <= part.len);
		require(node_frames_pong(frames, &reply) == 0);
	}
	require(r == 0 || r == -ESHUTDOWN || r == -EPROTO);
	require((r == -EPROTO) == (node_frames_violation(frames) != NULL));
	require(node_frames_goodbye(frames, &reply) == 0);
	require(node_frames_read(other, catalog_buffer_span(&reply), &nothing) == -ESHUTDOWN);
	require(nothing.len == 0);
	catalog_buffer_close(&reply);
	node_frames_free(frames);
	node_frames_free(other);
	return r;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_buffer whole = {0}, cut = {0};
	struct catalog_span bytes;

	if (size < 2)
		return 0;
	bytes = (struct catalog_span){data + 1, size - 1};
	require(feed(data[0] % 2, bytes, size, &whole) ==
		feed(data[0] % 2, bytes, 1 + data[0] / 2u, &cut));
	require(whole.len == cut.len);
	require(whole.len == 0 || memcmp(whole.bytes, cut.bytes, whole.len) == 0);
	catalog_buffer_close(&whole);
	catalog_buffer_close(&cut);
	return 0;
}
