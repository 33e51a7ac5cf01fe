#include "node/answer/push.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/base/value_get.h"
#include "node/answer/body.h"
#include "node/home/columns.h"
#include "node/source/plan/recognise.h"
#include "node/source/source.h"
#include "node/reader/input_counts.h"
#include "node/source/layout.h"
#include "node/source/ids/match.h"

#define ITEMS_AT_ONCE 500

/* --- requests ------------------------------------------------------------------------------- */

/* Handle a request and free it.  A NULL request means out of memory. */
static int ask(const struct node_push *push, struct catalog_value *request,
	       struct catalog_value **ret_answer, struct node_error *error)
{
	int r = request == NULL ? node_error_set(error, -ENOMEM, "out of memory")
				: node_control_handle(push->session, request, ret_answer, error);

	catalog_value_free(request);
	return r;
}

/* Like ask(), but discard the response. */
static int tell(const struct node_push *push, struct catalog_value *request,
		struct node_error *error)
{
	struct catalog_value *answer = NULL;
	int r = ask(push, request, &answer, error);

	catalog_value_free(answer);
	return r;
}

/* Build a request with one text field, which is omitted if text is NULL. */
static struct catalog_value *request_with(const char *op, const char *key, const char *text)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "op", op);
	if (text != NULL)
		catalog_map_text(&fields, key, text);
	return fields;
}

static int begin(const struct node_push *push, struct node_error *error)
{
	struct catalog_value *request =
		request_with("publish-begin", "absent_terms", push->absent_terms);

	if (push->source != NULL)
		catalog_map_value(&request, "source",
				  catalog_map_of("name", catalog_value_new_string(push->source)));
	else if (push->prefix[0] != '\0')
		catalog_map_text(&request, "prefix", push->prefix);
	return tell(push, request, error);
}

/* Send a publish-put request.  Takes ownership of items. */
static int put(const struct node_push *push, struct catalog_value *items,
	       struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_value *request = NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "publish-put");
	catalog_map_value(&fields, "items", items);
	(void)catalog_map_close(&fields, &request); /* request stays NULL on failure */
	return ask(push, request, ret_answer, error);
}

/* Append an item with the client's confirmation, taking ownership.  NULL means out of memory. */
static int add_item(const struct node_push *push, struct catalog_value *items,
		    struct catalog_value *item)
{
	if (catalog_value_get(item, "listing") != NULL &&
	    catalog_one_of_texts(catalog_value_get_text(item, "id"), push->released,
				 push->released_count)) {
		catalog_map_bool(&item, "release", true);
		catalog_map_texts(&item, "take", "", 1, 1); /* all paths */
	}
	return catalog_map_append(&item, items);
}

void node_push_add_findings(const struct catalog_value *from, struct catalog_value **fields)
{
	static const char *const keys[][2] = {
		{"held", "held_ids"}, {"conflicts", "conflict_ids"}, {"loosened", "loosened_ids"}};
	const struct catalog_value *questions = catalog_value_get(from, "questions");

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *list = catalog_value_get(from, keys[i][1]);

		catalog_map_count(fields, keys[i][0], catalog_value_get_count(from, keys[i][0]));
		catalog_map_value(fields, keys[i][1],
				  list != NULL ? catalog_value_clone(list)
					       : catalog_value_new_list());
	}
	catalog_map_value(fields, "questions",
			  questions != NULL ? catalog_value_clone(questions)
					    : catalog_value_new_list());
}

int node_push_look(const struct node_push *push, const char *id, struct catalog_value **ret_show,
		   struct node_error *ret_error)
{
	struct catalog_value *request = request_with("show", "id", id);

	catalog_map_text(&request, "member", push->member);
	catalog_map_bool(&request, "own", push->is_owner);
	return ask(push, request, ret_show, ret_error);
}

/* --- one listing ---------------------------------------------------------------------------- */

/* Build the response for a request with a single item. */
static int make_answer(const struct catalog_value *put_answer, const char *id,
		       const struct catalog_value *end, struct catalog_value **ret_answer)
{
	const struct catalog_value *rejected = catalog_value_get(put_answer, "rejected");
	const struct catalog_value *known_as = catalog_value_get(put_answer, "known_as");
	struct catalog_value *fields;

	fields = catalog_map_new();
	if (catalog_value_count(rejected) > 0) {
		catalog_map_value(&fields, "rejected",
				  catalog_value_clone(catalog_value_first(rejected)));
		return catalog_map_close(&fields, ret_answer);
	}
	if (catalog_value_count(known_as) > 0)
		id = catalog_value_get_text(catalog_value_first(known_as), "as");
	catalog_map_text(&fields, "id", id);
	node_push_add_findings(end, &fields);
	catalog_map_text(&fields, "outcome",
			 catalog_value_get_count(put_answer, "new") > 0       ? "new"
			 : catalog_value_get_count(put_answer, "changed") > 0 ? "changed"
									      : "unchanged");
	return catalog_map_close(&fields, ret_answer);
}

int node_push_put(const struct node_push *push, const char *id, const struct catalog_value *listing,
		  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *items = catalog_value_new_list(), *answer = NULL, *end = NULL, *item;
	int r = begin(push, ret_error);

	if (r != 0) {
		catalog_value_free(items);
		return r;
	}
	item = items != NULL ? catalog_map_of("listing", catalog_value_clone(listing)) : NULL;
	catalog_map_text(&item, "id", id);
	catalog_map_bool(&item, "stated", true);
	if (item == NULL || add_item(push, items, item) != 0) {
		catalog_value_free(items);
		items = NULL; /* put() then fails; the run ends with the session */
	}
	r = put(push, items, &answer, ret_error);
	if (r == 0)
		r = ask(push, request_with("publish-end", NULL, NULL), &end, ret_error);
	if (r == 0 && make_answer(answer, id, end, ret_answer) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	catalog_value_free(end);
	catalog_value_free(answer);
	return r;
}

int node_push_withdraw(const struct node_push *push, const char *id, const char *reason,
		       struct node_error *ret_error)
{
	struct catalog_value *request = request_with("withdraw", "reason", reason);

	if (request != NULL &&
	    catalog_value_set(request, "id", catalog_value_new_string(id)) != 0) {
		catalog_value_free(request);
		request = NULL;
	}
	return tell(push, request, ret_error);
}

/* --- lines ---------------------------------------------------------------------------------- */

struct lines {
	const struct node_push *push;
	struct catalog_span body;
	struct catalog_reader_options options;
	char today[CATALOG_DATE_BYTES_MAX + 1];
	struct node_columns columns;
	struct catalog_value *source_list;  /* the source-list response */
	const struct catalog_value *source; /* points into it; NULL without a source */
	struct catalog_value *items;        /* the pending batch, or NULL */
	struct catalog_value *rejections;   /* only the first ones */
	uint64_t created, changed, unchanged, rejected, read;
	struct node_input_counts input_counts;
	struct node_error *error;
	bool has_ended; /* the node ended the run */
};

static int out_of_memory(const struct lines *lines)
{
	return node_error_set(lines->error, -ENOMEM, "out of memory");
}

static int reject(struct lines *lines, const char *place, const char *id, const char *path,
		  const char *found, const char *expected)
{
	struct catalog_value *fields;

	lines->rejected++;
	if (catalog_value_count(lines->rejections) >= NODE_PUSH_REJECTIONS_MAX)
		return 0;
	fields = catalog_map_new();
	catalog_map_text(&fields, "record", place);
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "path", path);
	catalog_map_text(&fields, "found", found);
	catalog_map_text(&fields, "expected", expected);
	return catalog_map_append(&fields, lines->rejections) == 0 ? 0 : out_of_memory(lines);
}

/* Send the pending batch. */
static int put_items(struct lines *lines)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *rejected;
	int r;

	if (lines->items == NULL)
		return 0;
	r = put(lines->push, lines->items, &answer, lines->error);
	lines->items = NULL; /* consumed by put() */
	lines->has_ended = r != 0;
	if (r != 0)
		return r;
	node_input_counts_response(&lines->input_counts, answer);
	lines->created += catalog_value_get_count(answer, "new");
	lines->changed += catalog_value_get_count(answer, "changed");
	lines->unchanged += catalog_value_get_count(answer, "unchanged");
	rejected = catalog_value_get(answer, "rejected");
	for (size_t i = 0; r == 0 && i < catalog_value_count(rejected); i++) {
		const struct catalog_value *one = catalog_value_at(rejected, i, NULL);

		r = reject(lines, NULL, catalog_value_get_text(one, "id"),
			   catalog_value_get_text(one, "path"),
			   catalog_value_get_text(one, "found"),
			   catalog_value_get_text(one, "expected"));
	}
	catalog_value_free(answer);
	return r;
}

/* A node_published_ask. */
static int ask_node(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
		    struct node_error *ret_error)
{
	const struct lines *lines = arg;

	return ask(lines->push, request, ret_answer, ret_error);
}

static int is_published(void *arg, const struct catalog_reader_record *record)
{
	struct lines *lines = arg;

	return node_published_has(ask_node, lines, lines->push->prefix, record->id, record->encoded,
				  lines->error);
}

static int gather(struct lines *lines, const char *id, const struct catalog_reader_record *record)
{
	struct catalog_value *item = NULL;
	int r;

	if (lines->items == NULL)
		lines->items = catalog_value_new_list();
	r = lines->items == NULL ? -ENOMEM : node_published_item(id, record, &item);
	if (r != 0 && r != -ENOMEM)
		return reject(lines, record->place, id, "", "invalid MessagePack", "a listing");
	if (r != 0 || add_item(lines->push, lines->items, item) != 0)
		return out_of_memory(lines);
	return catalog_value_count(lines->items) < ITEMS_AT_ONCE ? 0 : put_items(lines);
}

/* A node_reader_read_each. */
static int each(void *arg, const struct catalog_reader_record *record,
		const struct catalog_value *repairs)
{
	struct lines *lines = arg;
	const char *prefix = lines->push->prefix, *id = record->id;
	char expected[CATALOG_PREFIX_BYTES_MAX + 60], room[CATALOG_ID_BYTES_MAX + 1];
	int r;

	(void)repairs; /* the response does not list them */
	lines->read++;
	node_input_counts_record(&lines->input_counts, record);
	if (lines->source != NULL && id != NULL) {
		id = catalog_prefix_apply(catalog_value_get_text(lines->source, "prefix"), id,
					  room);
		if (record->hidden != CATALOG_READER_SHOWN && (r = gather(lines, id, record)) != 0)
			return r;
	}
	if (record->hidden != CATALOG_READER_SHOWN)
		return reject(lines, record->place, id, "",
			      catalog_reader_hidden_name(record->hidden),
			      "a public record; an existing listing stays public until you "
			      "withdraw it with DELETE");
	if (record->problem != NULL)
		return reject(lines, record->place, id, record->problem->path,
			      record->problem->found, record->problem->expected);
	assert(id != NULL); /* the reader rejects a record without one */
	if (strncmp(id, prefix, strlen(prefix)) != 0) {
		(void)snprintf(expected, sizeof expected,
			       "an id that begins with the token's prefix \"%s\"", prefix);
		if (!record->is_repeat)
			catalog_input_counts_move(&lines->input_counts.parts,
						  CATALOG_INPUT_REJECTED, record->files);
		return reject(lines, record->place, id, "/identifier", id, expected);
	}
	return gather(lines, id, record);
}

/* --- sources -------------------------------------------------------------------------------- */

static int read_body(void *arg, size_t file, const struct catalog_reader_options *options,
		     node_reader_read_each callback, void *callback_arg,
		     struct node_error *ret_error)
{
	const struct lines *lines = arg;

	(void)file; /* there is only one */
	return node_body_read(lines->body, options, lines->push->is_stopped, callback, callback_arg,
			      ret_error);
}

static int add_rows(void *match, const struct catalog_value *rows)
{
	return node_match_add_rows(match, rows);
}

static int load_rows(void *arg, struct node_match *match)
{
	struct lines *lines = arg;

	return node_published_rows(ask_node, lines, lines->source, add_rows, match, lines->error);
}

/* Read the body with the source's layout, and give its records the ids of the source's rows. */
static int read_as_source(struct lines *lines, struct node_error *error)
{
	const struct catalog_value *layout = catalog_value_get(lines->source, "layout");
	const struct node_match_options matching = {
		.salt = catalog_value_get_text(lines->source, "salt"),
		.prefix = catalog_value_get_text(lines->source, "prefix"),
		.layout = layout,
		.load = load_rows,
		.each = each,
		.arg = lines};
	struct catalog_reader_options options = lines->options;
	struct node_layout_options storage = {0};
	struct node_match *match = NULL;
	int r = node_layout_apply(layout, &storage, &options);

	options.is_closed =
		!catalog_value_get_bool(layout, "open"); /* columns cannot be confirmed here */
	if (r == 0)
		r = node_match_new(&matching, &match);
	if (r == 0)
		r = read_body(lines, 0, &options, node_match_record, match, error);
	if (r == 0)
		r = node_match_finish(match);
	node_match_free(match);
	node_layout_apply_close(&storage);
	return r;
}

static int select_source(struct lines *lines, const struct catalog_value *source)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");
	const struct node_push *push = lines->push;

	if (!node_source_is_named(source))
		return node_error_set(
			lines->error, -ENOENT,
			"there is no source named %s; create it in the editor or with "
			"'fedcat publish --source'",
			push->source);
	if (strncmp(catalog_value_get_text(source, "prefix"), push->prefix, strlen(push->prefix)) !=
	    0)
		return node_error_set(lines->error, -EACCES,
				      "the token only permits sources whose ids begin with \"%s\"",
				      push->prefix);
	if (node_source_is_kind(source, "config"))
		return node_error_set(
			lines->error, -EPERM,
			"source %s is a [harvest] section; run it with 'fedcat harvest'",
			push->source);
	/* This run would hold every row, and the values of held rows are not accepted later. */
	if (catalog_value_count(catalog_value_get(layout, "holds")) > 0 &&
	    !catalog_value_get_bool(catalog_value_get(layout, "accepted"), "complete"))
		return node_error_set(
			lines->error, -EPERM,
			"source %s has a layout from version 0.4.0, so nothing was published; "
			"publish it once in the editor or with 'fedcat publish FILE --source %s'",
			push->source, push->source);
	lines->source = source;
	return 0;
}

/* Map a reader error to the error of the request. */
static int translate_error(int r, struct node_error *error)
{
	if (r == -EINTR)
		return node_error_set(error, -ESHUTDOWN,
				      "this node is shutting down; send the request again");
	return r == -ECHILD ? -EBADMSG : r; /* the reader failed on this body */
}

/* Apply the saved column mappings, and refuse the file of a source. */
static int prepare_plain(struct lines *lines, const struct catalog_value *sources)
{
	static const char *const names[] = {"the file"};
	const char *dir = node_control_session_dir(lines->push->session);
	const struct node_survey survey = {
		.ask = ask_node, .read = read_body, .arg = lines, .error = lines->error};
	const struct node_recognise_run run = {
		.names = names,
		.count = 1,
		.options = &lines->options,
		.checks_prefix = lines->push->prefix[0] == '\0',
		.is_http = true,
		.removed = catalog_value_get(lines->source_list, "removed"),
		.sources = sources};
	int r = dir != NULL ? node_columns_open(dir, 0, &lines->columns, lines->error) : 0;

	lines->options.maps = lines->columns.maps;
	lines->options.map_count = lines->columns.count;
	if (r == 0)
		r = node_recognise_check(survey, &run);
	return translate_error(r, lines->error);
}

/* Decide how the body is read. */
static int prepare(struct lines *lines)
{
	struct catalog_value *request = request_with("source-list", "name", lines->push->source);
	const struct catalog_value *sources;
	int r;

	catalog_date_from_seconds((int64_t)time(NULL), lines->today);
	lines->options = (struct catalog_reader_options){
		.today = lines->today, .is_published = is_published, .is_published_arg = lines};
	for (unsigned i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		lines->options.leave_out |= 1u << i;
	catalog_map_bool(&request, "counts", false);
	r = ask(lines->push, request, &lines->source_list, lines->error);
	if (r != 0)
		return r;
	sources = catalog_value_get(lines->source_list, "sources");
	return lines->push->source != NULL ? select_source(lines, catalog_value_first(sources))
					   : prepare_plain(lines, sources);
}

/* --- publishing run ------------------------------------------------------------------------- */

/* Build the report.  Takes ownership of lines->rejections. */
static int make_report(struct lines *lines, struct catalog_value *end,
		       struct catalog_value **ret_answer)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "new", lines->created);
	catalog_map_count(&fields, "changed", lines->changed);
	catalog_map_count(&fields, "unchanged", lines->unchanged);
	catalog_map_count(&fields, "rejected", lines->rejected);
	catalog_map_value(&fields, "rejections", lines->rejections);
	lines->rejections = NULL; /* now owned by fields */
	catalog_map_value(&fields, "input", node_input_counts_value(&lines->input_counts));
	node_push_add_findings(end, &fields);
	catalog_map_value(&fields, "checkpoint", catalog_value_take(end, "checkpoint"));
	catalog_map_text(&fields, "warning", catalog_value_text(catalog_value_get(end, "warning")));
	return catalog_map_close(&fields, ret_answer) == 0 ? 0 : out_of_memory(lines);
}

/* Read all records into the run.  Returns 0, -EBADMSG, or as node_control_handle(). */
static int read_lines(struct lines *lines)
{
	struct node_error why = {0};
	int r, put_error;

	lines->error->text[0] = '\0';
	lines->options.counted = node_input_counts_counted;
	lines->options.counted_arg = &lines->input_counts;
	r = lines->source != NULL ? read_as_source(lines, &why)
				  : read_body(lines, 0, &lines->options, each, lines, &why);
	if (r == 0)
		return put_items(lines);
	if (lines->error->text[0] != '\0')
		return r; /* a node error, or out of memory */
	r = translate_error(r, &why);
	put_error = put_items(lines);
	if (put_error != 0)
		return put_error;
	return node_error_set(lines->error, r,
			      "%.400s; the records before the error were published",
			      why.text[0] != '\0' ? why.text : node_error_words(r));
}

int node_push_lines(const struct node_push *push, struct catalog_span text,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct lines lines = {.push = push, .body = text, .error = ret_error};
	struct catalog_value *end = NULL;
	struct node_error why;
	int r = prepare(&lines), ended;

	if (r == 0)
		r = begin(push, ret_error);
	if (r != 0)
		goto out;
	lines.rejections = catalog_value_new_list();
	r = lines.rejections != NULL ? read_lines(&lines) : out_of_memory(&lines);
	/* Keep the records already read, even after an error. */
	ended = lines.has_ended ? 0
				: ask(push, request_with("publish-end", NULL, NULL), &end, &why);
	if (r == 0 && ended != 0)
		r = node_error_set(ret_error, ended, "%s", why.text);
	if (r == 0 && lines.read == 0)
		r = node_error_set(ret_error, -EBADMSG,
				   "the request body contains no listings; send one {\"id\": ..., "
				   "\"listing\": {...}} per line, as written by 'fedcat export "
				   "--format native'");
	if (r == 0)
		r = make_report(&lines, end, ret_answer);
out:
	node_columns_close(&lines.columns);
	catalog_value_free(lines.source_list);
	catalog_value_free(end);
	catalog_value_free(lines.items);
	catalog_value_free(lines.rejections);
	node_input_counts_close(&lines.input_counts);
	return r;
}
