#include "tools/editor/form/columns.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/listing.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"

#define KEY_BYTES 32

enum { NAME, TYPE, DESCRIPTION, PARTS };
enum { VALID, UNCLEAR, UNNAMED, TOO_LARGE, VALUES }; /* stored in drafts */

static const char *const keys[PARTS] = {"name", "type", "description"};
static const char *const headings[PARTS] = {
	"name column column_name column.name field field_name variable",
	"type data_type column_type column.type", "description comment column.description"};
static const char *const messages[] = {
	[UNCLEAR] = (NODE_WORDS("Close all quotation marks, and give at most a name, a type and a "
				"description on each line.")),
	[UNNAMED] = NODE_WORDS("Give each column a name of its own."),
	[TOO_LARGE] = NODE_WORDS(
		"A dataset's description, including its columns, is limited to 255 KiB."),
	[VALUES] = NODE_WORDS("These lines seem to contain data. Paste only the heading row."),
};

static const struct catalog_value *tables_of(const struct catalog_value *work)
{
	return catalog_value_get(catalog_value_get(work, "extra"), CATALOG_COLUMNS_KEY);
}

/* One for each table; none if extra.tables has values that the fields would lose. */
static size_t count_fields(const struct catalog_value *work)
{
	const struct catalog_value *tables = tables_of(work);
	bool is_plain = tables == NULL || catalog_value_type(tables) == CATALOG_VALUE_LIST;

	for (size_t i = 0; is_plain && i < catalog_value_count(tables); i++) {
		const struct catalog_value *columns =
			catalog_value_get(catalog_values_at(tables, i), "columns");

		is_plain = catalog_value_type(columns) == CATALOG_VALUE_LIST;
		for (size_t k = 0; is_plain && k < catalog_value_count(columns); k++) {
			size_t known = 0;

			for (size_t part = 0; part < PARTS; part++)
				known += catalog_value_get_text(catalog_values_at(columns, k),
								keys[part])[0] != '\0';
			is_plain = known > 0 &&
				   known == catalog_value_count(catalog_values_at(columns, k));
		}
	}
	return !is_plain ? 0 : catalog_value_count(tables) > 0 ? catalog_value_count(tables) : 1;
}

/* Replace the content of out with a table as NUL-terminated CSV. */
static int show(const struct catalog_value *table, struct catalog_buffer *out)
{
	const struct catalog_value *columns = catalog_value_get(table, "columns");
	int r = 0;

	out->len = 0;
	if (columns != NULL)
		r = catalog_buffer_print(out, "name,type,description");
	for (size_t i = 0; r == 0 && i < PARTS * catalog_value_count(columns); i++) {
		const char *text = catalog_value_get_text(catalog_values_at(columns, i / PARTS),
							  keys[i % PARTS]);
		const char *quote = strpbrk(text, ",\"\t\r\n") != NULL ? "\"" : "";

		r = catalog_buffer_print(out, "%c%s", i % PARTS == NAME ? '\n' : ',', quote);
		for (; r == 0 && *text != '\0'; text++)
			r = *text == '"' ? catalog_buffer_append(out, "\"\"", 2)
					 : catalog_buffer_append(out, text, 1);
		if (r == 0)
			r = catalog_buffer_append(out, quote, strlen(quote));
	}
	return r != 0 ? r : catalog_buffer_append(out, "", 1);
}

/* Append the rows of text that are not empty.  The editor does not link the readers of files.
 * Returns VALID, UNCLEAR, -ENOMEM. */
static int split(const char *text, struct catalog_value *rows)
{
	const char *at = text + strspn(text, "\r\n");
	bool has_tabs = at[strcspn(at, "\t\n")] == '\t' ||
			(at[strcspn(at, ",\n")] != ',' && strchr(at, '\t') != NULL);
	const char *ends = has_tabs ? "\t\r\n" : at[strcspn(at, ",;\n")] == ';' ? ";\r\n" : ",\r\n";
	struct catalog_value *row = catalog_value_new_list();
	struct catalog_buffer cell = {0};
	int r = 0;

	for (; r == 0 && (*at != '\0' || catalog_value_count(row) > 0); cell.len = 0) {
		bool is_quoted;

		at += strspn(at, " ");
		is_quoted = *at == '"';
		for (at += is_quoted;
		     r == 0 && (is_quoted ? *at != '\0' : strchr(ends, *at) == NULL); at++)
			if (is_quoted && at[0] == '"' && at[1] != '"')
				is_quoted = false;
			else if (*at != '\r')
				r = catalog_buffer_append(&cell,
							  is_quoted && *at == '"' ? ++at : at, 1);
		if (r == 0)
			r = is_quoted ? UNCLEAR : catalog_buffer_append(&cell, "", 1);
		if (r == 0)
			catalog_map_push(&r, row,
					 catalog_value_new_string((const char *)cell.bytes));
		if (*at == ends[0]) {
			at++;
			continue;
		}
		at += strspn(at, "\r\n");
		catalog_map_push(&r, rows, row);
		row = catalog_value_new_list();
	}
	catalog_value_free(row);
	catalog_buffer_close(&cell);
	return r;
}

/* A cell without the spaces around it. */
static const char *cell_at(const struct catalog_value *row, size_t i, size_t *ret_len)
{
	const char *text = catalog_value_text(catalog_values_at(row, i));

	text = text != NULL ? text + strspn(text, " \t\n") : "";
	*ret_len = catalog_trim_end(text, strlen(text), " \t\n");
	return text;
}

/* If a row has the headings of the name and of another part, set the positions of the parts. */
static bool read_headings(const struct catalog_value *row, size_t places[PARTS])
{
	size_t found[PARTS] = {SIZE_MAX, SIZE_MAX, SIZE_MAX}, len;

	for (size_t i = catalog_value_count(row); i-- > 0;) {
		char lower[KEY_BYTES] = "";

		catalog_casefold_write(cell_at(row, i, &len), lower, sizeof lower);
		for (char *space = catalog_trim(lower, " "); (space = strchr(space, ' ')) != NULL;)
			*space = '_';
		for (size_t part = 0; part < PARTS; part++)
			if (lower[0] != '\0' && catalog_one_of_words(lower, headings[part]))
				found[part] = i;
	}
	if (found[NAME] == SIZE_MAX || (found[TYPE] == SIZE_MAX && found[DESCRIPTION] == SIZE_MAX))
		return false;
	memcpy(places, found, sizeof found);
	return true;
}

/* No type or description is a number or a date. */
static bool has_values(const struct catalog_value *row)
{
	for (size_t part = TYPE, len; part < PARTS; part++) {
		const char *text = cell_at(row, part, &len);

		if (strpbrk(text, "0123456789") != NULL && strspn(text, "0123456789+-.,:/ ") >= len)
			return true;
	}
	return false;
}

/* names is the set of the names so far.  Returns VALID, UNCLEAR, UNNAMED, -ENOMEM. */
static int add_column(struct catalog_value *columns, struct catalog_value *names,
		      const struct catalog_value *row, const size_t places[PARTS])
{
	struct catalog_value *column = catalog_map_new();
	const char *name;
	int r = 0;

	for (size_t part = 0, len; part < PARTS; part++) {
		const char *text = cell_at(row, places[part], &len);

		if (!catalog_utf8_is_text(text, len, true))
			r = UNCLEAR;
		else if (len > 0)
			catalog_map_text_n(&column, keys[part], text, len);
	}
	name = catalog_value_get_text(column, "name");
	if (r == 0 && catalog_value_count(column) > 0 &&
	    (name[0] == '\0' || catalog_value_get(names, name) != NULL))
		r = UNNAMED;
	if (r != 0 || name[0] == '\0') {
		r = column == NULL ? -ENOMEM : r;
		catalog_value_free(column);
		return r;
	}
	catalog_map_put(&r, names, name, catalog_value_new_null());
	catalog_map_push(&r, columns, column);
	return r;
}

static int parse(const char *text, struct catalog_value *columns)
{
	struct catalog_value *rows = catalog_value_new_list(), *names = catalog_value_new_map();
	size_t places[PARTS] = {NAME, TYPE, DESCRIPTION}, len;
	int r = strlen(text) > CATALOG_LISTING_BYTES_MAX ? TOO_LARGE : split(text, rows);
	bool is_header = catalog_value_count(rows) == 1;
	bool has_headings = !is_header && read_headings(catalog_values_at(rows, 0), places);

	for (size_t i = 0;
	     r == 0 && is_header && i < catalog_value_count(catalog_values_at(rows, 0)); i++)
		r = add_column(columns, names, catalog_values_at(rows, 0),
			       (size_t[]){i, SIZE_MAX, SIZE_MAX});
	for (size_t i = has_headings; r == 0 && !is_header && i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_values_at(rows, i);

		for (size_t k = has_headings ? catalog_value_count(catalog_values_at(rows, 0))
					     : PARTS;
		     r == 0 && k < catalog_value_count(row); k++)
			r = cell_at(row, k, &len)[0] != '\0' ? UNCLEAR : VALID;
		if (r == 0)
			r = !has_headings && has_values(row)
				    ? VALUES
				    : add_column(columns, names, row, places);
	}
	catalog_value_free(rows);
	catalog_value_free(names);
	return r;
}

int editor_form_columns_apply(struct catalog_value *work, const struct catalog_value *fields)
{
	struct catalog_value *tables = catalog_value_new_list();
	struct catalog_buffer shown = {0};
	bool is_changed = false;
	int r = 0;

	for (size_t i = 0, count = count_fields(work); r == 0 && i < count; i++) {
		const struct catalog_value *old = catalog_values_at(tables_of(work), i);
		struct catalog_value *table =
			old != NULL ? catalog_value_clone(old) : catalog_map_new();
		struct catalog_value *columns = catalog_value_new_list();
		char path[KEY_BYTES];
		const char *text;

		snprintf(path, sizeof path, "/columns/%zu", i);
		text = catalog_value_text(catalog_value_get(fields, path));
		if (text != NULL)
			editor_form_tree_remove(work, "@typed", path + 1);
		r = show(old, &shown);
		if (r == 0 && text != NULL &&
		    !editor_form_text_is_same((char *)shown.bytes, text) &&
		    (r = parse(text, columns)) == 0) {
			catalog_map_put(&r, table, "columns", catalog_value_clone(columns));
			editor_form_tree_unset(table, EDITOR_FORM_GRID_UNCONFIRMED);
			is_changed = true;
		} else if (r >= 0 && old != NULL) {
			r = editor_form_grid_apply(table, strrchr(path, '/') + 1, fields) != 0
				    ? -ENOMEM
				    : r;
			is_changed |= !catalog_values_match(table, old);
		}
		if (r > 0)
			r = editor_form_tree_keep_invalid(work, path + 1, text, r);
		if (table == NULL || catalog_value_count(catalog_value_get(table, "columns")) > 0)
			catalog_map_push(&r, tables,
					 table != NULL ? catalog_value_clone(table) : NULL);
		catalog_value_free(table);
		catalog_value_free(columns);
	}
	if (r == 0 && is_changed && catalog_value_count(tables) == 0)
		editor_form_tree_remove(work, "extra", CATALOG_COLUMNS_KEY);
	else if (r == 0 && is_changed)
		r = editor_form_tree_set(work, "extra", CATALOG_COLUMNS_KEY,
					 catalog_value_clone(tables));
	catalog_value_free(tables);
	catalog_buffer_close(&shown);
	return r != 0 ? r : editor_form_grid_apply_files(work, fields);
}

void editor_form_columns_add(struct node_page *page, struct node_view *view,
			     struct node_view *errors, const struct catalog_value *work)
{
	struct node_view *list = node_view_list(view, "tables");
	struct catalog_buffer text = {0};
	bool is_open = false;

	for (size_t i = 0, count = count_fields(work); i < count; i++) {
		const struct catalog_value *table = catalog_values_at(tables_of(work), i), *typed;
		struct node_view *item = node_view_map(list, NULL);
		char key[KEY_BYTES];
		size_t error;

		snprintf(key, sizeof key, "/columns/%zu", i);
		typed = catalog_value_get(catalog_value_get(work, "@typed"), key + 1);
		error = catalog_value_get_count(typed, "error") % COUNT(messages);
		node_view_print(item, "index", "%zu", i);
		node_view_text(item, "table", catalog_value_get_text(table, "name"));
		editor_form_grid_add(item, table, strrchr(key, '/') + 1, NULL, NULL);
		is_open |= typed != NULL;
		if (show(table, &text) != 0)
			node_view_fail(view);
		else
			node_view_text(item, "value",
				       typed != NULL ? catalog_value_get_text(typed, "text")
						     : (const char *)text.bytes);
		if (error != VALID)
			editor_form_rows_add_error(page, item, errors, key, NODE_WORDS("Columns"),
						   messages[error]);
	}
	node_view_flag(view, "open", is_open);
	node_view_flag(view, "has_columns", is_open || tables_of(work) != NULL);
	catalog_buffer_close(&text);
}
