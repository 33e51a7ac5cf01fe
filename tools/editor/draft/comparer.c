#include "tools/editor/draft/comparer.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/answer/compare.h"
#include "node/source/hold.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/storage.h"

#define ITEM_OVERHEAD_BYTES 64 /* keys and lengths */

struct waiting {
	struct editor_item item;
	enum editor_question question;
};

static struct catalog_span sent_bytes(const struct editor_item *item, enum editor_question question)
{
	if (question <= EDITOR_QUESTION_STATE)
		return (struct catalog_span){0};
	return question == EDITOR_QUESTION_HELD ? item->record : item->listing;
}

static int add_question(const struct editor_comparer *comparer, struct catalog_value *items,
			const struct waiting *waiting)
{
	struct catalog_span given = sent_bytes(&waiting->item, waiting->question);
	struct catalog_value *fields, *listing = NULL;

	if (waiting->question == EDITOR_QUESTION_NONE)
		return 0;
	if (waiting->question != EDITOR_QUESTION_STATE) {
		int r = catalog_value_decode(given, &listing);

		if (r != 0)
			return r;
	}
	if (waiting->item.paths.len == 0)
		fields = catalog_map_new();
	else if (catalog_value_decode(waiting->item.paths, &fields) != 0) /* take and keep */
		fields = NULL;
	if (fields != NULL) /* it takes effect when the item is published */
		catalog_value_free(catalog_value_take(fields, "reset"));
	if (comparer->source == NULL || (waiting->item.flags & EDITOR_ITEM_STATED) != 0)
		catalog_map_bool(&fields, "stated", true);
	if ((waiting->item.flags & EDITOR_ITEM_OPEN) != 0)
		catalog_map_bool(&fields, "open", true);
	if (comparer->releases || (waiting->item.flags & EDITOR_ITEM_RELEASED) != 0)
		catalog_map_bool(&fields, "release", true);
	if (comparer->is_approved || (editor_item_is_edit(&waiting->item) &&
				      (waiting->item.flags & EDITOR_ITEM_SHOWS_LINKS) != 0))
		catalog_map_text(&fields, "links", "yes");
	if ((waiting->item.flags & EDITOR_ITEM_SCANNED) != 0)
		catalog_map_bool(&fields, "scanned", true);
	if (editor_item_restores(&waiting->item))
		catalog_map_bool(&fields, "restores", true);
	if ((waiting->item.flags & EDITOR_ITEM_UNTICKED) != 0)
		catalog_map_bool(&fields, "unticked", true);
	catalog_map_text(&fields, "id", waiting->item.id);
	if (listing != NULL)
		catalog_map_value(&fields,
				  waiting->question == EDITOR_QUESTION_HELD ? "record" : "listing",
				  listing);
	if (waiting->question == EDITOR_QUESTION_LISTING)
		catalog_map_bool(&fields, "exact", true);
	return catalog_map_append(&fields, items);
}

static int ask(struct editor_comparer *comparer, const struct waiting *list, size_t count,
	       struct catalog_value **ret_answer)
{
	struct catalog_value *items = catalog_value_new_list(), *request;
	int r = items == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = add_question(comparer, items, &list[i]);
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
	catalog_map_bool(&request, "old", comparer->wants_old);
	r = editor_listings_call(comparer->listings, request, ret_answer, comparer->error);
	if (r != 0)
		return r;
	if (catalog_value_count(catalog_value_get(*ret_answer, "results")) == 0)
		return node_error_set(comparer->error, -EPROTO, "invalid response from fedcatd");
	return 0;
}

/* Hold an item that would restore a listing which has changed since the user saw it.  A release
 * applies to one version. */
static void hold_if_changed(struct editor_item *item, struct editor_compared *compared)
{
	if (item->seen == EDITOR_ENTRY_NONE ? compared->is_listed : item->seen != compared->entry)
		item->hold = "changed";
	if (item->entry != compared->entry)
		item->flags &= ~(unsigned)EDITOR_ITEM_RELEASED;
	if (strcmp(item->hold, "changed") != 0 || compared->problem != NULL ||
	    (item->action == EDITOR_ACTION_PUT ? compared->is_same : !compared->is_listed))
		return;
	compared->hold = item->hold;
	compared->is_held = (item->flags & EDITOR_ITEM_RELEASED) == 0;
	if (!compared->is_held)
		item->seen = compared->entry;
}

static int pass_on(struct editor_comparer *comparer, const struct editor_item *given,
		   const struct catalog_value *result)
{
	const char *state = catalog_value_get_text(result, "state"),
		   *outcome = catalog_value_get_text(result, "outcome");
	const struct catalog_value *hold = catalog_value_get(result, "hold");
	bool is_visibility =
		node_hold_parse(catalog_value_get_text(hold, "reason")) == NODE_SOURCE_VISIBILITY;
	struct editor_item item = *given;
	struct editor_compared compared = {
		.id = catalog_value_get_text(result, "id"),
		.entry = catalog_value_get_int(result, "entry", EDITOR_ENTRY_NONE),
		.prev = catalog_value_get_int(result, "prev", EDITOR_ENTRY_NONE),
		.before_erasure =
			catalog_value_get_int(result, "before_erasure", EDITOR_ENTRY_NONE),
		.has_older = catalog_value_get_bool(result, "older"),
		.is_listed = strcmp(state, "listed") == 0,
		.is_erased = strcmp(state, "erased") == 0,
		.is_new = strcmp(outcome, "new") == 0,
		.is_same = strcmp(outcome, "unchanged") == 0,
		.is_held = strcmp(outcome, "held") == 0,
		.changes_row = catalog_value_get(result, "base") != NULL,
		.is_unlinked = catalog_value_get_bool(result, "unlinked"),
		.is_taken = catalog_value_get_bool(result, "taken"),
		.source = catalog_value_get_text(result, "source"),
		.base = catalog_value_get_text(result, "base"),
		.hold = is_visibility ? "" : catalog_value_get_text(hold, "reason"),
		.is_undecided = catalog_one_of_words(catalog_value_get_text(result, "waiting"),
						     "undecided remark"),
		.visibility = is_visibility ? hold : NULL,
		.conflicts = catalog_value_get(result, "conflicts"),
		.differences = catalog_value_get(result, "differences"),
		.reset = catalog_value_get(result, "reset"),
		.like = catalog_value_get_text(hold, "like"),
		.problem = catalog_value_get(result, "problem"),
		.restricted = catalog_value_get(result, "restricted"),
		.old = catalog_value_get(result, "old"),
		.listing = catalog_value_get(result, "listing")};

	if (comparer->wants_old && editor_item_restores(&item))
		hold_if_changed(&item, &compared);
	comparer->created +=
		strcmp(outcome, "new") == 0 && (item.flags & EDITOR_ITEM_UNTICKED) == 0;
	return comparer->each(comparer->arg, &item, &compared);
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
			if (list[done].question == EDITOR_QUESTION_NONE)
				r = comparer->each(comparer->arg, &list[done].item, NULL);
			else if (used < catalog_value_count(results))
				r = pass_on(comparer, &list[done].item,
					    catalog_value_at(results, used++, NULL));
			else
				break;
		}
		catalog_value_free(answer);
	}
	comparer->waiting.len = comparer->bytes = 0;
	return r;
}

int editor_comparer_add(struct editor_comparer *comparer, const struct editor_item *item,
			enum editor_question question)
{
	const struct waiting waiting = {*item, question};

	if (catalog_buffer_append(&comparer->waiting, &waiting, sizeof waiting) != 0)
		return editor_storage_fail(-ENOMEM, comparer->error);
	comparer->bytes += ITEM_OVERHEAD_BYTES + strlen(item->id) + item->paths.len +
			   sent_bytes(item, question).len;
	if (comparer->bytes < EDITOR_COMPARER_REQUEST_BYTES &&
	    comparer->waiting.len / sizeof waiting < NODE_COMPARE_ITEMS_MAX)
		return 0;
	return editor_comparer_flush(comparer);
}

void editor_comparer_close(struct editor_comparer *comparer)
{
	catalog_buffer_close(&comparer->waiting);
}
