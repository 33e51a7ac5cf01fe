#include "catalog/reader/workbook/xml2003.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/reader/workbook/cell.h"

#define STYLES_MAX    4096 /* Excel's own limit */
#define STYLE_BYTES   40
#define URL_BYTES_MAX 4000
#define FOUND         1 /* callback result that stops parsing early */

struct style {
	char id[STYLE_BYTES];
	struct catalog_reader_number_format format;
};

struct catalog_reader_xml2003 {
	struct catalog_reader_workbook *workbook;
	struct catalog_buffer styles; /* of struct style */
	struct catalog_value *struck; /* see struck.h */
	/* While the tabs are listed: */
	struct catalog_reader_workbook_tab *tab;
	char id[STYLE_BYTES];
	char visible[20]; /* "SheetHidden" */
	bool is_visible_open;
};

/* --- workbook globals -------------------------------------------------------------------- */

/* Parse a format code, or the name of a predefined format. */
static struct catalog_reader_number_format format_of(const char *code)
{
	static const char *const names[][2] = {
		{"Short Date", "d/m/yyyy"},   {"Medium Date", "d/mmm/yyyy"},
		{"Long Date", "d mmmm yyyy"}, {"General Date", "d/m/yyyy h:mm"},
		{"Short Time", "h:mm"},       {"Medium Time", "h:mm"},
		{"Long Time", "h:mm:ss"},     {"Percent", "0.00%"},
		{"Yes/No", "General"},        {"True/False", "General"},
		{"On/Off", "General"},        {"General Number", "General"},
		{"Standard", "#,##0.00"},     {"Fixed", "0.00"},
		{"Currency", "0.00"},         {"Euro Currency", "€0.00"},
		{"Scientific", "General"},
	};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(code, names[i][0]) == 0)
			return catalog_reader_number_format_read(names[i][1]);
	return catalog_reader_number_format_read(code);
}

static int add_style(struct catalog_reader_xml2003 *xml2003,
		     const struct catalog_reader_zip_element *element)
{
	struct style style = {.id = ""};
	char code[CATALOG_READER_NUMBER_FORMAT_CODE_BYTES + 1];

	if (!catalog_reader_zip_attribute(element, "Format", code, sizeof code) ||
	    xml2003->styles.len >= STYLES_MAX * sizeof style)
		return 0;
	memcpy(style.id, xml2003->id, sizeof style.id);
	style.format = format_of(code);
	return catalog_buffer_append(&xml2003->styles, &style, sizeof style);
}

static int on_listed(void *arg, const struct catalog_reader_zip_element *element)
{
	struct catalog_reader_xml2003 *xml2003 = arg;
	char text[STYLE_BYTES];

	if (strcmp(element->name, "Style") == 0) {
		(void)catalog_reader_zip_attribute(element, "ID", xml2003->id,
						   sizeof xml2003->id); /* "" if absent */
		(void)catalog_reader_zip_attribute(element, "Parent", text,
						   sizeof text); /* likewise */
		return catalog_reader_struck_define(
			&xml2003->struck, xml2003->id,
			catalog_reader_struck_find(xml2003->struck, text,
						   CATALOG_READER_STRUCK_INHERITED));
	}
	if (strcmp(element->name, "Font") == 0 &&
	    catalog_reader_zip_attribute(element, "StrikeThrough", text, sizeof text)) {
		return catalog_reader_struck_define(&xml2003->struck, xml2003->id,
						    strcmp(text, "0") == 0 ||
								    strcmp(text, "false") == 0
							    ? CATALOG_READER_STRUCK_INHERITED
							    : CATALOG_READER_STRUCK_YES);
	} else if (strcmp(element->name, "NumberFormat") == 0) {
		return add_style(xml2003, element);
	} else if (strcmp(element->name, "PivotCache") == 0 || strcmp(element->name, "Crn") == 0) {
		xml2003->workbook->has_other_data = true; /* Crn: cells of a linked workbook */
	} else if (strcmp(element->name, "Worksheet") == 0) {
		xml2003->tab = catalog_reader_workbook_add(xml2003->workbook);
		if (xml2003->tab != NULL)
			(void)catalog_reader_zip_attribute(element, "Name", xml2003->tab->name,
							   sizeof xml2003->tab->name);
	}
	xml2003->is_visible_open = strcmp(element->name, "Visible") == 0;
	xml2003->visible[0] = '\0';
	return 0;
}

static int on_listed_text(void *arg, const char *text, size_t len)
{
	struct catalog_reader_xml2003 *xml2003 = arg;
	size_t used = strlen(xml2003->visible);

	if (xml2003->is_visible_open)
		snprintf(xml2003->visible + used, sizeof xml2003->visible - used, "%.*s", (int)len,
			 text);
	return 0;
}

static int on_listed_end(void *arg, const char *name)
{
	struct catalog_reader_xml2003 *xml2003 = arg;

	if (strcmp(name, "Visible") == 0 && xml2003->tab != NULL)
		xml2003->tab->is_hidden = strcmp(xml2003->visible, "SheetHidden") == 0 ||
					  strcmp(xml2003->visible, "SheetVeryHidden") == 0;
	xml2003->is_visible_open = false;
	return 0;
}

int catalog_reader_xml2003_open(struct catalog_reader_workbook *workbook,
				struct catalog_reader_xml2003 **ret_xml2003,
				struct catalog_reader_error *ret_error)
{
	struct catalog_reader_xml2003 *xml2003 = calloc(1, sizeof *xml2003);
	const struct catalog_reader_zip_told told = {on_listed, on_listed_text, on_listed_end,
						     xml2003};
	int r;

	if (xml2003 == NULL)
		return -ENOMEM;
	xml2003->workbook = workbook;
	r = catalog_reader_zip_read_plain(workbook->flat, &told, ret_error);
	if (r != 0) {
		catalog_reader_xml2003_close(xml2003);
		return r;
	}
	*ret_xml2003 = xml2003;
	return 0;
}

void catalog_reader_xml2003_close(struct catalog_reader_xml2003 *xml2003)
{
	if (xml2003 == NULL)
		return;
	catalog_buffer_close(&xml2003->styles);
	catalog_value_free(xml2003->struck);
	free(xml2003);
}

/* --- cells ------------------------------------------------------------------------------- */

struct reading {
	const struct catalog_reader_xml2003 *xml2003;
	struct catalog_reader_sheet *sheet;
	struct catalog_reader_workbook_gaps *gaps;
	size_t wanted, seen;            /* the sheet to read; sheets so far */
	uint64_t row, row_span;         /* rows count from 1; empty ones that follow */
	uint64_t column, columns, rows; /* of the cell, from 0; how many it covers */
	uint64_t head_column;           /* the next column to be declared */
	bool is_in_table, is_in_comment, is_in_data, has_formula;
	bool is_struck, is_row_struck, is_column_struck[CATALOG_READER_ROWS_CELLS_MAX];
	unsigned struck_depth; /* of the elements <S> in rich text */
	char type[12], style[STYLE_BYTES], link[URL_BYTES_MAX];
	struct catalog_buffer text;
};

static bool is_hidden(const struct catalog_reader_zip_element *element)
{
	return catalog_reader_zip_number(element, "Hidden", 0) == 1;
}

/* A cell without a style has that of its row, or else of its column. */
static bool is_struck(const struct reading *reading,
		      const struct catalog_reader_zip_element *element, bool is_inherited)
{
	char id[STYLE_BYTES];

	if (!catalog_reader_zip_attribute(element, "StyleID", id, sizeof id))
		return is_inherited;
	return catalog_reader_struck_find(reading->xml2003->struck, id, CATALOG_READER_STRUCK_NO) ==
	       CATALOG_READER_STRUCK_YES;
}

static void begin_column(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	uint64_t first = catalog_reader_zip_number(element, "Index", reading->head_column + 1) - 1;
	uint64_t last = first + catalog_reader_zip_number(element, "Span", 0);

	if (is_hidden(element))
		catalog_reader_sheet_hide_columns(reading->sheet, first, last);
	for (uint64_t i = first; i <= last && i < CATALOG_READER_ROWS_CELLS_MAX; i++)
		reading->is_column_struck[i] = is_struck(reading, element, false);
	reading->head_column = last + 1;
}

static void begin_row(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	reading->row =
		catalog_reader_zip_number(element, "Index", reading->row + reading->row_span + 1);
	reading->row_span = catalog_reader_zip_number(element, "Span", 0);
	reading->column = 0;
	reading->is_row_struck = is_struck(reading, element, false);
	if (is_hidden(element))
		catalog_reader_sheet_hide_row(reading->sheet);
}

static void begin_cell(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	char formula[URL_BYTES_MAX];
	struct catalog_span link;
	uint64_t index = catalog_reader_zip_number(element, "Index", 0);

	if (index > 0)
		reading->column = index - 1;
	reading->is_struck = is_struck(reading, element,
				       reading->is_row_struck ||
					       (reading->column < CATALOG_READER_ROWS_CELLS_MAX &&
						reading->is_column_struck[reading->column]));
	reading->columns = 1 + catalog_reader_zip_number(element, "MergeAcross", 0);
	reading->rows = 1 + catalog_reader_zip_number(element, "MergeDown", 0);
	(void)catalog_reader_zip_attribute(element, "StyleID", reading->style,
					   sizeof reading->style); /* "" if absent */
	(void)catalog_reader_zip_attribute(element, "HRef", reading->link,
					   sizeof reading->link); /* likewise */
	reading->has_formula =
		catalog_reader_zip_attribute(element, "Formula", formula, sizeof formula);
	link = catalog_reader_workbook_link(formula);
	if (link.len > 0)
		snprintf(reading->link, sizeof reading->link, "%.*s", (int)link.len,
			 (const char *)link.bytes);
	reading->text.len = 0;
	reading->type[0] = '\0';
}

static int on_begin(void *arg, const struct catalog_reader_zip_element *element)
{
	struct reading *reading = arg;
	const char *name = element->name;

	reading->seen += strcmp(name, "Worksheet") == 0;
	if (reading->seen != reading->wanted)
		return 0;
	if (strcmp(name, "Table") == 0) {
		reading->is_in_table = true;
	} else if (reading->is_in_data && strcmp(name, "S") == 0) {
		reading->struck_depth++;
	} else if (!reading->is_in_table || reading->is_in_data || reading->is_in_comment) {
		return 0;
	} else if (strcmp(name, "Column") == 0) {
		begin_column(reading, element);
	} else if (strcmp(name, "Row") == 0) {
		begin_row(reading, element);
	} else if (strcmp(name, "Cell") == 0) {
		begin_cell(reading, element);
	} else if (strcmp(name, "Comment") == 0) {
		reading->is_in_comment = true;
		reading->gaps->comments++;
	} else if (strcmp(name, "Data") == 0) {
		reading->is_in_data = true;
		(void)catalog_reader_zip_attribute(element, "Type", reading->type,
						   sizeof reading->type); /* "" means text */
	}
	return 0;
}

static int on_text(void *arg, const char *text, size_t len)
{
	struct reading *reading = arg;
	int r = 0;

	if (!reading->is_in_data || reading->text.len > CATALOG_READER_RECORD_BYTES_MAX)
		return 0; /* already over the row limit, which is reported later */
	if (reading->struck_depth > 0)
		r = catalog_reader_struck_mark(&reading->text, CATALOG_READER_STRUCK_YES);
	return r != 0 ? r : catalog_buffer_append(&reading->text, text, len);
}

static const struct catalog_reader_number_format *format_at(const struct reading *reading)
{
	static const struct catalog_reader_number_format general = {0};
	const struct style *styles = (const struct style *)reading->xml2003->styles.bytes;

	for (size_t i = 0; i < reading->xml2003->styles.len / sizeof *styles; i++)
		if (strcmp(styles[i].id, reading->style) == 0)
			return &styles[i].format;
	return &general;
}

/* Write the cell as it is shown.  reading->text must be NUL-terminated. */
static int put_value(struct reading *reading)
{
	const char *value = (const char *)reading->text.bytes;
	bool is_date = strcmp(reading->type, "DateTime") == 0;
	bool is_number = strcmp(reading->type, "Number") == 0;
	struct catalog_reader_cell cell = {0};
	struct catalog_span stored, text;

	if (strcmp(reading->type, "Error") == 0) {
		reading->gaps->errors++;
		return 0;
	}
	if (strcmp(reading->type, "Boolean") == 0)
		value = strcmp(value, "1") == 0 ? "true" : "false";
	else if (is_date)
		catalog_reader_cell_write_iso(format_at(reading), value, &cell);
	else if (is_number)
		catalog_reader_cell_write(format_at(reading), false, value, &cell);
	stored = (struct catalog_span){(const uint8_t *)value, strlen(value)};
	text = is_date || is_number
		       ? (struct catalog_span){(const uint8_t *)cell.text, strlen(cell.text)}
		       : catalog_reader_cell_write_text(format_at(reading), stored, &cell);
	reading->gaps->concealed += cell.is_concealed;
	return catalog_reader_sheet_put_cell(reading->sheet, reading->column, text, stored, &cell);
}

static int end_cell(struct reading *reading)
{
	const struct catalog_span link = {(const uint8_t *)reading->link, strlen(reading->link)};
	const enum catalog_reader_struck struck =
		catalog_reader_sheet_unmark(reading->sheet, &reading->text, reading->is_struck);
	int r = catalog_buffer_append(&reading->text, "", 1);

	if (r != 0)
		return r;
	reading->gaps->unsaved += reading->has_formula && reading->text.len == 1;
	r = catalog_reader_sheet_merge(reading->sheet, reading->column, reading->row,
				       reading->row + reading->rows - 1);
	if (r == 0 && reading->text.len > 1)
		r = put_value(reading);
	catalog_reader_sheet_strike(reading->sheet, reading->column, struck);
	if (r == 0)
		r = catalog_reader_sheet_link(reading->sheet, reading->column, reading->row, link);
	reading->column += reading->columns;
	return r;
}

static int on_end(void *arg, const char *name)
{
	struct reading *reading = arg;

	if (reading->seen != reading->wanted)
		return 0;
	if (strcmp(name, "Worksheet") == 0)
		return FOUND;
	if (reading->struck_depth > 0 && strcmp(name, "S") == 0) {
		reading->struck_depth--;
		return reading->text.len > CATALOG_READER_RECORD_BYTES_MAX
			       ? 0
			       : catalog_reader_struck_mark(&reading->text,
							    CATALOG_READER_STRUCK_NO);
	}
	if (strcmp(name, "Table") == 0)
		reading->is_in_table = false;
	else if (strcmp(name, "Comment") == 0)
		reading->is_in_comment = false;
	else if (strcmp(name, "Data") == 0)
		reading->is_in_data = false;
	else if (reading->is_in_table && !reading->is_in_data && strcmp(name, "Cell") == 0)
		return end_cell(reading);
	else if (reading->is_in_table && !reading->is_in_data && strcmp(name, "Row") == 0)
		return catalog_reader_sheet_end_row(reading->sheet, reading->row, 1);
	return 0;
}

int catalog_reader_xml2003_read(struct catalog_reader_xml2003 *xml2003, size_t i,
				struct catalog_reader_sheet *sheet,
				struct catalog_reader_workbook_gaps *gaps,
				struct catalog_reader_error *ret_error)
{
	struct reading reading = {
		.xml2003 = xml2003, .sheet = sheet, .gaps = gaps, .wanted = i + 1};
	const struct catalog_reader_zip_told told = {on_begin, on_text, on_end, &reading};
	int r = catalog_reader_zip_read_plain(xml2003->workbook->flat, &told, ret_error);

	catalog_buffer_close(&reading.text);
	return r == FOUND ? 0 : r;
}
