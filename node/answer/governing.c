#include "node/answer/governing.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/unpack.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/base64.h"
#include "node/hosting/spent.h"

/* The largest checkpoint under which all is held, of at most so many entries. */
static int read_line(const struct node_control_options *options, struct catalog_txn *txn,
		     uint32_t log, uint64_t size_max, struct catalog_buffer *note,
		     struct catalog_checkpoint *ret_checkpoint)
{
	int r = catalog_log_checkpoint_up_to(txn, log, size_max, note);

	if (r == -ENOENT) { /* before everything */
		*ret_checkpoint = (struct catalog_checkpoint){0};
		catalog_hash_of(NULL, 0, &ret_checkpoint->root);
		return 0;
	}
	if (r == 0 && catalog_charter_verify(options->charter, log, catalog_buffer_span(note),
					     ret_checkpoint) != 0)
		r = -EIO;
	return r;
}

/* Add the time of the state entry that ends a checkpoint, or null if it has been pruned. */
static void add_time(struct catalog_value **fields, struct catalog_txn *txn, uint32_t log,
		     uint64_t size)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;

	if (size > 0 && catalog_log_read(txn, log, size - 1, &bytes) == 0 &&
	    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0)
		catalog_map_time(fields, "time", entry.time_s);
	else
		catalog_map_null(fields, "time");
	catalog_buffer_close(&bytes);
}

int node_governing_line(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	struct catalog_checkpoint checkpoint;
	const struct catalog_member *member;
	struct catalog_buffer note = {0};
	struct catalog_log_status status;
	struct catalog_value *fields;
	struct catalog_txn *txn;
	size_t size_max = SIZE_MAX;
	int r = node_answer_member(options, name, &member, ret_error);

	if (r == 0 && catalog_value_get(request, "after") != NULL)
		r = node_answer_number(request, "after", 0, 0, INT64_MAX, &size_max, ret_error);
	if (r != 0)
		return r;
	r = node_answer_begin(options, &txn, "charter-line", ret_error);
	if (r != 0)
		return r;
	r = read_line(options, txn, member->index, size_max, &note, &checkpoint);
	if (r == 0 && (r = catalog_log_status(txn, member->index, &status)) == 0)
		r = node_hosting_spent_check(txn, options->charter, member->index);
	if (r >= 0) {
		fields = catalog_map_new();
		catalog_map_bool(&fields, "key_spent", r > 0);
		catalog_map_bool(&fields, "unheard", node_confirm_is_unheard(options));
		/* The rest of a forked or invalid log will never arrive. */
		if (status.health == CATALOG_LOG_GOOD)
			catalog_map_count(&fields, "announced", status.target_size);
		catalog_map_count(&fields, "size", checkpoint.size);
		add_time(&fields, txn, member->index, checkpoint.size);
		catalog_map_hash(&fields, "root", &checkpoint.root);
		catalog_map_value(&fields, "note",
				  catalog_value_new_string_n((const char *)note.bytes, note.len));
		r = catalog_map_close(&fields, ret_answer);
	}
	catalog_store_end(txn);
	catalog_buffer_close(&note);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "charter-line");
}

/* The amendments of a request. */
struct submission {
	struct catalog_buffer bytes;
	bool has_next;
	struct catalog_hash next; /* the one that follows our newest */
	uint64_t last_number;
	struct catalog_hash last;
};

/* Stops at a malformed amendment, which the charter store reports.  Returns 0, -ENOMEM. */
static int survey(const struct catalog_charter *charter, struct submission *submission)
{
	struct catalog_span rest = catalog_buffer_span(&submission->bytes);
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	size_t len;

	if (amendment == NULL)
		return -ENOMEM;
	submission->last = *catalog_charter_federation(charter);
	for (; catalog_unpack_measure(rest, &len) == 0; rest.bytes += len, rest.len -= len) {
		struct catalog_span one = {rest.bytes, len};

		if (catalog_amendment_decode(one, amendment) != 0)
			break;
		if (!submission->has_next &&
		    catalog_hash_equal(&amendment->prev, catalog_charter_head(charter))) {
			submission->has_next = true;
			submission->next = amendment->hash;
		}
		submission->last_number = amendment->number;
		submission->last = amendment->hash;
	}
	free(amendment);
	return 0;
}

static int check_ballots(const struct node_control_options *options,
			 const struct catalog_hash *hash, struct node_error *ret_error)
{
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "charter-submit", ret_error);

	if (r != 0)
		return r;
	r = catalog_poll_has_other(txn, options->charter, hash);
	catalog_store_end(txn);
	if (r <= 0)
		return r == 0 ? 0 : node_answer_failed(ret_error, r, "charter-submit");
	return node_error_set(ret_error, -EPERM,
			      "the council's nodes are adopting a motion as amendment %" PRIu64
			      "; see 'fedcat charter list'; if they cannot finish, use 'fedcat "
			      "charter submit FILE --force'",
			      catalog_charter_number(options->charter) + 1);
}

/* replaced: the hash of the newest amendment that the operator agreed to discard, or NULL. */
static int take(const struct node_control_options *options, const struct submission *submission,
		const char *replaced, struct node_error *ret_error)
{
	char why[CATALOG_CHANGE_WHY_BYTES] = "not a valid amendment", head[CATALOG_HASH_HEX_BYTES];
	struct catalog_span bytes = catalog_buffer_span(&submission->bytes);
	const struct catalog_hash *ours;
	int r;

	catalog_hash_to_hex(catalog_charter_head(options->charter), head);
	if (replaced != NULL && strcmp(replaced, head) != 0)
		return node_error_set(ret_error, -EPERM,
				      "the charter has changed in the meantime; repeat the command");
	r = replaced != NULL
		    ? catalog_charter_store_replace(options->store, options->charter, bytes, why)
		    : catalog_charter_store_take(options->store, options->charter, bytes, why);
	switch (r) {
	case 0:
	case -ENOTUNIQ: break;
	case -EBADMSG:
	case -EPROTO:
	case -EPROTONOSUPPORT:
	case -EKEYREJECTED:
	case -E2BIG:
	case -EAGAIN:
		return node_error_set(ret_error, r == -EKEYREJECTED ? r : -EPERM,
				      "amendment rejected: %s", why);
	default: return node_answer_failed(ret_error, r, "charter-submit");
	}
	ours = catalog_charter_hash(options->charter, submission->last_number);
	if (ours != NULL && catalog_hash_equal(ours, &submission->last))
		return 0;
	return node_error_set(ret_error, -EPERM,
			      "the council has signed another amendment with the same number; this "
			      "node keeps its own; to discard it, use 'fedcat charter submit "
			      "CHARTER --replace'");
}

int node_governing_submit(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error)
{
	struct catalog_hash before = *catalog_charter_head(options->charter);
	struct submission submission = {0};
	struct catalog_value *fields;
	int r = node_base64_read(catalog_value_get(request, "amendment"), &submission.bytes);

	if (r == 0)
		r = survey(options->charter, &submission);
	if (r == -ENOMEM)
		r = node_answer_failed(ret_error, r, "charter-submit");
	else if (r != 0)
		r = node_error_set(ret_error, -EPERM, "amendment rejected: not a valid amendment");
	if (r == 0 && submission.has_next && !catalog_value_get_bool(request, "force"))
		r = check_ballots(options, &submission.next, ret_error);
	if (r == 0)
		r = take(options, &submission,
			 catalog_value_text(catalog_value_get(request, "replace")), ret_error);
	catalog_buffer_close(&submission.bytes);
	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_count(&fields, "number", catalog_charter_number(options->charter));
	catalog_map_bool(&fields, "taken",
			 !catalog_hash_equal(catalog_charter_head(options->charter), &before));
	return catalog_map_close(&fields, ret_answer);
}
