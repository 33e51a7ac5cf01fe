/* node/source/ids/match_state.h - the state that the parts of the matcher (match.c) share. */
#ifndef NODE_SOURCE_IDS_MATCH_STATE_H
#define NODE_SOURCE_IDS_MATCH_STATE_H

#include <stdio.h>
#include <string.h>

#include "catalog/base/multimap.h"
#include "catalog/format/spool/duplicates.h"
#include "node/reader/records.h"
#include "node/source/ids/grouped.h"
#include "node/source/ids/match.h"

#define NONE     NODE_PAIRING_NONE
#define ID_BYTES (CATALOG_ID_BYTES_MAX + 1)

#define FILTER_BITS ((size_t)1 << 20)
#define ENTRIES_MAX (1u << 28)

/* What stays in memory of each row and distinct waiting record. Most rows are unchanged, so their
 * items are written to a file and never loaded. */
struct entry {
	uint64_t content;
	uint32_t id;
	unsigned item : 29; /* its position, once the items are loaded */
	unsigned kind : 2, is_paired : 1;
};

struct node_match {
	struct node_match_options options;
	struct node_base_source source;
	struct entry *entries; /* the rows, and then the distinct waiting records */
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
	struct catalog_multimap
		repeated; /* the hashes of the rows' ids that several records have */
	struct catalog_reader_duplicates
		trusted;      /* the ids that were passed on before the rows were loaded */
	bool has_bare_number; /* of an erased row, only its number is known */
	FILE *spool;
	size_t waiting;
	struct node_reader_out message;
	struct catalog_buffer scratch;
	const char *renamed, *withheld;
	struct node_grouped group;
	struct catalog_value *unanswered; /* {id: hold} of open questions; may be NULL */
};

/* Precedes each message in the spool. */
struct spooled {
	uint32_t position, len;
};

/* The position in match->entries of the row with this id, which may be NULL; or NONE. */
uint32_t node_match_find(const struct node_match *match, const char *id);

/* The slot with the position of the entry that has this content, or with NONE. */
uint32_t *node_match_content_slot(const struct node_match *match, uint64_t content);

/* Make room in the tables for another item.  Returns 0, -ENOMEM. */
int node_match_reserve(struct node_match *match);

/* Append an item and its entry.  Returns 0, -ENOMEM, or the error of the temporary file. */
int node_match_push(struct node_match *match, struct node_pairing_item *item);

/* Remember an open question about a cell whose column has left the file, so that it is asked
 * again.  The loss of a column is no answer.  Returns 0, -ENOMEM. */
int node_match_deliver_note(struct node_match *match, const struct catalog_value *row);

/* Call options.each with a record under its own id, or under another that may be NULL. */
int node_match_deliver(const struct node_match *match, struct catalog_reader_record record,
		       const struct catalog_value *repairs);
int node_match_deliver_as(struct node_match *match, const char *id,
			  struct catalog_reader_record record, const struct catalog_value *repairs);

/* The id at an offset in match->ids, without its prefix. */
static inline const char *id_at(const struct node_match *match, uint32_t offset)
{
	return (const char *)match->ids.bytes + offset + match->prefix_len;
}

static inline uint64_t hash_text(const struct node_match *match, const char *text)
{
	return node_base_hash(&match->source, text, strlen(text));
}

/* Whether an id may be a row number. */
static inline bool is_row_number(const char *id)
{
	size_t digits = strspn(id, "0123456789");

	return id[digits] == '\0' && digits < 8;
}

static inline bool is_publishable(const struct catalog_reader_record *record)
{
	return record->problem == NULL && record->hidden == CATALOG_READER_SHOWN;
}

#endif
