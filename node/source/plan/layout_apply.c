/* node/source/plan/layout_apply.c - converts a layout into the reader's options; see layout.h. */
#include "node/source/layout/layout.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/digest.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/core/meaning.h"
#include "node/source/plan/asks.h"
#include "node/source/plan/shape.h"

/* Append the meanings of a column as in catalog/reader/core/meaning.h. */
static int append_meanings(struct catalog_buffer *texts, const struct node_layout_column *column)
{
	int r = 0;

	for (const struct node_layout_value *v = column->values; r == 0 && v != NULL; v = v->next) {
		if (strchr(v->text, '\n') != NULL) /* it could match no cell */
			continue;
		r = catalog_buffer_print(
			texts, "%s%c%s\n%s", column->key, v->is_hash ? ':' : '=', v->text,
			v->meaning == NODE_LAYOUT_TERMS     ? ""
			: v->meaning == NODE_LAYOUT_PRIVATE ? CATALOG_READER_MEANING_PRIVATE
							    : CATALOG_READER_MEANING_ACCEPTED);
		if (r == 0 && v->meaning == NODE_LAYOUT_TERMS)
			r = catalog_json_write(v->terms, CATALOG_JSON_COMPACT, texts);
		if (r == 0 && v->wording != 0)
			r = catalog_buffer_print(texts, "\t%c", v->wording);
		if (r == 0)
			r = catalog_buffer_append(texts, "\n", 1);
	}
	return r;
}

/* Append the lines of options->hold_columns for a column. */
static int append_states(struct catalog_buffer *texts, const struct node_layout_column *column)
{
	const bool *is = column->is;
	const struct {
		const char *sign;
		bool applies;
	} lines[] = {{"", column->role == NODE_LAYOUT_HOLDS},
		     {"?", is[NODE_LAYOUT_ADDED] ||
				   (is[NODE_LAYOUT_EMPTY] && strcmp(column->target, "omit") == 0)},
		     {"!", is[NODE_LAYOUT_RETIRED]},
		     {"-", is[NODE_LAYOUT_MISSING]}};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof lines / sizeof *lines; i++)
		if (lines[i].applies)
			r = catalog_buffer_print(texts, "%s%s\n", lines[i].sign, column->key);
	return r;
}

/* The last lines of options->hold_columns; see catalog/reader/table/layout.h. */
static int append_heading(struct catalog_buffer *texts, const struct node_layout_column *column)
{
	char digest[CATALOG_HASH_HEX_BYTES];
	int r = 0;

	if (column->heading[0] != '\0' && column->target[0] != '\0') {
		catalog_digest(column->heading, strlen(column->heading), digest);
		r = catalog_buffer_print(texts, "=%s=%s\n", column->key, digest);
	}
	if (r == 0 && column->asks[0] != '\0')
		r = catalog_buffer_print(texts, "%c%s\n",
					 strcmp(column->asks, NODE_ASKS_WRITTEN) == 0 ? '+' : '*',
					 column->key);
	return r;
}

static int append_target(struct catalog_buffer *texts, const struct node_layout_column *column)
{
	return column->target[0] == '\0'
		       ? 0
		       : catalog_buffer_print(texts, "%s=%s%c", column->key, column->target, '\0');
}

/* A column without a position comes last. */
static int compare_positions(const void *a, const void *b)
{
	const struct node_layout_column *x = a, *y = b;

	if (x->position != y->position)
		return (uint64_t)x->position < (uint64_t)y->position ? -1 : 1;
	return strcmp(x->key, y->key);
}

/* Append options->shown_columns and a NUL.  The stored positions give the order, so it does not
 * change when a file's columns are moved. */
static int append_shown(struct catalog_buffer *texts, const struct node_layout *layout)
{
	bool shows = catalog_value_get_bool(layout->settings, "shows_kept");
	struct catalog_buffer kept = {0};
	struct node_layout_column *all;
	int r = 0;

	for (const struct node_layout_column *c = layout->columns; r == 0 && c != NULL; c = c->next)
		if (shows && strcmp(c->target, "extra") == 0)
			r = catalog_buffer_append(&kept, c, sizeof *c);
	all = (void *)kept.bytes;
	if (kept.len > 0)
		qsort(all, kept.len / sizeof *all, sizeof *all, compare_positions);
	for (size_t i = 0; r == 0 && i < kept.len / sizeof *all; i++)
		r = catalog_buffer_print(texts, "%s\n", all[i].key);
	catalog_buffer_close(&kept);
	return r != 0 ? r : catalog_buffer_append(texts, "", 1);
}

/* Append the shown columns, the meanings, the states and the targets, each followed by a NUL. */
static int append_columns(struct catalog_buffer *texts, const struct catalog_value *map)
{
	static int (*const parts[])(struct catalog_buffer *, const struct node_layout_column *) = {
		append_meanings, append_states, append_heading, append_target};
	struct node_layout layout;
	int r;

	node_layout_codec_decode(map, &layout);
	r = layout.error != 0 ? layout.error : append_shown(texts, &layout);
	for (size_t i = 0; r == 0 && i < sizeof parts / sizeof *parts; i++) {
		for (const struct node_layout_column *c = layout.columns; r == 0 && c != NULL;
		     c = c->next)
			r = parts[i](texts, c);
		if (r == 0 && parts[i] != append_states)
			r = catalog_buffer_append(texts, "", 1);
	}
	node_layout_close(&layout);
	return r;
}

static const char *next_text(const char **cursor)
{
	const char *text = *cursor;

	*cursor += strlen(text) + 1;
	return text;
}

static void set_option(const struct catalog_value *map, const char *key, const char **option)
{
	if (catalog_value_get_text(map, key)[0] != '\0')
		*option = catalog_value_get_text(map, key);
}

int node_layout_apply(const struct catalog_value *layout, struct node_layout_options *storage,
		      struct catalog_reader_options *options)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	const struct catalog_value *visibility = catalog_value_get(layout, "visibility");
	struct catalog_buffer *texts = &storage->texts;
	size_t count = catalog_value_count(columns);
	const char *cursor, *sheets, *known_sheets;

	node_layout_apply_close(storage);
	storage->maps = calloc(count + 1, sizeof *storage->maps);
	if (storage->maps == NULL ||
	    node_shape_join(catalog_value_get(layout, "sheets"), texts) != 0 ||
	    node_shape_join(catalog_value_get(layout, "known_sheets"), texts) != 0 ||
	    append_columns(texts, layout) != 0)
		return -ENOMEM;
	cursor = (const char *)texts->bytes;
	sheets = next_text(&cursor);
	known_sheets = next_text(&cursor);
	options->shown_columns = next_text(&cursor);
	options->meanings = next_text(&cursor);
	options->meanings_salt =
		catalog_value_get_text(catalog_value_get(layout, "meanings"), "salt");
	options->takes_synonyms = catalog_value_get(layout, "rows") != NULL;
	options->hold_columns = next_text(&cursor);
	for (count = 0; *cursor != '\0'; count++)
		storage->maps[count] = next_text(&cursor);
	if (columns != NULL) {
		options->maps = storage->maps;
		options->map_count = count;
	}
	options->is_source = true;
	options->has_several_tables |= catalog_value_get_bool(layout, "several");
	options->is_grouped = catalog_value_get_bool(layout, "grouped");
	options->is_closed = node_layout_is_closed(layout);
	options->visibility_column = catalog_value_text(catalog_value_get(visibility, "column"));
	set_option(layout, "mapping", &options->mapping);
	set_option(layout, "sheet", &options->sheet);
	if (sheets[0] != '\0')
		options->sheet = sheets;
	options->known_sheets = known_sheets[0] != '\0' ? known_sheets : NULL;
	/* An invalid row is never stored; without one, the option stays. */
	(void)node_shape_heading_row(catalog_value_get_text(layout, "heading_row"),
				     &options->heading_row);
	set_option(layout, "group", &options->group_column);
	options->rows = catalog_reader_row_kind_named(catalog_value_get_text(layout, "rows"));
	set_option(layout, "encoding", &options->saved_encoding);
	set_option(layout, "date_order", &options->date_order);
	set_option(layout, "language", &options->default_language);
	options->is_on_request = catalog_value_get_bool(layout, "on_request");
	set_option(layout, "currency", &options->currency);
	return 0;
}

void node_layout_apply_close(struct node_layout_options *storage)
{
	catalog_buffer_close(&storage->texts);
	free(storage->maps);
	*storage = (struct node_layout_options){0};
}
