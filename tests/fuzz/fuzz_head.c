/* A response head is read alike in one piece and byte by byte, and a tunnel opens only on 2xx. */
#include <errno.h>
#include <string.h>

#include "node/transport/head.h"
#include "node/transport/stack.h"
#include "node/transport/tunnel.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_span all = {data, size}, rest = all, value;
	struct catalog_buffer payload = {0}, wire = {0};
	struct node_head whole = {0}, cut = {0};
	struct node_stack stack = {0};
	struct node_layer *tunnel;
	int r = node_head_read(&whole, &rest), again = -EAGAIN;

	for (size_t i = 0; i < size && again == -EAGAIN; i++)
		again = node_head_read(&cut, &(struct catalog_span){data + i, 1});
	require(again == r && cut.len == whole.len && cut.status == whole.status);
	for (size_t i = 0; r == 0 && node_head_field(&whole, "Upgrade", i, &value); i++)
		require(value.bytes + value.len < whole.bytes + whole.len &&
			memchr(value.bytes, '\r', value.len) == NULL);

	require(node_tunnel_new("node.example.org:7420", "ann:secret", &tunnel) == 0);
	node_stack_push(&stack, tunnel);
	require(node_stack_start(&stack, &wire) == 0);
	again = node_stack_receive(&stack, all, &payload, &wire);
	require(tunnel->is_open == (r == 0 && whole.status / 100 == 2));
	require((again == 0) == (tunnel->is_open || r == -EAGAIN));
	require(payload.len == (tunnel->is_open ? rest.len : 0));
	node_stack_close(&stack);
	catalog_buffer_close(&payload);
	catalog_buffer_close(&wire);
	return 0;
}
