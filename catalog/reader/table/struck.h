/* catalog/reader/table/struck.h - strikethrough within the text of a cell.
 *
 * A part of a cell may have its own font.  A parser puts a mark into the text wherever the font
 * changes, because a shared string is read long before the cells whose style it inherits.  With the
 * cell's style, the marks are then resolved:
 *
 *     [YES]Old [NO]New     "New", partly struck
 *     [YES]Old             "Old", struck; the text still identifies its row
 *
 * A mark starts with the byte 0xff, which UTF-8 never has.
 */
#ifndef CATALOG_READER_TABLE_STRUCK_H
#define CATALOG_READER_TABLE_STRUCK_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

enum catalog_reader_struck {
	CATALOG_READER_STRUCK_INHERITED,
	CATALOG_READER_STRUCK_NO,
	CATALOG_READER_STRUCK_YES,
	CATALOG_READER_STRUCK_PARTLY, /* only a result */
};

/* Append a mark for the text that follows.  Returns 0, -ENOMEM. */
int catalog_reader_struck_mark(struct catalog_buffer *text, enum catalog_reader_struck struck);

/* Remove the marks.  If only a part is struck and `drops` is set, remove that part too.  is_struck
 * is the style of the cell.  Never returns CATALOG_READER_STRUCK_INHERITED. */
enum catalog_reader_struck catalog_reader_struck_resolve(struct catalog_buffer *text,
							 bool is_struck, bool drops);

/* Return a cell of a row with its strikethrough, taking ownership of it; NULL when out of memory.
 * A partly struck cell is a map with "@partly_struck"; see also catalog_reader_columns_strike(). */
struct catalog_value *catalog_reader_struck_cell(struct catalog_value *cell,
						 enum catalog_reader_struck struck);

/* Record a named style in the map *styles, which is NULL at first and which the caller frees.
 * Returns 0, -E2BIG, -ENOMEM. */
int catalog_reader_struck_define(struct catalog_value **styles, const char *name,
				 enum catalog_reader_struck struck);

/* Look up a style.  Returns `outer` if it is unknown or inherits. */
enum catalog_reader_struck catalog_reader_struck_find(const struct catalog_value *styles,
						      const char *name,
						      enum catalog_reader_struck outer);

#endif
