#include "tests/sim/listings.h"

#include <stdio.h>

#include "catalog/base/value.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/upkeep/audit.h"
#include "tests/sim/net_state.h"

#define DAY_S 86400

static struct catalog_txn *begin(size_t node)
{
	struct catalog_txn *txn = NULL;

	net_must(catalog_store_begin(net_store(faulty.net, node), &txn) == 0, "read a store");
	return txn;
}

void listings_add(struct catalog_publisher *publisher, unsigned first, unsigned count,
		  unsigned version)
{
	for (unsigned i = first; i < first + count; i++) {
		struct catalog_value *listing = catalog_value_new_map();
		struct catalog_value *title = catalog_value_new_map();
		enum catalog_publisher_outcome outcome;
		char text[64];

		snprintf(text, sizeof text, "Listing %u, version %u", i, version);
		net_must(catalog_value_set(title, "en", catalog_value_new_string(text)) == 0 &&
				 catalog_value_set(listing, "title", title) == 0,
			 "memory");
		snprintf(text, sizeof text, "dataset-%u", i);
		net_must(catalog_publisher_put(publisher, text, listing, net_clock_s(faulty.net, 0),
					       net_salt(faulty.net), &outcome) == 0,
			 "publish");
		catalog_value_free(listing);
	}
}

void listings_put(size_t node, uint32_t member, unsigned first, unsigned count, unsigned version)
{
	struct catalog_secret secret = *net_secret(faulty.net, node);
	struct catalog_publisher *publisher = NULL;

	if (member != node)
		net_tenant_secret(member, &secret);
	net_must(catalog_publisher_new(net_store(faulty.net, node), net_charter(faulty.net, node),
				       member, &secret, &publisher) == 0,
		 "make a publisher");
	listings_add(publisher, first, count, version);
	faulty_commit(node, publisher);
	if (member != node)
		net_moved(faulty.net, node);
}

void listings_erase(size_t node, unsigned number)
{
	struct catalog_publisher *publisher = faulty_publisher(node);

	faulty_erase(node, publisher, number);
	faulty_commit(node, publisher);
}

void listings_prune(size_t node)
{
	for (size_t count = 1; count > 0;)
		net_must(catalog_prune_step(net_store(faulty.net, node),
					    net_clock_s(faulty.net, node) + DAY_S, &count) == 0,
			 "prune");
}

static void write_suspension(uint32_t member, uint64_t size, struct catalog_buffer *body)
{
	const struct catalog_charter *charter = net_charter(faulty.net, 0);
	struct catalog_change change = {.verb = CATALOG_CHANGE_SUSPEND, .as.move.member = member};
	struct catalog_buffer note = {0}, changes = {0};
	struct catalog_checkpoint checkpoint = {0};
	struct catalog_txn *txn = begin(0);

	net_must(catalog_log_checkpoint_at(txn, member, size, &note) == 0 &&
			 catalog_charter_verify(charter, member, catalog_buffer_span(&note),
						&checkpoint) == 0,
		 "read a checkpoint");
	catalog_store_end(txn);
	change.as.move.line =
		(struct catalog_line){size, checkpoint.root, catalog_buffer_span(&note)};
	net_must(catalog_change_encode(&change, &changes) == 0 &&
			 catalog_amendment_write(catalog_charter_number(charter) + 1,
						 catalog_charter_head(charter),
						 net_clock_s(faulty.net, 0),
						 catalog_buffer_span(&changes), 1, body) == 0,
		 "write an amendment");
	catalog_buffer_close(&changes);
	catalog_buffer_close(&note);
}

void listings_cut_off(uint32_t member, uint64_t size)
{
	struct catalog_buffer body = {0}, file = {0};
	struct catalog_amendment amendment;

	write_suspension(member, size, &body);
	net_must(catalog_amendment_decode_body(catalog_buffer_span(&body), &amendment) == 0,
		 "read an amendment");
	catalog_amendment_sign(&amendment.hash, net_secret(faulty.net, 0), amendment.signatures);
	net_must(catalog_amendment_encode(amendment.body, amendment.signatures, 1, &file) == 0 &&
			 catalog_charter_store_take(net_store(faulty.net, 0),
						    net_charter(faulty.net, 0),
						    catalog_buffer_span(&file), NULL) == 0,
		 "submit an amendment");
	net_drain(faulty.net, 0);
	catalog_buffer_close(&file);
	catalog_buffer_close(&body);
}

struct catalog_log_status listings_status(size_t node, uint32_t log)
{
	struct catalog_txn *txn = begin(node);
	struct catalog_log_status status;

	net_must(catalog_log_status(txn, log, &status) == 0, "read a log's status");
	catalog_store_end(txn);
	return status;
}

static bool has_entry(struct catalog_txn *txn, uint32_t log, uint64_t index)
{
	struct catalog_buffer bytes = {0};
	int r = catalog_log_read(txn, log, index, &bytes);

	catalog_buffer_close(&bytes);
	return r == 0;
}

bool listings_has_entry(size_t node, uint32_t log, uint64_t index)
{
	struct catalog_txn *txn = begin(node);
	bool has = has_entry(txn, log, index);

	catalog_store_end(txn);
	return has;
}

unsigned listings_shown(size_t node, uint32_t log, unsigned first, unsigned count)
{
	struct catalog_txn *txn = begin(node);
	unsigned shown = 0;

	for (unsigned i = first; i < first + count; i++) {
		enum catalog_entry_kind kind;
		uint64_t index;
		char id[32];

		snprintf(id, sizeof id, "dataset-%u", i);
		shown += catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &index, &kind) == 0 &&
			 kind == CATALOG_ENTRY_PUT && has_entry(txn, log, index);
	}
	catalog_store_end(txn);
	return shown;
}

bool listings_are_sound(size_t node, uint32_t log)
{
	const struct catalog_charter *charter = net_charter(faulty.net, node);
	struct catalog_audit_finding finding;
	struct catalog_txn *txn = begin(node);

	net_must(catalog_audit_log(txn, charter, catalog_charter_member(charter, log), NULL, NULL,
				   &finding) == 0,
		 "audit a log");
	catalog_store_end(txn);
	/* Only the nodes of a rough federation have a search index. */
	if (finding.class == CATALOG_AUDIT_NOTHING ||
	    (finding.class == CATALOG_AUDIT_INDEX && !faulty.net->options.is_rough))
		return true;
	printf("the audit of node %zu fails: %s\n", node, finding.text);
	return false;
}
