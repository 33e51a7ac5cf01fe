#include "catalog/reader/table/struck.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/reader/table/columns.h"

static constexpr uint8_t MARK = 0xff;
static constexpr size_t STYLES_MAX = 65536;

int catalog_reader_struck_mark(struct catalog_buffer *text, enum catalog_reader_struck struck)
{
	const uint8_t mark[] = {MARK, (uint8_t)('0' + struck)};

	assert(struck != CATALOG_READER_STRUCK_PARTLY);
	return catalog_buffer_append(text, mark, sizeof mark);
}

/* Step over the marks at *at, and apply them to *is_struck.  Returns whether text follows. */
static bool skip_marks(const struct catalog_buffer *text, size_t *at, bool is_cell_struck,
		       bool *is_struck)
{
	for (; *at + 1 < text->len && text->bytes[*at] == MARK; *at += 2) {
		const int struck = text->bytes[*at + 1] - '0';

		*is_struck = struck == CATALOG_READER_STRUCK_INHERITED
				     ? is_cell_struck
				     : struck == CATALOG_READER_STRUCK_YES;
	}
	return *at < text->len;
}

/* A no-break space is 0xc2 0xa0.  Every other character has a further byte. */
static bool is_visible(uint8_t byte)
{
	return byte > ' ' && byte != 0xc2 && byte != 0xa0;
}

enum catalog_reader_struck catalog_reader_struck_resolve(struct catalog_buffer *text,
							 bool is_struck, bool drops)
{
	bool is_here = is_struck, has_struck = false, has_plain = false;
	size_t len = 0;

	if (text->len == 0 || memchr(text->bytes, MARK, text->len) == NULL)
		return is_struck ? CATALOG_READER_STRUCK_YES : CATALOG_READER_STRUCK_NO;
	for (size_t at = 0; skip_marks(text, &at, is_struck, &is_here); at++)
		*(is_here ? &has_struck : &has_plain) |= is_visible(text->bytes[at]);
	drops &= has_struck && has_plain;
	is_here = is_struck;
	for (size_t at = 0; skip_marks(text, &at, is_struck, &is_here); at++) {
		const uint8_t byte = text->bytes[at];

		if (!drops ||
		    (!is_here && (byte != ' ' || (len > 0 && text->bytes[len - 1] != ' '))))
			text->bytes[len++] = byte;
	}
	text->len = drops && text->bytes[len - 1] == ' ' ? len - 1 : len;
	/* Programs differ on whether a run inherits from a struck cell, so the cell decides. */
	return has_struck && has_plain   ? CATALOG_READER_STRUCK_PARTLY
	       : has_struck || is_struck ? CATALOG_READER_STRUCK_YES
					 : CATALOG_READER_STRUCK_NO;
}

struct catalog_value *catalog_reader_struck_cell(struct catalog_value *cell,
						 enum catalog_reader_struck struck)
{
	if (cell == NULL || struck < CATALOG_READER_STRUCK_YES)
		return cell;
	if (struck == CATALOG_READER_STRUCK_YES)
		return catalog_reader_columns_strike(cell);
	if (catalog_value_type(cell) == CATALOG_VALUE_STRING)
		cell = catalog_map_of("@value", cell);
	catalog_map_bool(&cell, "@partly_struck", true);
	return cell;
}

int catalog_reader_struck_define(struct catalog_value **styles, const char *name,
				 enum catalog_reader_struck struck)
{
	if (struck == catalog_reader_struck_find(*styles, name, CATALOG_READER_STRUCK_INHERITED))
		return 0;
	if (*styles == NULL)
		*styles = catalog_value_new_map();
	if (*styles == NULL)
		return -ENOMEM;
	return catalog_value_count(*styles) == STYLES_MAX
		       ? -E2BIG
		       : catalog_value_set(*styles, name, catalog_value_new_int(struck));
}

enum catalog_reader_struck catalog_reader_struck_find(const struct catalog_value *styles,
						      const char *name,
						      enum catalog_reader_struck outer)
{
	const struct catalog_value *found =
		name[0] != '\0' ? catalog_value_get(styles, name) : NULL;

	return found == NULL || catalog_value_int(found) == CATALOG_READER_STRUCK_INHERITED
		       ? outer
		       : (enum catalog_reader_struck)catalog_value_int(found);
}
