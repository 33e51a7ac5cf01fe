/* node/source/match_state.h - private to match.c and match_finish.c: the state of a match.
 *
 * match.c indexes the rows, and passes on or spools each record as it arrives.  match_finish.c
 * pairs the spooled records with the remaining rows and passes them on.
 */
#ifndef NODE_SOURCE_MATCH_STATE_H
#define NODE_SOURCE_MATCH_STATE_H

#include <stdio.h>

#include "catalog/base/multimap.h"
#include "node/reader/records.h"
#include "node/source/match.h"
#include "node/source/match_group.h"
#include "node/source/pairing.h"

#define NONE     NODE_PAIRING_NONE
#define ID_BYTES (CATALOG_ID_BYTES_MAX + 1)

#define FILTER_BITS ((size_t)1 << 20)
#define ENTRIES_MAX (1u << 28)

/* What stays in memory of each row and distinct waiting record. Most rows are unchanged, so their
 * items are written to a file and never loaded. */
struct node_match_entry {
	uint64_t content;
	uint32_t id;
	unsigned item : 29; /* its position, once the items are loaded */
	unsigned kind : 2, is_paired : 1;
};

struct node_match {
	struct node_match_options options;
	struct node_base_source source;
	struct node_match_entry *entries; /* the rows, and then the distinct waiting records */
	size_t entry_count, entry_room, row_entries;
	FILE *item_file;
	uint8_t filter[FILTER_BITS / 8]; /* a bit for each key of a waiting record */
	/* In the same order. The first stands for all paired rows that are not loaded. */
	struct node_pairing_item *items;
	size_t count, room, row_count, prefix_len;
	struct catalog_buffer ids; /* of the rows, with prefixes */
	/* Open-addressed tables of positions: of all entries, and of the rows. */
	uint32_t *by_content, *by_id;
	size_t slot_count;
	struct catalog_multimap origins; /* of the rows; a position in entries for each */
	bool has_bare_number;            /* of an erased row, only its number is known */
	FILE *spool;
	size_t waiting;
	struct node_reader_out message;
	struct catalog_buffer scratch;
	const char *renamed;
	struct node_match_group group;
};

/* Precedes each message in the spool. */
struct node_match_spooled {
	uint32_t position, len;
};

/* The id at an offset in match->ids, without its prefix. */
const char *node_match_id_at(const struct node_match *match, uint32_t offset);

/* The position in match->entries of the row with this id, or NONE. */
uint32_t node_match_find_entry(const struct node_match *match, const char *id);

/* Whether an id may be a row number. */
bool node_match_is_row_number(const char *id);

/* Call options.each with a record under this id, which may be NULL.  Returns its result. */
int node_match_pass_on(struct node_match *match, const char *id,
		       struct catalog_reader_record record, const struct catalog_value *repairs);

#endif
