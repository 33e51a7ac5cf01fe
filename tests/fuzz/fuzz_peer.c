/* A greeted node in the hands of another member's.  The input stands between two honest nodes and
 * decides what comes of each thing that the second says to the first: it passes, is changed, left
 * out or said again; words of the input's own, and checkpoints that its member signs, come between.
 * Whatever it does, what the first holds of others' logs is what they signed, and it holds no more
 * for its peer than it may. */
#include <errno.h>

#include "catalog/ledger/proof/checkpoint.h"
#include "gossip/frame.h"
#include "tests/fuzz/target.h"
#include "tests/gossip/amending.h"
#include "tests/gossip/world.h"
#include "tests/sim/twist.h"

#define ACTS_MAX 64

/* Nodes, and their members; a third member has no node, and its log comes from the second's. */
enum { VICTIM, PEER, NODES, ABSENT = NODES, MEMBERS };

/* What it says to one node is what it heard of the other. */
struct end {
	struct world_stranger *link;
	struct gossip_frame_reader *reader;
	size_t read; /* of what was heard */
};

struct middle {
	struct world *world;
	struct end ends[NODES];
	struct catalog_buffer message; /* the last that the peer said, as it was said */
	enum gossip_lane lane;
};

static void open_end(struct middle *middle, size_t node)
{
	struct end *end = &middle->ends[node];

	end->link = world_stranger_of(middle->world, node, (uint32_t)(1 - node));
	require(gossip_frame_reader_new(&end->reader) == 0);
}

/* The peer's charter admits the third member; the victim's does not yet. */
static void admit(struct world *world)
{
	struct catalog_buffer amendment = {0};

	write_admission(world, PEER, ABSENT, &amendment);
	require(world_amend(world, PEER, catalog_buffer_span(&amendment)) == 0);
	catalog_buffer_close(&amendment);
}

static void begin(struct middle *middle)
{
	const struct world_options options = {.seed = 1,
					      .node_count = NODES,
					      .member_count = MEMBERS,
					      .founded = NODES,
					      .starts_down = true};
	struct world *world = world_new(&options);

	*middle = (struct middle){.world = world};
	admit(world);
	world_publish_as(world, VICTIM, VICTIM, 0, 3);
	world_publish_as(world, PEER, PEER, 0, 3);
	world_publish_as(world, PEER, ABSENT, 0, 5);
	world_publish_as(world, PEER, ABSENT, 2, 1);
	world_part(world, VICTIM, PEER, true);
	world_start(world, VICTIM);
	world_start(world, PEER);
	world_witness(world, VICTIM, 1, 60000);
	open_end(middle, VICTIM);
	open_end(middle, PEER);
}

static void end(struct middle *middle)
{
	for (size_t i = 0; i < NODES; i++)
		gossip_frame_reader_free(middle->ends[i].reader);
	catalog_buffer_close(&middle->message);
	world_free(middle->world);
}

/* --- hearing and saying ----------------------------------------------------------------------- */

/* The next message that a node said.  Returns whether there is one. */
static bool hear(struct end *end, enum gossip_lane *ret_lane, struct catalog_span *ret_message)
{
	const struct catalog_buffer *heard = world_stranger_heard(end->link);
	struct catalog_span rest = {heard->bytes + end->read, heard->len - end->read};
	size_t used;
	int r;

	if (rest.len == 0)
		return false;
	r = gossip_frame_reader_feed(end->reader, rest, &used, ret_lane, ret_message);
	require(r == 0 || r == -EAGAIN);
	end->read += used;
	return r == 0;
}

static void say(struct middle *middle, size_t node, enum gossip_lane lane,
		struct catalog_span message)
{
	struct gossip_frame_writer *writer;
	struct catalog_buffer frames = {0};

	if (message.len == 0)
		return;
	require(gossip_frame_writer_new(&writer) == 0);
	if (gossip_frame_writer_push(writer, lane, message) ==
	    0) { /* or it is too long to be said */
		while (gossip_frame_writer_next(writer, &frames) == 0) {
		}
		world_stranger_say(middle->ends[node].link, frames.bytes, frames.len);
	}
	gossip_frame_writer_free(writer);
	catalog_buffer_close(&frames);
}

/* All that can happen now happens; the peer hears all that the victim says. */
static void run(struct middle *middle)
{
	struct catalog_span message;
	enum gossip_lane lane;

	do {
		while (world_step(middle->world)) {
		}
		while (hear(&middle->ends[VICTIM], &lane, &message))
			say(middle, PEER, lane, message);
	} while (world_step(middle->world));
}

/* --- what it does ----------------------------------------------------------------------------- */

static uint8_t take(struct catalog_span *input)
{
	if (input->len == 0)
		return 0;
	input->len--;
	return *input->bytes++;
}

/* Tell of a checkpoint of the peer's own log, of any size. */
static void sign(struct middle *middle, uint8_t how)
{
	struct catalog_checkpoint checkpoint = {.size = (1ull << (how & 63)) + (how >> 6),
						.root = {{how}}};
	struct gossip_message heads = {.kind = GOSSIP_MESSAGE_HEADS};
	struct catalog_buffer note = {0}, bytes = {0};
	struct gossip_head head;

	catalog_checkpoint_origin(catalog_charter_federation(world_charter(middle->world)),
				  "node-1", checkpoint.origin);
	require(catalog_checkpoint_sign(&checkpoint, world_secret(middle->world, PEER), &note) ==
		0);
	head = (struct gossip_head){.log = PEER,
				    .size = checkpoint.size,
				    .held = checkpoint.size,
				    .note = catalog_buffer_span(&note)};
	heads.as.heads = (struct gossip_heads){1, &head};
	require(gossip_message_encode(&heads, &bytes) == 0);
	say(middle, VICTIM, GOSSIP_LANE_CONTROL, catalog_buffer_span(&bytes));
	catalog_buffer_close(&note);
	catalog_buffer_close(&bytes);
}

/* Say the last message again, otherwise. */
static void change(struct middle *middle, uint8_t how,
		   void (*how_so)(struct gossip_random *random, struct catalog_buffer *bytes))
{
	struct gossip_random random = {how};
	struct catalog_buffer changed = {0};

	require(catalog_buffer_append(&changed, middle->message.bytes, middle->message.len) == 0);
	how_so(&random, &changed);
	say(middle, VICTIM, middle->lane, catalog_buffer_span(&changed));
	catalog_buffer_close(&changed);
}

/* Hear the peer's next message, into the middle.  Returns whether there was one. */
static bool next(struct middle *middle)
{
	struct catalog_span message;

	if (!hear(&middle->ends[PEER], &middle->lane, &message))
		return false;
	middle->message.len = 0;
	require(catalog_buffer_append(&middle->message, message.bytes, message.len) == 0);
	return true;
}

static void act(struct middle *middle, struct catalog_span *input)
{
	uint8_t what = take(input), how = take(input);
	struct catalog_span own = {input->bytes, how < input->len ? how : input->len};

	switch (what & 7) {
	case 0:
	case 1: /* how + 1 messages pass */
		for (unsigned i = 0; i <= how && next(middle); i++) {
			say(middle, VICTIM, middle->lane, catalog_buffer_span(&middle->message));
			run(middle);
		}
		break;
	case 2:
		if (middle->message.len > 0)
			change(middle, how, twist_message);
		break;
	case 3:
		if (middle->message.len > 0)
			change(middle, how, twist_damage);
		break;
	case 4: (void)next(middle); break; /* it is left out, or comes later */
	case 5:                            /* words of its own */
		say(middle, VICTIM, (what & 8) != 0 ? GOSSIP_LANE_BULK : GOSSIP_LANE_CONTROL, own);
		*input = (struct catalog_span){input->bytes + own.len, input->len - own.len};
		break;
	case 6: sign(middle, how); break;
	case 7: /* time passes, or the peer publishes a change that it may push */
		if ((what & 8) != 0)
			world_publish(middle->world, PEER, how, 1);
		else
			world_pass(middle->world, (uint64_t)how * how);
		break;
	}
	run(middle);
}

/* --- what must hold --------------------------------------------------------------------------- */

static void look(struct middle *middle)
{
	struct gossip_node *node = world_node(middle->world, VICTIM);
	struct gossip_peer_status peers[GOSSIP_NODE_LINKS_MAX];
	size_t count = gossip_node_peers(node, peers, GOSSIP_NODE_LINKS_MAX);

	for (size_t i = 0; i < count; i++)
		require(peers[i].memory <= GOSSIP_NODE_PEER_BYTES);
	require(gossip_node_waiting(node) <= GOSSIP_NODE_WAITING_BYTES);
	for (uint32_t log = 0; log < MEMBERS; log++) {
		size_t owner = log == VICTIM ? VICTIM : PEER;
		struct catalog_log_status held = world_status(middle->world, VICTIM, log);
		struct catalog_log_status signed_ = world_status(middle->world, owner, log);

		if (log == PEER) /* its member may sign what it likes */
			continue;
		require(held.health == CATALOG_LOG_GOOD);
		require(held.target_size <= signed_.target_size && held.size <= held.target_size);
		if (held.size == signed_.size)
			require(catalog_hash_equal(&held.view_root, &signed_.view_root));
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_span input = {data, size};
	struct middle middle;

	begin(&middle);
	run(&middle);
	for (unsigned i = 0;
	     i < ACTS_MAX && input.len > 0 && !world_stranger_is_closed(middle.ends[VICTIM].link);
	     i++)
		act(&middle, &input);
	world_pass(middle.world, 1000);
	look(&middle);
	end(&middle);
	return 0;
}
