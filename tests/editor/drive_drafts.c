/* tests/editor/drive_drafts.c - lets test_drafts.py call tools/editor/draft/: one JSON request in
 * each line of standard input, one response in each line of standard output.
 *
 *	drive_drafts NODE-DIR READER
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/layout/layout.h"
#include "tools/editor/account/store.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/draft/publisher.h"

static struct editor_drafts *drafts;
static struct editor_publisher *publisher;
static struct catalog_value *events, *response;
static struct node_error error;
static char editor_dir[4096];
static char failing_event[20];
static const char *reader_program;

#define TEXT(map, key) catalog_value_text(catalog_value_get(map, key))

static void add_listing(struct catalog_value **map, const char *key, struct catalog_span bytes)
{
	struct catalog_value *listing;

	if (bytes.len > 0 && catalog_value_decode(bytes, &listing) == 0)
		catalog_map_value(map, key, listing);
}

static struct catalog_value *show_plan(const struct editor_plan *plan)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	struct catalog_value *map = catalog_map_new(), *items = catalog_value_new_list();
	struct editor_item item;

	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;) {
		struct catalog_value *one = catalog_map_new();

		catalog_map_text(&one, "id", item.id);
		catalog_map_text(&one, "outcome", editor_outcome_name(item.outcome));
		catalog_map_text(&one, "title", item.title);
		catalog_map_text(&one, "kind", item.kind);
		catalog_map_text(&one, "found", item.found);
		catalog_map_text(&one, "expected", item.expected);
		catalog_map_value(&one, "entry", catalog_value_new_int(item.entry));
		catalog_map_text(&one, "hold", item.hold);
		add_listing(&one, "conflicts", item.conflicts);
		add_listing(&one, "old", item.old);
		assert(catalog_map_append(&one, items) == 0);
	}
	catalog_map_value(&map, "items", items);
	if (summary->old_source != NULL)
		catalog_map_value(&map, "stored", catalog_value_clone(summary->old_source));
	catalog_map_text(&map, "doubt", summary->doubt);
	catalog_map_count(&map, "checkpoint", summary->checkpoint_size);
	if (summary->notes != NULL)
		catalog_map_value(&map, "notes", catalog_value_clone(summary->notes));
	return map;
}

static int on_event(void *arg, const struct editor_publish_event *event)
{
	struct catalog_value *one = catalog_map_new();

	(void)arg;
	catalog_map_text(&one, "what", event->what);
	catalog_map_text(&one, "approver", event->draft->approver);
	catalog_map_text(&one, "digest", event->draft->digest);
	if (event->result != NULL)
		catalog_map_count(&one, "signed",
				  editor_plan_changes(editor_plan_summary(event->result), false));
	assert(catalog_map_append(&one, events) == 0);
	return strcmp(event->what, failing_event) == 0 ? -ENOSPC : 0;
}

static int read_file(struct editor_builder *builder, const char *path,
		     const struct catalog_value *layout)
{
	struct node_layout_options storage = {0};
	struct catalog_reader_options options = {.name = path,
						 .leave_out =
							 (1U << CATALOG_READER_HIDDEN_COUNT) - 2,
						 .noted = editor_builder_note,
						 .noted_arg = builder};
	struct node_reader_read_extent extent;
	struct node_reader *reader = NULL;
	int file = open(path, O_RDONLY | O_CLOEXEC);
	int r = node_reader_new(&(struct node_reader_options){.program = reader_program}, &reader);

	if (r == 0 && layout != NULL)
		r = node_layout_apply(layout, &storage, &options);
	if (r == 0)
		r = node_reader_read_begin(reader, &error);
	if (r == 0)
		r = node_reader_read_file(reader, file, NODE_READER_READ_FILE, &options,
					  editor_builder_record, builder, &error);
	if (r == 0)
		r = node_reader_read_extent(reader, &extent, &error);
	if (r == 0)
		editor_builder_extent(builder, &extent);
	node_reader_free(reader);
	node_layout_apply_close(&storage);
	assert(close(file) == 0);
	return r;
}

/* The commit reports any error. */
static void add_item(struct editor_builder *builder, const struct catalog_value *item)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	const char *id = TEXT(item, "id"), *action = catalog_value_get_text(item, "action");
	int64_t seen = catalog_value_get_int(item, "seen", EDITOR_ENTRY_ANY);
	struct catalog_buffer bytes = {0};

	if (listing != NULL && catalog_value_encode(listing, &bytes) == 0)
		(void)editor_builder_put_reset(builder, id, catalog_buffer_span(&bytes), seen,
					       catalog_value_get(item, "reset"), false);
	else if (strcmp(action, "keep") == 0)
		(void)editor_builder_keep(builder, id, NULL);
	else if (strcmp(action, "reject") == 0)
		(void)editor_builder_reject(builder, id, "", NULL, "record",
					    &(struct catalog_problem){0});
	else
		(void)editor_builder_withdraw(builder, id, strcmp(action, "erase") == 0,
					      TEXT(item, "reason"), seen, NULL);
	catalog_buffer_close(&bytes);
}

static int build(const char *id, const struct catalog_value *request)
{
	const struct catalog_value *items = catalog_value_get(request, "items");
	const struct editor_builder_options options = {
		.user = TEXT(request, "user"),
		.source = catalog_value_get(request, "source"),
		.is_inventory = catalog_value_get_bool(request, "inventory"),
		.removes_source = catalog_value_get_bool(request, "removes")};
	struct editor_builder *builder = NULL;
	int r = editor_builder_new(drafts, id, &options, &builder, &error);

	if (r == 0 && TEXT(request, "file") != NULL)
		r = read_file(builder, TEXT(request, "file"), catalog_value_get(request, "layout"));
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++)
		add_item(builder, catalog_value_at(items, i, NULL));
	if (r == 0 && TEXT(request, "meddler") != NULL)
		r = editor_drafts_update(drafts, id, TEXT(request, "meddler"), "x", NULL, &error);
	if (r == 0)
		r = editor_builder_commit(builder, &error);
	editor_builder_free(builder);
	return r;
}

static int set_role(struct editor_account *account, void *role)
{
	editor_store_set_role(account, role);
	return 0;
}

static int give_role(const char *user, const char *role)
{
	return editor_store_change(editor_dir, user, true, set_role, (void *)(uintptr_t)role);
}

static int approve(const char *id, const struct catalog_value *request)
{
	const struct editor_approval approval = {
		.user = TEXT(request, "user"),
		.is_approver = !catalog_value_get_bool(request, "is_editor"),
		.needs_two_people = catalog_value_get_bool(request, "two_people"),
		.digest = TEXT(request, "digest"),
		.withdraws_missing = catalog_value_get_bool(request, "missing"),
		.erases_older = catalog_value_get_bool(request, "erase_older"),
		.typed_number = catalog_value_get_count(request, "number")};

	(void)snprintf(failing_event, sizeof failing_event, "%s",
		       catalog_value_get_text(request, "failing_event"));
	if (give_role(approval.user, "approver") != 0)
		return -EIO;
	return editor_publisher_start(publisher, drafts, id, &approval, &error);
}

static int show(const char *id, bool is_result)
{
	struct editor_plan *plan = NULL;
	int r = is_result ? editor_drafts_result(drafts, id, &plan, &error)
			  : editor_drafts_plan(drafts, id, &plan, &error);

	if (r == 0)
		catalog_map_value(&response, "value", show_plan(plan));
	editor_plan_close(plan);
	return r;
}

static int get(const char *id)
{
	struct editor_draft draft;
	int r = editor_drafts_get(drafts, id, &draft, &error);

	if (r == 0)
		catalog_map_value(&response, "value", catalog_value_clone(draft.meta));
	editor_draft_close(&draft);
	return r;
}

static int version(const struct catalog_value *request)
{
	struct editor_listings *listings = NULL;
	struct catalog_value *listing;
	int r = editor_listings_open(drafts, &listings, &error);

	if (r == 0)
		r = editor_listings_version(
			listings, TEXT(request, "id"),
			catalog_value_get_int(request, "entry", EDITOR_ENTRY_ANY), &listing, NULL,
			&error);
	if (r == 0)
		catalog_map_value(&response, "value", listing);
	editor_listings_close(listings);
	return r;
}

static int handle(const struct catalog_value *request)
{
	const char *op = TEXT(request, "op"), *id = TEXT(request, "draft"),
		   *user = TEXT(request, "user");
	char created[EDITOR_DRAFT_ID_BYTES] = "";
	struct editor_progress progress;
	int r;

	if (strcmp(op, "create") == 0) {
		r = editor_drafts_create(drafts, EDITOR_DRAFT_UPLOAD, "Test", user, NULL, created,
					 &error);
		catalog_map_text(&response, "value", created);
		return r;
	}
	if (strcmp(op, "wait") == 0)
		return editor_publisher_progress(publisher, id, 170000, &progress) ? -ETIMEDOUT : 0;
	if (strcmp(op, "events") == 0) {
		catalog_map_value(&response, "value", events);
		events = catalog_value_new_list();
		return 0;
	}
	if (strcmp(op, "build") == 0)
		return build(id, request);
	if (strcmp(op, "recompare") == 0)
		return editor_builder_choose(drafts, id, NULL, NULL, NULL, &error);
	if (strcmp(op, "choose") == 0)
		return editor_builder_choose(drafts, id, user, TEXT(request, "digest"),
					     catalog_value_get(request, "choices"), &error);
	if (strcmp(op, "submit") == 0)
		return editor_drafts_submit(drafts, id, user, TEXT(request, "digest"), &error);
	if (strcmp(op, "discard") == 0)
		return editor_drafts_discard(drafts, id, &error);
	if (strcmp(op, "approve") == 0)
		return approve(id, request);
	if (strcmp(op, "role") == 0) /* without a role, the account is removed */
		return TEXT(request, "role") != NULL
			       ? give_role(TEXT(request, "user"), TEXT(request, "role"))
			       : editor_store_remove(editor_dir, TEXT(request, "user"));
	if (strcmp(op, "get") == 0)
		return get(id);
	if (strcmp(op, "version") == 0)
		return version(request);
	return show(id, strcmp(op, "result") == 0);
}

int main(int argc, char **argv)
{
	char *line = NULL;
	size_t room = 0;
	ssize_t len;

	events = catalog_value_new_list();
	if (argc != 3 || editor_drafts_open(argv[1], "", &drafts, &error) != 0 ||
	    editor_publisher_new(drafts, on_event, NULL, &publisher) != 0)
		return 1;
	reader_program = argv[2];
	(void)snprintf(editor_dir, sizeof editor_dir, "%s/editor", argv[1]);
	while ((len = getline(&line, &room, stdin)) > 0) {
		struct catalog_buffer text = {0};
		struct catalog_value *request = NULL;
		int r = catalog_json_read((struct catalog_span){(uint8_t *)line, (size_t)len},
					  &request, NULL);

		response = catalog_map_new();
		error.text[0] = '\0';
		if (r == 0)
			r = handle(request);
		catalog_map_count(&response, "errno", (uint64_t)-r);
		catalog_map_text(&response, "error", error.text);
		r = catalog_json_write(response, CATALOG_JSON_COMPACT, &text);
		if (r != 0 || printf("%.*s\n", (int)text.len, text.bytes) < 0 ||
		    fflush(stdout) != 0)
			abort();
		catalog_buffer_close(&text);
		catalog_value_free(request);
		catalog_value_free(response);
	}
	free(line);
	editor_publisher_free(publisher);
	editor_drafts_close(drafts);
	catalog_value_free(events);
	return 0;
}
