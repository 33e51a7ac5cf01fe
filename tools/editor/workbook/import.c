#include "tools/editor/workbook/import.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/workbook/marker.h"
#include "node/http/page/words.h"
#include "node/source/mentions.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/workbook/row.h"
#include "tools/editor/workbook/snapshot.h"
#include "tools/editor/workbook/table.h"

#define TEMPORARY_BYTES_MAX ((uint64_t)1024 * 1024 * 1024) /* of each file of the reader */
#define READING_MS_MAX      120000
#define OPAQUE_DIGITS       16

struct import {
	struct editor_request *request;
	struct editor_workbook_table table;
	struct editor_listings *listings;
	struct editor_workbook_snapshot *snapshot;
	struct editor_builder *builder;
	struct catalog_value *nothing; /* an empty map, the base of new listings */
	struct catalog_value *named;   /* keys: listed ids of rows without a version */
	struct node_mentions removed;  /* see load_removed() */
	struct catalog_buffer encoded;
	char temporary_dir[PATH_MAX], federation[CATALOG_HASH_HEX_BYTES];
};

/* The row at hand.  The listings are owned, and NULL if there are none. */
struct item {
	struct editor_workbook_table_row source;
	struct editor_workbook_row row;
	char place[32];
	struct catalog_value *base, *current, *result;
	int64_t version, entry; /* of base and current */
	struct catalog_problem problem;
	bool breaks_schema; /* problem is that of catalog_listing_check(), and not advice */
};

/* --- templates -------------------------------------------------------------------------------- */

/* Converts a filled template into an ordinary table. */

/* Whether a workbook has rows, and no version of any listing. */
static bool is_template(const struct editor_workbook_table *table)
{
	return table->newest < 0 && table->count > 0 &&
	       editor_workbook_columns_find(&table->columns, EDITOR_WORKBOOK_VERSION) ==
		       table->columns.count;
}

static int put_heading(const struct editor_workbook_column *column, struct catalog_buffer *csv)
{
	bool has_tag = column->language[0] != '\0' && strcmp(column->language, "und") != 0;
	const char *name = column->field->shape == EDITOR_WORKBOOK_FILES ||
					   column->field->shape == EDITOR_WORKBOOK_COUNTRIES
				   ? column->field->name
				   : column->field->key;

	return catalog_buffer_print(csv, "%s%s%s", name, has_tag ? "@" : "",
				    has_tag ? column->language : "");
}

/* Write a cell, with values in place of the labels of a drop-down list. */
static int put_cell(const struct catalog_value *choices, const char *text,
		    struct catalog_buffer *csv)
{
	int r = 0;

	for (bool starts_item = true; r == 0 && *text != '\0';) {
		const char *value = NULL;
		size_t len = starts_item ? strcspn(text, ";\n") : 0;

		while (len > 0 && text[len - 1] == ' ')
			len--;
		for (size_t i = 0; len > 0 && i < catalog_value_count(choices); i++) {
			const struct catalog_value *choice = catalog_value_at(choices, i, NULL);
			const char *label = catalog_value_text(catalog_value_at(choice, 1, NULL));

			if (strlen(label) == len && strncasecmp(label, text, len) == 0)
				value = catalog_value_text(catalog_value_at(choice, 0, NULL));
		}
		starts_item = *text == ';' || *text == '\n' || (starts_item && *text == ' ');
		if (value != NULL && strchr(value, '"') == NULL) {
			r = catalog_buffer_append(csv, value, strlen(value));
			text += len;
		} else {
			r = catalog_buffer_append(csv, *text == '"' ? "\"\"" : text,
						  1 + (*text == '"'));
			text++;
		}
	}
	return r;
}

/* Write the headings if cells is NULL.  The user's own columns are left out. */
static int put_row(const struct editor_workbook_table *table, const struct catalog_value *cells,
		   struct catalog_buffer *csv)
{
	const char *start = "\"";
	int r = 0;

	for (size_t i = 0; r == 0 && i < table->columns.count; i++) {
		const struct editor_workbook_column *column = &table->columns.list[i];

		if (column->field == NULL || column->field->shape == EDITOR_WORKBOOK_NOTE)
			continue;
		r = catalog_buffer_append(csv, start, strlen(start));
		start = "\",\"";
		if (r == 0 && cells == NULL)
			r = put_heading(column, csv);
		else if (r == 0 && i < catalog_value_count(cells))
			r = put_cell(
				column->property != NULL
					? catalog_value_get(table->choices, column->property->name)
					: NULL,
				catalog_value_text(catalog_value_at(cells, i, NULL)), csv);
	}
	return r == 0 ? catalog_buffer_print(csv, "\"\n") : r;
}

/* Write CSV whose headings and choices do not depend on the language of the editor.  Returns 0 or,
 * with an empty buffer, -EBADMSG with table->refusal, -EIO, -ENOMEM. */
static int template_convert(struct editor_workbook_table *table, struct catalog_buffer *ret_csv)
{
	int r = put_row(table, NULL, ret_csv);

	for (uint64_t i = 0; r == 0 && i < table->count; i++) {
		struct editor_workbook_table_row row = {0};

		r = editor_workbook_table_get(table, i, &row);
		if (r == 0 && catalog_value_count(row.cells) == 0) {
			table->refusal = NODE_WORDS("This row cannot be read. It may be too long.");
			r = node_error_set(table->error, -EBADMSG, "row %" PRIu64, row.number);
		}
		if (r == 0)
			r = put_row(table, row.cells, ret_csv);
		catalog_value_free(row.cells);
	}
	if (r != 0)
		catalog_buffer_close(ret_csv);
	return r;
}

/* --- the import ------------------------------------------------------------------------------- */

static const char *id_or_null(const struct item *item)
{
	return item->source.id[0] != '\0' ? item->source.id : NULL;
}

static int reject(struct import *import, struct item *item)
{
	const struct editor_workbook_columns *columns = &import->table.columns;
	const char *title = "";

	for (size_t i = 0; title[0] == '\0' && i < columns->count; i++)
		if (columns->list[i].field != NULL &&
		    strcmp(columns->list[i].field->key, "title") == 0)
			title = editor_workbook_row_cell(&item->row, i);
	return editor_builder_reject(import->builder, id_or_null(item), title, item->place,
				     item->breaks_schema ? "record" : "advice", &item->problem);
}

/* Reject the row for its id or version, which are not properties of the listing. */
static int reject_for(struct import *import, struct item *item, const char *found,
		      const char *advice)
{
	editor_workbook_row_problem(NULL, found, advice, &item->problem);
	return reject(import, item);
}

static int put(struct import *import, struct item *item, int64_t seen)
{
	int r;

	import->encoded.len = 0;
	r = catalog_value_encode(item->result, &import->encoded);
	return r != 0 ? r
		      : editor_builder_put(import->builder, item->source.id,
					   catalog_buffer_span(&import->encoded), seen,
					   item->place);
}

/* Also returns 0 if the id is not listed. */
static int find_current(struct import *import, struct item *item)
{
	int r = editor_workbook_snapshot_get(import->snapshot, item->source.id, &item->current,
					     &item->entry);

	return r == -ENOENT ? 0 : r;
}

static int apply(struct item *item, const struct catalog_value *base,
		 const struct catalog_value *current)
{
	int r;

	catalog_map_drop(&item->result);
	r = editor_workbook_row_apply(&item->row, base, current, &item->result, &item->problem);
	item->breaks_schema =
		item->result != NULL && catalog_listing_check(item->result, &item->problem) != 0;
	return item->breaks_schema ? EDITOR_WORKBOOK_INVALID : r;
}

/* An id cannot be erased, so it is a hash of the title and of a salt that only the workbook has.  A
 * second upload of the row then does not list it twice.  id is the title as an id, and stays if
 * 0.10.0 has published the row under it.  Returns 0, 1 if there is no salt, or an error. */
static int hide_title(struct import *import, char id[CATALOG_ID_BYTES_MAX + 1])
{
	const struct catalog_span parts[] = {catalog_span_of(import->table.salt),
					     catalog_span_of(id)};
	struct catalog_value *listing = NULL;
	struct catalog_hash hash;
	int r = editor_workbook_snapshot_get(import->snapshot, id, &listing, &(int64_t){0});

	catalog_value_free(listing);
	if (r != -ENOENT)
		return r;
	if (import->table.salt[0] == '\0')
		return 1;
	catalog_hash_of_parts(parts, COUNT(parts), &hash);
	catalog_hash_to_hex(&hash, id);
	id[OPAQUE_DIGITS] = '\0';
	return 0;
}

static int add_new(struct import *import, struct item *item)
{
	char *id = item->source.id;
	int r = apply(item, import->nothing, import->nothing), uses = 0;

	if (r < 0 || r == EDITOR_WORKBOOK_INVALID)
		return r < 0 ? r : reject(import, item);
	if (id[0] == '\0') {
		const char *title =
			catalog_listing_text(catalog_value_get(item->result, "title"), NULL, NULL);

		uses = catalog_id_make(title, id) == 0
			       ? editor_workbook_table_uses(&import->table, id)
			       : 1;
		if (uses == 0 && (uses = hide_title(import, id)) == 0)
			uses = editor_workbook_table_uses(&import->table, id);
		if (uses > 0) {
			id[0] = '\0';
			return reject_for(import, item, title,
					  NODE_WORDS("The title does not give a unique ID. Enter "
						     "an ID for this dataset."));
		}
	}
	r = uses < 0 ? uses : find_current(import, item);
	if (r != 0 || item->current == NULL)
		return r != 0 ? r : put(import, item, EDITOR_ENTRY_NONE);
	r = catalog_value_set(import->named, id, catalog_value_new_null());
	if (r == 0)
		r = apply(item, import->nothing, item->current);
	if (r == EDITOR_WORKBOOK_UNCHANGED)
		return editor_builder_keep(import->builder, id, item->place);
	return r < 0 ? r
		     : reject_for(
			       import, item, id,
			       NODE_WORDS(
				       "This ID is already in use. To edit that dataset, download "
				       "the workbook. For a different dataset, enter another ID."));
}

/* Ask the node once for the fingerprints of the removed personal data. */
static int load_removed(struct import *import)
{
	struct catalog_value *answer = NULL;
	int r;

	if (import->removed.found != NULL)
		return import->removed.error;
	r = editor_listings_call(import->listings,
				 catalog_map_of("op", catalog_value_new_string("phrases")), &answer,
				 &import->request->error);
	node_mentions_init(&import->removed, catalog_value_get_text(answer, "phrase"));
	catalog_value_free(answer);
	return r != 0 ? r : import->removed.error;
}

/* Whether only an erasure of older versions lies between the row's version and the current one. */
static bool precedes_erasure(struct import *import, const struct item *item)
{
	struct catalog_value *items = catalog_value_new_list(), *request, *answer = NULL;
	bool precedes;

	catalog_map_push(&(int){0}, items,
			 catalog_map_of("id", catalog_value_new_string(item->source.id)));
	request = catalog_map_of("items", items);
	catalog_map_text(&request, "op", "compare");
	precedes = editor_listings_call(import->listings, request, &answer,
					&(struct node_error){0}) == 0 &&
		   catalog_value_get_int(catalog_value_first(catalog_value_get(answer, "results")),
					 "before_erasure", -1) == item->version;
	catalog_value_free(answer);
	return precedes;
}

/* The row is older than a removal of personal data.  A property that differs from the listing only
 * by the removed text was not edited, and keeps its current value. */
static int put_after_removal(struct import *import, struct item *item)
{
	struct catalog_value *given = catalog_value_clone(item->result);
	bool was_removed = false;
	int r = given != NULL ? load_removed(import) : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(given); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(given, i, &key);
		const struct catalog_value *now = catalog_value_get(item->current, key);
		struct catalog_value *rest = node_mentions_remove(&import->removed, value);

		if (!catalog_values_match(value, now) && catalog_values_match(rest, now)) {
			was_removed = true;
			catalog_value_free(catalog_value_take(item->result, key));
			if (now != NULL)
				catalog_map_put(&r, item->result, key, catalog_value_clone(now));
		}
		catalog_value_free(rest);
	}
	catalog_value_free(given);
	if (r != 0 || (r = import->removed.error) != 0)
		return r;
	if (was_removed && catalog_values_match(item->result, item->current))
		return editor_builder_keep(import->builder, item->source.id, item->place);
	return put(import, item,
		   was_removed && precedes_erasure(import, item) ? item->entry : item->version);
}

/* If the row's version has been erased or pruned, the user's changes cannot be told from those of
 * others, so any difference is a conflict. */
static int add_existing(struct import *import, struct item *item)
{
	const struct catalog_value *base, *current;
	bool is_current;
	int r = find_current(import, item);

	is_current = item->current != NULL && item->entry == item->version;
	if (r == 0 && !is_current)
		r = editor_listings_version(import->listings, item->source.id, item->version,
					    &item->base, NULL, &import->request->error);
	if (r != 0 && r != -ENOENT)
		return r;
	import->request->error.text[0] = '\0';
	base = item->base != NULL ? item->base : item->current;
	current = item->current != NULL ? item->current : item->base;
	if (base == NULL)
		return reject_for(import, item, item->source.id,
				  NODE_WORDS("No dataset has this ID. To add it as a new dataset, "
					     "empty its version."));
	r = apply(item, base, current);
	switch (r) {
	case EDITOR_WORKBOOK_UNCHANGED:
		return editor_builder_keep(import->builder, item->source.id, item->place);
	case EDITOR_WORKBOOK_CHANGED:
		if (!is_current && item->base == NULL)
			return put_after_removal(import, item);
		return put(import, item,
			   item->base != NULL && item->current != NULL ? item->entry
								       : item->version);
	case EDITOR_WORKBOOK_CONFLICT: return put(import, item, item->version);
	case EDITOR_WORKBOOK_INVALID: return reject(import, item);
	default: return r;
	}
}

/* All rows of a duplicated id are rejected: the first may be a copy that was to become another
 * dataset. */
static int add_item(struct import *import, struct item *item)
{
	const char *id = item->source.id;
	const char *version = editor_workbook_row_cell(
		&item->row,
		editor_workbook_columns_find(&import->table.columns, EDITOR_WORKBOOK_VERSION));
	int r = id[0] != '\0' ? editor_workbook_table_uses(&import->table, id) : 0;

	if (r < 0)
		return r;
	if (r > 1)
		return reject_for(import, item, id,
				  NODE_WORDS("Several rows have this ID. Empty the ID and version "
					     "of each row that is a new dataset."));
	if (catalog_value_count(item->source.cells) == 0)
		return reject_for(import, item, "",
				  NODE_WORDS("This row cannot be read. It may be too long."));
	r = id[0] != '\0' ? editor_workbook_table_version(version, &item->version) : -ENOENT;
	if (r == -EBADMSG)
		return reject_for(import, item, version,
				  NODE_WORDS("Do not change the version. Leave it empty for a new "
					     "dataset."));
	return r == 0 ? add_existing(import, item) : add_new(import, item);
}

static int add_row(struct import *import, uint64_t i)
{
	struct item item = {
		.row = {.columns = &import->table.columns, .choices = import->table.choices}};
	int r = editor_workbook_table_get(&import->table, i, &item.source);

	if (r != 0)
		return r;
	item.row.cells = item.source.cells;
	(void)snprintf(item.place, sizeof item.place, "row %" PRIu64,
		       item.source.number); /* fits */
	r = add_item(import, &item);
	catalog_value_free(item.source.cells);
	catalog_value_free(item.base);
	catalog_value_free(item.current);
	catalog_value_free(item.result);
	return r;
}

/* An editor_listings_visit.  A listing that was added or changed after the download is not missing:
 * withdrawing it would discard work that the user has not seen. */
static int keep_later(void *arg, const char *id, int64_t entry, const struct catalog_value *listing)
{
	struct import *import = arg;
	int r = editor_workbook_table_uses(&import->table, id);

	(void)entry;
	(void)listing;
	if (r == 0 && catalog_value_get(import->named, id) == NULL)
		return editor_builder_keep(import->builder, id, NULL);
	return r < 0 ? r : 0;
}

static int build(struct import *import, const char *draft)
{
	struct editor_request *request = import->request;
	const struct editor_builder_options options = {.user = request->user.name,
						       .file = request->upload.name,
						       .is_inventory = import->table.newest >= 0};
	int r = editor_listings_open(request->editor->drafts, &import->listings, &request->error);

	if (r == 0)
		r = editor_workbook_snapshot_new(import->listings, import->temporary_dir,
						 &import->snapshot, &request->error);
	if (r == 0)
		r = editor_builder_new(request->editor->drafts, draft, &options, &import->builder,
				       &request->error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(import->table.ignored); i++)
		editor_builder_note(
			import->builder,
			&(struct catalog_reader_note){.kind = "column",
						      .name = catalog_value_text(catalog_value_at(
							      import->table.ignored, i, NULL)),
						      .text = "ignored, because its heading has no "
							      "key in square brackets"});
	for (uint64_t i = 0; r == 0 && i < import->table.count; i++)
		r = add_row(import, i);
	if (r == 0 && options.is_inventory)
		r = editor_workbook_snapshot_each(import->snapshot, import->table.newest,
						  keep_later, import);
	return r != 0 ? r : editor_builder_commit(import->builder, &request->error);
}

/* A failure before the marker is left to the general upload, which explains it. */
static int read_cells(struct import *import, const struct node_reader_cells_handler *handler)
{
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* limits the readers' memory */
	struct editor_request *request = import->request;
	struct node_reader *reader = NULL;
	const struct node_reader_options limits = {.temporary_bytes = TEMPORARY_BYTES_MAX,
						   .total_ms = READING_MS_MAX};
	int r = node_reader_new(&limits, &reader);

	(void)pthread_mutex_lock(&mutex); /* a default mutex cannot fail */
	if (r == 0)
		r = node_reader_cells_read(reader, request->upload.fd, CATALOG_READER_MARKER_SHEET,
					   handler, &request->error);
	node_reader_free(reader);
	(void)pthread_mutex_unlock(&mutex);
	(void)lseek(request->upload.fd, 0, SEEK_SET); /* a regular file; the reader moved it */
	if (r == 0 || import->table.is_ours)
		return r == -ENOENT ? -EIO : r;
	request->error.text[0] = '\0';
	return -ENOENT;
}

static int read_table(struct import *import)
{
	struct editor_request *request = import->request;
	struct editor_workbook_table *table = &import->table;
	struct node_reader_cells_handler handler;
	int r;

	(void)snprintf(import->temporary_dir, sizeof import->temporary_dir, /* it fits */
		       "%s/" EDITOR_UPLOADS_DIR, request->editor->dir);
	catalog_hash_to_hex(catalog_charter_federation(request->charter), import->federation);
	table->federation = import->federation;
	table->member = request->member;
	table->temporary_dir = import->temporary_dir;
	table->error = &request->error;
	r = editor_workbook_table_init(table, &handler);
	if (r == 0)
		r = read_cells(import, &handler);
	return r != 0 ? r : editor_workbook_table_finish(table);
}

static int make_draft(struct import *import, char ret_draft[EDITOR_DRAFT_ID_BYTES])
{
	struct editor_request *request = import->request;
	int r = editor_drafts_create(request->editor->drafts, EDITOR_DRAFT_WORKBOOK,
				     request->upload.name, request->user.name, NULL, ret_draft,
				     &request->error);

	if (r != 0)
		return r;
	import->nothing = catalog_value_new_map();
	import->named = catalog_value_new_map();
	r = import->nothing == NULL || import->named == NULL ? -ENOMEM : build(import, ret_draft);
	if (r != 0) /* if this fails too, the user can discard it */
		(void)editor_drafts_discard(request->editor->drafts, ret_draft, NULL);
	return r == -ENOENT ? -ESTALE : r; /* somebody discarded the draft */
}

int editor_workbook_import(struct editor_request *request, char ret_draft[EDITOR_DRAFT_ID_BYTES],
			   struct catalog_buffer *ret_table, const char **ret_refusal)
{
	struct import *import = calloc(1, sizeof *import);
	int r;

	*ret_refusal = NULL;
	if (import == NULL)
		return node_error_set(&request->error, -ENOMEM, "out of memory");
	import->request = request;
	r = read_table(import);
	if (r == 0 && is_template(&import->table))
		r = (r = template_convert(&import->table, ret_table)) != 0 ? r : -ENOENT;
	else if (r == 0)
		r = make_draft(import, ret_draft);
	if (r != 0 && r != -ENOENT && request->error.text[0] == '\0')
		r = node_error_set(&request->error, r, "cannot import the workbook: %s",
				   node_error_words(r));
	*ret_refusal = import->table.refusal;
	editor_builder_free(import->builder);
	editor_workbook_snapshot_free(import->snapshot);
	editor_listings_close(import->listings);
	editor_workbook_table_close(&import->table);
	catalog_value_free(import->nothing);
	catalog_value_free(import->named);
	catalog_buffer_close(&import->encoded);
	(void)node_mentions_close(&import->removed); /* its error was returned */
	free(import);
	return r;
}
