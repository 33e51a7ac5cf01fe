/* node/answer/source_write.c - the requests of source.h that change a source. */
#include "node/answer/source.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/harvests.h"
#include "node/answer/source_call.h"
#include "node/answer/source_settings.h"
#include "node/item/item.h"
#include "node/publish/rows.h"
#include "node/source/layout/layout.h"
#include "node/source/mentions.h"
#include "node/source/phrase.h"

#define RESULT_BYTES_MAX ((size_t)512 * 1024)

static bool is_op(const struct node_source_call *call, const char *op)
{
	return strcmp(catalog_value_get_text(call->request, "op"), op) == 0;
}

static int remove_phrase(struct catalog_txn *txn, uint32_t log, const char *fingerprint)
{
	struct node_mentions mentions;
	int r = node_phrase_store(txn, log, fingerprint);

	if (r != 0)
		return r;
	node_mentions_init(&mentions, fingerprint);
	node_mentions_visit_sources(&mentions, txn, log, true);
	return node_mentions_close(&mentions);
}

static int store_rows(struct catalog_txn *txn, void *arg)
{
	struct node_source_call *call = arg;
	const char *phrase = catalog_value_text(catalog_value_get(call->request, "phrase"));
	int r = phrase != NULL ? remove_phrase(txn, call->source.log, phrase) : 0;

	if (r != 0)
		return r;
	return node_rows_commit(&call->source, txn,
				call->list != NULL ? call->list
						   : catalog_value_get(call->request, "rows"));
}

static int commit(struct node_source_call *call, struct node_error *error)
{
	int r = catalog_store_write(call->options->store, store_rows, call);

	if (r == -E2BIG && catalog_value_get(call->request, "phrase") != NULL)
		return node_error_set(
			error, r,
			"too many texts were removed (limit %d); erase the listings instead",
			NODE_PHRASE_STORED_MAX);
	return r == -EINVAL || r == -EPERM
		       ? node_error_set(error, r,
					"a row is invalid, or its id belongs to another source")
		       : r;
}

static int set(struct node_source_call *call, struct node_error *error)
{
	const struct node_source *source = &call->source;
	const struct catalog_value *old = catalog_value_get(source->all, source->name);
	int64_t revision = catalog_value_get_int(old, "revision", 0);
	struct catalog_value *settings;
	int r = 0;

	if (catalog_value_get_int(call->request, "expected_revision", revision) != revision)
		return node_error_set(error, -EBADE,
				      "source %s was changed meanwhile; review it again",
				      source->name);
	if (!catalog_value_get_bool(call->request, "dry"))
		r = source->kind == NODE_SOURCE_KIND_CONFIG
			    ? node_error_set(error, -EPERM, NODE_SOURCE_IS_SECTION, source->name)
			    : commit(call, error);
	settings = catalog_value_clone(source->settings);
	if (source->history != NODE_HISTORY_TRUSTED)
		catalog_map_bool(&settings, "forgotten", true);
	catalog_map_value(&call->answer, "source", settings);
	return r;
}

static void add_answers(int *error, struct node_source_call *call, const char *key,
			enum node_choice choice)
{
	const struct catalog_value *ids = catalog_value_get(call->request, key);

	for (size_t i = 0; i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));
		const struct node_item item = {.operation = NODE_OP_ANSWER,
					       .id = id != NULL ? id : "",
					       .choices.row = choice};

		catalog_map_push(error, call->list, node_item_encode(&item));
	}
}

static int hold(struct node_source_call *call, struct node_error *error)
{
	int r;

	node_source_close(&call->source);
	r = node_source_call_open_named(call, error);
	call->list = catalog_value_new_list();
	add_answers(&r, call, "hold", NODE_CHOICE_REFUSE);
	add_answers(&r, call, "release", NODE_CHOICE_ACCEPT);
	if (r == 0)
		r = commit(call, error);
	catalog_value_free(call->list);
	return r;
}

static int store_removal(struct catalog_txn *txn, void *arg)
{
	const struct node_source_call *call = arg;
	const struct catalog_value *old = catalog_value_get(call->source.all, call->name);
	const char *prefix = catalog_value_get_text(old, "prefix");
	const struct catalog_value *layout = catalog_value_get(old, "layout");
	struct catalog_value *rest;
	int r;

	if (node_source_is_kind(old, "prefix"))
		return node_source_store_use_prefix(txn, call->source.log, call->name + 1, false);
	rest = catalog_map_of("removed", catalog_value_new_bool(true));
	catalog_map_text(&rest, "prefix", prefix);
	if (node_source_is_named(old) && (node_layout_withholds(layout) ||
					  catalog_value_get_text(layout, "mapping")[0] != '\0')) {
		catalog_map_text(&rest, "name", call->name);
		catalog_map_bool(&rest, "withheld", true);
	}
	catalog_map_optional(&rest, "salt", catalog_value_text(catalog_value_get(old, "salt")));
	r = rest == NULL ? -ENOMEM
			 : node_source_store_put(txn, call->source.log, NODE_SOURCE_SETTINGS,
						 call->name, rest);
	catalog_value_free(rest);
	if (r == 0 && prefix[0] != '\0' && catalog_value_get_bool(old, "has_run") &&
	    catalog_value_count(call->source.all) < NODE_SOURCE_STORED_MAX)
		r = node_source_store_use_prefix(txn, call->source.log, prefix, true);
	return r != 0 ? r
		      : node_source_store_put(txn, call->source.log, NODE_SOURCE_RESULT, call->name,
					      NULL);
}

/* Store the request for a run, or its result. */
static int store_run(struct catalog_txn *txn, void *arg)
{
	const struct node_source_call *call = arg;
	const struct catalog_value *given = catalog_value_get(call->request, "result");
	struct catalog_value *settings =
		catalog_value_clone(catalog_value_get(call->source.all, call->name));
	int r = settings == NULL ? -ENOMEM : 0;

	if (r == 0 && given != NULL) {
		catalog_value_free(catalog_value_take(settings, "run_requested"));
		r = node_source_store_result(txn, call->source.log, call->name, given);
	} else if (r == 0) {
		r = catalog_value_put_int(settings, "run_requested", (int64_t)time(NULL));
	}
	if (r == 0)
		r = node_source_store_put(txn, call->source.log, NODE_SOURCE_SETTINGS, call->name,
					  settings);
	catalog_value_free(settings);
	return r;
}

static int change(struct node_source_call *call, struct node_error *error)
{
	const struct catalog_value *old = catalog_value_get(call->source.all, call->name);
	size_t len;
	int r;

	if (is_op(call, "source-set"))
		return set(call, error);
	if (is_op(call, "source-commit"))
		return commit(call, error);
	if (!node_source_exists(old) &&
	    !(is_op(call, "source-remove") && node_source_is_kind(old, "prefix")))
		return node_error_set(error, -ENOENT,
				      "there is no source \"%s\"; see 'fedcat source'", call->name);
	if (is_op(call, "source-hold"))
		return hold(call, error);
	if (is_op(call, "source-remove") &&
	    catalog_value_get(call->source.sections, call->name) != NULL)
		return node_error_set(error, -EPERM,
				      "source %s is a [harvest] section; remove it from the "
				      "configuration file first",
				      call->name);
	if (catalog_value_measure(call->request, CATALOG_LISTING_DEPTH_MAX, &len) != 0 ||
	    len > RESULT_BYTES_MAX)
		return node_error_set(error, -E2BIG, "the result is too large (limit %zu KiB)",
				      RESULT_BYTES_MAX / 1024);
	r = catalog_store_write(call->options->store,
				is_op(call, "source-remove") ? store_removal : store_run, call);
	/* A hosted member's request has no directory. */
	if (r == 0 && is_op(call, "source-remove") && node_source_is_named(old) &&
	    call->options->dir != NULL)
		node_harvests_forget(call->options->dir, call->source.all, call->name);
	return r;
}

int node_source_write_answer(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error)
{
	struct node_source_call call = {.options = options,
					.request = request,
					.name = catalog_value_get_text(request, "name"),
					.answer = catalog_map_new()};
	int r = node_source_settings_open(options, request, &call.source, ret_error);

	if (r == 0)
		r = change(&call, ret_error);
	return node_source_call_finish(&call, r, ret_answer, ret_error);
}
