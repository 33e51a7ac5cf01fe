#include "node/answer/hosting.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hole.h"
#include "node/answer/answer.h"
#include "node/answer/custody.h"
#include "node/answer/confirm.h"
#include "node/answer/scan_results.h"
#include "node/answer/source_settings.h"
#include "node/publish/rows.h"
#include "node/base64.h"
#include "node/hosting/batch.h"
#include "node/hosting/limits.h"
#include "node/hosting/list.h"

#define ROWS_BYTES_MAX  ((size_t)32 * 1024 * 1024) /* of one batch */
#define HISTORY_MAX     100 /* versions of the details that are searched for this host */
#define READING         "hosted"
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"

static int not_listed(const char *name, struct node_error *error)
{
	return node_error_set(error, -ENOENT,
			      "this node does not host \"%s\"; 'fedcat host' lists its hosted "
			      "members",
			      name);
}

int node_hosting_member(const struct node_control_options *options, const char *name,
			const struct catalog_member **ret_member, struct node_error *ret_error)
{
	const struct catalog_member *member = catalog_charter_member_named(options->charter, name);
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, READING, ret_error);

	if (r != 0)
		return r;
	r = node_hosting_list_get(txn, name, &row);
	catalog_store_end(txn);
	if (r != 0)
		return r == -ENOENT ? not_listed(name, ret_error)
				    : node_answer_failed(ret_error, r, READING);
	if (member == NULL)
		return node_error_set(ret_error, -ENOENT, "the council has not admitted %s yet",
				      name);
	*ret_member = member;
	return 0;
}

/* Whether the details at index, or earlier ones that have not been pruned, name a host. */
static bool was_hosted_by(struct catalog_txn *txn, uint32_t log, uint64_t index, const char *host)
{
	struct catalog_entry entry = {.prev = index};
	struct catalog_buffer bytes = {0};
	bool is_named = false;

	for (size_t i = 0; !is_named && i < HISTORY_MAX && entry.prev != CATALOG_ENTRY_PREV_NONE;
	     i++) {
		struct catalog_value *details = NULL;

		bytes.len = 0;
		if (catalog_log_read(txn, log, entry.prev, &bytes) != 0 ||
		    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0 ||
		    catalog_details_decode(entry.body, &details) != 0)
			break;
		is_named = strcmp(catalog_value_get_text(details, "host"), host) == 0;
		catalog_value_free(details);
	}
	catalog_buffer_close(&bytes);
	return is_named;
}

/* The details of an arriving member also name another host, but it has never published here. */
void node_hosting_add_move(const struct node_control_options *options, struct catalog_txn *txn,
			   const struct node_hosting_row *row, struct catalog_value **fields)
{
	const struct catalog_member *member =
		catalog_charter_member_named(options->charter, row->name);
	struct catalog_details_hosting hosting;
	uint64_t index;
	int r = -ENOENT;

	if (member != NULL && options->member != NULL)
		r = catalog_log_find(txn, member->index, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID,
				     &index, NULL);
	if (r == 0)
		r = catalog_details_hosting(txn, member->index, &hosting);
	if (r == 0 && strcmp(hosting.host, options->member->name) != 0 &&
	    (row->last_batch_s != 0 ||
	     was_hosted_by(txn, member->index, index, options->member->name)))
		catalog_map_text(fields, "moved_to", hosting.host);
	else if (r != 0 && r != -ENOENT)
		catalog_map_drop(fields);
}

/* --- the list --------------------------------------------------------------------------------- */

static const char *state_of(const struct catalog_member *member)
{
	return member != NULL ? catalog_change_standing_word(member->standing) : "waiting";
}

static int append_row(const struct node_control_options *options, struct catalog_txn *txn,
		      const struct node_hosting_row *row, struct catalog_value *custody,
		      struct catalog_value *list)
{
	const struct catalog_member *member =
		catalog_charter_member_named(options->charter, row->name);
	struct catalog_log_status status = {0};
	struct catalog_value *fields;
	int r = member != NULL ? catalog_hole_status(txn, member->index, &status) : 0;

	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_text(&fields, "name", row->name);
	catalog_map_text(&fields, "state", state_of(member));
	node_hosting_add_move(options, txn, row, &fields);
	catalog_map_text(&fields, "title", member != NULL ? member->title : NULL);
	if (member != NULL) {
		catalog_map_count(&fields, "index", member->index);
		node_answer_key_fields(&fields, member);
	} else {
		catalog_map_null(&fields, "index");
		catalog_map_null(&fields, "key");
		catalog_map_null(&fields, "fingerprint");
	}
	catalog_map_count(&fields, "listings", status.live);
	catalog_map_count(&fields, "entries", status.size);
	catalog_map_time(&fields, "added", row->added_s);
	if (row->last_batch_s != 0)
		catalog_map_time(&fields, "last_batch", row->last_batch_s);
	else
		catalog_map_null(&fields, "last_batch");
	catalog_map_count(&fields, "batches_today",
			  node_hosting_list_batches(row, (int64_t)time(NULL)));
	if (catalog_value_get(custody, row->name) != NULL)
		catalog_map_value(&fields, "custody", catalog_value_take(custody, row->name));
	return catalog_map_append(&fields, list);
}

/* The key's file is read first, so that a batch which is signed meanwhile does not appear lost. */
static const char *find_loss(const struct node_control_options *options,
			     const struct catalog_member *member)
{
	struct node_hosting_custody_key kept = {0};
	struct catalog_value *custody = NULL;
	struct catalog_log_status log = {0};
	struct node_hosting_row row;
	struct catalog_txn *txn;
	bool is_lost, is_kept;

	if (options->dir != NULL &&
	    node_hosting_custody_read(options->dir, member->name, &member->key, &kept, NULL) != 0)
		kept.signed_size = 0;
	if (catalog_store_begin(options->store, &txn) != 0)
		return NULL;
	is_lost =
		node_hosting_list_get(txn, member->name, &row) == 0 &&
		catalog_log_status(txn, member->index, &log) == 0 &&
		log.health == CATALOG_LOG_GOOD &&
		(log.size < log.target_size ? node_confirm_is_lost(options, member->index)
					    : log.size < kept.signed_size &&
						      node_confirm_has_log(options, member->index));
	is_kept = is_lost && node_custody_describe(options, txn, member->name, &custody) == 0 &&
		  catalog_value_get_bool(catalog_value_get(custody, member->name), "kept");
	catalog_store_end(txn);
	catalog_value_free(custody);
	return is_kept ? "kept" : is_lost ? "own" : NULL;
}

struct catalog_value *node_hosting_find_lost_batches(const struct node_control_options *options)
{
	struct catalog_value *lost = catalog_map_new();

	for (size_t i = 0; i < catalog_charter_member_count(options->charter); i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(options->charter, i);
		const char *key = member->standing == CATALOG_STANDING_MEMBER
					  ? find_loss(options, member)
					  : NULL;

		if (key != NULL)
			catalog_map_named(&lost, member->name, catalog_value_new_string(key));
	}
	return lost;
}

int node_hosting_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct node_hosting_row row = {.name = ""};
	struct catalog_value *list, *answer, *custody = NULL;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, READING, ret_error);

	(void)request; /* it has no parameters */
	if (r != 0)
		return r;
	list = catalog_value_new_list();
	r = list != NULL ? node_custody_describe(options, txn, NULL, &custody) : -ENOMEM;
	while (r == 0 && (r = node_hosting_list_next(txn, row.name, &row)) == 0)
		r = append_row(options, txn, &row, custody, list);
	answer = catalog_map_of("members", list);
	catalog_map_value(&answer, "lost", node_custody_find_lost(options, txn, NULL));
	catalog_store_end(txn);
	catalog_value_free(custody);
	catalog_map_value(&answer, "lost_batches", node_hosting_find_lost_batches(options));
	catalog_map_count(&answer, "edition", catalog_charter_edition(options->charter));
	if (r == -ENOENT)
		r = catalog_map_close(&answer, ret_answer);
	catalog_map_drop(&answer);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, READING);
}

/* --- changing the list ------------------------------------------------------------------------ */

struct change {
	const char *name;
};

static int add_name(struct catalog_txn *txn, void *arg)
{
	const struct change *change = arg;

	return node_hosting_list_add(txn, change->name, (int64_t)time(NULL));
}

static int remove_name(struct catalog_txn *txn, void *arg)
{
	const struct change *change = arg;

	return node_hosting_list_remove(txn, change->name);
}

static int cannot_change(int r, struct node_error *error)
{
	return node_error_set(error, r, "cannot change the host list: %s", node_error_words(r));
}

static int check_name(const struct node_control_options *options, const char *name,
		      struct node_error *ret_error)
{
	const struct catalog_member *member = catalog_charter_member_named(options->charter, name);

	if (name[0] == '\0' || name[0] == '-' || strlen(name) > CATALOG_MEMBER_NAME_BYTES_MAX ||
	    name[strspn(name, NAME_CHARACTERS)] != '\0')
		return node_error_set(ret_error, -EINVAL,
				      "\"%s\" is not a member name; use lower-case letters, digits "
				      "and hyphens, and do not start with a hyphen",
				      name);
	if (options->is_leaf)
		return node_error_set(ret_error, -EPERM,
				      "cannot host %s: a leaf node does not pass on the logs of "
				      "other members; set 'leaf = no' first",
				      name);
	if (options->member != NULL && strcmp(options->member->name, name) == 0)
		return node_error_set(ret_error, -EPERM,
				      "cannot host %s: it is this node's own member", name);
	if (member != NULL && member->standing == CATALOG_STANDING_EXPELLED)
		return node_error_set(ret_error, -EPERM,
				      "cannot host %s: the council has expelled it", name);
	return 0;
}

static int cannot_add(const char *name, int r, struct node_error *error)
{
	return r != -E2BIG ? cannot_change(r, error)
			   : node_error_set(error, -EPERM,
					    "cannot host %s: this node already hosts %d members, "
					    "or would exceed that; remove "
					    "one with 'fedcat host remove'",
					    name, NODE_HOSTING_MEMBERS_MAX);
}

/* Copy the first name of a list, and return the rest; NULL at the end.  A long name stays long.
 * An address without a name only gets a reminder, and is skipped. */
static const char *next_name(const char *list, char ret_name[CATALOG_MEMBER_NAME_BYTES_MAX + 2])
{
	size_t len = strcspn(list, " ");

	for (; list[0] == '='; len = strcspn(list, " "))
		list += len + (list[len] == ' ');
	snprintf(ret_name, CATALOG_MEMBER_NAME_BYTES_MAX + 2, "%.*s", (int)strcspn(list, "= "),
		 list);
	return list[0] == '\0' ? NULL : list + len + (list[len] == ' ');
}

static int add_names(struct catalog_txn *txn, void *arg)
{
	const char *list = ((const struct change *)arg)->name;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	int r = 0;

	while ((r == 0 || r == -EEXIST) && (list = next_name(list, name)) != NULL)
		r = add_name(txn, &(struct change){name});
	return r == -EEXIST ? 0 : r;
}

int node_hosting_add_list(const struct node_control_options *options, const char *list,
			  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	int r = 0;

	for (const char *rest = list; r == 0 && (rest = next_name(rest, name)) != NULL;)
		r = check_name(options, name, ret_error);
	if (r != 0)
		return r;
	r = catalog_store_write(options->store, add_names, &(struct change){list});
	if (r == 0 && (*ret_answer = catalog_value_new_map()) == NULL)
		r = -ENOMEM;
	return r == 0 ? 0 : cannot_add("this list", r, ret_error);
}

int node_hosting_add(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	const char *name = catalog_value_get_text(request, "member");
	const struct catalog_member *member = catalog_charter_member_named(options->charter, name);
	struct catalog_value *answer;
	int r = check_name(options, name, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_write(options->store, add_name, &(struct change){name});
	if (r != 0 && r != -EEXIST)
		return cannot_add(name, r, ret_error);
	answer = catalog_map_new();
	catalog_map_text(&answer, "member", name);
	catalog_map_bool(&answer, "changed", r == 0);
	catalog_map_text(&answer, "state", state_of(member));
	catalog_map_count(&answer, "edition", catalog_charter_edition(options->charter));
	r = catalog_map_close(&answer, ret_answer);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

int node_hosting_remove(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *name = catalog_value_get_text(request, "member");
	struct catalog_value *answer;
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r == 0) {
		r = node_hosting_list_get(txn, name, &row);
		catalog_store_end(txn);
	}
	if (r == 0 && options->dir != NULL &&
	    (r = node_custody_remove(options, name, catalog_value_get_bool(request, "yes"),
				     ret_error)) != 0)
		return r;
	if (r == 0)
		r = catalog_store_write(options->store, remove_name, &(struct change){name});
	if (r != 0)
		return r == -ENOENT ? not_listed(name, ret_error) : cannot_change(r, ret_error);
	answer = catalog_map_new();
	catalog_map_text(&answer, "member", name);
	catalog_map_bool(&answer, "changed", true);
	r = catalog_map_close(&answer, ret_answer);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

/* --- batches ---------------------------------------------------------------------------------- */

void node_hosting_pieces_close(struct node_hosting_pieces *pieces)
{
	catalog_buffer_close(&pieces->bundle);
	catalog_value_free(pieces->rows);
	*pieces = (struct node_hosting_pieces){0};
}

static int add_rows(struct node_hosting_pieces *pieces, const struct catalog_value *rows)
{
	size_t len = 0;
	int r = rows != NULL ? catalog_value_measure(rows, CATALOG_VALUE_DEPTH_MAX, &len) : 0;

	pieces->rows_len += len;
	if (pieces->rows_len > ROWS_BYTES_MAX)
		return -E2BIG;
	if (rows != NULL && pieces->rows == NULL)
		pieces->rows = catalog_value_new_list();
	for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++)
		catalog_map_push(&r, pieces->rows,
				 catalog_value_clone(catalog_value_at(rows, i, NULL)));
	return r;
}

struct rows {
	struct node_source source;
	const struct catalog_value *list;
};

static int store_rows(struct catalog_txn *txn, void *arg)
{
	struct rows *rows = arg;

	return node_rows_commit(&rows->source, txn, rows->list);
}

static int submit(struct node_control_options options, const struct catalog_value *request,
		  struct node_hosting_batch batch, const struct catalog_value *list,
		  struct catalog_value **ret_answer, struct node_error *error)
{
	struct rows rows = {.list = list};
	const char *dir = options.dir;
	bool needs_scan;
	int r = 0;

	options.member = catalog_charter_member_named(options.charter, batch.member);
	needs_scan =
		options.member != NULL && node_scan_results_batch_drops(&options, batch.bundle);
	options.secret = NULL;
	options.dir = NULL;
	if (options.member != NULL &&
	    (list != NULL || catalog_value_get(request, "source") != NULL)) {
		r = node_source_settings_open(&options, request, &rows.source, error);
		batch.store_rows = store_rows;
		batch.rows_arg = &rows;
	}
	if (r == 0)
		r = node_hosting_batch_submit(&batch, ret_answer, error);
	if (r == 0 && needs_scan && catalog_value_get(*ret_answer, "code") == NULL &&
	    !catalog_value_get_bool(*ret_answer, "repeated"))
		node_scan_results_request(dir, batch.member);
	node_source_close(&rows.source);
	return r;
}

int node_hosting_receive(const struct node_control_options *options,
			 struct node_hosting_pieces *pieces, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct node_hosting_batch batch = {.store = options->store,
					   .charter = options->charter,
					   .is_leaf = options->is_leaf,
					   .is_confirmed = node_confirm_has_log,
					   .is_lost = node_confirm_is_lost,
					   .confirm_arg = options,
					   .is_resend = catalog_value_get_bool(request, "resend"),
					   .request = request,
					   .member = catalog_value_get_text(request, "member"),
					   .now_s = (int64_t)time(NULL)};
	int r = 0;

	/* Once the bundle is too large, the rest is not needed to refuse it. */
	if (pieces->bundle.len <= NODE_HOSTING_BODY_BYTES_MAX &&
	    catalog_value_get_text(request, "bundle")[0] != '\0')
		r = node_base64_read(catalog_value_get(request, "bundle"), &pieces->bundle);
	if (r == 0)
		r = add_rows(pieces, catalog_value_get(request, "rows"));
	if (r == 0 && catalog_value_get_bool(request, "more")) {
		*ret_answer = catalog_value_new_map();
		if (*ret_answer != NULL)
			return 0;
		r = -ENOMEM;
	}
	batch.host = options->member != NULL ? options->member->name : NULL;
	batch.bundle = catalog_buffer_span(&pieces->bundle);
	if (r == 0)
		r = submit(*options, request, batch, pieces->rows, ret_answer, ret_error);
	else if (r == -E2BIG)
		r = node_error_set(ret_error, r, "hosted-submit: the rows are too large");
	else if (r == -EBADMSG)
		r = node_error_set(ret_error, -EINVAL, "hosted-submit: \"bundle\" is not base64");
	else
		r = node_error_set(ret_error, r, "out of memory");
	node_hosting_pieces_close(pieces);
	return r;
}
