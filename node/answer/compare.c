#include "node/answer/compare.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/charter/profile.h"
#include "catalog/model/stored.h"
#include "node/answer/display.h"
#include "node/answer/answer.h"
#include "node/answer/via.h"
#include "node/answer/source_settings.h"
#include "node/answer/own_log.h"
#include "node/hosting/list.h"
#include "node/memo.h"
#include "node/publish/evaluate.h"

struct comparison {
	const struct node_control_options *options;
	struct node_source source;
	struct node_evaluation evaluation;
	bool wants_old;
	size_t len; /* of the large values in the results */
};

static int check_member(const struct node_control_options *options, struct node_error *error)
{
	if (options->member != NULL)
		return 0;
	return node_error_set(error, -ENOKEY, "cannot read your listings: %s",
			      node_own_log_no_key(options));
}

static size_t measure(const struct catalog_value *value)
{
	size_t len = 0;

	return value != NULL && catalog_value_measure(value, CATALOG_VALUE_DEPTH_MAX, &len) == 0
		       ? len
		       : 0;
}

static int compare_item(struct comparison *comparison, struct catalog_txn *txn,
			const struct node_item *item, struct catalog_value *results)
{
	struct node_outcome outcome;
	struct catalog_value *form;
	int r = node_evaluate(&comparison->evaluation, txn, item, &outcome);

	if (r == 0)
		r = node_details_add(&comparison->evaluation, comparison->wants_old, &outcome);
	if (r != 0)
		return r;
	/* The client has these already. */
	if (node_item_is_approved(item) || catalog_values_match(outcome.listing, item->listing))
		outcome.listing = NULL;
	comparison->len += measure(outcome.listing) + measure(outcome.restricted) +
			   measure(outcome.conflicts) + measure(outcome.differences) +
			   measure(outcome.reset) +
			   (outcome.base != NULL ? strlen(outcome.base) : 0) +
			   (outcome.old != NULL ? outcome.current.len : 0);
	form = catalog_map_new();
	node_outcome_encode(&outcome, &form);
	return catalog_map_append(&form, results);
}

static int decode_items(const struct catalog_value *list, bool has_source, struct node_items *items,
			struct node_error *error)
{
	int r;

	if (catalog_value_count(list) > NODE_COMPARE_ITEMS_MAX)
		return node_error_set(error, -EINVAL, "compare: too many items (limit %d)",
				      NODE_COMPARE_ITEMS_MAX);
	r = node_item_decode_all(list, has_source, items, error);
	for (size_t i = 0; r == 0 && i < items->count; i++)
		if (catalog_id_check(items->list[i].id) != 0)
			r = node_error_set(error, -EINVAL,
					   "compare: item %zu must have a valid \"id\"", i);
	return r;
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
	struct catalog_buffer *inputs = &comparison->source.bytes;
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash stamp;
	int r;

	inputs->len = 0;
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

/* Add the fields about the log as a whole, and count the items against it. */
static int add_log(struct comparison *comparison, struct catalog_txn *txn,
		   const struct catalog_value *request, struct catalog_value **fields)
{
	const struct node_control_options *options = comparison->options;
	uint64_t created = catalog_value_get_count(request, "created");
	struct catalog_log_status status;
	struct node_hosting_row row;
	int r = catalog_log_status(txn, options->member->index, &status);

	if (r != 0)
		return r;
	comparison->evaluation.limits =
		(struct node_source_limits){.start = UINT64_MAX,
					    .live = status.live,
					    .withdrawn = status.withdrawn,
					    .created = created,
					    .signs_for_host = node_via_is_ready(options)};
	if (node_hosting_list_get(txn, options->member->name, &row) == 0) {
		catalog_map_count(fields, "withdrawn", status.withdrawn);
		catalog_map_count(fields, "batches_today",
				  node_hosting_list_batches(&row, (int64_t)time(NULL)));
	}
	catalog_map_text(fields, "member", options->member->name);
	catalog_map_count(fields, "live", status.live);
	catalog_map_value(fields, "prefixes", catalog_value_clone(comparison->source.prefixes));
	if (catalog_value_get(request, "items") == NULL && comparison->source.settings != NULL &&
	    !catalog_profile_is_over(catalog_charter_profile(options->charter),
				     status.live + created))
		r = add_stamp(comparison, txn, fields);
	return r;
}

static int compare_all(struct comparison *comparison, const struct catalog_value *request,
		       struct catalog_value **ret_answer)
{
	const struct node_items *items = &comparison->evaluation.items;
	struct catalog_value *fields, *results;
	struct catalog_txn *txn;
	int r = catalog_store_begin(comparison->options->store, &txn);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	results = catalog_value_new_list();
	r = results == NULL ? -ENOMEM : add_log(comparison, txn, request, &fields);
	for (size_t i = 0; r == 0 && i < items->count && comparison->len < NODE_COMPARE_OLD_BYTES;
	     i++)
		r = compare_item(comparison, txn, &items->list[i], results);
	catalog_store_end(txn);
	catalog_map_value(&fields, "results", results);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}

int node_compare_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct comparison comparison = {.options = options,
					.evaluation.source = &comparison.source,
					.wants_old = catalog_value_get(request, "old") == NULL ||
						     catalog_value_get_bool(request, "old")};
	struct node_source *source = &comparison.source;
	int r = check_member(options, ret_error);

	if (r == 0)
		r = node_source_settings_open(options, request, source, ret_error);
	if (r == 0 && source->settings == NULL)
		source->prefix = catalog_value_get_text(request, "prefix");
	if (r == 0)
		r = decode_items(catalog_value_get(request, "items"), source->settings != NULL,
				 &comparison.evaluation.items, ret_error);
	if (r == 0 && (r = compare_all(&comparison, request, ret_answer)) != 0)
		r = node_answer_failed(ret_error, r, "compare");
	node_evaluate_close(&comparison.evaluation);
	free(comparison.evaluation.items.list);
	node_source_close(source);
	return r;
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
