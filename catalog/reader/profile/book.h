/* catalog/reader/profile/book.h - computes the profile of a workbook. */
#ifndef CATALOG_READER_PROFILE_BOOK_H
#define CATALOG_READER_PROFILE_BOOK_H

#include "catalog/reader/core/source.h"
#include "catalog/reader/profile/result.h"
#include "catalog/reader/workbook/parser.h"

/* Receives the rows of every sheet, then its comments as row 0, and then its facts.  A result other
 * than 0 stops the reading, and is returned. */
struct catalog_reader_book_visitor {
	const char *wanted; /* the sheet to profile, if the workbook has it */
	int (*row)(const struct catalog_reader_row *row);
	int (*sheet)(const struct catalog_reader_result_sheet *sheet);
	/* Each member of an archive begins with a row 0, whose cell is a hash of its name.  Unless
	 * it is a workbook or an archive, it is then a sheet with one cell: a hash of its first
	 * line if it seems to be delimited text, and else of its content. */
	bool lists_members;
};

/* Profile the first visible sheet with a clear or confirmed header, or else the first with a table.
 * Without a header, none of several sheets is named.  A damaged file is an outcome, not an error.
 * A visitor also receives the sheets of a workbook in XML, and of the workbooks in an archive.
 * A workbook or an archive that cannot be inspected gives it a sheet that is hidden and unread.
 * confirmed and visitor may be NULL.  Returns 0, -ENOMEM, or an error of the temporary file. */
int catalog_reader_book_profile(struct catalog_reader_source *source,
				const struct catalog_reader_result_header *confirmed,
				const struct catalog_reader_book_visitor *visitor,
				struct catalog_reader_result *ret_result);

#endif
