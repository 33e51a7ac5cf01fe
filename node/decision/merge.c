#include "node/decision/merge.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/hiding/rule.h"
#include "catalog/ledger/log/rotation.h"
#include "node/decision/sources.h"
#include "node/hosting/list.h"

static int merge_hiding(struct catalog_txn *txn, struct node_decision_merge *merge,
			const struct node_snapshot_row *row)
{
	struct catalog_hiding_rule rule = {0}, own;
	int r;

	if (catalog_hiding_rule_decode_key(row->key, &rule) != 0)
		return 0;
	if (catalog_hiding_rule_decode(row->key, row->value, &rule) != 0)
		rule.reason = CATALOG_HIDDEN_OTHER; /* a damaged rule still names its listing */
	r = catalog_hiding_rule_get(txn, rule.member, rule.id, &own);
	if (r == 0 && (own.until_s == 0 || (rule.until_s != 0 && rule.until_s <= own.until_s)))
		return 0;
	r = catalog_hiding_rule_put(txn, &rule);
	return r != 0 ? r
		      : catalog_buffer_print(&merge->kept, "%s%s%s stays hidden.\n", rule.member,
					     rule.id[0] != '\0' ? "/" : "", rule.id);
}

/* An officer must be in both rosters, and has the later passkey or invitation. */
static int merge_officers(struct catalog_txn *txn, struct node_decision_merge *merge,
			  const struct node_snapshot_row *row)
{
	struct catalog_value *own = NULL, *other = NULL, *both;
	struct catalog_buffer bytes = {0};
	struct catalog_span stored;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, row->key, &stored);

	if (r == -ENOENT)
		return merge->is_rebuild
			       ? catalog_store_put(txn, CATALOG_TABLE_META, row->key, row->value)
			       : 0;
	if (r == 0 && (catalog_value_decode(stored, &own) != 0 ||
		       catalog_value_decode(row->value, &other) != 0))
		r = -EIO;
	both = catalog_map_check(&r, catalog_value_new_map());
	for (size_t i = 0; r == 0 && i < catalog_value_count(own); i++) {
		const char *name;
		const struct catalog_value *old = catalog_value_at(own, i, &name);
		const struct catalog_value *new = catalog_value_get(other, name);

		if (new == NULL) {
			r = catalog_buffer_print(&merge->kept, "Officer \"%s\" stays removed.\n",
						 name);
			continue;
		}
		if (catalog_value_get_int(new, "expires", 0) <
		    catalog_value_get_int(old, "expires", 0))
			new = old; /* the store has the later appointment */
		if (strcmp(catalog_value_get_text(old, "key"),
			   catalog_value_get_text(new, "key")) != 0)
			r = catalog_buffer_print(
				&merge->kept,
				"Officer \"%s\" keeps the later passkey or invitation.\n", name);
		catalog_map_put(&r, both, name, catalog_value_clone(new));
	}
	if (r == 0)
		r = catalog_value_encode(both, &bytes);
	if (r == 0)
		r = catalog_store_put(txn, CATALOG_TABLE_META, row->key,
				      catalog_buffer_span(&bytes));
	catalog_buffer_close(&bytes);
	catalog_value_free(both);
	catalog_value_free(other);
	catalog_value_free(own);
	return r;
}

static bool is_hosted(const struct node_snapshot *snapshot, const char *name)
{
	struct catalog_span rest = catalog_buffer_span(&snapshot->rows);
	size_t start = strlen("hosted/"), len = strlen(name);
	struct node_snapshot_row row;

	while (node_snapshot_next(&rest, &row) && row.kind <= NODE_SNAPSHOT_HOSTED)
		if (row.kind == NODE_SNAPSHOT_HOSTED && row.key.len == start + len &&
		    memcmp(row.key.bytes + start, name, len) == 0)
			return true;
	return false;
}

/* A member that was added later stays.  An earlier state may have one that was since removed. */
static int add_hosted(struct catalog_txn *txn, const struct node_decision_merge *merge,
		      const struct node_snapshot_row *row)
{
	struct catalog_span own;
	bool is_new = merge->is_later &&
		      catalog_store_get(txn, CATALOG_TABLE_META, row->key, &own) == -ENOENT;

	return is_new || merge->is_rebuild
		       ? catalog_store_put(txn, CATALOG_TABLE_META, row->key, row->value)
		       : 0;
}

static int remove_hosted(struct catalog_txn *txn, struct node_decision_merge *merge)
{
	struct node_hosting_row row = {.name = ""};
	int r = 0;

	while (r == 0 && (r = node_hosting_list_next(txn, row.name, &row)) == 0)
		if (!is_hosted(merge->other, row.name) &&
		    (r = node_hosting_list_remove(txn, row.name)) == 0)
			r = catalog_buffer_print(&merge->kept,
						 "Hosted member \"%s\" stays removed.\n", row.name);
	return r == -ENOENT ? 0 : r;
}

static int merge_row(struct catalog_txn *txn, struct node_decision_merge *merge,
		     const struct node_snapshot_row *row)
{
	int r;

	switch (row->kind) {
	case NODE_SNAPSHOT_HIDING: return merge_hiding(txn, merge, row);
	case NODE_SNAPSHOT_OFFICERS: return merge_officers(txn, merge, row);
	case NODE_SNAPSHOT_HOSTED: return add_hosted(txn, merge, row);
	case NODE_SNAPSHOT_ROTATION:
		if (merge->is_related && !merge->is_later)
			return 0; /* the store may have cancelled them */
		r = catalog_rotation_merge(txn, row->key, row->value, merge->is_later);
		return r <= 0 ? r
			      : catalog_buffer_print(&merge->kept,
						     "A routine key rotation stays cancelled.\n");
	case NODE_SNAPSHOT_SOURCE: return node_decision_sources_merge(txn, merge, row);
	}
	return 0; /* a kind of a later version */
}

int node_decision_merge(struct catalog_txn *txn, void *arg)
{
	struct node_decision_merge *merge = arg;
	struct node_snapshot_version own, other = merge->other->version;
	struct catalog_span rest = catalog_buffer_span(&merge->other->rows);
	struct node_snapshot_row row;
	int r = node_snapshot_get_version(txn, &own);

	merge->kept.len = 0;
	merge->is_related = own.history == other.history;
	merge->is_later = merge->is_related && other.serial >= own.serial;
	while (r == 0 && node_snapshot_next(&rest, &row))
		r = merge_row(txn, merge, &row);
	if (r == 0 && merge->is_related)
		r = remove_hosted(txn, merge);
	if (r == 0 && (merge->is_later || merge->is_rebuild))
		r = node_snapshot_put_version(txn, &other);
	return r;
}
