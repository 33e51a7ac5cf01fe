/* The text is one part, in which tables stand among paragraphs.  A table within a cell is text of
 * that cell.  Struck, hidden and changed text is only detected, so that the document can be
 * refused.
 */
#include "catalog/reader/workbook/docx.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/reader/workbook/xlsx_links.h"

#define CELLS_MAX CATALOG_READER_ROWS_CELLS_MAX
#define FOUND     1 /* what stops reading once the table has ended */

/* --- tables ------------------------------------------------------------------------------ */

struct listing {
	struct catalog_reader_workbook *workbook;
	const char *part;
	unsigned depth;               /* of tables in each other */
	struct catalog_value *styles; /* that strike or hide text; see struck.h */
	char style[100];              /* the one being defined */
	bool is_paragraph_mark; /* within the properties of a paragraph, which style no text */
};

/* Whether an element strikes or hides text, by itself or through the style that it names. */
static bool strikes(const struct listing *listing, const struct catalog_reader_zip_element *element)
{
	const bool is_style = catalog_one_of_words(element->name, "rStyle pStyle tblStyle basedOn");
	char value[100];

	if (!is_style && !catalog_one_of_words(element->name, "strike dstrike vanish hidden"))
		return false;
	(void)catalog_reader_zip_attribute(element, "val", value, sizeof value); /* "" is true */
	return is_style ? catalog_reader_struck_find(listing->styles, value,
						     CATALOG_READER_STRUCK_NO) ==
				  CATALOG_READER_STRUCK_YES
			: strcmp(value, "0") != 0 && strcmp(value, "false") != 0 &&
				  strcmp(value, "off") != 0;
}

static int on_style(void *arg, const struct catalog_reader_zip_element *element)
{
	struct listing *listing = arg;

	if (strcmp(element->name, "style") == 0)
		(void)catalog_reader_zip_attribute(element, "styleId", listing->style,
						   sizeof listing->style); /* "" if absent */
	/* Here "hidden" only hides the style in the menus. */
	if (strcmp(element->name, "hidden") == 0 || !strikes(listing, element))
		return 0;
	return catalog_reader_struck_define(&listing->styles, listing->style,
					    CATALOG_READER_STRUCK_YES);
}

static void look_for_markup(struct listing *listing,
			    const struct catalog_reader_zip_element *element)
{
	const bool is_change =
		catalog_one_of_words(element->name, "ins del moveFrom moveTo cellIns cellDel");

	listing->is_paragraph_mark |= strcmp(element->name, "pPr") == 0;
	listing->workbook->has_other_data |= is_change;
	if (listing->depth > 0)
		listing->workbook->has_markup |=
			is_change ||
			((!listing->is_paragraph_mark || strcmp(element->name, "pStyle") == 0) &&
			 strikes(listing, element));
}

static int on_listed(void *arg, const struct catalog_reader_zip_element *element)
{
	struct listing *listing = arg;
	struct catalog_reader_workbook_tab *tab;

	look_for_markup(listing, element);
	if (strcmp(element->name, "tbl") != 0 || listing->depth++ > 0)
		return 0;
	tab = catalog_reader_workbook_add(listing->workbook);
	if (tab == NULL)
		return 0;
	snprintf(tab->name, sizeof tab->name, "table %zu", listing->workbook->tab_count);
	snprintf(tab->part, sizeof tab->part, "%s", listing->part);
	return 0;
}

static int on_listed_end(void *arg, const char *name)
{
	struct listing *listing = arg;

	listing->depth -= strcmp(name, "tbl") == 0;
	listing->is_paragraph_mark &= strcmp(name, "pPr") != 0;
	return 0;
}

int catalog_reader_docx_open(struct catalog_reader_workbook *workbook,
			     struct catalog_reader_error *ret_error)
{
	struct catalog_reader_xlsx_links root;
	struct listing listing = {.workbook = workbook, .part = "word/document.xml"};
	const struct catalog_reader_zip_told told = {on_listed, NULL, on_listed_end, &listing};
	const struct catalog_reader_zip_told styles = {.begin = on_style, .arg = &listing};
	int r = catalog_reader_xlsx_links_read(&workbook->zip, "", workbook->temporary_dir, &root,
					       ret_error);

	if (root.document[0] != '\0')
		listing.part = root.document;
	/* The second pass is for styles that precede their parents. */
	for (int pass = 0; r == 0 && pass < 1 + (listing.styles != NULL); pass++) {
		r = catalog_reader_zip_read(&workbook->zip, "word/styles.xml", &styles, ret_error);
		r = r == -ENOENT ? 0 : r;
	}
	if (r == 0)
		r = catalog_reader_zip_read(&workbook->zip, listing.part, &told, ret_error);
	catalog_value_free(listing.styles);
	catalog_reader_xlsx_links_close(&root);
	return r == 0 && workbook->tab_count == 0 ? -ENOENT : r;
}

/* --- cells ------------------------------------------------------------------------------- */

struct reading {
	struct catalog_reader_sheet *sheet;
	struct catalog_reader_xlsx_links links;
	size_t wanted, seen; /* which table; how many began */
	unsigned depth;      /* of tables in each other */

	uint64_t row, column;       /* from 1, from 0 */
	uint64_t columns;           /* that the open cell has */
	bool is_text;               /* within a piece of text */
	struct catalog_buffer text; /* of the open cell */
	uint64_t first[CELLS_MAX];  /* rows of the cell that reaches down here; 0: none does */
	uint64_t last[CELLS_MAX];
};

static int add_text(struct reading *reading, const char *text, size_t len)
{
	if (reading->text.len > CATALOG_READER_RECORD_BYTES_MAX)
		return 0; /* over the limit of a row already, which then says so */
	return catalog_buffer_append(&reading->text, text, len);
}

/* Tell of the cell that reached down to the row before, if one did. */
static int end_merged(struct reading *reading, uint64_t column)
{
	uint64_t first = reading->first[column];

	reading->first[column] = 0;
	return first == 0 || reading->last[column] == first
		       ? 0
		       : catalog_reader_sheet_merge(reading->sheet, column, first,
						    reading->last[column]);
}

/* A cell that goes on below has "restart", and those that it covers have nothing or "continue". */
static int merge(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	uint64_t column = reading->column;
	char value[20];
	int r = 0;

	if (column >= CELLS_MAX)
		return 0;
	if (catalog_reader_zip_attribute(element, "val", value, sizeof value) &&
	    strcmp(value, "restart") == 0) {
		r = end_merged(reading, column);
		reading->first[column] = reading->row;
	}
	reading->last[column] = reading->row;
	return r;
}

static int take_link(struct reading *reading, const struct catalog_reader_zip_element *element)
{
	struct catalog_span url;
	char id[100];
	int r;

	(void)catalog_reader_zip_attribute(element, "id", id, sizeof id); /* "" is none */
	r = catalog_reader_xlsx_links_find(&reading->links, id, &url);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	return catalog_reader_sheet_link(reading->sheet, reading->column, reading->row, url);
}

static int on_begin(void *arg, const struct catalog_reader_zip_element *element)
{
	struct reading *reading = arg;
	const char *name = element->name;

	if (strcmp(name, "tbl") == 0 && reading->depth++ == 0)
		reading->seen++;
	if (reading->seen != reading->wanted || reading->depth == 0)
		return 0;
	reading->is_text = strcmp(name, "t") == 0;
	if (reading->is_text)
		return 0;
	if (strcmp(name, "br") == 0 || strcmp(name, "cr") == 0 ||
	    (strcmp(name, "p") == 0 && reading->text.len > 0))
		return add_text(reading, "\n", 1);
	if (strcmp(name, "tab") == 0)
		return add_text(reading, " ", 1);
	if (strcmp(name, "noBreakHyphen") == 0)
		return add_text(reading, "-", 1);
	if (strcmp(name, "hyperlink") == 0)
		return take_link(reading, element);
	if (reading->depth > 1)
		return 0;
	if (strcmp(name, "gridSpan") == 0)
		reading->columns = catalog_reader_zip_number(element, "val", 1);
	else if (strcmp(name, "vMerge") == 0)
		return merge(reading, element);
	return 0;
}

static int on_text(void *arg, const char *text, size_t len)
{
	struct reading *reading = arg;

	return reading->is_text ? add_text(reading, text, len) : 0;
}

static int end_cell(struct reading *reading)
{
	uint64_t column = reading->column;
	int r = catalog_reader_sheet_put(reading->sheet, column,
					 catalog_buffer_span(&reading->text));

	if (r == 0 && column < CELLS_MAX && reading->last[column] != reading->row)
		r = end_merged(reading, column);
	reading->text.len = 0;
	reading->column += reading->columns == 0 ? 1 : reading->columns;
	reading->columns = 1;
	return r;
}

static int on_end(void *arg, const char *name)
{
	struct reading *reading = arg;
	int r = 0;

	reading->is_text = false;
	if (strcmp(name, "tbl") == 0 && --reading->depth == 0 && reading->seen == reading->wanted) {
		for (size_t i = 0; r == 0 && i < CELLS_MAX; i++)
			r = end_merged(reading, i);
		return r != 0 ? r : FOUND;
	}
	if (reading->seen != reading->wanted || reading->depth != 1)
		return 0;
	if (strcmp(name, "tc") == 0)
		return end_cell(reading);
	if (strcmp(name, "tr") == 0) {
		r = catalog_reader_sheet_end_row(reading->sheet, reading->row, 1);
		reading->row++;
		reading->column = 0;
	}
	return r;
}

int catalog_reader_docx_read(struct catalog_reader_workbook *workbook, size_t i,
			     struct catalog_reader_sheet *sheet,
			     struct catalog_reader_error *ret_error)
{
	struct reading reading = {.sheet = sheet, .wanted = i + 1, .row = 1, .columns = 1};
	const struct catalog_reader_zip_told told = {on_begin, on_text, on_end, &reading};
	const char *part = workbook->tabs[i].part;
	int r = catalog_reader_xlsx_links_read(&workbook->zip, part, workbook->temporary_dir,
					       &reading.links, ret_error);

	if (r == 0)
		r = catalog_reader_zip_read(&workbook->zip, part, &told, ret_error);
	catalog_reader_xlsx_links_close(&reading.links);
	catalog_buffer_close(&reading.text);
	return r == FOUND ? 0 : r;
}
