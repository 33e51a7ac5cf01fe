#include "node/answer/erasures.h"

#include <errno.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/search/index/index.h"
#include "node/answer/answer.h"

#define PAGE_ENTRIES 1000

static int compare_ids(const void *a, const void *b)
{
	return strcmp(((const struct node_erasure *)a)->id, ((const struct node_erasure *)b)->id);
}

int node_erasures_add(struct node_erasures *set, const char *id, int64_t entry, int64_t time_s)
{
	size_t size = strlen(id) + 1;
	struct node_erasure *added = malloc(sizeof *added + size), **found;

	if (added == NULL)
		return -ENOMEM;
	added->id = memcpy(added + 1, id, size);
	found = tsearch(added, &set->tree, compare_ids);
	if (found != NULL)
		**found = (struct node_erasure){(*found)->id, entry, time_s};
	if (found == NULL || *found != added)
		free(added);
	return found != NULL ? 0 : -ENOMEM;
}

int node_erasures_add_page(struct node_erasures *set, const struct catalog_value *page)
{
	const struct catalog_value *list = catalog_value_get(page, "erasures");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);

		r = node_erasures_add(set, catalog_value_get_text(one, "id"),
				      catalog_value_get_int(one, "entry", 0),
				      catalog_value_get_int(one, "time_s", 0));
	}
	return r;
}

const struct node_erasure *node_erasures_find(const struct node_erasures *set, const char *id)
{
	struct node_erasure **found =
		tfind(&(struct node_erasure){.id = id}, &set->tree, compare_ids);

	return found != NULL ? *found : NULL;
}

void node_erasures_close(struct node_erasures *set)
{
	tdestroy(set->tree, free);
	set->tree = NULL;
}

static int append_if_erasure(struct catalog_txn *txn, uint32_t log, uint64_t index,
			     struct catalog_value *list)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	bool erases = false;
	int r = catalog_log_read(txn, log, index, &bytes);

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
		r = -EIO;
	if (r == 0)
		r = catalog_entry_erases(entry.kind, entry.body, &erases);
	if (r == 0 && erases) {
		struct catalog_value *fields = catalog_map_new();

		catalog_map_text(&fields, "id", entry.id);
		catalog_map_count(&fields, "entry", index);
		catalog_map_value(&fields, "time_s", catalog_value_new_int(entry.time_s));
		r = catalog_map_append(&fields, list);
	}
	catalog_buffer_close(&bytes);
	/* A damaged entry must neither hide later erasures nor prevent a backup. */
	return r == -ENOMEM ? r : 0;
}

int node_erasures_read_page(struct catalog_store *store, uint32_t log, uint64_t next,
			    struct catalog_value **ret_page)
{
	struct catalog_log_status status = {0};
	struct catalog_value *list, *fields;
	struct catalog_txn *txn;
	bool has_index = false;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	list = catalog_value_new_list();
	r = list != NULL ? catalog_log_status(txn, log, &status) : -ENOMEM;
	(void)catalog_index_is_readable(txn, &has_index); /* otherwise all entries are read */
	for (size_t i = 0; r == 0 && i < PAGE_ENTRIES; i++) {
		bool is_listing = false; /* an indexed listing is no erasure, and is not read */

		if (has_index && next < status.size)
			(void)catalog_index_has(txn, log, next, &is_listing);
		if (is_listing) {
			next++;
			continue;
		}
		r = next < status.size ? catalog_log_next(txn, log, next, &next) : -ENOENT;
		if (r == 0)
			r = append_if_erasure(txn, log, next++, list);
	}
	catalog_store_end(txn);
	fields = catalog_map_of("erasures", list);
	catalog_map_count(&fields, "next", r == -ENOENT ? status.size : next);
	catalog_map_count(&fields, "size", status.size);
	if (r == 0 || r == -ENOENT)
		return catalog_map_close(&fields, ret_page);
	catalog_map_drop(&fields);
	return r;
}

int node_erasures_load(struct node_erasures *set, struct catalog_store *store, uint32_t log)
{
	int r = 0;

	for (uint64_t next = 0, size = 1; r == 0 && next < size;) {
		struct catalog_value *page = NULL;

		r = node_erasures_read_page(store, log, next, &page);
		if (r == 0)
			r = node_erasures_add_page(set, page);
		next = catalog_value_get_count(page, "next");
		size = catalog_value_get_count(page, "size");
		catalog_value_free(page);
	}
	return r;
}

int node_erasures_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	const char *name = catalog_value_get_text(request, "member");
	const struct catalog_member *member = catalog_charter_member_named(options->charter, name);
	int r;

	if (member == NULL)
		return node_error_set(ret_error, -ENOENT, "erasures: unknown member \"%s\"", name);
	r = node_erasures_read_page(options->store, member->index,
				    catalog_value_get_count(request, "from"), ret_answer);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "erasures");
}
