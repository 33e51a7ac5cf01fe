/* catalog/reader/table/marked.h - recognises markers that withhold content from publication: "DO
 * NOT PUBLISH" in a remark, "(draft)" after a title, "Not for publication" above rows or as a sheet
 * name.
 */
#ifndef CATALOG_READER_TABLE_MARKED_H
#define CATALOG_READER_TABLE_MARKED_H

#include "catalog/format/build/hidden.h"

enum catalog_reader_marked_place {
	CATALOG_READER_MARKED_TEXT, /* about something: sentences count alone */
	CATALOG_READER_MARKED_CELL, /* of which nobody knows what it is: and "draft", if that is all
				     */
	CATALOG_READER_MARKED_TITLE,   /* and "draft" or "confidential", in brackets */
	CATALOG_READER_MARKED_HEADING, /* of rows, or a sheet: such words count, too */
};

/* Whether text says it, in any of the members' languages; then *ret_hidden is why. */
bool catalog_reader_marked_is(const char *text, enum catalog_reader_marked_place place,
			      enum catalog_reader_hidden *ret_hidden);

#endif
