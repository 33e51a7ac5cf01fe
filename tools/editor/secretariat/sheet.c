#include "tools/editor/secretariat/sheet.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/reader/cells.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/inbox/text.h"

#define COLUMNS_MAX         100                  /* others are ignored */
#define TEXT_BYTES_MAX      ((size_t)600 * 1000) /* the table must fit into a form */
#define SKIPPED_CELLS_MAX   100000               /* before the first address, and in later sheets */
#define CELL_BYTES          1024                 /* addresses are sought in this part */
#define READING_MS_MAX      60000
#define TEMPORARY_BYTES_MAX ((uint64_t)256 * 1024 * 1024)
#define SEPARATORS          " ,;:<>()[]\"/"

extern const struct catalog_wordlist catalog_list_register_columns, catalog_list_register_countries;

/* The concepts of that list of columns are the fields, followed by these. */
enum { ANY_NAME = EDITOR_SHEET_FIELDS, QUALIFIER };

struct heading {
	int field;         /* or ANY_NAME; negative: unknown */
	bool has_language; /* as in "Name (English)" */
};

struct reading {
	struct editor_sheet *sheet;
	size_t len, skipped_cells;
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

char *editor_sheet_clean(const char *text, bool has_lines)
{
	char *copy = strdup(text), *clean, *to = copy;

	if (copy == NULL)
		return NULL;
	while (*text != '\0')
		if (strncmp(text, "\xe2\x80", 2) == 0 && (unsigned char)text[2] >= 0xaa &&
		    (unsigned char)text[2] <= 0xae)
			text += 3; /* U+202A to U+202E */
		else
			*to++ = *text++;
	*to = '\0';
	clean = editor_inbox_text_clean(copy, has_lines);
	free(copy);
	return clean;
}

/* Copy a cell with ASCII in place of full-width characters, and of other commas and spaces. */
static void narrow(const char *cell, char ret_text[CELL_BYTES])
{
	size_t len = 0, left = strlen(cell);
	uint32_t c = 0;

	for (int n; len + 4 < CELL_BYTES && (n = catalog_utf8_next(cell, left, &c)) > 0;
	     cell += n, left -= (size_t)n) {
		if (c >= 0xff01 && c <= 0xff5e)
			c -= 0xff01 - '!';
		else if (c == 0x3001 || c == 0x60c || c == 0x61b)
			c = ';';
		else if (c == 0x3002)
			c = '.';
		len += catalog_utf8_write(catalog_utf8_is_space(c) ? ' ' : c, ret_text + len);
	}
	while (left > 0 && len > 0 && strchr(SEPARATORS, ret_text[len - 1]) == NULL)
		len--; /* this word is incomplete */
	ret_text[len] = '\0';
}

unsigned editor_sheet_address(const char *cell, char ret_address[EDITOR_STORE_EMAIL_BYTES])
{
	bool follows_word = false; /* which could be the start of an address */
	char text[CELL_BYTES], word[EDITOR_STORE_EMAIL_BYTES];
	bool has_other = false;

	narrow(cell, text);
	ret_address[0] = '\0';
	for (const char *at = text; *at != '\0';) {
		size_t gap = strspn(at, SEPARATORS), len = strcspn(at + gap, SEPARATORS);
		bool is_joined = follows_word && (gap == strspn(at, " ") ||
						  (gap == 1 && strchr(",;/", *at) != NULL));
		bool is_address;

		at += gap;
		snprintf(word, sizeof word, "%.*s", (int)(len - (len > 0 && at[len - 1] == '.')),
			 at);
		is_address = len < sizeof word && editor_outbox_is_address(word);
		if (is_address && !is_joined && ret_address[0] == '\0' && word[0] != '.' &&
		    strstr(word, "..") == NULL && strstr(word, ".@") == NULL)
			memcpy(ret_address, word, sizeof word);
		has_other |= is_address && strcasecmp(word, ret_address) != 0;
		follows_word = false;
		for (const char *end = at + len; at < end; at++)
			follows_word |= isalnum((unsigned char)*at) && strchr(word, '@') == NULL;
	}
	return ret_address[0] == '\0' ? 0 : 1 + has_other;
}

bool editor_sheet_country(const char *cell, char ret_country[3])
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const char *code = cell;

	catalog_heading_normalise(cell, strlen(cell), normal);
	if (catalog_reader_country_name(cell) == NULL) /* otherwise a code, perhaps in lower case */
		code = catalog_wordlist_concept(&catalog_list_register_countries, normal);
	if (code == NULL)
		return catalog_reader_country_find(cell, ret_country) == 0;
	if (strcmp(code, "ambiguous") == 0)
		return false;
	snprintf(ret_country, 3, "%c%c", toupper(code[0]), toupper(code[1]));
	return true;
}

static int concept_of(const char *normal, size_t len)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_find(&catalog_list_register_columns, normal, len);

	return entry != NULL ? entry->concept_index : -1;
}

static struct heading heading_of(const char *text)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	size_t len;
	int field;

	catalog_heading_normalise(text, strlen(text), normal);
	len = strlen(normal);
	field = concept_of(normal, len);
	for (size_t at = 1; field < 0 && at < len && at <= catalog_list_register_columns.len_max;
	     at++) {
		int first = concept_of(normal, at),
		    second = first < 0 ? -1 : concept_of(normal + at, len - at);
		int qualified = first == QUALIFIER ? second : second == QUALIFIER ? first : -1;

		if (qualified == EDITOR_SHEET_TITLE || qualified == ANY_NAME)
			return (struct heading){qualified, true};
	}
	return (struct heading){field != QUALIFIER ? field : -1, false};
}

/* Start again with a header, which is taken. */
static int restart(struct reading *reading, struct catalog_value *header, int heading_count)
{
	int r = 0;

	catalog_value_free(reading->sheet->table);
	*reading = (struct reading){.sheet = reading->sheet,
				    .skipped_cells = reading->skipped_cells,
				    .heading_count = heading_count};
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

	if (!reading->has_address || reading->is_done)
		reading->skipped_cells += row->count + 1;
	if (reading->skipped_cells > SKIPPED_CELLS_MAX)
		r = -ECANCELED;
	for (size_t i = 0; r == 0 && i < row->count && i < COLUMNS_MAX; i++) {
		char *text = editor_sheet_clean(row->cells[i].text, false);

		catalog_map_push(&r, cells, text != NULL ? catalog_value_new_string(text) : NULL);
		if (r == 0 && text != NULL && text[0] != '\0') {
			filled++;
			headings += heading_of(text).field >= 0;
			has_address |= editor_sheet_address(text, address) > 0;
			reading->len += strlen(text);
		}
		free(text);
	}
	catalog_map_push(&r, cells, catalog_value_new_int((int64_t)row->number));
	has_address &= filled > 1; /* a note may have one */
	reading->sheet->has_other_sheets |= reading->is_done && has_address;
	if (r != 0 || filled == 0 || reading->is_done) {
		catalog_value_free(cells);
		return reading->is_done && r != -ECANCELED ? 0 : r;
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
		return editor_sheet_address(cell, address) > 0;
	if (field == EDITOR_SHEET_COUNTRY)
		return strlen(cell) != 2 || isupper((unsigned char)cell[0])
			       ? editor_sheet_country(cell, code)
			       : 0;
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

/* A second name is published, so only a heading with a language or for that field gives one.  A
 * plain "Name" beside "Institution" is often that of a person. */
static void read_header(struct editor_sheet *sheet)
{
	struct heading headings[COLUMNS_MAX];
	int columns[ANY_NAME + 1], title, *other = &columns[EDITOR_SHEET_OTHER_TITLE];

	memset(columns, -1, sizeof columns);
	for (int i = COLUMNS_MAX - 1; i >= 0; i--) {
		headings[i] = heading_of(editor_sheet_cell(catalog_value_first(sheet->table), i));
		if (headings[i].field >= 0)
			columns[headings[i].field] = i;
	}
	if (columns[EDITOR_SHEET_TITLE] < 0)
		columns[EDITOR_SHEET_TITLE] = columns[ANY_NAME];
	title = columns[EDITOR_SHEET_TITLE];
	for (int i = 0; title >= 0 && *other < 0 && i < COLUMNS_MAX; i++)
		if (i != title &&
		    (headings[i].has_language ||
		     (headings[title].has_language && headings[i].field == headings[title].field)))
			*other = i;
	memcpy(sheet->columns, columns, sizeof sheet->columns);
}

int editor_sheet_read(struct editor_request *request, struct editor_sheet *ret_sheet)
{
	const struct node_reader_options limits = {.temporary_bytes = TEMPORARY_BYTES_MAX,
						   .total_ms = READING_MS_MAX};
	struct reading reading = {.sheet = ret_sheet};
	struct node_reader *reader = NULL;
	int r;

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
	r = r == -ECANCELED ? 0 : r;
	if (r != 0 || !reading.has_address)
		return r != 0 ? r : -ENOENT;
	read_header(ret_sheet);
	for (int field = EDITOR_SHEET_EMAIL; field >= EDITOR_SHEET_TITLE; field--)
		if (ret_sheet->columns[field] < 0)
			guess_column(ret_sheet, (enum editor_sheet_field)field);
	return 0;
}
