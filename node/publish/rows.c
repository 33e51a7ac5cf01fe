#include "node/publish/rows.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/publish/evaluate.h"

/* Holding or releasing rows does not confirm a rebuilt source, but a reviewed record does. */
static bool is_run(const struct node_source *source, struct node_items items)
{
	for (size_t i = 0; i < items.count; i++) {
		const struct node_item *item = &items.list[i];
		bool has_base = item->operation == NODE_OP_RECORD &&
				item->choices.row != NODE_CHOICE_REFUSE;

		if (has_base || catalog_value_get(source->settings, "rebuilt") == NULL)
			return true;
	}
	return false;
}

struct copies {
	struct catalog_txn *txn;
	uint32_t log;
	struct catalog_buffer ids; /* each with its NUL */
};

static int find_copy(void *arg, const char *id, struct catalog_span bytes)
{
	struct copies *copies = arg;
	struct node_source_row row, original;
	struct node_source_waiting waiting;
	int r = node_source_row_waiting(copies->txn, copies->log, NODE_SOURCE_WAITING, id,
					&waiting);

	(void)bytes;
	if (r == 0 && waiting.reason == NODE_REASON_DUPLICATE &&
	    (r = node_source_row_get(copies->txn, copies->log, id, &row)) == 0 &&
	    (r = node_source_row_get(copies->txn, copies->log, waiting.like, &original)) == 0 &&
	    row.versions[0].index == CATALOG_ENTRY_PREV_NONE &&
	    strcmp(row.source, original.source) == 0)
		r = catalog_buffer_append(&copies->ids, id, strlen(id) + 1);
	return r == -ENOENT ? 0 : r;
}

/* Forget the rows that wait as copies of a listing which has moved to their source.  Their records
 * then get the id of that listing. */
static int forget_copies(struct catalog_txn *txn, uint32_t log)
{
	struct copies copies = {.txn = txn, .log = log};
	int r = node_source_store_each(txn, log, NODE_SOURCE_WAITING, "", find_copy, &copies);

	for (size_t at = 0; r == 0 && at < copies.ids.len;) {
		const char *id = (const char *)copies.ids.bytes + at;

		r = node_source_row_delete(txn, log, id);
		at += strlen(id) + 1;
	}
	catalog_buffer_close(&copies.ids);
	return r;
}

static int store_row(struct node_evaluation *evaluation, struct catalog_txn *txn,
		     const struct node_item *item)
{
	/* Another source's row needs no hold from this one. */
	bool only_holds =
		item->operation != NODE_OP_MISSING &&
		(item->hold.reason != NODE_REASON_NONE || item->choices.row == NODE_CHOICE_REFUSE);
	struct node_outcome outcome;
	int r = node_item_offers_listing(item) ? -EINVAL
					       : node_evaluate(evaluation, txn, item, &outcome);

	if (r != 0)
		return r;
	if (outcome.verdict == NODE_VERDICT_REJECTED)
		return -EINVAL;
	if (outcome.verdict == NODE_VERDICT_TAKEN && !only_holds)
		return -EPERM;
	return node_source_row_store(txn, evaluation->source->log, outcome.row);
}

int node_rows_commit(struct node_source *source, struct catalog_txn *txn,
		     const struct catalog_value *list)
{
	struct node_evaluation evaluation = {.source = source, .limits.start = UINT64_MAX};
	struct node_items items;
	bool has_move = false;
	int r = node_item_decode_all(list, source->settings != NULL, &items,
				     &(struct node_error){0});

	if (r == 0 && source->settings != NULL)
		r = node_source_save(source, txn, is_run(source, items));
	for (size_t i = 0; r == 0 && i < items.count; i++) {
		r = store_row(&evaluation, txn, &items.list[i]);
		has_move |= items.list[i].choices.move[0] != '\0';
	}
	node_evaluate_close(&evaluation);
	free(items.list);
	return r == 0 && has_move ? forget_copies(txn, source->log) : r;
}
