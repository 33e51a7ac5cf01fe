/* tests/sim/chaos_transfer.c - hosts that die during a transfer, and relays that send hashes or
 * holes.
 *
 * A member signs two batches about mostly the same listings.  Its host serves them whole to the
 * malicious nodes, and up to a random entry to each honest one, as if the connections broke there.
 * Then it loses power.  The honest nodes now have different parts, and only a relay has the rest.
 */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#include "catalog/ledger/chunk/holes.h"
#include "gossip/job.h"
#include "gossip/state.h"
#include "tests/sim/chaos_state.h"

#define SERVING_MS_MAX 3000
#define RETURN_MS      60000 /* in which a restarted host usually meets its peers */
#define STEP_MS        1000
#define SHARING_MS_MAX (UINT64_C(10) * 60 * 1000) /* restarted nodes must also find each other */

static uint64_t below(struct chaos *chaos, uint64_t limit)
{
	return gossip_random_below(&chaos->random, limit);
}

/* --- responses -------------------------------------------------------------------------------- */

/* Make a response end at an entry, or refuse the request. */
static void shorten(struct chaos *chaos, size_t node, struct gossip_job *job, uint64_t size)
{
	struct catalog_txn *txn;

	if (job->to <= size)
		return;
	job->outcome = -ENOENT;
	if (job->from >= size || job->edge != NULL)
		return;
	txn = chaos_read(chaos, node);
	job->wire.len = 0;
	job->outcome =
		catalog_chunk_make(txn, job->log, job->from, size, job->size, &job->wire, NULL);
	catalog_store_end(txn);
	if (job->outcome == 0 &&
	    (catalog_chunk_holes_end(catalog_buffer_span(&job->wire), &size) != 0 ||
	     size > job->holes_end))
		job->outcome = -ENOENT;
}

/* The size of the checkpoint before the requested one, or 0. */
static uint64_t previous_size(struct chaos *chaos, size_t node, const struct gossip_job *job)
{
	struct catalog_txn *txn = chaos_read(chaos, node);
	struct catalog_buffer note = {0};
	uint64_t size = 0;
	int r = catalog_log_checkpoint_before(txn, job->log, job->size, &size, &note);

	catalog_buffer_close(&note);
	catalog_store_end(txn);
	return r == 0 ? size : 0;
}

static void send_hashes(struct chaos *chaos, size_t node, struct gossip_job *job,
			enum plan_hash how)
{
	struct catalog_store *store = net_store(chaos->net, node);
	uint64_t from = job->from + below(chaos, job->to - job->from), to = from + 1;
	uint64_t last = job->size - MIN(job->size, 2); /* the entry before the state */

	switch (how) {
	case PLAN_HASH_ONE: break;
	case PLAN_HASH_RANGE: to += below(chaos, job->to - from); break;
	case PLAN_HASH_OLD:
		if (job->from < last)
			shorten(chaos, node, job, last);
		from = job->from < last ? job->from : last;
		to = job->from < last ? previous_size(chaos, node, job) : last + 1;
		break;
	case PLAN_HASH_ALL:
		shorten(chaos, node, job, job->size - 1);
		from = 0;
		to = UINT64_MAX;
		break;
	case PLAN_HASH_LOG:
		if (job->from == 0 || job->size != job->status.size)
			job->outcome = -ENOENT;
		else
			liar_prune_all(store, job->log, job->size, &job->wire);
		break;
	}
	if (job->outcome == 0 && how != PLAN_HASH_LOG)
		liar_hide_range(catalog_store_codec(store), from, to, &job->wire);
	chaos->result->counts[CHAOS_HASHED_CHUNKS] += job->outcome == 0;
}

struct invention {
	struct chaos *chaos;
	enum plan_invent how;
	uint64_t cut_off;
	char id[CATALOG_ID_BYTES_MAX + 1];
};

static const char *name_hole(void *arg, uint64_t index, const struct catalog_entry *entry)
{
	struct invention *invention = arg;
	bool is_careful = invention->how == PLAN_INVENT_PUTS;

	if ((index >= invention->cut_off && invention->how != PLAN_INVENT_LATE) ||
	    (is_careful && entry->kind != CATALOG_ENTRY_PUT) ||
	    below(invention->chaos, is_careful ? 3 : 10) > 0)
		return NULL;
	if (is_careful || below(invention->chaos, 2) == 0)
		snprintf(invention->id, sizeof invention->id, "%s", entry->id);
	else
		snprintf(invention->id, sizeof invention->id, "dataset-%u",
			 (unsigned)below(invention->chaos, WRITER_IDS));
	invention->chaos->result->counts[CHAOS_INVENTED_HOLES]++;
	return invention->id;
}

static void invent_holes(struct chaos *chaos, size_t node, struct gossip_job *job)
{
	struct invention invention = {
		.chaos = chaos, .how = (enum plan_invent)chaos->members[node].inventing->number};
	struct catalog_charter_line line;

	if (catalog_charter_line(net_charter(chaos->net, node), job->log, CATALOG_CHARTER_NEWEST,
				 &line) != 0 ||
	    line.size == 0)
		return;
	invention.cut_off = line.size;
	liar_invent_holes(catalog_store_codec(net_store(chaos->net, node)), name_hole, &invention,
			  &job->wire);
}

void chaos_transfer_tamper(struct chaos *chaos, size_t node, struct gossip_job *job)
{
	const struct plan_fault *hashing = chaos->members[node].hashing;
	const struct chaos_transfer *transfer = &chaos->transfer;
	bool is_dying = transfer->is_active && transfer->host == node;
	const struct gossip_link *link;

	if (chaos->members[node].inventing != NULL && job->kind == GOSSIP_JOB_READ &&
	    job->outcome == 0)
		invent_holes(chaos, node, job);
	if (hashing == NULL && !is_dying)
		return;
	for (size_t i = 0; i < job->place_count; i++)
		catalog_buffer_close(&job->places[i].fresh); /* its peers must request them */
	if (job->kind != GOSSIP_JOB_READ || job->outcome != 0)
		return;
	link = gossip_node_link(net_gossip(chaos->net, node), job->link);
	if (hashing != NULL)
		send_hashes(chaos, node, job, (enum plan_hash)hashing->number);
	else if (job->log == transfer->log && link != NULL &&
		 link->member < chaos->plan->node_count)
		shorten(chaos, node, job, transfer->limits[link->member]);
}

/* --- dying ------------------------------------------------------------------------------------ */

/* Returns whether the member has published, and its host has then died for so long. */
static bool die_during_transfer(struct chaos *chaos, uint32_t log, unsigned count, uint64_t for_ms)
{
	struct chaos_transfer *transfer = &chaos->transfer;
	size_t host = chaos->members[log].host;
	bool serves_honest = chaos->has_ended || below(chaos, 2) == 0;
	uint64_t before, size;

	if (!net_is_up(chaos->net, host))
		return false;
	before = chaos_status(chaos, host, log).size;
	for (int batch = 0; batch < 2 && net_is_up(chaos->net, host); batch++) {
		chaos_publish(chaos, log, count);
		if (plan_is_tenant(chaos->plan, log))
			chaos_tenant_step(chaos, log);
	}
	if (!net_is_up(chaos->net, host) || (size = chaos_status(chaos, host, log).size) <= before)
		return false;
	*transfer = (struct chaos_transfer){.is_active = true, .host = host, .log = log};
	for (size_t peer = 0; peer < chaos->plan->node_count; peer++)
		if (plan_is_liar(chaos->plan, peer) && !chaos->has_ended)
			transfer->limits[peer] = size;
		else
			transfer->limits[peer] =
				before + (serves_honest ? below(chaos, size - before) : 0);
	net_run(chaos->net, SERVING_MS_MAX / 4 + below(chaos, SERVING_MS_MAX * 3 / 4));
	transfer->is_active = false;
	if (chaos->has_ended && plan_is_tenant(chaos->plan, log))
		chaos_keep_batches(chaos, log, before, &transfer->batches);
	chaos_trace(chaos, host, "dies while it sends entries %" PRIu64 " to %" PRIu64 " of log %u",
		    before, size, log);
	chaos_kill(chaos, host, for_ms);
	chaos->result->counts[CHAOS_BROKEN_TRANSFERS]++;
	return true;
}

void chaos_transfer_fault(struct chaos *chaos, const struct plan_fault *fault)
{
	(void)die_during_transfer(chaos, (uint32_t)fault->node, (unsigned)fault->number,
				  fault->for_ms); /* the member may be unable to publish */
}

/* --- dying for good --------------------------------------------------------------------------- */

/* Node 0 must stay, because it joins the nodes behind NAT. */
static bool may_die(struct chaos *chaos, uint32_t log)
{
	size_t host = chaos->members[log].host;

	return host != 0 && chaos_is_honest(chaos, host) && !chaos->members[log].is_gone &&
	       !chaos_is_distrusted(chaos, log);
}

static bool is_receiver(struct chaos *chaos, size_t node)
{
	return chaos_is_honest(chaos, node) && net_is_up(chaos->net, node);
}

/* Returns a receiver that is not connected or lacks a part that another has; or SIZE_MAX. */
static size_t find_behind(struct chaos *chaos, uint32_t log, uint64_t *longest)
{
	uint64_t connected = chaos_find_connected(chaos, 0);

	for (size_t node = 0; node < chaos->plan->node_count; node++)
		if (is_receiver(chaos, node))
			*longest = MAX(*longest, chaos_status(chaos, node, log).size);
	for (size_t node = 0; node < chaos->plan->node_count; node++)
		if (is_receiver(chaos, node) && ((connected >> node & 1) == 0 ||
						 chaos_status(chaos, node, log).size < *longest))
			return node;
	return SIZE_MAX;
}

/* Run until all receivers are connected and hold at least `longest` entries, and equally many. */
static void await_agreement(struct chaos *chaos, uint32_t log, uint64_t longest,
			    const char *invariant)
{
	uint64_t end_ms = net_now_ms(chaos->net) + SHARING_MS_MAX;
	size_t behind, host = chaos->members[log].host;

	while ((behind = find_behind(chaos, log, &longest)) != SIZE_MAX) {
		if (net_now_ms(chaos->net) >= end_ms)
			chaos_fail(chaos,
				   "invariant %s: after the loss of the host of log %u, node %zu "
				   "holds "
				   "%" PRIu64 " of %" PRIu64 " entries",
				   invariant, log, behind, chaos_status(chaos, behind, log).size,
				   longest);
		if (net_is_up(chaos->net, host))
			chaos_override_if_cut_off(chaos, host);
		chaos_pass(chaos, STEP_MS);
	}
}

/* The host of a hosted member makes a backup first, and the member has a browser key. */
static bool lose_host(struct chaos *chaos, uint32_t log)
{
	size_t host = chaos->members[log].host;

	if (!may_die(chaos, log) || !net_is_up(chaos->net, host))
		return false;
	if (plan_is_tenant(chaos->plan, log)) {
		chaos_key(chaos, chaos->charter, log)->is_kept = false;
		chaos_kill(chaos, host, 0);
		net_keep(chaos->net, host);
		chaos_tend(chaos);
		chaos_pass(chaos, RETURN_MS);
	}
	return die_during_transfer(chaos, log, WRITER_IDS, UINT32_MAX);
}

/* No node has the end of the last batches, but their signer has. */
static void restore_and_resend(struct chaos *chaos, uint32_t log)
{
	size_t host = chaos->members[log].host;

	net_restore(chaos->net, host);
	chaos_note_loss(chaos, host);
	chaos_kill(chaos, host, 0);
	chaos_tend(chaos);
	chaos_pass(chaos, below(chaos, RETURN_MS));
	chaos_resend(chaos, log, catalog_buffer_span(&chaos->transfer.batches));
	catalog_buffer_close(&chaos->transfer.batches);
	chaos_publish(chaos, log, 1);
	await_agreement(chaos, log, truth_size(chaos->truth, log, chaos->charter) + 1, "L6");
	chaos->result->counts[CHAOS_RESENDS]++;
}

void chaos_transfer_finale(struct chaos *chaos)
{
	uint32_t log = (uint32_t)(chaos->plan->founded + chaos->plan->tenant_count - 1);
	struct catalog_log_status status;

	while (log > 0 && !lose_host(chaos, log))
		log--;
	if (log == 0)
		return;
	for (size_t node = 0; node < chaos->plan->node_count; node++)
		if (is_receiver(chaos, node) && below(chaos, 4) > 0)
			chaos_kill(chaos, node, 0);
	chaos_tend(chaos);
	await_agreement(chaos, log, 0, "L3");
	status = chaos_status(chaos, 0, log);
	chaos->result->counts[CHAOS_SHARED_PARTS] += status.size > status.settled;
	if (plan_is_tenant(chaos->plan, log))
		restore_and_resend(chaos, log);
}
