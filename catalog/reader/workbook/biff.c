#include "catalog/reader/workbook/biff.h"

#include <errno.h>
#include <string.h>

#include <unicode/ucnv.h>

#include "catalog/base/utf8.h"
#include "catalog/reader/table/struck.h"

#define CONTINUE 0x3c

int catalog_reader_biff_seek(struct catalog_reader_biff *biff, uint64_t offset)
{
	biff->is_cut = false;
	return fseeko(biff->file, (off_t)offset, SEEK_SET) == 0 ? 0 : -EIO;
}

int catalog_reader_biff_next(struct catalog_reader_biff *biff)
{
	uint8_t head[4];

	biff->type = biff->len = biff->at = 0;
	if (fread(head, 1, sizeof head, biff->file) != sizeof head)
		return ferror(biff->file) != 0 ? -EIO : -ENODATA;
	biff->type = (uint16_t)(head[0] | head[1] << 8);
	biff->len = (uint16_t)(head[2] | head[3] << 8);
	if (fread(biff->bytes, 1, biff->len, biff->file) != biff->len)
		return ferror(biff->file) != 0 ? -EIO : -ENODATA;
	return 0;
}

/* Go on in the next record, if it continues this one. */
static bool go_on(struct catalog_reader_biff *biff)
{
	off_t before = ftello(biff->file);
	uint16_t type = biff->type;

	if (biff->is_cut)
		return false;
	if (catalog_reader_biff_next(biff) == 0 && biff->type == CONTINUE) {
		biff->type = type;
		return biff->len > 0;
	}
	(void)fseeko(biff->file, before, SEEK_SET); /* if it fails, so does the next reading */
	biff->type = type;
	biff->len = biff->at = 0;
	biff->is_cut = true;
	return false;
}

uint64_t catalog_reader_biff_number(struct catalog_reader_biff *biff, size_t len)
{
	uint64_t number = 0;

	for (size_t i = 0; i < len; i++) {
		if (biff->at == biff->len && !go_on(biff))
			return 0;
		number |= (uint64_t)biff->bytes[biff->at++] << 8 * i;
	}
	return number;
}

void catalog_reader_biff_skip(struct catalog_reader_biff *biff, uint64_t len)
{
	while (len > 0) {
		uint64_t here = (uint64_t)(biff->len - biff->at);

		if (here >= len) {
			biff->at = (uint16_t)(biff->at + len);
			return;
		}
		len -= here;
		biff->at = biff->len;
		if (!go_on(biff))
			return;
	}
}

/* Append a unit of UTF-16; *half is the first half of a character that waits for its other. */
static int add_unit(struct catalog_buffer *text, uint32_t unit, uint32_t *half)
{
	char bytes[4];
	bool is_second = unit >= 0xdc00 && unit < 0xe000;

	if (unit >= 0xd800 && unit < 0xdc00) {
		*half = unit;
		return 0;
	}
	if (is_second && *half != 0)
		unit = 0x10000 + ((*half - 0xd800) << 10) + (unit - 0xdc00);
	else if (is_second)
		unit = 0xfffd;
	*half = 0;
	if (unit == 0)
		return 0;
	return catalog_buffer_append(text, bytes, catalog_utf8_write(unit, bytes));
}

static int end_text(struct catalog_buffer *text)
{
	int r = catalog_buffer_append(text, "", 1);

	text->len -= r == 0;
	return r;
}

int catalog_reader_biff_units(struct catalog_reader_biff *biff, uint64_t count,
			      struct catalog_buffer *text)
{
	uint32_t half = 0;
	int r = 0;

	text->len = 0;
	for (uint64_t i = 0; r == 0 && i < count && !biff->is_cut; i++)
		r = add_unit(text, (uint32_t)catalog_reader_biff_number(biff, 2), &half);
	return r == 0 ? end_text(text) : r;
}

/* Bytes in the workbook's code page. */
static int old_text(struct catalog_reader_biff *biff, uint64_t count, struct catalog_buffer *text)
{
	uint32_t half = 0;
	int r = 0;

	while (r == 0 && count > 0 && !biff->is_cut) {
		char byte = (char)catalog_reader_biff_number(biff, 1);
		const char *from = &byte;
		UErrorCode error = U_ZERO_ERROR;
		UChar units[4] = {0}, *to = units;

		count--;
		if (biff->converter == NULL) {
			r = add_unit(text, (uint8_t)byte, &half);
			continue;
		}
		ucnv_toUnicode(biff->converter, &to, units + 4, &from, from + 1, NULL,
			       (UBool)(count == 0), &error);
		for (const UChar *unit = units; r == 0 && unit < to; unit++)
			r = add_unit(text, *unit, &half);
	}
	return r;
}

/* Read a string's characters.  *ret_runs font changes and *ret_rest other bytes follow them. */
static int read_text(struct catalog_reader_biff *biff, size_t length_bytes,
		     struct catalog_buffer *text, uint64_t *ret_runs, uint64_t *ret_rest)
{
	uint64_t count = catalog_reader_biff_number(biff, length_bytes);
	uint32_t half = 0;
	bool is_wide;
	int flags, r = 0;

	text->len = 0;
	*ret_runs = *ret_rest = 0;
	if (biff->is_old) {
		r = old_text(biff, count, text);
		return r == 0 ? end_text(text) : r;
	}
	flags = (int)catalog_reader_biff_number(biff, 1);
	is_wide = (flags & 1) != 0;
	if ((flags & 8) != 0) /* where its fonts change */
		*ret_runs = catalog_reader_biff_number(biff, 2);
	if ((flags & 4) != 0) /* how it is spoken */
		*ret_rest = catalog_reader_biff_number(biff, 4);
	while (r == 0 && count > 0 && !biff->is_cut) {
		/* What goes on says anew how wide its characters are. */
		if (biff->at == biff->len) {
			if (!go_on(biff))
				break;
			is_wide = (biff->bytes[biff->at++] & 1) != 0;
			continue;
		}
		r = add_unit(text, (uint32_t)catalog_reader_biff_number(biff, is_wide ? 2 : 1),
			     &half);
		count--;
	}
	return r == 0 ? end_text(text) : r;
}

int catalog_reader_biff_text(struct catalog_reader_biff *biff, size_t length_bytes,
			     struct catalog_buffer *text)
{
	uint64_t runs, rest;
	int r = read_text(biff, length_bytes, text, &runs, &rest);

	catalog_reader_biff_skip(biff, 4 * runs + rest);
	return r;
}

/* [MS-XLS] 2.5.129: no font has the index 4. */
bool catalog_reader_biff_is_struck(struct catalog_span fonts, uint64_t index)
{
	index -= index > 4;
	return index < fonts.len && fonts.bytes[index] != 0;
}

/* Each run has the position of its first UTF-16 unit, and its font. */
static int mark_runs(struct catalog_reader_biff *biff, uint64_t runs, struct catalog_span fonts,
		     struct catalog_buffer *text)
{
	const size_t number_bytes = biff->is_old ? 1 : 2;
	struct catalog_buffer marked = {};
	size_t at = 0, units = 0;
	int r = 0;

	for (; r == 0 && runs > 0 && !biff->is_cut; runs--) {
		const uint64_t first = catalog_reader_biff_number(biff, number_bytes);
		const uint64_t font = catalog_reader_biff_number(biff, number_bytes);
		const size_t from = at;

		for (; at < text->len && (units < first || (text->bytes[at] & 0xc0) == 0x80); at++)
			units += text->bytes[at] >= 0xf0 ? 2 : (text->bytes[at] & 0xc0) != 0x80;
		r = catalog_buffer_append(&marked, text->bytes + from, at - from);
		if (r == 0)
			r = catalog_reader_struck_mark(&marked,
						       catalog_reader_biff_is_struck(fonts, font)
							       ? CATALOG_READER_STRUCK_YES
							       : CATALOG_READER_STRUCK_NO);
	}
	if (r == 0)
		r = catalog_buffer_append(&marked, text->bytes + at, text->len - at);
	catalog_buffer_close(text);
	*text = marked;
	return r == 0 ? end_text(text) : r;
}

int catalog_reader_biff_rich_text(struct catalog_reader_biff *biff, bool has_runs,
				  struct catalog_span fonts, struct catalog_buffer *text)
{
	uint64_t runs, rest;
	int r = read_text(biff, 2, text, &runs, &rest);

	if (has_runs && runs == 0)
		runs = catalog_reader_biff_number(biff, biff->is_old ? 1 : 2);
	if (r == 0 && runs > 0)
		r = mark_runs(biff, runs, fonts, text);
	catalog_reader_biff_skip(biff, rest);
	return r;
}
