#include "node/answer/cut_off.h"

#include <errno.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/cut_off.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/log/beyond_row.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/publish/publisher.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/answer/own_log.h"
#include "node/answer/via.h"
#include "node/base64.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/rotation.h"
#include "node/log.h"
#include "node/motion/disclosure.h"

/* The node's member as of the newest amendment, or NULL. */
static const struct catalog_member *own_member(const struct node_control_options *options)
{
	return options->member != NULL
		       ? catalog_charter_member(options->charter, options->member->index)
		       : NULL;
}

static int refuse_mirror(const struct node_control_options *options, struct node_error *error)
{
	return node_error_set(error, -ENOKEY, "cannot rotate the key: %s",
			      node_own_log_no_key(options));
}

/* Takes fields. */
static int reply(int r, const char *op, struct catalog_value *fields,
		 struct catalog_value **ret_answer, struct node_error *error)
{
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_answer_failed(error, r, op);
}

int node_cut_off_begin_rotation(const struct node_control_options *options,
				const struct catalog_value *request,
				struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	struct catalog_value *fields;
	struct catalog_key key;
	uint64_t size = 0;
	int r;

	if (own_member(options) == NULL)
		return refuse_mirror(options, ret_error);
	r = node_base64_read(catalog_value_get(request, "key"), &bytes);
	if (r == 0 && bytes.len != sizeof key.bytes)
		r = -EBADMSG;
	if (r == 0)
		memcpy(key.bytes, bytes.bytes, sizeof key.bytes);
	catalog_buffer_close(&bytes);
	if (r == -EBADMSG)
		return node_error_set(ret_error, -EINVAL,
				      "rotation-begin: invalid key; expected 32 bytes in base64");
	if (r == 0 && !catalog_value_get_bool(request, "force_new_log") &&
	    !(catalog_value_get_bool(request, "to_file") && node_confirm_knows_no_entry(options)) &&
	    (r = node_confirm_check_recovered(options, "rotate the key", ret_error)) != 0)
		return r;
	fields = catalog_map_new();
	if (r == 0 && (options->dir == NULL || !node_via_is_hosted(options->dir))) {
		r = catalog_rotation_begin(options->store, options->charter, options->member->index,
					   &key, &size);
		catalog_map_count(&fields, "size", size);
	}
	return reply(r, "rotation-begin", fields, ret_answer, ret_error);
}

/* Run catalog_rotation_is_open() or catalog_rotation_is_unsigned(). */
static int query(struct catalog_store *store, const struct catalog_member *member,
		 int (*test)(struct catalog_txn *txn, const struct catalog_member *member))
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = test(txn, member);
	catalog_store_end(txn);
	return r;
}

int node_cut_off_cancel_rotation(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_member *member = own_member(options);
	bool was_pending;

	(void)request; /* it has no parameters */
	if (member == NULL)
		return refuse_mirror(options, ret_error);
	was_pending = query(options->store, member, catalog_rotation_is_open) > 0;
	return reply(catalog_rotation_cancel(options->store, member), "rotation-cancel",
		     catalog_map_of("was_pending", catalog_value_new_bool(was_pending)), ret_answer,
		     ret_error);
}

static bool has_key_of(const struct node_control_options *options,
		       const struct catalog_member *member)
{
	struct catalog_key key;

	if (member == NULL || options->secret == NULL)
		return false;
	node_keyfile_public(options->secret, &key);
	return memcmp(&key, &member->key, sizeof key) == 0;
}

static int needs_state(const struct node_control_options *options)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	r = catalog_publisher_needs_state(txn, options->charter, options->member->index,
					  time(NULL));
	catalog_store_end(txn);
	return r;
}

/* Sign the entries that a rotation has kept, or else a new state. */
static int sign(const struct node_control_options *options, bool is_rotation,
		struct node_error *error)
{
	struct catalog_publisher *publisher = NULL;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_log_status status;
	int r = node_own_log_check(options, NULL,
				   is_rotation ? "finish the key rotation" : "sign a new state",
				   &status, error);

	if (r != 0)
		return r;
	randombytes_buf(salt, sizeof salt);
	r = catalog_publisher_new(options->store, options->charter, options->member->index,
				  options->secret, &publisher);
	if (r == 0)
		r = is_rotation ? catalog_publisher_finish_rotation(publisher, time(NULL), salt)
				: catalog_publisher_sign_state(publisher, time(NULL), salt);
	catalog_publisher_free(publisher);
	return r == 0 ? 0 : node_own_log_failed(options, error, r);
}

int node_cut_off_finish_rotation(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_member *member = own_member(options);
	bool has_key = has_key_of(options, member);
	int r = has_key ? query(options->store, member, catalog_rotation_is_unsigned) : 0;
	bool is_rotation = r > 0, is_changed;

	(void)request; /* it has no parameters */
	if (r == 0 && has_key)
		r = needs_state(options);
	is_changed = r > 0;
	if (is_changed && (r = sign(options, is_rotation, ret_error)) != 0)
		return r;
	if (is_changed && options->log != NULL)
		node_log_line(
			options->log, NODE_LOG_INFO, "%s",
			is_rotation
				? "the new member key has signed the changes made during the vote"
				: "this member's log had a future date or a revoked erasure; "
				  "signed the current time");
	/* An abandoned rotation must not suspend pruning for ever. */
	if (r == 0 && has_key && options->dir != NULL &&
	    !node_rotation_is_on(options->dir, NODE_DATADIR_KEY))
		r = query(options->store, member, catalog_rotation_is_open);
	if (r > 0)
		r = catalog_rotation_cancel(options->store, member);
	return reply(r, "rotation-finish",
		     catalog_map_of("changed", catalog_value_new_bool(is_changed)), ret_answer,
		     ret_error);
}

void node_cut_off_finish_standalone(const struct node_control_options *options)
{
	struct node_control_options signing = *options;
	struct catalog_secret *secret = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	uint64_t signed_here = UINT64_MAX;
	struct node_error ignored;
	struct catalog_key key;
	bool is_encrypted;

	signing.member = own_member(options);
	if (signing.member == NULL ||
	    query(options->store, signing.member, catalog_rotation_is_unsigned) <= 0)
		return;
	if (node_mounted_use_next(options->dir, options->charter, path) &&
	    node_keyfile_look(path, &is_encrypted, &key, &ignored) == 0 && !is_encrypted &&
	    node_keyfile_new(&secret) == 0 && node_keyfile_read(path, secret, &ignored) == 0)
		signing.secret = secret;
	if (has_key_of(&signing, signing.member) && sign(&signing, true, &ignored) == 0)
		(void)node_own_log_note(&signing, &signed_here, &ignored); /* or the next write */
	node_keyfile_free(secret);
}

static bool has_change(struct catalog_span changes, enum catalog_change_verb verb, uint32_t log)
{
	struct catalog_change change;

	while (catalog_amendment_next(&changes, &change, NULL) == 0)
		if (change.verb == verb && change.as.move.member == log)
			return true;
	return false;
}

/* The number of the newest amendment with such a change, or 0. */
uint64_t node_cut_off_find_last(const struct catalog_charter *charter,
				enum catalog_change_verb verb, uint32_t log)
{
	struct catalog_amendment amendment;

	for (uint64_t i = catalog_charter_number(charter); i > 0; i--)
		if (catalog_amendment_decode(catalog_charter_amendment(charter, i), &amendment) ==
			    0 &&
		    has_change(amendment.changes, verb, log))
			return i;
	return 0;
}

/* Whether the store has entries of the log that this amendment revoked. */
static bool has_revoked(struct catalog_txn *txn, uint32_t log, uint64_t number)
{
	struct catalog_beyond_row row = {.log = log};

	while (catalog_beyond_row_next(txn, &row, &row) == 0 && row.log == log)
		if (row.cause.number == number)
			return true;
	return false;
}

/* The warning about a fixed cut-off of a suspension or expulsion that may be out of date; or NULL.
 */
static const char *find_outdated(const struct node_control_options *options,
				 struct catalog_txn *txn, const struct catalog_change *change)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_log_status log;

	if (catalog_log_status(txn, change->as.move.member, &log) == 0 &&
	    log.settled > change->as.move.line.size)
		return "this node has entries after the cut-off, which will be revoked, including "
		       "any "
		       "withdrawals; unless that is intended, propose again on this node";
	if (options->dir != NULL &&
	    node_datadir_path(options->dir, NODE_DATADIR_RECOVERING, path, NULL) == 0 &&
	    access(path, F_OK) == 0)
		return "this node was restored and may lack its latest changes, which would be "
		       "revoked, "
		       "including any withdrawals; propose on an up-to-date node if possible";
	return NULL;
}

/* The warning about one of the changes, which concerns member; or NULL. */
static const char *find_warning(struct catalog_txn *txn, const struct catalog_charter *charter,
				struct catalog_span changes, const struct catalog_change *change,
				const struct catalog_member *member)
{
	uint32_t log = member->index;
	uint64_t rotated = node_cut_off_find_last(charter, CATALOG_CHANGE_ROTATE, log);
	uint64_t suspended = node_cut_off_find_last(charter, CATALOG_CHANGE_SUSPEND, log);
	struct catalog_charter_line line;

	if (change->verb != CATALOG_CHANGE_READMIT) {
		if (rotated <= suspended || !has_revoked(txn, log, rotated) ||
		    catalog_charter_line(charter, log, CATALOG_CHARTER_NEWEST, &line) != 0 ||
		    line.size != change->as.move.line.size)
			return NULL;
		return "its log ends at the cut-off of a key rotation, so its later changes, "
		       "including withdrawals, would stay revoked; to keep them, wait until its "
		       "new "
		       "key has signed them, and propose again";
	}
	if (rotated >= suspended || has_change(changes, CATALOG_CHANGE_ROTATE, log))
		return NULL;
	if (has_revoked(txn, log, suspended))
		return "its key has signed entries after the cut-off, so it needs a new key to "
		       "publish; add --rotate";
	/* Entries that arrive after the suspension are refused, so the store may lack them. */
	return "if its key has signed anything after the cut-off, such as a council ballot, it "
	       "needs "
	       "a new key to publish; ask it to run 'fedcat doctor', and add --rotate if so";
}

/* The warning about a rotation that an outdated node may have proposed; or NULL.  Only the member's
 * own node can tell a routine rotation, which keeps the later entries. */
static const char *find_outdated_rotation(struct catalog_txn *txn,
					  const struct catalog_change *change,
					  const struct catalog_member *member)
{
	struct catalog_log_status log;

	if (catalog_log_status(txn, member->index, &log) != 0 ||
	    log.settled <= change->as.move.line.size)
		return NULL;
	if (change->as.move.line.size > 0)
		return catalog_rotation_is_open(txn, member) > 0
			       ? NULL
			       : "this node has entries after the cut-off; they will be revoked, "
				 "including any withdrawals, unless the member's own node proposed "
				 "a routine rotation with 'fedcat key rotate'";
	return "the cut-off is 0, so all entries that it signed before this proposal will be "
	       "revoked; unless that is intended, propose again once its node has its log";
}

static int list_warnings(const struct node_control_options *options, struct catalog_span body,
			 struct catalog_value *warnings, struct node_error *error)
{
	struct catalog_amendment amendment;
	struct catalog_change change;
	struct catalog_span rest;
	struct catalog_txn *txn;
	int r = catalog_amendment_decode_body(body, &amendment);

	if (r != 0 || (r = catalog_store_begin(options->store, &txn)) != 0)
		return r;
	rest = amendment.changes;
	r = node_disclosure_check_seats(txn, options->dir, options->charter, rest, warnings, error);
	while (r == 0 && catalog_amendment_next(&rest, &change, NULL) == 0) {
		const struct catalog_member *member = NULL;
		struct catalog_value *fields;
		const char *text = NULL;

		if (change.verb >= CATALOG_CHANGE_ROTATE && change.verb <= CATALOG_CHANGE_EXPEL)
			member = catalog_charter_member(options->charter, change.as.move.member);
		if (member == NULL)
			continue;
		text = change.verb == CATALOG_CHANGE_ROTATE
			       ? find_outdated_rotation(txn, &change, member)
			       : find_warning(txn, options->charter, amendment.changes, &change,
					      member);
		if (text == NULL && change.verb != CATALOG_CHANGE_ROTATE &&
		    change.verb != CATALOG_CHANGE_READMIT &&
		    !catalog_latest_applies(options->charter, &amendment))
			text = find_outdated(options, txn, &change);
		if (text == NULL)
			continue;
		fields = catalog_map_new();
		catalog_map_text(&fields, "member", member->name);
		catalog_map_text(&fields, "text", text);
		r = catalog_map_append(&fields, warnings);
	}
	catalog_store_end(txn);
	return r;
}

int node_cut_off_check(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	char why[CATALOG_CHANGE_WHY_BYTES];
	struct catalog_value *warnings = catalog_value_new_list();
	struct catalog_buffer body = {0};
	struct node_error refusal = {0};
	int r = node_base64_read(catalog_value_get(request, "body"), &body);

	if (r == 0)
		r = catalog_cut_off_check(options->store, options->charter,
					  catalog_buffer_span(&body), why);
	if (r == 0)
		r = warnings != NULL
			    ? list_warnings(options, catalog_buffer_span(&body), warnings, &refusal)
			    : -ENOMEM;
	if (r != 0)
		catalog_map_drop(&warnings);
	catalog_buffer_close(&body);
	if (r == -EPERM) /* clients refuse to sign only after -ENODATA */
		return node_error_set(ret_error, -ENODATA, "%s", refusal.text);
	if (r == -ENODATA)
		return node_error_set(ret_error, r, "cannot sign the amendment: %s", why);
	if (r != 0 && r != -ENOMEM && r != -EIO)
		return node_error_set(ret_error, -EINVAL,
				      "cut-off-check: \"body\" is not a valid amendment");
	return reply(r, "cut-off-check", catalog_map_of("warnings", warnings), ret_answer,
		     ret_error);
}
