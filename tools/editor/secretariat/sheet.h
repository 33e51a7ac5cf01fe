/* tools/editor/secretariat/sheet.h - reads a list of institutions with fedcat-reader. */
#ifndef TOOLS_EDITOR_SECRETARIAT_SHEET_H
#define TOOLS_EDITOR_SECRETARIAT_SHEET_H

#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

#define EDITOR_SHEET_ROWS_MAX 2000

enum editor_sheet_field {
	EDITOR_SHEET_TITLE,
	EDITOR_SHEET_COUNTRY,
	EDITOR_SHEET_EMAIL,
	EDITOR_SHEET_LANGUAGE,
	EDITOR_SHEET_SECTOR,
	EDITOR_SHEET_NAME,
	EDITOR_SHEET_OTHER_TITLE, /* the name in a second language */
	EDITOR_SHEET_PHONE,
	EDITOR_SHEET_PERSON,
	EDITOR_SHEET_FIELDS,
};

struct editor_sheet {
	/* Lists of texts, each followed by its row number in the file; the first has the headings.
	 */
	struct catalog_value *table;
	int columns[EDITOR_SHEET_FIELDS]; /* from 0; negative: none */
	bool has_other_sheets;            /* with email addresses */
};

/* Read the first sheet of request->upload that has an email address, and guess its columns.  The
 * caller frees the table in every case.  Returns 0, -ENOENT if there is no address, -E2BIG, or as
 * node_reader_call() with request->error. */
int editor_sheet_read(struct editor_request *request, struct editor_sheet *ret_sheet);

/* A cell of a row; "" if it has none. */
const char *editor_sheet_cell(const struct catalog_value *row, int column);

/* editor_inbox_text_clean() that also removes the characters that override the direction of text,
 * which pages and emails would replace. */
char *editor_sheet_clean(const char *text, bool has_lines);

/* Copy the first address from a cell such as "Data desk <data@example.org>".  Returns 1, 2 if the
 * cell also has a different one, or 0 and "" if it has no valid one.  "first last@example.org" has
 * none, because the word before the space may be part of the address. */
unsigned editor_sheet_address(const char *cell, char ret_address[EDITOR_STORE_EMAIL_BYTES]);

/* Find the code of the country that a cell names.  Returns whether there is exactly one. */
bool editor_sheet_country(const char *cell, char ret_country[3]);

#endif
