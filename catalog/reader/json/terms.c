/* Values are moved from their location in a format to their location in data.json.  The rest of the
 * record moves to "extra", so nothing is lost or duplicated. */
#include "catalog/reader/json/terms.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/values.h"
#include "catalog/format/build/tree.h"

#define NAME_BYTES 64 /* one component of a path */

/* Properties of data.json that may have several values. */
static const char *const lists[] = {
	"keyword",  "theme",  "references",   "contactPoint", "creator",        "spatial",
	"temporal", "source", "distribution", "conformsTo",   "isReferencedBy",
};

/* --- paths ------------------------------------------------------------------------------ */

/* Copy the first component of a path to ret_name.  Returns the rest, or NULL if there is none. */
static const char *split_path(const char *path, char ret_name[NAME_BYTES])
{
	size_t len = strcspn(path, ".");

	snprintf(ret_name, NAME_BYTES, "%.*s", (int)len, path);
	return path[len] == '.' ? path + len + 1 : NULL;
}

const struct catalog_value *catalog_reader_terms_get(const struct catalog_value *record,
						     const char *path)
{
	char name[NAME_BYTES];

	while (path != NULL && record != NULL) {
		path = split_path(path, name);
		if (catalog_value_type(record) == CATALOG_VALUE_LIST)
			record = catalog_value_first(record);
		record = catalog_value_get(record, name);
	}
	return record;
}

/* Cast away const from a value in a tree that we own. */
static struct catalog_value *own(const struct catalog_value *value)
{
	return (struct catalog_value *)(uintptr_t)value;
}

/* Whether there is something other than null, "" and empty lists at path. */
static bool says_something(const struct catalog_value *value, const char *path)
{
	char name[NAME_BYTES] = "";
	const char *rest = path == NULL ? NULL : split_path(path, name);

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return false;
	case CATALOG_VALUE_LIST:
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (says_something(catalog_value_at(value, i, NULL), path))
				return true;
		return false;
	case CATALOG_VALUE_MAP:
		if (path != NULL)
			return says_something(catalog_value_get(value, name), rest);
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (says_something(catalog_value_at(value, i, NULL), NULL))
				return true;
		return false;
	case CATALOG_VALUE_STRING: return path == NULL && catalog_value_text_len(value) > 0;
	case CATALOG_VALUE_BOOL:
	case CATALOG_VALUE_INT:
	case CATALOG_VALUE_DOUBLE: break;
	}
	return path == NULL;
}

/* --- rows ------------------------------------------------------------------------------- */

struct row {
	const char *from, *to;                 /* to is NULL if the value is dropped */
	const struct catalog_value *converter; /* a name, a table, or NULL */
};

static struct row row_of(const struct catalog_value *list)
{
	return (struct row){catalog_value_text(catalog_values_at(list, 0)),
			    catalog_value_text(catalog_values_at(list, 1)),
			    catalog_values_at(list, 2)};
}

/* Convert one value by a row; the caller owns the result.  Returns as
 * catalog_reader_terms_map(). */
static int make_one(const struct catalog_reader_terms *terms, const struct row *row,
		    const struct catalog_value *value, struct catalog_value **ret_value)
{
	const char *name = catalog_value_text(row->converter);
	struct catalog_value *copy;
	int r;

	if (name != NULL)
		return terms->convert(terms->arg, name, value, ret_value);
	copy = catalog_value_clone(value);
	if (copy == NULL)
		return -ENOMEM;
	if (row->converter == NULL) {
		*ret_value = copy;
		return 0;
	}
	r = catalog_reader_terms_map(terms, row->converter, copy, ret_value);
	catalog_value_free(copy);
	return r;
}

/* Find the map that receives a row's target, and set *ret_name to the key in it.  Returns NULL if
 * the property is already set. */
static struct catalog_value *find_target(struct catalog_value *node, const struct row *row,
					 const char **ret_name, int *ret_error)
{
	char part[NAME_BYTES];
	const struct catalog_value *there;

	*ret_name = split_path(row->to, part);
	if (*ret_name == NULL) {
		bool is_list = false;

		*ret_name = row->to;
		for (size_t i = 0; i < COUNT(lists); i++)
			is_list = is_list || strcmp(lists[i], row->to) == 0;
		return is_list || catalog_value_get(node, row->to) == NULL ? node : NULL;
	}
	there = catalog_value_get(node, part);
	if (there == NULL) {
		*ret_error = catalog_value_set(node, part, catalog_value_new_map());
		there = catalog_value_get(node, part);
	}
	return catalog_value_type(there) == CATALOG_VALUE_MAP &&
			       catalog_value_get(there, *ret_name) == NULL
		       ? own(there)
		       : NULL;
}

/* Add a list of values under name, taking ownership.  A single value is stored without a list. */
static int put(struct catalog_value *map, const char *name, struct catalog_value *values)
{
	const struct catalog_value *old = catalog_value_get(map, name);
	struct catalog_value *all, *one;
	int r = 0;

	if (old == NULL && catalog_value_count(values) != 1)
		return catalog_value_set(map, name, values);
	if (old == NULL) {
		one = catalog_value_clone(catalog_value_first(values));
		catalog_value_free(values);
		return catalog_value_set(map, name, one);
	}
	all = catalog_value_new_list();
	r = all == NULL ? -ENOMEM : catalog_reader_build_gather(all, old);
	if (r == 0)
		r = catalog_reader_build_gather(all, values);
	catalog_value_free(values);
	if (r != 0) {
		catalog_value_free(all);
		return r;
	}
	return catalog_value_set(map, name, all);
}

/* Join several texts as paragraphs, for a single-valued property.  Replaces *list. */
static int join_texts(struct catalog_value **list)
{
	struct catalog_value *joined = catalog_value_new_list();
	struct catalog_buffer text = {0};
	int r = joined == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(*list) && r == 0; i++) {
		const char *one = catalog_value_text(catalog_value_at(*list, i, NULL));

		if (one == NULL)
			goto out; /* not a plain string */
		r = catalog_buffer_print(&text, "%s%s", i > 0 ? "\n\n" : "", one);
	}
	if (r == 0)
		r = catalog_value_append(
			joined, catalog_value_new_string_n((const char *)text.bytes, text.len));
	if (r == 0) {
		catalog_value_free(*list);
		*list = joined;
		joined = NULL;
	}
out:
	catalog_value_free(joined);
	catalog_buffer_close(&text);
	return r;
}

/* Move the values that a row selects from source to node. */
static int apply(const struct catalog_reader_terms *terms, const struct row *row,
		 struct catalog_value *source, struct catalog_value *node)
{
	struct catalog_value *taken, *made, *target = NULL;
	const char *name = NULL;
	int r = 0;

	if (!says_something(source, row->from))
		return 0;
	if (row->to != NULL)
		target = find_target(node, row, &name, &r);
	if (r != 0 || (row->to != NULL && target == NULL))
		return r;
	taken = catalog_value_new_list();
	made = catalog_value_new_list();
	r = taken == NULL || made == NULL
		    ? -ENOMEM
		    : catalog_reader_tree_gather(source, row->from, '.', taken);
	for (size_t i = 0; i < catalog_value_count(taken) && r == 0 && row->to != NULL; i++) {
		struct catalog_value *one = NULL;

		r = make_one(terms, row, catalog_value_at(taken, i, NULL), &one);
		if (r == 0 && says_something(one, NULL))
			r = catalog_value_append(made, one);
		else
			catalog_value_free(one);
	}
	if (r == 0 && catalog_value_count(made) > 1 && name != NULL &&
	    (strcmp(name, "description") == 0 || strcmp(name, "rights") == 0))
		r = join_texts(&made);
	if (r == 0 && catalog_value_count(made) > 0) {
		r = put(target, name, made);
		made = NULL;
	}
	catalog_value_free(taken);
	catalog_value_free(made);
	return r;
}

/* Copy the remaining non-empty members of source to node's "extra". */
static int keep_rest(const struct catalog_value *source, struct catalog_value *node)
{
	struct catalog_value *extra = catalog_value_new_map();
	const char *key;
	int r = extra == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(source) && r == 0; i++) {
		const struct catalog_value *child = catalog_value_at(source, i, &key);

		if (says_something(child, NULL))
			r = catalog_value_set(extra, key,
					      catalog_reader_build_without_nothing(child));
	}
	if (r == 0 && catalog_value_count(extra) > 0) {
		r = catalog_value_set(node, "extra", extra);
		extra = NULL;
	}
	catalog_value_free(extra);
	return r;
}

/* Apply one element of a table. */
static int apply_entry(const struct catalog_reader_terms *terms, const struct catalog_value *entry,
		       struct catalog_value *source, struct catalog_value *node)
{
	const struct catalog_value *dropped = catalog_value_get(entry, "drop");
	bool is_map = catalog_value_type(source) == CATALOG_VALUE_MAP;
	struct catalog_value *one = NULL;
	struct row row = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && is_map && i < catalog_value_count(dropped); i++) {
		row.from = catalog_value_text(catalog_values_at(dropped, i));
		r = apply(terms, &row, source, node);
	}
	if (dropped != NULL)
		return r;
	row = row_of(entry);
	if (is_map == (row.from[0] == '\0'))
		return 0;
	if (is_map)
		return apply(terms, &row, source, node);
	r = make_one(terms, &row, source, &one);
	return r != 0 ? r : catalog_value_set(node, row.to, one);
}

/* Recursion is bounded by the depth of the table. */
int catalog_reader_terms_map(const struct catalog_reader_terms *terms,
			     const struct catalog_value *table, struct catalog_value *source,
			     struct catalog_value **ret_node)
{
	struct catalog_value *node = catalog_value_new_map();
	int r = node == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(table) && r == 0; i++)
		r = apply_entry(terms, catalog_values_at(table, i), source, node);
	if (r == 0 && catalog_value_type(source) == CATALOG_VALUE_MAP)
		r = keep_rest(source, node);
	if (r != 0) {
		catalog_value_free(node);
		return r;
	}
	*ret_node = node;
	return 0;
}

/* --- checking a table ------------------------------------------------------------------- */

static bool is_path(const char *path)
{
	char name[NAME_BYTES];

	if (path == NULL)
		return false;
	for (; path != NULL; path = split_path(path, name))
		if (strcspn(path, ".") >= NAME_BYTES)
			return false;
	return true;
}

/* Validate a table entry, excluding its nested table.  Returns an error message, or NULL. */
static const char *check_entry(const struct catalog_reader_terms *terms,
			       const struct catalog_value *entry)
{
	const struct catalog_value *dropped = catalog_value_get(entry, "drop");
	const struct row row = row_of(entry);
	const char *name = catalog_value_text(row.converter);

	if (catalog_value_type(dropped) == CATALOG_VALUE_LIST && catalog_value_count(entry) == 1) {
		for (size_t i = 0; i < catalog_value_count(dropped); i++)
			if (!is_path(catalog_value_text(catalog_values_at(dropped, i))))
				return "drop requires an array of paths";
		return NULL;
	}
	if (catalog_value_type(entry) != CATALOG_VALUE_LIST || catalog_value_count(entry) > 3 ||
	    row.from == NULL || row.to == NULL || row.to[0] == '\0')
		return "expected [PATH, PROPERTY], [PATH, PROPERTY, CONVERTER] or {drop: [PATH, "
		       "...]}";
	if (!is_path(row.from) || !is_path(row.to))
		return "a name in a path is too long (limit 63 bytes)";
	if (row.converter == NULL || catalog_value_type(row.converter) == CATALOG_VALUE_LIST ||
	    (name != NULL && terms->exists(terms->arg, name)))
		return NULL;
	return "unknown converter; use a table, a built-in converter, or a function whose \"def\" "
	       "begins a line";
}

const char *catalog_reader_terms_check(const struct catalog_reader_terms *terms,
				       const struct catalog_value *table,
				       const struct catalog_value **ret_entry)
{
	if (catalog_value_type(table) != CATALOG_VALUE_LIST) {
		*ret_entry = table;
		return "expected an array of rows";
	}
	for (size_t i = 0; i < catalog_value_count(table); i++) {
		const struct catalog_value *entry = catalog_values_at(table, i),
					   *inner = catalog_values_at(entry, 2);
		const char *problem = check_entry(terms, entry);

		if (problem != NULL)
			*ret_entry = entry;
		else if (catalog_value_type(inner) == CATALOG_VALUE_LIST)
			problem = catalog_reader_terms_check(terms, inner, ret_entry);
		if (problem != NULL)
			return problem;
	}
	return NULL;
}
