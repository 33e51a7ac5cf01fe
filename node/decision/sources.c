#include "node/decision/sources.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/source/erased.h"
#include "node/source/index.h"
#include "node/source/layout/layout.h"
#include "node/source/source.h"

#define KEY_HEAD_BYTES 5 /* the log and the part */

struct item {
	struct catalog_txn *txn;
	struct node_decision_merge *merge; /* NULL when taking the later bases */
	uint32_t log;
	const char *member;
	char name[CATALOG_ID_BYTES_MAX + 1];
};

static void drop(struct catalog_value *map, const char *key)
{
	if (map != NULL)
		catalog_value_free(catalog_value_take(map, key));
}

/* Whether a has a choice that b lacks.  The other fields change with every run. */
static bool has_other_choice(const struct catalog_value *a, const struct catalog_value *b)
{
	static const char *const status[] = {"revision", "has_run", "run_requested", "rebuilt"};

	for (size_t i = 0; i < catalog_value_count(a); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(a, i, &key);

		if (!catalog_one_of_texts(key, status, COUNT(status)) &&
		    (catalog_value_get(b, key) == NULL ||
		     !catalog_value_equal(value, catalog_value_get(b, key))))
			return true;
	}
	return false;
}

/* Any run raises the version of a layout, which nobody chooses. */
static struct catalog_value *without_version(const struct catalog_value *settings)
{
	struct catalog_value *copy = catalog_value_clone(settings),
			     *layout = copy != NULL ? catalog_value_take(copy, "layout") : NULL;

	drop(layout, "version");
	if (layout != NULL)
		catalog_map_value(&copy, "layout", layout);
	return copy;
}

bool node_decision_sources_differ(const struct catalog_value *a, const struct catalog_value *b)
{
	struct catalog_value *x = without_version(a), *y = without_version(b);
	bool differ = x == NULL || y == NULL || has_other_choice(x, y) || has_other_choice(y, x);

	catalog_value_free(x);
	catalog_value_free(y);
	return differ;
}

static const struct catalog_value *columns_of(const struct catalog_value *settings)
{
	return catalog_value_get(catalog_value_get(settings, "layout"), "columns");
}

/* Omit the columns that `from` omits, and report those that `own` does not.  Its
 * restricting meanings apply too. */
static int add_omitted(const struct item *item, const struct catalog_value *from,
		       const struct catalog_value *own, struct catalog_value *settings)
{
	struct catalog_value *layout, *columns;
	int r = 0;

	if (columns_of(settings) == NULL)
		return 0;
	layout = catalog_value_take(settings, "layout");
	columns = catalog_value_take(layout, "columns");
	for (size_t i = 0; r == 0 && i < catalog_value_count(columns_of(from)); i++) {
		const char *key;
		const char *target =
			catalog_value_text(catalog_value_at(columns_of(from), i, &key));

		if (target == NULL || (strcmp(target, "omit") != 0 && strcmp(target, "none") != 0))
			continue;
		if (strcmp(catalog_value_get_text(columns_of(own), key), target) != 0)
			r = catalog_buffer_print(&item->merge->kept,
						 "Column \"%s\" of source %s/%s stays omitted.\n",
						 key, item->member, item->name);
		/* These two also withhold rows. */
		if (strcmp(catalog_value_get_text(columns, key), "visibility") != 0 &&
		    strcmp(catalog_value_get_text(columns, key), "omit") != 0)
			catalog_map_put(&r, columns, key, catalog_value_new_string(target));
	}
	catalog_map_put(&r, layout, "columns", columns);
	if (r == 0)
		r = node_layout_keep_meanings(layout, catalog_value_get(from, "layout"));
	catalog_map_put(&r, settings, "layout", layout);
	return r;
}

/* The code that confirms a review is random, so that no existing script can have it. */
static void mark_rebuilt(struct catalog_value **settings)
{
	uint8_t bytes[4];
	char code[2 * sizeof bytes + 1];

	randombytes_buf(bytes, sizeof bytes);
	catalog_map_text(settings, "rebuilt",
			 sodium_bin2hex(code, sizeof code, bytes, sizeof bytes));
}

/* A mapping or a default cannot be compared for strictness, so the later settings apply. */
static int merge_settings(const struct item *item, const struct catalog_value *own,
			  const struct catalog_value *other)
{
	struct node_decision_merge *merge = item->merge;
	bool has_own = node_source_is_named(own);
	bool takes = own == NULL || merge->is_later || !merge->is_related;
	bool lacks_bases = has_own ? catalog_value_get(own, "rebuilt") != NULL
				   : !merge->is_full || catalog_value_get(other, "rebuilt") != NULL;
	bool waits = lacks_bases || (own != NULL && !merge->is_later);
	struct catalog_value *settings = catalog_value_clone(takes ? other : own);
	const char *outcome = waits ? "waits for a reviewed run" : "keeps its later settings";
	int r = 0;

	if (catalog_value_get(own, "salt") != NULL) /* that of the store's bases */
		catalog_map_text(&settings, "salt", catalog_value_get_text(own, "salt"));
	drop(settings, "rebuilt");
	drop(settings, "run_requested");
	if (lacks_bases) /* so that it adopts its listings again */
		drop(settings, "has_run");
	if (catalog_value_get_bool(settings, "removed"))
		outcome = "stays removed";
	else if (waits && node_source_is_named(settings))
		mark_rebuilt(&settings);
	if (settings == NULL)
		return -ENOMEM;
	if (has_own || node_source_is_named(other))
		r = catalog_buffer_print(&merge->kept, "Source %s/%s %s.\n", item->member,
					 item->name, outcome);
	if (r == 0)
		r = add_omitted(item, own, own, settings);
	if (r == 0)
		r = add_omitted(item, other, own, settings);
	if (r == 0)
		r = node_source_store_put(item->txn, item->log, NODE_SOURCE_SETTINGS, item->name,
					  settings);
	catalog_value_free(settings);
	return r;
}

static int merge_source(const struct item *item, struct catalog_span bytes)
{
	struct catalog_value *own = NULL, *other = NULL;
	int r = node_source_store_get(item->txn, item->log, NODE_SOURCE_SETTINGS, item->name, &own);

	if (r == 0 && (catalog_value_decode(bytes, &other) != 0 ||
		       catalog_value_type(other) != CATALOG_VALUE_MAP))
		r = -EIO;
	/* Erasure hashes may have been made with this salt. */
	if (r == 0 && own != NULL && catalog_value_get(other, "salt") != NULL &&
	    strcmp(catalog_value_get_text(own, "salt"), catalog_value_get_text(other, "salt")) != 0)
		r = node_source_store_write(item->txn, item->log, NODE_SOURCE_SALT,
					    catalog_value_get_text(other, "salt"),
					    (struct catalog_span){(const uint8_t *)"", 1});
	if (r == 0 && (has_other_choice(own, other) || has_other_choice(other, own)))
		r = merge_settings(item, own, other);
	catalog_value_free(own);
	catalog_value_free(other);
	return r;
}

static int put_row(const struct item *item, const struct node_snapshot_row *row,
		   const struct node_source_row *own, const struct node_source_row *other)
{
	int r = node_index_update(item->txn, item->log, item->name, own->versions[0].base,
				  other->versions[0].base);

	return r != 0 ? r
		      : catalog_store_put(item->txn, CATALOG_TABLE_SOURCES, row->key, row->value);
}

/* A published row keeps the store's base until the log has the later entries. */
static int merge_row(const struct item *item, const struct node_snapshot_row *row)
{
	struct catalog_span bytes = row->value;
	struct node_source_row own, other;
	struct node_base base;
	bool is_new_hold, is_later_identity;
	int r = node_source_row_get(item->txn, item->log, item->name, &own);

	if ((r != 0 && r != -ENOENT) || node_source_row_decode(&bytes, &other) != 0)
		return -EIO;
	if (item->merge == NULL)
		return other.hold == own.hold && !other.is_released
			       ? put_row(item, row, &own, &other)
			       : 0;
	is_new_hold = other.hold != NODE_REASON_NONE && other.hold != own.hold &&
		      own.hold != NODE_REASON_UNTICKED;
	is_later_identity = item->merge->is_later && other.hold == own.hold && !other.is_released &&
			    node_base_decode(other.versions[0].base, &base) == 0 && base.count == 0;
	if (r == 0 && !is_new_hold && !is_later_identity)
		return 0;
	r = put_row(item, row, &own, &other);
	if (r == 0 && is_new_hold)
		r = catalog_buffer_print(&item->merge->kept, "Row %s/%s stays held.\n",
					 item->member, item->name);
	return r;
}

static int merge_erasure(const struct item *item, enum node_source_part part,
			 struct catalog_span bytes)
{
	struct catalog_span own;
	int r = node_source_store_read(item->txn, item->log, part, item->name, &own);

	if (r == 0 && own.len == 0 && part == NODE_SOURCE_ERASED_KEYS)
		r = catalog_buffer_print(&item->merge->kept,
					 "Sources cannot republish the erased text of %s/%s.\n",
					 item->member, item->name);
	return r != 0 ? r : node_erased_merge(item->txn, item->log, part, item->name, bytes);
}

int node_decision_sources_merge(struct catalog_txn *txn, struct node_decision_merge *merge,
				const struct node_snapshot_row *row)
{
	struct item item = {.txn = txn, .merge = merge};
	const struct catalog_member *member;

	if (row->key.len < KEY_HEAD_BYTES)
		return -EIO;
	item.log = (uint32_t)catalog_number_get(row->key.bytes, 4);
	member = catalog_charter_member(merge->charter, item.log);
	item.member = member != NULL ? member->name : "(new member)";
	if (row->key.len - KEY_HEAD_BYTES < sizeof item.name)
		memcpy(item.name, row->key.bytes + KEY_HEAD_BYTES, row->key.len - KEY_HEAD_BYTES);
	switch (row->key.bytes[4]) {
	case NODE_SOURCE_SETTINGS: return merge_source(&item, row->value);
	case NODE_SOURCE_ROW: return merge_row(&item, row);
	case NODE_SOURCE_ERASED_KEYS:
	case NODE_SOURCE_ERASED_TEXTS:
		return merge_erasure(&item, (enum node_source_part)row->key.bytes[4], row->value);
	case NODE_SOURCE_OMITTED:
	case NODE_SOURCE_CHOICES:
	case NODE_SOURCE_ROW_CHOICES:
		return merge->is_later || merge->is_rebuild
			       ? catalog_store_put(txn, CATALOG_TABLE_SOURCES, row->key, row->value)
			       : 0;
	case NODE_SOURCE_ERASED_PHRASE:
	case NODE_SOURCE_SALT:
		return catalog_store_put(txn, CATALOG_TABLE_SOURCES, row->key, row->value);
	default: return 0;
	}
}

int node_decision_sources_take_bases(struct catalog_txn *txn, void *bases)
{
	const struct node_decision_bases *later = bases;
	struct catalog_span rest = catalog_buffer_span(&later->snapshot->rows);
	struct node_snapshot_row row;
	int r = 0;

	while (r == 0 && node_snapshot_next(&rest, &row)) {
		struct item item = {.txn = txn, .log = later->log};

		if (row.kind != NODE_SNAPSHOT_SOURCE || row.key.len < KEY_HEAD_BYTES ||
		    row.key.len - KEY_HEAD_BYTES >= sizeof item.name ||
		    catalog_number_get(row.key.bytes, 4) != item.log)
			continue;
		memcpy(item.name, row.key.bytes + KEY_HEAD_BYTES, row.key.len - KEY_HEAD_BYTES);
		if (row.key.bytes[4] == NODE_SOURCE_ROW)
			r = merge_row(&item, &row);
		else if (row.key.bytes[4] == NODE_SOURCE_PUBLICATION)
			r = catalog_store_put(txn, CATALOG_TABLE_SOURCES, row.key, row.value);
	}
	return r;
}
