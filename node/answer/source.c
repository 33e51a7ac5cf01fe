#include "node/answer/source.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/format/origin.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/view.h"
#include "catalog/model/name.h"
#include "node/answer/scan_results.h"
#include "node/answer/source_call.h"
#include "node/answer/source_settings.h"
#include "node/source/derived.h"
#include "node/source/fields.h"
#include "node/source/gate.h"
#include "node/source/gate_holds.h"
#include "node/item/reason.h"
#include "node/source/plan/owners.h"

#define PAGE_ROWS       1000
#define PAGE_FULL       1    /* ends a walk */
#define BRIEF_BYTES_MAX 4096 /* of a result's field in the list of all sources */

/* Let fill make the answer's list, in one snapshot. */
static int read_list(struct node_source_call *call, const char *key,
		     int (*fill)(struct node_source_call *call))
{
	int r = catalog_store_begin(call->options->store, &call->txn);

	if (r != 0)
		return r;
	call->answer = catalog_map_new();
	call->list = catalog_value_new_list();
	r = call->list != NULL ? fill(call) : -ENOMEM;
	catalog_store_end(call->txn);
	catalog_map_value(&call->answer, key, call->list);
	return r;
}

/* Read what waits at the gate, unless the row has since been released, held or withdrawn. */
static int read_waiting(const struct node_source_call *call, const char *id,
			const struct node_source_state *state,
			struct node_source_waiting *ret_waiting)
{
	int r = node_source_row_waiting(call->txn, call->source.log, NODE_SOURCE_WAITING, id,
					ret_waiting);
	bool is_over;

	if (r != 0 || ret_waiting->reason == NODE_REASON_NONE)
		return r;
	if (node_reason_get(ret_waiting->reason)->waits_cell)
		is_over = state->hold != NODE_REASON_VISIBILITY;
	else
		is_over =
			state->hold != NODE_REASON_NONE ||
			ret_waiting->reason == NODE_REASON_EDITED ||
			strchr(ret_waiting->like, '\n') != NULL || /* it is answered */
			(node_reason_get(ret_waiting->reason)->waits_whole ? state->row.is_released
									   : !state->is_listed);
	if (is_over)
		ret_waiting->reason = NODE_REASON_NONE;
	return r;
}

/* --- source-list ------------------------------------------------------------------------------ */

static int compare_name(const void *name, const void *count)
{
	return strcmp(name, ((const struct node_source_call_count *)count)->name);
}

static int count_row(void *arg, const char *id, const struct node_source_row *row)
{
	struct node_source_call *call = arg;
	struct node_source_call_count *count =
		bsearch(row->source, call->counts, catalog_value_count(call->source.all),
			sizeof *count, compare_name);
	struct node_source_state state = {.row = *row, .hold = row->hold};
	struct node_source_waiting waiting = {0};
	enum catalog_entry_kind kind;
	int r;

	if (count == NULL || (call->name[0] != '\0' && strcmp(call->name, row->source) != 0))
		return 0;
	r = catalog_log_find(call->txn, call->source.log, CATALOG_ENTRY_PUT, id, &state.index,
			     &kind);
	if (r == 0 && kind == CATALOG_ENTRY_PUT &&
	    (r = catalog_hole_is(call->txn, call->source.log, state.index)) == 0)
		count->listings++;
	else if (r >= 0)
		r = node_source_row_state(call->txn, call->source.log, id, &call->source.entry,
					  &state);
	if (r == 0 || r == -ENOENT)
		r = read_waiting(call, id, &state, &waiting);
	count->held +=
		state.hold != NODE_REASON_NONE || node_reason_get(waiting.reason)->waits_whole;
	return r;
}

static int add_source(struct node_source_call *call, const struct catalog_value *settings,
		      const struct node_source_call_count *count)
{
	struct catalog_value *fields, *result;
	int r = node_source_store_get(call->txn, call->source.log, NODE_SOURCE_RESULT, count->name,
				      &result);

	if (r != 0)
		return r;
	for (size_t i = catalog_value_count(result); call->name[0] == '\0' && i-- > 0;) {
		const char *key;
		size_t len;

		if (catalog_value_measure(catalog_value_at(result, i, &key),
					  CATALOG_VALUE_DEPTH_MAX, &len) != 0 ||
		    len > BRIEF_BYTES_MAX)
			catalog_value_free(catalog_value_take(result, key));
	}
	fields = catalog_value_clone(settings);
	if (result != NULL)
		catalog_map_value(&fields, "result", result);
	if (node_source_is_kind(settings, "config") &&
	    catalog_value_get(call->source.sections, count->name) == NULL)
		catalog_map_bool(&fields, "unconfigured", true);
	if (node_source_exists(settings)) {
		catalog_map_count(&fields, "listings", count->listings);
		catalog_map_count(&fields, "held", count->held);
	}
	return catalog_map_append(&fields, call->list);
}

static int fill_sources(struct node_source_call *call)
{
	const struct catalog_value *all = call->source.all;
	struct catalog_value *removed = NULL;
	struct node_source_call_count *counts;
	size_t limit;
	int r = node_source_settings_limit(call->options, call->txn, &limit);

	catalog_map_count(&call->answer, "limit", limit);
	if (node_scan_results_need_approval(call->options->dir))
		catalog_map_bool(&call->answer, "two_people", true);
	call->counts = counts = calloc(catalog_value_count(all) + 1, sizeof *call->counts);
	if (call->counts == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all); i++)
		(void)catalog_value_at(all, i, &call->counts[i].name);
	if (r == 0 && (catalog_value_get(call->request, "counts") == NULL ||
		       catalog_value_get_bool(call->request, "counts")))
		r = node_source_row_each(call->txn, call->source.log, "", count_row, call);
	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *name;
		const struct catalog_value *settings = catalog_value_at(all, i, &name);

		if (node_source_is_kind(settings, "prefix") && node_source_count(all, name + 1) > 0)
			continue; /* a named source has taken over */
		if (node_source_is_automatic(settings) && call->name[0] == '\0' &&
		    !catalog_value_get_bool(call->request, "automatic"))
			continue;
		if (!catalog_value_get_bool(settings, "removed") &&
		    (call->name[0] == '\0' || strcmp(call->name, name) == 0))
			r = add_source(call, settings, &counts[i]);
		if (node_source_is_named(settings) || !catalog_value_get_bool(settings, "withheld"))
			continue;
		if (removed == NULL)
			removed = catalog_value_new_list();
		catalog_map_push(&r, removed, catalog_value_clone(settings));
	}
	if (removed != NULL)
		catalog_map_value(&call->answer, "removed", removed);
	call->counts = NULL;
	free(counts);
	return r;
}

int node_source_answer_list(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error)
{
	struct node_source_call call = {.options = options,
					.request = request,
					.name = catalog_value_get_text(request, "name")};
	int r = node_source_settings_open(options, request, &call.source, ret_error);

	if (r == 0)
		r = read_list(&call, "sources", fill_sources);
	return node_source_call_finish(&call, r, ret_answer, ret_error);
}

/* --- source-rows ------------------------------------------------------------------------------ */

static int add_former(const struct node_base *base, struct catalog_value **fields)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < base->former_count; i++) {
		struct node_base_keys keys = node_base_former(base, i);

		catalog_map_push(&r, list, node_base_keys_to_value(&keys));
	}
	catalog_map_value(fields, "former", list);
	return r;
}

static int add_keys(struct node_source_call *call, const struct node_source_state *state,
		    struct catalog_value **fields)
{
	struct catalog_value *listing = NULL;
	struct node_base base = {0};
	bool has_base = node_base_decode(node_source_base(&call->source, state), &base) == 0;
	const struct catalog_value *layout = catalog_value_get(call->source.settings, "layout");
	uint32_t file = node_fields_first_file_of_base(&base);
	bool is_table = catalog_value_count(catalog_value_get(layout, "columns")) > 0;
	int r = has_base && is_table
			? 0
			: node_source_row_listing(call->txn, call->source.log, state, &listing);

	if (!is_table)
		catalog_map_optional(fields, "origin", catalog_origin_key(listing));
	if (r == 0 && !has_base)
		r = listing != NULL ? node_derived_strip(listing) : -ENOENT;
	if (r == 0 && !has_base)
		r = node_base_keys_of(&call->source.hashing, listing, &base.keys);
	if (r == 0 && !has_base)
		r = node_fields_first_file(&call->source.hashing, listing, &file);
	if (r == 0 && file != 0)
		catalog_map_count(fields, "file", file);
	if (r == 0)
		catalog_map_value(fields, "keys", node_base_keys_to_value(&base.keys));
	if (r == 0 && base.former_count > 0)
		r = add_former(&base, fields);
	call->former_count += base.former_count;
	catalog_value_free(listing);
	return r == -ENOENT || r == -E2BIG ? 0 : r;
}

/* Mark a listing whose access or terms were edited.  A group or a plain run must not replace it. */
static int add_edited_terms(struct node_source_call *call, const struct node_source_state *state,
			    struct catalog_value **fields)
{
	const struct catalog_span base = node_source_base(&call->source, state);
	const struct catalog_value *layout = catalog_value_get(call->source.settings, "layout");
	struct catalog_value *listing = NULL, *paths = NULL;
	int r;

	if (!state->is_listed || base.len == 0 ||
	    (catalog_value_get(layout, "group") == NULL &&
	     !catalog_value_get_bool(call->request, "edited")))
		return 0;
	r = node_source_row_listing(call->txn, call->source.log, state, &listing);
	if (r == 0 && listing != NULL)
		r = node_merge_edits_find(&call->source.hashing, base, listing, &paths);
	for (size_t i = 0; i < catalog_value_count(paths); i++) {
		const char *path = catalog_value_text(catalog_value_at(paths, i, NULL));
		char key[32] = "";

		if (sscanf(path, "/distribution/%*[0-9a-f]/%31[^/]", key) != 1)
			(void)sscanf(path, "/%31[^/]", key); /* else it is no property */
		if (catalog_one_of_words(key, "accessRights " NODE_GATE_TERMS))
			catalog_map_bool(fields, "edited_terms", true);
	}
	catalog_value_free(paths);
	catalog_value_free(listing);
	return r;
}

static int add_row(struct node_source_call *call, const char *id, const struct node_source_row *row)
{
	struct node_source *source = &call->source;
	enum node_source_claim claim = node_source_claim(source, id, row);
	bool only_held = catalog_value_get_bool(call->request, "held");
	bool only_waiting = catalog_value_get_bool(call->request, "waiting");
	struct node_source_waiting waiting;
	struct node_source_state state;
	struct catalog_value *fields;
	int r;

	if (claim != NODE_SOURCE_OWN && (only_held || only_waiting || claim == NODE_SOURCE_TAKEN ||
					 (claim == NODE_SOURCE_OUTSIDE && row->source[0] == '\0')))
		return 0;
	r = node_source_row_state(call->txn, source->log, id, &source->entry, &state);
	if (r == 0)
		r = read_waiting(call, id, &state, &waiting);
	/* The erased rows of a removed source concern its successor, whatever the prefix. */
	if (r != 0 || (only_waiting && waiting.reason == NODE_REASON_NONE) ||
	    (only_held && state.hold == NODE_REASON_NONE &&
	     !node_reason_get(waiting.reason)->waits_whole) ||
	    (claim == NODE_SOURCE_OUTSIDE && state.hold != NODE_REASON_ERASED))
		return r;
	fields = catalog_map_new();
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "state",
			 state.is_listed                          ? "listed"
			 : state.is_hole                          ? "unavailable"
			 : state.is_erased                        ? "erased"
			 : state.index != CATALOG_ENTRY_PREV_NONE ? "withdrawn"
								  : "absent");
	if (state.index != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "entry", state.index);
	if (claim != NODE_SOURCE_OWN)
		catalog_map_bool(&fields, "adoptable", true);
	if (!node_source_can_miss(source, id, row))
		catalog_map_bool(&fields, "stays", true);
	if (row->is_moved)
		catalog_map_bool(&fields, "moved", true);
	node_source_row_add_hold(&state, &fields);
	if ((only_held || only_waiting) && node_reason_get(waiting.reason)->waits_whole)
		catalog_map_value(&fields, "hold", node_gate_holds_describe(&waiting));
	node_reason_add(&fields, "waiting", waiting.reason);
	if (node_reason_get(waiting.reason)->waits_whole)
		catalog_map_text(&fields, "like", waiting.like);
	r = add_keys(call, &state, &fields);
	if (r == 0)
		r = add_edited_terms(call, &state, &fields);
	catalog_map_push(&r, call->list, fields);
	return r;
}

/* A cursor is the last id, after "r" among the stored rows and then "v" among the log's other ids.
 */
static int end_page(struct node_source_call *call, char phase, const char *id)
{
	char cursor[CATALOG_ID_BYTES_MAX + 2];

	if (catalog_value_count(call->list) + call->former_count < PAGE_ROWS)
		return 0;
	(void)snprintf(cursor, sizeof cursor, "%c%s", phase, id);
	catalog_map_text(&call->answer, "cursor", cursor);
	return PAGE_FULL;
}

static int visit_stored(void *arg, const char *id, const struct node_source_row *row)
{
	int r = add_row(arg, id, row);

	return r != 0 ? r : end_page(arg, 'r', id);
}

static int visit_waiting(void *arg, const char *id, struct catalog_span unused)
{
	struct node_source_call *call = arg;
	struct node_source_row row;
	int r = node_source_row_get(call->txn, call->source.log, id, &row);

	(void)unused;
	return r == 0 || r == -ENOENT ? visit_stored(call, id, &row) : r;
}

/* Add the log's ids that have no row. */
static int add_unowned(struct node_source_call *call, const char *after)
{
	struct node_source *source = &call->source;
	struct catalog_cursor *cursor = NULL;
	struct catalog_view_row view;
	struct catalog_hash last;
	bool has_last = catalog_id_check(after) == 0;
	int r = catalog_store_cursor_open(call->txn, CATALOG_TABLE_VIEW, &cursor);

	if (has_last)
		catalog_entry_thing(CATALOG_ENTRY_PUT, after, &last);
	while (r == 0 &&
	       (r = catalog_view_next(cursor, source->log, has_last ? &last : NULL, &view)) == 0) {
		char id[CATALOG_ID_BYTES_MAX + 1];
		struct node_source_row row;

		last = view.thing;
		has_last = true;
		if (!catalog_entry_is_listing(view.kind))
			continue;
		r = node_source_row_at(call->txn, source->log, view.index, &source->entry, id,
				       &row);
		if (r == 0 && row.source[0] == '\0' && (r = add_row(call, id, &row)) == 0)
			r = end_page(call, 'v', id);
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}

static int fill_rows(struct node_source_call *call)
{
	const char *cursor = catalog_value_get_text(call->request, "cursor");
	int r = 0;

	if (catalog_value_get_bool(call->request, "waiting")) {
		r = node_source_store_each(call->txn, call->source.log, NODE_SOURCE_WAITING,
					   cursor + (cursor[0] == 'r'), visit_waiting, call);
		return r == PAGE_FULL ? 0 : r;
	}
	if (cursor[0] != 'v')
		r = node_source_row_each(call->txn, call->source.log, cursor + (cursor[0] == 'r'),
					 visit_stored, call);
	if (r == 0 && !catalog_value_get_bool(call->request, "held"))
		r = add_unowned(call, cursor[0] == 'v' ? cursor + 1 : "");
	return r == PAGE_FULL ? 0 : r;
}

int node_source_answer_rows(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error)
{
	struct node_source_call call = {.options = options, .request = request};
	int r = node_source_call_open_named(&call, ret_error);

	if (r == 0)
		r = read_list(&call, "rows", fill_rows);
	return node_source_call_finish(&call, r, ret_answer, ret_error);
}

/* --- source-owners ---------------------------------------------------------------------------- */

int node_source_answer_owners(const struct node_control_options *options,
			      const struct catalog_value *request,
			      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct node_source_call call = {.options = options, .request = request};
	struct catalog_value *owners = NULL;
	int r = node_source_settings_open(options, request, &call.source, ret_error);

	if (r == 0 && (r = catalog_store_begin(options->store, &call.txn)) == 0) {
		r = node_owners_find(&call.source, call.txn,
				     catalog_value_get_text(request, "prefix"),
				     catalog_value_get(request, "records"), &owners);
		catalog_store_end(call.txn);
		call.answer = catalog_map_of("owners", owners);
	}
	return node_source_call_finish(&call, r, ret_answer, ret_error);
}

/* --- source-addresses ------------------------------------------------------------------------- */

static int add_address(struct node_source_call *call, const char *address)
{
	return address == NULL || address[0] == '\0'
		       ? 0
		       : catalog_value_append(call->list, catalog_value_new_string(address));
}

static int fill_addresses(struct node_source_call *call)
{
	const struct catalog_charter *charter = call->options->charter;
	char urn[CATALOG_NAME_URN_BYTES], url[CATALOG_DETAILS_URL_BYTES_MAX + 1];
	int r;

	catalog_map_text(&call->answer, "member",
			 call->options->member != NULL ? call->options->member->name : "");
	catalog_name_member(catalog_charter_federation(charter), "", urn);
	*strrchr(urn, ':') = '\0';
	r = add_address(call, urn);
	if (r == 0)
		r = add_address(call, catalog_charter_base(charter));
	if (r == 0)
		r = add_address(call, call->options->public_url);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		r = catalog_details_url(call->txn, catalog_charter_member_at(charter, i)->index,
					url);
		if (r == 0)
			r = add_address(call, url);
	}
	return r;
}

int node_source_answer_addresses(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct node_source_call call = {.options = options, .request = request};

	return node_source_call_finish(&call, read_list(&call, "addresses", fill_addresses),
				       ret_answer, ret_error);
}
