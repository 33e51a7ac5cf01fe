/* catalog/reader/workbook/biff.h - reads the BIFF records of an .xls workbook and the values in
 * them.
 *
 * Values that continue in the next record are joined transparently. Reading past the end returns 0
 * and sets is_cut.
 */
#ifndef CATALOG_READER_WORKBOOK_BIFF_H
#define CATALOG_READER_WORKBOOK_BIFF_H

#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"

struct UConverter;

struct catalog_reader_biff {
	FILE *file;
	bool is_old;                  /* Excel 5 and 95: strings use a code page */
	struct UConverter *converter; /* for that code page; NULL: Latin-1 */
	uint16_t type, len;           /* of the record */
	uint16_t at;                  /* bytes consumed */
	bool is_cut;
	uint8_t bytes[UINT16_MAX + 1];
};

/* Seek to the record at offset; catalog_reader_biff_next() then reads it. */
int catalog_reader_biff_seek(struct catalog_reader_biff *biff, uint64_t offset);

/* Read the next record.  Returns 0, -ENODATA at the end, -EIO. */
int catalog_reader_biff_next(struct catalog_reader_biff *biff);

/* Read an integer of 1 to 8 bytes. */
uint64_t catalog_reader_biff_number(struct catalog_reader_biff *biff, size_t len);
void catalog_reader_biff_skip(struct catalog_reader_biff *biff, uint64_t len);

/* Read a string with a length prefix of length_bytes (1 or 2) into text as UTF-8, NUL-terminated
 * (the NUL is not counted).  Returns 0, -ENOMEM. */
int catalog_reader_biff_text(struct catalog_reader_biff *biff, size_t length_bytes,
			     struct catalog_buffer *text);

/* Read a string whose font may change within it, and insert the marks of struck.h.  `fonts` has a
 * byte for each font, which is 1 if it is struck through.  has_runs: the changes follow the string,
 * as in an RString record.  Returns 0, -ENOMEM. */
int catalog_reader_biff_rich_text(struct catalog_reader_biff *biff, bool has_runs,
				  struct catalog_span fonts, struct catalog_buffer *text);

/* Whether the font with this index is struck through. */
bool catalog_reader_biff_is_struck(struct catalog_span fonts, uint64_t index);

/* Read count UTF-16 code units in the same way. */
int catalog_reader_biff_units(struct catalog_reader_biff *biff, uint64_t count,
			      struct catalog_buffer *text);

#endif
