/* catalog/reader/table/withhold_marker.h - recognises markers that withhold content from
 * publication: "DO NOT PUBLISH" in a remark, "(draft)" after a title, "Not for publication" above
 * rows or as a sheet name.
 */
#ifndef CATALOG_READER_TABLE_WITHHOLD_MARKER_H
#define CATALOG_READER_TABLE_WITHHOLD_MARKER_H

#include "catalog/base/heading.h"
#include "catalog/format/build/hidden.h"

enum catalog_reader_withhold_marker_place {
	CATALOG_READER_WITHHOLD_MARKER_TEXT,    /* about something: sentences count alone */
	CATALOG_READER_WITHHOLD_MARKER_CELL,    /* of which nobody knows what it is: and "draft", if
						 * that is all
						 */
	CATALOG_READER_WITHHOLD_MARKER_TITLE,   /* and "draft" or "confidential", in brackets */
	CATALOG_READER_WITHHOLD_MARKER_HEADING, /* of rows, or a sheet: such words count, too */
};

/* Whether text says it, in any of the members' languages; then *ret_hidden is why. */
bool catalog_reader_withhold_marker_is(const char *text,
				       enum catalog_reader_withhold_marker_place place,
				       enum catalog_reader_hidden *ret_hidden);

/* Write the first part of a text, up to a punctuation mark, as catalog_heading_normalise() does.
 * Returns the rest of the text. */
const char *catalog_reader_withhold_marker_next(const char *text,
						char ret_part[CATALOG_HEADING_BYTES_MAX + 1]);

/* Test whether the first or last part of a text is only a word such as "confidential":
 * "Confidential: margins", but not "Confidential computing". */
bool catalog_reader_withhold_marker_has_label(const char *text, bool is_title);

/* Test whether a prohibition begins at any word of a text: "Do not publish until legal has
 * checked".
 */
bool catalog_reader_withhold_marker_is_within(const char *text);

/* Test whether a heading announces remarks, and whether a text is short enough for one. */
bool catalog_reader_withhold_marker_is_notes(const char *heading);
bool catalog_reader_withhold_marker_is_short(const char *text);

/* Test whether a remark has a word such as "confidential" or "NDA" that it does not deny.  In a
 * price, a part such as "internal" counts too, but "customers only" is an ordinary condition. */
bool catalog_reader_withhold_marker_warns(const char *text, bool is_price);

/* Test whether a heading has both a word such as "internal" and one such as "notes". */
bool catalog_reader_withhold_marker_has_word(const char *heading);

#endif
