#include "node/source/layout.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/core/target.h"
#include "node/source/shape.h"

#define KEY_BYTES  NODE_LAYOUT_KEY_BYTES
#define CELL_BYTES (KEY_BYTES + CATALOG_READER_FACT_SAMPLE_BYTES)
#define NAMED_BYTES_MAX                                                                            \
	32000 /* a larger layout gets no more headings: settings have a size limit */

/* See catalog_reader_layout_key(). */
const char *node_layout_key(const char *heading, char key[KEY_BYTES])
{
	size_t len = strcspn(heading, "#");
	const char *number = heading + len + (heading[len] == '#');

	catalog_heading_normalise(heading, len, key);
	if (strlen(key) == len && memcmp(key, heading, len) == 0 && *number != '\0' &&
	    number[strspn(number, "0123456789")] == '\0')
		return heading;
	catalog_heading_normalise(heading, strlen(heading), key);
	return key[0] != '\0' ? key : "#1";
}

bool node_layout_has_key(const char *heading, const char *key)
{
	char room[KEY_BYTES];
	size_t len = strcspn(key, "#");

	catalog_heading_normalise(heading, strlen(heading), room);
	return strlen(room) == len && strncmp(room, key, len) == 0;
}

static bool text_is(const struct catalog_value *map, const char *key, const char *text)
{
	return strcmp(catalog_value_get_text(map, key), text) == 0;
}

static const char *text_at(const struct catalog_value *list, size_t i, const char **ret_key)
{
	const char *text = catalog_value_text(catalog_value_at(list, i, ret_key));

	return text != NULL ? text : "";
}

bool node_layout_is_closed(const struct catalog_value *layout)
{
	return catalog_value_count(catalog_value_get(layout, "columns")) > 0 &&
	       !catalog_value_get_bool(layout, "open");
}

static bool contains(const struct catalog_value *map, const char *name, const char *item)
{
	const struct catalog_value *list = catalog_value_get(map, name);

	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (strcasecmp(text_at(list, i, NULL), item) == 0)
			return true;
	return false;
}

static bool is_decided(const struct catalog_value *visibility, const char *value)
{
	return contains(visibility, "public", value) || contains(visibility, "private", value);
}

const char *node_layout_verdict(const struct catalog_value *layout, const char *key,
				const struct catalog_value *value)
{
	const struct catalog_value *accepted = catalog_value_get(layout, "accepted");
	char cell[CELL_BYTES];

	(void)snprintf(cell, sizeof cell, "%s=%s", key, catalog_value_get_text(value, "value"));
	if (!contains(layout, "holds", key) || text_is(value, "verdict", "private") ||
	    text_is(value, "verdict", "exempt"))
		return "";
	if (contains(accepted, "private", cell))
		return "private";
	return contains(accepted, "public", cell) ? "public" : "undecided";
}

static bool is_undecided(const struct catalog_value *layout, const char *key,
			 const struct catalog_value *value)
{
	const struct catalog_value *visibility = catalog_value_get(layout, "visibility");

	return text_is(visibility, "column", key)
		       ? !is_decided(visibility, catalog_value_get_text(value, "value"))
		       : strcmp(node_layout_verdict(layout, key, value), "undecided") == 0;
}

/* --- decisions ------------------------------------------------------------------------------- */

/* Add an item to the list under name, or remove it. */
static int set_member(struct catalog_value *map, const char *name, const char *item, bool is_member)
{
	const struct catalog_value *old = catalog_value_get(map, name);
	struct catalog_value *list = catalog_value_new_list();
	bool is_found = false;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(old); i++) {
		bool is_same = strcasecmp(text_at(old, i, NULL), item) == 0;

		is_found = is_found || is_same;
		if (is_member || !is_same)
			catalog_map_push(&r, list, catalog_value_new_string(text_at(old, i, NULL)));
	}
	if (is_member && !is_found)
		catalog_map_push(&r, list, catalog_value_new_string(item));
	catalog_map_put(&r, map, name, list);
	return r;
}

int node_layout_set_listed(struct catalog_value *layout, const char *list, const char *item,
			   bool is_listed)
{
	int r = set_member(layout, list, item, is_listed);

	if (catalog_value_count(catalog_value_get(layout, list)) == 0)
		catalog_value_free(catalog_value_take(layout, list));
	return r;
}

bool node_layout_gives(const struct catalog_value *layout, const char *property)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	size_t len = strlen(property);

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *target = text_at(columns, i, NULL);

		if (strcspn(target, "@") == len && strncmp(target, property, len) == 0)
			return true;
	}
	return false;
}

const char *node_layout_target(const struct catalog_value *layout, const char *heading)
{
	char key[KEY_BYTES];

	return catalog_value_text(catalog_value_get(catalog_value_get(layout, "columns"),
						    node_layout_key(heading, key)));
}

/* The map under name, which is added if necessary; NULL when out of memory. */
static struct catalog_value *part_of(struct catalog_value *layout, const char *name)
{
	struct catalog_value *part = catalog_value_take(layout, name);

	if (part == NULL)
		part = catalog_value_new_map();
	return catalog_value_set(layout, name, part) == 0 ? part : NULL;
}

static int decide(struct catalog_value *lists, const char *item, bool is_public)
{
	int r = lists != NULL ? set_member(lists, "public", item, is_public) : -ENOMEM;

	return r == 0 ? set_member(lists, "private", item, !is_public) : r;
}

int node_layout_accept(struct catalog_value *layout, const char *key, const char *value,
		       bool is_public)
{
	char cell[CELL_BYTES];

	if (snprintf(cell, sizeof cell, "%s=%s", key, value) >= (int)sizeof cell)
		return 0; /* it could match no cell */
	return decide(part_of(layout, "accepted"), cell, is_public);
}

int node_layout_set_complete(struct catalog_value *layout)
{
	int r = 0;

	catalog_map_put(&r, part_of(layout, "accepted"), "complete", catalog_value_new_bool(true));
	return r;
}

int node_layout_set_hold(struct catalog_value *layout, const char *heading, bool holds)
{
	char room[KEY_BYTES];
	const char *key = node_layout_key(heading, room);
	int r = holds && catalog_value_get(layout, "holds") == NULL
			? node_layout_set_complete(layout)
			: 0;

	if (r == 0 && contains(layout, "added", key))
		r = set_member(layout, "added", key, false);
	if (r == 0)
		r = set_member(layout, "holds", key, holds);
	if (catalog_value_count(catalog_value_get(layout, "holds")) == 0) {
		catalog_value_free(catalog_value_take(layout, "holds"));
		catalog_value_free(catalog_value_take(layout, "accepted"));
	}
	return r;
}

int node_layout_set_visibility(struct catalog_value *layout, const char *heading)
{
	struct catalog_value *visibility;
	char room[KEY_BYTES];
	const char *key;
	int r;

	if (heading == NULL) {
		catalog_value_free(catalog_value_take(layout, "visibility"));
		return 0;
	}
	key = node_layout_key(heading, room);
	if (text_is(catalog_value_get(layout, "visibility"), "column", key))
		return 0;
	visibility = catalog_map_of("column", catalog_value_new_string(key));
	catalog_map_value(&visibility, "public", catalog_value_new_list());
	catalog_map_value(&visibility, "private", catalog_value_new_list());
	r = node_layout_set_hold(layout, key, false);
	catalog_map_put(&r, layout, "visibility", visibility);
	return r;
}

int node_layout_set_value(struct catalog_value *layout, const char *value, bool is_public)
{
	const struct catalog_value *holds = catalog_value_get(layout, "holds");
	const struct catalog_value *visibility = catalog_value_get(layout, "visibility");
	char heading[KEY_BYTES], room[KEY_BYTES];
	size_t len = strcspn(value, "=");
	int r = 0;

	(void)snprintf(heading, sizeof heading, "%.*s", (int)len, value);
	if (value[len] == '=' && node_layout_target(layout, heading) != NULL) {
		const char *key = node_layout_key(heading, room);

		value += len + 1;
		if (!text_is(visibility, "column", key)) {
			r = node_layout_set_hold(layout, key, true);
			return r == 0 ? node_layout_accept(layout, key, value, is_public) : r;
		}
	}
	if (visibility != NULL)
		return decide(part_of(layout, "visibility"), value, is_public);
	for (size_t i = 0; r == 0 && i < catalog_value_count(holds); i++)
		r = node_layout_accept(layout, text_at(holds, i, NULL), value, is_public);
	return holds != NULL ? r : -ENOENT;
}

int node_layout_default_value(struct catalog_value *layout, const char *value, bool is_public)
{
	return is_decided(catalog_value_get(layout, "visibility"), value)
		       ? 0
		       : decide(part_of(layout, "visibility"), value, is_public);
}

int node_layout_set_column(struct catalog_value *layout, const char *heading, const char *target)
{
	struct catalog_value *columns = catalog_value_take(layout, "columns");
	bool is_visibility = strcmp(target, "visibility") == 0,
	     is_none = strcmp(target, "none") == 0;
	char room[KEY_BYTES];
	const char *key = node_layout_key(heading, room);
	int r = 0;

	if (columns == NULL)
		columns = catalog_value_new_map();
	if (target[0] == '\0' && columns != NULL)
		catalog_value_free(catalog_value_take(columns, key));
	else
		catalog_map_put(
			&r, columns, key,
			catalog_value_new_string(is_visibility || is_none ? "omit" : target));
	catalog_map_put(&r, layout, "columns", columns);
	if (r == 0 && contains(layout, "empty", key))
		r = node_layout_set_listed(layout, "empty", key, false);
	if (r == 0 && is_visibility)
		r = node_layout_set_visibility(layout, key);
	if (r == 0 && is_none && text_is(catalog_value_get(layout, "visibility"), "column", key))
		r = node_layout_set_visibility(layout, NULL);
	if (r == 0 && is_none)
		r = node_layout_set_hold(layout, key, false);
	/* In an open layout, a column that is only omitted still withholds rows. */
	if (r == 0 && is_none && catalog_value_get_bool(layout, "open"))
		r = catalog_value_set(columns, key, catalog_value_new_string("none"));
	return r;
}

int node_layout_map(struct catalog_value *layout, const char *heading, const char *target)
{
	char key[KEY_BYTES];
	int r = 0;

	if (node_layout_is_closed(layout) && node_layout_target(layout, heading) == NULL &&
	    catalog_one_of_words(target, "omit extra"))
		r = set_member(layout, "added", node_layout_key(heading, key), true);
	return r == 0 ? node_layout_set_column(layout, heading, target) : r;
}

bool node_layout_withholds(const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++)
		if (catalog_one_of_words(text_at(columns, i, NULL), "omit none"))
			return true;
	return catalog_value_get(layout, "visibility") != NULL ||
	       catalog_value_count(catalog_value_get(layout, "holds")) > 0;
}

/* How a column restricts: its target if that gives terms, "rows", or "". */
static const char *role_of(const struct catalog_value *layout, const char *key)
{
	const char *target = catalog_value_get_text(catalog_value_get(layout, "columns"), key);

	if (catalog_reader_target_gives_terms(target))
		return target;
	return contains(layout, "holds", key) ||
			       text_is(catalog_value_get(layout, "visibility"), "column", key)
		       ? "rows"
		       : "";
}

int node_layout_retire(struct catalog_value *layout, const struct catalog_value *stored)
{
	const struct catalog_value *before = catalog_value_get(stored, "columns");
	const struct catalog_value *after = catalog_value_get(layout, "columns");
	const char *old, *key;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(before); i++) {
		bool is_retired;

		(void)catalog_value_at(before, i, &old); /* only for the key */
		is_retired = role_of(stored, old)[0] != '\0' && role_of(layout, old)[0] == '\0';
		for (size_t k = 0; is_retired && k < catalog_value_count(after); k++) {
			(void)catalog_value_at(after, k, &key);
			is_retired = role_of(stored, key)[0] != '\0' ||
				     strcmp(role_of(layout, key), role_of(stored, old)) != 0;
		}
		if (is_retired)
			r = set_member(layout, "retired", old, true);
	}
	return r == 0 ? node_shape_follow_group(layout, stored) : r;
}

const char *node_layout_heading(const struct catalog_value *layout, const char *key)
{
	const char *heading =
		key != NULL ? catalog_value_get_text(catalog_value_get(layout, "headings"), key)
			    : "";

	return heading[0] != '\0' ? heading : key;
}

int node_layout_add_headings(struct catalog_value *layout, const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	bool has_new = false;
	int r = 0;

	for (size_t i = 0, len; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");

		if (strchr(key, '#') != NULL || node_layout_target(layout, key) == NULL ||
		    node_layout_heading(layout, key) != key ||
		    catalog_value_measure(layout, CATALOG_VALUE_DEPTH_MAX, &len) != 0 ||
		    len > NAMED_BYTES_MAX)
			continue;
		catalog_map_put(&r, part_of(layout, "headings"), key,
				catalog_value_new_string(catalog_value_get_text(column, "name")));
		has_new = true;
	}
	/* A new column moves the others.  Reordering alone is not a change of the settings. */
	for (size_t i = 0; has_new && r == 0 && i < catalog_value_count(columns); i++) {
		const char *key = catalog_value_get_text(catalog_value_at(columns, i, NULL), "key");

		if (node_layout_heading(layout, key) != key)
			catalog_map_put(&r, part_of(layout, "positions"), key,
					catalog_value_new_int((int64_t)i));
	}
	return r;
}

void node_layout_options_close(struct node_layout_options *storage)
{
	catalog_buffer_close(&storage->texts);
	free(storage->maps);
	*storage = (struct node_layout_options){0};
}

/* --- comparison with a file ------------------------------------------------------------------ */

static bool has_column(const struct catalog_value *columns, const char *key)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++)
		if (text_is(catalog_value_at(columns, i, NULL), "key", key))
			return true;
	return false;
}

bool node_layout_describes(const struct catalog_value *description, const char *heading)
{
	char key[KEY_BYTES];

	return catalog_value_get_count(description, "more") > 0 ||
	       has_column(catalog_value_get(description, "columns"), node_layout_key(heading, key));
}

static struct catalog_value *find_unmatched(const struct catalog_value *layout,
					    const struct catalog_value *description, int *error)
{
	const struct catalog_value *listed = catalog_value_get(layout, "columns");
	struct catalog_value *keys = catalog_value_new_list();
	const char *key;

	for (size_t i = 0; i < catalog_value_count(listed); i++)
		if (strcmp(text_at(listed, i, &key), "omit") == 0 && strchr(key, '#') == NULL &&
		    node_layout_heading(layout, key) == key &&
		    !node_layout_describes(description, key))
			catalog_map_push(error, keys, catalog_value_new_string(key));
	return keys;
}

static void add_missing(int *error, struct catalog_value *missing, const char *key,
			const char *role)
{
	struct catalog_value *item = catalog_map_of("column", catalog_value_new_string(key));

	catalog_map_text(&item, "role", role);
	catalog_map_push(error, missing, item);
}

static struct catalog_value *find_missing(const struct catalog_value *layout,
					  const struct catalog_value *columns, bool has_new,
					  int *error)
{
	const struct catalog_value *listed = catalog_value_get(layout, "columns");
	const char *visibility =
		catalog_value_get_text(catalog_value_get(layout, "visibility"), "column");
	struct catalog_value *missing = catalog_value_new_list();
	const char *title = NULL;
	bool has_title = false;

	for (size_t i = 0; node_layout_is_closed(layout) && i < catalog_value_count(listed); i++) {
		const char *key, *target = text_at(listed, i, &key);

		if (strcmp(target, "identifier") == 0 && !has_column(columns, key))
			add_missing(error, missing, key, "identifier");
		if (strcmp(target, "title") == 0 ||
		    strncmp(target, "title@", strlen("title@")) == 0) {
			title = key;
			has_title = has_title || has_column(columns, key);
		}
		if (has_column(columns, key) || strcmp(key, visibility) == 0 ||
		    catalog_one_of_words(target, "identifier title"))
			continue;
		if (catalog_reader_target_gives_terms(target) ||
		    (has_new && strcmp(target, "omit") != 0))
			add_missing(error, missing, key, "published");
		else if (contains(layout, "holds", key))
			add_missing(error, missing, key, "hold");
	}
	if (title != NULL && !has_title)
		add_missing(error, missing, title, "title");
	if (visibility[0] != '\0' && !has_column(columns, visibility))
		add_missing(error, missing, visibility, "visibility");
	return missing;
}

struct catalog_value *node_layout_changes(const struct catalog_value *layout,
					  const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct catalog_value *missing, *new_columns = catalog_value_new_list();
	struct catalog_value *new_values = catalog_value_new_list(), *changes;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");
		const char *name = catalog_value_get_text(column, "name");
		const struct catalog_value *values = catalog_value_get(column, "values");

		if (node_layout_is_closed(layout) && node_layout_target(layout, key) == NULL)
			catalog_map_push(
				&r, new_columns,
				catalog_value_new_string(
					node_layout_target(layout, name) == NULL ? name : key));
		for (size_t k = 0; k < catalog_value_count(values); k++) {
			const struct catalog_value *value = catalog_value_at(values, k, NULL);
			struct catalog_value *item;

			if (!is_undecided(layout, key, value))
				continue;
			item = catalog_map_of("column", catalog_value_new_string(name));
			catalog_map_text(&item, "value", catalog_value_get_text(value, "value"));
			catalog_map_count(&item, "rows", catalog_value_get_count(value, "rows"));
			catalog_map_push(&r, new_values, item);
		}
	}
	missing = find_missing(layout, columns, catalog_value_count(new_columns) > 0, &r);
	changes = catalog_map_of("new_columns", new_columns);
	catalog_map_value(&changes, "new_sheets", node_shape_new_sheets(layout, description));
	catalog_map_value(&changes, "new_values", new_values);
	catalog_map_value(&changes, "missing", missing);
	catalog_map_value(&changes, "unmatched_columns", find_unmatched(layout, description, &r));
	if (r != 0)
		catalog_map_drop(&changes);
	return changes;
}

/* Let the column `to` hold rows as `from` did. */
static int move_hold(struct catalog_value *layout, const struct catalog_value *stored,
		     const char *from, const char *to)
{
	size_t len = strlen(from);
	int r = node_layout_set_hold(layout, to, true);

	for (int is_public = 0; is_public < 2; is_public++) {
		const struct catalog_value *cells = catalog_value_get(
			catalog_value_get(stored, "accepted"), is_public ? "public" : "private");

		for (size_t i = 0; r == 0 && i < catalog_value_count(cells); i++) {
			const char *cell = text_at(cells, i, NULL);

			if (strncmp(cell, from, len) == 0 && cell[len] == '=')
				r = node_layout_accept(layout, to, cell + len + 1, is_public);
		}
	}
	return r == 0 ? node_layout_set_hold(layout, from, false) : r;
}

int node_layout_replace(struct catalog_value *layout, const struct catalog_value *stored,
			const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	const struct catalog_value *listed = catalog_value_get(stored, "columns");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key = catalog_value_get_text(catalog_value_at(columns, i, NULL), "key");

		for (size_t k = 0;
		     !node_layout_target(stored, key) && k < catalog_value_count(listed); k++) {
			const char *old, *target = text_at(listed, k, &old);

			if (catalog_one_of_words(target, "omit identifier") ||
			    !text_is(catalog_value_get(layout, "columns"), key, target) ||
			    !text_is(catalog_value_get(layout, "columns"), old, target) ||
			    has_column(columns, old))
				continue;
			r = node_layout_set_column(layout, old, "");
			if (r == 0 && contains(layout, "holds", old))
				r = move_hold(layout, stored, old, key);
			break;
		}
	}
	return r == 0 ? node_shape_follow_group(layout, stored) : r;
}

unsigned node_layout_match(const struct catalog_value *layout,
			   const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	const struct catalog_value *listed = catalog_value_get(layout, "columns");
	size_t shared = 0, all = catalog_value_count(listed);

	for (size_t i = 0; i < catalog_value_count(listed); i++) {
		const char *key;

		(void)catalog_value_at(listed, i, &key);
		shared += has_column(columns, key);
	}
	for (size_t i = 0; i < catalog_value_count(columns); i++)
		all += catalog_value_get(listed,
					 catalog_value_get_text(catalog_value_at(columns, i, NULL),
								"key")) == NULL;
	return all == 0 ? 0 : (unsigned)(100 * shared / all);
}
