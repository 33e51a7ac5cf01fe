#include "tools/editor/workbook/write.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <sodium.h>
#include <xlsxwriter.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/reader/workbook/marker.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/form/model.h"
#include "tools/editor/workbook/cell.h"

#define HEADER_POINTS  36
#define ROW_POINTS     48 /* three lines; automatic heights would let one row fill the window */
#define HINT_CHARS_MAX 255
#define SALT_BYTES     16
#define HELP_WIDTH     110
#define LABEL_COLUMN   'C' /* of the marker sheet */
#define GREY           0xeeeeee
#define DARK_GREY      0x555555
#define BLUE           0x1d4f7c

struct writer {
	const struct editor_workbook_content *content;
	lxw_workbook *book;
	lxw_worksheet *data, *help, *marker;
	lxw_format *text, *read_only, *heading, *bold;
	struct catalog_value *usage, *choices;
	struct editor_workbook_columns columns;
	lxw_row_t row, marker_row;
	struct catalog_buffer shown, escaped;
	int error; /* the first one */
};

static const struct {
	const char *text;
	bool is_heading, needs_listings;
} instructions[] = {
	{NODE_WORDS("How to use this workbook"), true, false},
	{NODE_WORDS(
		 "Each row of the first sheet describes one dataset. Only the title is required."),
	 false, false},
	{NODE_WORDS(
		 "Save the workbook as .xlsx and upload it in the editor. You review all changes "
		 "before they are published."),
	 false, false},
	{NODE_WORDS("Rows"), true, true},
	{NODE_WORDS(
		 "Only the cells that you change are applied. Empty a cell to delete its value."),
	 false, true},
	{NODE_WORDS("To add a dataset, add a row and leave its ID and version empty."), false,
	 true},
	{NODE_WORDS("If you delete a row, the review shows its dataset as missing, and you can "
		    "withdraw it."),
	 false, true},
	{NODE_WORDS("Do not change grey cells."), false, true},
	{NODE_WORDS("Only the first contact and the first time period of a dataset are shown. Edit "
		    "the others in the form."),
	 false, true},
	{NODE_WORDS("Columns"), true, false},
	{NODE_WORDS(
		 "You can sort rows, and move or delete columns, but keep the ID and version. Do "
		 "not change the text in square brackets in the headings."),
	 false, false},
	{NODE_WORDS("To add a language, add a column with a heading such as [title@fr], "
		    "[description@fr] or [keyword@fr]."),
	 false, false},
	{NODE_WORDS("Columns without square brackets are for your own notes. The editor ignores "
		    "them."),
	 false, false},
	{NODE_WORDS("Separate several values with semicolons (;)."), false, false},
	{NODE_WORDS("Write dates as year-month-day, such as 2026-03-27."), false, false},
};

static void fail(struct writer *writer, int r)
{
	if (writer->error == 0)
		writer->error = r;
}

static void check(struct writer *writer, lxw_error error)
{
	if (error != LXW_NO_ERROR)
		fail(writer, error == LXW_ERROR_MEMORY_MALLOC_FAILED ? -ENOMEM : -EIO);
}

static const char *words(const struct writer *writer, const char *english)
{
	return node_words_text(writer->content->page->words, english);
}

static void put(struct writer *writer, lxw_worksheet *sheet, lxw_row_t row, size_t column,
		const char *text, lxw_format *format)
{
	fail(writer, editor_workbook_cell_escape(text, &writer->escaped));
	if (writer->error == 0 && (text[0] != '\0' || format != writer->text))
		check(writer, worksheet_write_string(sheet, row, (lxw_col_t)column,
						     (const char *)writer->escaped.bytes, format));
}

/* --- sheets and formats ---------------------------------------------------------------------- */

static lxw_format *add_format(struct writer *writer, lxw_color_t font, lxw_color_t background)
{
	lxw_format *format = workbook_add_format(writer->book);

	if (format == NULL) {
		fail(writer, -ENOMEM);
		return NULL;
	}
	format_set_num_format(format, "@");
	format_set_text_wrap(format);
	format_set_align(format, LXW_ALIGN_VERTICAL_TOP);
	if (background != LXW_COLOR_UNSET) {
		format_set_font_color(format, font);
		format_set_bg_color(format, background);
	}
	return format;
}

/* A translation can be too long for a sheet name, or contain a forbidden character. */
static lxw_worksheet *add_sheet(struct writer *writer, const char *english)
{
	const char *name = words(writer, english);
	lxw_worksheet *sheet = workbook_add_worksheet(
		writer->book,
		workbook_validate_sheet_name(writer->book, name) == LXW_NO_ERROR ? name : english);

	if (sheet == NULL)
		fail(writer, -EIO);
	else if (node_locale_is_rtl(&writer->content->page->locale))
		worksheet_right_to_left(sheet);
	return sheet;
}

static void add_sheets(struct writer *writer)
{
	writer->text = add_format(writer, LXW_COLOR_UNSET, LXW_COLOR_UNSET);
	writer->bold = add_format(writer, LXW_COLOR_UNSET, LXW_COLOR_UNSET);
	writer->read_only = add_format(writer, DARK_GREY, GREY);
	writer->heading = add_format(writer, LXW_COLOR_WHITE, BLUE);
	writer->data = add_sheet(writer, NODE_WORDS("Datasets"));
	writer->help = add_sheet(writer, NODE_WORDS("Instructions"));
	writer->marker = add_sheet(writer, CATALOG_READER_MARKER_SHEET);
	if (writer->error != 0)
		return;
	format_set_bold(writer->bold);
	format_set_bold(writer->heading);
	worksheet_hide(writer->marker);
}

static void write_instructions(struct writer *writer)
{
	lxw_row_t row = 0;

	check(writer, worksheet_set_column(writer->help, 0, 0, HELP_WIDTH, NULL));
	worksheet_gridlines(writer->help, LXW_HIDE_ALL_GRIDLINES);
	for (size_t i = 0; i < COUNT(instructions); i++) {
		if (instructions[i].needs_listings && writer->content->snapshot == NULL)
			continue;
		row += instructions[i].is_heading && row > 0;
		put(writer, writer->help, row++, 0, words(writer, instructions[i].text),
		    instructions[i].is_heading ? writer->bold : writer->text);
	}
}

static void put_marker(struct writer *writer, const char *key, const char *value, const char *label)
{
	put(writer, writer->marker, writer->marker_row, 0, key, writer->text);
	put(writer, writer->marker, writer->marker_row, 1, value, writer->text);
	put(writer, writer->marker, writer->marker_row++, 2, label, writer->text);
}

static void write_marker(struct writer *writer)
{
	const struct editor_workbook_content *content = writer->content;
	char newest[24], digits[2 * SALT_BYTES + 1];
	uint8_t salt[SALT_BYTES];

	randombytes_buf(salt, sizeof salt);
	put_marker(writer, CATALOG_READER_MARKER_FORMAT, CATALOG_READER_MARKER_FORMAT_1, "");
	put_marker(writer, CATALOG_READER_MARKER_FEDERATION, content->federation, "");
	put_marker(writer, CATALOG_READER_MARKER_MEMBER, content->member, "");
	put_marker(writer, CATALOG_READER_MARKER_SALT,
		   sodium_bin2hex(digits, sizeof digits, salt, sizeof salt), "");
	if (content->snapshot == NULL)
		return;
	(void)snprintf(newest, sizeof newest, "%" PRId64, /* it fits */
		       editor_workbook_snapshot_newest(content->snapshot));
	put_marker(writer, CATALOG_READER_MARKER_NEWEST, newest, "");
}

/* --- columns --------------------------------------------------------------------------------- */

/* Add the choices of the form's picker to the marker sheet and to writer->choices. */
static void add_choices(struct writer *writer, const struct catalog_property *property)
{
	struct node_view_arena arena = {0};
	struct node_view *view = node_view_root(&arena);
	struct catalog_value *list = catalog_value_new_list();
	const struct node_view *option;

	editor_form_choices_add(writer->content->page, view, property->type, NULL);
	fail(writer, arena.failed);
	option = writer->error != 0 ? NULL
				    : node_view_get(view, "options", strlen("options"))->first;
	for (; option != NULL; option = option->next) {
		const char *value = node_view_get(option, "value", strlen("value"))->text;
		const char *label = node_view_get(option, "label", strlen("label"))->text;

		put_marker(writer, property->name, value, label);
		catalog_map_push(&writer->error, list, editor_workbook_cell_choice(value, label));
	}
	catalog_map_put(&writer->error, writer->choices, property->name, list);
	node_view_close(&arena);
}

/* A drop-down list only makes suggestions: other values are valid too. */
static void write_validation(struct writer *writer, lxw_col_t i)
{
	const struct editor_workbook_column *column = &writer->columns.list[i];
	lxw_data_validation validation = {.validate = LXW_VALIDATION_TYPE_ANY,
					  .show_error = LXW_VALIDATION_OFF};
	const char *hint = column->field->hint != NULL ? words(writer, column->field->hint) : NULL;
	char range[64];

	if (hint != NULL && lxw_utf8_strlen(hint) <= HINT_CHARS_MAX)
		validation.input_message = (char *)(uintptr_t)hint; /* it is only copied */
	if (column->property != NULL && editor_form_model_has_picker(column->property)) {
		lxw_row_t first = writer->marker_row + 1;

		add_choices(writer, column->property);
		(void)snprintf(range, sizeof range, /* it fits */
			       "=" CATALOG_READER_MARKER_SHEET "!$%c$%" PRIu32 ":$%c$%" PRIu32,
			       LABEL_COLUMN, first, LABEL_COLUMN, writer->marker_row);
		validation.validate = LXW_VALIDATION_TYPE_LIST_FORMULA;
		validation.value_formula = range;
	}
	if (validation.input_message != NULL || validation.value_formula != NULL)
		check(writer, worksheet_data_validation_range(writer->data, 1, i, LXW_ROW_MAX - 1,
							      i, &validation));
}

/* `fedcat publish` reads the label and the language in parentheses, and ignores the key. */
static void write_header(struct writer *writer)
{
	const lxw_col_t count = (lxw_col_t)writer->columns.count;

	worksheet_set_default_row(writer->data, ROW_POINTS, LXW_FALSE);
	worksheet_freeze_panes(writer->data, 1, 2);
	check(writer, worksheet_ignore_errors(writer->data, LXW_IGNORE_NUMBER_STORED_AS_TEXT,
					      "A1:XFD1048576"));
	for (lxw_col_t i = 0; i < count; i++)
		check(writer,
		      worksheet_set_column(writer->data, i, i, writer->columns.list[i].field->width,
					   writer->text));
	check(writer, worksheet_set_row(writer->data, 0, HEADER_POINTS, NULL));
	for (lxw_col_t i = 0; i < count; i++) {
		const struct editor_workbook_column *column = &writer->columns.list[i];
		bool has_tag = column->language[0] != '\0' && strcmp(column->language, "und") != 0;
		char key[EDITOR_WORKBOOK_KEY_BYTES];

		editor_workbook_columns_key(column, key);
		writer->shown.len = 0;
		fail(writer,
		     catalog_buffer_print(&writer->shown, "%s%s%s%s\n[%s]%c",
					  words(writer, column->field->label), has_tag ? " (" : "",
					  has_tag ? column->language : "", has_tag ? ")" : "", key,
					  '\0'));
		if (writer->error == 0)
			put(writer, writer->data, 0, i, (const char *)writer->shown.bytes,
			    writer->heading);
		write_validation(writer, i);
	}
}

/* --- rows ------------------------------------------------------------------------------------ */

/* An editor_listings_visit. */
static int count_languages(void *arg, const char *id, int64_t entry,
			   const struct catalog_value *listing)
{
	(void)id;
	(void)entry;
	return editor_workbook_columns_count(arg, listing);
}

/* An editor_listings_visit.  The note is the last column. */
static int write_row(void *arg, const char *id, int64_t entry, const struct catalog_value *listing)
{
	struct writer *writer = arg;
	const char *note = NULL;
	char version[24];

	if (++writer->row > EDITOR_PLAN_ITEMS_MAX)
		return -E2BIG;
	(void)snprintf(version, sizeof version, "%" PRId64, entry); /* it fits */
	for (size_t i = 0; writer->error == 0 && i < writer->columns.count; i++) {
		const struct editor_workbook_column *column = &writer->columns.list[i];
		bool is_read_only = column->property == NULL;
		const char *text = column->field->shape == EDITOR_WORKBOOK_ID ? id : version;

		if (column->property != NULL) {
			fail(writer, editor_workbook_cell_show(column, writer->choices, listing,
							       &writer->shown));
			if (writer->error != 0)
				break;
			if (editor_workbook_cell_shorten(&writer->shown)) {
				is_read_only = true;
				note = NODE_WORDS(
					"A value is too long for its cell and is shortened. "
					"Edit it in the form.");
			}
			text = (const char *)writer->shown.bytes;
		}
		if (column->field->shape == EDITOR_WORKBOOK_NOTE)
			text = note != NULL ? words(writer, note) : "";
		put(writer, writer->data, writer->row, i, text,
		    is_read_only ? writer->read_only : writer->text);
	}
	return writer->error;
}

/* libxlsxwriter does not check its writes to the temporary file of a sheet. */
static void check_rows(struct writer *writer, lxw_worksheet *sheet)
{
	if (fflush(sheet->optimize_tmpfile) != 0 || ferror(sheet->optimize_tmpfile))
		fail(writer, -ENOSPC);
}

static void write_content(struct writer *writer)
{
	struct editor_workbook_snapshot *snapshot = writer->content->snapshot;

	if (snapshot != NULL)
		fail(writer, editor_workbook_snapshot_each(snapshot, EDITOR_ENTRY_NONE,
							   count_languages, writer->usage));
	editor_workbook_columns_make(snapshot != NULL ? writer->usage : NULL,
				     writer->content->language, &writer->columns);
	write_instructions(writer);
	write_marker(writer);
	write_header(writer);
	if (writer->error == 0 && snapshot != NULL)
		fail(writer,
		     editor_workbook_snapshot_each(snapshot, EDITOR_ENTRY_NONE, write_row, writer));
	check(writer, worksheet_autofilter(writer->data, 0, 0, writer->row,
					   (lxw_col_t)(writer->columns.count - 1)));
	check_rows(writer, writer->data);
}

static void write_table(struct writer *writer, const struct catalog_value *table)
{
	lxw_worksheet *sheet = workbook_add_worksheet(writer->book, NULL);
	lxw_col_t last = (lxw_col_t)(catalog_value_count(catalog_value_first(table)) - 1);
	lxw_format *number = workbook_add_format(writer->book); /* not that of the column */

	writer->text = add_format(writer, LXW_COLOR_UNSET, LXW_COLOR_UNSET);
	writer->heading = add_format(writer, LXW_COLOR_WHITE, BLUE);
	if (sheet == NULL) {
		fail(writer, -ENOMEM);
		return;
	}
	worksheet_freeze_panes(sheet, 1, 0);
	check(writer, worksheet_set_column(sheet, 0, last, 30, writer->text));
	check(writer,
	      worksheet_autofilter(sheet, 0, 0, (lxw_row_t)(catalog_value_count(table) - 1), last));
	for (size_t i = 0; writer->error == 0 && i < catalog_value_count(table); i++) {
		const struct catalog_value *row = catalog_value_at(table, i, NULL);

		for (size_t k = 0; k < catalog_value_count(row); k++) {
			const struct catalog_value *cell = catalog_value_at(row, k, NULL);

			if (catalog_value_type(cell) == CATALOG_VALUE_INT)
				check(writer, worksheet_write_number(
						      sheet, (lxw_row_t)i, (lxw_col_t)k,
						      (double)catalog_value_int(cell), number));
			else
				put(writer, sheet, (lxw_row_t)i, k, catalog_value_text(cell),
				    i > 0 ? writer->text : writer->heading);
		}
	}
	check_rows(writer, sheet);
}

static int write_file(const struct editor_workbook_content *content, const char *path)
{
	lxw_workbook_options options = {
		.constant_memory = LXW_TRUE,
		.tmpdir = (char *)(uintptr_t)content->temporary_dir, /* it is only copied */
	};
	struct writer *writer = calloc(1, sizeof *writer);
	int r;

	if (writer == NULL)
		return -ENOMEM;
	writer->content = content;
	writer->usage = catalog_map_check(&writer->error, catalog_value_new_map());
	writer->choices = catalog_map_check(&writer->error, catalog_value_new_map());
	writer->book = workbook_new_opt(path, &options);
	if (writer->book == NULL)
		fail(writer, -ENOMEM);
	if (writer->error == 0 && content->table != NULL)
		write_table(writer, content->table);
	if (writer->error == 0 && content->table == NULL)
		add_sheets(writer);
	if (writer->error == 0 && content->table == NULL)
		write_content(writer);
	if (writer->book != NULL) /* only this closes its temporary files */
		check(writer, workbook_close(writer->book));
	r = writer->error;
	catalog_value_free(writer->usage);
	catalog_value_free(writer->choices);
	catalog_buffer_close(&writer->shown);
	catalog_buffer_close(&writer->escaped);
	free(writer);
	return r;
}

int editor_workbook_write(const struct editor_workbook_content *content, int *ret_file,
			  struct node_error *ret_error)
{
	/* libxlsxwriter calls functions that are not reentrant, such as gmtime(). */
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	char path[PATH_MAX];
	int file, r;

	(void)snprintf(path, sizeof path, "%s/workbook-XXXXXX", /* if cut, mkostemp() fails */
		       content->temporary_dir);
	file = mkostemp(path, O_CLOEXEC);
	r = file < 0 ? -errno : 0;
	if (file >= 0) {
		(void)pthread_mutex_lock(&mutex); /* a default mutex cannot fail */
		r = write_file(content, path);
		(void)pthread_mutex_unlock(&mutex);
		(void)unlink(path); /* else the editor removes it when it starts */
		if (r != 0)
			(void)close(file); /* it is discarded */
	}
	if (r != 0)
		return node_error_set(ret_error, r, "cannot write the workbook: %s",
				      r == -E2BIG ? "too many listings" : node_error_words(r));
	*ret_file = file;
	return 0;
}
