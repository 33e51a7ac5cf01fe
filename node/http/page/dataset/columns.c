#include "node/http/page/dataset/columns.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/attached.h"
#include "node/budget.h"
#include "node/http/page/language.h"

#define SCANNED_MAX    500 /* columns that are matched by name; as in assets/data/table.mjs */
#define PROBED         8   /* columns that decide whether a table describes a file */
#define SHOWN          20  /* columns above a fold */
#define DETECTED_BYTES 512 /* of the descriptions, for finding their language */

struct line {
	struct catalog_column column;
	const char *kind; /* a SignedType of assets/data/values.mjs; NULL unless it was scanned */
	size_t position;  /* in the file */
};

static const struct type {
	const char *kind, *spellings, *label;
} types[] = {
	{"string", "string text", NODE_WORDS("text")},
	{"integer", "integer int", NODE_WORDS("whole number")},
	{"number", "number numeric", NODE_WORDS("number")},
	{"boolean", "boolean bool", NODE_WORDS("yes or no")},
	{"date", "date", NODE_WORDS("date")},
	{"datetime", "datetime timestamp", NODE_WORDS("date and time")},
};

/* NULL for any other type, such as "varchar(20)", which says more as it is. */
static const struct type *find_type(const char *name)
{
	for (size_t i = 0; i < COUNT(types) && name[0] != '\0' && strchr(name, ' ') == NULL; i++)
		if (catalog_one_of_words(name, types[i].spellings))
			return &types[i];
	return NULL;
}

/* The position of the column with a name or title, or SIZE_MAX. */
static size_t find_column(const struct catalog_columns_table *table, const char *name,
			  size_t likely)
{
	size_t count = table->count < SCANNED_MAX ? table->count : SCANNED_MAX;

	for (size_t i = likely; i < likely + count && name[0] != '\0'; i++) {
		struct catalog_column column = catalog_columns_at(table, i % count);

		if (strcmp(column.name, name) == 0 || strcmp(column.title, name) == 0)
			return i % count;
	}
	return SIZE_MAX;
}

static const char *scanned_text(const struct catalog_scanned *scan, size_t i, const char *key)
{
	return catalog_value_get_text(catalog_value_at(catalog_scanned_columns(scan), i, NULL),
				      key);
}

/* Describe column i of a scan.  A stated type that differs from the scan's overrides it.  Numbers
 * with gaps such as "NA" are signed as strings, with a hint. */
static struct line add_types(const struct catalog_scanned *scan, size_t i,
			     const struct catalog_columns_table *const stated[2])
{
	const struct catalog_value *hints = catalog_value_get(scan->table, "hints");
	const char *hint = i < catalog_value_count(hints)
				   ? catalog_value_text(catalog_value_at(hints, i, NULL))
				   : NULL;
	const char *scanned = scanned_text(scan, i, "type");
	bool is_text = strcmp(scanned, "string") == 0;
	bool has_hint = is_text && hint != NULL && catalog_one_of_words(hint, "integer number");
	struct line line = {{scanned_text(scan, i, "name"), "", has_hint ? hint : scanned, ""},
			    .position = i};
	const struct type *type = find_type(line.column.type);

	line.kind = type == NULL || (is_text && !has_hint) ? "any" : type->kind;
	for (size_t k = 0; k < 2; k++) {
		size_t at = find_column(stated[k], line.column.name, i);
		struct catalog_column column;

		if (at == SIZE_MAX)
			continue;
		column = catalog_columns_at(stated[k], at);
		if (column.description[0] != '\0')
			line.column.description = column.description;
		if (strcmp(column.name, line.column.name) == 0 && column.title[0] != '\0')
			line.column.title = column.title;
		type = find_type(column.type);
		if (column.type[0] == '\0' || (type != NULL && strcmp(type->kind, scanned) == 0))
			continue;
		line.column.type = column.type;
		if (type != NULL || strcasestr(column.type, "char") != NULL)
			line.kind = type != NULL ? type->kind : "string";
	}
	return line;
}

static const char *about(const struct line *line)
{
	return line->column.description[0] != '\0' ? line->column.description : line->column.title;
}

/* Add the data of columns.html. */
static void add_lines(const struct node_page *page, struct node_view *view, const char *lang,
		      const struct line *lines, size_t count, bool is_typed)
{
	struct node_view *list = node_view_list(view, "columns");
	bool is_described = false;

	for (const struct line *line = lines; line < lines + count && !node_budget_is_spent();
	     line++) {
		const struct type *type = find_type(line->column.type);
		struct node_view *row = node_view_map(list, NULL);

		node_view_text(row, "name", line->column.name);
		node_view_text(row, "type",
			       type != NULL ? node_words_text(page->words, type->label)
					    : line->column.type);
		node_view_text(row, "kind", line->kind);
		node_view_print(row, "position", "%zu", line->position);
		node_view_text(row, "about", about(line));
		node_language_mark(page, row, node_language_of_text(about(line), NULL, lang));
		is_typed |= line->column.type[0] != '\0';
		is_described |= about(line)[0] != '\0';
	}
	node_view_number(view, "count", (int64_t)count);
	node_view_flag(view, "typed", is_typed);
	node_view_flag(view, "described", is_described);
}

bool node_columns_add(const struct node_page *page, struct node_view *view,
		      const struct catalog_value *listing,
		      const struct catalog_columns_table *table, const struct catalog_value *file,
		      const struct catalog_scanned *scan, size_t unfolded_max)
{
	size_t scanned = scan != NULL ? catalog_value_count(catalog_scanned_columns(scan)) : 0;
	struct line *lines = calloc(scanned + table->count + 1, sizeof *lines);
	const char *lang = node_language_of_listing(listing);
	bool is_merged[SCANNED_MAX] = {false}, omits = false, is_whole = true;
	bool is_sample = scan != NULL && catalog_attached_is_sample(listing, file);
	struct catalog_columns_table own = {0};
	char text[DETECTED_BYTES] = " ";
	size_t count = 0, shown;

	if (lines == NULL) {
		node_view_fail(view);
		return false;
	}
	if (!catalog_columns_of_file(file, &own))
		own.count = 0;
	for (size_t i = 0; i < own.count; i++)
		omits |= catalog_columns_is_left_out(&own, i);
	for (size_t i = 0; i < scanned && i < SCANNED_MAX && !node_budget_is_spent(); i++) {
		size_t at = find_column(table, scanned_text(scan, i, "name"), i);

		if (at != SIZE_MAX)
			is_merged[at] = true;
		if (!catalog_columns_is_left_out(&own, i))
			lines[count++] = add_types(
				scan, i, (const struct catalog_columns_table *[]){&own, table});
	}
	for (size_t i = 0; i < table->count; i++) {
		if ((i < SCANNED_MAX && is_merged[i]) || catalog_columns_is_left_out(table, i))
			continue;
		if (is_sample)
			is_whole = false;
		else
			lines[count++].column = catalog_columns_at(table, i);
	}
	node_view_flag(view, "omits", omits);
	node_view_count(view, "column_count", (int64_t)count);
	node_view_text(view, "remark", table->description);
	node_language_mark(page, view, node_language_of_text(table->description, NULL, lang));
	/* One description is often too short for detection, so the first ones are joined. */
	for (size_t i = 0, len = 0; i < count && i < SHOWN && len < sizeof text; i++)
		len += (size_t)snprintf(text + len, sizeof text - len, "%s ",
					lines[i].column.description);
	lang = node_language_of_text(text, NULL, lang);
	shown = count > unfolded_max ? SHOWN : count;
	add_lines(page, view, lang, lines, shown, scan != NULL);
	if (shown < count)
		add_lines(page, node_view_map(view, "rest"), lang, lines + shown, count - shown,
			  scan != NULL);
	free(lines);
	return is_whole;
}

struct catalog_columns_table node_columns_find(const struct catalog_value *listing,
					       const struct catalog_value *file,
					       const struct catalog_scanned *scan)
{
	size_t count = catalog_value_count(catalog_scanned_columns(scan));
	struct catalog_columns_table table = {0};

	count = count < PROBED ? count : PROBED;
	while (catalog_columns_next(listing, &table) && table.file == NULL &&
	       !node_budget_is_spent()) {
		size_t found = 0;

		for (size_t i = 0; i < count; i++)
			found += find_column(&table, scanned_text(scan, i, "name"), i) != SIZE_MAX;
		if (2 * found > (count < table.count ? count : table.count))
			return table;
	}
	return catalog_columns_of_file(file, &table)
		       ? table
		       : (struct catalog_columns_table){.name = "", .description = ""};
}

void node_columns_add_texts(struct node_view *view, const struct catalog_value *listing,
			    const struct catalog_value *file, const struct catalog_scanned *scan)
{
	const struct catalog_value *hints = catalog_value_get(scan->table, "hints");
	size_t count = catalog_value_count(catalog_scanned_columns(scan));
	struct catalog_columns_table own = {0}, table = node_columns_find(listing, file, scan);
	struct node_view *list = NULL, *texts = NULL;
	bool is_workbook =
		catalog_one_of_words(catalog_value_get_text(scan->table, "format"), "xlsx xls ods");
	bool has_markers = false, has_numbers = false;

	if (!catalog_columns_of_file(file, &own))
		own.count = 0;
	for (size_t i = 0; i < count && i < SCANNED_MAX && !node_budget_is_spent(); i++) {
		const char *hint = catalog_value_text(catalog_values_at(hints, i));
		struct line line =
			add_types(scan, i, (const struct catalog_columns_table *[]){&own, &table});
		struct node_view *item;
		char *end;

		has_numbers |= strtoul(line.column.name, &end, 10) < count && *end == '\0';
		hint = hint != NULL ? hint : "";
		/* A workbook's hints do not say which of its texts pandas would change. */
		if (!catalog_one_of_words(line.kind, is_workbook ? "string any" : "string") &&
		    (strcmp(hint, "fragile") != 0 || strcmp(line.kind, "number") == 0)) {
			has_markers |= hint[0] != '\0';
			continue;
		}
		if (list == NULL) {
			texts = node_view_map(view, "as_text");
			list = node_view_list(texts, "columns");
		}
		item = node_view_map(list, NULL);
		node_view_print(item, "from_0", "%zu", i);
		node_view_print(item, "from_1", "%zu", i + 1);
	}
	if (list != NULL) {
		node_view_print(texts, "width", "%zu", count);
		node_view_flag(texts, "has_markers", has_markers);
	}
	/* pandas would take the position 1 for a column with the heading 1. */
	node_view_flag(view, "by_position", is_workbook && count > 0 && !has_numbers);
}
