#include "node/answer/governing.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/answer.h"
#include "node/base64.h"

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
	if (r == 0) {
		fields = catalog_map_new();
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

int node_governing_submit(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error)
{
	uint64_t before = catalog_charter_number(options->charter);
	char why[CATALOG_CHANGE_WHY_BYTES] = "not a valid amendment";
	struct catalog_buffer amendment = {0};
	struct catalog_value *fields;
	int r = node_base64_read(catalog_value_get(request, "amendment"), &amendment);

	if (r == 0)
		r = catalog_charter_store_take(options->store, options->charter,
					       catalog_buffer_span(&amendment), why);
	catalog_buffer_close(&amendment);
	switch (r) {
	case 0: break;
	case -EBADMSG:
	case -EPROTO:
	case -EPROTONOSUPPORT:
	case -EKEYREJECTED:
	case -E2BIG:
	case -EAGAIN:
		return node_error_set(ret_error, r == -EKEYREJECTED ? r : -EPERM,
				      "amendment rejected: %s", why);
	case -ENOTUNIQ:
		return node_error_set(ret_error, -EPERM,
				      "the council has signed another amendment with the same "
				      "number; all nodes use the amendment with the smaller hash; "
				      "see 'fedcat status' and 'fedcat charter conflict'");
	default: return node_answer_failed(ret_error, r, "charter-submit");
	}
	fields = catalog_map_new();
	catalog_map_count(&fields, "number", catalog_charter_number(options->charter));
	catalog_map_value(
		&fields, "taken",
		catalog_value_new_bool(catalog_charter_number(options->charter) > before));
	return catalog_map_close(&fields, ret_answer);
}
