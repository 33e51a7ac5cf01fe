#include "node/answer/via.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/back.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/signed.h"
#include "node/answer/details.h"
#include "node/answer/own_log.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/hosting/authorization.h"
#include "node/hosting/limits.h"
#include "node/peer/recovery.h"
#include "node/source/publication.h"

struct rollback {
	const struct node_control_options *options;
	uint64_t size;
	bool restarts;
};

/* Delete the checkpoints above size, and make the largest remaining one the target. */
static int drop_checkpoints(struct catalog_txn *txn, const struct catalog_charter *charter,
			    uint32_t log, uint64_t size)
{
	struct catalog_checkpoint last = {0};
	struct catalog_log_status status;
	struct catalog_log_row_key from;
	struct catalog_buffer note = {0};
	int r = catalog_store_del_range(txn, CATALOG_TABLE_CHECKPOINTS,
					catalog_log_row_of_number(&from, log, size + 1),
					sizeof log);

	if (r == 0)
		r = catalog_log_checkpoint_up_to(txn, log, size, &note);
	if (r == 0 && catalog_charter_verify(charter, log, catalog_buffer_span(&note), &last) != 0)
		r = -EIO;
	catalog_buffer_close(&note);
	if (r == 0 || r == -ENOENT)
		r = catalog_log_status(txn, log, &status);
	if (r != 0)
		return r;
	status.target_size = last.size;
	status.target_root = last.root;
	status.attested_s = last.attested_s;
	return catalog_log_row_put(txn, log, &status);
}

static int roll_back(struct catalog_txn *txn, void *arg)
{
	const struct rollback *rollback = arg;
	const struct catalog_charter *charter = rollback->options->charter;
	const struct catalog_member *member = rollback->options->member;
	struct catalog_charter_line cutoff;
	uint64_t size = rollback->size, signed_size = 0, index;
	struct catalog_erased erased;
	int r = catalog_charter_line(charter, member->index, CATALOG_CHARTER_NEWEST, &cutoff);

	if (r != 0)
		return r;
	r = catalog_log_back_to(txn, member, rollback->restarts ? 0 : size);
	/* A listing that a discarded batch erased has lost its body, and the next batch would
	 * withdraw it again.  The log has to be downloaded, as it has if history is pruned there.
	 */
	if (r == 0) {
		r = catalog_erased_next_current(txn, member->index, 0, UINT64_MAX, &index, &erased);
		r = r == 0 ? -ENODATA : r == -ENOENT ? 0 : r;
	}
	if (r == -ENODATA)
		r = catalog_log_back_to(txn, member, 0);
	if (r == 0)
		r = drop_checkpoints(txn, charter, member->index,
				     size > cutoff.size ? size : cutoff.size);
	if (r == 0)
		r = catalog_signed_largest(txn, &member->key, &signed_size);
	return r == 0 && signed_size > size ? catalog_signed_note(txn, &member->key, size) : r;
}

static void remove_file(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, name, path, NULL) == 0)
		(void)unlink(path); /* usually it does not exist */
}

bool node_via_is_hosted(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return node_datadir_path(dir, NODE_DATADIR_HOST, path, NULL) == 0 &&
	       access(path, F_OK) == 0;
}

static int make_code(struct catalog_txn *txn, void *arg)
{
	uint8_t bytes[NODE_VIA_CODE_BYTES / 2];
	struct catalog_span stored;
	int r = node_source_store_read(txn, 0, NODE_SOURCE_DIRECTORY, "code", &stored);

	(void)arg;
	if (r != 0 || stored.len == sizeof bytes)
		return r;
	randombytes_buf(bytes, sizeof bytes);
	return node_source_store_write(txn, 0, NODE_SOURCE_DIRECTORY, "code",
				       (struct catalog_span){bytes, sizeof bytes});
}

int node_via_review_code(const struct node_control_options *options, struct catalog_txn *txn,
			 char ret_code[NODE_VIA_CODE_BYTES])
{
	struct catalog_span stored;
	int r = node_via_is_ready(options)
			? node_publication_has_record(txn, options->member->index, UINT64_MAX)
			: 1;

	if (r != 0)
		return r < 0 ? r : 0;
	r = node_source_store_read(txn, 0, NODE_SOURCE_DIRECTORY, "code", &stored);
	if (r != 0 || stored.len != NODE_VIA_CODE_BYTES / 2)
		return r != 0 ? r : -EIO;
	(void)sodium_bin2hex(ret_code, NODE_VIA_CODE_BYTES, stored.bytes, stored.len);
	return 1;
}

int node_via_answer(const struct node_control_options *options, struct node_via *via,
		    const struct catalog_value *request, struct catalog_value **ret_answer,
		    struct node_error *ret_error)
{
	const char *op = catalog_value_get_text(request, "op");
	char authorization[NODE_HOSTING_AUTHORIZATION_BYTES];
	struct catalog_value *fields;
	int r = node_own_log_check_key(options, ret_error);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	if (strcmp(op, "via-identify") == 0) {
		node_hosting_authorization(catalog_charter_federation(options->charter),
					   options->member->name, options->secret,
					   (int64_t)time(NULL), authorization);
		catalog_map_text(&fields, "member", options->member->name);
		catalog_map_text(&fields, "authorization", authorization);
	} else if (strcmp(op, "via-back") == 0) {
		struct rollback rollback = {options, catalog_value_get_count(request, "size"),
					    catalog_value_get_bool(request, "restart")};

		r = catalog_store_write(options->store, roll_back, &rollback);
	} else if (strcmp(op, "via-ready") == 0) {
		const struct catalog_member *host = catalog_charter_member_named(
			options->charter, catalog_value_get_text(request, "host"));

		r = catalog_store_write(options->store, make_code, NULL);
		via->is_ready = r == 0;
		(void)snprintf(via->host, sizeof via->host, "%s", host != NULL ? host->name : "");
		remove_file(options->dir, NODE_DATADIR_JOINING);
	} else {
		catalog_map_drop(&fields);
		return node_error_set(ret_error, -EINVAL, "unknown request \"%.40s\"", op);
	}
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_own_log_failed(options, ret_error, r);
}

bool node_via_is_ready(const struct node_control_options *options)
{
	return options->via != NULL && options->via->is_ready;
}

int node_via_check(const struct node_control_options *options, const char *verb,
		   struct node_error *ret_error)
{
	if (options->via == NULL || options->via->is_ready || !node_via_is_hosted(options->dir))
		return 0;
	return node_error_set(ret_error, -EPERM,
			      "cannot %s: %s publishes through a host, which only 'fedcat "
			      "publish', 'withdraw' and 'member set' can use; start fedcatd to "
			      "run a node of your own",
			      verb, options->member->name);
}

/* The publisher appends nothing if this body equals the current one. */
static int make_details(const struct node_control_options *options, struct catalog_txn *txn,
			struct catalog_buffer *body)
{
	struct catalog_details_problem problem;
	struct catalog_value *changes = catalog_map_new();
	struct catalog_buffer bytes = {0};
	struct catalog_span old;
	int r = catalog_details_find(txn, options->member->index, &bytes, &old);

	if (r == 0) {
		node_details_add_hosting(options, options->kept == NULL ? options->via->host : NULL,
					 old, &changes);
		r = changes != NULL ? catalog_details_update(old, changes, body, &problem)
				    : -ENOMEM;
	}
	catalog_value_free(changes);
	catalog_buffer_close(&bytes);
	return r;
}

bool node_via_signs_for_host(const struct node_control_options *options)
{
	return node_via_is_ready(options) || options->kept != NULL;
}

int node_via_add_details(const struct node_control_options *options,
			 struct catalog_publisher *publisher)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	enum catalog_publisher_outcome outcome;
	struct catalog_buffer body = {0};
	struct catalog_txn *txn;
	int r;

	if (!node_via_signs_for_host(options))
		return 0;
	r = catalog_store_begin(options->store, &txn);
	if (r != 0)
		return r;
	r = make_details(options, txn, &body);
	catalog_store_end(txn);
	randombytes_buf(salt, sizeof salt);
	if (r == 0)
		r = catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID,
					     catalog_buffer_span(&body), (int64_t)time(NULL), salt,
					     &outcome);
	catalog_buffer_close(&body);
	return r;
}

/* The member is named in the file, because a node without the key also passes the log on. */
static int check_file(const struct catalog_value *file, const char *dir,
		      struct catalog_store *store, const struct catalog_charter *charter,
		      struct node_error *error)
{
	const struct catalog_member *member =
		catalog_charter_member_named(charter, catalog_value_get_text(file, "member"));
	uint64_t published = catalog_value_get_count(file, "published");
	struct catalog_log_status status;
	struct catalog_txn *txn;
	int r;

	if (member == NULL)
		return node_error_set(error, -EIO,
				      "%s/" NODE_DATADIR_HOST " is damaged; start in a new "
				      "directory with 'fedcat init --key'",
				      dir);
	r = catalog_store_begin(store, &txn);
	if (r == 0) {
		r = catalog_log_status(txn, member->index, &status);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(error, r, "cannot read the log of %s: %s", member->name,
				      node_error_words(r));
	if (status.size <= published)
		return 0;
	return node_error_set(error, -EPERM,
			      "no host has acknowledged the last %" PRIu64 " %s of %s, which "
			      "could fork the log; first send or discard them with 'fedcat member "
			      "set --via %s', or, if no host is left, start in a new directory "
			      "with 'fedcat init --key'",
			      status.size - published,
			      status.size - published == 1 ? "entry" : "entries", member->name,
			      catalog_value_get_text(file, "url"));
}

int node_via_check_sent(const char *dir, struct catalog_store *store,
			const struct catalog_charter *charter, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *file = NULL;
	int r = node_datadir_path(dir, NODE_DATADIR_HOST, path, ret_error);

	if (r == 0)
		r = node_jsonfile_load(path, NODE_VIA_FILE_BYTES_MAX, &file, ret_error);
	if (r == 0 || r == -EBADMSG) /* a damaged file names no member, which is an error */
		r = check_file(file, dir, store, charter, ret_error);
	else if (r == -ENOENT)
		r = 0;
	catalog_value_free(file);
	return r;
}

int node_via_leave(const char *dir, struct catalog_store *store,
		   const struct catalog_charter *charter, struct node_error *ret_error)
{
	int r;

	if (!node_via_is_hosted(dir))
		return 0;
	r = node_via_check_sent(dir, store, charter, ret_error);
	if (r == 0)
		r = node_recovery_begin(dir, ret_error);
	if (r == 0)
		remove_file(dir, NODE_DATADIR_HOST);
	return r;
}
