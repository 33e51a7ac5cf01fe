#include "node/answer/display.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/stored.h"
#include "node/answer/answer.h"

#define CAUSE_COUNT (2 * CATALOG_HIDDEN_REASON_COUNT) /* by the operator or the council */

bool node_display_is_own(const struct node_control_options *options,
			 const struct catalog_value *request, const struct catalog_member *member)
{
	return catalog_value_get_bool(request, "own") && member != NULL &&
	       options->member != NULL && options->member->index == member->index;
}

int node_display_read(struct catalog_txn *txn, uint32_t log, uint64_t index, bool is_own,
		      struct catalog_buffer *buffer)
{
	return is_own ? catalog_log_read(txn, log, index, buffer)
		      : catalog_display_read(txn, log, index, buffer, NULL);
}

static int explain(int r, const struct catalog_hidden *hidden, struct node_error *error)
{
	const char *reason = catalog_hidden_reason_name(hidden->reason);

	if (r != CATALOG_HIDDEN_ERROR)
		return r == 0 ? 0 : node_answer_failed(error, r, "hiding rules");
	(void)node_error_set(
		error, r, "%s hidden by %s (reason: %s)",
		hidden->is_whole_member ? "all listings of this member are" : "the listing is",
		hidden->is_delisted ? "the federation's council" : "the operator of this node",
		reason);
	return node_error_classify(
		error, r, hidden->is_delisted ? NODE_ERROR_DELISTED : NODE_ERROR_HIDDEN, reason);
}

int node_display_check(struct catalog_txn *txn, uint32_t log, const char *id,
		       struct node_error *ret_error)
{
	struct catalog_hidden hidden = {0};

	return explain(catalog_hidden_check(txn, log, id, &hidden), &hidden, ret_error);
}

int node_display_check_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			     struct node_error *ret_error)
{
	struct catalog_hidden hidden = {0};
	struct catalog_buffer bytes = {0};
	int r = catalog_display_read(txn, log, index, &bytes, &hidden);

	catalog_buffer_close(&bytes);
	return explain(r == -ENOENT ? 0 : r, &hidden, ret_error);
}

int node_display_check_text(struct catalog_txn *txn, const struct catalog_member *member,
			    const char *id, struct node_error *ret_error)
{
	uint64_t index;
	int r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, id, &index, NULL);

	if (r == 0)
		r = catalog_hole_is(txn, member->index, index);
	if (r <= 0)
		return r == 0 || r == -ENOENT ? 0 : node_answer_failed(ret_error, r, "listing");
	r = node_error_set(ret_error, CATALOG_HOLE_ERROR,
			   "listing \"%s\" of %s (%s) is unavailable: it is current, but this "
			   "node lacks its text after a cut-off; try another node, or ask the "
			   "member to publish it again",
			   id, member->title, member->name);
	return node_error_classify(ret_error, r, NODE_DISPLAY_UNAVAILABLE, "");
}

int node_display_has_erased_reason(struct catalog_txn *txn, uint32_t log, uint64_t index,
				   const struct catalog_entry *entry)
{
	struct catalog_value *fields = NULL;
	struct catalog_hash record;
	int r;

	if (entry->kind != CATALOG_ENTRY_WITHDRAW)
		return 0;
	catalog_entry_thing(entry->kind, entry->id, &record);
	r = catalog_hole_was_erased(txn, log, &record, index);
	if (r > 0 && (r = catalog_stored_withdrawal(entry->body, &fields)) == 0)
		r = catalog_value_get(fields, "reason") != NULL;
	catalog_value_free(fields);
	return r;
}

int node_display_erased_reasons(struct catalog_txn *txn, uint32_t log, size_t most,
				struct catalog_value **ret_ids)
{
	struct catalog_buffer ids = {0}, bytes = {0};
	struct catalog_entry entry;
	uint64_t index;
	int r = catalog_hole_find_reasons(txn, log, &ids);

	*ret_ids = catalog_map_check(&r, catalog_value_new_list());
	for (size_t at = 0; r == 0 && at < ids.len && catalog_value_count(*ret_ids) < most;
	     at += strlen((char *)ids.bytes + at) + 1) {
		const char *id = (char *)ids.bytes + at;

		if ((r = catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &index, NULL)) == 0 &&
		    (r = node_answer_entry_head(txn, log, index, &bytes, &entry)) == 0 &&
		    (r = node_display_has_erased_reason(txn, log, index, &entry)) > 0)
			r = catalog_value_append(*ret_ids, catalog_value_new_string(id));
	}
	catalog_buffer_close(&ids);
	catalog_buffer_close(&bytes);
	return r;
}

int node_display_withdrawal(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    const struct catalog_entry *entry, struct catalog_value **ret_fields)
{
	int is_erased = node_display_has_erased_reason(txn, log, index, entry);
	int r = is_erased < 0 ? is_erased : catalog_stored_withdrawal(entry->body, ret_fields);

	if (r == 0 && is_erased > 0)
		catalog_value_free(catalog_value_take(*ret_fields, "reason"));
	return r;
}

/* The causes are numbered from 0 to CAUSE_COUNT - 1. */
static struct catalog_hidden cause_at(int i)
{
	return (struct catalog_hidden){
		.reason = (enum catalog_hidden_reason)(i % CATALOG_HIDDEN_REASON_COUNT),
		.is_delisted = i >= CATALOG_HIDDEN_REASON_COUNT};
}

bool node_display_cause(const struct node_error *error, struct catalog_hidden *ret_hidden)
{
	*ret_hidden =
		(struct catalog_hidden){.is_delisted = node_error_is(error, NODE_ERROR_DELISTED)};
	return (ret_hidden->is_delisted || node_error_is(error, NODE_ERROR_HIDDEN)) &&
	       catalog_hidden_reason_parse(error->subject, &ret_hidden->reason) == 0;
}

const char *node_display_decider(const struct catalog_hidden *hidden)
{
	return hidden->is_delisted ? "council" : "operator";
}

/* NULL when out of memory. */
static struct catalog_value *list_reasons(const struct catalog_hidden_counts *counts)
{
	struct catalog_value *list = catalog_value_new_list();

	for (int i = 0; i < CAUSE_COUNT && list != NULL; i++) {
		const struct catalog_hidden hidden = cause_at(i);
		uint64_t delisted = counts->delisted[hidden.reason];
		struct catalog_value *fields = catalog_map_new();

		catalog_map_text(&fields, "reason", catalog_hidden_reason_name(hidden.reason));
		catalog_map_text(&fields, "by", node_display_decider(&hidden));
		catalog_map_count(&fields, "listings",
				  hidden.is_delisted ? delisted
						     : counts->by_reason[hidden.reason] - delisted);
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

int node_display_counts(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct catalog_hidden_counts counts;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "hidden listings", ret_error);

	(void)request; /* it has no parameters */
	if (r != 0)
		return r;
	r = catalog_hidden_count(txn, CATALOG_HIDDEN_ALL_LOGS, &counts);
	catalog_store_end(txn);
	if (r == 0) {
		struct catalog_value *fields = catalog_map_new();

		catalog_map_count(&fields, "listings", counts.total);
		catalog_map_value(&fields, "reasons", list_reasons(&counts));
		r = catalog_map_close(&fields, ret_answer);
	}
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "hidden listings");
}

uint64_t node_display_shown(const struct catalog_value *map, const char *key)
{
	uint64_t all = catalog_value_get_count(map, key);
	uint64_t hidden = catalog_value_get_count(map, "hidden");

	return all > hidden ? all - hidden : 0;
}
