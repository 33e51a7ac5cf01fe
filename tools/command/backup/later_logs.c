#include "tools/command/backup/later_logs.h"

#include <errno.h>
#include <inttypes.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/merkle.h"
#include "node/answer/bundle.h"
#include "node/base64.h"
#include "node/decision/revoked.h"
#include "node/decision/sources.h"
#include "node/home/datadir.h"
#include "node/peer/recovery.h"

static int read_status(struct catalog_store *store, uint32_t log, struct catalog_log_status *status)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_log_status(txn, log, status);
	catalog_store_end(txn);
	return r;
}

/* Import the bytes as an item of a bundle, and clear them.  Takes item.  If spooled is not NULL,
 * the item belongs to the replacement of that member's log. */
static int take(const struct node_control_options *node, struct catalog_value *item,
		const char *kind, struct catalog_buffer *bytes,
		const struct catalog_member *spooled)
{
	struct catalog_value *items = catalog_value_new_list(), *logs = catalog_value_new_list();
	struct catalog_value *request, *answer = NULL;
	int r = 0;

	alarm(TOOLS_LATER_LOGS_SECONDS_MAX);
	catalog_map_value(&item, kind, node_base64_value(catalog_buffer_span(bytes)));
	catalog_map_push(&r, items, item);
	if (spooled != NULL)
		catalog_map_push(&r, logs, catalog_value_new_int(spooled->index));
	request = catalog_map_of("items", items);
	catalog_map_value(&request, "replace", logs);
	if (r == 0)
		r = request != NULL ? node_bundle_take(node, request, &answer, NULL) : -ENOMEM;
	catalog_value_free(request);
	catalog_value_free(answer); /* the log's size shows what was accepted */
	bytes->len = 0;
	return r;
}

static int copy_entries(const struct node_control_options *node, struct catalog_txn *replaced,
			const struct catalog_member *member, uint64_t first)
{
	struct catalog_buffer bytes = {0};
	const struct catalog_member *spooled = NULL;
	uint64_t size = 0, from, to = 0;
	int r = catalog_bundle_head_of(replaced, member->index, &size, &bytes);

	if (r == 0)
		r = take(node, catalog_map_of("log", catalog_value_new_int(member->index)), "head",
			 &bytes, NULL);
	for (uint64_t at = first; r == 0 && at < size; at = to) {
		r = catalog_bundle_chunk_of(replaced, member->index, at, size, &bytes, &from, &to);
		if (r == 0 && from < at && at == first) { /* it cannot continue in a pruned range */
			spooled = member;
			first = to = bytes.len = 0;
		} else if (r == 0) {
			r = take(node, catalog_map_new(), "chunk", &bytes, spooled);
		}
	}
	catalog_buffer_close(&bytes);
	return r;
}

static bool keep_revoked(const struct node_control_options *node, struct catalog_txn *replaced,
			 const struct catalog_member *member)
{
	struct node_decision_revoked from = {.replaced = replaced, .member = member};
	struct catalog_charter_line cut_off;

	/* Most logs have no cut-off, and each write waits for the disk. */
	if (member->standing == CATALOG_STANDING_MEMBER &&
	    catalog_charter_line(node->charter, member->index, CATALOG_CHARTER_NEWEST, &cut_off) ==
		    0 &&
	    cut_off.size == 0)
		return true;
	return catalog_store_write(node->store, node_decision_revoked_keep, &from) == 0;
}

/* Returns whether the log now has all entries of the replaced one. */
static bool import_log(const struct node_control_options *node, struct catalog_txn *replaced,
		       struct node_decision_bases bases, FILE *out)
{
	const struct catalog_member *member = catalog_charter_member(node->charter, bases.log);
	struct catalog_log_status before, after, other;
	struct catalog_log_tree tree = {.txn = replaced, .log = bases.log};
	struct catalog_hash root;

	if (read_status(node->store, bases.log, &before) != 0 ||
	    catalog_log_status(replaced, bases.log, &other) != 0)
		return false;
	if (other.size < before.size)
		return true;
	if (other.size == before.size)
		return catalog_hash_equal(&other.root, &before.root) &&
		       keep_revoked(node, replaced, member);
	/* The restore may be meant to discard a fork. */
	if (other.health != CATALOG_LOG_GOOD ||
	    (before.size > 0 &&
	     catalog_merkle_root_at(before.size, catalog_log_tree_read, &tree, &root) == 0 &&
	     !catalog_hash_equal(&root, &before.root)) ||
	    !keep_revoked(node, replaced, member))
		return false;
	if (copy_entries(node, replaced, member, before.size) != 0 ||
	    read_status(node->store, bases.log, &after) != 0 || after.size < other.size)
		return false;
	return fprintf(out, "Later entries in the log of %s: %" PRIu64 ".\n", member->name,
		       after.size - before.size) > 0 &&
	       fflush(out) == 0 &&
	       (bases.snapshot == NULL ||
		catalog_store_write(node->store, node_decision_sources_take_bases, &bases) == 0);
}

static bool import_charter(const struct node_control_options *node, struct catalog_charter *charter,
			   const struct catalog_charter *other, FILE *out)
{
	struct catalog_hash before = *catalog_charter_head(charter);
	char why[CATALOG_CHANGE_WHY_BYTES];
	int r = catalog_charter_store_take(node->store, charter, catalog_charter_bytes(other), why);

	if (!catalog_hash_equal(&before, catalog_charter_head(charter)))
		(void)fprintf(out, "The charter stays at amendment %" PRIu64 ".\n",
			      catalog_charter_number(charter)); /* fflush() checks it */
	return fflush(out) == 0 && (r == 0 || r == -ENOTUNIQ) &&
	       node_datadir_amended(node->dir, node->store, charter, NULL) == 0;
}

bool tools_later_logs_import(const struct tools_later *later, struct catalog_charter *charter,
			     const struct node_snapshot *full, FILE *out)
{
	struct node_control_options node = {.charter = charter, .dir = later->dir};
	struct node_decision_bases bases = {.snapshot = later->is_related ? full : NULL};
	char why[CATALOG_CHANGE_WHY_BYTES];
	struct catalog_charter *other;
	struct catalog_store *replaced;
	struct node_error ignored;
	struct catalog_txn *txn;
	uint64_t held, had;
	bool is_complete;

	/* The charter file comes first, because it survives the loss of the store. */
	if (node_datadir_store(later->dir, &node.store, &ignored) != 0 ||
	    node_datadir_amended(later->dir, node.store, charter, &ignored) != 0 ||
	    (node_datadir_charter(later->replaced, &other, &ignored) != 0 &&
	     node_datadir_charter(later->dir, &other, &ignored) != 0) ||
	    !import_charter(&node, charter, other, out) ||
	    node_datadir_store_shared(later->replaced, &replaced, &ignored) != 0)
		return false;
	is_complete = catalog_charter_store_read(replaced, other, why) == 0 &&
		      import_charter(&node, charter, other, out);
	if (catalog_store_begin(replaced, &txn) != 0)
		return false;
	if (node_datadir_whose(later->replaced, charter, &node.member, &ignored) != 0)
		(void)node_datadir_whose(later->dir, charter, &node.member, &ignored); /* or none */
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		bases.log = catalog_charter_member_at(charter, i)->index;
		is_complete &= import_log(&node, txn, bases, out);
	}
	catalog_store_end(txn);
	/* The replaced store may itself have lacked entries. */
	return is_complete &&
	       (node.member == NULL ||
		(node_seen_open(later->replaced, (int64_t)time(NULL), &node.seen, &ignored) == 0 &&
		 node_recovery_find_loss(node.store, node.member, node.seen, &held, &had) == 0));
}
