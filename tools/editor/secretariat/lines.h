/* tools/editor/secretariat/lines.h - compares an uploaded list with the register, and chooses short
 * names for its new institutions. */
#ifndef TOOLS_EDITOR_SECRETARIAT_LINES_H
#define TOOLS_EDITOR_SECRETARIAT_LINES_H

#include "catalog/base/heading.h"
#include "tools/editor/secretariat/rows.h"
#include "tools/editor/secretariat/sheet.h"

/* Hashes of the letters of a name, with and without its accents; 0: there is no name. */
struct editor_line_spelling {
	uint64_t accented, plain;
};

/* The forms in which institutions are compared. */
struct editor_line_keys {
	struct editor_line_spelling names[2];
	char title[CATALOG_HEADING_BYTES_MAX + 1], mailbox[EDITOR_STORE_EMAIL_BYTES];
};

struct editor_line {
	struct editor_row row; /* only name, title, country and email */
	const struct catalog_value *cells;
	/* The cells of the title, country and address, or the corrections that replace them. */
	const char *texts[EDITOR_SHEET_EMAIL + 1];
	bool is_corrected[EDITOR_SHEET_EMAIL + 1], is_wrong[EDITOR_SHEET_EMAIL + 1];
	char other_title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1]; /* "": none */
	char sector[CATALOG_CHARTER_SECTOR_BYTES_MAX + 1];
	const char *language; /* one of the editor's; NULL: not given or not available */
	struct editor_line_keys keys;
	const struct editor_row *same;    /* has the same title and country, so it is not added */
	const struct editor_row *similar; /* otherwise, one that may be the same institution */
	bool is_new;
	bool is_protected;   /* same has a contact that did not come from a list */
	bool replaces;       /* the line's contact replaces that of same */
	const char *problem; /* why it is left out: "title", "country", "email", "repeated"; NULL */
	const char *refusal; /* of a typed short name: "invalid", "taken"; NULL */
};

/* Interpret the rows of a sheet.  Line i is new despite a similar row if form has the field
 * "other-i".  It takes its short name from "name-i", and corrections from "title-i", "country-i"
 * and "email-i".  "replace-i" chooses its contact, with "protected" even over a protected one. form
 * may be NULL.  The caller frees *ret_lines, which borrow from the arguments, in every case.
 * Returns 0, -ENOMEM. */
int editor_lines_read(const struct editor_rows *rows, const struct editor_sheet *sheet,
		      const struct editor_fields *form, struct editor_line **ret_lines);

#endif
