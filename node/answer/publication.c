#include "node/answer/publication.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/property.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/answer.h"
#include "node/answer/compare.h"
#include "node/source/derived.h"
#include "node/source/publication.h"
#include "node/source/source.h"

struct reading {
	struct catalog_txn *txn;
	uint32_t log;
	uint64_t first, end;
	struct catalog_entry entry, older; /* older is a state entry if there is none */
	struct catalog_buffer bytes, older_bytes;
	struct catalog_value *answer;
	int error;
};

/* Read an entry and the one that it supersedes.  Returns its state; NULL if it changes no listing,
 * and after an error. */
static const char *read_change(struct reading *in, uint64_t index)
{
	bool erases = false;
	int r = node_publication_entry(in->txn, in->log, index, &in->bytes, &in->entry);

	in->older = (struct catalog_entry){.kind = CATALOG_ENTRY_STATE};
	if (r == -ENOENT)
		return index + 1 < in->end ? "lost" : NULL;
	if (r == 0 && !catalog_entry_is_listing(in->entry.kind))
		return NULL;
	if (r == 0 && catalog_value_get(in->answer, "time") == NULL)
		catalog_map_time(&in->answer, "time", in->entry.time_s);
	if (r == 0)
		r = catalog_entry_erases(in->entry.kind, in->entry.body, &erases);
	if (r == 0 && in->entry.prev != CATALOG_ENTRY_PREV_NONE)
		r = node_publication_entry(in->txn, in->log, in->entry.prev, &in->older_bytes,
					   &in->older);
	if (r != 0 && r != -ENOENT) {
		in->error = r;
		return NULL;
	}
	if (in->entry.kind == CATALOG_ENTRY_WITHDRAW)
		return erases ? "erase" : "withdraw";
	/* After the retention period, a listing that returned counts as changed. */
	return r == 0 && in->older.kind != CATALOG_ENTRY_PUT ? "new" : "changed";
}

/* NULL unless the entry puts a listing. */
static struct catalog_value *listing_of(struct reading *in, const struct catalog_entry *entry)
{
	struct catalog_value *listing = NULL;

	if (entry->kind == CATALOG_ENTRY_PUT &&
	    catalog_stored_decode(entry->body, CATALOG_LISTING_KNOWN_KEYS, &listing) == -ENOMEM)
		in->error = -ENOMEM;
	return listing;
}

/* Overwrites in->older. */
static uint64_t find_seen(struct reading *in, uint64_t index)
{
	struct catalog_value *then, *now;
	uint64_t newest = index;
	int r = catalog_log_find(in->txn, in->log, CATALOG_ENTRY_PUT, in->entry.id, &newest, NULL);

	if (r != 0 || newest < in->end)
		return newest;
	r = node_publication_entry(in->txn, in->log, newest, &in->older_bytes, &in->older);
	then = listing_of(in, &in->entry);
	now = listing_of(in, &in->older);
	if (r == 0 && then != NULL && now != NULL && (r = node_derived_strip(then)) == 0)
		r = node_derived_strip(now);
	if (r != 0 || !catalog_values_match(then, now))
		newest = index;
	catalog_value_free(then);
	catalog_value_free(now);
	return newest;
}

/* Whether the entry ends a hold.  Undoing it must restore the hold. */
static bool was_held(struct reading *in)
{
	struct catalog_value *body = NULL;
	bool holds;

	if (in->older.kind != CATALOG_ENTRY_WITHDRAW)
		return false;
	if (catalog_stored_withdrawal(in->older.body, &body) != 0)
		in->error = -ENOMEM;
	holds = node_source_row_is_hold(body);
	catalog_value_free(body);
	return holds;
}

static struct catalog_value *describe(struct reading *in, uint64_t index, const char *state)
{
	struct catalog_value *change = catalog_map_new(), *listing;

	catalog_map_count(&change, "entry", index);
	catalog_map_text(&change, "state", state);
	if (!catalog_entry_is_listing(in->entry.kind))
		return change;
	catalog_map_text(&change, "id", in->entry.id);
	catalog_map_bool(&change, "repeats",
			 in->entry.prev != CATALOG_ENTRY_PREV_NONE && in->entry.prev >= in->first);
	if ((listing = listing_of(in, &in->older)) != NULL)
		catalog_map_value(&change, "before", listing);
	else if (in->older.kind == CATALOG_ENTRY_PUT)
		catalog_map_bool(&change, "was_invalid", true);
	if (was_held(in))
		catalog_map_bool(&change, "was_held", true);
	if ((listing = listing_of(in, &in->entry)) != NULL)
		catalog_map_value(&change, "after", listing);
	catalog_map_count(&change, "seen", find_seen(in, index));
	return change;
}

static void add_changes(struct reading *in, uint64_t from, uint64_t limit)
{
	struct catalog_value *changes = catalog_value_new_list();
	uint64_t index = from > in->first ? from : in->first, start = index;

	for (size_t len = 0;
	     in->error == 0 && index < in->end && index - start < NODE_PUBLICATION_ENTRIES_MAX;
	     index++) {
		const char *state = read_change(in, index);

		if (state == NULL)
			continue;
		if (catalog_value_count(changes) >= limit || len >= NODE_COMPARE_OLD_BYTES)
			break;
		len += in->bytes.len + in->older.body.len;
		catalog_map_push(&in->error, changes, describe(in, index, state));
	}
	catalog_map_value(&in->answer, "changes", changes);
	if (index < in->end)
		catalog_map_count(&in->answer, "next", index);
}

static void increment(struct catalog_value **counts, const char *key)
{
	catalog_map_count(counts, key, catalog_value_get_count(*counts, key) + 1);
}

/* Remove the fee from a listing.  The caller owns it; NULL if there is none. */
static struct catalog_value *take_fee(struct reading *in, struct catalog_value *listing)
{
	struct catalog_value *extra = catalog_value_take(listing, "extra");
	struct catalog_value *fee =
		extra != NULL ? catalog_value_take(extra, CATALOG_TERMS_FEE) : NULL;

	if (catalog_value_count(extra) > 0)
		catalog_map_put(&in->error, listing, "extra", extra);
	else
		catalog_value_free(extra);
	return fee;
}

/* Count each property that the entry changes, if both versions are stored and valid. */
static void count_properties(struct reading *in, struct catalog_value **counts)
{
	struct catalog_value *old = listing_of(in, &in->older), *new = listing_of(in, &in->entry);

	if (old != NULL && new != NULL) {
		struct catalog_value *before = take_fee(in, old), *after = take_fee(in, new);

		if (!catalog_values_match(before, after))
			increment(counts, "fee");
		catalog_value_free(before);
		catalog_value_free(after);
	}
	for (const struct catalog_property *at =
		     catalog_property_table[CATALOG_PROPERTY_DATASET].properties;
	     old != NULL && new != NULL && at->name != NULL; at++)
		if (!catalog_values_match(catalog_value_get(old, at->name),
					  catalog_value_get(new, at->name)))
			increment(counts, at->name);
	catalog_value_free(old);
	catalog_value_free(new);
}

static void add_counts(struct reading *in)
{
	struct catalog_value *counts = catalog_map_new(), *properties = catalog_map_new();
	bool has_more = in->end - in->first > NODE_PUBLICATION_ENTRIES_MAX;
	uint64_t end = has_more ? in->first + NODE_PUBLICATION_ENTRIES_MAX : in->end;

	for (uint64_t index = in->first; in->error == 0 && index < end; index++) {
		const char *state = read_change(in, index);

		if (state != NULL)
			increment(&counts, state);
		if (in->older.kind == CATALOG_ENTRY_PUT)
			count_properties(in, &properties);
	}
	catalog_map_value(&in->answer, "properties", properties);
	catalog_map_value(&in->answer, "counts", counts);
	catalog_map_bool(&in->answer, "more", has_more);
}

int node_publication_answer(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error)
{
	struct catalog_value *settings = NULL;
	struct reading in = {0};
	int r;

	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "this node has no member");
	r = node_answer_begin(options, &in.txn, "publication", ret_error);
	if (r != 0)
		return r;
	in.log = options->member->index;
	r = node_publication_find(in.txn, in.log, catalog_value_get_text(request, "source"),
				  (uint64_t)catalog_value_get_int(request, "before", INT64_MAX),
				  &in.answer);
	in.first = catalog_value_get_count(in.answer, "first");
	in.end = catalog_value_get_count(in.answer, "end");
	if (r == 0)
		r = node_source_store_get(in.txn, in.log, NODE_SOURCE_SETTINGS,
					  catalog_value_get_text(in.answer, "source"), &settings);
	if (in.answer == NULL) {
		in.answer = catalog_map_new();
	} else if (r == 0) {
		if (settings == NULL
			    ? strncmp(catalog_value_get_text(in.answer, "source"),
				      NODE_SOURCE_AUTOMATIC, strlen(NODE_SOURCE_AUTOMATIC)) == 0
			    : node_source_is_automatic(settings))
			catalog_value_free(catalog_value_take(in.answer, "source"));
		catalog_map_text(&in.answer, "source_title",
				 catalog_value_get_text(settings, "title"));
		if (catalog_value_get_bool(request, "counts"))
			add_counts(&in);
		add_changes(&in, catalog_value_get_count(request, "from"),
			    catalog_value_get_count(request, "limit"));
		r = in.error;
	}
	catalog_store_end(in.txn);
	if (r == 0)
		r = catalog_map_close(&in.answer, ret_answer);
	catalog_value_free(in.answer);
	catalog_value_free(settings);
	catalog_buffer_close(&in.bytes);
	catalog_buffer_close(&in.older_bytes);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "publication");
}
