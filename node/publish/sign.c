#include "node/publish/sign.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "node/source/row.h"

constexpr size_t QUEUE_BYTES = (size_t)1024 * 1024; /* of rows that are stored at once */

static const uint8_t *next_salt(struct node_signing *signing)
{
	if (signing->salts_left == 0) {
		randombytes_buf(signing->salts, sizeof signing->salts);
		signing->salts_left = COUNT(signing->salts);
	}
	return signing->salts[--signing->salts_left];
}

static int store_rows(struct catalog_txn *txn, void *arg)
{
	const struct node_signing *signing = arg;

	return node_source_row_store(txn, signing->log, catalog_buffer_span(&signing->rows));
}

static int flush_rows(struct node_signing *signing)
{
	int r = signing->rows.len > 0 ? catalog_store_write(signing->store, store_rows, signing)
				      : 0;

	signing->rows.len = 0;
	return r;
}

static int put(struct node_signing *signing, const char *id, struct node_signed *done)
{
	static const enum node_verdict verdicts[] = {
		[CATALOG_PUBLISHER_NEW] = NODE_VERDICT_NEW,
		[CATALOG_PUBLISHER_CHANGED] = NODE_VERDICT_CHANGED,
		[CATALOG_PUBLISHER_UNCHANGED] = NODE_VERDICT_UNCHANGED};
	enum catalog_publisher_outcome outcome;
	int r = catalog_publisher_put_erasing(signing->publisher, id, done->listing,
					      (int64_t)time(NULL), next_salt(signing), &outcome,
					      signing->erases_older ? &done->erased_older : NULL);

	if (r == 0)
		done->verdict = verdicts[outcome];
	return r;
}

int node_sign_put(struct node_signing *signing, const struct node_outcome *outcome,
		  struct node_signed *ret_signed)
{
	struct node_signed done = {.verdict = outcome->verdict};
	bool is_rejected = outcome->verdict == NODE_VERDICT_REJECTED;
	int r = 0;

	assert(!outcome->is_stale || is_rejected);
	if (outcome->restricted != NULL)
		done = (struct node_signed){.listing = outcome->restricted,
					    .verdict = NODE_VERDICT_CHANGED};
	else if (outcome->verdict <= NODE_VERDICT_UNCHANGED)
		done.listing = outcome->listing;
	if (done.listing != NULL && signing->is_dry)
		done.erased_older = signing->erases_older && outcome->has_older;
	else if (done.listing != NULL)
		r = put(signing, outcome->id, &done);
	done.has_entry = done.listing != NULL &&
			 (done.verdict != NODE_VERDICT_UNCHANGED || done.erased_older);
	*ret_signed = done;
	if (r != 0 || signing->is_dry || outcome->row.len == 0 ||
	    (is_rejected && outcome->hold == NULL))
		return r;
	if (done.has_entry)
		return catalog_publisher_attach(signing->publisher, node_source_row_store,
						outcome->row);
	r = catalog_buffer_append(&signing->rows, outcome->row.bytes, outcome->row.len);
	return r != 0 || signing->rows.len < QUEUE_BYTES ? r : flush_rows(signing);
}

int node_sign_withdrawal(struct node_signing *signing, const struct node_item *item,
			 const struct node_outcome *outcome)
{
	bool erases = outcome->verdict == NODE_VERDICT_ERASES;

	assert(!outcome->is_stale);
	assert(erases || outcome->verdict == NODE_VERDICT_WITHDRAWS);
	if (signing->is_dry)
		return 0;
	return catalog_publisher_withdraw(signing->publisher, outcome->id,
					  erases ? CATALOG_PUBLISHER_ERASE
						 : CATALOG_PUBLISHER_WITHDRAW,
					  item->reason[0] != '\0' ? item->reason : NULL,
					  (int64_t)time(NULL), next_salt(signing));
}

int node_sign_flush(struct node_signing *signing)
{
	int r = flush_rows(signing);

	return r != 0 ? r
		      : catalog_publisher_flush(signing->publisher, (int64_t)time(NULL),
						next_salt(signing));
}

int node_sign_refuse(const struct node_item *item, const struct node_outcome *outcome,
		     struct node_error *ret_error)
{
	char expected[32] = "no listing", found[32] = "none";

	if (item->expects == NODE_EXPECTS_ENTRY && (int64_t)item->entry == outcome->entry)
		return node_error_set(
			ret_error, -EBADE,
			"%s: it was held or adopted after its approval; review it again", item->id);
	if (item->expects == NODE_EXPECTS_ENTRY)
		(void)snprintf(expected, sizeof expected, "entry %" PRIu64, item->entry);
	if (outcome->entry != NODE_ENTRY_NONE)
		(void)snprintf(found, sizeof found, "entry %" PRId64, outcome->entry);
	return node_error_set(
		ret_error, -EBADE,
		"%s: expected %s, but found %s; review the current version and repeat the request",
		item->id, expected, found);
}

void node_sign_close(struct node_signing *signing)
{
	catalog_publisher_free(signing->publisher);
	catalog_buffer_close(&signing->rows);
}
