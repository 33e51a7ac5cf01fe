/* node/source/match_finish.c - gives ids to the records that match.c has spooled. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/value_read.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/source/match_state.h"

static const char *id_of(const struct node_match *match, uint32_t row)
{
	return node_match_id_at(match, match->items[row].id);
}

/* A paired row matters only if it makes a key of a waiting record ambiguous. */
static bool may_share_key(const struct node_match *match, const struct node_base_keys *keys)
{
	for (size_t i = 0; i < NODE_BASE_KEY_COUNT; i++)
		if (keys->exact[i] != 0 &&
		    (match->filter[keys->exact[i] % FILTER_BITS / 8] >> keys->exact[i] % 8 & 1) !=
			    0)
			return true;
	return false;
}

static int load_items(struct node_match *match)
{
	struct node_pairing_item item = {.partner = NONE, .is_paired = true};

	if (fflush(match->item_file) != 0 || fseek(match->item_file, 0, SEEK_SET) != 0)
		return -errno;
	if (CATALOG_ARRAY_RESERVE(&match->items, &match->room, 1) != 0)
		return -ENOMEM;
	match->items[0] = item;
	match->count = match->row_count = 1;
	for (size_t i = 0; i < match->entry_count; i++) {
		if (fread(&item, sizeof item, 1, match->item_file) != 1 ||
		    (item.partner != NONE && item.partner >= i))
			return -EIO;
		item.is_paired = match->entries[i].is_paired;
		if (item.is_paired && item.kind != NODE_PAIRING_HELD && !match->has_bare_number &&
		    !may_share_key(match, &item.keys))
			continue;
		if (CATALOG_ARRAY_RESERVE(&match->items, &match->room, match->count + 1) != 0)
			return -ENOMEM;
		if (item.partner != NONE)
			item.partner = match->entries[item.partner].item;
		match->entries[i].item = match->count & (2 * ENTRIES_MAX - 1);
		match->items[match->count++] = item;
		match->row_count += i < match->row_entries;
	}
	return 0;
}

/* The item of the row with this id, or NONE. */
static uint32_t find_row(const struct node_match *match, const char *id)
{
	uint32_t entry = node_match_find_entry(match, id);

	return entry != NONE ? (uint32_t)match->entries[entry].item : NONE;
}

/* Make a record's opaque id, avoiding the rows that other records have. Returns the missing row
 * that already has this id, or NONE. */
static uint32_t make_id(const struct node_match *match, const struct node_base_keys *keys,
			char ret_id[ID_BYTES])
{
	uint64_t number = keys->exact[NODE_BASE_CONTENT];

	if (number == 0)
		number = keys->exact[NODE_BASE_LINK] + keys->exact[NODE_BASE_TITLE];
	for (;; number++) {
		uint32_t row;

		(void)snprintf(ret_id, ID_BYTES, "%016" PRIx64, number);
		row = find_row(match, ret_id);
		if (row == NONE || !match->items[row].is_paired)
			return row;
	}
}

/* The row that an unpaired record claims: by its opaque id, an accepted rename or, if the row is
 * held, by resemblance. */
static uint32_t claimed_row(const struct node_match *match, struct node_pairing_item *record)
{
	char id[ID_BYTES], prefixed[2 * ID_BYTES];
	uint32_t row = make_id(match, &record->keys, id);
	const char *old;

	(void)snprintf(prefixed, sizeof prefixed, "%s%s", match->options.prefix, id);
	old = catalog_value_text(catalog_value_get(match->options.renames, prefixed));
	if (row == NONE && old != NULL &&
	    strncmp(old, match->options.prefix, match->prefix_len) == 0)
		row = find_row(match, old + match->prefix_len);
	if (row != NONE && !match->items[row].is_paired) {
		record->score = NODE_PAIRING_CERTAIN;
		record->partner = row;
		return row;
	}
	row = record->partner;
	return row != NONE && match->items[row].kind == NODE_PAIRING_HELD ? row : NONE;
}

/* Give each row to its only certain claimant, or else to its only claimant. */
static int settle_claims(struct node_match *match)
{
	struct node_pairing_item *items = match->items;
	struct claim {
		uint32_t record; /* 0: none; NONE: several */
		bool is_certain;
	} *claims = calloc(match->row_count + 1, sizeof *claims);

	if (claims == NULL)
		return -ENOMEM;
	for (uint32_t i = (uint32_t)match->row_count; i < match->count; i++) {
		uint32_t row = items[i].is_paired || items[i].keys.exact[NODE_BASE_IDENTIFIER] != 0
				       ? NONE
				       : claimed_row(match, &items[i]);
		bool is_certain = items[i].score == NODE_PAIRING_CERTAIN;

		if (row == NONE || items[row].is_paired)
			continue;
		if (claims[row].record == 0 || (is_certain && !claims[row].is_certain))
			claims[row] = (struct claim){i, is_certain};
		else if (is_certain == claims[row].is_certain)
			claims[row].record = NONE;
	}
	for (size_t row = 0; row < match->row_count; row++)
		if (claims[row].record != 0 && claims[row].record != NONE)
			items[row].is_paired = items[claims[row].record].is_paired = true;
	free(claims);
	return 0;
}

/* Whether a record with another identifier has been given this id. */
static bool is_displaced(const struct node_match *match, const struct node_pairing_item *item,
			 const char *id)
{
	uint32_t position = find_row(match, id);
	const struct node_pairing_item *row;

	if (position == NONE)
		return false;
	row = &match->items[position];
	if (row->keys.exact[NODE_BASE_IDENTIFIER] == item->keys.exact[NODE_BASE_IDENTIFIER])
		return false;
	if (row->is_paired)
		return true;
	/* A renumbered row keeps its id while it is missing, unless the record may be that row. */
	for (size_t key = NODE_BASE_LINK; key <= NODE_BASE_DESCRIPTION; key++)
		if (row->keys.exact[key] != 0 && row->keys.exact[key] == item->keys.exact[key])
			return false;
	return row->kind != NODE_PAIRING_HELD && row->keys.exact[NODE_BASE_IDENTIFIER] != 0 &&
	       node_match_is_row_number(id);
}

static int reject_group(struct node_match *match, const struct catalog_reader_record *record,
			uint32_t row)
{
	bool is_edited = match->items[row].kind != NODE_PAIRING_HELD;
	struct catalog_problem problem =
		node_match_group_problem(id_of(match, row) - match->prefix_len, is_edited);

	/* With its id, the edited listing is never withdrawn as missing, and keeps its terms. */
	return node_match_pass_on(match, is_edited ? id_of(match, row) : NULL,
				  (struct catalog_reader_record){.place = record->place,
								 .files = record->files,
								 .is_row = record->is_row,
								 .problem = &problem},
				  NULL);
}

static int resolve(struct node_match *match, uint32_t position, struct catalog_reader_record record,
		   const struct catalog_value *repairs)
{
	static const struct catalog_problem ambiguous = {
		.path = "/title",
		.found = "one of several rows that resemble an erased or held listing",
		.expected = "a distinct title and description"};
	static const struct catalog_problem renumbered = {
		.path = "/identifier",
		.found = "a row that may be an erased or held listing with a new identifier",
		.expected = "the previous identifiers, or the release of that listing"};
	struct node_pairing_item *item = &match->items[position];
	const struct node_pairing_item *row =
		item->partner != NONE ? &match->items[item->partner] : NULL;
	bool is_held = item->is_paired && row != NULL && row->kind == NODE_PAIRING_HELD;
	char id[ID_BYTES];
	uint32_t named, combined;
	/* A new group is rejected whether the held row or a listed one would give it its id. */
	int r = node_match_group_find(&match->group, &match->source, record.titles, is_held,
				      &combined);

	if (r != 0 || combined != NONE)
		return r != 0 ? r
			      : reject_group(match, &record, is_held ? item->partner : combined);
	if (item->is_paired)
		return node_match_pass_on(match, id_of(match, item->partner), record, repairs);
	if (item->is_suspect && record.problem == NULL && record.hidden == CATALOG_READER_SHOWN)
		record = (struct catalog_reader_record){.place = record.place,
							.id = record.id,
							.has_identifier = record.has_identifier,
							.files = record.files,
							.is_row = record.is_row,
							.problem = &renumbered};
	named = record.origin != NULL && record.id != NULL ? find_row(match, record.id) : NONE;
	if (named != NONE && !match->items[named].is_paired && !record.has_identifier) {
		match->items[named].is_paired = item->is_paired = true;
		item->partner = named; /* for a repeat */
		return node_match_pass_on(match, record.id, record, repairs);
	}
	if (named != NONE && match->items[named].is_paired) {
		record.has_identifier = false;
		if (catalog_id_make(record.origin, id) == 0 && find_row(match, id) == NONE)
			return node_match_pass_on(match, id, record, repairs);
	}
	if (record.has_identifier && record.id != NULL && !is_displaced(match, item, record.id))
		return node_match_pass_on(match, record.id, record, repairs);
	if (record.problem != NULL || (record.id == NULL && record.encoded.len == 0))
		return node_match_pass_on(match, NULL, record, repairs);
	(void)make_id(match, &item->keys, id);
	if (row != NULL && !row->is_paired && record.hidden == CATALOG_READER_SHOWN) {
		if (row->kind == NODE_PAIRING_HELD)
			return node_match_pass_on(
				match, id,
				(struct catalog_reader_record){.place = record.place,
							       .files = record.files,
							       .is_row = record.is_row,
							       .problem = &ambiguous},
				NULL);
		if (row->partner == position &&
		    id_of(match, item->partner)[0] != CATALOG_PREFIX_NONE)
			match->renamed = id_of(match, item->partner) - match->prefix_len;
	}
	return node_match_pass_on(match, id, record, repairs);
}

static int replay(struct node_match *match)
{
	uint8_t *bytes = match->message.bytes.bytes; /* it has held every message */
	const struct catalog_value *repairs = NULL;
	struct node_reader_record record;
	struct catalog_problem problem;
	struct node_reader_in in;
	struct node_match_spooled header;
	size_t len;
	int r;

	if (fread(&header, sizeof header, 1, match->spool) != 1 ||
	    header.position >= match->entry_count || header.len > match->message.bytes.room ||
	    fread(bytes, header.len, 1, match->spool) != 1)
		return -EIO;
	r = node_reader_wire_open((struct catalog_span){bytes, header.len}, &in, &len);
	if (r == 0)
		r = node_reader_records_take(&in, &record, &problem);
	if (r == 0 && record.repairs.len > 0)
		r = catalog_value_read(record.repairs, CATALOG_VALUE_DEPTH_MAX, &match->scratch,
				       &repairs);
	return r != 0 ? r
		      : resolve(match, match->entries[header.position].item, record.it, repairs);
}

/* Once rows are renumbered, any new record may be the erased one that has only its number. */
static void suspect_renumbered(struct node_match *match)
{
	bool has_moved = false;

	for (uint32_t i = 1; i < match->row_count && !has_moved; i++) {
		const char *id = id_of(match, i);

		has_moved = match->items[i].is_paired && node_match_is_row_number(id) &&
			    match->items[i].keys.exact[NODE_BASE_IDENTIFIER] != 0 &&
			    match->items[i].keys.exact[NODE_BASE_IDENTIFIER] !=
				    node_base_hash(&match->source, id, strlen(id));
	}
	for (size_t i = match->row_count; has_moved && i < match->count; i++)
		match->items[i].is_suspect = true;
}

int node_match_finish(struct node_match *match)
{
	int r;

	if (match->waiting == 0)
		return 0;
	if (fflush(match->spool) != 0 || fseek(match->spool, 0, SEEK_SET) != 0)
		return -errno;
	r = load_items(match);
	if (r == 0)
		r = node_pairing_run(match->items, match->count);
	if (r == 0)
		r = settle_claims(match);
	if (r == 0)
		r = node_match_group_index(&match->group, match->items, match->row_count);
	if (match->has_bare_number)
		suspect_renumbered(match);
	for (; r == 0 && match->waiting > 0; match->waiting--)
		r = replay(match);
	return r;
}
