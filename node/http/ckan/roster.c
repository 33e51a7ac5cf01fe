#include "node/http/ckan/roster.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/number.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/answer.h"
#include "node/budget.h"
#include "node/memo.h"

#define UUID_PREFIX 4 /* bytes */

struct building {
	struct catalog_txn *txn;
	const struct catalog_member *member;
	bool is_hiding;
	struct node_ckan_roster *roster;
	const struct node_ckan_roster *previous; /* or NULL */
	size_t next;                             /* its first row that has not been passed */
	struct node_answer_room room;
};

static bool is_before(const struct node_ckan_roster_row *a, const struct node_ckan_roster_row *b)
{
	return a->log != b->log ? a->log < b->log : a->record < b->record;
}

static int add_row(struct node_ckan_roster *roster, const struct node_ckan_roster_row *row)
{
	int r = CATALOG_ARRAY_RESERVE(&roster->rows, &roster->room, roster->count + 1);

	if (r == 0)
		roster->rows[roster->count++] = *row;
	return r;
}

static int copy_row(struct node_ckan_roster *roster, const struct node_ckan_roster *from, size_t i)
{
	struct node_ckan_roster_row row = from->rows[i];
	const char *slug = node_ckan_roster_slug(from, i), *end = slug;
	size_t before = (size_t)row.files * UUID_PREFIX;
	int r;

	while (*end != '\0')
		end += strlen(end) + 1;
	row.text = roster->text.len + before;
	r = catalog_buffer_append(&roster->text, slug - before, before + (size_t)(end - slug) + 1);
	return r == 0 ? add_row(roster, &row) : r;
}

static int add_tag(void *text, enum catalog_index_facet facet, const char *tag, size_t len)
{
	int r = catalog_buffer_append(text, tag, len);

	(void)facet;
	assert(len > 0);
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

static int read_row(struct building *building, struct node_ckan_roster_row row, bool is_placed)
{
	struct catalog_buffer *text = &building->roster->text;
	const struct catalog_value *listing = NULL, *files;
	struct catalog_name_uuid *uuids;
	struct catalog_value *copy;
	struct catalog_entry entry;
	struct catalog_name name;
	int r = node_answer_entry_head(building->txn, row.log, row.index, &building->room.bytes,
				       &entry);

	if (r == 0) /* the whole listing is checked, so that the roster agrees with the index */
		r = catalog_stored_read(entry.body, CATALOG_LISTING_KNOWN_KEYS, NULL,
					&building->room.body, &listing);
	if (r != 0)
		return r == -ENOMEM || r == -EIO ? r : 0; /* an invalid listing is not shown */
	files = catalog_value_get(catalog_attached_omit_sample(&r, listing, &copy), "distribution");
	row.files = (uint32_t)catalog_value_count(files);
	if ((uuids = calloc(row.files + 1, sizeof *uuids)) == NULL) {
		catalog_value_free(copy);
		return -ENOMEM;
	}
	catalog_name_of(&building->member->federation, building->member->name, entry.id, &name);
	catalog_name_parts(name.urn, files, uuids);
	for (size_t i = 0; r == 0 && i < row.files; i++)
		r = catalog_buffer_append(text, uuids[i].bytes, UUID_PREFIX);
	free(uuids);
	catalog_value_free(copy);
	row.text = text->len;
	row.keys.uuid = (uint32_t)catalog_number_get(name.uuid.bytes, UUID_PREFIX);
	row.keys.is_first = is_placed && entry.prev == CATALOG_ENTRY_PREV_NONE;
	row.keys.title = catalog_index_keys_title(
		catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL));
	if (r == 0 && (r = catalog_buffer_append(text, name.slug, strlen(name.slug) + 1)) == 0 &&
	    (r = catalog_index_keys_tags(listing, add_tag, text)) == 0)
		r = catalog_buffer_append(text, "", 1);
	return r == 0 ? add_row(building->roster, &row) : r;
}

/* After a rollback, another entry can have the same index, but it arrives at another place. */
static int add_listing(void *arg, uint64_t index, const struct catalog_hash *record)
{
	struct building *building = arg;
	const struct node_ckan_roster *previous = building->previous;
	struct node_ckan_roster_row row = {.record = catalog_number_get(record->bytes, 8),
					   .index = index,
					   .log = building->member->index};
	int r;

	if (node_budget_is_spent())
		return -EBUSY;
	if (building->is_hiding &&
	    (r = catalog_hidden_check_record(building->txn, row.log, record, NULL)) != 0)
		return r == CATALOG_HIDDEN_ERROR ? 0 : r;
	if ((r = catalog_hole_is(building->txn, row.log, index)) != 0)
		return r > 0 ? 0 : r;
	r = catalog_arrival_place(building->txn, row.log, index, &row.keys.place);
	if (r < 0 && r != -ENOENT)
		return r;
	while (previous != NULL && building->next < previous->count &&
	       !is_before(&row, &previous->rows[building->next])) {
		const struct node_ckan_roster_row *old = &previous->rows[building->next++];

		if (r >= 0 && !is_before(old, &row) && old->index == index &&
		    old->keys.place == row.keys.place && old->keys.place != 0)
			return copy_row(building->roster, previous, building->next - 1);
	}
	return read_row(building, row, r == 0);
}

static int build(struct building *building, const struct catalog_charter *charter)
{
	size_t count = catalog_charter_member_count(charter);
	int r = 0;

	for (uint32_t log = 0; r == 0 && count > 0; log++) {
		if ((building->member = catalog_charter_member(charter, log)) == NULL)
			continue;
		count--;
		r = catalog_hidden_any(building->txn, log, &building->is_hiding);
		if (r == 0)
			r = catalog_log_current(building->txn, log, add_listing, building);
	}
	node_answer_room_close(&building->room);
	return r;
}

/* Keep a roster, which may be NULL, in place of the newest one.  An unfinished one does not replace
 * one with more rows. */
static void keep(struct node_ckan_roster_cache *cache, struct node_ckan_roster *roster,
		 bool is_finished)
{
	struct node_ckan_roster *old = NULL;

	(void)pthread_mutex_lock(&cache->mutex);
	if (is_finished || cache->newest == NULL || cache->newest->count < roster->count) {
		old = cache->newest;
		cache->newest = roster;
		if (roster != NULL)
			roster->users++;
	}
	(void)pthread_mutex_unlock(&cache->mutex);
	node_ckan_roster_release(old);
}

int node_ckan_roster_get(const struct node_ckan *ckan, struct catalog_txn *txn,
			 struct node_ckan_roster **ret_roster)
{
	struct building building = {.txn = txn};
	struct node_ckan_roster *previous;
	struct catalog_hash snapshot;
	int r;

	node_memo_key(txn, "", 0, &snapshot);
	(void)pthread_mutex_lock(&ckan->rosters->mutex);
	if ((previous = ckan->rosters->newest) != NULL)
		previous->users++;
	(void)pthread_mutex_unlock(&ckan->rosters->mutex);
	if (previous != NULL && memcmp(&previous->snapshot, &snapshot, sizeof snapshot) == 0) {
		*ret_roster = previous;
		return 0;
	}
	building.previous = previous;
	building.roster = calloc(1, sizeof *building.roster);
	if (building.roster != NULL)
		building.roster->users = 1;
	r = building.roster != NULL ? build(&building, ckan->charter) : -ENOMEM;
	while (r == -EBUSY && previous != NULL && building.next < previous->count)
		if (copy_row(building.roster, previous, building.next++) != 0)
			r = -ENOMEM;
	node_ckan_roster_release(previous);
	if (r == 0)
		building.roster->snapshot = snapshot;
	if (r == 0 || r == -EBUSY)
		keep(ckan->rosters, building.roster, r == 0);
	if (r == 0)
		*ret_roster = building.roster;
	else
		node_ckan_roster_release(building.roster);
	return r;
}

void node_ckan_roster_release(struct node_ckan_roster *roster)
{
	if (roster == NULL || --roster->users > 0)
		return;
	free(roster->rows);
	catalog_buffer_close(&roster->text);
	free(roster);
}

void node_ckan_roster_forget(const struct node_ckan *ckan)
{
	keep(ckan->rosters, NULL, true);
}

bool node_ckan_roster_may_have(const struct node_ckan_roster *roster, size_t row,
			       const struct catalog_name_uuid *uuid)
{
	const char *end = node_ckan_roster_slug(roster, row);

	for (size_t i = 1; i <= roster->rows[row].files; i++)
		if (memcmp(end - i * UUID_PREFIX, uuid->bytes, UUID_PREFIX) == 0)
			return true;
	return roster->rows[row].keys.uuid == catalog_number_get(uuid->bytes, UUID_PREFIX);
}
