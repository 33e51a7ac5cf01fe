#include "node/answer/compare.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/profile.h"
#include "catalog/ledger/publish/equivalent.h"
#include "catalog/ledger/publish/newest.h"
#include "catalog/model/stored.h"
#include "node/answer/display.h"
#include "node/answer/publishing/alias.h"
#include "node/answer/answer.h"
#include "node/answer/scan_results.h"
#include "node/answer/source_settings.h"
#include "node/answer/own_log.h"
#include "node/hosting/list.h"
#include "node/memo.h"
#include "node/source/gate_record.h"

struct comparison {
	const struct node_control_options *options;
	const struct catalog_value *items;
	const char *prefix;
	struct node_source source;
	bool wants_old, wants_edited;
	bool is_unticked; /* the current item will not be published */
	uint64_t live, created;
	size_t old_len;
	struct catalog_value *known_as;
	struct catalog_buffer bytes, body;
};

/* The newest entry about an id. */
struct newest {
	const char *state;
	bool is_listed;
	uint64_t index, prev;     /* CATALOG_ENTRY_PREV_NONE: there is none */
	struct catalog_span body; /* of a listing, unless it was erased */
	uint64_t before_erasure;  /* if prev is an erasing withdrawal, what that superseded */
	bool is_erased;
	bool may_stay; /* it is a listing that may count as unchanged */
};

void node_compare_too_large(struct catalog_problem *ret_problem)
{
	*ret_problem = (struct catalog_problem){
		.found = "a listing that is too large or too deeply nested",
		.expected = "a listing that fits in a log entry (256 KiB)"};
}

int node_compare_admit(const struct catalog_charter *charter, const struct catalog_value *listing,
		       struct catalog_span current, struct catalog_problem *ret_problem)
{
	int r = catalog_listing_check(listing, ret_problem);

	if (r == 0)
		r = catalog_profile_check(catalog_charter_profile(charter), listing, current,
					  ret_problem);
	if (r == -E2BIG)
		node_compare_too_large(ret_problem);
	return r == -EPROTO || r == -E2BIG ? -EBADMSG : r;
}

static int check_member(const struct node_control_options *options, struct node_error *error)
{
	if (options->member != NULL)
		return 0;
	return node_error_set(error, -ENOKEY, "cannot read your listings: %s",
			      node_own_log_no_key(options));
}

static int read_newest(struct comparison *comparison, struct catalog_txn *txn, const char *id,
		       struct newest *newest)
{
	uint32_t log = comparison->options->member->index;
	enum catalog_entry_kind kind;
	struct catalog_entry entry;
	bool erases = false;
	int r = catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &newest->index, &kind);

	if (r != 0)
		return r;
	newest->is_listed = kind == CATALOG_ENTRY_PUT;
	newest->state = newest->is_listed ? "listed" : "withdrawn";
	if (newest->is_listed && (r = catalog_newest_may_stay(txn, log, newest->index)) < 0)
		return r;
	newest->may_stay = r > 0;
	comparison->bytes.len = 0;
	r = catalog_log_read(txn, log, newest->index, &comparison->bytes);
	if (r != 0) /* -ENOENT: it is a hole */
		return r;
	if (catalog_entry_decode(catalog_buffer_span(&comparison->bytes), &entry) != 0)
		return -EIO;
	newest->prev = entry.prev;
	if (newest->is_listed)
		newest->body = entry.body;
	else
		r = catalog_entry_erases(kind, entry.body, &erases);
	if (erases)
		newest->state = "erased";
	newest->is_erased = erases;
	if (r != 0 || !newest->is_listed)
		return r;
	return catalog_newest_before_erasure(txn, log, entry.prev, &newest->before_erasure);
}

static int find_newest(struct comparison *comparison, const char *id, struct newest *ret_newest)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(comparison->options->store, &txn);

	*ret_newest = (struct newest){.state = "absent",
				      .index = CATALOG_ENTRY_PREV_NONE,
				      .prev = CATALOG_ENTRY_PREV_NONE,
				      .before_erasure = CATALOG_ENTRY_PREV_NONE};
	if (r != 0)
		return r;
	r = read_newest(comparison, txn, id, ret_newest);
	catalog_store_end(txn);
	return r == -ENOENT ? 0 : r;
}

static void add_problem(const struct catalog_problem *problem, struct catalog_value **fields)
{
	struct catalog_value *details = catalog_map_new();

	catalog_map_text(&details, "path", problem->path);
	catalog_map_text(&details, "found", problem->found);
	catalog_map_text(&details, "expected", problem->expected);
	catalog_map_value(fields, "problem", details);
	catalog_map_text(fields, "outcome", "rejected");
}

/* Add the outcome of putting a listing. */
static int add_outcome(struct comparison *comparison, const struct catalog_value *listing,
		       const struct newest *newest, struct catalog_value **fields,
		       enum catalog_equivalence *ret_same)
{
	const struct catalog_charter *charter = comparison->options->charter;
	const struct catalog_profile *profile = catalog_charter_profile(charter);
	struct catalog_problem problem;
	int r = node_compare_admit(charter, listing, newest->body, &problem);

	if (r == 0 && !newest->is_listed &&
	    catalog_profile_is_over(profile, comparison->live + comparison->created + 1)) {
		catalog_profile_full(profile, &problem);
		r = -EBADMSG;
	}
	if (r == -EBADMSG) {
		add_problem(&problem, fields);
		return 0;
	}
	comparison->body.len = 0;
	if (r == 0 && newest->body.len > 0)
		r = catalog_value_encode(listing, &comparison->body);
	if (r == 0 && newest->body.len > 0 && newest->may_stay)
		r = catalog_equivalent_compare(newest->body, catalog_buffer_span(&comparison->body),
					       ret_same);
	comparison->created += !newest->is_listed && !comparison->is_unticked;
	catalog_map_text(fields, "outcome",
			 newest->body.len == 0                 ? "new" /* also for a hole */
			 : *ret_same != CATALOG_EQUIVALENT_NOT ? "unchanged"
							       : "changed");
	return r;
}

/* The same for the listing with the scan results that publish-put would give it. */
static int add_carried(struct comparison *comparison, const struct catalog_value *item,
		       const struct newest *newest, struct catalog_value **fields,
		       enum catalog_equivalence *ret_same)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	struct catalog_value *carried = NULL;
	size_t len = 0;
	int r = node_scan_results_carry(comparison->options->charter, item, newest->body, &carried);

	if (r == 0)
		r = add_outcome(comparison, carried != NULL ? carried : listing, newest, fields,
				ret_same);
	if (r == 0 && carried != NULL && comparison->wants_old &&
	    catalog_value_measure(carried, CATALOG_LISTING_DEPTH_MAX, &len) == 0) {
		comparison->old_len += len;
		catalog_map_value(fields, "listing", carried);
		return 0;
	}
	catalog_value_free(carried);
	return r;
}

/* Move a value to the result, and count its size. */
static void add_large(struct comparison *comparison, struct catalog_value **fields, const char *key,
		      struct catalog_value **value)
{
	size_t len = 0;

	if (*value != NULL && catalog_value_measure(*value, CATALOG_VALUE_DEPTH_MAX, &len) == 0)
		comparison->old_len += len;
	catalog_map_value(fields, key, *value);
	*value = NULL;
}

/* The same for what a source makes of its record. */
static int add_decision(struct comparison *comparison, const struct catalog_value *record,
			struct node_source_decision *decision, const struct newest *newest,
			struct catalog_value **fields, enum catalog_equivalence *ret_same)
{
	struct node_merge_result *merged = &decision->merged;
	int r;

	if (decision->verdict == NODE_SOURCE_FOREIGN)
		catalog_map_bool(fields, "taken", true);
	if (decision->verdict == NODE_SOURCE_FOREIGN || decision->verdict == NODE_SOURCE_INVALID) {
		add_problem(&merged->problem, fields);
		if (decision->held != NULL)
			catalog_map_value(fields, "hold",
					  catalog_value_take(decision->held, "hold"));
		return 0;
	}
	if (decision->row.len > 0 && comparison->source.settings != NULL) {
		struct catalog_value *base =
			merged->base.len > 0
				? node_base_to_value(catalog_buffer_span(&merged->base))
				: catalog_value_new_string("");

		add_large(comparison, fields, "base", &base);
	}
	if (decision->verdict == NODE_SOURCE_HELD) {
		catalog_map_text(fields, "outcome", "held");
		catalog_map_value(fields, "hold", catalog_value_take(decision->held, "hold"));
		return 0;
	}
	r = add_outcome(comparison, merged->listing != NULL ? merged->listing : record, newest,
			fields, ret_same);
	if (merged->listing != NULL && !catalog_value_equal(merged->listing, record))
		add_large(comparison, fields, "listing", &merged->listing);
	if (merged->conflicts != NULL)
		add_large(comparison, fields, "conflicts", &merged->conflicts);
	if (merged->differences != NULL)
		add_large(comparison, fields, "differences", &merged->differences);
	if (merged->reset != NULL)
		add_large(comparison, fields, "reset", &merged->reset);
	return r;
}

/* Add the id's source and, if the item has a listing, the outcome. */
static int add_item(struct comparison *comparison, const char *id, const struct catalog_value *item,
		    const struct newest *newest, struct catalog_value **fields,
		    enum catalog_equivalence *ret_same)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	struct node_source *source = &comparison->source;
	struct node_source_decision decision = {0};
	struct catalog_value *restricted = NULL;
	struct catalog_txn *txn;
	int r = catalog_store_begin(comparison->options->store, &txn);

	if (r != 0)
		return r;
	r = node_source_describe(source, txn, id, comparison->wants_edited, listing, fields);
	if (r == 0 && catalog_value_get(*fields, "hold") != NULL) {
		struct node_source_waiting waiting;

		r = node_source_row_waiting(txn, source->log, NODE_SOURCE_WAITING, id, &waiting);
		catalog_map_optional(fields, "waiting", waiting.reason);
	}
	if (r == 0 && listing != NULL)
		r = node_source_decide(source, txn, id, item, true, &decision);
	if (r == 0 && source->settings != NULL &&
	    (listing == NULL ? catalog_value_get(item, "record") != NULL
			     : decision.verdict == NODE_SOURCE_HELD || comparison->is_unticked))
		r = node_gate_record_restrict(source, txn, id, item, &restricted);
	if (restricted != NULL &&
	    node_compare_admit(comparison->options->charter, restricted, newest->body,
			       &(struct catalog_problem){0}) == 0)
		add_large(comparison, fields, listing == NULL ? "listing" : "restricted",
			  &restricted);
	catalog_value_free(restricted);
	catalog_store_end(txn);
	if (decision.unlinked != NULL) {
		item = decision.unlinked;
		listing = catalog_value_get(item, "listing");
	}
	if (r == 0 && listing != NULL)
		r = source->settings != NULL || decision.waits
			    ? add_decision(comparison, listing, &decision, newest, fields, ret_same)
			    : add_carried(comparison, item, newest, fields, ret_same);
	if (r == 0 && decision.unlinked != NULL) {
		struct catalog_value *unlinked = catalog_value_take(decision.unlinked, "listing");

		catalog_map_bool(fields, "unlinked", true);
		if (catalog_value_get(*fields, "listing") == NULL)
			add_large(comparison, fields, "listing", &unlinked);
		catalog_value_free(unlinked);
	}
	node_source_decision_close(&decision);
	return r;
}

/* Returns 0, -ENOENT if the body is no valid listing, -ENOMEM. */
static int decode_listing(struct catalog_span body, struct catalog_value **ret_listing)
{
	int r = catalog_stored_decode(body, CATALOG_LISTING_KNOWN_KEYS, ret_listing);

	return r == -EBADMSG ? -ENOENT : r;
}

/* As catalog_newest_leaves_older(), from the entries that are already read. */
static bool leaves_older(const struct newest *newest, bool is_same)
{
	if (is_same)
		return newest->prev != CATALOG_ENTRY_PREV_NONE &&
		       newest->before_erasure == CATALOG_ENTRY_PREV_NONE;
	return newest->index != CATALOG_ENTRY_PREV_NONE && !newest->is_erased;
}

static int compare_item(struct comparison *comparison, const struct catalog_value *item,
			struct catalog_value *results)
{
	const struct node_control_options *options = comparison->options;
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	const char *id = catalog_value_get_text(item, "id");
	struct catalog_value *fields, *old = NULL;
	char alias[CATALOG_ID_BYTES_MAX + 1];
	struct newest newest;
	enum catalog_equivalence same = CATALOG_EQUIVALENT_NOT;
	int r = -ENOENT;

	if (node_source_uses_aliases(&comparison->source, item) && comparison->live > 0 &&
	    !catalog_value_get_bool(item, "exact"))
		r = node_alias_find(options->store, options->member->index, comparison->prefix, id,
				    listing, comparison->items, &comparison->known_as, alias);
	if (r == 0)
		id = alias;
	if (r == 0 || r == -ENOENT)
		r = find_newest(comparison, id, &newest);
	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "state", newest.state);
	if (newest.is_listed && newest.body.len == 0)
		catalog_map_bool(&fields, "lost", true);
	if (newest.index != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "entry", newest.index);
	if (newest.prev != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "prev", newest.prev);
	if (newest.before_erasure != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "before_erasure", newest.before_erasure);
	comparison->is_unticked = catalog_value_get_bool(item, "unticked");
	r = add_item(comparison, id, item, &newest, &fields, &same);
	if (leaves_older(&newest,
			 listing != NULL ? same == CATALOG_EQUIVALENT_FULLY : newest.is_listed))
		catalog_map_bool(&fields, "older", true);
	if (r == 0 && comparison->wants_old && same == CATALOG_EQUIVALENT_NOT &&
	    newest.body.len > 0)
		r = decode_listing(newest.body, &old);
	if (old != NULL) {
		comparison->old_len += newest.body.len;
		catalog_map_value(&fields, "old", old);
	}
	if (r == 0 || r == -ENOENT)
		return catalog_map_append(&fields, results);
	catalog_map_drop(&fields);
	return r;
}

static int check_items(const struct catalog_value *items, struct node_error *error)
{
	if (catalog_value_count(items) > NODE_COMPARE_ITEMS_MAX)
		return node_error_set(error, -EINVAL, "compare: too many items (limit %d)",
				      NODE_COMPARE_ITEMS_MAX);
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const struct catalog_value *id =
			catalog_value_get(catalog_value_at(items, i, NULL), "id");
		const char *text = catalog_value_text(id);

		if (text == NULL || strlen(text) != catalog_value_text_len(id) ||
		    catalog_id_check(text) != 0)
			return node_error_set(error, -EINVAL,
					      "compare: item %zu must be a map with a valid \"id\"",
					      i);
	}
	return 0;
}

static uint8_t process_nonce[16];

static void make_nonce(void)
{
	randombytes_buf(process_nonce, sizeof process_nonce);
}

/* Hash everything besides the items that a comparison reads. */
static int add_stamp(struct comparison *comparison, struct catalog_txn *txn,
		     struct catalog_value **fields)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct catalog_buffer *inputs = &comparison->bytes;
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash stamp;
	int r;

	(void)pthread_once(&once, make_nonce); /* it cannot fail */
	catalog_hash_to_hex(catalog_charter_head(comparison->options->charter), hex);
	r = catalog_buffer_print(inputs, "%s %s ", hex, comparison->options->member->name);
	if (r == 0)
		r = catalog_buffer_append(inputs, process_nonce, sizeof process_nonce);
	if (r == 0) /* these include the sections of the configuration file */
		r = catalog_value_encode(comparison->source.all, inputs);
	if (r == 0)
		r = catalog_value_encode(comparison->source.settings, inputs);
	node_memo_key(txn, inputs->bytes, inputs->len, &stamp);
	catalog_hash_to_hex(&stamp, hex);
	catalog_map_text(fields, "stamp", hex);
	return r;
}

/* Add the fields about the log as a whole. */
static int add_log(struct comparison *comparison, struct catalog_value **fields)
{
	const struct node_control_options *options = comparison->options;
	struct catalog_log_status status;
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	r = catalog_log_status(txn, options->member->index, &status);
	if (r == 0 && node_hosting_list_get(txn, options->member->name, &row) == 0) {
		catalog_map_count(fields, "withdrawn", status.withdrawn);
		catalog_map_count(fields, "batches_today",
				  node_hosting_list_batches(&row, (int64_t)time(NULL)));
	}
	if (r == 0 && comparison->items == NULL && comparison->source.settings != NULL &&
	    !catalog_profile_is_over(catalog_charter_profile(options->charter),
				     status.live + comparison->created))
		r = add_stamp(comparison, txn, fields);
	catalog_store_end(txn);
	if (r != 0)
		return r;
	comparison->live = status.live;
	catalog_map_text(fields, "member", options->member->name);
	catalog_map_count(fields, "live", status.live);
	catalog_map_value(fields, "prefixes", catalog_value_clone(comparison->source.prefixes));
	return 0;
}

int node_compare_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct comparison comparison = {.options = options,
					.items = catalog_value_get(request, "items"),
					.prefix = catalog_value_get_text(request, "prefix"),
					.wants_old = catalog_value_get(request, "old") == NULL ||
						     catalog_value_get_bool(request, "old"),
					.wants_edited = catalog_value_get_bool(request, "edited"),
					.created = catalog_value_get_count(request, "created")};
	struct catalog_value *fields, *results;
	int r = check_member(options, ret_error);

	if (r == 0)
		r = check_items(comparison.items, ret_error);
	if (r == 0)
		r = node_source_settings_open(options, request, &comparison.source, ret_error);
	if (r != 0) {
		node_source_close(&comparison.source);
		return r;
	}
	node_gate_record_configure(&comparison.source, request);
	if (comparison.source.settings != NULL)
		comparison.prefix = comparison.source.prefix;
	fields = catalog_map_new();
	results = catalog_value_new_list();
	r = results == NULL ? -ENOMEM : add_log(&comparison, &fields);
	for (size_t i = 0; r == 0 && i < catalog_value_count(comparison.items) &&
			   comparison.old_len < NODE_COMPARE_OLD_BYTES;
	     i++)
		r = compare_item(&comparison, catalog_value_at(comparison.items, i, NULL), results);
	catalog_map_value(&fields, "results", results);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	node_source_close(&comparison.source);
	catalog_value_free(comparison.known_as);
	catalog_buffer_close(&comparison.bytes);
	catalog_buffer_close(&comparison.body);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "compare");
}

/* Read the listing at *index, or the newest one if that is UINT64_MAX.  It is NULL if it is invalid
 * or a hole. */
static int read_version(struct catalog_txn *txn, uint32_t log, const char *id, uint64_t *index,
			struct catalog_value **ret_listing, struct catalog_problem *ret_problem)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	uint64_t newest = 0;
	int r = catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &newest, NULL);

	if (*index == UINT64_MAX)
		*index = newest;
	if (r == 0 && *index == newest && (r = catalog_hole_is(txn, log, newest)) > 0) {
		*ret_problem = (struct catalog_problem){.found = "no text after a cut-off",
							.expected = "a new version"};
		return 0;
	}
	if (r == 0)
		r = catalog_log_read(txn, log, *index, &bytes);
	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
		r = -EIO;
	if (r == 0)
		r = entry.kind == CATALOG_ENTRY_PUT && strcmp(entry.id, id) == 0
			    ? catalog_stored_diagnose(entry.body, ret_listing, ret_problem)
			    : -ENOENT;
	catalog_buffer_close(&bytes);
	return r == -EBADMSG ? 0 : r;
}

static struct catalog_value *describe_problem(const struct catalog_problem *problem)
{
	/* The path may have been cut inside a character. */
	bool has_path = catalog_utf8_is_text(problem->path, strlen(problem->path), false);
	char text[sizeof *problem + 32];

	(void)snprintf(text, sizeof text, "%s: found %s, expected %s",
		       has_path && problem->path[0] != '\0' ? problem->path : "the listing",
		       problem->found, problem->expected); /* it fits */
	return catalog_value_new_string(text);
}

int node_compare_version(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	const char *id = catalog_value_get_text(request, "id");
	int64_t entry = catalog_value_get_int(request, "entry", -1);
	uint64_t index = entry < 0 ? UINT64_MAX : (uint64_t)entry;
	struct catalog_value *listing = NULL, *fields;
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	const struct catalog_member *member = options->member;
	struct catalog_problem problem = {0};
	struct catalog_txn *txn;
	int r = name != NULL ? node_answer_member(options, name, &member, ret_error)
			     : check_member(options, ret_error);

	if (r == 0 && entry < 0 && catalog_value_get(request, "entry") != NULL)
		r = node_error_set(ret_error, -EINVAL, "version: entry must not be negative");
	if (r == 0)
		r = node_answer_begin(options, &txn, "version", ret_error);
	if (r != 0)
		return r;
	r = catalog_id_check(id) == 0 ? 0 : -ENOENT;
	if (r == 0 && name != NULL) /* a reader's request, so hiding rules apply */
		r = node_display_check(txn, member->index, id, ret_error);
	if (r == 0 && name != NULL)
		r = node_display_check_text(txn, member, id, ret_error);
	if (r == 0)
		r = read_version(txn, member->index, id, &index, &listing, &problem);
	catalog_store_end(txn);
	if (r == CATALOG_HOLE_ERROR)
		return r;
	if (r == 0 && listing == NULL && name != NULL)
		return node_answer_invalid(member, id, ret_error);
	if (r == -ENOENT)
		return node_error_set(ret_error, r,
				      "%s has no such version of listing \"%s\"; it may have been "
				      "withdrawn, erased or pruned",
				      member->name, id);
	if (r == 0) {
		fields = catalog_map_new();
		if (listing != NULL)
			catalog_map_value(&fields, "listing", listing);
		else /* the member needs the entry to replace it */
			catalog_map_value(&fields, "invalid", describe_problem(&problem));
		catalog_map_count(&fields, "entry", index);
		r = catalog_map_close(&fields, ret_answer);
	}
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "version");
}
