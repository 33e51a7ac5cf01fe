#include "catalog/export/table.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/attached.h"

#define PADDING_MAX      32  /* empty columns that get a field */
#define COMMENT_ROWS_MAX 100 /* frictionless compares no header below this row */

static const char *find_word(const char *const *words, size_t count, const char *text)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(words[i], text) == 0)
			return words[i];
	return NULL;
}

/* The steward may have corrected the types of an attached file. */
static const struct catalog_value *corrected(const struct catalog_value *distribution,
					     const struct catalog_value *columns)
{
	const struct catalog_value *stated = catalog_value_get(
		catalog_value_get(catalog_value_get(distribution, "extra"), "schema"), "fields");
	struct catalog_attached file;
	bool is_same =
		columns != NULL && catalog_value_type(stated) == CATALOG_VALUE_LIST &&
		catalog_value_count(stated) == catalog_value_count(columns) &&
		catalog_attached_parse(catalog_value_get_text(distribution, "downloadURL"), &file);

	for (size_t i = 0; is_same && i < catalog_value_count(columns); i++)
		is_same = strcmp(catalog_value_get_text(catalog_value_at(stated, i, NULL), "name"),
				 catalog_value_get_text(catalog_value_at(columns, i, NULL),
							"name")) == 0;
	return is_same ? stated : columns;
}

bool catalog_export_table_read(const struct catalog_value *distribution,
			       struct catalog_export_table *ret_table)
{
	static const char *const formats[] = {"csv", "tsv", "xlsx", "xls", "ods", "docx"};
	const struct catalog_scanned *scan = &ret_table->scan;

	*ret_table = (struct catalog_export_table){0};
	if (!catalog_scanned_read(distribution, &ret_table->scan))
		return false;
	ret_table->format =
		find_word(formats, COUNT(formats), catalog_value_get_text(scan->table, "format"));
	ret_table->columns = corrected(distribution, catalog_scanned_columns(scan));
	return true;
}

static const char *text_of(const struct catalog_export_table *table, size_t position,
			   const char *key)
{
	return catalog_value_get_text(catalog_value_at(table->columns, position, NULL), key);
}

/* An element of the list "headings" or "hints"; "" if there is none. */
static const char *element_of(const struct catalog_export_table *table, size_t position,
			      const char *key)
{
	const struct catalog_value *list = catalog_value_get(table->scan.table, key);
	const char *text = position < catalog_value_count(list)
				   ? catalog_value_text(catalog_value_at(list, position, NULL))
				   : NULL;

	return text != NULL ? text : "";
}

static const char *heading_of(const struct catalog_export_table *table, size_t position)
{
	return catalog_value_get(table->scan.table, "headings") != NULL
		       ? element_of(table, position, "headings")
		       : text_of(table, position, "name");
}

static const char *type_of(const struct catalog_export_table *table, size_t position)
{
	static const char *const types[] = {"boolean", "date", "datetime", "integer",
					    "number",  "time", "year",     "string"};
	const char *type = find_word(types, COUNT(types), text_of(table, position, "type"));

	/* frictionless reads a workbook's number in a string column as a missing value. */
	return type == NULL || strcmp(element_of(table, position, "hints"), "mixed") == 0 ? "any"
											  : type;
}

static bool has_decimal_comma(const struct catalog_export_table *table, size_t position)
{
	return table->scan.dialect.decimal[0] == ',' &&
	       strcmp(type_of(table, position), "number") == 0;
}

/* --- Frictionless ---------------------------------------------------------------------------- */

/* The number of fields, including empty columns after the last heading. */
static size_t width_of(const struct catalog_export_table *table)
{
	uint64_t width = catalog_value_get_count(table->scan.table, "width");
	size_t count = catalog_value_count(table->columns);

	return count > 0 && width > count && width - count <= PADDING_MAX ? (size_t)width : count;
}

/* Whether name is heading without its surrounding white space, which frictionless removes. */
static bool is_label(const char *name, const char *heading)
{
	size_t len = strlen(heading), start = 0, end = 0;

	for (size_t i = 0; i < len;) {
		uint32_t character = 0;
		int used = catalog_utf8_next(heading + i, len - i, &character);

		i += used > 0 ? (size_t)used : 1;
		if (!catalog_utf8_is_space(character))
			end = i;
		else if (end == 0)
			start = i;
	}
	return end > start && end - start == strlen(name) &&
	       memcmp(heading + start, name, end - start) == 0;
}

/* frictionless rejects a header that differs from the field names, so that is skipped instead. */
static bool skips_header(const struct catalog_export_table *table)
{
	const struct catalog_dialect *dialect = &table->scan.dialect;
	size_t count = catalog_value_count(table->columns);
	bool differs =
		width_of(table) > count ||
		catalog_value_count(catalog_value_get(table->scan.table, "headings")) > count;

	for (size_t i = 0; i < count && !differs; i++) {
		const char *name = text_of(table, i, "name");

		/* A workbook's 2020 may become "2020.0". */
		differs = !is_label(name, heading_of(table, i)) ||
			  (dialect->delimiter[0] == '\0' && name[0] >= '0' && name[0] <= '9');
	}
	return differs && count > 0 && table->format != NULL && dialect->header_row > 0 &&
	       dialect->header_row <= COMMENT_ROWS_MAX;
}

static struct catalog_value *make_range(uint32_t first, uint32_t last)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (uint32_t row = first; row <= last; row++)
		catalog_map_push(&r, list, catalog_value_new_int(row));
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

static struct catalog_value *make_dialect(const struct catalog_export_table *table)
{
	const char *sheet = catalog_value_get_text(table->scan.table, "sheet");
	struct catalog_value *dialect = catalog_map_new();
	uint32_t row = table->scan.dialect.header_row;

	if (table->scan.dialect.delimiter[0] != '\0')
		catalog_map_text(&dialect, "delimiter", table->scan.dialect.delimiter);
	if (skips_header(table)) {
		catalog_map_bool(&dialect, "header", false);
		catalog_map_value(&dialect, "commentRows", make_range(1, row));
	} else if (row > (table->format != NULL ? 0 : 1)) { /* otherwise frictionless guesses */
		catalog_map_value(&dialect, "headerRows", make_range(row, row));
	}
	if (table->format == NULL)
		return dialect;
	catalog_map_bool(&dialect, "skipBlankRows", true);
	if (sheet[0] != '\0') { /* the standard's key, and that of frictionless */
		catalog_map_text(&dialect, "sheetName", sheet);
		catalog_map_value(&dialect, strcmp(table->format, "ods") == 0 ? "ods" : "excel",
				  catalog_map_of("sheet", catalog_value_new_string(sheet)));
	}
	return dialect;
}

static struct catalog_value *make_field(const struct catalog_export_table *table, size_t position)
{
	struct catalog_value *field = catalog_map_new();
	char name[32];

	if (position >= catalog_value_count(table->columns)) {
		/* The scan's names never start with a space, so this is unique. */
		(void)snprintf(name, sizeof name, "field%zu", position + 1); /* it fits */
		for (size_t i = 0; i < catalog_value_count(table->columns); i++)
			if (strcmp(text_of(table, i, "name"), name) == 0)
				(void)snprintf(name, sizeof name, " field%zu", position + 1);
		catalog_map_text(&field, "name", name);
		catalog_map_text(&field, "type", "any");
		return field;
	}
	catalog_map_text(&field, "name", text_of(table, position, "name"));
	catalog_map_text(&field, "type", type_of(table, position));
	if (has_decimal_comma(table, position))
		catalog_map_text(&field, "decimalChar", ",");
	return field;
}

static struct catalog_value *make_schema(const struct catalog_export_table *table)
{
	static const char errors[][8] = {"",       "#DIV/0!", "#N/A",  "#NAME?",
					 "#NULL!", "#NUM!",   "#REF!", "#VALUE!"};
	struct catalog_value *fields = catalog_value_new_list(), *schema;
	int r = 0;

	for (size_t i = 0; i < width_of(table); i++)
		catalog_map_push(&r, fields, make_field(table, i));
	schema = catalog_map_of("fields", fields);
	if (catalog_value_get_count(table->scan.table, "error_cells") > 0)
		catalog_map_texts(&schema, "missingValues", errors[0], sizeof *errors,
				  COUNT(errors));
	if (r != 0)
		catalog_map_drop(&schema);
	return schema;
}

void catalog_export_table_describe(const struct catalog_export_table *table,
				   struct catalog_value **resource)
{
	const struct catalog_dialect *dialect = &table->scan.dialect;

	if (catalog_value_get(*resource, "format") == NULL) /* CKAN writes it in capitals */
		catalog_map_optional(resource, "format", table->format);
	if (dialect->encoding[0] != '\0')
		catalog_map_text(resource, "encoding", dialect->encoding);
	if (table->format != NULL || dialect->delimiter[0] != '\0' || dialect->header_row > 1)
		catalog_map_value(resource, "dialect", make_dialect(table));
	if (width_of(table) > 0)
		catalog_map_value(resource, "schema", make_schema(table));
}

/* --- readers without options ----------------------------------------------------------------- */

bool catalog_export_table_is_plain(const struct catalog_export_table *table)
{
	const struct catalog_dialect *dialect = &table->scan.dialect;

	assert(table->format != NULL);
	return (dialect->delimiter[0] == ',' || dialect->delimiter[0] == '\t') &&
	       strcmp(dialect->encoding, "utf-8") == 0 &&
	       catalog_value_get_count(table->scan.table, "title_rows") == 0 &&
	       catalog_value_get_count(table->scan.table, "extra_cells") == 0;
}

struct catalog_export_table_column
catalog_export_table_plain_column(const struct catalog_export_table *table, size_t position)
{
	const char *hint = element_of(table, position, "hints");
	struct catalog_export_table_column column = {text_of(table, position, "name"),
						     heading_of(table, position),
						     type_of(table, position)};

	if (strcmp(hint, "fragile") == 0)
		column.type = NULL;
	else if (strcmp(hint, "integer") == 0 || strcmp(hint, "number") == 0)
		column.type = hint;
	else if (has_decimal_comma(table, position))
		column.type = "string";
	return column;
}
