#include "tools/command/publish/via_log.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/proof/merkle.h"
#include "node/base64.h"
#include "node/hosting/limits.h"
#include "tools/command/call.h"
#include "tools/command/prove/bundle_file.h"

#define FRAMING_BYTES 64 /* the header of a chunk's record, and the last record */

/* The store is opened for each read, because the signer changes it in between. */
struct snapshot {
	int lock;
	struct catalog_store *store;
	struct catalog_txn *txn;
};

static int begin(const struct tools_via_log *log, struct snapshot *ret_snapshot)
{
	int r;

	*ret_snapshot = (struct snapshot){.lock = -1};
	r = node_datadir_store_beside(log->dir, &ret_snapshot->lock, &ret_snapshot->store, NULL);
	return r != 0 ? r : catalog_store_begin(ret_snapshot->store, &ret_snapshot->txn);
}

/* Returns r. */
static int end(const struct tools_via_log *log, struct snapshot *snapshot, int r,
	       struct node_error *error)
{
	if (snapshot->txn != NULL)
		catalog_store_end(snapshot->txn);
	catalog_store_close(snapshot->store);
	if (snapshot->lock >= 0)
		node_datadir_unlock(snapshot->lock);
	if (r == 0)
		return 0;
	return node_error_set(error, r, "%s: cannot read the log of %s: %s; run 'fedcat audit'",
			      log->dir, log->member->name, node_error_words(r));
}

int tools_via_log_read(struct tools_via_log *log, struct node_error *ret_error)
{
	struct snapshot snapshot;
	int r = begin(log, &snapshot);

	if (r == 0)
		r = catalog_log_status(snapshot.txn, log->member->index, &log->status);
	if (r == 0)
		r = catalog_details_hosting(snapshot.txn, log->member->index, &log->hosting);
	log->has_details =
		r == 0 && catalog_log_find(snapshot.txn, log->member->index, CATALOG_ENTRY_MEMBER,
					   CATALOG_DETAILS_ID, &(uint64_t){0}, NULL) == 0;
	return end(log, &snapshot, r, ret_error);
}

int tools_via_log_compare(const struct tools_via_log *log,
			  const struct catalog_checkpoint *checkpoint,
			  enum tools_via_log_relation *ret_relation, struct node_error *ret_error)
{
	struct catalog_log_tree tree = {.log = log->member->index};
	struct snapshot snapshot;
	struct catalog_hash root;
	int r;

	*ret_relation =
		checkpoint->size > log->status.size ? TOOLS_VIA_LOG_LONGER : TOOLS_VIA_LOG_PREFIX;
	if (checkpoint->size == 0 || checkpoint->size > log->status.size)
		return 0;
	r = begin(log, &snapshot);
	tree.txn = snapshot.txn;
	if (r != 0)
		return end(log, &snapshot, r, ret_error);
	r = catalog_merkle_root_at(checkpoint->size, catalog_log_tree_read, &tree, &root);
	if (r == 0 && !catalog_hash_equal(&root, &checkpoint->root))
		*ret_relation = TOOLS_VIA_LOG_DIFFERENT;
	return end(log, &snapshot, r == -ENOENT ? 0 : r, ret_error);
}

/* Find the smallest stored checkpoint that is at most one batch after `from`. */
static int next_checkpoint(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t *ret_size,
			   struct catalog_buffer *ret_note)
{
	uint64_t size = from + NODE_HOSTING_ENTRIES_MAX + 2, next = 0;
	int r;

	while ((r = catalog_log_checkpoint_before(txn, log, size, &size, ret_note)) == 0 &&
	       size > from) {
		next = size;
		ret_note->len = 0;
	}
	if (r != 0 && r != -ENOENT)
		return r;
	ret_note->len = 0;
	*ret_size = next;
	return next > 0 ? catalog_log_checkpoint_at(txn, log, next, ret_note) : -ENOENT;
}

static int plain_bytes(struct catalog_span wire, size_t *ret_len)
{
	struct catalog_chunk *chunk = NULL;
	int r = catalog_chunk_new(wire, &chunk);

	*ret_len = r == 0 ? catalog_chunk_plain(chunk) : 0;
	catalog_chunk_free(chunk);
	return r;
}

/* Write as many chunks from *at on as a host accepts in one bundle, and advance *at. */
static int write_bundle(const struct tools_via_log *log, struct catalog_txn *txn,
			struct catalog_span note, uint64_t size, uint64_t *at,
			struct catalog_buffer *bundle)
{
	struct catalog_bundle_writer *writer = NULL;
	struct catalog_buffer wire = {0};
	uint32_t index = log->member->index;
	size_t plain = 0;
	int r = catalog_bundle_writer_new(catalog_charter_federation(log->charter), bundle,
					  &writer);

	if (r == 0)
		r = catalog_bundle_write_head(writer, index, note, bundle);
	for (size_t i = 0; r == 0 && *at < size && i < CATALOG_SUBMISSION_CHUNKS_MAX; i++) {
		uint64_t start, end;
		size_t len;

		wire.len = 0;
		r = catalog_bundle_chunk_of(txn, index, *at, size, &wire, &start, &end);
		if (r == 0)
			r = plain_bytes(catalog_buffer_span(&wire), &len);
		if (r != 0 || (plain += len) > CATALOG_SUBMISSION_RANGE_BYTES_MAX ||
		    bundle->len + wire.len + FRAMING_BYTES > NODE_HOSTING_BODY_BYTES_MAX)
			break;
		r = catalog_bundle_write_chunk(writer, catalog_buffer_span(&wire), bundle);
		*at = end;
	}
	if (r == 0)
		r = catalog_bundle_write_end(writer, bundle);
	catalog_bundle_writer_free(writer);
	catalog_buffer_close(&wire);
	return r;
}

int tools_via_log_batch(const struct tools_via_log *log, uint64_t from,
			struct catalog_buffer *ret_bundle, uint64_t *ret_to,
			struct node_error *ret_error)
{
	struct catalog_buffer note = {0};
	struct snapshot snapshot;
	int r = begin(log, &snapshot);

	if (r == 0)
		r = next_checkpoint(snapshot.txn, log->member->index, from, ret_to, &note);
	if (r == 0)
		r = write_bundle(log, snapshot.txn, catalog_buffer_span(&note), *ret_to, &from,
				 ret_bundle);
	catalog_buffer_close(&note);
	return end(log, &snapshot, r, ret_error);
}

int tools_via_log_range(const struct tools_via_log *log, const char *note, uint64_t size,
			uint64_t *at, struct catalog_buffer *ret_bundle,
			struct node_error *ret_error)
{
	struct snapshot snapshot;
	int r = begin(log, &snapshot);

	if (r == 0)
		r = write_bundle(log, snapshot.txn,
				 (struct catalog_span){(const uint8_t *)note, strlen(note)}, size,
				 at, ret_bundle);
	return end(log, &snapshot, r, ret_error);
}

int tools_via_log_note(const struct tools_via_log *log, uint64_t *size,
		       char ret_note[CATALOG_CHECKPOINT_BYTES_MAX + 1],
		       struct node_error *ret_error)
{
	struct catalog_buffer note = {0};
	struct snapshot snapshot;
	int r = begin(log, &snapshot);

	if (r == 0)
		r = catalog_log_checkpoint_before(snapshot.txn, log->member->index, *size + 1, size,
						  &note);
	if (r == 0)
		(void)snprintf(ret_note, CATALOG_CHECKPOINT_BYTES_MAX + 1, "%.*s", (int)note.len,
			       (const char *)note.bytes); /* it fits */
	catalog_buffer_close(&note);
	return end(log, &snapshot, r, ret_error);
}

static int refuse_bundle(const struct tools_via_log *log, const char *reason,
			 struct node_error *error)
{
	return node_error_set(error, -EKEYREJECTED,
			      "the host's copy of the log of %s does not verify (%s); repeat the "
			      "command, or use another host",
			      log->member->name, reason);
}

static int take_record(const struct tools_via_log *log, const struct catalog_bundle_record *record,
		       struct node_error *error)
{
	struct catalog_value *request = tools_call_request("bundle-take"), *answer = NULL;
	struct catalog_value *items = catalog_value_new_list(), *item = catalog_map_new();
	bool is_head = record->kind == CATALOG_BUNDLE_HEAD;
	const char *result;
	int r = 0;

	catalog_map_value(&item, is_head ? "head" : "chunk", node_base64_value(record->bytes));
	if (is_head) /* the checkpoint of another log then fails to verify */
		catalog_map_count(&item, "log", log->member->index);
	catalog_map_push(&r, items, item);
	catalog_map_value(&request, "items", items);
	if (r != 0)
		catalog_map_drop(&request);
	r = node_client_call(log->client, request, &answer, error);
	if (r != 0)
		return r;
	result = catalog_value_get_text(catalog_value_first(catalog_value_get(answer, "results")),
					"result");
	if (strcmp(result, "taken") != 0 && strcmp(result, "held") != 0)
		r = refuse_bundle(log, result, error);
	/* A copy must also be replaced if it could not rebuild the view at a cut-off. */
	if (strcmp(result, "spanned") == 0 ||
	    (strcmp(result, "withheld") == 0 && log->status.has_gap && log->status.settled == 0))
		r = -ERANGE;
	catalog_value_free(answer);
	return r;
}

int tools_via_log_import(struct tools_via_log *log, FILE *file, struct node_error *ret_error)
{
	struct catalog_bundle_record record;
	struct tools_bundle_file bundle;
	int r = fseek(file, 0, SEEK_SET) == 0 ? 0 : -errno;

	if (r != 0)
		return node_error_set(ret_error, r, "cannot store the downloaded log: %s",
				      node_error_words(r));
	if (tools_bundle_file_init(&bundle, file) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	while (r == 0) {
		if (tools_bundle_file_next(&bundle, &record) != 0)
			r = refuse_bundle(log, "damaged", ret_error);
		else if (record.kind == CATALOG_BUNDLE_END)
			break;
		else
			r = take_record(log, &record, ret_error);
	}
	tools_bundle_file_close(&bundle);
	return r != 0 ? r : tools_via_log_read(log, ret_error);
}

int tools_via_log_back(struct tools_via_log *log, uint64_t size, bool restarts,
		       struct node_error *ret_error)
{
	struct catalog_value *request = tools_call_request("via-back"), *answer = NULL;
	int r;

	catalog_map_count(&request, "size", size);
	catalog_map_bool(&request, "restart", restarts);
	r = node_client_call(log->client, request, &answer, ret_error);
	catalog_value_free(answer);
	return r != 0 ? r : tools_via_log_read(log, ret_error);
}
