/* The spool maps a position to (row number, cells), and an id to one byte for each of its rows.
 * Position keys start with a NUL, so they differ from every id. */
#include "tools/editor/workbook/table.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/span.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/workbook/marker.h"
#include "node/http/page/words.h"
#include "tools/editor/draft/plan.h"
#include "tools/editor/workbook/cell.h"

#define BLANK           " \t\r\n"
#define POSITION_BYTES  8
#define HEADER_ROWS_MAX 20  /* a title or notes may stand above the header */
#define TEXT_BYTES_MAX  400 /* of a marker cell, or a heading to report */
#define DIGITS_MAX      18

#define BAD_HEADER                                                                                 \
	NODE_WORDS("A column heading is missing or damaged. Restore the text in square brackets, " \
		   "or download the workbook again.")

static_assert(NODE_READER_CELLS_COLUMNS_MAX <= EDITOR_WORKBOOK_COLUMNS_MAX, "a header must fit");

static int refuse(struct editor_workbook_table *table, const char *refusal, const char *detail,
		  const char *subject)
{
	table->refusal = refusal;
	return node_error_set(table->error, -EBADMSG, "%s%s", detail, subject);
}

int editor_workbook_table_version(const char *text, int64_t *ret_entry)
{
	size_t digits = strspn(text += strspn(text, BLANK), "0123456789");
	const char *end = text + digits;

	if (*text == '\0')
		return -ENOENT;
	if (*end == '.')
		end += 1 + strspn(end + 1, "0");
	if (digits == 0 || digits > DIGITS_MAX || end[strspn(end, BLANK)] != '\0')
		return -EBADMSG;
	*ret_entry = strtoll(text, NULL, 10);
	return 0;
}

/* --- the marker ------------------------------------------------------------------------------ */

static int take_marker(struct editor_workbook_table *table, const struct node_reader_cells_row *row)
{
	const char *key = row->count > 0 ? row->cells[0].text : "";
	struct catalog_value *list;
	int r = 0;

	if (table->sheet_rows == 1 && strcmp(key, CATALOG_READER_MARKER_FORMAT) != 0)
		return -ENOENT;
	table->is_ours = true;
	for (size_t i = 0; i < row->count; i++)
		if (strlen(row->cells[i].text) > TEXT_BYTES_MAX)
			return 0;
	if (row->count < 2 || table->sheet_rows > CATALOG_READER_MARKER_ROWS_MAX)
		return 0;
	if (row->count == 2)
		return catalog_value_set(table->marker, key,
					 catalog_value_new_string(row->cells[1].text));
	list = catalog_value_take(table->choices, key);
	list = list != NULL ? list : catalog_value_new_list();
	catalog_map_push(&r, list,
			 editor_workbook_cell_choice(row->cells[1].text, row->cells[2].text));
	catalog_map_put(&r, table->choices, key, list);
	return r;
}

static int check_marker(struct editor_workbook_table *table)
{
	const struct catalog_value *marker = table->marker;
	const char *format = catalog_value_get_text(marker, CATALOG_READER_MARKER_FORMAT);
	const char *member = catalog_value_get_text(marker, CATALOG_READER_MARKER_MEMBER);
	const char *federation = catalog_value_get_text(marker, CATALOG_READER_MARKER_FEDERATION);
	const char *foreign = NODE_WORDS("This workbook belongs to another member. Upload it in "
					 "that member's editor, or download your own workbook.");

	if (!table->is_ours)
		return -ENOENT;
	if (strcmp(format, CATALOG_READER_MARKER_FORMAT_1) != 0)
		return refuse(table,
			      NODE_WORDS("This workbook is from a newer version of the editor. "
					 "Download the workbook again."),
			      "unsupported workbook format: ", format);
	if (strcmp(federation, table->federation) != 0)
		return refuse(table, foreign, "the workbook is from the federation ", federation);
	if (strcmp(member, table->member) != 0)
		return refuse(table, foreign, "the workbook is from the member ", member);
	if (editor_workbook_table_version(
		    catalog_value_get_text(marker, CATALOG_READER_MARKER_NEWEST), &table->newest) !=
	    0)
		table->newest = EDITOR_ENTRY_NONE;
	table->salt = catalog_value_get_text(marker, CATALOG_READER_MARKER_SALT);
	return 0;
}

/* --- the header ------------------------------------------------------------------------------ */

/* The instructions mention keys, but in rows of one cell. */
static bool is_header(const struct node_reader_cells_row *row)
{
	struct editor_workbook_column column;
	size_t keys = 0;

	for (size_t i = 0; i < row->count; i++)
		keys += editor_workbook_columns_parse(row->cells[i].text, &column) == 0;
	return keys >= 2;
}

static int take_header(struct editor_workbook_table *table, const struct node_reader_cells_row *row)
{
	struct editor_workbook_columns *columns = &table->columns;

	if (columns->count > 0)
		return refuse(table,
			      NODE_WORDS("The workbook has more than one sheet of datasets. Delete "
					 "or hide the copies."),
			      "several sheets have column keys", "");
	columns->count = row->count;
	for (size_t i = 0; i < row->count; i++) {
		struct editor_workbook_column *column = &columns->list[i];
		char key[EDITOR_WORKBOOK_KEY_BYTES];

		/* A misspelt key must not pass as a column of notes: its edits would be lost. */
		if (editor_workbook_columns_parse(row->cells[i].text, column) != 0 &&
		    strchr(row->cells[i].text, '[') != NULL)
			return refuse(table, BAD_HEADER, "unknown column key in the heading ",
				      row->cells[i].text);
		if (column->field == NULL && row->cells[i].text[0] != '\0' &&
		    strlen(row->cells[i].text) <= TEXT_BYTES_MAX &&
		    catalog_value_append(table->ignored,
					 catalog_value_new_string(row->cells[i].text)) != 0)
			return -ENOMEM;
		for (size_t k = 0; column->field != NULL && k < i; k++) {
			if (columns->list[k].field != column->field ||
			    strcmp(columns->list[k].language, column->language) != 0)
				continue;
			editor_workbook_columns_key(column, key);
			return refuse(table,
				      NODE_WORDS("Two columns have the same text in square "
						 "brackets. Delete one of them."),
				      "duplicate column key: ", key);
		}
	}
	table->is_in_table = true;
	if (table->newest < 0)
		return 0;
	if (editor_workbook_columns_find(columns, EDITOR_WORKBOOK_ID) == columns->count)
		return refuse(table, BAD_HEADER, "missing column: ", "[id]");
	if (editor_workbook_columns_find(columns, EDITOR_WORKBOOK_VERSION) == columns->count)
		return refuse(table, BAD_HEADER, "missing column: ", "[version]");
	return 0;
}

/* --- rows ------------------------------------------------------------------------------------ */

static struct catalog_span position_key(uint64_t position, uint8_t room[POSITION_BYTES])
{
	(void)catalog_number_put(room, position, POSITION_BYTES); /* it fits */
	return (struct catalog_span){room, POSITION_BYTES};
}

static void find_id(const struct editor_workbook_table *table, const struct catalog_value *cells,
		    char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	size_t i = editor_workbook_columns_find(&table->columns, EDITOR_WORKBOOK_ID);

	if (i >= catalog_value_count(cells) ||
	    catalog_id_make(catalog_value_text(catalog_value_at(cells, i, NULL)), ret_id) != 0)
		ret_id[0] = '\0';
}

/* A link that is pasted from a browser shows the title of its page.  If the text is an address, it
 * has priority: editing a cell does not update its link. */
static const char *text_of(const struct editor_workbook_column *column, const char *text,
			   const char *link)
{
	if (column->field == NULL || column->field->shape == EDITOR_WORKBOOK_NOTE)
		return "";
	return column->property != NULL && column->property->type == CATALOG_PROPERTY_URL &&
			       strstr(text, "://") == NULL && text[0] != '\0' &&
			       (strchr(text, '.') == NULL || strchr(text, ' ') != NULL) &&
			       catalog_url_check(link) == 0
		       ? link
		       : text;
}

static int store_row(struct editor_workbook_table *table, uint64_t number,
		     const struct catalog_value *cells)
{
	char id[CATALOG_ID_BYTES_MAX + 1];
	uint8_t key[POSITION_BYTES];
	int r;

	if (table->count == EDITOR_PLAN_ITEMS_MAX)
		return node_error_set(table->error, -E2BIG, "the workbook has more than %d rows",
				      EDITOR_PLAN_ITEMS_MAX);
	table->record.len = 0;
	r = catalog_buffer_append(&table->record, &number, sizeof number);
	if (r == 0)
		r = catalog_value_encode(cells, &table->record);
	if (r == 0)
		r = catalog_reader_spool_add(table->spool, position_key(table->count++, key),
					     catalog_buffer_span(&table->record));
	find_id(table, cells, id);
	return r != 0 || id[0] == '\0' ? r
				       : catalog_reader_spool_add(table->spool, catalog_span_of(id),
								  catalog_span_of("+"));
}

/* A new row that is struck or hidden is left out.  The others are read, because a filter may hide a
 * row whose access has just been restricted. */
static bool is_left_out(const struct editor_workbook_table *table,
			const struct node_reader_cells_row *row)
{
	size_t i = editor_workbook_columns_find(&table->columns, EDITOR_WORKBOOK_VERSION);
	int64_t entry;

	return row->is_marked &&
	       (i >= row->count ||
		editor_workbook_table_version(row->cells[i].text, &entry) == -ENOENT);
}

static int take_cells(struct editor_workbook_table *table, const struct node_reader_cells_row *row)
{
	struct catalog_value *cells = catalog_value_new_list();
	bool is_empty = !row->is_unreadable;
	int r = cells == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < row->count && i < table->columns.count; i++) {
		const char *text =
			text_of(&table->columns.list[i], row->cells[i].text, row->cells[i].link);

		is_empty = is_empty && text[strspn(text, BLANK)] == '\0';
		r = catalog_value_append(cells, catalog_value_new_string(text));
	}
	if (r == 0 && !is_empty)
		r = store_row(table, row->number, cells);
	catalog_value_free(cells);
	return r;
}

static int take_row(void *arg, const struct node_reader_cells_row *row)
{
	struct editor_workbook_table *table = arg;

	table->sheet_rows++;
	if (table->sheets == 0)
		return take_marker(table, row);
	if (table->is_in_table)
		return is_left_out(table, row) ? 0 : take_cells(table, row);
	return table->sheet_rows <= HEADER_ROWS_MAX && is_header(row) ? take_header(table, row) : 0;
}

/* A formula with an error reads as an empty cell, which would delete the value. */
static int end_sheet(void *arg, uint64_t formula_errors)
{
	struct editor_workbook_table *table = arg;
	bool has_errors = table->is_in_table && formula_errors > 0;

	table->is_in_table = false;
	table->sheet_rows = 0;
	if (table->sheets++ == 0)
		return check_marker(table);
	if (!has_errors)
		return 0;
	table->refusal =
		NODE_WORDS("Some formulas have no result, or an error such as #N/A. Correct "
			   "them and save the workbook again.");
	return node_error_set(table->error, -EBADMSG, "cells without a value: %" PRIu64,
			      formula_errors);
}

int editor_workbook_table_init(struct editor_workbook_table *table,
			       struct node_reader_cells_handler *ret_handler)
{
	*ret_handler = (struct node_reader_cells_handler){take_row, end_sheet, table};
	table->marker = catalog_value_new_map();
	table->choices = catalog_value_new_map();
	table->ignored = catalog_value_new_list();
	if (table->ignored == NULL || table->marker == NULL || table->choices == NULL)
		return -ENOMEM;
	return catalog_reader_spool_new(table->temporary_dir, &table->spool);
}

void editor_workbook_table_close(struct editor_workbook_table *table)
{
	catalog_value_free(table->marker);
	catalog_value_free(table->choices);
	catalog_value_free(table->ignored);
	catalog_reader_spool_free(table->spool);
	catalog_buffer_close(&table->record);
}

int editor_workbook_table_finish(struct editor_workbook_table *table)
{
	if (table->columns.count == 0)
		return refuse(table, BAD_HEADER, "no visible sheet has column keys", "");
	if (table->count == 0)
		return refuse(table,
			      NODE_WORDS("The workbook has no datasets. Add a row for each dataset "
					 "and upload it again."),
			      "no rows below the header", "");
	return catalog_reader_spool_sort(table->spool);
}

int editor_workbook_table_get(struct editor_workbook_table *table, uint64_t i,
			      struct editor_workbook_table_row *ret_row)
{
	const size_t head = sizeof ret_row->number;
	uint8_t key[POSITION_BYTES];
	struct catalog_span record;
	int r = catalog_reader_spool_seek(table->spool, position_key(i, key));

	if (r == 0)
		r = catalog_reader_spool_next(table->spool, &record);
	if (r != 0)
		return r;
	memcpy(&ret_row->number, record.bytes, head);
	r = catalog_value_decode((struct catalog_span){record.bytes + head, record.len - head},
				 &ret_row->cells);
	if (r == 0)
		find_id(table, ret_row->cells, ret_row->id);
	return r;
}

int editor_workbook_table_uses(struct editor_workbook_table *table, const char *id)
{
	struct catalog_span value;
	int uses = 0, r = catalog_reader_spool_seek(table->spool, catalog_span_of(id));

	while (r == 0 && uses < 2 && (r = catalog_reader_spool_next(table->spool, &value)) == 0)
		uses++;
	return r == 0 || r == -ENOENT ? uses : r;
}
