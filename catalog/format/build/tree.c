#include "catalog/format/build/tree.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/json.h"
#include "catalog/model/listing.h"
#include "catalog/format/build/field.h"

#define KEY_BYTES      80
#define REST_DEPTH_MAX 12                  /* below "extra"; what lies deeper becomes JSON */
#define TEXT_BYTES_MAX ((size_t)64 * 1024) /* of a description */

static void check(struct catalog_reader_build *build, int r)
{
	if (r == -ENOMEM)
		build->error = r;
}

/* The tree is its caller's to change, and so are its children. */
static struct catalog_value *child_at(struct catalog_value *tree, size_t i)
{
	return (struct catalog_value *)(uintptr_t)catalog_value_at(tree, i, NULL);
}

static bool is_empty(const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);

	return type == CATALOG_VALUE_NULL ||
	       ((type == CATALOG_VALUE_MAP || type == CATALOG_VALUE_LIST) &&
		catalog_value_count(value) == 0);
}

/* Recursion ends with the path and the tree's depth. */
int catalog_reader_tree_gather(struct catalog_value *tree, const char *path, char separator,
			       struct catalog_value *list)
{
	const char *rest = strchr(path, separator);
	size_t len = rest == NULL ? strlen(path) : (size_t)(rest - path);
	char key[KEY_BYTES];
	struct catalog_value *child;
	int r = 0;

	if (catalog_value_type(tree) == CATALOG_VALUE_LIST)
		for (size_t i = 0; i < catalog_value_count(tree) && r == 0; i++)
			r = catalog_reader_tree_gather(child_at(tree, i), path, separator, list);
	if (catalog_value_type(tree) != CATALOG_VALUE_MAP || r != 0)
		return r;
	snprintf(key, sizeof key, "%.*s", (int)len, path);
	child = catalog_value_take(tree, key);
	if (child == NULL)
		return 0;
	r = rest == NULL ? catalog_reader_build_gather(list, child)
			 : catalog_reader_tree_gather(child, rest + 1, separator, list);
	if (r == 0 && rest != NULL && !is_empty(child))
		return catalog_value_set(tree, key, child);
	catalog_value_free(child);
	return r;
}

struct catalog_value *catalog_reader_tree_take(struct catalog_reader_build *build,
					       struct catalog_value *tree, const char *path)
{
	struct catalog_value *list = catalog_value_new_list(), *only;

	if (catalog_map_check(&build->error, list) != NULL)
		check(build, catalog_reader_tree_gather(tree, path, '/', list));
	if (build->error == 0 && catalog_value_count(list) > 1)
		return list;
	only = build->error == 0 && catalog_value_count(list) == 1
		       ? catalog_value_clone(catalog_value_first(list))
		       : NULL;
	if (only == NULL && catalog_value_count(list) > 0)
		build->error = -ENOMEM;
	catalog_value_free(list);
	return only;
}

void catalog_reader_tree_build(struct catalog_reader_build *build,
			       const struct catalog_reader_build_row *rows, size_t count,
			       struct catalog_value *tree)
{
	for (size_t i = 0; i < count && build->error == 0; i++) {
		const char *last = strrchr(rows[i].from, '/');
		const struct catalog_reader_build_target target = {
			.into = build->listing,
			.path = "",
			.key = rows[i].to,
			.from = last == NULL ? rows[i].from : last + 1};
		struct catalog_value *value = catalog_reader_tree_take(build, tree, rows[i].from);

		if (value != NULL && rows[i].field != NULL)
			rows[i].field(build, &target, value);
		catalog_value_free(value);
	}
}

struct catalog_value *catalog_reader_tree_node(struct catalog_reader_build *build,
					       const struct catalog_reader_tree_move *moves,
					       size_t count, struct catalog_value *tree)
{
	struct catalog_value *node = catalog_map_check(&build->error, catalog_value_new_map());

	for (size_t i = 0; i < count && build->error == 0; i++) {
		struct catalog_value *value;

		if (catalog_value_get(node, moves[i].to) != NULL)
			continue;
		value = catalog_reader_tree_take(build, tree, moves[i].from);
		if (value != NULL)
			check(build, catalog_value_set(node, moves[i].to, value));
	}
	if (build->error == 0)
		return node;
	catalog_value_free(node);
	return NULL;
}

/* --- what is left over ----------------------------------------------------------------------- */

/* A copy without empty lists and maps; NULL if nothing is left. */
static struct catalog_value *trimmed(struct catalog_reader_build *build,
				     const struct catalog_value *value, unsigned depth)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_buffer json = {0};
	struct catalog_value *copy;

	if (is_empty(value) || build->error != 0)
		return NULL;
	if (!is_map && catalog_value_type(value) != CATALOG_VALUE_LIST) {
		copy = catalog_value_clone(value);
	} else if (depth == REST_DEPTH_MAX) {
		check(build, catalog_json_write(value, CATALOG_JSON_COMPACT, &json));
		copy = catalog_value_new_string_n((const char *)json.bytes, json.len);
		catalog_buffer_close(&json);
	} else {
		copy = is_map ? catalog_value_new_map() : catalog_value_new_list();
		for (size_t i = 0; copy != NULL && i < catalog_value_count(value); i++) {
			const char *key = NULL;
			const struct catalog_value *child = catalog_value_at(value, i, &key);
			struct catalog_value *kept = trimmed(build, child, depth + 1);

			if (kept != NULL)
				check(build, is_map ? catalog_value_set(copy, key, kept)
						    : catalog_value_append(copy, kept));
		}
		if (copy != NULL && catalog_value_count(copy) == 0) {
			catalog_value_free(copy);
			return NULL;
		}
		if (catalog_value_count(copy) == 1 && catalog_value_get(copy, "@value") != NULL) {
			struct catalog_value *text = catalog_value_take(copy, "@value");

			catalog_value_free(copy);
			copy = text;
		}
	}
	if (copy == NULL)
		build->error = -ENOMEM;
	return copy;
}

void catalog_reader_tree_keep(struct catalog_reader_build *build, struct catalog_value *into,
			      const char *key, const struct catalog_value *value)
{
	struct catalog_value *kept = trimmed(build, value, 0), *extra;

	if (kept == NULL)
		return;
	extra = catalog_value_take(into, "extra");
	if (extra == NULL)
		extra = catalog_value_new_map();
	if (extra == NULL) {
		catalog_value_free(kept);
		build->error = -ENOMEM;
		return;
	}
	if (catalog_value_type(kept) == CATALOG_VALUE_LIST &&
	    catalog_value_get(extra, key) != NULL) {
		for (size_t i = 0; i < catalog_value_count(kept); i++)
			check(build, catalog_reader_build_add(
					     extra, key,
					     catalog_value_clone(catalog_value_at(kept, i, NULL))));
		catalog_value_free(kept);
	} else {
		check(build, catalog_reader_build_add(extra, key, kept));
	}
	check(build, catalog_value_set(into, "extra", extra));
}

void catalog_reader_tree_keep_all(struct catalog_reader_build *build, struct catalog_value *into,
				  const struct catalog_value *map)
{
	for (size_t i = 0; i < catalog_value_count(map) && build->error == 0; i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(map, i, &key);

		catalog_reader_tree_keep(build, into, key, value);
	}
}

/* --- paragraphs ------------------------------------------------------------------------------ */

/* Append text to the one of its language, in texts.  Returns 0, -E2BIG if that would be too long,
 * -ENOMEM. */
static int join(struct catalog_value *texts, const char *language, const char *text)
{
	const char *old = catalog_value_text(catalog_value_get(texts, language));
	struct catalog_buffer both = {0};
	int r;

	if (old == NULL)
		return catalog_value_set(texts, language, catalog_value_new_string(text));
	if (strstr(old, text) != NULL)
		return 0; /* said already */
	if (strlen(old) + strlen(text) + 2 > TEXT_BYTES_MAX)
		return -E2BIG;
	r = catalog_buffer_print(&both, "%s\n\n%s", old, text);
	if (r == 0)
		r = catalog_value_set(
			texts, language,
			catalog_value_new_string_n((const char *)both.bytes, both.len));
	catalog_buffer_close(&both);
	return r;
}

/* Give the field each text of a map from language to text. */
static void put_texts(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *texts)
{
	for (size_t i = 0; i < catalog_value_count(texts) && build->error == 0; i++) {
		const char *language;
		const struct catalog_value *text = catalog_value_at(texts, i, &language);
		struct catalog_value *one = catalog_value_new_map();

		if (one == NULL ||
		    catalog_value_set(one, "@value", catalog_value_clone(text)) != 0 ||
		    catalog_value_set(one, "@language", catalog_value_new_string(language)) != 0)
			build->error = -ENOMEM;
		else
			catalog_reader_field_text(build, target, one);
		catalog_value_free(one);
	}
}

void catalog_reader_tree_paragraphs(struct catalog_reader_build *build,
				    const struct catalog_reader_build_target *target,
				    const struct catalog_value *value)
{
	struct catalog_value *texts = catalog_map_check(&build->error, catalog_value_new_map());

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *said = catalog_value_text(catalog_value_get(one, "@language"));
		char tag[CATALOG_READER_LANGUAGE_BYTES], room[32];
		const char *text = catalog_reader_build_text(one, room);
		int r;

		if (said == NULL || catalog_reader_language_find(said, tag) != 0)
			memcpy(tag, build->language, sizeof tag);
		r = text == NULL ? -E2BIG : join(texts, tag, text);
		if (r == -E2BIG)
			catalog_reader_tree_keep(build, target->into, target->from, one);
		check(build, r);
	}
	put_texts(build, target, texts);
	catalog_value_free(texts);
}

void catalog_reader_tree_rest(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (catalog_value_type(one) == CATALOG_VALUE_MAP)
			catalog_reader_tree_keep_all(build, target->into, one);
		else
			catalog_reader_tree_keep(build, target->into, target->from, one);
	}
}

void catalog_reader_tree_languages(struct catalog_reader_build *build,
				   const struct catalog_reader_build_target *target,
				   const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char tag[CATALOG_READER_LANGUAGE_BYTES], room[32];
		const char *text = catalog_reader_build_iri(one, room);

		if (text != NULL && strlen(text) == 3 &&
		    catalog_reader_language_find(text, tag) == 0)
			catalog_reader_build_append_text(build, target, tag);
		else
			catalog_reader_field_languages(build, target, one);
	}
}

void catalog_reader_tree_set(struct catalog_reader_build *build, struct catalog_value *map,
			     const char *key, struct catalog_value *value)
{
	if (value != NULL && build->error == 0)
		check(build, catalog_value_set(map, key, value));
	else
		catalog_value_free(value);
}

struct catalog_value *catalog_reader_tree_named(struct catalog_reader_build *build,
						const struct catalog_value *value,
						const struct catalog_reader_tree_move *moves,
						size_t count)
{
	static const struct catalog_reader_tree_move text[] = {{"@value", "@value"},
							       {"@language", "@language"}};
	struct catalog_value *source = catalog_value_clone(value), *name, *node;

	if (source == NULL)
		build->error = -ENOMEM;
	if (catalog_value_type(source) != CATALOG_VALUE_MAP)
		return source;
	name = catalog_reader_tree_node(build, text, 2, source);
	node = catalog_reader_tree_node(build, moves, count, source);
	if (node == NULL) {
		catalog_value_free(source);
		catalog_value_free(name);
		return NULL;
	}
	if (catalog_value_get(name, "@value") != NULL)
		catalog_reader_tree_set(build, node, "name", name);
	else
		catalog_value_free(name);
	catalog_reader_tree_keep_all(build, node, source);
	catalog_value_free(source);
	return node;
}

struct catalog_value *catalog_reader_tree_box(struct catalog_reader_build *build,
					      const struct catalog_value *map,
					      const char *const sides[4])
{
	char rooms[4][32], text[4 * 32];
	const char *n[4];

	for (size_t i = 0; i < 4; i++) {
		n[i] = catalog_reader_build_first_text(catalog_value_get(map, sides[i]), rooms[i]);
		if (n[i] == NULL)
			return NULL;
	}
	(void)snprintf(text, sizeof text, "%.30s,%.30s,%.30s,%.30s", n[0], n[1], n[2], n[3]);
	return catalog_map_check(&build->error, catalog_value_new_string(text));
}

bool catalog_reader_tree_has(const struct catalog_value *map, const char *key, const char *text)
{
	const struct catalog_value *all = catalog_value_get(map, key);

	for (size_t i = 0; i < catalog_reader_build_count(all); i++) {
		const char *one = catalog_value_text(catalog_reader_build_at(all, i));

		if (one != NULL && strcmp(one, text) == 0)
			return true;
	}
	return false;
}
