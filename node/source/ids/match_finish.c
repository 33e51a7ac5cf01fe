/* The second pass of match.c, which gives ids to the spooled records in these steps:
 *
 *   load_items()         loads the keys of the spooled records, and of the rows that could matter
 *   node_pairing_run()   pairs records with rows, and finds the most similar row for the rest
 *   settle_claims()      gives a held row to the one record that resembles it
 *   resolve()            gives each record its partner's id, its identifier or an opaque id
 */
#include "node/source/ids/match_state.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "catalog/base/array.h"
#include "catalog/base/value_read.h"
#include "catalog/ledger/publish/prefix.h"

static const char *id_of(const struct node_match *match, uint32_t row)
{
	return id_at(match, match->items[row].id);
}

static bool is_in_filter(const struct node_match *match, uint64_t key)
{
	return key != 0 && (match->filter[key % FILTER_BITS / 8] >> key % 8 & 1) != 0;
}

/* A paired row usually matters only if it makes a key or the file of a waiting record ambiguous. */
static bool may_matter(const struct node_match *match, const struct node_pairing_item *item)
{
	if (!item->is_paired || item->kind == NODE_PAIRING_HELD || match->has_bare_number)
		return true;
	for (size_t i = 0; i < NODE_BASE_KEY_COUNT; i++)
		if (is_in_filter(match, item->keys.exact[i]))
			return true;
	return is_in_filter(match, item->file);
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
		if (!may_matter(match, &item))
			continue;
		if (CATALOG_ARRAY_RESERVE(&match->items, &match->room, match->count + 1) != 0)
			return -ENOMEM;
		if (item.partner != NONE)
			item.partner = match->entries[item.partner].item;
		assert(match->count <=
		       ENTRIES_MAX); /* node_match_push() limits it to fit the 29 bits */
		match->entries[i].item = match->count & (2 * ENTRIES_MAX - 1);
		match->items[match->count++] = item;
		match->row_count += i < match->row_entries;
	}
	return 0;
}

/* The item of the row with this id, or NONE. */
static uint32_t find_row(const struct node_match *match, const char *id)
{
	uint32_t entry = node_match_find(match, id);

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
		bool may_claim =
			!items[i].is_paired && items[i].keys.exact[NODE_BASE_IDENTIFIER] == 0;
		uint32_t row = may_claim ? claimed_row(match, &items[i]) : NONE;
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

static bool share(const struct node_pairing_item *a, const struct node_pairing_item *b, size_t key)
{
	return a->keys.exact[key] != 0 && a->keys.exact[key] == b->keys.exact[key];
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
		if (share(row, item, key))
			return false;
	return row->kind != NODE_PAIRING_HELD && row->keys.exact[NODE_BASE_IDENTIFIER] != 0 &&
	       is_row_number(id);
}

/* A record with a problem in place of its content. */
static struct catalog_reader_record rejected(const struct catalog_reader_record *record,
					     const struct catalog_problem *problem)
{
	return (struct catalog_reader_record){.place = record->place,
					      .id = record->id,
					      .files = record->files,
					      .is_row = record->is_row,
					      .problem = problem};
}

static int reject_group(struct node_match *match, const struct catalog_reader_record *record,
			uint32_t row)
{
	bool is_edited = match->items[row].kind != NODE_PAIRING_HELD;
	struct catalog_problem problem =
		node_grouped_problem(id_of(match, row) - match->prefix_len, is_edited);

	/* With its id, the edited listing is never withdrawn as missing, and keeps its terms. */
	return node_match_deliver_as(match, is_edited ? id_of(match, row) : NULL,
				     rejected(record, &problem), NULL);
}

/* Of the records with a listing's id, accept only the one that is paired with its row.  That can be
 * a private record, which the reader does not count as a duplicate. */
static void settle_contest(struct node_match *match, uint32_t position,
			   struct catalog_reader_record *record)
{
	static const struct catalog_problem copy = {
		.path = "/identifier",
		.found = "a duplicate of the id of a published dataset in another row",
		.expected = "an identifier that is unique within the file"};
	size_t count;
	const struct catalog_multimap_item *rivals =
		catalog_multimap_find(&match->repeated, hash_text(match, record->id), &count);
	const struct node_pairing_item *item = &match->items[position];
	uint32_t row = record->has_identifier && record->origin == NULL
			       ? find_row(match, record->id)
			       : NONE;
	bool is_copy = row != NONE && !item->is_paired &&
		       match->items[row].kind == NODE_PAIRING_LISTED &&
		       (count > 0 || match->items[row].is_paired) &&
		       !is_displaced(match, item, record->id);

	for (size_t i = 0; i < count; i++) {
		uint32_t rival = match->entries[rivals[i].value].item;

		if (!match->items[rival].is_paired ||
		    strcmp(id_of(match, match->items[rival].partner), record->id) != 0)
			continue;
		if (rival == position) {
			record->encoded = record->duplicate;
			record->problem = NULL;
			record->is_taken = false;
		}
		is_copy |= rival != position;
	}
	if (is_copy && record->problem == NULL) {
		record->encoded.len = 0;
		record->problem = &copy;
	}
}

/* The id in the log of the withheld row that a record without an identifier resembles, or NULL. */
static const char *withheld_id(const struct node_match *match, const struct node_pairing_item *item)
{
	const char *id;

	if (item->withheld_score == 0 || item->keys.exact[NODE_BASE_IDENTIFIER] != 0)
		return NULL;
	id = id_of(match, item->withheld);
	return id[0] == CATALOG_PREFIX_NONE ? id + 1 : id - match->prefix_len;
}

/* Pass a spooled record on with the first id that applies: that of its paired row, its origin's,
 * its own identifier or an opaque one.  A record that could bypass a hold is rejected instead. */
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
	bool has_identifier = record.has_identifier;
	char id[ID_BYTES];
	uint32_t named, combined;
	/* A new group is rejected whether the held row or a listed one would give it its id. */
	int r = node_grouped_find(&match->group, &match->source, record.titles, is_held, &combined);

	if (r != 0 || combined != NONE)
		return r != 0 ? r
			      : reject_group(match, &record, is_held ? item->partner : combined);
	if (record.id != NULL && record.hidden == CATALOG_READER_SHOWN)
		settle_contest(match, position, &record);
	if (item->is_paired)
		return node_match_deliver_as(match, id_of(match, item->partner), record, repairs);
	if (item->is_suspect && is_publishable(&record)) {
		record = rejected(&record, &renumbered);
		record.has_identifier = has_identifier;
	}
	named = record.origin != NULL || match->options.trusts_identifiers
			? find_row(match, record.id)
			: NONE;
	if (named != NONE && !match->items[named].is_paired && !record.has_identifier) {
		match->items[named].is_paired = item->is_paired = true;
		item->partner = named; /* for a repeat */
		return node_match_deliver_as(match, record.id, record, repairs);
	}
	if (named != NONE && match->items[named].is_paired && record.origin != NULL) {
		record.has_identifier = false;
		if (catalog_id_make(record.origin, id) == 0 && find_row(match, id) == NONE)
			return node_match_deliver_as(match, id, record, repairs);
	}
	if (record.has_identifier && record.id != NULL && !is_displaced(match, item, record.id)) {
		/* A rejected row may have shifted cells, so an unknown id proves nothing. */
		record.has_identifier = record.problem == NULL || !record.is_row ||
					match->options.trusts_identifiers ||
					node_match_find(match, record.id) != NONE;
		return node_match_deliver_as(match, record.id, record, repairs);
	}
	if (record.problem != NULL || (record.id == NULL && record.encoded.len == 0))
		return node_match_deliver_as(match, NULL, record, repairs);
	(void)make_id(match, &item->keys, id);
	if (row != NULL && !row->is_paired && record.hidden == CATALOG_READER_SHOWN) {
		if (row->kind == NODE_PAIRING_HELD)
			return node_match_deliver_as(match, id, rejected(&record, &ambiguous),
						     NULL);
		if (row->partner == position &&
		    id_of(match, item->partner)[0] != CATALOG_PREFIX_NONE)
			match->renamed = id_of(match, item->partner) - match->prefix_len;
	}
	match->withheld = withheld_id(match, item);
	return node_match_deliver_as(match, id, record, repairs);
}

static int replay(struct node_match *match)
{
	uint8_t *bytes = match->message.bytes.bytes; /* it has held every message */
	const struct catalog_value *repairs = NULL;
	struct node_reader_record record;
	struct catalog_problem problem;
	struct node_reader_in in;
	struct spooled header;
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
		uint64_t identifier = match->items[i].keys.exact[NODE_BASE_IDENTIFIER];

		has_moved = match->items[i].is_paired && is_row_number(id) && identifier != 0 &&
			    identifier != hash_text(match, id);
	}
	for (size_t i = match->row_count; has_moved && i < match->count; i++)
		match->items[i].is_suspect = true;
}

/* A listing may come from another input, so a record replaces it only with the same link, or with
 * the same title and nothing else that tells them apart.  Two identifiers always do. */
static bool is_same_dataset(const struct node_pairing_item *record,
			    const struct node_pairing_item *row, uint64_t listed_identifier)
{
	uint64_t identifier = record->keys.exact[NODE_BASE_IDENTIFIER];
	bool differs = listed_identifier != 0 || (row->keys.exact[NODE_BASE_LINK] != 0 &&
						  record->keys.exact[NODE_BASE_LINK] != 0);

	if (identifier != 0 && listed_identifier != 0)
		return identifier == listed_identifier;
	return share(record, row, NODE_BASE_LINK) ||
	       (share(record, row, NODE_BASE_TITLE) &&
		(!differs || share(record, row, NODE_BASE_DESCRIPTION)));
}

/* Pair the items, and part the namesakes again.  Pairing overwrites the rows' identifiers. */
static int pair_strictly(struct node_match *match)
{
	uint64_t *identifiers = calloc(match->row_count + 1, sizeof *identifiers);
	int r;

	if (identifiers == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < match->row_count; i++)
		identifiers[i] = match->items[i].keys.exact[NODE_BASE_IDENTIFIER];
	r = node_pairing_run(match->items, match->count);
	for (size_t i = match->row_count; r == 0 && i < match->count; i++) {
		struct node_pairing_item *record = &match->items[i], *row;

		if (!record->is_paired)
			continue;
		row = &match->items[record->partner];
		if (row->kind != NODE_PAIRING_LISTED ||
		    is_same_dataset(record, row, identifiers[record->partner]))
			continue;
		row->keys.exact[NODE_BASE_IDENTIFIER] = identifiers[record->partner];
		record->is_paired = row->is_paired = false;
		record->partner = row->partner = NONE;
	}
	free(identifiers);
	return r;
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
		r = match->options.trusts_identifiers
			    ? pair_strictly(match)
			    : node_pairing_run(match->items, match->count);
	if (r == 0)
		r = settle_claims(match);
	if (r == 0)
		r = node_grouped_index(&match->group, match->items, match->row_count);
	if (match->has_bare_number)
		suspect_renumbered(match);
	for (; r == 0 && match->waiting > 0; match->waiting--)
		r = replay(match);
	return r;
}
