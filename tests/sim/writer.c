#include "tests/sim/writer.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "catalog/ledger/proof/checkpoint.h"
#include "catalog/model/entry.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/base/value.h"

static void must(bool holds)
{
	if (!holds)
		abort(); /* no memory */
}

static struct catalog_value *listing_of(const char *id, uint64_t number)
{
	struct catalog_value *listing = catalog_value_new_map(), *titles = catalog_value_new_map();
	char title[100];

	snprintf(title, sizeof title, "About %s, as of %llx", id, (unsigned long long)number);
	must(catalog_value_set(titles, "en", catalog_value_new_string(title)) == 0 &&
	     catalog_value_set(listing, "title", titles) == 0);
	return listing;
}

static void salt_of(struct gossip_random *random, uint8_t salt[CATALOG_ENTRY_SALT_BYTES])
{
	for (size_t i = 0; i < CATALOG_ENTRY_SALT_BYTES; i++)
		salt[i] = (uint8_t)gossip_random_next(random);
}

static int change(struct catalog_publisher *publisher, unsigned number, bool may_erase,
		  int64_t now_s, struct gossip_random *random)
{
	enum catalog_publisher_withdrawal how = may_erase && gossip_random_below(random, 2) == 0
							? CATALOG_PUBLISHER_ERASE
							: CATALOG_PUBLISHER_WITHDRAW;
	enum catalog_publisher_outcome outcome;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_value *listing;
	char id[32];
	int r;

	snprintf(id, sizeof id, "dataset-%u", number % WRITER_IDS);
	salt_of(random, salt);
	if (gossip_random_below(random, 5) == 0) {
		r = catalog_publisher_withdraw(publisher, id, how, "late", now_s, salt);
		return r == -ENOENT ? 0 : r;
	}
	listing = listing_of(id, gossip_random_next(random));
	r = catalog_publisher_put(publisher, id, listing, now_s, salt, &outcome);
	catalog_value_free(listing);
	return r;
}

static int erase(struct catalog_publisher *publisher, unsigned first, unsigned count, int64_t now_s,
		 struct gossip_random *random)
{
	int r = 0;

	for (unsigned i = 0; i < WRITER_IDS && count > 0 && (r == 0 || r == -ENOENT); i++) {
		uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
		char id[32];

		snprintf(id, sizeof id, "dataset-%u", (first + i) % WRITER_IDS);
		salt_of(random, salt);
		r = catalog_publisher_withdraw(publisher, id, CATALOG_PUBLISHER_ERASE, NULL, now_s,
					       salt);
		count -= r == 0;
	}
	return r == -ENOENT ? 0 : r;
}

int writer_add(struct catalog_publisher *publisher, const struct writer_batch *batch, unsigned first,
	       int64_t now_s, struct gossip_random *random)
{
	int r = 0;

	/* Each of another listing: a second change of one would begin a batch of its own. */
	assert(batch->count <= WRITER_IDS);
	if (batch->only_erases)
		return erase(publisher, first, batch->count, now_s, random);
	for (unsigned i = 0; i < batch->count && r == 0; i++)
		r = change(publisher, first + i, batch->may_erase, now_s, random);
	return r;
}

int writer_publish(struct net *net, const struct writer_batch *batch, struct gossip_random *random)
{
	struct catalog_publisher *publisher;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	int64_t now_s = net_clock_s(net, batch->node);
	unsigned first = (unsigned)gossip_random_below(random, WRITER_IDS);
	int r = catalog_publisher_new(net_store(net, batch->node), net_charter(net, batch->node),
				      batch->member, batch->secret, &publisher);

	if (r != 0)
		return r;
	r = writer_add(publisher, batch, first, now_s, random);
	salt_of(random, salt);
	if (r == 0)
		r = catalog_publisher_flush(publisher, now_s, salt);
	catalog_publisher_free(publisher);
	return r;
}

int writer_append(struct net *net, size_t node, const struct catalog_seat_batch *batch,
		  struct gossip_random *random)
{
	struct catalog_publisher *publisher = NULL;
	enum catalog_publisher_outcome outcome;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	int64_t now_s = net_clock_s(net, node);
	int r = catalog_publisher_new(net_store(net, node), net_charter(net, node), (uint32_t)node,
				      net_secret(net, node), &publisher);

	salt_of(random, salt);
	for (size_t i = 0; i < batch->count && r == 0; i++)
		r = catalog_publisher_append(publisher, batch->entries[i].kind, batch->entries[i].id,
					     catalog_buffer_span(&batch->entries[i].body), now_s,
					     salt, &outcome);
	if (r == 0)
		r = catalog_publisher_flush(publisher, now_s, salt);
	catalog_publisher_free(publisher);
	return r;
}

/* --- a false view ----------------------------------------------------------------------------- */

struct falsity {
	const struct catalog_charter *charter;
	const struct writer_batch *batch;
	struct catalog_entry entry;
};

/* An entry of the log's own counts, and of a view root that is another. */
static int append_state(struct catalog_txn *txn, struct falsity *falsity,
			const struct catalog_member *member)
{
	struct catalog_buffer body = {0}, bytes = {0};
	struct catalog_log_status status;
	struct catalog_state state;
	struct catalog_span span;
	int r = catalog_log_status(txn, member->index, &status);

	if (r != 0)
		return r;
	state = (struct catalog_state){status.live, status.withdrawn, status.view_root};
	state.view_root.bytes[0] ^= 1;
	must(catalog_entry_encode_state(&state, &body) == 0);
	falsity->entry.body = catalog_buffer_span(&body);
	must(catalog_entry_encode(&falsity->entry, &bytes) == 0);
	span = catalog_buffer_span(&bytes);
	r = catalog_log_append(txn, member, &span, 1);
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	return r;
}

static int falsify_body(struct catalog_txn *txn, void *arg)
{
	struct falsity *falsity = arg;
	const struct catalog_member *member =
		catalog_charter_member(falsity->charter, falsity->batch->member);
	struct catalog_checkpoint checkpoint = {0};
	struct catalog_buffer note = {0};
	struct catalog_log_status status;
	int r = append_state(txn, falsity, member);

	if (r == 0)
		r = catalog_log_status(txn, member->index, &status);
	if (r != 0)
		return r;
	catalog_checkpoint_origin(catalog_charter_federation(falsity->charter), member->name,
				  checkpoint.origin);
	checkpoint.size = status.size;
	checkpoint.root = status.root;
	must(catalog_checkpoint_sign(&checkpoint, falsity->batch->secret, &note) == 0);
	r = catalog_log_target(txn, member->index, &checkpoint, catalog_buffer_span(&note));
	catalog_buffer_close(&note);
	return r;
}

int writer_falsify(struct net *net, const struct writer_batch *batch, struct gossip_random *random)
{
	struct falsity falsity = {.charter = net_charter(net, batch->node),
				  .batch = batch,
				  .entry = {.kind = CATALOG_ENTRY_STATE,
					    .time_s = net_clock_s(net, batch->node),
					    .prev = CATALOG_ENTRY_PREV_NONE}};

	salt_of(random, falsity.entry.salt);
	return catalog_store_write(net_store(net, batch->node), falsify_body, &falsity);
}
