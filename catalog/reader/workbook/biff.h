/* catalog/reader/workbook/biff.h - reads the BIFF records of an .xls workbook and the values in
 * them.
 *
 * Values that continue in the next record are joined transparently. Reading past the end returns 0
 * and sets is_cut.
 */
#ifndef CATALOG_READER_WORKBOOK_BIFF_H
#define CATALOG_READER_WORKBOOK_BIFF_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"

struct UConverter;

struct catalog_reader_biff {
	FILE *file;
	bool is_old;                  /* Excel 5 and 95: texts are in a code page */
	struct UConverter *converter; /* of that; NULL: Latin-1 */
	uint16_t type, len;           /* of the record */
	uint16_t at;                  /* how much of it was taken */
	bool is_cut;
	uint8_t bytes[UINT16_MAX + 1];
};

/* Go to the record at offset; next reads it. */
int catalog_reader_biff_seek(struct catalog_reader_biff *biff, uint64_t offset);

/* Read the next record.  Returns 0, -ENODATA at the end, -EIO. */
int catalog_reader_biff_next(struct catalog_reader_biff *biff);

/* Take a number of 1 to 8 bytes. */
uint64_t catalog_reader_biff_number(struct catalog_reader_biff *biff, size_t len);
void catalog_reader_biff_skip(struct catalog_reader_biff *biff, uint64_t len);

/* Take a text whose length is a number of so many bytes (1, 2), and put it into text as UTF-8, with
 * a NUL that is not counted.  Returns 0, -ENOMEM. */
int catalog_reader_biff_text(struct catalog_reader_biff *biff, size_t length_bytes,
			     struct catalog_buffer *text);

/* Take count units of UTF-16 likewise. */
int catalog_reader_biff_units(struct catalog_reader_biff *biff, uint64_t count,
			      struct catalog_buffer *text);

#endif
