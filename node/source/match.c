#include "node/source/match.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/hash.h"
#include "catalog/base/value_get.h"
#include "catalog/format/spool/temporary.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/model/stored.h"
#include "node/source/fields.h"
#include "node/source/layout.h"
#include "node/source/match_state.h"

int node_match_new(const struct node_match_options *options, struct node_match **ret_match)
{
	struct node_match *match = calloc(1, sizeof *match);

	if (match == NULL)
		return -ENOMEM;
	match->options = *options;
	if (options->prefix == NULL)
		match->options.prefix = "";
	match->prefix_len = strlen(match->options.prefix);
	*ret_match = match;
	return node_base_source_init(options->salt, NULL, &match->source);
}

void node_match_free(struct node_match *match)
{
	if (match == NULL)
		return;
	if (match->spool != NULL)
		(void)fclose(match->spool); /* its content is no longer needed */
	if (match->item_file != NULL)
		(void)fclose(match->item_file);
	free(match->entries);
	catalog_buffer_close(&match->ids);
	catalog_buffer_close(&match->message.bytes);
	catalog_buffer_close(&match->scratch);
	free(match->items);
	node_match_group_close(&match->group);
	free(match->by_content);
	free(match->by_id);
	catalog_multimap_close(&match->origins);
	free(match);
}

const char *node_match_id_at(const struct node_match *match, uint32_t offset)
{
	return (const char *)match->ids.bytes + offset + match->prefix_len;
}

static uint32_t *content_slot(const struct node_match *match, uint64_t content)
{
	for (size_t i = (size_t)content;; i++) {
		uint32_t *slot = &match->by_content[i % match->slot_count];

		if (*slot == NONE || match->entries[*slot].content == content)
			return slot;
	}
}

static uint32_t *id_slot(const struct node_match *match, const char *id)
{
	for (size_t i = (size_t)catalog_hash_quick(id, strlen(id));; i++) {
		uint32_t *slot = &match->by_id[i % match->slot_count];

		if (*slot == NONE ||
		    strcmp(node_match_id_at(match, match->entries[*slot].id), id) == 0)
			return slot;
	}
}

uint32_t node_match_find_entry(const struct node_match *match, const char *id)
{
	return *id_slot(match, id);
}

/* Make room in the tables for another item. */
static int reserve_slot(struct node_match *match)
{
	size_t bytes;

	if (match->entry_count * 5 < match->slot_count * 4)
		return 0;
	free(match->by_content);
	free(match->by_id);
	match->slot_count = match->entry_count * 3 / 2 + 64;
	bytes = match->slot_count * sizeof(uint32_t);
	match->by_content = malloc(bytes);
	match->by_id = malloc(bytes);
	if (match->by_content == NULL || match->by_id == NULL)
		return -ENOMEM;
	memset(match->by_content, 0xff, bytes);
	memset(match->by_id, 0xff, bytes);
	for (uint32_t i = 0; i < match->entry_count; i++) {
		uint64_t content = match->entries[i].content;
		uint32_t *slot = content_slot(match, content);

		if (content != 0 &&
		    (*slot == NONE || match->entries[i].kind < match->entries[*slot].kind ||
		     (i < match->row_entries && match->entries[i].id == match->entries[*slot].id)))
			*slot = i;
		if (i < match->row_entries)
			*id_slot(match, node_match_id_at(match, match->entries[i].id)) = i;
	}
	return 0;
}

static int push(struct node_match *match, struct node_pairing_item *item)
{
	uint64_t *keys = item->keys.exact;
	int r = 0;

	for (size_t i = NODE_BASE_TITLE; match->options.is_plain && i <= NODE_BASE_DESCRIPTION; i++)
		keys[i] += keys[i] != 0 ? keys[NODE_BASE_LINK] : 0;
	if (match->entry_count >= ENTRIES_MAX || match->ids.len >= NONE ||
	    CATALOG_ARRAY_RESERVE(&match->entries, &match->entry_room, match->entry_count + 1) != 0)
		return -ENOMEM;
	match->entries[match->entry_count++] =
		(struct node_match_entry){.content = item->keys.exact[NODE_BASE_CONTENT],
					  .id = item->id,
					  .kind = item->kind & 3u};
	for (size_t i = 0; item->kind == NODE_PAIRING_RECORD && i < NODE_BASE_KEY_COUNT; i++)
		match->filter[item->keys.exact[i] % FILTER_BITS / 8] |=
			(uint8_t)(1u << item->keys.exact[i] % 8);
	if (match->item_file == NULL)
		r = catalog_reader_temporary_open(match->options.temporary_dir, &match->item_file);
	return r == 0 && fwrite(item, sizeof *item, 1, match->item_file) != 1 ? -errno : r;
}

static enum node_pairing_kind kind_of(const struct catalog_value *row)
{
	const struct catalog_value *hold = catalog_value_get(row, "hold");
	const char *state = catalog_value_get_text(row, "state");

	if (hold != NULL && strcmp(catalog_value_get_text(hold, "reason"), "visibility") != 0)
		return NODE_PAIRING_HELD;
	return strcmp(state, "listed") == 0 ? NODE_PAIRING_LISTED : NODE_PAIRING_DORMANT;
}

bool node_match_is_row_number(const char *id)
{
	size_t digits = strspn(id, "0123456789");

	return id[digits] == '\0' && digits < 8;
}

/* Add the former versions of a held row as rows with the same id. */
static int add_former(struct node_match *match, const struct catalog_value *former,
		      struct node_pairing_item item)
{
	const char *id = node_match_id_at(match, item.id);
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(former); i++) {
		r = node_base_keys_from_value(catalog_value_at(former, i, NULL), &item.keys);
		if (r == 0 && item.keys.exact[NODE_BASE_CONTENT] == 0) {
			r = node_pairing_guess(&match->source, id, NULL, &item.keys);
			if (strspn(id, "0123456789abcdef") == 2 * sizeof(uint64_t))
				item.keys.exact[NODE_BASE_CONTENT] = strtoull(id, NULL, 16);
		}
		item.keys.exact[NODE_BASE_IDENTIFIER] = 0; /* it may have passed to another row */
		if (r == 0)
			r = push(match, &item);
	}
	return r;
}

static uint64_t hash_text(const struct node_match *match, const char *text)
{
	return node_base_hash(&match->source, text, strlen(text));
}

/* The next row can be found by its origin and, if that has changed, by its id and title. */
static int add_origins(struct node_match *match, const char *origin,
		       const struct node_pairing_item *item)
{
	uint32_t row = (uint32_t)match->entry_count;
	int r = catalog_multimap_add(&match->origins, hash_text(match, origin), row);

	return r != 0 ? r
		      : catalog_multimap_add(&match->origins,
					     hash_text(match, node_match_id_at(match, item->id)) +
						     item->keys.exact[NODE_BASE_TITLE],
					     row);
}

int node_match_add_rows(struct node_match *match, const struct catalog_value *rows)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		const struct catalog_value *keys = catalog_value_get(row, "keys");
		const char *id = catalog_value_get_text(row, "id");
		struct node_pairing_item item = {
			.id = (uint32_t)match->ids.len,
			.file = (uint32_t)catalog_value_get_count(row, "file"),
			.partner = NONE,
			.has_edited_terms = catalog_value_get_bool(row, "edited_terms"),
			.kind = (uint8_t)kind_of(row)};
		char moved[2 * ID_BYTES];

		if (strncmp(id, match->options.prefix, match->prefix_len) != 0 ||
		    id[match->prefix_len] == '\0') {
			if (catalog_value_get_bool(row, "adoptable") ||
			    (catalog_value_get_bool(row, "stays") &&
			     !catalog_value_get_bool(row, "moved")))
				continue;
			(void)snprintf(moved, sizeof moved, "%s%c%s", match->options.prefix,
				       CATALOG_PREFIX_NONE, id); /* it fits */
			id = moved;
		}
		match->has_bare_number |= keys == NULL && item.kind == NODE_PAIRING_HELD &&
					  node_match_is_row_number(id + match->prefix_len);
		r = keys != NULL ? node_base_keys_from_value(keys, &item.keys)
				 : node_pairing_guess(&match->source, id + match->prefix_len, NULL,
						      &item.keys);
		if (r == 0)
			r = catalog_buffer_append(&match->ids, id, strlen(id) + 1);
		if (r == 0 && item.kind == NODE_PAIRING_HELD)
			r = add_former(match, catalog_value_get(row, "former"), item);
		if (r == 0 && catalog_value_get(row, "origin") != NULL)
			r = add_origins(match, catalog_value_get_text(row, "origin"), &item);
		if (r == 0)
			r = push(match, &item);
	}
	match->row_entries = match->entry_count;
	return r;
}

/* Add the item of a record whose content has not been seen. */
static int add_record(struct node_match *match, const struct catalog_reader_record *record,
		      uint64_t content)
{
	struct node_pairing_item item = {.partner = NONE, .kind = NODE_PAIRING_RECORD};
	uint32_t row = record->id != NULL ? *id_slot(match, record->id) : NONE;
	const struct catalog_value *listing = NULL;
	int r = -EBADMSG;

	if (content != 0)
		r = catalog_stored_read(record->encoded, CATALOG_LISTING_KNOWN_KEYS, NULL,
					&match->scratch, &listing);
	if (r == 0)
		r = node_base_keys_of(&match->source, listing, &item.keys);
	else if (r != -ENOMEM)
		r = node_pairing_guess(&match->source, record->id,
				       record->title != NULL ? record->title : record->hold.title,
				       &item.keys);
	if (r == 0 && listing != NULL && match->row_entries > 0)
		r = node_fields_first_file(&match->source, listing, &item.file);
	item.keys.exact[NODE_BASE_CONTENT] = content;
	item.keys.exact[NODE_BASE_IDENTIFIER] =
		record->has_identifier && record->id != NULL
			? node_base_hash(&match->source, record->id, strlen(record->id))
			: 0;
	/* Of a listing that was erased before it had a source, only the reader's id is left. */
	if (row != NONE && match->entries[row].kind == NODE_PAIRING_HELD &&
	    match->entries[row].content == 0) {
		item.partner = row;
		item.score = NODE_PAIRING_CERTAIN;
	}
	if (r == 0)
		r = push(match, &item);
	if (r == 0 && content != 0)
		*content_slot(match, content) = (uint32_t)match->entry_count - 1;
	return r;
}

static int spool(struct node_match *match, uint32_t position,
		 const struct catalog_reader_record *record, const struct catalog_value *repairs)
{
	struct catalog_buffer *bytes = &match->message.bytes;
	struct node_match_spooled header;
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
	header = (struct node_match_spooled){position, (uint32_t)bytes->len};
	if (fwrite(&header, sizeof header, 1, match->spool) != 1 ||
	    fwrite(bytes->bytes, bytes->len, 1, match->spool) != 1)
		return -errno;
	match->waiting++;
	return 0;
}

/* Deliver a record whose id is final.  Only now can an answer overrule its remark. */
static int deliver(const struct node_match *match, struct catalog_reader_record record,
		   const struct catalog_value *repairs)
{
	int64_t answer = 0, sum = 1;
	char id[ID_BYTES];

	if (record.hold.is_remark && record.id != NULL) {
		answer = catalog_value_get_int(
			catalog_value_get(match->options.layout, "remarks"),
			catalog_prefix_apply(match->options.prefix, record.id, id), 0);
		sum = node_layout_remark_sum(record.hold.value);
		record.hold.is_remark = answer != -sum;
	}
	if (answer == sum) {
		record.hidden = CATALOG_READER_SHOWN;
		record.is_doubtful = false;
		record.hold = (struct catalog_reader_hold){0};
	}
	return match->options.each(match->options.arg, &record, repairs);
}

int node_match_pass_on(struct node_match *match, const char *id,
		       struct catalog_reader_record record, const struct catalog_value *repairs)
{
	int r;

	if (id == NULL || record.id == NULL || strcmp(id, record.id) != 0)
		record.has_identifier = false;
	if (!record.has_identifier)
		record.former_id = NULL;
	record.id = id;
	r = deliver(match, record, repairs);
	match->renamed = NULL;
	return r;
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
	uint32_t row;

	if (record->id == NULL || match->row_entries == 0)
		return true;
	row = *id_slot(match, record->id);
	if ((row == NONE || content == 0 || match->entries[row].content != content) &&
	    !has_explicit_id(match, record))
		return false;
	if (row != NONE)
		match->entries[row].is_paired = true;
	return true;
}

/* The best row with this key of add_origins(), or NONE. Only a repeated record shares a row. */
static uint32_t find_origin(struct node_match *match, uint64_t key,
			    const struct catalog_reader_record *record)
{
	uint32_t named = record->id != NULL ? *id_slot(match, record->id) : NONE, best = NONE;
	const struct node_match_entry *entries = match->entries;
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
		return node_match_pass_on(match, NULL, copy, NULL);
	/* A copy may have replaced the member's own listing, which the original takes back. */
	copy.has_identifier = record->id == NULL;
	match->entries[row].is_paired = record->id != NULL;
	copy.id = node_match_id_at(match, match->entries[row].id);
	copy.former_id = NULL;
	return node_match_pass_on(match, copy.id, copy, NULL);
}

/* The row that was made of the same dataset, or NONE. An erased row has only its id. */
static uint32_t dataset_row(struct node_match *match, const struct catalog_reader_record *record)
{
	uint32_t row = find_origin(match, hash_text(match, record->origin), record);
	const char *ids[] = {record->origin, row != NONE ? record->id : NULL};

	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
		uint32_t other = ids[i] != NULL ? *id_slot(match, ids[i]) : NONE;

		if (other != NONE && match->entries[other].kind == NODE_PAIRING_HELD &&
		    (row == NONE || match->entries[row].kind == NODE_PAIRING_DORMANT))
			row = other;
	}
	return row;
}

int node_match_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *repairs)
{
	struct node_match *match = arg;
	uint64_t content = 0;
	uint32_t position;
	int r = 0;

	if (match->options.is_plain && record->origin == NULL)
		return match->options.each(match->options.arg, record, repairs);
	if (match->slot_count == 0 && match->options.load != NULL)
		r = match->options.load(match->options.arg, match);
	if (r == 0)
		r = reserve_slot(match);
	if (r != 0)
		return r;
	if (record->origin != NULL && record->hidden == CATALOG_READER_COPY)
		return pass_copy(match, record);
	if (record->origin != NULL && (position = dataset_row(match, record)) != NONE) {
		match->entries[position].is_paired = true;
		return node_match_pass_on(match,
					  node_match_id_at(match, match->entries[position].id),
					  *record, repairs);
	}
	if (match->options.is_plain && !record->is_taken &&
	    (record->id == NULL || *id_slot(match, record->id) == NONE))
		return match->options.each(match->options.arg, record, repairs);
	if (record->encoded.len > 0)
		content =
			node_base_hash(&match->source, record->encoded.bytes, record->encoded.len);
	if (record->has_identifier && keeps_id(match, record, content))
		return deliver(match, *record, repairs);
	position = *content_slot(match, content);
	if (position < match->row_entries) {
		match->entries[position].is_paired = true;
		return node_match_pass_on(match,
					  node_match_id_at(match, match->entries[position].id),
					  *record, repairs);
	}
	if (position == NONE) {
		position = (uint32_t)match->entry_count;
		r = add_record(match, record, content);
	}
	return r != 0 ? r : spool(match, position, record, repairs);
}

const char *node_match_renamed(const struct node_match *match)
{
	return match->renamed;
}
