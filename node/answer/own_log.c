#include "node/answer/own_log.h"

#include <errno.h>
#include <time.h>

#include <sodium.h>

#include "catalog/ledger/log/signed.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/publisher.h"
#include "node/answer/confirm.h"
#include "node/answer/custody.h"
#include "node/answer/via.h"
#include "node/home/datadir.h"
#include "node/hosting/daily.h"
#include "node/hosting/limits.h"
#include "node/peer/recovery.h"
#include "node/peer/seen.h"
#include "node/publish/sign.h"
#include "node/source/erased.h"

int node_own_log_publisher(const struct node_control_options *options,
			   struct catalog_publisher **ret_publisher)
{
	int r = catalog_publisher_new(options->store, options->charter, options->member->index,
				      options->secret, ret_publisher);

	if (r == 0 && node_via_signs_for_host(options))
		catalog_publisher_screen(*ret_publisher, options->kept != NULL
								 ? node_hosting_daily_check
								 : node_hosting_daily_predict);
	return r;
}

int node_own_log_signing(const struct node_control_options *options, struct node_signing *signing)
{
	int r = node_own_log_publisher(options, &signing->publisher);

	signing->store = options->store;
	signing->log = options->member->index;
	if (r == 0)
		catalog_publisher_watch(signing->publisher, node_erased_record);
	return r;
}

int node_own_log_failed(const struct node_control_options *options, struct node_error *error, int r)
{
	const char *name = options->member->name;

	switch (r) {
	case NODE_HOSTING_DAILY_ERROR:
		r = node_error_set(error, options->kept != NULL ? -EPERM : -EBUSY,
				   "%s has reached the limit of %d batches a day; until 00:00 UTC, "
				   "it can only withdraw, restrict or erase; send such changes alone, or publish again tomorrow",
				   name, NODE_HOSTING_BATCHES_MAX);
		return node_error_classify(error, r, NODE_CUSTODY_TOO_MANY_BATCHES, "");
	case -ESTALE:
		return node_error_set(
			error, r,
			"cannot publish: other nodes have entries of %s that this node lacks, so "
			"signing now would fork the log (--force-new-log does not override this); "
			"keep fedcatd running until 'fedcat status' shows %s as complete, then "
			"publish again",
			name, name);
	case -EAGAIN:
		return node_error_set(error, r,
				      "cannot publish: the charter has just been amended; publish "
				      "again (committed batches are kept)");
	case -EEXIST:
		return node_error_set(
			error, -EPERM,
			"cannot publish: the key of %s has signed entries after the cut-off in the "
			"charter, so signing again would fork the log; ask the council to replace "
			"the key with 'fedcat charter propose --rotate %s=KEY'",
			name, name);
	case -EPERM:
		if (catalog_charter_member(options->charter, options->member->index)->standing ==
		    CATALOG_STANDING_EXPELLED)
			return node_error_set(
				error, r,
				"cannot publish: %s has been expelled from the federation", name);
		return node_error_set(error, r,
				      "cannot publish: %s is suspended; ask the council to readmit "
				      "it with 'fedcat charter propose --readmit %s'",
				      name, name);
	case -EROFS:
		r = node_error_set(error, -EPERM,
				   "cannot publish: the log of %s is marked as broken or "
				   "forked; contact the council",
				   name);
		return node_error_classify(error, r, "forked", "");
	case -EKEYREJECTED:
		return node_error_set(error, r,
				      "cannot publish: the member key on this node does not match "
				      "the key of %s in the charter; see 'fedcat doctor'",
				      name);
	case -ENOSPC:
		return node_error_set(error, r,
				      "cannot publish: the disk is full; free some space and "
				      "publish again (committed batches are kept)");
	case -ENOMEM: return node_error_set(error, r, "cannot publish: out of memory");
	default:
		return node_error_set(error, r,
				      "cannot publish: store error: %s; check the disk and publish "
				      "again (committed batches are kept)",
				      node_error_words(r));
	}
}

bool node_own_log_is_joining(const struct node_control_options *options)
{
	return options->member == NULL && options->dir != NULL &&
	       node_datadir_is_joining(options->dir) &&
	       (options->seen == NULL || !node_seen_has_own(options->seen));
}

const char *node_own_log_no_key(const struct node_control_options *options)
{
	return node_own_log_is_joining(options)
		       ? "the council has not admitted this member yet; see 'fedcat doctor'"
		       : "this node has no member key (member.key); use the publishing node";
}

int node_own_log_check_key(const struct node_control_options *options, struct node_error *error)
{
	if (options->member != NULL && options->secret != NULL)
		return 0;
	return node_error_set(error, -ENOKEY, "cannot publish: %s", node_own_log_no_key(options));
}

int node_own_log_status(const struct node_control_options *options,
			struct catalog_log_status *ret_status)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	r = catalog_log_status(txn, options->member->index, ret_status);
	catalog_store_end(txn);
	return r;
}

int node_own_log_check(const struct node_control_options *options,
		       const struct catalog_value *request, const char *verb,
		       struct catalog_log_status *ret_status, struct node_error *error)
{
	const struct catalog_member *member =
		catalog_charter_member(options->charter, options->member->index);
	int r = node_own_log_status(options, ret_status);

	/* First: others may not even answer where our log stands. */
	if (r == 0 && member != NULL && member->standing != CATALOG_STANDING_MEMBER)
		r = -EPERM;
	if (r == 0 && ret_status->health != CATALOG_LOG_GOOD)
		r = -EROFS;
	if (r != 0)
		return node_own_log_failed(options, error, r);
	/* node_kept_new() has checked the confirmation of a kept key's log. */
	if (catalog_value_get_bool(request, "dry") || options->kept != NULL)
		return 0;
	r = node_confirm_check_newest(options, verb, error);
	if (r != 0 || node_via_is_ready(options))
		return r;
	r = node_via_check(options, verb, error);
	if (r != 0 || catalog_value_get_bool(request, "force_new_log"))
		return r;
	return node_confirm_check(options, verb, error);
}

int node_own_log_note(const struct node_control_options *options, uint64_t *signed_here,
		      struct node_error *error)
{
	struct catalog_log_status status;
	struct catalog_txn *txn;
	uint64_t size = 0;
	bool has_signed;
	int r;

	if (options->seen == NULL || options->secret == NULL)
		return 0;
	r = catalog_store_begin(options->store, &txn);
	if (r == 0) {
		r = catalog_log_status(txn, options->member->index, &status);
		if (r == 0)
			r = catalog_signed_largest(txn, &options->member->key, &size);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(error, r, "cannot read the status of this member's log: %s",
				      node_error_words(r));
	has_signed = *signed_here != UINT64_MAX && *signed_here != size;
	*signed_here = size;
	if (options->dir != NULL && status.target_size > 0)
		node_recovery_unmark_new(options->dir);
	if (options->dir != NULL && has_signed)
		node_recovery_end(options->dir, &options->member->key, status.size);
	if (!has_signed &&
	    status.target_size <= node_seen_own(options->seen, &options->member->key))
		return 0;
	return node_seen_note_own(options->seen, &options->member->key, status.target_size, error);
}

void node_own_log_add_checkpoint(struct catalog_value **fields,
				 const struct catalog_log_status *status)
{
	struct catalog_value *inner;

	if (status->target_size == 0) {
		catalog_map_null(fields, "checkpoint");
		return;
	}
	inner = catalog_map_new();
	catalog_map_count(&inner, "size", status->target_size);
	catalog_map_hash(&inner, "root", &status->target_root);
	catalog_map_value(fields, "checkpoint", inner);
}

int node_own_log_append(const struct node_control_options *options,
			const struct catalog_value *request, const char *verb,
			const struct node_own_log_entry *entries, size_t count,
			struct node_error *ret_error)
{
	struct catalog_publisher *publisher = NULL;
	enum catalog_publisher_outcome outcome;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_log_status before;
	int r = node_own_log_check_key(options, ret_error);

	if (r == 0)
		r = node_own_log_check(options, request, verb, &before, ret_error);
	if (r != 0)
		return r;
	r = node_own_log_publisher(options, &publisher);
	for (size_t i = 0; i < count && r == 0; i++) {
		randombytes_buf(salt, sizeof salt);
		r = catalog_publisher_append(publisher, entries[i].kind, entries[i].id,
					     entries[i].body, (int64_t)time(NULL), salt, &outcome);
	}
	randombytes_buf(salt, sizeof salt);
	if (r == 0)
		r = catalog_publisher_flush(publisher, (int64_t)time(NULL), salt);
	catalog_publisher_free(publisher);
	if (r == -E2BIG)
		return node_error_set(ret_error, r,
				      "cannot %s: the log entry would be too large (limit 256 KiB)",
				      verb);
	return r == 0 ? 0 : node_own_log_failed(options, ret_error, r);
}
