/* All sheets are in content.xml, or in the single file of a flat OpenDocument.  It is parsed once
 * for the sheet names, and again for each sheet up to that sheet's end.  Cells hold both a value
 * and its displayed text. */
#include "catalog/reader/workbook/ods.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/reader/workbook/cell.h"

#define CONTENT       "content.xml"
#define HIDDEN_BYTES  ((size_t)64 * 1024) /* limit for a list of style names */
#define FOUND         1                   /* callback result that stops parsing early */
#define URL_BYTES_MAX 4000
#define BARE          "0123456789.,' \u00a0\u202f" /* the characters of a number without a unit */

static int read_content(struct catalog_reader_workbook *workbook,
			const struct catalog_reader_zip_told *told,
			struct catalog_reader_error *ret_error)
{
	return workbook->flat != NULL
		       ? catalog_reader_zip_read_plain(workbook->flat, told, ret_error)
		       : catalog_reader_zip_read(&workbook->zip, CONTENT, told, ret_error);
}

/* --- tabs -------------------------------------------------------------------------------- */

struct listing {
	struct catalog_reader_workbook *workbook;
	struct catalog_reader_workbook_tab *tab; /* the current one, or NULL */
	unsigned depth;                          /* of nested tables */
	bool is_spreadsheet;                     /* as opposed to a text document */
	char style[100];                         /* the current style */
	struct catalog_buffer hidden; /* names of styles that hide a sheet, each with a NUL */
};

/* Whether a style is among names, each of which ends with a NUL. */
static bool is_among(const struct catalog_buffer *names, const char *style)
{
	const char *at = (const char *)names->bytes;
	const char *end = at == NULL ? NULL : at + names->len;

	for (; at < end; at += strlen(at) + 1)
		if (strcmp(at, style) == 0)
			return true;
	return false;
}

/* Whether an element of a text document is a tracked change, or may hide a table or its text. */
static bool is_markup(const struct listing *listing,
		      const struct catalog_reader_zip_element *element)
{
	char text[16];

	if (strcmp(element->name, "section") == 0)
		return catalog_reader_zip_attribute(element, "display", text, sizeof text) &&
		       strcmp(text, "true") != 0;
	return strcmp(element->name, "changed-region") == 0 ||
	       (listing->depth > 0 &&
		catalog_one_of_words(element->name, "hidden-text hidden-paragraph"));
}

static int on_listed(void *arg, const struct catalog_reader_zip_element *element)
{
	struct listing *listing = arg;
	struct catalog_reader_workbook_tab *tab;
	char text[100];

	listing->workbook->has_other_data |= strcmp(element->name, "change-info") == 0;
	listing->workbook->has_markup |= !listing->is_spreadsheet && is_markup(listing, element);
	if (strcmp(element->name, "spreadsheet") == 0) {
		listing->is_spreadsheet = true;
	} else if (strcmp(element->name, "style") == 0) {
		(void)catalog_reader_zip_attribute(element, "name", listing->style,
						   sizeof listing->style); /* "" if absent */
	} else if (strcmp(element->name, "table-properties") == 0 &&
		   catalog_reader_zip_attribute(element, "display", text, sizeof text) &&
		   strcmp(text, "false") == 0 && listing->hidden.len < HIDDEN_BYTES) {
		return catalog_buffer_append(&listing->hidden, listing->style,
					     strlen(listing->style) + 1);
	} else if (strcmp(element->name, "table") == 0 && listing->depth++ == 0) {
		listing->tab = tab = catalog_reader_workbook_add(listing->workbook);
		if (tab == NULL)
			return 0;
		(void)catalog_reader_zip_attribute(element, "name", tab->name, sizeof tab->name);
		(void)catalog_reader_zip_attribute(element, "style-name", text, sizeof text);
		tab->is_hidden = is_among(&listing->hidden, text);
	} else if (listing->depth > 0 && listing->tab != NULL && !listing->tab->has_text) {
		listing->tab->has_text =
			strcmp(element->name, "p") == 0 ||
			catalog_reader_zip_attribute(element, "value", text, sizeof text);
	}
	return 0;
}

static int on_listed_end(void *arg, const char *name)
{
	struct listing *listing = arg;

	if (strcmp(name, "table") == 0)
		listing->depth--;
	return 0;
}

/* A pivot table has no cache, and the cells of linked workbooks are hidden sheets. */
static int on_manifest(void *arg, const struct catalog_reader_zip_element *element)
{
	struct catalog_reader_workbook *workbook = arg;
	char path[4], type[100];

	if (catalog_reader_zip_attribute(element, "full-path", path, sizeof path) &&
	    strcmp(path, "/") != 0 &&
	    catalog_reader_zip_attribute(element, "media-type", type, sizeof type))
		workbook->has_other_data |=
			strstr(type, ".spreadsheet") != NULL || strstr(type, ".oleobject") != NULL;
	return strcmp(element->name, "encryption-data") == 0 ? FOUND : 0;
}

int catalog_reader_ods_open(struct catalog_reader_workbook *workbook,
			    struct catalog_reader_error *ret_error)
{
	struct listing listing = {.workbook = workbook};
	const struct catalog_reader_zip_told manifest = {.begin = on_manifest, .arg = workbook};
	const struct catalog_reader_zip_told told = {on_listed, NULL, on_listed_end, &listing};
	int r = workbook->flat != NULL
			? -ENOENT
			: catalog_reader_zip_read(&workbook->zip, "META-INF/manifest.xml",
						  &manifest, ret_error);

	if (r == FOUND) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the workbook is password-protected; save it without a password");
		return -EBADMSG;
	}
	if (r == 0 || r == -ENOENT)
		r = read_content(workbook, &told, ret_error);
	catalog_buffer_close(&listing.hidden);
	workbook->lists_text = true;
	/* A text document (.odt) has tables, too. */
	if (r == 0 && !listing.is_spreadsheet && workbook->tab_count == 0) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the OpenDocument file contains no table; list the datasets in a table");
		workbook->is_other_file = true;
		r = -EBADMSG;
	}
	return r;
}

/* --- cells ------------------------------------------------------------------------------- */

struct reading {
	struct catalog_reader_sheet *sheet;
	struct catalog_reader_workbook_gaps *gaps;
	size_t wanted, seen; /* the table to read; tables so far */
	unsigned depth;      /* of nested tables */
	unsigned paragraph;  /* depth of open paragraphs */
	unsigned aside;      /* depth of notes and drawings, which are not cell content */

	uint64_t head_columns;     /* columns declared so far */
	uint64_t row, row_repeats; /* from 1 */
	uint64_t column, column_repeats;
	bool is_cell, is_in_link, is_covered, has_formula, has_paragraph;
	char style[100];                   /* the current style, before the tables */
	struct catalog_value *styles;      /* see struck.h */
	struct catalog_buffer runs;        /* the strikethrough of each open paragraph and span */
	enum catalog_reader_struck marked; /* the last mark in the text */
	bool is_struck, is_link_struck, is_row_struck;
	bool is_column_struck[CATALOG_READER_ROWS_CELLS_MAX];
	char type[20], value[CATALOG_READER_CELL_BYTES], link[URL_BYTES_MAX];
	struct catalog_buffer text; /* as displayed */
};

static bool is_aside(const char *name)
{
	static const char *const names[] = {"annotation",   "frame", "custom-shape", "ruby-text",
					    "sub-document", "rect",  "line",         "g",
					    "shapes"};

	return catalog_one_of_texts(name, names, COUNT(names));
}

static uint64_t repeats(const struct catalog_reader_zip_element *element, const char *name)
{
	uint64_t count = catalog_reader_zip_number(element, name, 1);

	return count == 0 ? 1 : count > UINT32_MAX ? UINT32_MAX : count;
}

/* Whether a row or column is hidden, by hand ("collapse") or by a filter. */
static bool is_hidden_part(const struct catalog_reader_zip_element *element)
{
	char text[16];

	return catalog_reader_zip_attribute(element, "visibility", text, sizeof text) &&
	       strcmp(text, "visible") != 0;
}

/* The strikethrough of the style that an attribute names, or else `outer`. */
static enum catalog_reader_struck style_of(const struct reading *reading,
					   const struct catalog_reader_zip_element *element,
					   const char *attribute, enum catalog_reader_struck outer)
{
	char name[100];

	if (reading->styles == NULL ||
	    !catalog_reader_zip_attribute(element, attribute, name, sizeof name))
		return outer;
	return catalog_reader_struck_find(reading->styles, name, outer);
}

static bool has_struck_cells(const struct reading *reading,
			     const struct catalog_reader_zip_element *element)
{
	return style_of(reading, element, "default-cell-style-name", CATALOG_READER_STRUCK_NO) ==
	       CATALOG_READER_STRUCK_YES;
}

/* Record which styles strike text through.  Hidden text is treated alike. */
static int on_style(void *arg, const struct catalog_reader_zip_element *element)
{
	/* Each with its ordinary value.  LibreOffice sometimes writes only the line's type. */
	static const char *const attributes[][2] = {{"display", "true"},
						    {"text-line-through-style", "none"},
						    {"text-line-through-type", "none"}};
	enum catalog_reader_struck struck = CATALOG_READER_STRUCK_INHERITED;
	struct reading *reading = arg;
	char text[100];

	if (strcmp(element->name, "style") == 0) {
		(void)catalog_reader_zip_attribute(element, "name", reading->style,
						   sizeof reading->style); /* "" if absent */
		return catalog_reader_struck_define(&reading->styles, reading->style,
						    style_of(reading, element, "parent-style-name",
							     CATALOG_READER_STRUCK_INHERITED));
	}
	if (strcmp(element->name, "text-properties") != 0 || reading->style[0] == '\0')
		return 0;
	for (size_t i = 0; i < COUNT(attributes) && struck != CATALOG_READER_STRUCK_YES; i++)
		if (catalog_reader_zip_attribute(element, attributes[i][0], text, sizeof text))
			struck = strcmp(text, attributes[i][1]) != 0 ? CATALOG_READER_STRUCK_YES
				 : i > 0                             ? CATALOG_READER_STRUCK_NO
								     : struck;
	return struck == CATALOG_READER_STRUCK_INHERITED
		       ? 0
		       : catalog_reader_struck_define(&reading->styles, reading->style, struck);
}

static int on_style_end(void *arg, const char *name)
{
	if (strcmp(name, "style") == 0)
		((struct reading *)arg)->style[0] = '\0';
	return 0;
}

/* The strikethrough of the text that is being read. */
static enum catalog_reader_struck current(const struct reading *reading)
{
	return reading->runs.len > 0 ? reading->runs.bytes[reading->runs.len - 1]
				     : CATALOG_READER_STRUCK_INHERITED;
}

static bool is_struck_here(const struct reading *reading)
{
	return current(reading) == CATALOG_READER_STRUCK_YES;
}

static int begin_cell(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	static const char *const values[] = {"value", "date-value", "boolean-value", "string-value",
					     NULL};
	char formula[URL_BYTES_MAX];
	struct catalog_span link;
	char style[100];

	/* A cell without a style has the default of its row or column. */
	if (catalog_reader_zip_attribute(element, "style-name", style, sizeof style))
		reading->is_struck = catalog_reader_struck_find(reading->styles, style,
								CATALOG_READER_STRUCK_NO) ==
				     CATALOG_READER_STRUCK_YES;
	else
		reading->is_struck = reading->is_row_struck ||
				     (reading->column < CATALOG_READER_ROWS_CELLS_MAX &&
				      reading->is_column_struck[reading->column]);
	reading->is_link_struck = false;
	reading->runs.len = 0;
	reading->marked = CATALOG_READER_STRUCK_INHERITED;
	reading->is_cell = true;
	reading->has_paragraph = false;
	reading->is_covered = strcmp(element->name, "covered-table-cell") == 0;
	reading->column_repeats = repeats(element, "number-columns-repeated");
	reading->text.len = 0;
	reading->link[0] = reading->value[0] = '\0';
	(void)catalog_reader_zip_attribute(element, "value-type", reading->type,
					   sizeof reading->type); /* "" if absent */
	for (size_t i = 0; values[i] != NULL && reading->value[0] == '\0'; i++)
		(void)catalog_reader_zip_attribute(element, values[i], reading->value,
						   sizeof reading->value); /* likewise */
	reading->has_formula =
		catalog_reader_zip_attribute(element, "formula", formula, sizeof formula);
	link = catalog_reader_workbook_link(formula);
	if (link.len > 0)
		snprintf(reading->link, sizeof reading->link, "%.*s", (int)link.len,
			 (const char *)link.bytes);
	return catalog_reader_sheet_merge(reading->sheet, reading->column, reading->row,
					  reading->row + repeats(element, "number-rows-spanned") -
						  1);
}

static int add_text(struct reading *reading, const char *text, size_t len)
{
	if (reading->text.len > CATALOG_READER_RECORD_BYTES_MAX)
		return 0; /* already over the row limit, which is reported later */
	if (current(reading) != reading->marked &&
	    catalog_reader_struck_mark(&reading->text, current(reading)) != 0)
		return -ENOMEM;
	reading->marked = current(reading);
	reading->is_link_struck |= reading->is_in_link && is_struck_here(reading);
	return catalog_buffer_append(&reading->text, text, len);
}

/* An element within a cell. */
static int begin_text(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	const char *name = element->name;
	int r = 0;

	if (is_aside(name))
		reading->aside++;
	if (reading->aside > 0)
		return 0;
	if (strcmp(name, "p") == 0 || strcmp(name, "span") == 0) {
		const uint8_t run =
			(uint8_t)style_of(reading, element, "style-name", current(reading));

		if (catalog_buffer_append(&reading->runs, &run, 1) != 0)
			return -ENOMEM;
	}
	if (strcmp(name, "p") == 0) {
		reading->paragraph++;
		reading->has_paragraph = true;
		return reading->text.len > 0 ? add_text(reading, "\n", 1) : 0;
	}
	if (strcmp(name, "s") == 0)
		for (uint64_t i = repeats(element, "c"); r == 0 && i > 0 && i < 1000; i--)
			r = add_text(reading, " ", 1);
	else if (strcmp(name, "tab") == 0)
		r = add_text(reading, "\t", 1);
	else if (strcmp(name, "line-break") == 0)
		r = add_text(reading, "\n", 1);
	else if (strcmp(name, "a") == 0 && (reading->link[0] == '\0' || reading->is_link_struck)) {
		reading->is_in_link = catalog_reader_zip_attribute(element, "href", reading->link,
								   sizeof reading->link);
		reading->is_link_struck = false;
	}
	return r;
}

static int on_begin(void *arg, const struct catalog_reader_zip_element *element)
{
	struct reading *reading = arg;
	const char *name = element->name;

	if (strcmp(name, "table") == 0 && reading->depth++ == 0)
		reading->seen++;
	if (reading->seen == 0)
		return on_style(reading, element);
	if (reading->seen != reading->wanted || reading->depth != 1)
		return 0;
	if (strcmp(name, "table-row") == 0) {
		reading->row_repeats = repeats(element, "number-rows-repeated");
		reading->column = 0;
		reading->is_row_struck = has_struck_cells(reading, element);
		if (is_hidden_part(element))
			catalog_reader_sheet_hide_row(reading->sheet);
	} else if (strcmp(name, "table-column") == 0) {
		uint64_t next = reading->head_columns + repeats(element, "number-columns-repeated");

		if (is_hidden_part(element))
			catalog_reader_sheet_hide_columns(reading->sheet, reading->head_columns,
							  next - 1);
		for (uint64_t i = reading->head_columns;
		     i < next && i < CATALOG_READER_ROWS_CELLS_MAX; i++)
			reading->is_column_struck[i] = has_struck_cells(reading, element);
		reading->head_columns = next;
	} else if (strcmp(name, "table-cell") == 0 || strcmp(name, "covered-table-cell") == 0) {
		return begin_cell(reading, element);
	} else if (reading->is_cell) {
		reading->gaps->comments += strcmp(name, "annotation") == 0;
		if (reading->aside > 0 && strcmp(name, "span") != 0 &&
		    catalog_reader_workbook_comment(reading->gaps, "\n", 1) != 0)
			return -ENOMEM;
		return begin_text(reading, element);
	}
	return 0;
}

static int on_text(void *arg, const char *text, size_t len)
{
	struct reading *reading = arg;

	if (reading->is_cell && reading->aside > 0)
		return catalog_reader_workbook_comment(reading->gaps, text, len);
	if (!reading->is_cell || reading->paragraph == 0 || reading->depth != 1)
		return 0;
	return add_text(reading, text, len);
}

/* Whether the displayed text is the same number with extra zeros: "00042", "1.0", "1,0". */
static bool is_padded(char *shown, const char *value)
{
	char *comma = strchr(shown, ','), *end;

	if (strspn(shown, "0123456789.,") != strlen(shown) || shown[0] == '\0')
		return false;
	if (comma != NULL && strchr(shown, '.') == NULL)
		*comma = '.';
	if (strtod(shown, &end) == strtod(value, NULL) && *end == '\0' &&
	    strlen(shown) > strlen(value))
		return true;
	if (comma != NULL)
		*comma = ','; /* it may separate thousands */
	return false;
}

/* Truncate a date to its displayed precision: 2019-03-01 may be shown as "2019" or "March 2019". */
static void cut_date(char *date, const char *shown)
{
	char *midnight = strstr(date, "T00:00:00"), precise[CATALOG_DATE_BYTES_MAX + 1];

	if (midnight != NULL)
		*midnight = '\0';
	if (catalog_date_check(shown) == 0)
		snprintf(precise, sizeof precise, "%s", shown);
	else if (catalog_date_repair(shown, precise) != 0)
		return;
	if (strncmp(date, precise, strlen(precise)) == 0 && strlen(precise) < strlen("2019-03-01"))
		date[strlen(precise)] = '\0';
}

/* The number of digits in a text, in any script. */
static size_t count_digits(const char *text)
{
	char folded[4 * CATALOG_READER_CELL_BYTES];
	size_t count = 0;

	for (size_t i = catalog_casefold_write(text, folded, sizeof folded); i > 0; i--)
		count += folded[i - 1] >= '0' && folded[i - 1] <= '9';
	return count;
}

/* Whether the format of a number shows something else instead.  A zero as a dash is still 0. */
static bool is_replaced(const struct reading *reading, const char *shown)
{
	if (!reading->has_paragraph || count_digits(shown) > 0)
		return false;
	return strtod(reading->value, NULL) != 0 || (*shown != '\0' && strchr(shown, '-') == NULL &&
						     !catalog_reader_cell_is_dash(shown, "", ""));
}

/* Give a number its displayed text, if that has a unit, is scaled or rounded, or has no digits. */
static void find_amount(struct reading *reading, struct catalog_reader_cell *cell)
{
	const char *shown = catalog_trim((char *)reading->text.bytes, " ");
	bool has_exponent = strstr(shown, "E+") != NULL || strstr(shown, "E-") != NULL;
	bool is_negative = reading->value[0] == '-';
	size_t digits = count_digits(shown);

	if (!reading->has_paragraph || has_exponent || strlen(shown) >= sizeof cell->amount)
		return;
	/* A minus sign may be shown as a colour or as brackets. */
	cell->has_unit = digits > 0 && (!is_negative || *shown == '-') &&
			 (shown[is_negative + strspn(shown + is_negative, BARE)] != '\0' ||
			  digits < strspn(reading->value, "0123456789"));
	if (cell->has_unit || digits == 0 || strchr(reading->value, '.') != NULL)
		snprintf(cell->amount, sizeof cell->amount, "%s", *shown != '\0' ? shown : " ");
}

/* The text of the cell.  Its stored value is used if that is more exact than the displayed text. */
static const char *say(struct reading *reading, struct catalog_reader_cell *cell)
{
	const struct catalog_reader_number_format format = {
		.sections = {{.is_percent = strcmp(reading->type, "percentage") == 0}}};
	char *shown = (char *)reading->text.bytes;
	char *value = reading->value;

	if (reading->has_formula && catalog_reader_workbook_is_error(shown)) {
		reading->gaps->errors++;
		return "";
	}
	if (strcmp(reading->type, "boolean") == 0)
		return value;
	if (strcmp(reading->type, "date") == 0) {
		cut_date(value, shown);
		return strcmp(value, "1899-12-30") == 0 ? "" : value; /* day 0 */
	}
	if (strcmp(reading->type, "float") != 0 && strcmp(reading->type, "currency") != 0 &&
	    !format.sections[0].is_percent) {
		cell->is_concealed = reading->has_paragraph && *value != '\0' &&
				     (*shown == '\0' || memmem(shown, strlen(shown), value,
							       strcspn(value, "&\r\n")) == NULL);
		return reading->has_paragraph ? shown : value;
	}
	if (is_replaced(reading, shown)) {
		cell->is_concealed = catalog_reader_cell_conceals(shown, strtod(value, NULL));
		return shown;
	}
	if (is_padded(shown, value))
		return shown;
	catalog_reader_cell_write(&format, false, value, cell);
	cell->amount[0] = '\0';
	find_amount(reading, cell);
	return cell->text;
}

static int end_cell(struct reading *reading)
{
	const enum catalog_reader_struck struck =
		catalog_reader_sheet_unmark(reading->sheet, &reading->text, reading->is_struck);
	const bool has_link = struck != CATALOG_READER_STRUCK_PARTLY || !reading->is_link_struck;
	const struct catalog_span link = {(const uint8_t *)reading->link,
					  has_link ? strlen(reading->link) : 0};
	const struct catalog_span stored = {(const uint8_t *)reading->value,
					    strlen(reading->value)};
	uint64_t last = reading->column + reading->column_repeats;
	struct catalog_reader_cell cell = {0};
	const char *text;
	int r = catalog_buffer_append(&reading->text, "", 1);

	reading->is_cell = false;
	reading->paragraph = reading->aside = 0;
	if (r != 0)
		return r;
	text = reading->is_covered ? "" : say(reading, &cell);
	if (*text == '\0' && !cell.is_concealed) {
		reading->column = last;
		return 0;
	}
	for (size_t i = 0; r == 0 && reading->column < last && i <= CATALOG_READER_ROWS_CELLS_MAX;
	     i++) {
		reading->gaps->concealed += cell.is_concealed * reading->row_repeats;
		r = catalog_reader_sheet_put_cell(
			reading->sheet, reading->column,
			(struct catalog_span){(const uint8_t *)text, strlen(text)}, stored, &cell);
		if (*text != '\0')
			catalog_reader_sheet_strike(reading->sheet, reading->column, struck);
		if (r == 0)
			r = catalog_reader_sheet_link(reading->sheet, reading->column, reading->row,
						      link);
		reading->column++;
	}
	reading->column = last;
	return r;
}

static int on_end(void *arg, const char *name)
{
	struct reading *reading = arg;
	int r;

	if (strcmp(name, "table") == 0)
		return --reading->depth == 0 && reading->seen == reading->wanted ? FOUND : 0;
	if (reading->seen != reading->wanted || reading->depth != 1)
		return on_style_end(reading, name);
	if (strcmp(name, "table-row") == 0) {
		r = catalog_reader_sheet_end_row(reading->sheet, reading->row,
						 reading->row_repeats);
		reading->row += reading->row_repeats;
		return r;
	}
	if (!reading->is_cell)
		return 0;
	if (strcmp(name, "table-cell") == 0 || strcmp(name, "covered-table-cell") == 0)
		return end_cell(reading);
	reading->is_in_link &= strcmp(name, "a") != 0;
	if (reading->aside == 0 && reading->runs.len > 0 &&
	    (strcmp(name, "p") == 0 || strcmp(name, "span") == 0))
		reading->runs.len--;
	if (is_aside(name) && reading->aside > 0)
		reading->aside--;
	else if (strcmp(name, "p") == 0 && reading->aside == 0 && reading->paragraph > 0)
		reading->paragraph--;
	return 0;
}

int catalog_reader_ods_read(struct catalog_reader_workbook *workbook, size_t i,
			    struct catalog_reader_sheet *sheet,
			    struct catalog_reader_workbook_gaps *gaps,
			    struct catalog_reader_error *ret_error)
{
	struct reading reading = {.sheet = sheet, .gaps = gaps, .wanted = i + 1, .row = 1};
	const struct catalog_reader_zip_told told = {on_begin, on_text, on_end, &reading};
	const struct catalog_reader_zip_told styles = {on_style, NULL, on_style_end, &reading};
	int r = 0;

	/* The second pass is for styles that precede their parents. */
	for (int pass = 0; r == 0 && workbook->flat == NULL && pass < 1 + (reading.styles != NULL);
	     pass++)
		r = catalog_reader_zip_read(&workbook->zip, "styles.xml", &styles, ret_error);
	if (r == 0 || r == -ENOENT)
		r = read_content(workbook, &told, ret_error);
	catalog_buffer_close(&reading.text);
	catalog_buffer_close(&reading.runs);
	catalog_value_free(reading.styles);
	return r == FOUND ? 0 : r;
}
