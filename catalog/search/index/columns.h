/* catalog/search/index/columns.h - what a segment keeps of each document, by column: which entry it is,
 * its numbers, and the numbers of its facets' values; for filters, sorting and counting.
 *
 * A column of a window of slots is one value of the store, read in place.
 */
#ifndef CATALOG_SEARCH_INDEX_COLUMNS_H
#define CATALOG_SEARCH_INDEX_COLUMNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/facet.h"
#include "catalog/search/lists/list.h"
#include "catalog/store/store.h"

/* The last byte of a column's key; columns of facets are CATALOG_INDEX_COLUMNS_FACET + facet. */
enum catalog_index_column_kind {
	/* u32: number in the store, ascending; of neighbours only the first */
	CATALOG_INDEX_COLUMNS_DOC = 'D',
	/* u32 log, u64 index; or, of one log, that of the first and u16 or u32 that are added */
	CATALOG_INDEX_COLUMNS_ENTRY = 'E',
	CATALOG_INDEX_COLUMNS_MODIFIED = 'M',
	CATALOG_INDEX_COLUMNS_ISSUED = 'I',
	CATALOG_INDEX_COLUMNS_TIME = 'T', /* i32 start, i32 end; none: nobody says */
	CATALOG_INDEX_COLUMNS_BBOX = 'B', /* four f32; likewise */
	CATALOG_INDEX_COLUMNS_TITLE = 'G',
	CATALOG_INDEX_COLUMNS_GROUP = 'H', /* u32: its series, or else its title */
	CATALOG_INDEX_COLUMNS_YEARS = 'Y', /* u32, as in struct catalog_index_numbers */
	CATALOG_INDEX_COLUMNS_KEYS = 'N', /* catalog/search/index/keys.h */
	CATALOG_INDEX_COLUMNS_TRIGRAMS = 'S', /* catalog/search/index/trigrams.h */
	/* u8 count, so many sets of languages (u32), u8 for each slot: which; 0: not known */
	CATALOG_INDEX_COLUMNS_LANGUAGES = 'L',
	/* u8 bytes of a row, u8 count of facets; for each where its ids are in a row, and how many
	 * there are, or that its column is apart; then a row for each slot.  Most facets have one
	 * or two ids of a byte, and who counts several reads each slot's place once. */
	CATALOG_INDEX_COLUMNS_ROWS = 'R',
	CATALOG_INDEX_COLUMNS_FACET = 128,
};
#define CATALOG_INDEX_COLUMNS_APART   UINT8_MAX
#define CATALOG_INDEX_COLUMNS_ROW_IDS 2 /* of one facet in a row, at most */

/* The documents of one window, to be written or taken from others. */
struct catalog_index_values {
	uint8_t *counts; /* per slot */
	uint32_t *ids;   /* one slot's after the other's */
	size_t id_count, id_room;
};
struct catalog_index_window {
	uint32_t count, room; /* documents: how many there are, and how many there may be */
	uint32_t *docs, *logs;
	uint64_t *indexes;
	struct catalog_index_numbers *numbers;
	struct catalog_index_values values[CATALOG_INDEX_FACET_COUNTED];
};
/* slots: of its segment; a window has room for these, up to CATALOG_INDEX_LIST_WINDOW of them.
 * Returns 0, -ENOMEM. */
int catalog_index_columns_window_new(uint32_t slots, struct catalog_index_window **ret_window);
void catalog_index_columns_window_free(struct catalog_index_window *window);
void catalog_index_columns_window_reset(struct catalog_index_window *window);

/* Add a value to the document that was added last (count - 1), whose values of a facet come
 * together; those beyond CATALOG_INDEX_FACET_VALUES_MAX are left out.  Returns 0, -ENOMEM. */
int catalog_index_columns_add_value(struct catalog_index_window *window, uint32_t slot,
				    enum catalog_index_facet facet, uint32_t id);

/* Write a window of a segment.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_columns_write(struct catalog_txn *txn, uint32_t segment, uint32_t number,
				const struct catalog_index_window *window);

/* Delete the columns of a window of a segment.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_columns_drop(struct catalog_txn *txn, uint32_t segment, uint32_t number);

/* A column of a window, borrowed from the transaction. */
struct catalog_index_column {
	struct catalog_span bytes;
	uint32_t count;  /* slots */
	uint8_t width;   /* of a facet's ids, or of what is added; 0: whole */
	uint8_t each;    /* ids a slot has room for; 0: any number */
	uint16_t stride; /* bytes from one slot's to the next's, if there is room */
	bool none;       /* no slot has anything */
	const uint8_t *starts, *counts, *ids; /* in bytes */
};
/* slots: how many the window has.  Returns 0, -EIO. */
int catalog_index_columns_get(struct catalog_txn *txn, uint32_t segment, uint32_t number,
			      uint8_t kind, uint32_t slots,
			      struct catalog_index_column *ret_column);
/* The same with a cursor of CATALOG_TABLE_DOCS: less to search from one column to the next. */
int catalog_index_columns_seek(struct catalog_cursor *cursor, uint32_t segment, uint32_t number,
			       uint8_t kind, uint32_t slots,
			       struct catalog_index_column *ret_column);

/* The same of a facet. */
int catalog_index_columns_get_facet(struct catalog_txn *txn, uint32_t segment, uint32_t number,
				    enum catalog_index_facet facet, uint32_t slots,
				    struct catalog_index_column *ret_column);
/* The same for who wants several: rows is what catalog_index_columns_rows() found. */
int catalog_index_columns_rows(struct catalog_cursor *cursor, uint32_t segment, uint32_t number,
			       struct catalog_span *ret_rows);
int catalog_index_columns_facet(struct catalog_cursor *cursor, uint32_t segment, uint32_t number,
				struct catalog_span rows, enum catalog_index_facet facet,
				uint32_t slots, struct catalog_index_column *ret_column);

/* A facet's summary (catalog/search/index/summary.h), borrowed; empty if the window is small or has
 * no value.  Returns 0, -EIO. */
int catalog_index_columns_summary(struct catalog_txn *txn, uint32_t segment, uint32_t number,
				  enum catalog_index_facet facet, struct catalog_span *ret_summary);

/* Of a column that has one number for each slot; 0 if it is none. */
uint32_t catalog_index_columns_u32(const struct catalog_index_column *column, uint32_t slot);
void catalog_index_columns_entry(const struct catalog_index_column *column, uint32_t slot,
				 uint32_t *ret_log, uint64_t *ret_index);
void catalog_index_columns_time(const struct catalog_index_column *column, uint32_t slot,
				int32_t *ret_start, int32_t *ret_end);
void catalog_index_columns_bbox(const struct catalog_index_column *column, uint32_t slot,
				float ret_bbox[4]);
uint32_t catalog_index_columns_languages(const struct catalog_index_column *column, uint32_t slot);
/* Which values of column->ids stand for listings of one of those languages, or if unsaid for those of
 * none that is known, of the values below *ret_count: no sound column has others.  Whether any does
 * not. */
bool catalog_index_columns_kinds(const struct catalog_index_column *column, uint32_t languages,
				 bool unsaid, bool ret_kinds[UINT8_MAX + 1], size_t *ret_count);
/* The ids of a slot; returns how many. */
uint32_t catalog_index_columns_ids(const struct catalog_index_column *column, uint32_t slot,
				   uint32_t ret_ids[CATALOG_INDEX_FACET_VALUES_MAX]);

/* Add one to counts[id] for each id of each of slots[0..count), ascending, which the column has.
 * Ids beyond room are an error of the bytes: false. */
bool catalog_index_columns_ids_tally(const struct catalog_index_column *column,
				     const uint16_t *slots, size_t count, uint32_t *counts,
				     uint32_t room);
/* The same, but subtract one. */
bool catalog_index_columns_ids_subtract(const struct catalog_index_column *column,
					const uint16_t *slots, size_t count, uint32_t *counts,
					uint32_t room);

#endif
