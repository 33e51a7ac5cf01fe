#include "catalog/format/build/build.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/format/build/rights.h"
#include "catalog/format/build/types.h"

/* Under which keys a node says in words what it is, the best first. */
static const char *const labels[] = {
	"@value",    "rdfs:label", "skos:prefLabel", "foaf:name", "vcard:fn", "schema:name",
	"dct:title", "rdf:value",  "schema:value", "display_name",   "title",     "name",     "label",      "prefLabel", "notation",
	"@id",
};

static void check(struct catalog_reader_build *build, int r)
{
	assert(r == 0 || r == -ENOMEM);
	if (r < 0)
		build->error = r;
}

void catalog_reader_build_init(struct catalog_reader_build *build, const char *language)
{
	*build = (struct catalog_reader_build){0};
	build->listing = catalog_value_new_map();
	build->original = catalog_value_new_map();
	if (build->listing == NULL || build->original == NULL)
		build->error = -ENOMEM;
	memcpy(build->language, language, strnlen(language, sizeof build->language - 1));
}

void catalog_reader_build_close(struct catalog_reader_build *build)
{
	catalog_value_free(build->listing);
	catalog_value_free(build->original);
	catalog_buffer_close(&build->room);
	catalog_buffer_close(&build->line);
	*build = (struct catalog_reader_build){0};
}

static void set(struct catalog_reader_build *build, struct catalog_value *map, const char *key,
		struct catalog_value *child)
{
	check(build, key == build->row_key ? catalog_value_set_lasting(map, key, child)
					   : catalog_value_set(map, key, child));
}

void catalog_reader_build_set(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      struct catalog_value *child)
{
	if (build->error < 0) {
		catalog_value_free(child);
		return;
	}
	set(build, target->into, target->key, child);
}

/* The container under key of map, made if there is none.  The value is ours, so that taking away
 * const from what catalog_value_get() lends is safe. */
static struct catalog_value *container(struct catalog_reader_build *build,
				       struct catalog_value *map, const char *key, bool is_map)
{
	struct catalog_value *found =
		(struct catalog_value *)(uintptr_t)catalog_value_get(map, key);

	if (build->error == 0 && found == NULL) {
		found = is_map ? catalog_value_new_map() : catalog_value_new_list();
		set(build, map, key, found);
	}
	return build->error < 0 ? NULL : found;
}

void catalog_reader_build_append(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 struct catalog_value *child)
{
	struct catalog_value *list = container(build, target->into, target->key, false);

	if (list == NULL) {
		catalog_value_free(child);
		return;
	}
	check(build, catalog_value_append(list, child));
}

void catalog_reader_build_append_text(struct catalog_reader_build *build,
				      const struct catalog_reader_build_target *target,
				      const char *text)
{
	const struct catalog_value *list = catalog_value_get(target->into, target->key);

	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (strcmp(catalog_value_text(catalog_value_at(list, i, NULL)), text) == 0)
			return;
	catalog_reader_build_append(build, target, catalog_value_new_string(text));
}

void catalog_reader_build_repaired(struct catalog_reader_build *build,
				   const struct catalog_reader_build_target *target,
				   const struct catalog_value *was)
{
	char path[CATALOG_READER_BUILD_PATH_BYTES];

	if (build->error < 0)
		return;
	snprintf(path, sizeof path, "%s/%s", target->path, target->key);
	if (build->was_cut && build->cut[0] == '\0')
		memcpy(build->cut, path, sizeof path);
	build->was_cut = false;
	if (catalog_value_get(build->original, path) != NULL)
		return;
	build->repairs++;
	check(build, catalog_value_set(build->original, path, catalog_value_clone(was)));
}

void catalog_reader_build_keep(struct catalog_reader_build *build,
			       const struct catalog_reader_build_target *target,
			       const struct catalog_value *value)
{
	struct catalog_value *extra = container(build, target->into, "extra", true);

	if (extra != NULL)
		check(build, catalog_value_set(extra, target->from, catalog_value_clone(value)));
}

static bool is_among(const struct catalog_value *value, const struct catalog_value *const *values,
		     size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (values[i] == value)
			return true;
	return false;
}

/* A map from the source, and the members that have been read. */
struct object {
	const struct catalog_value *source;
	struct catalog_value *into;
	const char *path;
	size_t all, used;
	const struct catalog_value **named; /* CATALOG_READER_BUILD_ROWS_MAX */
};

static void read_member(struct catalog_reader_build *build, struct object *object,
			const struct catalog_reader_build_row *row,
			const struct catalog_value *value)
{
	const struct catalog_reader_build_target target = {object->into, object->path, row->to,
							   row->from};
	const char *outer_key = build->row_key;

	if (is_among(value, object->named, object->used))
		return;
	assert(object->used < CATALOG_READER_BUILD_ROWS_MAX);
	object->named[object->used++] = value;
	build->row_key = row->to;
	if (row->field != NULL)
		row->field(build, &target, value);
	build->row_key = outer_key;
}

/* Read the members that rows name, and keep the remaining ones in "extra". */
static void read_rest(struct catalog_reader_build *build, struct object *object,
		      const struct catalog_reader_build_row *rows, size_t count)
{
	for (size_t i = 0; i < count && object->used < object->all && build->error == 0; i++) {
		const struct catalog_value *value = catalog_value_get(object->source, rows[i].from);

		if (value != NULL)
			read_member(build, object, &rows[i], value);
	}
	for (size_t i = 0; i < object->all && object->used < object->all && build->error == 0;
	     i++) {
		struct catalog_reader_build_target target = {.into = object->into,
							     .path = object->path};
		const struct catalog_value *value =
			catalog_value_at(object->source, i, &target.from);

		/* Null says nothing, so nothing is lost with it. */
		if (catalog_value_type(value) != CATALOG_VALUE_NULL &&
		    !is_among(value, object->named, object->used))
			catalog_reader_build_keep(build, &target, value);
	}
}

void catalog_reader_build_object(struct catalog_reader_build *build,
				 const struct catalog_reader_build_row *rows, size_t count,
				 const struct catalog_value *source, struct catalog_value *into,
				 const char *path)
{
	const struct catalog_value *named[CATALOG_READER_BUILD_ROWS_MAX];
	struct object object = {source, into, path, catalog_value_count(source), 0, named};

	assert(count <= CATALOG_READER_BUILD_ROWS_MAX);
	read_rest(build, &object, rows, count);
}

void catalog_reader_build_class(struct catalog_reader_build *build,
				const struct catalog_reader_build_schema *schema,
				const struct catalog_value *source, struct catalog_value *into,
				const char *path)
{
	const struct catalog_value *named[CATALOG_READER_BUILD_ROWS_MAX];
	struct object object = {source, into, path, catalog_value_count(source), 0, named};
	const struct catalog_property_mapping *mapping =
		catalog_property_table[schema->class].imports[schema->format];
	const struct catalog_reader_build_target rights = {into, path, "rights", "rights"};

	if (catalog_reader_rights_flags(build, schema, source, NULL)) {
		build->hidden_files++;
		return;
	}
	for (; mapping->name != NULL && object.used < object.all && build->error == 0; mapping++) {
		const struct catalog_value *value = catalog_value_get(source, mapping->name);
		struct catalog_reader_build_row row;

		if (value == NULL)
			continue;
		row = (struct catalog_reader_build_row){mapping->name, mapping->property->name,
							schema->fields[mapping->property->type]};
		if (row.field == NULL)
			row.field = catalog_reader_types_field(schema->class, mapping->property);
		read_member(build, &object, &row, value);
	}
	read_rest(build, &object, schema->rows, schema->count);
	(void)catalog_reader_rights_flags(build, schema, source, &rights); /* it hides nothing */
}

size_t catalog_reader_build_count(const struct catalog_value *value)
{
	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return 0;
	case CATALOG_VALUE_LIST: return catalog_value_count(value);
	case CATALOG_VALUE_BOOL:
	case CATALOG_VALUE_INT:
	case CATALOG_VALUE_DOUBLE:
	case CATALOG_VALUE_STRING:
	case CATALOG_VALUE_MAP: break;
	}
	return 1;
}

const struct catalog_value *catalog_reader_build_at(const struct catalog_value *value, size_t i)
{
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return value;
	return catalog_value_at(value, i, NULL);
}

const struct catalog_value *catalog_reader_build_first(const struct catalog_value *value)
{
	return catalog_reader_build_count(value) > 0 ? catalog_reader_build_at(value, 0) : NULL;
}

const char *catalog_reader_build_first_text(const struct catalog_value *value, char room[32])
{
	return catalog_reader_build_text(catalog_reader_build_first(value), room);
}

int catalog_reader_build_gather(struct catalog_value *list, const struct catalog_value *value)
{
	int r = 0;

	for (size_t i = 0; i < catalog_reader_build_count(value) && r == 0; i++)
		r = catalog_value_append(list,
					 catalog_value_clone(catalog_reader_build_at(value, i)));
	return r;
}

int catalog_reader_build_add(struct catalog_value *map, const char *key,
			     struct catalog_value *value)
{
	struct catalog_value *old = catalog_value_take(map, key), *list = old;
	int r = 0;

	if (old == NULL)
		return catalog_value_set(map, key, value);
	if (catalog_value_type(old) != CATALOG_VALUE_LIST) {
		list = catalog_value_new_list();
		if (list == NULL) {
			catalog_value_free(old);
			catalog_value_free(value);
			return -ENOMEM;
		}
		r = catalog_value_append(list, old);
	}
	if (r == 0)
		r = catalog_value_append(list, value);
	else
		catalog_value_free(value);
	if (r == 0)
		return catalog_value_set(map, key, list);
	catalog_value_free(list);
	return r;
}

struct catalog_value *catalog_reader_build_without_nothing(const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);
	struct catalog_value *copy, *child_copy;

	if (type != CATALOG_VALUE_MAP && type != CATALOG_VALUE_LIST)
		return catalog_value_clone(value);
	copy = type == CATALOG_VALUE_MAP ? catalog_value_new_map() : catalog_value_new_list();
	for (size_t i = 0; copy != NULL && i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);
		bool is_nothing = catalog_value_type(child) == CATALOG_VALUE_NULL ||
				  (catalog_value_type(child) == CATALOG_VALUE_STRING &&
				   catalog_value_text_len(child) == 0);

		if (is_nothing && type == CATALOG_VALUE_MAP)
			continue;
		child_copy = catalog_reader_build_without_nothing(child);
		if ((type == CATALOG_VALUE_MAP ? catalog_value_set(copy, key, child_copy)
					       : catalog_value_append(copy, child_copy)) != 0) {
			catalog_value_free(copy);
			return NULL;
		}
	}
	return copy;
}

const char *catalog_reader_build_text(const struct catalog_value *value, char room[32])
{
	const char *text;

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_STRING: return catalog_value_text(value);
	case CATALOG_VALUE_BOOL: return catalog_value_bool(value) ? "true" : "false";
	case CATALOG_VALUE_INT:
		snprintf(room, 32, "%" PRId64, catalog_value_int(value));
		return room;
	case CATALOG_VALUE_DOUBLE:
		snprintf(room, 32, "%.15g", catalog_value_double(value));
		return room;
	case CATALOG_VALUE_MAP:
		for (size_t i = 0; i < sizeof labels / sizeof *labels; i++) {
			const struct catalog_value *label = catalog_value_get(value, labels[i]);

			if (catalog_value_type(label) == CATALOG_VALUE_LIST)
				label = catalog_value_first(label);
			if (catalog_value_type(label) == CATALOG_VALUE_MAP &&
			    catalog_value_get(label, "@value") == NULL)
				continue; /* the label of a label is none */
			text = catalog_reader_build_text(label, room);
			if (text != NULL && text[0] != '\0' && strncmp(text, "_:", 2) != 0)
				return text;
		}
		return NULL;
	case CATALOG_VALUE_NULL:
	case CATALOG_VALUE_LIST: break;
	}
	return NULL;
}

const char *catalog_reader_build_iri(const struct catalog_value *value, char room[32])
{
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	return iri != NULL && iri[0] != '\0' && strncmp(iri, "_:", 2) != 0
		       ? iri
		       : catalog_reader_build_text(value, room);
}

int catalog_reader_build_language(const struct catalog_value *value,
				  char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	const char *text;
	char room[32];

	if (catalog_reader_build_count(value) != 1)
		return -ENOENT;
	text = catalog_reader_build_iri(catalog_reader_build_at(value, 0), room);
	return text == NULL ? -ENOENT : catalog_reader_language_find(text, ret_tag);
}
