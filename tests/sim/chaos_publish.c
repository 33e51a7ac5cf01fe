/* tests/sim/chaos_publish.c - members publish, if they may; the malicious ones also what they must
 * not. */
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/publish/publisher.h"
#include "gossip/confirm.h"
#include "tests/sim/chaos_state.h"
#include "tests/sim/writer.h"

/* --- publishing ------------------------------------------------------------------------------- */

bool chaos_committed(struct chaos *chaos, size_t node, int r)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	uint64_t before = truth_size(chaos->truth, (uint32_t)node, charter);
	struct chaos_key *key = chaos_key(chaos, charter, node);
	struct catalog_log_status status;

	if (!chaos_is_alive(chaos, node))
		return false; /* whether it is durable shows when it starts again */
	chaos_learn(chaos, node, (uint32_t)node);
	if (r != 0 && !plan_is_liar(chaos->plan, node) &&
	    truth_size(chaos->truth, (uint32_t)node, charter) != before)
		chaos_fail(chaos, "node %zu published, and was told that it failed (%d)", node, r);
	status = chaos_status(chaos, node, (uint32_t)node);
	chaos_trace(chaos, node, "commits (%d), and has %llu entries", r,
		    (unsigned long long)status.size);
	if (r == 0) {
		key->acknowledged = status.size;
		key->acknowledged_root = status.root;
		chaos->result->batches++;
		chaos->members[node].must_adopt = true;
	}
	chaos_check_node(chaos, node);
	net_published(chaos->net, node);
	return r == 0;
}

static void publish_as(struct chaos *chaos, size_t node, uint32_t member, unsigned count,
		       bool only_erases)
{
	struct writer_batch batch = {.node = node,
				     .member = member,
				     .secret = net_secret(chaos->net, member),
				     .count = count,
				     .only_erases = only_erases,
				     .may_erase = chaos->plan->erases &&
						  !plan_is_liar(chaos->plan, member)};
	int r = writer_publish(chaos->net, &batch, &chaos->random);

	if (member == node) {
		(void)chaos_committed(chaos, node, r); /* a failed batch is not repeated */
	} else if (chaos_is_alive(chaos, node)) {
		chaos_learn(chaos, node, member);
		net_published(chaos->net, node);
	}
}

static int try_publisher(struct chaos *chaos, size_t node)
{
	struct catalog_publisher *publisher = NULL;
	int r = catalog_publisher_new(net_store(chaos->net, node), net_charter(chaos->net, node),
				      (uint32_t)node, net_secret(chaos->net, node), &publisher);

	catalog_publisher_free(publisher);
	return r;
}

bool chaos_may_sign(struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	const struct catalog_member *member = catalog_charter_member(charter, (uint32_t)node);
	struct gossip_confirm confirm;
	struct catalog_log_status status;
	uint64_t known;

	gossip_confirm_look(net_gossip(chaos->net, node), &confirm);
	if (!confirm.is_confirmed || member == NULL || member->standing != CATALOG_STANDING_MEMBER)
		return false;
	status = chaos_status(chaos, node, (uint32_t)node);
	known = truth_size(chaos->truth, (uint32_t)node, charter);
	if (status.size >= known || plan_is_liar(chaos->plan, node) ||
	    chaos_key(chaos, charter, node)->is_stolen)
		return true;
	if (try_publisher(chaos, node) == 0)
		chaos_fail(chaos, "node %zu may sign, with %llu of the %llu entries of its log",
			   node, (unsigned long long)status.size, (unsigned long long)known);
	return false;
}

bool chaos_prepare(struct chaos *chaos, size_t node)
{
	return net_is_up(chaos->net, node) && chaos_may_sign(chaos, node) &&
	       chaos_finish_rotation(chaos, node);
}

static void change(struct chaos *chaos, size_t node, unsigned count, bool only_erases)
{
	if (plan_is_tenant(chaos->plan, node)) {
		chaos->members[node].wanted = count;
		chaos->members[node].wants_erasures = only_erases;
	} else if (chaos_prepare(chaos, node)) {
		publish_as(chaos, node, (uint32_t)node, count, only_erases);
	}
}

void chaos_publish(struct chaos *chaos, size_t node, unsigned count)
{
	change(chaos, node, count, false);
}

void chaos_erase(struct chaos *chaos, size_t node, unsigned count)
{
	change(chaos, node, count, true);
}

void chaos_correct_time(struct chaos *chaos, size_t node)
{
	struct catalog_publisher *publisher = NULL;
	int64_t now_s = net_clock_s(chaos->net, node);
	struct catalog_txn *txn = chaos_read(chaos, node);
	int r = catalog_publisher_needs_state(txn, net_charter(chaos->net, node), (uint32_t)node,
					      now_s);

	catalog_store_end(txn);
	CHAOS_MUST(chaos, r >= 0);
	if (r == 0 || !chaos_prepare(chaos, node))
		return;
	chaos_trace(chaos, node, "signs a new state");
	r = catalog_publisher_new(net_store(chaos->net, node), net_charter(chaos->net, node),
				  (uint32_t)node, net_secret(chaos->net, node), &publisher);
	if (r == 0)
		r = catalog_publisher_sign_state(publisher, now_s, net_salt(chaos->net));
	catalog_publisher_free(publisher);
	(void)chaos_committed(chaos, node, r); /* the next look retries */
}

/* Add an erasure for each erased listing that the node does not withdraw by itself, because it has
 * received the text or a hole.  Returns their number. */
unsigned chaos_add_erasures(struct chaos *chaos, uint32_t log, struct catalog_publisher *publisher)
{
	size_t node = chaos->members[log].host;
	unsigned count = 0;

	for (uint64_t i = 0;
	     (i = truth_next_erased(chaos->truth, log, chaos->charter, i)) != UINT64_MAX; i++) {
		struct catalog_txn *txn = chaos_read(chaos, node);
		struct catalog_buffer bytes = {0};
		struct catalog_erased hole;
		struct catalog_entry put;
		const char *id = NULL;
		int r = catalog_log_read(txn, log, i, &bytes);

		if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &put) == 0)
			id = put.id;
		else if (catalog_erased_get(txn, log, i, &hole) == 0 && hole.is_received)
			id = hole.id;
		catalog_store_end(txn);
		if (id != NULL) {
			chaos_trace(chaos, node, "erases %s again", id);
			r = catalog_publisher_withdraw(publisher, id, CATALOG_PUBLISHER_ERASE,
						       NULL, net_clock_s(chaos->net, node),
						       net_salt(chaos->net));
			count += r == 0;
		}
		catalog_buffer_close(&bytes);
	}
	return count;
}

bool chaos_repeat_erasures(struct chaos *chaos, size_t node)
{
	struct catalog_publisher *publisher;
	unsigned count;
	int r;

	if (!chaos_prepare(chaos, node) ||
	    catalog_publisher_new(net_store(chaos->net, node), net_charter(chaos->net, node),
				  (uint32_t)node, net_secret(chaos->net, node), &publisher) != 0)
		return false;
	count = chaos_add_erasures(chaos, (uint32_t)node, publisher);
	r = catalog_publisher_flush(publisher, net_clock_s(chaos->net, node), net_salt(chaos->net));
	catalog_publisher_free(publisher);
	return count > 0 && chaos_committed(chaos, node, r);
}

void chaos_fork(struct chaos *chaos, const struct plan_fault *fault)
{
	unsigned count = (unsigned)fault->number;

	if (fault->other != fault->node && net_is_up(chaos->net, fault->other) &&
	    net_is_up(chaos->net, fault->node)) {
		publish_as(chaos, fault->other, (uint32_t)fault->node, count, false);
		if (!net_is_up(chaos->net, fault->other))
			chaos->members[fault->other].forgery = fault; /* the batch may be durable */
		count++;
	}
	chaos_publish(chaos, fault->node, count);
}

void chaos_falsify(struct chaos *chaos, size_t node)
{
	struct writer_batch batch = {.node = node, .member = (uint32_t)node};

	if (!net_is_up(chaos->net, node) || !chaos_may_sign(chaos, node))
		return;
	batch.secret = net_secret(chaos->net, node);
	if (writer_falsify(chaos->net, &batch, &chaos->random) == 0)
		chaos->result->lies++;
	if (!chaos_is_alive(chaos, node))
		return;
	chaos_learn(chaos, node, (uint32_t)node);
	net_published(chaos->net, node);
}

/* --- forging ---------------------------------------------------------------------------------- */

struct forgery {
	uint32_t log;
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note;
};

static int forge_body(struct catalog_txn *txn, void *arg)
{
	const struct forgery *forgery = arg;

	return catalog_log_target(txn, forgery->log, &forgery->checkpoint,
				  catalog_buffer_span(&forgery->note));
}

/* A malicious node believes its own forgery, and tells it. */
void chaos_forge(struct chaos *chaos, const struct plan_fault *fault)
{
	const struct catalog_member *member;
	struct forgery forgery = {.log = (uint32_t)fault->other};
	struct catalog_secret secret;

	if (!net_is_up(chaos->net, fault->node) || plan_is_liar(chaos->plan, fault->other))
		return;
	member = catalog_charter_member(net_charter(chaos->net, fault->node), forgery.log);
	if (member == NULL)
		return;
	catalog_checkpoint_origin(catalog_charter_federation(chaos->charter), member->name,
				  forgery.checkpoint.origin);
	forgery.checkpoint.size = chaos_status(chaos, fault->node, forgery.log).target_size + 1 +
				  gossip_random_below(&chaos->random, 20);
	forgery.checkpoint.root.bytes[0] = (uint8_t)gossip_random_next(&chaos->random);
	secret = *net_secret(chaos->net, fault->node);
	memcpy(secret.bytes + 32, member->key.bytes, 32); /* it names the key that it has not */
	if (catalog_checkpoint_sign(&forgery.checkpoint, &secret, &forgery.note) != 0)
		abort(); /* no memory */
	if (catalog_store_write(net_store(chaos->net, fault->node), forge_body, &forgery) == 0) {
		chaos->members[fault->node].has_forged = true;
		chaos->result->lies++;
	}
	catalog_buffer_close(&forgery.note);
	if (chaos_is_alive(chaos, fault->node))
		net_moved(chaos->net, fault->node);
}
