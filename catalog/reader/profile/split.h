/* catalog/reader/profile/split.h - splits a stream of CSV into cells for a tally.
 *
 * It follows RFC 4180.  As in Python's csv module, CR or LF ends a row, and a quotation mark is
 * special only at the start of a cell.  Unlike catalog/reader/table/csv/csv.h, it repairs nothing,
 * never goes back, and keeps only the start of one cell.
 */
#ifndef CATALOG_READER_PROFILE_SPLIT_H
#define CATALOG_READER_PROFILE_SPLIT_H

#include "catalog/base/buffer.h"
#include "catalog/reader/profile/tally.h"

/* Set delimiter, and everything else to zero. */
struct catalog_reader_split {
	uint8_t delimiter;
	enum {
		CATALOG_READER_SPLIT_START, /* of a cell */
		CATALOG_READER_SPLIT_PLAIN,
		CATALOG_READER_SPLIT_QUOTED,
		CATALOG_READER_SPLIT_AFTER_QUOTE, /* one that closes the cell or is doubled */
	} state;
	char kept[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1]; /* of the open cell */
	size_t kept_len;
	/* In TSV, a quotation mark may be plain text.  It has then swallowed whole lines. */
	uint64_t quoted_tabs;
	bool has_quoted_line, is_ambiguous;
	struct catalog_reader_tally tally;
};

/* Take the next bytes.  A piece may end anywhere. */
void catalog_reader_split_feed(struct catalog_reader_split *split, struct catalog_span text);

/* End the last row.  Returns false if a quoted cell is still open. */
bool catalog_reader_split_end(struct catalog_reader_split *split);

#endif
