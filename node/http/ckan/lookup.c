#include "node/http/ckan/lookup.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "node/budget.h"
#include "node/http/ckan/match.h"

struct lookup {
	struct catalog_txn *txn;
	const struct node_ckan *ckan;
	const struct catalog_charter *charter;
	const struct node_http_context *http; /* for a resource */
	const char *slug;                     /* NULL: compare UUIDs */
	struct catalog_name_uuid uuid;
	struct node_ckan_entry entry; /* the candidate */
	struct catalog_value **resource;
};

/* The functions below return 1 if they have found it, 0 or an error. */

static int has_name(struct lookup *lookup)
{
	struct catalog_name name;
	struct catalog_erased hole;
	int r = catalog_erased_get(lookup->txn, lookup->entry.log, lookup->entry.index, &hole);

	if (r == 0)
		catalog_name_of(catalog_charter_federation(lookup->charter),
				catalog_charter_member(lookup->charter, lookup->entry.log)->name,
				hole.id, &name);
	else if (r == -ENOENT)
		r = node_ckan_dataset_name(lookup->txn, lookup->charter, lookup->entry, &name);
	if (r != 0)
		return r;
	return lookup->slug != NULL ? strcmp(name.slug, lookup->slug) == 0
				    : memcmp(&name.uuid, &lookup->uuid, sizeof name.uuid) == 0;
}

static int has_resource(struct lookup *lookup)
{
	const struct node_http_context *http = lookup->http;
	struct catalog_value *dataset = NULL;
	char id[CATALOG_NAME_UUID_BYTES];
	int r = node_ckan_dataset_make(node_ckan_of(http), lookup->txn, lookup->entry, http->site,
				       http->base, &dataset);
	const struct catalog_value *list = catalog_value_get(dataset, "resources");

	catalog_name_uuid_write(&lookup->uuid, id);
	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);

		if (strcmp(catalog_value_get_text(one, "id"), id) == 0)
			r = (*lookup->resource = catalog_value_clone(one)) != NULL ? 1 : -ENOMEM;
	}
	catalog_value_free(dataset);
	return r;
}

static int check_hidden(void *arg, uint64_t index, const struct catalog_hash *record)
{
	struct lookup *lookup = arg;

	(void)record;
	lookup->entry.index = index;
	return node_budget_is_spent() ? -EBUSY : has_name(lookup);
}

static int find_in_roster(struct lookup *lookup, int (*check)(struct lookup *lookup))
{
	struct node_ckan_roster *roster = NULL;
	int r = node_ckan_roster_get(lookup->ckan, lookup->txn, &roster);

	for (size_t i = 0; r == 0 && i < roster->count; i++) {
		if (lookup->slug != NULL
			    ? strcmp(node_ckan_roster_slug(roster, i), lookup->slug) != 0
			    : !node_ckan_roster_may_have(roster, i, &lookup->uuid))
			continue;
		lookup->entry =
			(struct node_ckan_entry){roster->rows[i].log, roster->rows[i].index};
		r = check(lookup);
	}
	node_ckan_roster_release(roster);
	return r == 0 && node_budget_is_spent() ? -EBUSY : r;
}

static int find_indexed(struct lookup *lookup, int (*check)(struct lookup *lookup))
{
	uint8_t term[CATALOG_INDEX_KEYS_TERM_BYTES];
	struct catalog_index_table table;
	int r = catalog_index_table_open(lookup->txn, &table);
	size_t words = table.count * CATALOG_INDEX_LIST_WINDOW_WORDS;
	uint64_t *rows = calloc(words + 1, sizeof *rows);

	if (r == 0 && rows == NULL)
		r = -ENOMEM;
	if (r == 0)
		r = catalog_index_table_find(&table, catalog_index_keys_term(&lookup->uuid, term),
					     NULL, rows);
	for (size_t row = 0; r == 0 && catalog_index_table_next(rows, words, &row); row++) {
		catalog_index_table_entry(&table, row, &lookup->entry.log, &lookup->entry.index);
		r = check(lookup);
	}
	if (r == 0 && !table.is_complete)
		r = find_in_roster(lookup, check);
	catalog_index_table_close(&table);
	free(rows);
	return r;
}

/* Most slugs are a member's name and an unchanged id, and need no index. */
static int find_in_view(struct lookup *lookup)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "";
	size_t len = strcspn(lookup->slug, "_");
	const char *id = lookup->slug + len + 1;
	const struct catalog_member *member;
	enum catalog_entry_kind kind;
	int r;

	if (len >= sizeof name || lookup->slug[len] != '_' || catalog_id_check(id) != 0)
		return -ENOENT;
	member = catalog_charter_member_named(lookup->charter, memcpy(name, lookup->slug, len));
	if (member == NULL)
		return -ENOENT;
	lookup->entry.log = member->index;
	r = catalog_log_find(lookup->txn, member->index, CATALOG_ENTRY_PUT, id,
			     &lookup->entry.index, &kind);
	if (r == 0 && kind == CATALOG_ENTRY_PUT)
		return has_name(lookup);
	return r == -ENOENT ? 0 : r;
}

/* The index has no holes. */
static int find_hole(struct lookup *lookup)
{
	struct node_ckan_entry *at = &lookup->entry;
	uint64_t limit;
	int r = catalog_hole_limit(lookup->txn, at->log, &limit);

	for (at->index = 0; r == 0 && at->index < limit; at->index++) {
		r = catalog_erased_next_current(lookup->txn, at->log, at->index, limit, &at->index,
						NULL);
		if (r != 0 || (r = check_hidden(lookup, at->index, NULL)) != 0)
			break;
	}
	return r == -ENOENT ? 0 : r;
}

static int check_shown(const struct lookup *lookup, struct node_error *error)
{
	const struct node_ckan_entry at = lookup->entry;
	struct catalog_erased hole;
	int r;

	if (catalog_erased_get(lookup->txn, at.log, at.index, &hole) != 0)
		return node_display_check_entry(lookup->txn, at.log, at.index, error);
	r = node_display_check(lookup->txn, at.log, hole.id, error);
	if (r == 0)
		r = node_display_check_text(lookup->txn,
					    catalog_charter_member(lookup->charter, at.log),
					    hole.id, error);
	return r != 0 ? r : -ENOENT; /* its erasure is still to be appended */
}

int node_ckan_lookup_name(struct catalog_txn *txn, const struct node_ckan *ckan, const char *name,
			  struct node_ckan_entry *ret_entry, struct node_error *ret_error)
{
	const struct catalog_charter *charter = ckan->charter;
	struct lookup lookup = {.txn = txn, .ckan = ckan, .charter = charter};
	int r = 0;

	if (catalog_name_uuid_read(name, &lookup.uuid) != 0) {
		lookup.slug = name;
		catalog_name_uuid_of(name, &lookup.uuid);
		r = find_in_view(&lookup);
	}
	if (r == 0)
		r = find_indexed(&lookup, has_name);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		lookup.entry.log = member->index;
		if ((lookup.slug == NULL ||
		     strncmp(name, member->name, strlen(member->name)) == 0) &&
		    (r = catalog_hidden_each(txn, member->index, check_hidden, &lookup)) == 0)
			r = find_hole(&lookup);
	}
	if (r != 1)
		return r == 0 ? -ENOENT : r;
	*ret_entry = lookup.entry;
	return check_shown(&lookup, ret_error);
}

int node_ckan_lookup_resource(const struct node_http_context *http,
			      const struct catalog_name_uuid *id,
			      struct catalog_value **ret_resource, struct node_error *ret_error)
{
	struct lookup lookup = {.ckan = node_ckan_of(http),
				.charter = http->charter,
				.http = http,
				.uuid = *id,
				.resource = ret_resource};
	int r = catalog_store_begin(http->store, &lookup.txn);

	if (r != 0)
		return r;
	r = find_indexed(&lookup, has_resource);
	catalog_store_end(lookup.txn);
	if (r < 0 && r != -ENOENT)
		return node_error_set(ret_error, r, "cannot look up the resource");
	return r == 1 ? 0 : r == 0 ? -ENOENT : r;
}
