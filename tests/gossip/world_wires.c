#include "tests/gossip/world_state.h"

#include <string.h>

struct wire *world_wire_new(struct world *world)
{
	for (size_t i = 0; i < WIRES_MAX; i++) {
		struct wire *wire = &world->wires[i];

		if (wire->is_used)
			continue;
		wire->is_used = true;
		return wire;
	}
	must(false, "not so many links");
	return NULL;
}

static void side_close(struct side *side)
{
	catalog_buffer_close(&side->in.bytes);
	free(side->in.parts);
}

void world_wire_free(struct wire *wire)
{
	side_close(&wire->sides[0]);
	side_close(&wire->sides[1]);
	memset(wire, 0, sizeof *wire);
}

struct side *world_wire_side(struct world *world, size_t node, uint64_t link,
			     struct side **ret_other)
{
	for (size_t i = 0; i < WIRES_MAX; i++)
		for (size_t k = 0; k < 2 && world->wires[i].is_used; k++)
			if (world->wires[i].sides[k].node == node &&
			    world->wires[i].sides[k].link == link) {
				*ret_other = &world->wires[i].sides[1 - k];
				return &world->wires[i].sides[k];
			}
	must(false, "a link that nobody knows");
	return NULL;
}

struct gossip_noise_secret world_wire_secret(struct world *world)
{
	struct gossip_noise_secret secret;

	for (size_t i = 0; i < sizeof secret.bytes; i++)
		secret.bytes[i] = (uint8_t)gossip_random_next(&world->random);
	return secret;
}

void world_wire_open(struct world *world, struct side *side, size_t node, const char *address)
{
	struct gossip_noise_secret ephemeral = world_wire_secret(world);

	side->node = node;
	side->link = world->next_link++;
	side->is_open = gossip_node_opened(world->nodes[node].gossip, side->link, address,
					   &ephemeral, world->now_ms) == 0;
	if (side->is_open && world->nodes[node].introduces)
		gossip_introduction_send(world->nodes[node].gossip, side->link,
					 &world->secrets[node]);
	world->nodes[node].is_settled = false;
}

void world_introduce(struct world *world, size_t node)
{
	world->nodes[node].introduces = true;
}

static void add_part(struct pipe *pipe, struct part part)
{
	must(pipe->part_count < PARTS_MAX, "not so much under way");
	if (pipe->part_count == pipe->part_room) {
		pipe->part_room = pipe->part_room * 2 + 4;
		pipe->parts = reallocarray(pipe->parts, pipe->part_room, sizeof *pipe->parts);
		must(pipe->parts != NULL, "memory");
	}
	pipe->parts[pipe->part_count++] = part;
}

void world_wire_put(struct world *world, struct side *side, size_t other, struct catalog_span bytes)
{
	struct pipe *pipe = &side->in;
	size_t ends[] = {side->node, other};
	uint64_t delay_ms = 0, bytes_s = UINT64_MAX, at_ms;

	must(catalog_buffer_append(&pipe->bytes, bytes.bytes, bytes.len) == 0, "memory");
	for (size_t i = 0; i < 2; i++) {
		const struct node *node = ends[i] == STRANGER ? NULL : &world->nodes[ends[i]];

		if (node == NULL)
			continue;
		delay_ms += node->delay_ms;
		if (node->bytes_s != 0 && node->bytes_s < bytes_s)
			bytes_s = node->bytes_s;
	}
	while (bytes.len > 0) {
		size_t len = bytes.len < PART_MAX ? bytes.len : PART_MAX;

		if (pipe->free_ms < world->now_ms)
			pipe->free_ms = world->now_ms;
		if (bytes_s != UINT64_MAX)
			pipe->free_ms += len * 1000 / bytes_s + 1;
		at_ms = pipe->free_ms + delay_ms;
		bytes.len -= len;
		if (pipe->part_count > 0 && pipe->parts[pipe->part_count - 1].at_ms == at_ms) {
			pipe->parts[pipe->part_count - 1].len += len;
			continue;
		}
		add_part(pipe, (struct part){len, at_ms});
	}
}

/* How many bytes have come through. */
static size_t arrived(const struct world *world, const struct pipe *pipe)
{
	size_t len = 0;

	for (size_t i = 0; i < pipe->part_count && pipe->parts[i].at_ms <= world->now_ms; i++)
		len += pipe->parts[i].len;
	return len;
}

static void take_parts(struct pipe *pipe, size_t len)
{
	size_t gone = 0;

	while (gone < pipe->part_count && pipe->parts[gone].len <= len)
		len -= pipe->parts[gone++].len;
	pipe->part_count -= gone;
	memmove(pipe->parts, pipe->parts + gone, pipe->part_count * sizeof pipe->parts[0]);
	if (len > 0)
		pipe->parts[0].len -= len;
}

/* Hand a part of what is on its way to the node at side.  Returns whether there was something. */
static bool deliver(struct world *world, struct wire *wire, size_t k)
{
	struct side *side = &wire->sides[k], *other = &wire->sides[1 - k];
	struct catalog_buffer *bytes = &side->in.bytes;
	struct node *to = &world->nodes[side->node];
	size_t len = arrived(world, &side->in);

	if (len == 0 || !side->is_open || side->node == STRANGER)
		return false;
	len = 1 + (size_t)gossip_random_below(&world->random, len);
	take_parts(&side->in, len);
	gossip_node_received(to->gossip, side->link, (struct catalog_span){bytes->bytes, len},
			     world->now_ms);
	to->is_settled = false;
	if (other->is_open && other->node != STRANGER) {
		gossip_node_sent(world->nodes[other->node].gossip, other->link, len, world->now_ms);
		world->nodes[other->node].is_settled = false;
	}
	memmove(bytes->bytes, bytes->bytes + len, bytes->len - len);
	bytes->len -= len;
	world->counts.bytes += len;
	if (chance(world, world->options.cut_percent)) {
		side->in.is_ended = other->in.is_ended = true;
		bytes->len = 0;
		side->in.part_count = 0;
	}
	return true;
}

/* Tell a node of a link's end once nothing is on its way. */
static bool finish(struct world *world, struct wire *wire, size_t k)
{
	struct side *side = &wire->sides[k];

	if (!side->is_open || !side->in.is_ended || side->in.bytes.len > 0 ||
	    side->node == STRANGER)
		return false;
	side->is_open = false;
	gossip_node_closed(world->nodes[side->node].gossip, side->link, world->now_ms);
	world->nodes[side->node].is_settled = false;
	wire->sides[1 - k].in.is_ended = true;
	return true;
}

bool world_wire_move(struct world *world, struct wire *wire)
{
	bool moved = false;

	if (!wire->is_used)
		return false;
	for (size_t k = 0; k < 2 && !moved; k++)
		moved = deliver(world, wire, k) || finish(world, wire, k);
	if (!wire->sides[0].is_open && !wire->sides[1].is_open)
		world_wire_free(wire);
	return moved;
}
