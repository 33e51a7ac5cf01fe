/* The first pass of match.c.  It passes on each unchanged record at once, and writes the others to
 * a temporary file. */
#include "node/source/ids/match_state.h"

#include <errno.h>

#include "catalog/format/spool/temporary.h"
#include "catalog/model/stored.h"
#include "node/source/fields.h"

static bool names_file(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (catalog_value_get(file, "id") != NULL ||
		    catalog_value_get(file, "downloadURL") != NULL ||
		    catalog_value_get(file, "accessURL") != NULL)
			return true;
	}
	return false;
}

/* Add the item of a record whose content has not been seen. */
static int add_record(struct node_match *match, const struct catalog_reader_record *record,
		      uint64_t content)
{
	struct node_pairing_item item = {.partner = NONE, .kind = NODE_PAIRING_RECORD};
	uint32_t row = node_match_find(match, record->id);
	const struct catalog_value *listing = NULL;
	int r = -EBADMSG;

	if (content != 0)
		r = catalog_stored_read(
			record->problem != NULL ? record->duplicate : record->encoded,
			CATALOG_LISTING_KNOWN_KEYS, NULL, &match->scratch, &listing);
	if (r == 0)
		r = node_base_keys_of(&match->source, listing, &item.keys);
	else if (r != -ENOMEM)
		r = node_pairing_guess(&match->source, record->id,
				       record->title != NULL ? record->title : record->hold.title,
				       &item.keys);
	if (r == 0 && listing != NULL && match->row_entries > 0)
		r = node_fields_first_file(&match->source, listing, &item.file);
	item.names_file = item.file != 0 && names_file(listing);
	item.keys.exact[NODE_BASE_CONTENT] = content;
	item.keys.exact[NODE_BASE_IDENTIFIER] =
		record->has_identifier && record->id != NULL ? hash_text(match, record->id) : 0;
	/* Of a listing that was erased before it had a source, only the reader's id is left. */
	if (row != NONE && match->entries[row].kind == NODE_PAIRING_HELD &&
	    match->entries[row].content == 0) {
		item.partner = row;
		item.score = NODE_PAIRING_CERTAIN;
	}
	if (r == 0)
		r = node_match_push(match, &item);
	if (r == 0 && content != 0)
		*node_match_content_slot(match, content) = (uint32_t)match->entry_count - 1;
	return r;
}

static int spool(struct node_match *match, uint32_t position,
		 const struct catalog_reader_record *record, const struct catalog_value *repairs)
{
	struct catalog_buffer *bytes = &match->message.bytes;
	struct spooled header;
	int r = 0;

	match->scratch.len = bytes->len = 0;
	if (match->spool == NULL)
		r = catalog_reader_temporary_open(match->options.temporary_dir, &match->spool);
	if (r == 0 && repairs != NULL)
		r = catalog_value_encode(repairs, &match->scratch);
	if (r == 0)
		r = node_reader_records_put(&match->message,
					    &(struct node_reader_record){
						    *record, catalog_buffer_span(&match->scratch)});
	if (r != 0)
		return r;
	header = (struct spooled){position, (uint32_t)bytes->len};
	if (fwrite(&header, sizeof header, 1, match->spool) != 1 ||
	    fwrite(bytes->bytes, bytes->len, 1, match->spool) != 1)
		return -errno;
	match->waiting++;
	return 0;
}

/* Whether the id is stated apart from the listing, as in the native format, and so is final. */
static bool has_explicit_id(struct node_match *match, const struct catalog_reader_record *record)
{
	const struct catalog_value *listing, *identifiers;
	char id[ID_BYTES];

	if (catalog_stored_read(record->encoded, CATALOG_LISTING_KNOWN_KEYS, NULL, &match->scratch,
				&listing) != 0)
		return false;
	identifiers = catalog_value_get(listing, "identifier");
	for (size_t i = 0; i < catalog_value_count(identifiers); i++) {
		const char *text = catalog_value_text(catalog_value_at(identifiers, i, NULL));

		if (text != NULL && catalog_id_make(text, id) == 0 && strcmp(id, record->id) == 0)
			return false;
	}
	return true;
}

/* Whether a record with an identifier needs no matching. If so, its row is paired. */
static bool keeps_id(struct node_match *match, const struct catalog_reader_record *record,
		     uint64_t content)
{
	uint32_t row = node_match_find(match, record->id);
	bool is_unchanged = row != NONE && content != 0 && match->entries[row].content == content;

	if (record->id == NULL || match->row_entries == 0)
		return true;
	if (!is_unchanged && !has_explicit_id(match, record))
		return false;
	if (row != NONE)
		match->entries[row].is_paired = true;
	return true;
}

/* The best row with this key of add_origins(), or NONE. Only a repeated record shares a row. */
static uint32_t find_origin(struct node_match *match, uint64_t key,
			    const struct catalog_reader_record *record)
{
	uint32_t named = node_match_find(match, record->id), best = NONE;
	const struct entry *entries = match->entries;
	size_t count;
	const struct catalog_multimap_item *found =
		catalog_multimap_find(&match->origins, key, &count);

	for (size_t i = 0; i < count; i++) {
		uint32_t row = found[i].value;

		if (entries[row].is_paired && !record->is_repeat && record->problem == NULL)
			continue;
		if (best == NONE || entries[row].kind < entries[best].kind ||
		    (entries[row].kind == entries[best].kind && row == named))
			best = row;
	}
	return best;
}

/* Pass on a copy, with the id of the listing that was signed from it, if there is one. */
static int pass_copy(struct node_match *match, const struct catalog_reader_record *record)
{
	uint32_t row = find_origin(match, hash_text(match, record->origin), record);
	struct catalog_reader_record copy = *record;
	struct node_base_keys keys;

	if (row == NONE && record->id != NULL) {
		int r = node_pairing_guess(&match->source, NULL, record->hold.title, &keys);

		if (r != 0)
			return r;
		row = find_origin(match, hash_text(match, record->id) + keys.exact[NODE_BASE_TITLE],
				  record);
	}
	if (row == NONE || match->entries[row].kind != NODE_PAIRING_LISTED)
		return node_match_deliver_as(match, NULL, copy, NULL);
	/* A copy may have replaced the member's own listing, which the original takes back. */
	copy.has_identifier = record->id == NULL;
	match->entries[row].is_paired = record->id != NULL;
	copy.id = id_at(match, match->entries[row].id);
	copy.former_id = NULL;
	return node_match_deliver_as(match, copy.id, copy, NULL);
}

/* The row that was made of the same dataset, or NONE. An erased row has only its id. */
static uint32_t dataset_row(struct node_match *match, const struct catalog_reader_record *record)
{
	uint32_t row = find_origin(match, hash_text(match, record->origin), record);
	const char *ids[] = {record->origin, row != NONE ? record->id : NULL};

	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
		uint32_t other = node_match_find(match, ids[i]);

		if (other != NONE && match->entries[other].kind == NODE_PAIRING_HELD &&
		    (row == NONE || match->entries[row].kind == NODE_PAIRING_DORMANT))
			row = other;
	}
	return row;
}

/* The unpaired row with the id that an early release gave the record, or NONE.  This applies only
 * where no key would pair them: the id has a link and the text after it, or the record is rejected.
 */
static uint32_t former_row(struct node_match *match, const struct catalog_reader_record *record)
{
	uint32_t row = NONE;

	if (!record->has_identifier && record->former_id != NULL &&
	    (record->problem != NULL || strstr(record->former_id, "://") != NULL))
		row = node_match_find(match, record->former_id);
	return row != NONE && !match->entries[row].is_paired ? row : NONE;
}

/* The reader rejects every record after the first with an id.  If the first has changed, it may be
 * the copy, so this one takes part in the pairing. */
static int contest_id(struct node_match *match, const struct catalog_reader_record *record)
{
	uint64_t content =
		node_base_hash(&match->source, record->duplicate.bytes, record->duplicate.len);
	uint32_t position = *node_match_content_slot(match, content);
	int r;

	if (position != NONE && position >= match->row_entries)
		return node_match_deliver(match, *record,
					  NULL); /* it repeats another waiting record */
	position = (uint32_t)match->entry_count;
	r = catalog_multimap_add(&match->repeated, hash_text(match, record->id), position);
	if (r == 0)
		r = add_record(match, record, content);
	return r != 0 ? r : spool(match, position, record, NULL);
}

/* Pass a record on under its identifier.  An input with only such records loads no rows. */
static int trust(struct node_match *match, const struct catalog_reader_record *record,
		 const struct catalog_value *repairs)
{
	uint32_t row = node_match_find(match, record->id);

	if (row != NONE)
		match->entries[row].is_paired = true;
	else if (match->slot_count == 0 && record->id != NULL &&
		 catalog_reader_duplicates_add(&match->trusted, record->id) != 0)
		return -ENOMEM;
	return node_match_deliver(match, *record, repairs);
}

/* Pair a record with a row, and pass it on with that row's id. */
static int take_row(struct node_match *match, uint32_t row,
		    const struct catalog_reader_record *record, const struct catalog_value *repairs)
{
	match->entries[row].is_paired = true;
	return node_match_deliver_as(match, id_at(match, match->entries[row].id), *record, repairs);
}

int node_match_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *repairs)
{
	struct node_match *match = arg;
	bool is_stated = match->options.trusts_identifiers && record->has_identifier;
	bool is_trusted = is_stated && record->origin == NULL;
	bool is_repeated_id = record->duplicate.len > 0 && record->origin == NULL;
	uint64_t content = 0;
	uint32_t position;
	int r = 0;

	if (is_trusted && !match->options.has_opaque_ids)
		return trust(match, record, repairs);
	if (match->slot_count == 0 && match->options.load != NULL)
		r = match->options.load(match->options.arg, match);
	if (r == 0)
		r = node_match_reserve(match);
	if (r != 0)
		return r;
	if (is_trusted && (record->id == NULL || node_match_find(match, record->id) != NONE))
		return trust(match, record, repairs);
	if (record->origin != NULL && record->hidden == CATALOG_READER_COPY)
		return pass_copy(match, record);
	if (record->origin != NULL && (position = dataset_row(match, record)) != NONE)
		return take_row(match, position, record, repairs);
	if (is_stated && !is_trusted && !record->is_taken &&
	    node_match_find(match, record->id) == NONE)
		return node_match_deliver(match, *record, repairs);
	if ((position = former_row(match, record)) != NONE)
		return take_row(match, position, record, repairs);
	position = is_repeated_id ? node_match_find(match, record->id) : NONE;
	if (position != NONE && !match->entries[position].is_paired)
		return contest_id(match, record);
	if (record->encoded.len > 0)
		content =
			node_base_hash(&match->source, record->encoded.bytes, record->encoded.len);
	if (record->has_identifier && keeps_id(match, record, content))
		return node_match_deliver(match, *record, repairs);
	position = *node_match_content_slot(match, content);
	if (position < match->row_entries)
		return take_row(match, position, record, repairs);
	if (position == NONE) {
		position = (uint32_t)match->entry_count;
		r = add_record(match, record, content);
	}
	return r != 0 ? r : spool(match, position, record, repairs);
}
