#include "tools/editor/secretariat/sheet.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/reader/cells.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/inbox/text.h"

#define COLUMNS_MAX         100                  /* others are ignored */
#define TEXT_BYTES_MAX      ((size_t)600 * 1000) /* the table must fit into a form */
#define READING_MS_MAX      60000
#define TEMPORARY_BYTES_MAX ((uint64_t)256 * 1024 * 1024)
#define SEPARATORS          " ,;:<>()[]\"/"

/* The concepts are the fields, followed by less specific headings for the title. */
extern const struct catalog_wordlist catalog_list_register_columns;

struct reading {
	struct editor_sheet *sheet;
	size_t len;
	int heading_count; /* of the best header so far */
	bool has_address, is_done;
};

const char *editor_sheet_cell(const struct catalog_value *row, int column)
{
	const char *text = column >= 0 && (size_t)column < catalog_value_count(row)
				   ? catalog_value_text(catalog_value_at(row, (size_t)column, NULL))
				   : NULL;

	return text != NULL ? text : "";
}

bool editor_sheet_address(const char *cell, char ret_address[EDITOR_STORE_EMAIL_BYTES])
{
	for (size_t len; *(cell += strspn(cell, SEPARATORS)) != '\0'; cell += len) {
		len = strcspn(cell, SEPARATORS);
		snprintf(ret_address, EDITOR_STORE_EMAIL_BYTES, "%.*s", (int)len, cell);
		if (len < EDITOR_STORE_EMAIL_BYTES && editor_outbox_is_address(ret_address))
			return true;
	}
	ret_address[0] = '\0';
	return false;
}

static int field_of(const char *heading)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const struct catalog_wordlist_entry *entry;

	catalog_heading_normalise(heading, strlen(heading), normal);
	entry = catalog_wordlist_find(&catalog_list_register_columns, normal, strlen(normal));
	return entry != NULL ? entry->concept_index : -1;
}

/* Start again with a header, which is taken. */
static int restart(struct reading *reading, struct catalog_value *header, int heading_count)
{
	int r = 0;

	catalog_value_free(reading->sheet->table);
	*reading = (struct reading){.sheet = reading->sheet, .heading_count = heading_count};
	reading->sheet->table = catalog_value_new_list();
	catalog_map_push(&r, reading->sheet->table, header);
	return r;
}

/* The header is the last row before the first address that has the most known headings. */
static int take_row(void *arg, const struct node_reader_cells_row *row)
{
	struct catalog_value *cells = catalog_value_new_list();
	char address[EDITOR_STORE_EMAIL_BYTES];
	struct reading *reading = arg;
	int headings = 0, filled = 0, r = row->is_unreadable ? -EBADMSG : 0;
	bool has_address = false;

	for (size_t i = 0; r == 0 && i < row->count && i < COLUMNS_MAX; i++) {
		char *text = editor_inbox_text_clean(row->cells[i].text, false);

		catalog_map_push(&r, cells, text != NULL ? catalog_value_new_string(text) : NULL);
		if (r == 0 && text != NULL && text[0] != '\0') {
			filled++;
			headings += field_of(text) >= 0;
			has_address |= editor_sheet_address(text, address);
			reading->len += strlen(text);
		}
		free(text);
	}
	has_address &= filled > 1; /* a note may have one */
	reading->sheet->has_other_sheets |= reading->is_done && has_address;
	if (r != 0 || filled == 0 || reading->is_done) {
		catalog_value_free(cells);
		return reading->is_done ? 0 : r;
	}
	reading->has_address |= has_address;
	if (!reading->has_address && headings >= reading->heading_count)
		return restart(reading, cells, headings);
	r = catalog_value_append(reading->sheet->table, cells);
	return r == 0 && (reading->len > TEXT_BYTES_MAX ||
			  catalog_value_count(reading->sheet->table) > EDITOR_SHEET_ROWS_MAX + 1)
		       ? -E2BIG
		       : r;
}

static int end_sheet(void *arg, uint64_t formula_errors)
{
	struct reading *reading = arg;

	(void)formula_errors; /* those rows lack a value, which the officer sees */
	reading->is_done = reading->has_address;
	return reading->is_done ? 0 : restart(reading, catalog_value_new_list(), 0);
}

/* How well a cell suits a field: a title is the longest other text. */
static size_t score(enum editor_sheet_field field, const char *cell)
{
	char address[EDITOR_STORE_EMAIL_BYTES], code[3];

	if (field == EDITOR_SHEET_EMAIL)
		return editor_sheet_address(cell, address);
	if (field == EDITOR_SHEET_COUNTRY)
		return catalog_reader_country_find(cell, code) == 0;
	return strpbrk(cell, "@/") == NULL ? strlen(cell) : 0;
}

static void guess_column(struct editor_sheet *sheet, enum editor_sheet_field field)
{
	size_t best = 0;

	for (int column = 0; column < COLUMNS_MAX; column++) {
		size_t sum = 0;
		bool is_used = false;

		for (size_t i = 0; i < EDITOR_SHEET_FIELDS; i++)
			is_used |= sheet->columns[i] == column;
		for (size_t i = 1; i < catalog_value_count(sheet->table); i++)
			sum += score(
				field,
				editor_sheet_cell(catalog_value_at(sheet->table, i, NULL), column));
		if (sum > best && !is_used) {
			best = sum;
			sheet->columns[field] = column;
		}
	}
}

int editor_sheet_read(struct editor_request *request, struct editor_sheet *ret_sheet)
{
	const struct node_reader_options limits = {.temporary_bytes = TEMPORARY_BYTES_MAX,
						   .total_ms = READING_MS_MAX};
	struct reading reading = {.sheet = ret_sheet};
	struct node_reader *reader = NULL;
	int columns[EDITOR_SHEET_FIELDS + 1], r;

	*ret_sheet = (struct editor_sheet){0};
	r = restart(&reading, catalog_value_new_list(), 0);
	if (r == 0)
		r = node_reader_new(&limits, &reader);
	if (r == 0)
		r = node_reader_cells_read(
			reader, request->upload.fd, "",
			&(struct node_reader_cells_handler){take_row, end_sheet, &reading},
			&request->error);
	node_reader_free(reader);
	if (r != 0 || !reading.has_address)
		return r != 0 ? r : -ENOENT;
	memset(columns, -1, sizeof columns);
	for (int i = COLUMNS_MAX - 1; i >= 0; i--) {
		int field = field_of(editor_sheet_cell(catalog_value_first(ret_sheet->table), i));

		if (field >= 0)
			columns[field] = i;
	}
	if (columns[EDITOR_SHEET_TITLE] < 0)
		columns[EDITOR_SHEET_TITLE] = columns[EDITOR_SHEET_FIELDS];
	memcpy(ret_sheet->columns, columns, sizeof ret_sheet->columns);
	for (int field = EDITOR_SHEET_EMAIL; field >= EDITOR_SHEET_TITLE; field--)
		if (columns[field] < 0)
			guess_column(ret_sheet, (enum editor_sheet_field)field);
	return 0;
}
