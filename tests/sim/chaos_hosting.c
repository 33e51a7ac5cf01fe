/* tests/sim/chaos_hosting.c - hosted members, which follow docs/reference/hosting.md.
 *
 * A hosted member, or tenant, has a member number, but its node never starts.  It retries a change
 * at every step, and so publishes as soon as its host allows that.  For example, a host is restored
 * to 7 of the tenant's 12 entries.  If it allows a batch before it has all 12, the run fails.
 *
 * With a kept key, the publisher writes to the host's store, as in node/answer/kept.c.  A browser
 * is a publisher on a copy of that store, and sends its batch to node/hosting/batch.c.  It asks no
 * other nodes, as if they had no public URL.  No host is malicious, because neither kind of key
 * protects against that (docs/security.md).
 */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/signed.h"
#include "catalog/search/index/subscriber.h"
#include "gossip/confirm.h"
#include "node/hosting/batch.h"
#include "node/hosting/list.h"
#include "tests/sim/chaos_state.h"
#include "tests/sim/writer.h"

/* A tenant as its running host sees it. */
struct tenant {
	struct chaos *chaos;
	uint32_t log;
	size_t host;
	struct catalog_store *store;
	const struct catalog_charter *charter;
	const struct catalog_member *member;
	struct chaos_key *key;
	struct catalog_log_status status;
};

/* Returns false if the host is down. */
static bool look(struct chaos *chaos, uint32_t log, struct tenant *ret_tenant)
{
	size_t host = chaos->members[log].host;
	const struct catalog_charter *charter = net_charter(chaos->net, host);

	if (!net_is_up(chaos->net, host))
		return false;
	*ret_tenant = (struct tenant){.chaos = chaos,
				      .log = log,
				      .host = host,
				      .store = net_store(chaos->net, host),
				      .charter = charter,
				      .member = catalog_charter_member(charter, log),
				      .key = chaos_key(chaos, charter, log),
				      .status = chaos_status(chaos, host, log)};
	return true;
}

/* --- the host --------------------------------------------------------------------------------- */

bool chaos_has_host_list(struct catalog_store *store)
{
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r;

	if (catalog_store_begin(store, &txn) != 0)
		abort();
	r = node_hosting_list_next(txn, "", &row);
	catalog_store_end(txn);
	return r == 0;
}

/* `fedcat host add`, which the operator repeats after a restore. */
static int add_to_list(struct catalog_txn *txn, void *arg)
{
	const struct tenant *tenant = arg;

	return node_hosting_list_add(txn, tenant->member->name,
				     net_clock_s(tenant->chaos->net, tenant->host));
}

/* The conditions of node/answer/kept.c, or of node/answer/hosted_state.c and the browser. */
static bool meets_conditions(const struct tenant *tenant)
{
	const struct catalog_log_status *status = &tenant->status;
	struct gossip_confirm_logs logs;
	struct catalog_charter_line line;
	struct catalog_txn *txn = chaos_read(tenant->chaos, tenant->host);
	int spent = catalog_signed_is_spent(txn, tenant->log, &tenant->member->key);

	catalog_store_end(txn);
	CHAOS_MUST(tenant->chaos, catalog_charter_line(tenant->charter, tenant->log,
						       CATALOG_CHARTER_NEWEST, &line) == 0);
	gossip_confirm_look_logs(net_gossip(tenant->chaos->net, tenant->host), &logs);
	return tenant->member->standing == CATALOG_STANDING_MEMBER && spent == 0 &&
	       status->health == CATALOG_LOG_GOOD && status->size == status->target_size &&
	       status->size >= line.size && status->size >= tenant->key->remembered &&
	       (tenant->key->is_kept ? gossip_confirm_has_log(&logs, tenant->log)
				     : gossip_confirm_accepts_batch(&logs, tenant->log));
}

bool chaos_tenant_may_sign(struct chaos *chaos, uint32_t log)
{
	struct tenant tenant;
	uint64_t known;

	if (!look(chaos, log, &tenant) || tenant.key->is_in_doubt || !meets_conditions(&tenant))
		return false;
	known = truth_size(chaos->truth, log, tenant.charter);
	if (tenant.status.size < known && !tenant.key->is_stolen)
		chaos_fail(chaos, "host %zu lets member %u sign, with %llu of its %llu entries",
			   tenant.host, log, (unsigned long long)tenant.status.size,
			   (unsigned long long)known);
	return true;
}

/* --- batches ---------------------------------------------------------------------------------- */

/* Commit the wanted changes to a store, with details that name the host. */
static int sign(const struct tenant *tenant, struct catalog_store *store)
{
	struct chaos *chaos = tenant->chaos;
	struct writer_batch batch = {.count = chaos->members[tenant->log].wanted,
				     .may_erase = chaos->plan->erases,
				     .only_erases = chaos->members[tenant->log].wants_erasures};
	int64_t now_s = net_clock_s(chaos->net, tenant->host);
	struct catalog_value *details = catalog_map_new();
	struct catalog_publisher *publisher;
	enum catalog_publisher_outcome outcome;
	struct catalog_buffer body = {0};
	int r;

	catalog_map_text(&details, "host",
			 catalog_charter_member(tenant->charter, (uint32_t)tenant->host)->name);
	CHAOS_MUST(chaos, details != NULL && catalog_value_encode(details, &body) == 0);
	CHAOS_MUST(chaos, catalog_publisher_new(store, tenant->charter, tenant->log,
						&tenant->key->secret, &publisher) == 0);
	r = catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID,
				     catalog_buffer_span(&body), now_s, net_salt(chaos->net),
				     &outcome);
	if (r == 0 && (!chaos->may_mend || chaos_add_erasures(chaos, tenant->log, publisher) == 0))
		r = writer_add(publisher, &batch,
			       (unsigned)gossip_random_below(&chaos->random, WRITER_IDS), now_s,
			       &chaos->random);
	if (r == 0)
		r = catalog_publisher_sign_state(publisher, now_s, net_salt(chaos->net));
	catalog_publisher_free(publisher);
	catalog_buffer_close(&body);
	catalog_value_free(details);
	return r;
}

static void write_bundle(const struct tenant *tenant, struct catalog_txn *txn,
			 struct catalog_buffer *bundle)
{
	struct chaos *chaos = tenant->chaos;
	struct catalog_bundle_writer *writer;
	struct catalog_buffer part = {0};
	uint64_t size, from;

	CHAOS_MUST(chaos, catalog_bundle_writer_new(catalog_charter_federation(tenant->charter),
						    bundle, &writer) == 0);
	CHAOS_MUST(chaos, catalog_bundle_head_of(txn, tenant->log, &size, &part) == 0);
	CHAOS_MUST(chaos, catalog_bundle_write_head(writer, tenant->log, catalog_buffer_span(&part),
						    bundle) == 0);
	for (uint64_t at = tenant->status.size; at < size;) {
		part.len = 0;
		CHAOS_MUST(chaos, catalog_bundle_chunk_of(txn, tenant->log, at, size, &part, &from,
							  &at) == 0);
		CHAOS_MUST(chaos, catalog_bundle_write_chunk(writer, catalog_buffer_span(&part),
							     bundle) == 0);
	}
	CHAOS_MUST(chaos, catalog_bundle_write_end(writer, bundle) == 0);
	catalog_bundle_writer_free(writer);
	catalog_buffer_close(&part);
}

/* sim_chaos.c creates and removes TMPDIR for each run. */
static void sign_in_browser(const struct tenant *tenant, struct catalog_buffer *bundle)
{
	const char *dir = getenv("TMPDIR");
	struct chaos *chaos = tenant->chaos;
	struct catalog_store *copy;
	struct catalog_txn *txn;
	char path[PATH_MAX];

	CHAOS_MUST(chaos, dir != NULL && catalog_store_copy(tenant->store, dir) == 0);
	CHAOS_MUST(chaos, catalog_store_open(dir, 1, &catalog_index_subscriber, &copy) == 0);
	catalog_store_leave_search(copy);
	CHAOS_MUST(chaos, sign(tenant, copy) == 0 && catalog_store_begin(copy, &txn) == 0);
	write_bundle(tenant, txn, bundle);
	catalog_store_end(txn);
	catalog_store_close(copy);
	snprintf(path, sizeof path, "%s/data.mdb", dir);
	CHAOS_MUST(chaos, unlink(path) == 0);
}

/* The host has just offered its state, so only its disk may prevent the batch. */
static int send_bundle(const struct tenant *tenant, struct catalog_span bundle, bool is_resend)
{
	struct node_hosting_batch batch = {.store = tenant->store,
					   .charter = tenant->charter,
					   .now_s = net_clock_s(tenant->chaos->net, tenant->host)};
	struct catalog_value *answer;
	struct node_error error;
	int r;

	batch.bundle = bundle;
	batch.is_resend = is_resend;
	r = node_hosting_batch_submit(&batch, &answer, &error);
	if (r == 0 && catalog_value_get(answer, "code") != NULL)
		chaos_fail(tenant->chaos, "invariant L6: host %zu refuses a batch: %.300s",
			   tenant->host, catalog_value_get_text(answer, "detail"));
	catalog_value_free(answer);
	return r;
}

static int submit(const struct tenant *tenant)
{
	struct catalog_buffer bundle = {0};
	int r;

	sign_in_browser(tenant, &bundle);
	r = send_bundle(tenant, catalog_buffer_span(&bundle), false);
	catalog_buffer_close(&bundle);
	return r;
}

void chaos_keep_batches(struct chaos *chaos, uint32_t log, uint64_t from,
			struct catalog_buffer *ret_bundle)
{
	struct catalog_txn *txn;
	struct tenant tenant;

	CHAOS_MUST(chaos, look(chaos, log, &tenant));
	tenant.status.size = from;
	txn = chaos_read(chaos, tenant.host);
	write_bundle(&tenant, txn, ret_bundle);
	catalog_store_end(txn);
}

void chaos_resend(struct chaos *chaos, uint32_t log, struct catalog_span bundle)
{
	struct tenant tenant;
	int r;

	CHAOS_MUST(chaos, look(chaos, log, &tenant));
	r = catalog_store_write(tenant.store, add_to_list, &tenant);
	CHAOS_MUST(chaos, (r == 0 || r == -EEXIST) && send_bundle(&tenant, bundle, true) == 0);
	chaos_check_node(chaos, tenant.host);
	net_moved(chaos->net, tenant.host);
}

/* The member sees whether the host has stored its batch. */
static void settle(struct chaos *chaos, uint32_t log, struct chaos_key *key)
{
	char why[TRUTH_WHY_BYTES];

	if (!truth_learn(chaos->truth, net_store(chaos->net, key->host),
			 net_charter(chaos->net, key->host), log, TRUTH_MEMBER, why))
		chaos_fail(chaos, "host %zu: %.300s", key->host, why);
	key->is_in_doubt = false;
	key->remembered = key->acknowledged = chaos_status(chaos, key->host, log).size;
}

/* Whether the log names another host. */
static bool is_arriving(const struct tenant *tenant)
{
	struct catalog_txn *txn = chaos_read(tenant->chaos, tenant->host);
	struct catalog_details_hosting hosting;
	const struct catalog_member *named;

	CHAOS_MUST(tenant->chaos, catalog_details_hosting(txn, tenant->log, &hosting) == 0);
	catalog_store_end(txn);
	named = catalog_charter_member_named(tenant->charter, hosting.host);
	return named != NULL && named->index != tenant->host;
}

static void publish(struct tenant *tenant)
{
	struct chaos *chaos = tenant->chaos;
	struct chaos_key *key = tenant->key;
	bool moves = is_arriving(tenant);
	int r = catalog_store_write(tenant->store, add_to_list, tenant);

	if (!chaos_is_alive(chaos, tenant->host) || (r != 0 && r != -EEXIST))
		return;
	chaos->members[tenant->log].hosts |= (uint64_t)1 << tenant->host;
	key->host = tenant->host;
	key->is_in_doubt = true;
	r = key->is_kept ? sign(tenant, tenant->store) : submit(tenant);
	chaos->members[tenant->log].wanted = 0; /* a failed batch is not repeated */
	if (!chaos_is_alive(chaos, tenant->host))
		return;
	settle(chaos, tenant->log, key);
	chaos_trace(chaos, tenant->host, "commits for member %u, %s key (%d), and has %llu entries",
		    tenant->log, key->is_kept ? "kept" : "browser", r,
		    (unsigned long long)key->acknowledged);
	CHAOS_MUST(chaos, (r == 0) == (key->acknowledged > tenant->status.size));
	CHAOS_MUST(chaos, r == 0 || !chaos->has_ended);
	chaos->result->counts[key->is_kept ? CHAOS_KEPT_BATCHES : CHAOS_BROWSER_BATCHES] += r == 0;
	chaos->result->counts[CHAOS_MOVES] += r == 0 && moves;
	chaos_check_node(chaos, tenant->host);
	net_moved(chaos->net, tenant->host);
}

void chaos_tenant_step(struct chaos *chaos, uint32_t log)
{
	struct chaos_member *member = &chaos->members[log];
	struct tenant tenant;

	if (chaos->members[member->host].is_gone)
		chaos_move(chaos, log, 0);
	if (chaos_tenant_may_sign(chaos, log) && member->wanted > 0 && look(chaos, log, &tenant))
		publish(&tenant);
}

/* --- faults ----------------------------------------------------------------------------------- */

/* The member opens its recovery file, and waits until the new host shows its last change. */
void chaos_move(struct chaos *chaos, uint32_t log, size_t host)
{
	struct chaos_member *member = &chaos->members[log];

	chaos_trace(chaos, host, "invites member %u", log);
	member->host = host;
	member->wanted = 1;
	for (size_t i = 0; i < member->secret_count; i++) {
		member->keys[i].is_kept = false;
		member->keys[i].remembered = member->keys[i].acknowledged;
	}
}

/* A member that changes hosts, or whose batch was revoked, still looks for its last change. */
void chaos_change_device(struct chaos *chaos, uint32_t log)
{
	struct chaos_key *key = chaos_key(chaos, chaos->charter, log);

	if (!key->is_kept && key->host == chaos->members[log].host && !key->was_revoked)
		key->remembered = 0;
}

void chaos_observe_tenants(struct chaos *chaos, size_t node)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);

	for (uint32_t log = (uint32_t)chaos->plan->founded; plan_is_tenant(chaos->plan, log);
	     log++) {
		for (size_t i = 0; i < chaos->members[log].secret_count; i++) {
			struct chaos_key *key = &chaos->members[log].keys[i];
			struct catalog_key public = chaos_public_key(key);
			const struct catalog_key *valid;

			if (key->host == node && key->is_in_doubt)
				settle(chaos, log, key);
			if (key->host != node || key->acknowledged == 0 ||
			    chaos->members[node].is_behind)
				continue;
			valid = catalog_charter_key(charter, log, key->acknowledged);
			key->was_revoked |= key->acknowledged > catalog_charter_end(charter, log) ||
					    valid == NULL ||
					    memcmp(valid, &public, sizeof public) != 0;
			if (key->was_revoked && !key->is_kept)
				key->remembered = key->acknowledged;
		}
	}
}

/* A restored key file knows no more than the restored store.  A lost store leaves the file. */
void chaos_restore_host(struct chaos *chaos, size_t node)
{
	bool is_host = false, is_behind = false;

	for (size_t log = chaos->plan->founded; plan_is_tenant(chaos->plan, log); log++) {
		struct chaos_member *member = &chaos->members[log];

		if (member->host != node)
			continue;
		is_host = true;
		is_behind |= member->backup_max[node] < member->stored_max[node];
		for (size_t i = 0; i < member->secret_count; i++)
			if (member->keys[i].is_kept)
				member->keys[i].remembered = 0;
	}
	chaos->result->counts[CHAOS_RESTORED_HOSTS] += is_host;
	chaos->result->counts[CHAOS_OUTDATED_HOSTS] += is_behind;
}
