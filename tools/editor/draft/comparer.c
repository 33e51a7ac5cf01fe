#include "tools/editor/draft/comparer.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/compare.h"
#include "tools/editor/draft/storage.h"

struct waiting {
	struct editor_item item;
	struct node_item ask; /* without an id if nothing is asked */
	struct catalog_value *decoded;
};

size_t editor_comparer_measure(const struct editor_item *item, const struct node_item *ask)
{
	constexpr size_t overhead_bytes = 160; /* keys, words and lengths */

	return overhead_bytes + strlen(item->id) + strlen(item->reason) + strlen(item->base) +
	       strlen(item->path) + strlen(item->found) + strlen(item->expected) + item->paths.len +
	       ask->encoded.len + ask->approval.encoded.len;
}

static int ask(struct editor_comparer *comparer, const struct waiting *list, size_t count,
	       struct catalog_value **ret_answer)
{
	struct catalog_value *items = catalog_value_new_list(), *request;
	int r = items == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		if (list[i].ask.id != NULL)
			catalog_map_push(&r, items, node_item_encode(&list[i].ask));
	if (r != 0 || catalog_value_count(items) == 0) {
		catalog_value_free(items);
		return editor_storage_fail(r, comparer->error);
	}
	request = catalog_map_of("items", items);
	catalog_map_text(&request, "op", "compare");
	catalog_map_text(&request, "prefix", comparer->prefix);
	if (comparer->source != NULL)
		catalog_map_value(&request, "source", catalog_value_clone(comparer->source));
	catalog_map_count(&request, "created", comparer->created);
	catalog_map_bool(&request, "review", true);
	catalog_map_bool(&request, "verified", comparer->is_verified);
	catalog_map_bool(&request, "old", comparer->wants_old);
	r = editor_listings_call(comparer->listings, request, ret_answer, comparer->error);
	if (r != 0)
		return r;
	if (catalog_value_count(catalog_value_get(*ret_answer, "results")) == 0)
		return node_error_set(comparer->error, -EPROTO, "invalid response from fedcatd");
	return 0;
}

static int pass_on(struct editor_comparer *comparer, const struct editor_item *item,
		   const struct catalog_value *result)
{
	struct node_outcome outcome;

	node_outcome_decode(result, &outcome);
	comparer->created += outcome.verdict == NODE_VERDICT_NEW;
	return comparer->each(comparer->arg, item, &outcome);
}

static void empty(struct editor_comparer *comparer)
{
	const struct waiting *list = (const void *)comparer->waiting.bytes;

	for (size_t i = 0; i < comparer->waiting.len / sizeof *list; i++)
		catalog_value_free(list[i].decoded);
	comparer->waiting.len = comparer->bytes = 0;
}

int editor_comparer_flush(struct editor_comparer *comparer)
{
	const struct waiting *list = (const void *)comparer->waiting.bytes;
	size_t count = comparer->waiting.len / sizeof *list, done = 0;
	int r = 0;

	while (r == 0 && done < count) { /* the node may answer only for the first items */
		struct catalog_value *answer = NULL;
		const struct catalog_value *results;
		size_t used = 0;

		r = ask(comparer, list + done, count - done, &answer);
		results = catalog_value_get(answer, "results");
		for (; r == 0 && done < count; done++) {
			if (list[done].ask.id == NULL)
				r = comparer->each(comparer->arg, &list[done].item, NULL);
			else if (used < catalog_value_count(results))
				r = pass_on(comparer, &list[done].item,
					    catalog_value_at(results, used++, NULL));
			else
				break;
		}
		catalog_value_free(answer);
	}
	empty(comparer);
	return r;
}

int editor_comparer_add(struct editor_comparer *comparer, const struct editor_item *item,
			const struct node_item *ask, struct catalog_value *decoded)
{
	const struct waiting waiting = {*item, ask != NULL ? *ask : (struct node_item){0}, decoded};

	if (catalog_buffer_append(&comparer->waiting, &waiting, sizeof waiting) != 0) {
		catalog_value_free(decoded);
		return editor_storage_fail(-ENOMEM, comparer->error);
	}
	if (ask != NULL)
		comparer->bytes += editor_comparer_measure(item, ask);
	if (comparer->bytes < EDITOR_COMPARER_REQUEST_BYTES &&
	    comparer->waiting.len / sizeof waiting < NODE_COMPARE_ITEMS_MAX)
		return 0;
	return editor_comparer_flush(comparer);
}

void editor_comparer_close(struct editor_comparer *comparer)
{
	empty(comparer);
	catalog_buffer_close(&comparer->waiting);
}
