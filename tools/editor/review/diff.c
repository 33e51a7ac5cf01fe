#include "tools/editor/review/diff.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/ledger/publish/canonical.h"
#include "catalog/ledger/publish/equivalent.h"

struct differ {
	editor_diff_visitor *visit;
	void *context;
	bool is_exact; /* order and spelling count */
	bool has_changes;
	struct editor_diff_step steps[CATALOG_VALUE_DEPTH_MAX + 1];
	size_t depth;
};

/* A child of a list or map, and its counterpart in the other version. */
struct child {
	const struct catalog_value *value;
	const char *key;
	struct child *partner;
	struct catalog_hash hash;
};

struct children {
	struct child *all, **sorted;
	size_t count, sorted_count;
};

static int compare(struct differ *differ, const struct catalog_property *property,
		   const struct catalog_value *before, const struct catalog_value *after);

/* --- equality ----------------------------------------------------------------------------- */

static bool is_ordered(const char *key, const struct catalog_value *list)
{
	enum catalog_value_type type = catalog_value_type(catalog_value_first(list));

	return (key != NULL && strcmp(key, "@list") == 0) || type == CATALOG_VALUE_INT ||
	       type == CATALOG_VALUE_DOUBLE || type == CATALOG_VALUE_LIST;
}

static int compare_hashes(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(struct catalog_hash));
}

/* A hash that is the same for values that differ only in spelling and in the order of sets. */
static int hash_value(const char *key, const struct catalog_value *value,
		      struct catalog_hash *ret_hash)
{
	enum catalog_value_type type = catalog_value_type(value);
	struct catalog_buffer bytes = {0};
	int r = catalog_buffer_append(&bytes, &(uint8_t){(uint8_t)type}, 1);

	if (r == 0 && type == CATALOG_VALUE_STRING)
		r = catalog_canonical_write(catalog_value_text(value), &bytes);
	else if (r == 0 && type < CATALOG_VALUE_STRING)
		r = catalog_value_encode(value, &bytes);
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *name = NULL;
		const struct catalog_value *child =
			catalog_value_at(value, i, type == CATALOG_VALUE_MAP ? &name : NULL);
		struct catalog_hash hash;

		r = hash_value(name, child, &hash);
		if (r == 0)
			r = catalog_buffer_append(&bytes, &hash, sizeof hash);
		if (r == 0 && name != NULL)
			r = catalog_buffer_append(&bytes, name, strlen(name) + 1);
	}
	if (r == 0 && type == CATALOG_VALUE_LIST && !is_ordered(key, value))
		qsort(bytes.bytes + 1, catalog_value_count(value), sizeof *ret_hash,
		      compare_hashes);
	catalog_hash_of(bytes.bytes, bytes.len, ret_hash);
	catalog_buffer_close(&bytes);
	return r;
}

/* Hash an entry of "original" without the list positions in its path, which move with the order of
 * the list. */
static int hash_original(const struct child *child, struct catalog_hash *ret_hash)
{
	struct catalog_buffer bytes = {0};
	int r = hash_value(NULL, child->value, ret_hash);

	if (r == 0)
		r = catalog_buffer_append(&bytes, ret_hash, sizeof *ret_hash);
	for (const char *at = child->key; r == 0 && *at != '\0'; at++) {
		size_t digits = *at == '/' ? strspn(at + 1, "0123456789") : 0;

		r = catalog_buffer_append(&bytes, at, 1);
		if (at[1 + digits] == '/' || at[1 + digits] == '\0')
			at += digits;
	}
	catalog_hash_of(bytes.bytes, bytes.len, ret_hash);
	catalog_buffer_close(&bytes);
	return r;
}

/* --- pairing ------------------------------------------------------------------------------ */

static int children_init(struct children *children, const struct catalog_value *parent)
{
	bool is_map = catalog_value_type(parent) == CATALOG_VALUE_MAP;

	children->count = catalog_value_count(parent);
	children->all = calloc(children->count + 1, sizeof *children->all);
	children->sorted = calloc(children->count + 1, sizeof(struct child *));
	if (children->all == NULL || children->sorted == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < children->count; i++)
		children->all[i].value =
			catalog_value_at(parent, i, is_map ? &children->all[i].key : NULL);
	return 0;
}

static void children_close(struct children sides[2])
{
	for (size_t i = 0; i < 2; i++) {
		free(sides[i].all);
		free(sides[i].sorted);
	}
}

static int compare_children(const void *a, const void *b)
{
	const struct child *x = *(struct child *const *)a, *y = *(struct child *const *)b;
	int order = compare_hashes(&x->hash, &y->hash);

	return order != 0 ? order : (x > y) - (x < y);
}

/* Sort the unpaired children by the hash of a field, or of the whole child if field is NULL. */
static int sort_unpaired(struct children *children, const char *field)
{
	int r = 0;

	children->sorted_count = 0;
	for (size_t i = 0; r == 0 && i < children->count; i++) {
		struct child *child = &children->all[i];
		const struct catalog_value *value =
			field != NULL ? catalog_value_get(child->value, field) : child->value;

		if (child->partner != NULL || value == NULL)
			continue;
		r = child->key != NULL ? hash_original(child, &child->hash)
				       : hash_value(field, value, &child->hash);
		children->sorted[children->sorted_count++] = child;
	}
	qsort(children->sorted, children->sorted_count, sizeof(struct child *), compare_children);
	return r;
}

static int pair(struct children sides[2], const char *field)
{
	int r = sort_unpaired(&sides[0], field);

	if (r == 0)
		r = sort_unpaired(&sides[1], field);
	for (size_t i = 0, k = 0;
	     r == 0 && i < sides[0].sorted_count && k < sides[1].sorted_count;) {
		struct child *old = sides[0].sorted[i], *new = sides[1].sorted[k];
		int order = compare_hashes(&old->hash, &new->hash);

		if (order == 0) {
			old->partner = new;
			new->partner = old;
		}
		i += order <= 0;
		k += order >= 0;
	}
	return r;
}

/* Pair equal elements, then edited parts. */
static int pair_elements(struct children sides[2])
{
	static const char *const fields[] = {NULL,    "id",    "downloadURL", "accessURL",
					     "title", "email", "name",        "endpointURL",
					     "url",   "start", "key",         "country"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof fields / sizeof *fields; i++)
		r = pair(sides, fields[i]);
	for (size_t i = 0; r == 0 && i < 2; i++)
		r = sort_unpaired(&sides[i], NULL);
	/* One part in place of another is most likely an edit. */
	if (r == 0 && sides[0].sorted_count == 1 && sides[1].sorted_count == 1 &&
	    catalog_value_type(sides[0].sorted[0]->value) == CATALOG_VALUE_MAP &&
	    catalog_value_type(sides[1].sorted[0]->value) == CATALOG_VALUE_MAP) {
		sides[0].sorted[0]->partner = sides[1].sorted[0];
		sides[1].sorted[0]->partner = sides[0].sorted[0];
	}
	return r;
}

/* --- comparing ---------------------------------------------------------------------------- */

static int report(struct differ *differ, struct editor_diff_values removed,
		  struct editor_diff_values added)
{
	differ->has_changes = true;
	return differ->visit(
		differ->context,
		&(struct editor_diff_change){differ->steps, differ->depth, removed, added});
}

static int descend(struct differ *differ, struct editor_diff_step step,
		   const struct catalog_property *property, const struct catalog_value *before,
		   const struct catalog_value *after)
{
	int r;

	if (before == NULL && after == NULL)
		return 0;
	differ->steps[differ->depth++] = step;
	r = compare(differ, property, before, after);
	differ->depth--;
	return r;
}

static int compare_sets(struct differ *differ, const struct catalog_property *property,
			const struct catalog_value *before, const struct catalog_value *after)
{
	const struct catalog_value **values =
		calloc(catalog_value_count(before) + catalog_value_count(after) + 1,
		       sizeof(struct catalog_value *));
	struct children sides[2] = {0};
	size_t counts[2] = {0}, count = 0;
	int r = values == NULL ? -ENOMEM : children_init(&sides[0], before);

	if (r == 0)
		r = children_init(&sides[1], after);
	if (r == 0)
		r = pair_elements(sides);
	for (size_t side = 0; r == 0 && side < 2; side++)
		for (size_t i = 0; i < sides[side].count; i++)
			if (sides[side].all[i].partner == NULL) {
				values[count++] = sides[side].all[i].value;
				counts[side]++;
			}
	if (r == 0 && count > 0)
		r = report(differ, (struct editor_diff_values){values, counts[0]},
			   (struct editor_diff_values){values + counts[0], counts[1]});
	for (size_t i = 0; r == 0 && i < sides[1].count; i++) {
		const struct child *child = &sides[1].all[i];

		if (child->partner != NULL)
			r = descend(differ,
				    (struct editor_diff_step){.element = child->value, .index = i},
				    property, child->partner->value, child->value);
	}
	children_close(sides);
	free(values);
	return r;
}

static int compare_originals(struct differ *differ, const struct catalog_value *before,
			     const struct catalog_value *after)
{
	struct children sides[2] = {0};
	int r = children_init(&sides[0], before);

	if (r == 0)
		r = children_init(&sides[1], after);
	if (r == 0)
		r = pair(sides, NULL);
	for (size_t i = 0, k = 0; r == 0 && (i < sides[0].count || k < sides[1].count);) {
		const struct child *old = &sides[0].all[i], *new = &sides[1].all[k];
		int order = old->key == NULL   ? 1
			    : new->key == NULL ? -1
					       : strcmp(old->key, new->key);

		r = descend(differ,
			    (struct editor_diff_step){.key = order <= 0 ? old->key : new->key},
			    NULL, order <= 0 && old->partner == NULL ? old->value : NULL,
			    order >= 0 && new->partner == NULL ? new->value : NULL);
		i += order <= 0;
		k += order >= 0;
	}
	children_close(sides);
	return r;
}

static int compare_member(struct differ *differ, const char *key,
			  const struct catalog_property *property,
			  const struct catalog_value *before, const struct catalog_value *after)
{
	return descend(differ, (struct editor_diff_step){.key = key, .property = property},
		       property, catalog_value_get(before, key), catalog_value_get(after, key));
}

/* The properties of the class first, if the map is of a class, then all other keys. */
static int compare_maps(struct differ *differ, const struct catalog_property *property,
			const struct catalog_value *before, const struct catalog_value *after)
{
	bool is_class = property != NULL && property->type < CATALOG_PROPERTY_CLASSES;
	const struct catalog_value *maps[] = {before, after};
	int r = 0;

	if (is_class)
		for (const struct catalog_property *field =
			     catalog_property_table[property->type].properties;
		     r == 0 && field->name != NULL; field++)
			r = compare_member(differ, field->name, field, before, after);
	for (size_t side = 0; side < 2; side++)
		for (size_t i = 0; r == 0 && i < catalog_value_count(maps[side]); i++) {
			const char *key;

			(void)catalog_value_at(maps[side], i, &key); /* for the key */
			if ((side == 0 || catalog_value_get(before, key) == NULL) &&
			    (!is_class || catalog_property_find(property->type, key) == NULL))
				r = compare_member(differ, key, NULL, before, after);
		}
	return r;
}

/* Whether a value can be compared child by child with a missing value or one of the same type. */
static bool has_children(const struct catalog_value *before, const struct catalog_value *after,
			 enum catalog_value_type type)
{
	return (before == NULL || catalog_value_type(before) == type) &&
	       (after == NULL || catalog_value_type(after) == type) &&
	       catalog_value_count(before) + catalog_value_count(after) > 0;
}

static int compare(struct differ *differ, const struct catalog_property *property,
		   const struct catalog_value *before, const struct catalog_value *after)
{
	const char *key = differ->depth > 0 ? differ->steps[differ->depth - 1].key : NULL;
	bool is_pair = before != NULL && after != NULL;
	struct catalog_hash old, new;

	if (is_pair && catalog_value_equal(before, after))
		return 0;
	if (has_children(before, after, CATALOG_VALUE_MAP))
		return !differ->is_exact && differ->depth == 1 && strcmp(key, "original") == 0
			       ? compare_originals(differ, before, after)
			       : compare_maps(differ, property, before, after);
	if (!differ->is_exact && has_children(before, after, CATALOG_VALUE_LIST) &&
	    !is_ordered(key, before) && !is_ordered(key, after))
		return compare_sets(differ, property, before, after);
	if (is_pair && !differ->is_exact) {
		int r = hash_value(key, before, &old);

		if (r == 0)
			r = hash_value(key, after, &new);
		if (r != 0 || catalog_hash_equal(&old, &new))
			return r;
	}
	return report(differ, (struct editor_diff_values){&before, before != NULL},
		      (struct editor_diff_values){&after, after != NULL});
}

int editor_diff(const struct catalog_value *before, const struct catalog_value *after,
		editor_diff_visitor *visit, void *context)
{
	struct catalog_buffer old = {0}, new = {0};
	bool is_same = before == after;
	int r = before != NULL ? catalog_value_encode(before, &old) : 0;

	if (r == 0 && after != NULL)
		r = catalog_value_encode(after, &new);
	if (r == 0 && before != NULL && after != NULL)
		r = catalog_equivalent_listing(catalog_buffer_span(&old), catalog_buffer_span(&new),
					       &is_same);
	catalog_buffer_close(&old);
	catalog_buffer_close(&new);
	return r != 0 || is_same ? r : editor_diff_known(before, after, visit, context);
}

int editor_diff_known(const struct catalog_value *before, const struct catalog_value *after,
		      editor_diff_visitor *visit, void *context)
{
	static const struct catalog_property listing = {.type = CATALOG_PROPERTY_DATASET};
	struct differ differ = {.visit = visit, .context = context};
	int r = compare(&differ, &listing, before, after);

	if (r != 0 || differ.has_changes)
		return r;
	/* Rarely order does matter, as when a path in "original" now points to another file. */
	differ.is_exact = true;
	return compare(&differ, &listing, before, after);
}
