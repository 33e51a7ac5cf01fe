#include "node/source/plan/owners.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/source/evidence.h"
#include "node/source/index.h"

struct search {
	const struct node_source *source;
	struct catalog_txn *txn;
	const char *prefix;
	struct catalog_value *owners;
	struct node_base_keys keys;    /* of the current record */
	struct catalog_value *matched; /* the set of the sources that have its dataset */
};

static int count(struct search *search, const char *name, const char *key)
{
	struct catalog_value *counts = catalog_value_take(search->owners, name);

	if (counts == NULL)
		counts = catalog_map_new();
	catalog_map_count(&counts, key, catalog_value_get_count(counts, key) + 1);
	return catalog_value_set(search->owners, name, counts);
}

/* Read the row of an id.  *ret_name is NULL unless one of the sources in question owns it. */
static int read_row(const struct search *search, const char *id, const char **ret_name,
		    struct node_base *ret_base)
{
	struct node_source_row row;
	int r = node_source_row_get(search->txn, search->source->log, id, &row);
	const struct catalog_value *owner =
		r == 0 ? catalog_value_get(search->source->all, row.source) : NULL;

	*ret_name = NULL;
	if (!node_source_is_automatic(owner) || !node_source_exists(owner) ||
	    strcmp(catalog_value_get_text(owner, "prefix"), search->prefix) != 0)
		return r == -ENOENT ? 0 : r;
	*ret_name = catalog_value_get_text(owner, "name");
	if (node_base_decode(row.versions[0].base, ret_base) != 0) /* it was erased */
		ret_base->keys = (struct node_base_keys){0};
	return 0;
}

static int add_match(struct search *search, const char *name)
{
	int r = 0;

	if (catalog_value_get(search->matched, name) != NULL)
		return 0;
	catalog_map_put(&r, search->matched, name, catalog_value_new_bool(true));
	return r != 0 ? r : count(search, name, "matches");
}

static int consider(void *arg, const char *id)
{
	struct search *search = arg;
	struct node_base base;
	const char *name;
	int r = read_row(search, id, &name, &base);

	return name != NULL && node_index_matches(&search->keys, &base.keys)
		       ? add_match(search, name)
		       : r;
}

static int compare_id(struct search *search, const char *id)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	struct node_base base;
	const char *name;
	bool is_elsewhere;
	int r = read_row(search, catalog_prefix_apply(search->prefix, id, room), &name, &base);

	if (name == NULL)
		return r;
	r = count(search, name, "ids");
	if (r != 0 || base.keys.exact[NODE_BASE_TITLE] == 0)
		return r;
	is_elsewhere = catalog_value_get(search->matched, name) != NULL;
	if (node_source_evidence_is_same(&search->keys, &base.keys, id))
		return add_match(search, name);
	if (!node_source_evidence_is_other(&search->keys, &base.keys, id, false))
		return 0;
	return count(search, name, is_elsewhere ? "renumbered" : "clashes");
}

static int compare(struct search *search, const struct catalog_value *record)
{
	const struct node_index index = {search->txn, search->source->log, NODE_SOURCE_ROW_INDEX};
	const char *id = catalog_value_get_text(record, "id");
	int r = node_base_keys_from_value(catalog_value_get(record, "keys"), &search->keys);

	if (r != 0)
		return r == -EBADMSG ? -EINVAL : r;
	if ((search->matched = catalog_value_new_map()) == NULL)
		return -ENOMEM;
	r = node_index_drop_common(&index, &search->keys);
	if (r == 0)
		r = node_index_each(&index, &search->keys, consider, search);
	if (r == 0 && catalog_id_check(id) == 0)
		r = compare_id(search, id);
	catalog_value_free(search->matched);
	return r;
}

static int count_row(void *arg, const char *, const struct node_source_row *row)
{
	struct search *search = arg;

	return catalog_value_get(search->owners, row->source) != NULL
		       ? count(search, row->source, "rows")
		       : 0;
}

int node_owners_find(const struct node_source *source, struct catalog_txn *txn, const char *prefix,
		     const struct catalog_value *records, struct catalog_value **ret_owners)
{
	struct search search = {
		.source = source, .txn = txn, .prefix = prefix, .owners = catalog_value_new_map()};
	int r = search.owners != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(records); i++)
		r = compare(&search, catalog_value_at(records, i, NULL));
	if (r == 0 && catalog_value_count(search.owners) > 0)
		r = node_source_row_each(txn, source->log, "", count_row, &search);
	if (r != 0)
		catalog_map_drop(&search.owners);
	*ret_owners = search.owners;
	return r;
}
