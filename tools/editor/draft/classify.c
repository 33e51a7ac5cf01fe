/* tools/editor/draft/classify.c - decides what publishing would do to each listing.
 *
 * A producer, such as an upload or a form, states an action for each id.  The outcome depends on
 * the log, so the node compares each item with the current listing.  For example, a source has
 * published a, b and c, and its next file has a, b and d:
 *
 *   a   the same as its listing   unchanged
 *   b   has a new title           changed
 *   d   has no listing            new
 *   c   is not in the file        missing; withdrawn only if a person chooses that
 *
 * An edit in a form also names the entry that its author saw.  If the listing has changed since,
 * and differs from the edit, the outcome is a conflict.
 *
 * The input can also be an earlier plan.  That is how a draft is compared again after a choice
 * in the review, or after its listings have changed.
 *
 * Invariants:
 * - A compared item records the entry that it was compared with.  attempt.c signs it only if
 *   that entry is still the newest.
 * - The ids that the producer gave are claimed first, so that no alias or hidden record takes
 *   the id of a public record.
 * - A decision about a conflict, a hold or a missing listing applies only to the version for
 *   which it was made.  It is dropped if the listing has a newer entry.
 * - If the node withholds a link of an edit, the item's record keeps it for a later answer.
 * - The input is never changed.  The new plan is written to a temporary file, and then
 *   installed.
 */
#include "tools/editor/draft/classify.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/hash.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "node/source/row.h"
#include "tools/editor/draft/comparer.h"
#include "tools/editor/draft/retention.h"
#include "tools/harvest/idset.h"

struct classifier {
	struct editor_listings *listings;
	const struct editor_plan *input;
	struct editor_plan_summary summary;
	struct editor_plan_writer *writer;
	struct editor_comparer comparer;
	struct tools_idset claimed; /* ids whose fate an item decides; there is one item for each */
	struct tools_idset held;    /* ids that a held record may restrict; the first one counts */
	struct tools_idset named;   /* ids that are not missing */
	struct tools_idset missing; /* unless all sources count */
	bool has_missing;
	const struct catalog_value *choices; /* if not NULL, other records keep their outcomes */
	char stamp[sizeof PACKAGE_VERSION + CATALOG_HASH_HEX_BYTES];
	struct catalog_buffer old;
	struct editor_plan_item_room room;
	struct node_error *error;
};

void editor_classify_title(const struct catalog_value *listing,
			   char ret_title[EDITOR_CLASSIFY_TITLE_BYTES])
{
	/* An untagged title is the one in the steward's own list. */
	editor_storage_shorten(
		catalog_listing_text(catalog_value_get(listing, "title"), "und", NULL), ret_title,
		EDITOR_CLASSIFY_TITLE_BYTES);
}

/* Write an item with the current listing, which may be NULL. */
static int write_item(struct classifier *classifier, struct editor_item item,
		      const struct catalog_value *old)
{
	char title[EDITOR_CLASSIFY_TITLE_BYTES];
	struct catalog_value *merged = NULL;
	int r = tools_idset_add(&classifier->named, item.id);

	classifier->old.len = 0;
	if (r == 0 && old != NULL &&
	    (item.outcome != EDITOR_OUTCOME_UNCHANGED || editor_item_has_older(&item)))
		r = catalog_value_encode(old, &classifier->old);
	item.old = catalog_buffer_span(&classifier->old);
	if (item.listing.len == 0 && item.action != EDITOR_ACTION_FIXED &&
	    (old != NULL || !editor_item_is_hidden(&item))) {
		editor_classify_title(old, title);
		item.title = title;
	} else if (r == 0 && item.action == EDITOR_ACTION_RECORD && old != NULL) {
		/* An edited title takes the place of the record's. */
		if (item.outcome != EDITOR_OUTCOME_UNCHANGED)
			r = editor_item_decode(item.listing, &merged);
		editor_classify_title(merged != NULL ? merged : old, title);
		catalog_value_free(merged);
		item.title = title;
	}
	if (item.action == EDITOR_ACTION_KEEP) { /* erasing signs the current listing again */
		item.listing = item.old;
		item.old = (struct catalog_span){0};
	}
	return r == 0 ? editor_plan_writer_add(classifier->writer, &item) : r;
}

/* Compare a record again, under exactly its id. */
static int compare_exactly(struct classifier *classifier, const struct editor_item *item)
{
	struct editor_comparer comparer = classifier->comparer;
	struct catalog_value *decoded;
	struct node_item ask;
	int r = editor_plan_item_ask(&classifier->summary, item, EDITOR_TO_REVIEW, &ask, &decoded);

	if (r != 0)
		return editor_storage_fail(r, classifier->error);
	ask.keeps_id = true;
	comparer.waiting = (struct catalog_buffer){0};
	comparer.bytes = 0;
	r = editor_comparer_add(&comparer, item, &ask, decoded);
	if (r == 0)
		r = editor_comparer_flush(&comparer);
	classifier->comparer.created = comparer.created;
	editor_comparer_close(&comparer);
	return r;
}

/* Leave out a hidden record whose id is not its own. */
static void detach(struct editor_item *item)
{
	item->action = EDITOR_ACTION_FIXED;
	item->outcome = EDITOR_OUTCOME_LEFT_OUT;
	item->kind = catalog_reader_hidden_name(item->hidden);
	item->entry = EDITOR_ENTRY_NONE;
}

/* If the charter refuses the stricter terms of a row that is left out, a second item reports that,
 * as a run would.  Its hold tells it from the producer's rejected items. */
static int write_refusal(struct classifier *classifier, const struct editor_item *row,
			 const struct node_outcome *outcome)
{
	struct editor_item item = {.id = row->id,
				   .given_id = row->id,
				   .title = row->title,
				   .place = row->place,
				   .entry = EDITOR_ENTRY_NONE,
				   .seen = EDITOR_ENTRY_ANY,
				   .hold = node_reason_get(NODE_REASON_UNTICKED)->name};

	editor_plan_item_reject(&item, "node", &outcome->problem);
	return editor_plan_writer_add(classifier->writer, &item);
}

static bool is_refusal(const struct editor_item *item)
{
	return item->action == EDITOR_ACTION_FIXED && item->outcome == EDITOR_OUTCOME_REJECTED &&
	       item->hold[0] != '\0';
}

static int on_compared(void *arg, const struct editor_item *given, struct node_outcome *outcome)
{
	struct classifier *classifier = arg;
	struct editor_item item = *given;
	int r = 0;

	if (outcome == NULL && item.action == EDITOR_ACTION_RECORD) { /* it keeps its outcome */
		r = tools_idset_add(&classifier->named, item.id);
		return editor_storage_fail(
			r != 0 ? r : editor_plan_writer_add(classifier->writer, given),
			classifier->error);
	}
	if (outcome != NULL && outcome->verdict == NODE_VERDICT_TAKEN &&
	    editor_item_is_hidden(&item))
		detach(&item);
	if (outcome == NULL || item.action == EDITOR_ACTION_FIXED)
		return editor_storage_fail(write_item(classifier, item, NULL), classifier->error);
	if (strcmp(outcome->id, item.id) != 0) {
		if (tools_idset_has(&classifier->claimed, outcome->id))
			return compare_exactly(classifier, given);
		item.id = outcome->id;
		r = tools_idset_add(&classifier->claimed, item.id);
	}
	if (r == 0 && item.action == EDITOR_ACTION_RECORD && item.entry != outcome->entry &&
	    (item.paths.len > 0 || (item.flags & EDITOR_ITEM_RELEASED) != 0)) {
		/* These choices were made for another version. */
		item.paths = (struct catalog_span){0};
		item.flags &= ~(unsigned)EDITOR_ITEM_RELEASED;
		return compare_exactly(classifier, &item);
	}
	if (r == 0)
		r = editor_plan_item_take(&classifier->summary, &item, outcome, &classifier->room);
	if (r == 0)
		r = write_item(classifier, item, outcome->old);
	if (r == 0 && item.outcome == EDITOR_OUTCOME_LEFT_OUT && node_outcome_has_problem(outcome))
		r = write_refusal(classifier, &item, outcome);
	return editor_storage_fail(r, classifier->error);
}

static const char *chosen_id(const struct editor_item *item)
{
	return (item->flags & EDITOR_ITEM_RENAMED) != 0 ? item->former_id : item->given_id;
}

/* Claim the ids that producers gave, so that no alias or hidden record takes one.  An alias depends
 * on the other items, and a cancelled renaming frees an id, so both need a whole comparison. */
static int claim_ids(struct classifier *classifier, const struct editor_plan *input)
{
	struct editor_item item;
	size_t cursor = 0;
	int r;

	while ((r = editor_plan_next(input, &cursor, &item)) == 0) {
		if (strcmp(item.id, item.given_id) != 0 && strcmp(item.id, chosen_id(&item)) != 0)
			classifier->choices = NULL;
		if (item.action != EDITOR_ACTION_FIXED && item.action != EDITOR_ACTION_MISSING &&
		    !editor_item_is_hidden(&item) &&
		    (r = tools_idset_add(&classifier->claimed, chosen_id(&item))) != 0)
			break;
	}
	return editor_storage_fail(r == -ENOENT ? 0 : r, classifier->error);
}

static int add_item(struct classifier *classifier, struct editor_item item)
{
	struct catalog_value *decoded;
	struct node_item ask;
	int r;

	if (classifier->choices != NULL && item.action == EDITOR_ACTION_RECORD &&
	    item.outcome <= EDITOR_OUTCOME_UNCHANGED &&
	    catalog_value_get(classifier->choices, item.id) == NULL)
		return editor_comparer_add(&classifier->comparer, &item, NULL, NULL);
	item.id = chosen_id(&item);
	item.flags &= ~(unsigned)(EDITOR_ITEM_UNLISTED | EDITOR_ITEM_SAVES_ROW);
	if ((item.flags & EDITOR_ITEM_REFUSED) != 0) /* a hold may have taken its place */
		item.flags |= EDITOR_ITEM_UNTICKED;
	if (editor_item_is_hidden(&item))
		item.listing = (struct catalog_span){0};
	if (item.listing.len > 0 && item.record.len > 0) {
		item.listing = item.record;
		item.record = (struct catalog_span){0};
	}
	if (editor_item_is_hidden(&item) && tools_idset_has(&classifier->claimed, item.id)) {
		/* A public record has the same id, or the record is repeated. */
		detach(&item);
	} else if (item.action == EDITOR_ACTION_HIDE &&
		   tools_idset_add(&classifier->claimed, item.id) != 0) {
		return editor_storage_fail(-ENOMEM, classifier->error);
	}
	if (item.action == EDITOR_ACTION_FIXED)
		return editor_comparer_add(&classifier->comparer, &item, NULL, NULL);
	r = editor_plan_item_ask(&classifier->summary, &item, EDITOR_TO_REVIEW, &ask, &decoded);
	if (r != 0)
		return editor_storage_fail(r, classifier->error);
	if (item.action == EDITOR_ACTION_STAY && item.record.len > 0) {
		if (tools_idset_has(&classifier->held, item.id))
			ask.encoded.len = 0;
		else if (tools_idset_add(&classifier->held, item.id) != 0)
			return editor_storage_fail(-ENOMEM,
						   classifier->error); /* it has no paths */
	}
	return editor_comparer_add(&classifier->comparer, &item, &ask, decoded);
}

static int add_items(struct classifier *classifier, const struct editor_plan *input)
{
	struct editor_item item;
	size_t cursor = 0;
	int r = claim_ids(classifier, input), read = 0;

	while (r == 0 && (read = editor_plan_next(input, &cursor, &item)) == 0)
		if (item.action != EDITOR_ACTION_MISSING && !is_refusal(&item))
			r = add_item(classifier, item);
	if (r == 0 && read != -ENOENT)
		r = editor_storage_fail(read, classifier->error);
	return r == 0 ? editor_comparer_flush(&classifier->comparer) : r;
}

static int add_missing(void *arg, const char *id, int64_t entry,
		       const struct catalog_value *listing)
{
	struct classifier *classifier = arg;
	bool is_all = classifier->summary.is_all_sources, is_same, withdraws;
	struct editor_item earlier;
	unsigned flags;

	if (tools_idset_has(&classifier->named, id) ||
	    (!is_all && !tools_idset_has(&classifier->missing, id)))
		return 0;
	/* A choice applies only to the version that it was made for. */
	is_same = editor_plan_find(classifier->input, id, &earlier) == 0 &&
		  editor_item_is_missing(&earlier) && earlier.entry == entry;
	withdraws = is_same && earlier.outcome == EDITOR_OUTCOME_WITHDRAW &&
		    classifier->summary.doubt[0] == '\0';
	flags = is_same ? earlier.flags & EDITOR_ITEM_KEPT : 0;
	if (flags != 0 && classifier->summary.source != NULL) /* the answer ends a task */
		flags |= EDITOR_ITEM_SAVES_ROW;
	/* Without a source's reason, the withdrawal is manual, so that no source undoes it. */
	return write_item(
		classifier,
		(struct editor_item){
			.outcome = withdraws ? EDITOR_OUTCOME_WITHDRAW : EDITOR_OUTCOME_MISSING,
			.kind = withdraws ? "missing" : "",
			.flags = flags,
			.action = EDITOR_ACTION_MISSING,
			.id = id,
			.given_id = id,
			.reason = is_all ? "" : node_source_row_reason(CATALOG_READER_SHOWN),
			.entry = entry,
			.seen = EDITOR_ENTRY_ANY},
		listing);
}

static int note_rows(void *arg, const struct catalog_value *rows)
{
	struct classifier *classifier = arg;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		const char *id = catalog_value_get_text(row, "id");

		if (strcmp(catalog_value_get_text(row, "state"), "listed") != 0)
			continue;
		if (tools_idset_has(&classifier->named, id)) {
			classifier->summary.own++;
		} else if (!catalog_value_get_bool(row, "stays")) {
			classifier->summary.own++;
			classifier->has_missing = true;
			r = tools_idset_add(&classifier->missing, id);
		}
	}
	return r;
}

/* With an unchanged stamp, only the listings that were missing can be missing. */
static int keep_missing(struct classifier *classifier)
{
	struct editor_item item;
	int r = 0;

	for (size_t cursor = 0;
	     r == 0 && editor_plan_next(classifier->input, &cursor, &item) == 0;) {
		struct catalog_value *listing = NULL;

		if (!editor_item_is_missing(&item))
			continue;
		r = tools_idset_add(&classifier->missing, item.id);
		if (r == 0 && item.old.len > 0)
			r = catalog_stored_decode(item.old, CATALOG_LISTING_ANY_KEYS, &listing);
		if (r == 0)
			r = add_missing(classifier, item.id, item.entry, listing);
		catalog_value_free(listing);
	}
	return editor_storage_fail(r, classifier->error);
}

/* Add the missing listings, and count those that the 20 % rule refers to. */
static int find_missing(struct classifier *classifier, const struct editor_plan *input)
{
	struct editor_plan_summary *summary = &classifier->summary;
	struct editor_item item;
	int r = 0;

	if (!summary->is_inventory || summary->is_all_sources) {
		summary->own = editor_listings_count(classifier->listings);
		classifier->has_missing = summary->is_inventory;
	} else if (summary->source != NULL) {
		summary->own = 0;
		r = editor_listings_rows(classifier->listings, summary->source, note_rows,
					 classifier, classifier->error);
	} else { /* an upload of 0.3.0 has no source, so no further listing becomes missing */
		for (size_t cursor = 0; r == 0 && editor_plan_next(input, &cursor, &item) == 0;) {
			if (!editor_item_is_missing(&item))
				continue;
			classifier->has_missing = true;
			r = editor_storage_fail(tools_idset_add(&classifier->missing, item.id),
						classifier->error);
		}
	}
	if (r != 0 || !classifier->has_missing)
		return r;
	return editor_listings_each(classifier->listings, add_missing, classifier,
				    classifier->error);
}

/* The stamp is read first, so that it also reveals a change during the comparison. */
static int read_stamp(struct classifier *classifier, const struct catalog_value *choices)
{
	struct editor_plan_summary *summary = &classifier->summary;
	struct catalog_value *request =
				     catalog_map_of("source", catalog_value_clone(summary->source)),
			     *answer = NULL;
	uint64_t count = 0;
	int r;

	for (size_t i = 0; i < EDITOR_OUTCOME_COUNT; i++)
		count += summary->counts[i];
	catalog_map_text(&request, "op", "compare");
	catalog_map_count(&request, "created", count);
	r = editor_listings_call(classifier->listings, request, &answer, classifier->error);
	if (catalog_value_get(answer, "stamp") != NULL)
		(void)snprintf(classifier->stamp, sizeof classifier->stamp, "%s %.64s",
			       PACKAGE_VERSION,
			       catalog_value_get_text(answer, "stamp")); /* it fits */
	if (summary->stamp[0] != '\0' && strcmp(summary->stamp, classifier->stamp) == 0)
		classifier->choices = choices;
	summary->stamp = classifier->stamp;
	catalog_value_free(answer);
	return r;
}

static int finish(struct classifier *classifier)
{
	struct editor_plan_summary *summary = &classifier->summary;

	summary->member = editor_listings_member(classifier->listings);
	summary->live = editor_listings_count(classifier->listings);
	return editor_plan_writer_finish(classifier->writer, summary);
}

int editor_classify(struct editor_drafts *drafts, struct editor_listings *listings,
		    const struct editor_plan *input, const struct catalog_value *choices,
		    struct editor_temporary *ret_temporary, struct editor_plan **ret_plan,
		    struct node_error *ret_error)
{
	struct classifier classifier = {.listings = listings,
					.input = input,
					.summary = *editor_plan_summary(input),
					.error = ret_error};
	int r = editor_storage_begin(drafts, ret_temporary);

	classifier.comparer = (struct editor_comparer){.listings = listings,
						       .prefix = classifier.summary.prefix,
						       .source = classifier.summary.source,
						       .wants_old = true,
						       .each = on_compared,
						       .arg = &classifier,
						       .error = ret_error};
	if (r == 0)
		r = editor_plan_writer_new(ret_temporary->file, &classifier.writer);
	r = editor_storage_fail(r, ret_error);
	if (r == 0 && classifier.summary.source != NULL && classifier.summary.is_inventory)
		r = read_stamp(&classifier, choices);
	if (r == 0)
		r = add_items(&classifier, input);
	if (r == 0)
		r = classifier.choices != NULL ? keep_missing(&classifier)
					       : find_missing(&classifier, input);
	if (r == 0) {
		r = finish(&classifier);
		if (r == 0 && fsync(ret_temporary->file) != 0) /* the slow part, without the lock */
			r = -errno;
		if (r == 0)
			r = editor_plan_open(ret_temporary->path, ret_plan);
		r = editor_storage_fail(r, ret_error);
	}
	editor_plan_writer_free(classifier.writer);
	editor_comparer_close(&classifier.comparer);
	tools_idset_close(&classifier.claimed);
	tools_idset_close(&classifier.held);
	tools_idset_close(&classifier.named);
	tools_idset_close(&classifier.missing);
	catalog_buffer_close(&classifier.old);
	catalog_buffer_close(&classifier.room.listing);
	catalog_buffer_close(&classifier.room.conflicts);
	catalog_buffer_close(&classifier.room.paths);
	return r;
}

int editor_classify_install(struct editor_drafts *drafts, const char *id,
			    struct editor_draft *draft, struct editor_temporary *temporary,
			    const struct editor_plan *plan, struct node_error *ret_error)
{
	int r = editor_retention_admit_plan(drafts, draft, plan, ret_error);

	if (r != 0)
		return r;
	r = editor_storage_install(drafts, temporary, id, EDITOR_STORAGE_PLAN);
	if (r != 0)
		return editor_storage_fail(r, ret_error);
	editor_storage_set_plan(draft, editor_plan_summary(plan));
	return editor_storage_save(drafts, id, draft, ret_error);
}
