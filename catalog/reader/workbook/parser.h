/* catalog/reader/workbook/parser.h - finds the format of a workbook and calls its parser. */
#ifndef CATALOG_READER_WORKBOOK_PARSER_H
#define CATALOG_READER_WORKBOOK_PARSER_H

#include "catalog/reader/workbook/workbook.h"

/* The caller sets workbook, which is borrowed, and leaves the rest zero. */
struct catalog_reader_parser {
	struct catalog_reader_workbook *workbook;
	struct catalog_reader_xlsx *xlsx; /* one of these, or none if it is .ods or .docx */
	struct catalog_reader_xls *xls;
	struct catalog_reader_xml2003 *xml2003;
	bool is_docx;
};

/* Whether a ZIP file with a part of this name is a document of an office program, read or not. */
bool catalog_reader_parser_knows_part(const char *part);

/* Detect the format and list the workbook's tabs.  Close the parser even on failure.  Returns 0,
 * -EBADMSG with a message, -EIO, -ENOMEM. */
int catalog_reader_parser_open(struct catalog_reader_parser *parser,
			       struct catalog_reader_error *ret_error);

/* Read the cells of tab i.  Returns as the functions of sheet.h, -ENOENT if the tab has no cells,
 * or -EBADMSG with a message. */
int catalog_reader_parser_read(struct catalog_reader_parser *parser, size_t i,
			       struct catalog_reader_sheet *sheet,
			       struct catalog_reader_workbook_gaps *gaps,
			       struct catalog_reader_error *ret_error);

void catalog_reader_parser_close(struct catalog_reader_parser *parser);

#endif
