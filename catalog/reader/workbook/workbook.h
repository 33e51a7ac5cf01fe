/* catalog/reader/workbook/workbook.h - detects spreadsheet files and selects the sheets to read.
 *
 * parser.c chooses among xlsx.c, xls.c, ods.c and xml2003.c; this module and sheet.c have the
 * common code.
 */
#ifndef CATALOG_READER_WORKBOOK_WORKBOOK_H
#define CATALOG_READER_WORKBOOK_WORKBOOK_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/reader/workbook/sheet.h"
#include "catalog/reader/workbook/zip.h"

#define CATALOG_READER_WORKBOOK_SHEETS_MAX 1000 /* further sheets are ignored */
#define CATALOG_READER_WORKBOOK_NAME_BYTES 200  /* longer names are truncated */

struct catalog_reader_workbook_tab {
	char name[CATALOG_READER_WORKBOOK_NAME_BYTES];
	char part[CATALOG_READER_WORKBOOK_NAME_BYTES]; /* path in the ZIP file, if applicable */
	bool is_hidden;
	bool has_text;   /* only if the workbook lists_text */
	bool is_counted; /* it was read, as datasets or as their files */
};

/* Counts of cells without a usable value. */
struct catalog_reader_workbook_gaps {
	uint64_t errors;    /* "#REF!" */
	uint64_t unsaved;   /* formulas without a cached result */
	uint64_t concealed; /* values that their format hides */
	uint64_t comments;
	struct catalog_buffer *comment_text; /* NULL, or where their text is collected */
};

#define CATALOG_READER_WORKBOOK_COMMENT_BYTES ((size_t)200 * 1000) /* of one sheet */

/* Collect a piece of a comment, unless the limit has been passed.  Returns 0, -ENOMEM. */
int catalog_reader_workbook_comment(void *gaps, const char *text, size_t len);

struct catalog_reader_workbook {
	struct catalog_reader_zip zip;
	struct catalog_reader_source *flat; /* a flat XML workbook; NULL: the parts are in zip */
	const char *temporary_dir;
	struct catalog_reader_workbook_tab *tabs; /* allocated for the maximum count */
	size_t tab_count;
	/* A pivot cache, cells of linked workbooks, an embedded file, or tracked changes. */
	bool has_other_data;
	/* The tables of a text document have struck, hidden or changed text that would be read. */
	bool has_markup;
	bool is_other_file; /* opening failed because it is no workbook at all */
	bool lists_text; /* OpenDocument, in which reading a sheet also parses all earlier ones */
};

/* Test whether file has a workbook signature, even of an unsupported format.  Rewinds file. */
bool catalog_reader_workbook_is(FILE *file);

/* Add a tab for the caller to fill in.  Returns NULL if there are too many. */
struct catalog_reader_workbook_tab *
catalog_reader_workbook_add(struct catalog_reader_workbook *workbook);

/* Test whether text is a formula error value. */
bool catalog_reader_workbook_is_error(const char *text);

/* Return the URL in a formula such as HYPERLINK("https://...";"text"), or {NULL, 0}. */
struct catalog_span catalog_reader_workbook_link(const char *formula);

/* Receives the rows of a sheet, which are borrowed.  Non-zero stops reading and is returned. */
typedef int (*catalog_reader_workbook_sheet)(void *arg, const struct catalog_reader_rows *rows,
					     const struct catalog_reader_workbook_gaps *gaps);

/* Pass the sheets of a workbook to each without interpreting them: first the sheet named `marker`,
 * unless that is NULL, then the other visible ones.  Returns 0; -ENOENT if source is not a readable
 * workbook with that sheet; -EBADMSG and *ret_error if a sheet is damaged; -E2BIG, -EIO, -ENOSPC,
 * -ENOMEM. */
int catalog_reader_workbook_each_sheet(struct catalog_reader_source *source, const char *marker,
				       catalog_reader_workbook_sheet each, void *arg,
				       struct catalog_reader_error *ret_error);

#endif
