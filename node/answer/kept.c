/* node/answer/kept.c - signs for a hosted member, if that cannot fork its log.
 *
 * A hosted member publishes through the same code as the node's own member.  node_kept_new() makes
 * a copy of the session's options that has the member's decrypted key, and the key is wiped when
 * the request or run ends.  The danger is a host whose copy of the log is outdated, so open_key()
 * requires all of the following:
 *
 * - The host still hosts the member and keeps its current key, and custody has not ended
 *   (custody.c).
 * - The member is in good standing, and its log is neither forked nor broken.
 * - Peers have confirmed this log since the start (node/peer/recovery.c gives an overview).
 * - The log is as long as it is known to have been, by the key's file, the charter and the peers.
 * - No cut-off has revoked entries that the key signed, here or elsewhere (node/hosting/spent.h).
 *
 * The daily limit depends on the entries, so the publisher applies it (node/hosting/daily.h).
 *
 * For example, the host has signed 12 entries, and is restored from a backup with 7.  It first
 * answers "unconfirmed", while it asks its peers and fetches the other five.  If no peer has them,
 * the key's file or the peers' checkpoint still says 12, and the answer becomes "entries-lost".
 * The way on is to import the entries or to replace the key.
 *
 * Invariants
 * - No option overrides these checks; force_new_log is refused.  A dry run signs nothing, so it
 *   needs only the key and good standing.
 * - The signed size is recorded with the key after every request, even a failed one, because a run
 *   commits its batches one by one.
 */
#include "node/answer/kept.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/signed.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/answer/custody.h"
#include "node/answer/own_log.h"
#include "node/answer/via.h"
#include "node/home/keyfile.h"
#include "node/hosting/list.h"
#include "node/hosting/spent.h"
#include "node/log.h"

int node_kept_check(const struct node_kept *kept, struct node_error *ret_error)
{
	const char *name = kept->options.member->name;
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = node_answer_begin(kept->host, &txn, "publish", ret_error);

	if (r != 0)
		return r;
	r = node_hosting_list_get(txn, name, &row);
	catalog_store_end(txn);
	if (r == -ENOENT)
		return node_error_set(ret_error, -EPERM, "this node no longer hosts %s", name);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "publish");
}

static int check_request(const struct node_kept *kept, const struct catalog_value *request,
			 const struct node_hosting_custody_key *file, struct node_error *error)
{
	if (catalog_value_get_bool(request, "force_new_log") ||
	    catalog_value_get(request, "url") != NULL || catalog_value_get(request, "host") != NULL)
		return node_error_set(
			error, -EPERM,
			"force_new_log, url and host are not allowed with a kept key");
	if (kept->succeeded_s > (uint64_t)time(NULL) + NODE_HOSTING_LIST_DAY_S)
		return node_error_set(error, -EINVAL,
				      "the time of the succession is in the future");
	if (kept->succeeded_s != 0 && file->downloaded_s != 0)
		return node_error_refuse(error, NODE_CUSTODY_DOWNLOADED,
					 "the key of %s was downloaded, so a successor needs a new "
					 "key from the council",
					 file->member);
	return 0;
}

static int check_spent(const struct node_kept *kept, struct node_error *error)
{
	struct catalog_txn *txn;
	int r = node_answer_begin(kept->host, &txn, "publish", error);

	if (r != 0)
		return r;
	r = node_hosting_spent_check(txn, kept->options.charter, kept->options.member->index);
	catalog_store_end(txn);
	return r == 0 ? 0 : node_own_log_failed(&kept->options, error, r > 0 ? -EEXIST : r);
}

/* Peers are awaited before entries are reported as lost, because they may still send them. */
static int open_key(struct node_kept *kept, const struct catalog_value *request,
		    struct node_error *error)
{
	const struct catalog_member *member = kept->options.member;
	struct node_hosting_custody_key file;
	struct node_custody_state state;
	int r = node_custody_open(&kept->options, &file, &state, kept->secret, error);

	if (r == 0)
		r = check_request(kept, request, &file, error);
	if (r != 0)
		return r;
	kept->size = state.size;
	if (member->standing != CATALOG_STANDING_MEMBER)
		return node_own_log_failed(&kept->options, error, -EPERM);
	if (catalog_value_get_bool(request, "dry"))
		return 0;
	if (state.is_frozen)
		return node_own_log_failed(&kept->options, error, -EROFS);
	r = node_confirm_check_hosted(kept->host, member, "publish", error);
	if (state.size < state.needed_size &&
	    (r == 0 || (r == -EINPROGRESS && !node_error_is(error, NODE_CONFIRM_SUPERSEDED) &&
			node_confirm_is_lost(kept->host, member->index))))
		r = node_error_refuse(
			error, NODE_CUSTODY_ENTRIES_LOST,
			"the log of %s had %" PRIu64 " entries, but this host has "
			"%" PRIu64 ", so signing could fork it; import the rest with "
			"'fedcat bundle import', or ask the council to replace the key",
			member->name, state.needed_size, state.size);
	return r == 0 ? check_spent(kept, error) : r;
}

int node_kept_new(const struct node_control_options *host,
		  const struct node_control_options *tenant, const struct catalog_value *request,
		  struct node_kept **ret_kept, struct node_error *ret_error)
{
	struct node_kept *kept;
	int r;

	assert(host->custody != NULL && tenant->member != NULL && tenant->secret == NULL);
	if (host->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "cannot publish: %s",
				      node_own_log_no_key(host));
	kept = calloc(1, sizeof *kept);
	if (kept == NULL || node_keyfile_new(&kept->secret) != 0) {
		free(kept);
		return node_own_log_failed(tenant, ret_error, -ENOMEM);
	}
	kept->host = host;
	kept->succeeded_s = catalog_value_get_count(request, "succeeded");
	kept->options = *tenant;
	kept->options.dir = host->dir;
	r = open_key(kept, request, ret_error);
	if (r != 0) {
		node_kept_free(kept);
		return r;
	}
	kept->options.dir = NULL; /* its settings, harvests and scans are the host's */
	kept->options.secret = kept->secret;
	kept->options.kept = kept;
	*ret_kept = kept;
	return 0;
}

void node_kept_free(struct node_kept *kept)
{
	if (kept != NULL)
		node_keyfile_free(kept->secret);
	free(kept);
}

struct batches {
	const struct catalog_member *member;
	uint64_t from, to;
};

/* Each batch ends with a state entry, which is never erased. */
static int count_batches(struct catalog_txn *txn, void *arg)
{
	const struct batches *batches = arg;
	struct catalog_buffer bytes = {0};
	struct node_hosting_row row;
	struct catalog_entry entry;
	int r = node_hosting_list_get(txn, batches->member->name, &row);

	for (uint64_t i = batches->from; r == 0 && i < batches->to; i++) {
		bytes.len = 0;
		if (catalog_log_read(txn, batches->member->index, i, &bytes) == 0 &&
		    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0 &&
		    entry.kind == CATALOG_ENTRY_STATE)
			r = node_hosting_list_count_batch(txn, &row, (int64_t)time(NULL));
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

void node_kept_note(struct node_kept *kept)
{
	struct node_hosting_custody_key file;
	struct batches batches;
	struct catalog_txn *txn;
	int r;

	if (kept == NULL || catalog_store_begin(kept->host->store, &txn) != 0)
		return;
	batches = (struct batches){.member = kept->options.member, .from = kept->size};
	r = catalog_signed_largest(txn, &batches.member->key, &batches.to);
	catalog_store_end(txn);
	if (r == 0 && batches.to <= batches.from)
		return;
	if (r == 0)
		r = node_hosting_custody_read(kept->host->dir, batches.member->name,
					      &batches.member->key, &file, NULL);
	file.signed_size = batches.to;
	if (r == 0)
		r = node_hosting_custody_write(kept->host->dir, &file, NULL);
	if (r == 0)
		r = catalog_store_write(kept->host->store, count_batches, &batches);
	if (r == 0)
		kept->size = batches.to;
	else
		node_log_line(kept->host->log, NODE_LOG_WARNING,
			      "cannot record the size of the log of %s with its kept key: %s",
			      batches.member->name, node_error_words(r));
}

int node_kept_sign(const struct node_control_options *options, const struct catalog_value *request,
		   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_publisher *publisher = NULL;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_log_status status;
	struct catalog_value *fields;
	int r = node_own_log_check(options, request, "publish", &status, ret_error);

	assert(options->kept != NULL);
	if (r != 0)
		return r;
	r = node_own_log_publisher(options, &publisher);
	if (r == 0)
		r = node_via_add_details(options, publisher);
	randombytes_buf(salt, sizeof salt);
	if (r == 0)
		r = catalog_publisher_sign_state(publisher, (int64_t)time(NULL), salt);
	catalog_publisher_free(publisher);
	if (r == 0 && (r = node_own_log_status(options, &status)) == 0) {
		fields = catalog_map_new();
		node_own_log_add_checkpoint(&fields, &status);
		r = catalog_map_close(&fields, ret_answer);
	}
	return r == 0 ? 0 : node_own_log_failed(options, ret_error, r);
}
