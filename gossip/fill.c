/* gossip/fill.c - looks for the texts of received holes (catalog/ledger/log/hole.h).
 *
 * A relay says that entry 3 is a hole, although other nodes have its text.  The node cannot tell
 * that from a true hole, so it asks its peers for entry 3 alone.  Only if one sends it does the
 * node replace its copy (gossip/replace.c), preferably from that peer, and allowing the other
 * holes.
 *
 * In a *round*, each connected peer has one *turn*, in which it is asked for one hole after the
 * other.  The pause between rounds doubles from 30 s to a day.
 *
 * Invariants:
 *
 *  1. A log has at most one such request, and a true hole never causes a replacement.
 *  2. A turn ends after TURN_MS, or with the first text.  So no peer can keep another from being
 *     asked, or cause more than one replacement in a round.
 *  3. Each turn starts at a random hole, so true holes cannot keep a false one from being
 *     requested.
 */
#include <assert.h>
#include <errno.h>
#include <sys/param.h>

#include "catalog/ledger/chunk/commit.h"
#include "catalog/ledger/log/hole.h"
#include "gossip/state.h"

static constexpr uint64_t PAUSE_MS_LEAST = 30'000;
static constexpr uint64_t PAUSE_MS_MAX = 86'400'000;
static constexpr uint64_t TURN_MS = 60'000;
static constexpr uint64_t BUSY_MS = 1000; /* until a request is tried again */

/* --- turns ------------------------------------------------------------------------------------ */

static bool has_log(struct gossip_node *node, const struct gossip_link *link, size_t log)
{
	return link != NULL && link->state == GOSSIP_LINK_GREETED && link->is_joined &&
	       gossip_pull_known(node->pull, link->id, log)->held >= node->logs[log].status.size;
}

static void end_turn(struct gossip_filling *filling)
{
	filling->turn_ms = 0;
	filling->is_asked = false;
}

/* Peers have their turns in the order of their links.  Returns false if all have had theirs. */
static bool begin_turn(struct gossip_node *node, size_t log, uint64_t now_ms)
{
	struct gossip_filling *filling = &node->logs[log].filling;
	const struct gossip_link *next = NULL;

	for (size_t i = 0; i < node->link_count; i++) {
		const struct gossip_link *link = node->links[i];

		if ((!filling->has_turns || link->id > filling->link) &&
		    link->id <= filling->last_link && (next == NULL || link->id < next->id) &&
		    has_log(node, link, log))
			next = link;
	}
	if (next == NULL)
		return false;
	filling->has_turns = true;
	filling->link = next->id;
	filling->turn_ms = now_ms + TURN_MS;
	filling->first = gossip_random_below(&node->random, node->logs[log].status.size);
	filling->next = filling->first;
	filling->has_wrapped = false;
	return true;
}

static void begin_round(const struct gossip_node *node, struct gossip_filling *filling)
{
	filling->is_in_round = true;
	filling->has_turns = false;
	filling->last_link = 0;
	for (size_t i = 0; i < node->link_count; i++)
		filling->last_link = MAX(filling->last_link, node->links[i]->id);
}

static void end_round(struct gossip_filling *filling, uint64_t now_ms)
{
	if (filling->has_turns)
		filling->pause_ms = MIN(MAX(2 * filling->pause_ms, PAUSE_MS_LEAST), PAUSE_MS_MAX);
	filling->round_ms = now_ms + (filling->has_turns ? filling->pause_ms : PAUSE_MS_LEAST);
	filling->is_in_round = false;
}

/* --- requests --------------------------------------------------------------------------------- */

/* Advance to the turn's next hole.  Returns false if there is none, or the store cannot be read. */
static bool find_hole(struct gossip_node *node, struct gossip_standing *ours)
{
	struct gossip_filling *filling = &ours->filling;
	struct catalog_txn *txn;
	int r;

	if (catalog_store_begin(node->store, &txn) != 0)
		return false;
	r = catalog_hole_next(txn, ours->index, CATALOG_HOLE_RECEIVED, filling->next,
			      &filling->next, NULL);
	if (r == -ENOENT && !filling->has_wrapped) {
		filling->has_wrapped = true;
		r = catalog_hole_next(txn, ours->index, CATALOG_HOLE_RECEIVED, 0, &filling->next,
				      NULL);
	}
	catalog_store_end(txn);
	return r == 0 && filling->next < ours->status.size &&
	       (!filling->has_wrapped || filling->next < filling->first);
}

/* Returns false if the request must wait. */
static bool ask(struct gossip_node *node, struct gossip_link *link, struct gossip_standing *ours,
		uint64_t now_ms)
{
	struct gossip_filling *filling = &ours->filling;
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_PULL};

	assert(!filling->is_asked);
	if (!gossip_thin_may_ask(node, now_ms, &(uint64_t){UINT64_MAX}) ||
	    gossip_pull_aside(node->pull, link->id, &filling->request) != 0)
		return false;
	message.as.pull = (struct gossip_pull_ask){.request = filling->request,
						   .log = ours->index,
						   .from = filling->next,
						   .to = filling->next + 1,
						   .size = ours->status.size,
						   .bytes = CATALOG_ENTRY_BYTES_MAX,
						   .packing = GOSSIP_MESSAGE_ZSTD};
	gossip_link_say(link, &message);
	filling->is_asked = true;
	return true;
}

/* Returns when to look at the log again. */
static uint64_t advance(struct gossip_node *node, size_t log, uint64_t now_ms)
{
	struct gossip_standing *ours = &node->logs[log];
	struct gossip_filling *filling = &ours->filling;

	if (!filling->has_holes || ours->status.size != ours->status.target_size ||
	    ours->status.health != CATALOG_LOG_GOOD || gossip_replace_is_on(node, log))
		return UINT64_MAX;
	if (!filling->is_in_round && now_ms < filling->round_ms)
		return filling->round_ms;
	if (!filling->is_in_round)
		begin_round(node, filling);
	do {
		struct gossip_link *link = gossip_node_link(node, filling->link);

		if (now_ms < filling->turn_ms && has_log(node, link, log)) {
			if (filling->is_asked)
				return filling->turn_ms;
			if (find_hole(node, ours))
				return ask(node, link, ours, now_ms) ? filling->turn_ms
								     : now_ms + BUSY_MS;
		}
		end_turn(filling);
	} while (begin_turn(node, log, now_ms));
	end_round(filling, now_ms);
	return filling->round_ms;
}

void gossip_fill_watch(struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	if (now_ms >= node->fill_ms) {
		node->fill_ms = UINT64_MAX;
		for (size_t log = 0; log < node->log_count; log++)
			gossip_lower(&node->fill_ms, advance(node, log, now_ms));
	}
	gossip_lower(due_ms, node->fill_ms);
}

void gossip_fill_moved(struct gossip_node *node, size_t log, bool has_holes)
{
	struct gossip_filling *filling = &node->logs[log].filling;

	if (has_holes != filling->has_holes)
		*filling = (struct gossip_filling){.has_holes = has_holes};
	if (has_holes)
		node->fill_ms = 0;
}

/* --- responses -------------------------------------------------------------------------------- */

/* Whether a chunk proves the text of the hole that was requested. */
static bool has_text(struct gossip_node *node, const struct gossip_standing *ours,
		     struct catalog_span wire)
{
	struct catalog_log_tree tree = {.log = ours->index};
	struct catalog_chunk *chunk = NULL;
	struct catalog_hash hash;
	bool is_proven = false;

	if (catalog_chunk_new(wire, &chunk) == 0 && catalog_chunk_log(chunk) == ours->index &&
	    catalog_chunk_from(chunk) == ours->filling.next &&
	    catalog_chunk_to(chunk) == ours->filling.next + 1 &&
	    catalog_chunk_entries(chunk) == 1 && catalog_store_begin(node->store, &tree.txn) == 0) {
		is_proven = catalog_chunk_commit_prove(tree.txn, node->charter, chunk,
						       catalog_log_tree_read, &tree, &hash) == 0;
		catalog_store_end(tree.txn);
	}
	catalog_chunk_free(chunk);
	return is_proven;
}

void gossip_fill_answered(struct gossip_node *node, uint64_t link, uint32_t request,
			  struct catalog_span wire, uint64_t now_ms)
{
	for (size_t log = 0; log < node->log_count && node->fill_ms != UINT64_MAX; log++) {
		struct gossip_filling *filling = &node->logs[log].filling;

		if (!filling->is_asked || filling->link != link || filling->request != request)
			continue;
		if (wire.len > 0 && has_text(node, &node->logs[log], wire)) {
			end_turn(filling);
			gossip_replace_fill(node, log, link, now_ms);
		}
		filling->is_asked = false;
		filling->next++;
		node->fill_ms = 0;
	}
}
