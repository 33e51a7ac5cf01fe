#include "node/answer/revoked.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/council/revoked.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/model/stored.h"
#include "node/answer/answer.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"

#define PAGE_BYTES   (NODE_CONTROL_REPLY_MAX / 2)
#define FIELDS_BYTES 128 /* of a change, without its id and body */
#define DIGEST_BYTES 8

static constexpr size_t HOLES_MAX = 1000; /* in a response */

static struct catalog_value *list_affected(const struct node_control_options *options,
					   enum catalog_change_verb verb, bool only_revoking)
{
	struct catalog_value *names = catalog_value_new_list();
	struct catalog_txn *txn;
	int r = names != NULL ? catalog_store_begin(options->store, &txn) : -ENOMEM;

	if (r == 0) {
		r = catalog_revoked_pending(txn, options->charter, verb, only_revoking, time(NULL),
					    names);
		catalog_store_end(txn);
	}
	if (r != 0)
		catalog_map_drop(&names);
	return names;
}

struct catalog_value *node_revoked_rotating(const struct node_control_options *options)
{
	return list_affected(options, CATALOG_CHANGE_ROTATE, false);
}

static bool is_affected(const struct node_control_options *options, enum catalog_change_verb verb)
{
	struct catalog_value *names = list_affected(options, verb, true);
	bool is_listed = catalog_values_contain_text(names, options->member->name);

	catalog_value_free(names);
	return is_listed;
}

bool node_revoked_is_suspending(const struct node_control_options *options)
{
	return options->member != NULL && (is_affected(options, CATALOG_CHANGE_SUSPEND) ||
					   is_affected(options, CATALOG_CHANGE_EXPEL));
}

/* Whether the rotation to the key in a file would keep a batch signed now. */
static bool keeps_changes(const struct node_control_options *options, const char *path)
{
	struct catalog_txn *txn;
	struct catalog_key key;
	bool is_encrypted, keeps;

	if (node_keyfile_look(path, &is_encrypted, &key, NULL) != 0 ||
	    catalog_store_begin(options->store, &txn) != 0)
		return false;
	keeps = catalog_rotation_keeps_next(txn, options->member->index, &key, NULL) > 0;
	catalog_store_end(txn);
	return keeps;
}

bool node_revoked_is_pending(const struct node_control_options *options)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (options->member == NULL)
		return false;
	/* An amendment that circulates as a file has no motion. */
	if (options->dir != NULL &&
	    node_rotation_next(options->dir, NODE_DATADIR_KEY, path, NULL) == 0 &&
	    access(path, F_OK) == 0 &&
	    !node_mounted_use_next(options->dir, options->charter, path) &&
	    !keeps_changes(options, path))
		return true;
	return is_affected(options, CATALOG_CHANGE_ROTATE);
}

int node_revoked_rotation(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error)
{
	(void)request; /* it has no parameters */
	*ret_answer =
		catalog_map_of("pending", catalog_value_new_bool(node_revoked_is_pending(options)));
	catalog_map_bool(ret_answer, "suspending", node_revoked_is_suspending(options));
	return *ret_answer != NULL ? 0 : node_answer_failed(ret_error, -ENOMEM, "rotation");
}

struct query {
	const struct node_control_options *options;
	const struct catalog_value *request;
	struct catalog_value *changes; /* NULL to dismiss them */
	struct catalog_value *withdrawals;
	struct catalog_value *holes; /* NULL likewise */
	size_t count, len, hole_count;
	char digest[2 * DIGEST_BYTES + 1];
};

/* Returns 1 when the page is full. */
static int add_change(void *arg, const struct catalog_revoked_change *change,
		      const struct catalog_entry *entry)
{
	struct query *query = arg;
	struct catalog_value *fields, *body = NULL;
	const char *action = change->erases ? "erase" : "withdraw";

	if (query->len >= PAGE_BYTES ||
	    (int64_t)catalog_value_count(query->changes) >=
		    catalog_value_get_int(query->request, "limit", INT64_MAX))
		return 1;
	if ((change->is_put ? catalog_stored_decode(entry->body, CATALOG_LISTING_KNOWN_KEYS, &body)
			    : catalog_stored_withdrawal(entry->body, &body)) == -ENOMEM)
		return -ENOMEM;
	query->len += FIELDS_BYTES + strlen(entry->id) + entry->body.len;
	if (change->is_put)
		action = change->is_uncertain || body == NULL ? "uncertain" : "publish";
	fields = catalog_map_new();
	catalog_map_text(&fields, "id", entry->id);
	catalog_map_text(&fields, "action", action);
	catalog_map_bool(&fields, "erase", change->erases);
	catalog_map_time(&fields, "time", entry->time_s);
	catalog_map_count(&fields, "amendment", change->amendment);
	if (change->current != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "expected_entry", change->current);
	else
		catalog_map_null(&fields, "expected_entry");
	if (!change->is_put)
		catalog_map_optional(&fields, "reason",
				     catalog_value_text(catalog_value_get(body, "reason")));
	if (strcmp(action, "publish") == 0)
		catalog_map_value(&fields, "listing", body);
	else
		catalog_value_free(body);
	return catalog_map_append(&fields, query->changes);
}

static int add_withdrawal(const struct catalog_revoked_withdrawal *withdrawal,
			  struct catalog_value *list)
{
	char hex[NODE_NODEKEY_HEX_BYTES], command[sizeof "fedcat key withdraw " + sizeof hex];
	struct catalog_value *fields = catalog_map_new();

	node_nodekey_hex(&withdrawal->key, hex);
	(void)snprintf(command, sizeof command, "fedcat key withdraw %s", hex); /* it fits */
	catalog_map_text(&fields, "key", hex);
	catalog_map_time(&fields, "time", withdrawal->time_s);
	catalog_map_count(&fields, "amendment", withdrawal->amendment);
	catalog_map_text(&fields, "command", command);
	return catalog_map_append(&fields, list);
}

static int add_holes(struct catalog_txn *txn, struct query *query)
{
	uint32_t log = query->options->member->index;
	struct catalog_erased hole;
	uint64_t limit;
	int r = catalog_hole_limit(txn, log, &limit);

	for (uint64_t at = 0;
	     r == 0 && (r = catalog_erased_next_current(txn, log, at, limit, &at, &hole)) == 0;
	     at++) {
		struct catalog_value *fields;

		if (query->hole_count++ >= HOLES_MAX)
			continue;
		fields = catalog_map_of("id", catalog_value_new_string(hole.id));
		catalog_map_bool(&fields, "erased", !hole.is_received);
		r = catalog_map_append(&fields, query->holes);
	}
	return r == -ENOENT ? 0 : r;
}

static int run_query(struct catalog_txn *txn, void *arg)
{
	struct query *query = arg;
	const char *digest = catalog_value_text(catalog_value_get(query->request, "digest"));
	bool with_dismissed = catalog_value_get_bool(query->request, "dismissed");
	struct catalog_revoked revoked;
	int r;

	if (query->options->member == NULL)
		return -ENOKEY;
	catalog_map_drop(&query->withdrawals); /* a write transaction may be repeated */
	query->withdrawals = catalog_value_new_list();
	if (query->withdrawals == NULL)
		return -ENOMEM;
	r = catalog_revoked_find(txn, query->options->charter, query->options->member->index,
				 with_dismissed, &revoked);
	if (r == 0)
		r = catalog_revoked_find_withdrawals(txn, query->options->charter, with_dismissed,
						     time(NULL), &revoked);
	for (size_t i = 0; r == 0 && i < revoked.withdrawal_count; i++)
		r = add_withdrawal(&revoked.withdrawals[i], query->withdrawals);
	query->count = revoked.count;
	sodium_bin2hex(query->digest, sizeof query->digest, revoked.digest.bytes, DIGEST_BYTES);
	if (r == 0 && digest != NULL && strcmp(digest, query->digest) != 0)
		r = -EBADE;
	if (r == 0 && query->changes == NULL)
		r = catalog_revoked_dismiss(txn, &revoked);
	else if (r == 0)
		r = catalog_revoked_read(txn, &revoked,
					 catalog_value_get_count(query->request, "offset"),
					 add_change, query);
	free(revoked.changes);
	return r > 0 ? 0 : r;
}

static bool is_expelled(const struct node_control_options *options)
{
	const struct catalog_member *member =
		catalog_charter_member(options->charter, options->member->index);

	return member != NULL && member->standing == CATALOG_STANDING_EXPELLED;
}

static int finish(struct query *query, int r, struct catalog_value **ret_answer,
		  struct node_error *error)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_count(&fields, "count", query->count);
	catalog_map_text(&fields, "digest", query->digest);
	if (query->changes != NULL)
		catalog_map_value(&fields, "changes", query->changes);
	if (query->holes != NULL) {
		catalog_map_count(&fields, "hole_count", query->hole_count);
		catalog_map_value(&fields, "holes", query->holes);
	}
	catalog_map_value(&fields, "node_withdrawals", query->withdrawals);
	if (r == 0 && is_expelled(query->options))
		catalog_map_bool(&fields, "expelled", true);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	if (r == -EBADE)
		return node_error_set(error, r,
				      "the digest does not match the current list of revoked "
				      "changes; review the list again");
	if (r == -ENOKEY)
		return node_error_set(
			error, r, "this node has no member key; use the member's publishing node");
	return r == 0 ? 0 : node_answer_failed(error, r, "revoked");
}

int node_revoked_list(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	struct query query = {.options = options,
			      .request = request,
			      .changes = catalog_value_new_list(),
			      .holes = catalog_value_new_list()};
	struct catalog_txn *txn;
	int r = query.changes != NULL && query.holes != NULL
			? catalog_store_begin(options->store, &txn)
			: -ENOMEM;

	if (r == 0) {
		if ((r = run_query(txn, &query)) == 0)
			r = add_holes(txn, &query);
		catalog_store_end(txn);
	}
	return finish(&query, r, ret_answer, ret_error);
}

int node_revoked_dismiss(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct query query = {.options = options, .request = request};

	return finish(&query, catalog_store_write(options->store, run_query, &query), ret_answer,
		      ret_error);
}
