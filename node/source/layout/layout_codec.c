/* node/source/layout/layout_codec.c - decodes and encodes a layout; see layout.h. */
#include "node/source/layout/layout.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/meaning.h"

/* The members that describe columns.  The first ones list those in each enum node_layout_state. */
static const char *const members[] = {"added",    "retired",    "empty",     "missing", "gone",
				      "columns",  "headings",   "positions", "holds",   "accepted",
				      "meanings", "visibility", "asks"};

static const char *text_at(const struct catalog_value *list, size_t i, const char **ret_key)
{
	const char *text = catalog_value_text(catalog_value_at(list, i, ret_key));

	return text != NULL ? text : "";
}

/* Decode the lists `public` and `private`.  Without a column, their items are "KEY=value". */
static void decode_lists(struct node_layout *layout, const struct catalog_value *lists,
			 struct node_layout_column *visibility)
{
	for (int is_private = 0; is_private < 2; is_private++) {
		const struct catalog_value *list =
			catalog_value_get(lists, is_private ? "private" : "public");

		for (size_t i = 0; i < catalog_value_count(list); i++) {
			struct node_layout_column *column = visibility;
			struct node_layout_value value = {
				.text = text_at(list, i, NULL),
				.meaning = is_private ? NODE_LAYOUT_PRIVATE : NODE_LAYOUT_ACCEPTED};
			size_t len = strcspn(value.text, "=");

			if (column == NULL) {
				column = node_layout_column(
					layout, node_layout_copy(layout, value.text, len));
				if (column->role != NODE_LAYOUT_HOLDS || value.text[len] == '\0')
					continue;
				value.text += len + 1;
			}
			node_layout_set_value(layout, column, value);
		}
	}
}

static char wording_of(const struct node_layout *layout, const char *key,
		       const struct node_layout_value *value)
{
	const struct catalog_value *answers = catalog_value_get(
		catalog_value_get(catalog_value_get(layout->origin, "meanings"), "wording"), key);
	char room[CATALOG_HASH_HEX_BYTES];
	const char *hash = value->is_hash ? value->text : room;

	catalog_reader_meaning_hash(layout->salt, value->text, room);
	if (catalog_value_get(answers, hash) == NULL)
		return 0;
	return catalog_value_get_bool(answers, hash) ? CATALOG_READER_MEANING_CONDITION
						     : CATALOG_READER_MEANING_LABEL;
}

static void decode_meanings(struct node_layout *layout, const struct catalog_value *columns,
			    bool is_hash)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		struct node_layout_value value = {.is_hash = is_hash, .meaning = NODE_LAYOUT_TERMS};
		const char *key = NULL;
		const struct catalog_value *values = catalog_value_at(columns, i, &key);

		for (size_t k = 0; k < catalog_value_count(values); k++) {
			value.terms = catalog_value_at(values, k, &value.text);
			if (key == NULL || value.text == NULL ||
			    catalog_value_type(value.terms) != CATALOG_VALUE_MAP)
				continue;
			value.wording = wording_of(layout, key, &value);
			node_layout_set_value(layout, node_layout_column(layout, key), value);
		}
	}
}

void node_layout_codec_decode(const struct catalog_value *map, struct node_layout *layout)
{
	const struct catalog_value *visibility = catalog_value_get(map, "visibility");
	const struct catalog_value *meanings = catalog_value_get(map, "meanings");
	const struct catalog_value *accepted = catalog_value_get(map, "accepted");
	struct node_layout_column *column;

	*layout = (struct node_layout){.salt = catalog_value_get_text(meanings, "salt"),
				       .is_complete = true,
				       .origin = map};
	layout->settings = catalog_map_check(&layout->error, map != NULL ? catalog_value_clone(map)
									 : catalog_value_new_map());
	for (size_t m = 0; m < sizeof members / sizeof *members; m++) {
		const struct catalog_value *list = catalog_value_get(map, members[m]);

		if (catalog_one_of_words(members[m], "accepted meanings visibility"))
			continue;
		for (size_t i = 0; i < catalog_value_count(list); i++) {
			const char *key = NULL, *text = text_at(list, i, &key);

			column = node_layout_column(layout, key != NULL ? key : text);
			if (m < NODE_LAYOUT_STATES) {
				column->is[m] = true;
			} else if (strcmp(members[m], "columns") == 0) {
				column->target = text;
			} else if (strcmp(members[m], "headings") == 0) {
				column->heading = text;
			} else if (strcmp(members[m], "asks") == 0) {
				column->asks = text;
			} else if (strcmp(members[m], "positions") == 0) {
				column->position = catalog_value_get_int(list, column->key, -1);
			} else {
				column->role = NODE_LAYOUT_HOLDS;
				layout->is_complete = catalog_value_get_bool(accepted, "complete");
			}
		}
	}
	if (visibility != NULL) {
		column = node_layout_column(layout, catalog_value_get_text(visibility, "column"));
		column->role = NODE_LAYOUT_VISIBILITY;
		decode_lists(layout, visibility, column);
	}
	decode_lists(layout, accepted, NULL);
	decode_meanings(layout, catalog_value_get(meanings, "values"), false);
	decode_meanings(layout, catalog_value_get(meanings, "hashes"), true);
}

/* The map or list under a key, which is added if necessary. */
static struct catalog_value *part(int *error, struct catalog_value *map, const char *key,
				  struct catalog_value *(*make)(void))
{
	struct catalog_value *child = *error == 0 ? catalog_value_take(map, key) : NULL;

	child = child != NULL ? child : make();
	catalog_map_put(error, map, key, child);
	return *error == 0 ? child : NULL;
}

static void encode_values(int *error, const struct node_layout *layout,
			  const struct node_layout_column *column, struct catalog_value *map)
{
	bool is_visibility = column->role == NODE_LAYOUT_VISIBILITY;
	bool is_published = !catalog_one_of_words(column->target, "omit none");
	struct catalog_value *lists[2] = {NULL, NULL}, *to;
	struct catalog_buffer cell = {0};

	if (column->role != NODE_LAYOUT_PLAIN) {
		to = part(error, map, is_visibility ? "visibility" : "accepted",
			  catalog_value_new_map);
		lists[0] = part(error, to, "public", catalog_value_new_list);
		lists[1] = part(error, to, "private", catalog_value_new_list);
		if (is_visibility)
			catalog_map_put(error, to, "column", catalog_value_new_string(column->key));
		else if (layout->is_complete)
			catalog_map_put(error, to, "complete", catalog_value_new_bool(true));
	}
	for (const struct node_layout_value *value = column->values; *error == 0 && value != NULL;
	     value = value->next) {
		char hash[CATALOG_HASH_HEX_BYTES];

		cell.len = 0;
		if (value->meaning != NODE_LAYOUT_TERMS) {
			*error = catalog_buffer_print(&cell, "%s%s%s%c",
						      is_visibility ? "" : column->key,
						      is_visibility ? "" : "=", value->text, '\0');
			if (*error == 0)
				catalog_map_push(error,
						 lists[value->meaning == NODE_LAYOUT_PRIVATE],
						 catalog_value_new_string((char *)cell.bytes));
			continue;
		}
		catalog_reader_meaning_hash(layout->salt, value->text, hash);
		to = part(error, map, "meanings", catalog_value_new_map);
		catalog_map_put(error, to, "salt", catalog_value_new_string(layout->salt));
		if (value->wording != 0)
			catalog_map_put(error,
					part(error,
					     part(error, to, "wording", catalog_value_new_map),
					     column->key, catalog_value_new_map),
					value->is_hash ? value->text : hash,
					catalog_value_new_bool(value->wording ==
							       CATALOG_READER_MEANING_CONDITION));
		to = part(error, to, is_published || value->is_hash ? "hashes" : "values",
			  catalog_value_new_map);
		catalog_map_put(error, part(error, to, column->key, catalog_value_new_map),
				is_published && !value->is_hash ? hash : value->text,
				value->terms != NULL ? catalog_value_clone(value->terms)
						     : catalog_value_new_map());
	}
	catalog_buffer_close(&cell);
}

static struct catalog_value *encode_columns(int *error, const struct node_layout *layout)
{
	struct catalog_value *map = catalog_map_check(error, catalog_value_new_map());

	for (const struct node_layout_column *c = layout->columns; c != NULL; c = c->next) {
		if (c->target[0] != '\0')
			catalog_map_put(error, part(error, map, "columns", catalog_value_new_map),
					c->key, catalog_value_new_string(c->target));
		if (c->heading[0] != '\0')
			catalog_map_put(error, part(error, map, "headings", catalog_value_new_map),
					c->key, catalog_value_new_string(c->heading));
		if (c->asks[0] != '\0')
			catalog_map_put(error, part(error, map, "asks", catalog_value_new_map),
					c->key, catalog_value_new_string(c->asks));
		if (c->position >= 0)
			catalog_map_put(error, part(error, map, "positions", catalog_value_new_map),
					c->key, catalog_value_new_int(c->position));
		for (size_t i = 0; i <= NODE_LAYOUT_STATES; i++)
			if (i < NODE_LAYOUT_STATES ? c->is[i] : c->role == NODE_LAYOUT_HOLDS)
				catalog_map_push(error,
						 part(error, map,
						      i < NODE_LAYOUT_STATES ? members[i] : "holds",
						      catalog_value_new_list),
						 catalog_value_new_string(c->key));
		encode_values(error, layout, c, map);
	}
	return map;
}

/* Releases differ in the order of lists and in whether they store empty ones.  A member is
 * therefore replaced only if its content has changed. */
struct catalog_value *node_layout_codec_encode(const struct node_layout *layout)
{
	struct catalog_value *map, *then, *now;
	struct node_layout origin;
	int r;

	node_layout_codec_decode(layout->origin, &origin);
	r = layout->error != 0 ? layout->error : origin.error;
	map = r == 0 ? catalog_map_check(&r, catalog_value_clone(layout->settings)) : NULL;
	then = encode_columns(&r, &origin);
	now = encode_columns(&r, layout);
	for (size_t i = 0; r == 0 && i < sizeof members / sizeof *members; i++) {
		if (catalog_values_match(catalog_value_get(then, members[i]),
					 catalog_value_get(now, members[i])))
			continue;
		catalog_value_free(catalog_value_take(map, members[i]));
		if (catalog_value_get(now, members[i]) != NULL)
			catalog_map_put(&r, map, members[i], catalog_value_take(now, members[i]));
	}
	catalog_value_free(then);
	catalog_value_free(now);
	node_layout_close(&origin);
	if (r != 0)
		catalog_map_drop(&map);
	return map;
}

int node_layout_codec_store(struct node_layout *layout, struct catalog_value *map)
{
	struct catalog_value *changed = node_layout_codec_encode(layout);
	int r = changed != NULL ? 0 : -ENOMEM;

	node_layout_close(layout);
	for (size_t i = 0; r == 0 && i < sizeof members / sizeof *members; i++)
		if (catalog_value_get(changed, members[i]) != NULL)
			catalog_map_put(&r, map, members[i],
					catalog_value_take(changed, members[i]));
		else
			catalog_value_free(catalog_value_take(map, members[i]));
	catalog_value_free(changed);
	return r;
}
