#include "tools/editor/form/grid.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"

#define ROWS_SHOWN 8   /* before the fold */
#define ROWS_MAX   500 /* a longer grid is edited as text */

#define BLANK_BYTES 48

static const char *const parts[] = {"type", "description"};

const struct catalog_value *editor_form_grid_of(const struct catalog_value *file)
{
	return catalog_value_get(catalog_value_get(file, "extra"), "schema");
}

const struct catalog_value *editor_form_grid_columns(const struct catalog_value *grid)
{
	const struct catalog_value *columns = catalog_value_get(grid, "columns");

	columns = columns != NULL ? columns : catalog_value_get(grid, "fields");
	return catalog_value_type(columns) == CATALOG_VALUE_LIST ? columns : NULL;
}

static struct catalog_value *column_at(const struct catalog_value *grid, size_t i)
{
	return editor_form_tree_own(catalog_value_at(editor_form_grid_columns(grid), i, NULL));
}

static size_t count_columns(const struct catalog_value *grid)
{
	return catalog_value_count(editor_form_grid_columns(grid));
}

/* A field of one line drops the line breaks of its value, so such a text has no field. */
static bool is_editable(const struct catalog_value *column, const char *part)
{
	return catalog_value_type(column) == CATALOG_VALUE_MAP &&
	       strpbrk(catalog_value_get_text(column, part), "\r\n") == NULL;
}

static const char *blank_name(const struct catalog_value *grid, size_t i, char room[BLANK_BYTES]);

/* Whether the steward has answered that a grid's new names are not to be published. */
static bool declines_new_names(const struct catalog_value *grid, const char *key,
			       const struct catalog_value *fields)
{
	char name[EDITOR_FORM_PATH_BYTES];

	snprintf(name, sizeof name, "/columns/%s/headings", key);
	return catalog_value_count(catalog_value_get(grid, EDITOR_FORM_GRID_UNCONFIRMED)) > 0 &&
	       strcmp(catalog_value_get_text(fields, name), "no") == 0;
}

int editor_form_grid_apply(struct catalog_value *grid, const char *key,
			   const struct catalog_value *fields)
{
	char name[EDITOR_FORM_PATH_BYTES], blank[BLANK_BYTES];
	const char *text;
	int r = 0;

	for (size_t i = 0; i < 2 * count_columns(grid); i++) {
		struct catalog_value *column = column_at(grid, i / 2);
		const char *part = parts[i % 2];
		size_t len;

		snprintf(name, sizeof name, "/columns/%s/%s/%zu", key, part, i / 2);
		text = catalog_value_text(catalog_value_get(fields, name));
		if (text == NULL || !is_editable(column, part) ||
		    editor_form_text_is_same(catalog_value_get_text(column, part), text))
			continue;
		text += strspn(text, " \t");
		len = catalog_trim_end(text, strlen(text), " \t");
		/* Without a type, a column that has no heading would count as left out. */
		if (len == 0 && i % 2 == 0 && catalog_value_get(grid, "fields") != NULL &&
		    strcmp(catalog_value_get_text(column, "name"),
			   blank_name(grid, i / 2, blank)) == 0)
			continue;
		if (len == 0)
			editor_form_tree_unset(column, part);
		else if (catalog_utf8_is_text(text, len, true))
			catalog_map_put(&r, column, part, catalog_value_new_string_n(text, len));
	}
	snprintf(name, sizeof name, "/columns/%s/headings", key);
	text = catalog_value_get_text(fields, name);
	if (text[0] == '\0' || catalog_value_get(grid, EDITOR_FORM_GRID_UNCONFIRMED) == NULL ||
	    declines_new_names(grid, key, fields))
		return r;
	editor_form_tree_unset(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	if (strcmp(text, "yes") != 0) {
		editor_form_tree_unset(grid, "columns");
		editor_form_tree_unset(grid, "fields");
	}
	return r;
}

int editor_form_grid_reject(struct catalog_value *file)
{
	struct catalog_value *files = catalog_value_new_list(), *listing;
	struct catalog_value *table = NULL;
	struct catalog_scanned scan = {0};
	size_t omitted;
	int r = 0;

	(void)catalog_scanned_read(file, &scan); /* else no record is made */
	if (scan.table != NULL) {
		const struct catalog_value *sheets = catalog_value_get(scan.table, "sheets");

		table = catalog_map_new();
		catalog_map_text(&table, "format", catalog_value_get_text(scan.table, "format"));
		if (sheets != NULL)
			catalog_map_value(&table, "sheets", catalog_value_clone(sheets));
		table = catalog_map_check(&r, table);
	}
	scan.rows = -1;
	scan.columns = NULL;
	scan.table = table;
	scan.dialect.header_row = 0;
	scan.dialect.decimal[0] = '\0';
	editor_form_tree_remove(file, "extra", "schema");
	editor_form_tree_remove(file, "extra", CATALOG_SCANNED_KEY);
	catalog_map_push(&r, files, catalog_value_clone(file));
	listing = catalog_map_check(&r, catalog_map_of("distribution", files));
	if (r == 0)
		r = catalog_scanned_add_all(listing, &scan, CATALOG_LISTING_BYTES_MAX, &omitted);
	if (r == 0) {
		const struct catalog_value *extra = catalog_value_get(
			catalog_value_first(catalog_value_get(listing, "distribution")), "extra");

		if (extra != NULL)
			catalog_map_put(&r, file, "extra", catalog_value_clone(extra));
	}
	catalog_value_free(listing);
	catalog_value_free(table);
	return r;
}

bool editor_form_grid_any_unconfirmed(const struct catalog_value *work)
{
	const struct catalog_value *files = catalog_value_get(work, "distribution");
	const struct catalog_value *tables =
		catalog_value_get(catalog_value_get(work, "extra"), CATALOG_COLUMNS_KEY);
	size_t count = catalog_value_count(files);

	for (size_t i = 0; i < count + catalog_value_count(tables); i++)
		if (catalog_value_get(
			    i < count ? editor_form_grid_of(catalog_value_at(files, i, NULL))
				      : catalog_value_at(tables, i - count, NULL),
			    EDITOR_FORM_GRID_UNCONFIRMED) != NULL)
			return true;
	return false;
}

static int omit_new_names(struct catalog_value *file, struct catalog_value *grid)
{
	const struct catalog_value *names = catalog_value_get(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	int r = 0;

	for (size_t i = 0; r == 0 && i < count_columns(grid); i++)
		if (catalog_values_contain(names, catalog_value_get(column_at(grid, i), "name")))
			r = editor_form_grid_make_blank(file, i);
	editor_form_tree_unset(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	return r;
}

int editor_form_grid_apply_files(struct catalog_value *work, const struct catalog_value *fields)
{
	const struct catalog_value *files = catalog_value_get(work, "distribution");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		struct catalog_value *file = editor_form_tree_own(catalog_value_at(files, i, NULL));
		struct catalog_value *grid = editor_form_tree_own(editor_form_grid_of(file));
		struct catalog_scanned_digest digest;

		if (count_columns(grid) == 0 || !catalog_scanned_digest(file, &digest))
			continue;
		r = editor_form_grid_apply(grid, digest.hex, fields);
		if (r == 0 && declines_new_names(grid, digest.hex, fields))
			r = omit_new_names(file, grid);
		if (r == 0 && count_columns(grid) == 0)
			r = editor_form_grid_reject(file);
	}
	return r;
}

bool editor_form_grid_matches(const struct catalog_value *a, const struct catalog_value *b)
{
	bool matches = count_columns(a) == count_columns(b) && count_columns(a) > 0;

	for (size_t i = 0; matches && i < count_columns(a); i++)
		matches = catalog_values_match(catalog_value_get(column_at(a, i), "name"),
					       catalog_value_get(column_at(b, i), "name"));
	return matches;
}

int editor_form_grid_inherit(struct catalog_value *grid, const struct catalog_value *old,
			     const struct catalog_value *measured)
{
	int r = 0;

	for (size_t i = 0; i < 2 * count_columns(grid); i++) {
		const char *name = catalog_value_get_text(column_at(grid, i / 2), "name");
		const char *part = parts[i % 2];
		const struct catalog_value *value = catalog_value_get(
			catalog_values_find(editor_form_grid_columns(old), "name", name), part);

		if (value != NULL &&
		    !catalog_values_match(
			    value,
			    catalog_value_get(catalog_values_find(measured, "name", name), part)))
			catalog_map_put(&r, column_at(grid, i / 2), part,
					catalog_value_clone(value));
	}
	if (editor_form_grid_matches(grid, old) &&
	    catalog_value_get(old, EDITOR_FORM_GRID_UNCONFIRMED) == NULL)
		editor_form_tree_unset(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	return r;
}

/* The name that column i of a file has if it is left out. */
static const char *blank_name(const struct catalog_value *grid, size_t i, char room[BLANK_BYTES])
{
	const struct catalog_value *namesake;

	snprintf(room, BLANK_BYTES, "field%zu", i + 1);
	namesake = catalog_values_find(editor_form_grid_columns(grid), "name", room);
	if (namesake != NULL && namesake != column_at(grid, i))
		snprintf(room, BLANK_BYTES, "field%zu_%zu", i + 1, i + 1);
	return room;
}

static bool is_blank(const struct catalog_value *grid, size_t i)
{
	char room[BLANK_BYTES];

	return catalog_value_get(grid, "fields") != NULL &&
	       catalog_value_count(column_at(grid, i)) == 1 &&
	       strcmp(catalog_value_get_text(column_at(grid, i), "name"),
		      blank_name(grid, i, room)) == 0;
}

static const char *key_of(size_t position, char room[BLANK_BYTES])
{
	snprintf(room, BLANK_BYTES, "%zu", position);
	return room;
}

/* The record of a column that this edit has left out: {column, [measured], [heading]}, or NULL. */
static const struct catalog_value *record_of(const struct catalog_value *file, size_t at)
{
	char key[BLANK_BYTES];

	return catalog_value_get(catalog_value_get(file, EDITOR_FORM_GRID_OMITTED),
				 key_of(at, key));
}

bool editor_form_grid_is_omitted(const struct catalog_value *file, size_t at)
{
	const struct catalog_value *grid = editor_form_grid_of(file);

	return record_of(file, at) != NULL || (at < count_columns(grid) && is_blank(grid, at));
}

bool editor_form_grid_omits(const struct catalog_value *file)
{
	return catalog_value_get(file, EDITOR_FORM_GRID_OMITTED) != NULL ||
	       catalog_columns_count_left_out(file) > 0;
}

/* The part of a file's scan that has its measured columns and its headings; NULL if it has none. */
static struct catalog_value *scanned_table(const struct catalog_value *file)
{
	struct catalog_scanned scan = {0};

	return catalog_scanned_read(file, &scan) ? editor_form_tree_own(scan.table) : NULL;
}

/* Set a heading in a scan's table, which may be NULL.  The others default to the grid's names. */
static int set_heading(struct catalog_value *table, const struct catalog_value *grid, size_t at,
		       const char *heading)
{
	const struct catalog_value *old = catalog_value_get(table, "headings");
	struct catalog_value *headings;
	int r = 0;

	if (table == NULL)
		return 0;
	headings = catalog_value_new_list();
	for (size_t i = 0; i < (old != NULL ? catalog_value_count(old) : count_columns(grid));
	     i++) {
		const char *text = old != NULL ? catalog_value_text(catalog_value_at(old, i, NULL))
					       : catalog_value_get_text(column_at(grid, i), "name");

		catalog_map_push(&r, headings,
				 catalog_value_new_string(i == at        ? heading
							  : text != NULL ? text
									 : ""));
	}
	catalog_map_put(&r, table, "headings", headings);
	return r;
}

int editor_form_grid_make_blank(struct catalog_value *file, size_t at)
{
	const struct catalog_value *grid = editor_form_grid_of(file);
	struct catalog_value *table = scanned_table(file), *record;
	const struct catalog_value *headings = catalog_value_get(table, "headings");
	char name[BLANK_BYTES];
	int r;

	if (is_blank(grid, at))
		return 0;
	record = catalog_map_of("column", catalog_value_clone(column_at(grid, at)));
	if (at < count_columns(table))
		catalog_map_value(&record, "measured", catalog_value_clone(column_at(table, at)));
	if (at < catalog_value_count(headings))
		catalog_map_value(&record, "heading",
				  catalog_value_clone(catalog_value_at(headings, at, NULL)));
	r = editor_form_tree_set(file, EDITOR_FORM_GRID_OMITTED, key_of(at, name), record);
	editor_form_tree_unset(column_at(grid, at), "type");
	editor_form_tree_unset(column_at(grid, at), "description");
	catalog_map_put(&r, column_at(grid, at), "name",
			catalog_value_new_string(blank_name(grid, at, name)));
	if (at < count_columns(table)) {
		catalog_map_put(&r, column_at(table, at), "name", catalog_value_new_string(name));
		catalog_map_put(&r, column_at(table, at), "type",
				catalog_value_new_string("string"));
	}
	return r != 0 ? r : set_heading(table, grid, at, "");
}

static int copy_members(struct catalog_value *map, const struct catalog_value *from)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(from); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(from, i, &key);

		catalog_map_put(&r, map, key, catalog_value_clone(value));
	}
	return r;
}

/* Reverse editor_form_grid_make_blank(), if this edit has called it. */
static int restore(struct catalog_value *file, size_t at)
{
	const struct catalog_value *grid = editor_form_grid_of(file), *record = record_of(file, at);
	const struct catalog_value *column = catalog_value_get(record, "column");
	const char *heading = catalog_value_text(catalog_value_get(record, "heading"));
	struct catalog_value *table = scanned_table(file);
	char key[BLANK_BYTES];
	int r;

	if (record == NULL || !is_blank(grid, at))
		return 0;
	r = copy_members(column_at(grid, at), column);
	if (r == 0 && at < count_columns(table))
		r = copy_members(column_at(table, at), catalog_value_get(record, "measured"));
	if (r == 0)
		r = set_heading(table, grid, at,
				heading != NULL ? heading : catalog_value_get_text(column, "name"));
	editor_form_tree_remove(file, EDITOR_FORM_GRID_OMITTED, key_of(at, key));
	return r;
}

/* A copy of a grid's columns, without the blank ones and the one at `skipped`. */
static struct catalog_value *copy_columns(const struct catalog_value *grid, size_t skipped)
{
	struct catalog_value *columns = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < count_columns(grid); i++)
		if (i != skipped && !is_blank(grid, i))
			catalog_map_push(&r, columns, catalog_value_clone(column_at(grid, i)));
	if (r != 0)
		catalog_map_drop(&columns);
	return columns;
}

struct catalog_value *editor_form_grid_named(const struct catalog_value *grid)
{
	return copy_columns(grid, SIZE_MAX);
}

/* The position of the column with a name; the number of columns if there is none. */
static size_t position_of(const struct catalog_value *grid, const char *name)
{
	size_t i = 0;

	while (i < count_columns(grid) &&
	       strcmp(catalog_value_get_text(column_at(grid, i), "name"), name) != 0)
		i++;
	return i;
}

bool editor_form_grid_covers(const struct catalog_value *grid, const struct catalog_value *part)
{
	for (size_t i = 0; i < count_columns(part); i++)
		if (position_of(grid, catalog_value_get_text(column_at(part, i), "name")) ==
		    count_columns(grid))
			return false;
	return true;
}

/* A table usually has its columns from the sample, whose schema must then lose the name too. */
static int omit_from_table(struct catalog_value *table, size_t at, struct catalog_value *sample)
{
	const struct catalog_value *grid = editor_form_grid_of(sample);
	size_t twin = position_of(grid, catalog_value_get_text(column_at(table, at), "name"));
	int r = 0;

	if (twin < count_columns(grid) && is_editable(column_at(grid, twin), "type"))
		r = editor_form_grid_make_blank(sample, twin);
	catalog_map_put(&r, table, "columns", copy_columns(table, at));
	return r;
}

static int omit_from_sample(struct catalog_value *sample, size_t at,
			    const struct catalog_value *tables)
{
	const char *name =
		catalog_value_get_text(column_at(editor_form_grid_of(sample), at), "name");

	for (size_t i = 0; i < catalog_value_count(tables); i++) {
		struct catalog_value *table =
			editor_form_tree_own(catalog_value_at(tables, i, NULL));
		size_t twin = position_of(table, name);

		if (count_columns(table) > 1 && twin < count_columns(table))
			return omit_from_table(table, twin, sample);
	}
	return editor_form_grid_make_blank(sample, at);
}

int editor_form_grid_omit(struct catalog_value *work, const struct catalog_value *sample,
			  const char *path, bool keeps)
{
	const struct catalog_value *files = catalog_value_get(work, "distribution");
	const struct catalog_value *tables =
		catalog_value_get(catalog_value_get(work, "extra"), CATALOG_COLUMNS_KEY);
	size_t len = strcspn(path, "/"),
	       at = path[len] != '\0' ? strtoul(path + len + 1, NULL, 10) : SIZE_MAX;
	char *end;
	size_t number = strtoul(path, &end, 10);
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		struct catalog_value *file = editor_form_tree_own(catalog_value_at(files, i, NULL));
		const struct catalog_value *grid = editor_form_grid_of(file);
		struct catalog_scanned_digest digest;

		if (catalog_scanned_digest(file, &digest) && strlen(digest.hex) == len &&
		    strncmp(digest.hex, path, len) == 0 && at < count_columns(grid) &&
		    is_editable(column_at(grid, at), "type"))
			r = keeps            ? restore(file, at)
			    : file == sample ? omit_from_sample(file, at, tables)
					     : editor_form_grid_make_blank(file, at);
	}
	if (!keeps && end == path + len && number < catalog_value_count(tables)) {
		struct catalog_value *table =
			editor_form_tree_own(catalog_value_at(tables, number, NULL));

		if (r == 0 && count_columns(table) > 1 && at < count_columns(table))
			r = omit_from_table(table, at, editor_form_tree_own(sample));
	}
	return r;
}

static bool is_new(const struct catalog_value *grid, size_t i, const struct catalog_value *named)
{
	return catalog_values_find(named, "name",
				   catalog_value_get_text(column_at(grid, i), "name")) == NULL;
}

/* Make the steward confirm a grid, and name its columns that are not among the known ones. */
static int ask_about_new(struct catalog_value *grid, const struct catalog_value *known)
{
	struct catalog_value *names = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < count_columns(grid); i++)
		if (is_new(grid, i, known))
			catalog_map_push(
				&r, names,
				catalog_value_clone(catalog_value_get(column_at(grid, i), "name")));
	catalog_map_put(&r, grid, EDITOR_FORM_GRID_UNCONFIRMED, names);
	return r;
}

int editor_form_grid_ask_if_wider(struct catalog_value *grid, const struct catalog_value *tables)
{
	const struct catalog_value *narrower = NULL;

	for (size_t i = 0; i < catalog_value_count(tables); i++) {
		const struct catalog_value *table = catalog_value_at(tables, i, NULL);

		if (editor_form_grid_covers(table, grid))
			return 0;
		if (count_columns(table) > 0 && editor_form_grid_covers(grid, table))
			narrower = table;
	}
	return narrower != NULL ? ask_about_new(grid, editor_form_grid_columns(narrower)) : 0;
}

void editor_form_grid_add(struct node_view *view, const struct catalog_value *grid, const char *key,
			  const struct catalog_value *file, const struct catalog_value *findings)
{
	const struct catalog_value *asked = catalog_value_get(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	size_t count = count_columns(grid);
	struct node_view *list;

	if (count == 0 || count > ROWS_MAX)
		return;
	view = node_view_map(view, "grid");
	node_view_text(view, "key", key);
	node_view_number(view, "count", (int64_t)count);
	node_view_flag(view, "has_several", count - catalog_columns_count_left_out(file) > 1);
	node_view_flag(view, "is_long", count > ROWS_SHOWN);
	node_view_flag(view, "unconfirmed", asked != NULL);
	list = node_view_list(view, "new_names");
	for (size_t i = 0; i < catalog_value_count(asked); i++) {
		const char *name = catalog_value_text(catalog_value_at(asked, i, NULL));

		if (name != NULL && position_of(grid, name) < count)
			node_view_text(list, NULL, name);
	}
	list = node_view_list(view, "columns");
	for (size_t i = 0; i < count; i++) {
		const struct catalog_value *column = column_at(grid, i);
		const struct catalog_value *found = catalog_values_find(
			findings, "name", catalog_value_get_text(column, "name"));
		const char *type = catalog_value_get_text(column, "type");
		struct node_view *row = node_view_map(list, NULL);

		node_view_copy(row, column, "name type description");
		node_view_print(row, "index", "%zu", i);
		node_view_flag(
			row, "is_other_type",
			type[0] != '\0' &&
				!catalog_one_of_words(
					type, "string integer number date datetime boolean"));
		node_view_flag(row, "is_fixed",
			       !is_editable(column, "type") || !is_editable(column, "description"));
		node_view_flag(row, "is_folded",
			       i >= ROWS_SHOWN && found == NULL && !is_blank(grid, i));
		node_view_flag(row, "is_blank", is_blank(grid, i));
		node_view_text(row, "former_name",
			       catalog_value_get_text(
				       catalog_value_get(record_of(file, i), "column"), "name"));
		node_view_flag(row, "has_contacts", found != NULL);
		node_view_count(row, "emails", catalog_value_get_int(found, "emails", 0));
		node_view_count(row, "phones", catalog_value_get_int(found, "phones", 0));
		node_view_count(row, "identities", catalog_value_get_int(found, "identities", 0));
		node_view_count(row, "ibans", catalog_value_get_int(found, "ibans", 0));
	}
}
