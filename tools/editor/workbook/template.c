#include "tools/editor/workbook/template.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "node/http/page/words.h"

bool editor_workbook_template_is(const struct editor_workbook_table *table)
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

int editor_workbook_template_convert(struct editor_workbook_table *table,
				     struct catalog_buffer *ret_csv)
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
