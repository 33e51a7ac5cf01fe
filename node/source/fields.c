#include "node/source/fields.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/format/written.h"
#include "catalog/ledger/publish/equivalent.h"
#include "catalog/model/columns.h"
#include "catalog/model/property.h"

#define COLUMNS "/columns" /* no property has this name */

struct file {
	uint32_t key;
	size_t position;
};

static uint32_t hash_text(const struct node_fields *fields, const char *text)
{
	return (uint32_t)node_base_hash(fields->source, text, strlen(text));
}

static uint64_t property_path(const struct node_fields *fields, const char *key)
{
	return (uint64_t)hash_text(fields, key) << 32 & ~NODE_FIELDS_IN_FILE;
}

static int push(struct node_fields *fields, const struct node_field *field)
{
	if (CATALOG_ARRAY_RESERVE(&fields->items, &fields->room, fields->count + 1) != 0)
		return -ENOMEM;
	fields->items[fields->count++] = *field;
	return 0;
}

/* Mix the hash of a member into *hash, unless it is absent or insignificant. */
static int mix_member(struct node_fields *fields, const char *parent, const char *key,
		      const struct catalog_value *value, uint32_t *hash)
{
	struct catalog_buffer *scratch = &fields->scratch;
	int r;

	scratch->len = 0;
	r = value == NULL ? 0 : catalog_equivalent_member(parent, key, value, scratch);
	if (scratch->len > 0)
		*hash += (uint32_t)node_base_hash(fields->source, scratch->bytes, scratch->len);
	return r;
}

/* Add a property of the dataset, or of the file with this path. */
static int add_property(struct node_fields *fields, enum node_fields_side side, uint64_t file,
			const char *key, const struct catalog_value *value)
{
	static const char *const split[] = {"title",  "description", "keyword",     "extra",
					    "rights", "provenance",  "versionNotes"};
	bool is_split = catalog_value_type(value) == CATALOG_VALUE_MAP &&
			catalog_one_of_texts(key, split, COUNT(split));
	uint64_t path = file != 0 ? file | hash_text(fields, key) : property_path(fields, key);
	int r = 0;

	for (size_t i = 0; r == 0 && i < (is_split ? catalog_value_count(value) : 1); i++) {
		struct node_field field = {.path = path, .key = key};

		field.value[side] = is_split ? catalog_value_at(value, i, &field.subkey) : value;
		if (is_split) /* the factor keeps a subkey from cancelling an equal key */
			field.path ^= (uint32_t)(3 * hash_text(fields, field.subkey));
		r = mix_member(fields, strcmp(key, "extra") == 0 ? "/extra" : "",
			       is_split ? field.subkey : key, field.value[side], &field.hash[side]);
		if (r == 0 && field.hash[side] != 0)
			r = push(fields, &field);
	}
	return r;
}

static int add_file(struct node_fields *fields, enum node_fields_side side,
		    const struct catalog_value *value, struct file file)
{
	struct node_field whole = {.path = (uint64_t)file.key << 32 | NODE_FIELDS_IN_FILE,
				   .position = side == NODE_FIELDS_RECORD ? file.position : 0};
	size_t first = fields->count;
	int r = 0;

	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		r = add_property(fields, side, whole.path, key, child);
	}
	for (size_t i = first; i < fields->count; i++)
		whole.hash[side] += fields->items[i].hash[side] ^ (uint32_t)fields->items[i].path;
	whole.hash[side] += whole.hash[side] == 0;
	whole.value[side] = value;
	return r != 0 ? r : push(fields, &whole);
}

static int compare_files(const void *a, const void *b)
{
	const struct file *x = a, *y = b;

	if (x->key != y->key)
		return x->key < y->key ? -1 : 1;
	return (x->position > y->position) - (x->position < y->position);
}

/* Refine the keys that are missing or shared with a property, or with the whole file if name is "".
 */
static int refine(struct node_fields *fields, const struct catalog_value *list, struct file *files,
		  const char *name)
{
	size_t count = catalog_value_count(list);
	uint32_t previous = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		const struct catalog_value *file = catalog_value_at(list, files[i].position, NULL);
		uint32_t key = files[i].key;

		if (key == previous || (i + 1 < count && key == files[i + 1].key))
			r = mix_member(fields, "", "",
				       *name != '\0' ? catalog_value_get(file, name) : file,
				       &files[i].key);
		files[i].key &= INT32_MAX;
		previous = key;
	}
	qsort(files, count, sizeof *files, compare_files);
	return r;
}

/* Sort the files of a list by their keys.  The caller frees *ret_files in any case. */
static int sort_files(struct node_fields *fields, const struct catalog_value *list,
		      struct file **ret_files)
{
	static const char *const names[] = {"id",     "downloadURL", "accessURL",
					    "format", "title",       ""};
	size_t count = catalog_value_count(list);
	struct file *files = calloc(count + 1, sizeof *files);
	int r = files == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		files[i].position = i;
	for (size_t i = 0; r == 0 && i < COUNT(names); i++)
		r = refine(fields, list, files, names[i]);
	*ret_files = files;
	return r;
}

int node_fields_first_file(const struct node_base_source *source,
			   const struct catalog_value *listing, uint32_t *ret_key)
{
	const struct catalog_value *list = catalog_value_get(listing, "distribution");
	struct node_fields fields = {.source = source};
	struct file *files;
	int r = sort_files(&fields, list, &files);

	*ret_key = r == 0 && catalog_value_count(list) > 0 ? files[0].key : 0;
	free(files);
	node_fields_close(&fields);
	return r;
}

uint32_t node_fields_first_file_of_base(const struct node_base *base)
{
	for (size_t i = 0; i < base->count; i++)
		if ((node_base_at(base, i).path & NODE_FIELDS_IN_FILE) != 0)
			return (uint32_t)(node_base_at(base, i).path >> 32) & INT32_MAX;
	return 0;
}

static int add_files(struct node_fields *fields, enum node_fields_side side,
		     const struct catalog_value *list)
{
	struct file *files;
	int r = sort_files(fields, list, &files);

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		if (i > 0 && files[i].key <= files[i - 1].key) /* identical files */
			files[i].key = files[i - 1].key + 1;
		r = add_file(fields, side, catalog_value_at(list, files[i].position, NULL),
			     files[i]);
	}
	free(files);
	return r;
}

static uint64_t column_path(const struct node_fields *fields, const struct catalog_value *table,
			    const struct catalog_value *column)
{
	return property_path(fields, COLUMNS) |
	       (uint32_t)(3 * hash_text(fields, catalog_value_get_text(table, "name")) +
			  hash_text(fields, catalog_value_get_text(column, "name")));
}

int node_fields_column_hash(struct node_fields *fields, const struct catalog_value *column,
			    uint32_t *ret_hash)
{
	uint32_t hash = 0;
	int r = mix_member(fields, "/extra", CATALOG_COLUMNS_KEY, column, &hash);

	*ret_hash = hash + (hash == 0);
	return r;
}

static int add_column(struct node_fields *fields, enum node_fields_side side, uint64_t path,
		      const struct catalog_value *value)
{
	struct node_field field = {.path = path};
	int r = node_fields_column_hash(fields, value, &field.hash[side]);

	field.value[side] = value;
	return r != 0 ? r : push(fields, &field);
}

static int add_columns(struct node_fields *fields, enum node_fields_side side,
		       const struct catalog_value *table)
{
	const struct catalog_value *columns = catalog_value_get(table, "columns");
	const struct catalog_value *text = catalog_value_get(table, "description");
	int r = text != NULL ? add_column(fields, side, column_path(fields, table, NULL), text) : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		r = add_column(fields, side, column_path(fields, table, column), column);
	}
	return r;
}

/* The field of a text does not depend on the position of its file or period. */
static int written_path(struct node_fields *fields, const char *path,
			const struct catalog_value *text, uint64_t *ret_path)
{
	uint32_t hash = hash_text(fields, strrchr(path, '/'));
	int r = mix_member(fields, "/extra", "text", text, &hash);

	*ret_path = property_path(fields, "original") | hash | 1;
	return r;
}

static int add_written(struct node_fields *fields, enum node_fields_side side,
		       const struct catalog_value *listing)
{
	const struct catalog_value *originals = catalog_value_get(listing, "original");
	int r = 0;

	for (size_t i = 0; r == 0 && catalog_value_type(originals) == CATALOG_VALUE_MAP &&
			   i < catalog_value_count(originals);
	     i++) {
		struct node_field field = {.path = 0};
		char room[CATALOG_WRITTEN_BYTES];
		const char *path;
		const struct catalog_value *text = catalog_value_at(originals, i, &path);

		field.hash[side] = 1;
		if (catalog_written_text(listing, path, room)[0] != '\0' &&
		    (r = written_path(fields, path, text, &field.path)) == 0)
			r = push(fields, &field);
	}
	return r;
}

/* The hash ignores the redundant rule of earlier releases. */
static int add_policies(struct node_fields *fields, enum node_fields_side side,
			const struct catalog_value *policies)
{
	struct node_field field = {.path = property_path(fields, "policy"), .key = "policy"};
	int r = 0;
	struct catalog_value *plain = catalog_equivalent_without_guard(&r, policies);

	field.value[side] = policies;
	if (r == 0)
		r = mix_member(fields, "", field.key, plain != NULL ? plain : policies,
			       &field.hash[side]);
	catalog_value_free(plain);
	return r != 0 || field.hash[side] == 0 ? r : push(fields, &field);
}

static int add_listing(struct node_fields *fields, enum node_fields_side side,
		       const struct catalog_value *listing)
{
	const struct catalog_value *tables =
		catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_COLUMNS_KEY);
	int r = 0;

	if (catalog_value_type(listing) != CATALOG_VALUE_MAP)
		return 0;
	r = add_written(fields, side, listing);
	for (size_t i = 0; r == 0 && i < catalog_value_count(tables); i++)
		r = add_columns(fields, side, catalog_value_at(tables, i, NULL));
	for (size_t i = 0; r == 0 && i < catalog_value_count(listing); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(listing, i, &key);

		r = strcmp(key, "distribution") == 0 ? add_files(fields, side, value)
		    : strcmp(key, "policy") == 0     ? add_policies(fields, side, value)
						     : add_property(fields, side, 0, key, value);
	}
	return r;
}

static int compare_fields(const void *a, const void *b)
{
	const struct node_field *x = a, *y = b;

	return (x->path > y->path) - (x->path < y->path);
}

static void combine(struct node_field *field, const struct node_field *other)
{
	for (size_t side = 0; side < COUNT(field->hash); side++)
		field->hash[side] += other->hash[side];
	for (size_t side = 0; side < COUNT(field->value); side++)
		if (other->value[side] != NULL)
			field->value[side] = other->value[side];
	if (other->key != NULL) {
		field->key = other->key;
		field->subkey = other->subkey;
	}
	if (other->value[NODE_FIELDS_RECORD] != NULL)
		field->position = other->position;
}

static const struct node_field *find(const struct node_fields *fields, uint64_t path)
{
	return bsearch(&(struct node_field){.path = path}, fields->items, fields->count,
		       sizeof *fields->items, compare_fields);
}

/* An earlier base has the hash of a policy with its redundant rule, which must not look edited. */
static int follow_earlier_policy(struct node_fields *fields)
{
	const struct node_field *policy = find(fields, property_path(fields, "policy"));
	uint32_t hash = 0;
	int r = policy != NULL ? mix_member(fields, "", "policy",
					    policy->value[NODE_FIELDS_LISTING], &hash)
			       : 0;

	if (hash != 0 && hash == policy->hash[NODE_FIELDS_BASE])
		fields->items[policy - fields->items].hash[NODE_FIELDS_BASE] =
			policy->hash[NODE_FIELDS_LISTING];
	return r;
}

int node_fields_align(struct node_fields *fields, const struct catalog_value *record,
		      const struct catalog_value *listing, const struct node_base *base)
{
	int r = add_listing(fields, NODE_FIELDS_RECORD, record);
	size_t last = 0;

	fields->rules = base->rules;
	if (r == 0)
		r = add_listing(fields, NODE_FIELDS_LISTING, listing);
	for (size_t i = 0; r == 0 && i < base->count; i++) {
		struct node_base_field stored = node_base_at(base, i);

		r = push(fields, &(struct node_field){.path = stored.path,
						      .hash[NODE_FIELDS_BASE] = stored.hash});
	}
	if (r != 0 || fields->count == 0)
		return r;
	qsort(fields->items, fields->count, sizeof *fields->items, compare_fields);
	for (size_t i = 1; i < fields->count; i++)
		if (fields->items[i].path == fields->items[last].path)
			combine(&fields->items[last], &fields->items[i]);
		else
			fields->items[++last] = fields->items[i];
	fields->count = last + 1;
	return base->rules == NODE_BASE_EARLIER_RULES ? follow_earlier_policy(fields) : 0;
}

struct node_field *node_fields_column(struct node_fields *fields, const struct catalog_value *table,
				      const struct catalog_value *column)
{
	struct node_field *found =
		bsearch(&(struct node_field){.path = column_path(fields, table, column)},
			fields->items, fields->count, sizeof *fields->items, compare_fields);

	assert(found != NULL);
	return found;
}

bool node_fields_is_column(const struct node_fields *fields, const struct node_field *field)
{
	return field->key == NULL && field->path >> 32 == property_path(fields, COLUMNS) >> 32;
}

bool node_fields_is_written(const struct node_fields *fields, const struct node_field *field)
{
	return (uint32_t)field->path != 0 &&
	       field->path >> 32 == property_path(fields, "original") >> 32;
}

bool node_fields_is_removed(int *error, struct node_fields *fields, const char *path,
			    const struct catalog_value *text)
{
	const struct node_field *all = find(fields, property_path(fields, "original")), *field;
	struct catalog_value *before;
	uint64_t key = 0;
	uint32_t hash = 0;

	if (*error != 0 || all == NULL || !catalog_written_applies(path) ||
	    (*error = written_path(fields, path, text, &key)) != 0 ||
	    (field = find(fields, key)) == NULL || field->hash[NODE_FIELDS_LISTING] != 0)
		return false;
	if (field->hash[NODE_FIELDS_BASE] != 0)
		return true;
	/* The base of an earlier release has only one hash for all of "original". */
	before = catalog_map_check(error,
				   all->value[NODE_FIELDS_LISTING] != NULL
					   ? catalog_value_clone(all->value[NODE_FIELDS_LISTING])
					   : catalog_value_new_map());
	catalog_map_put(error, before, path, catalog_value_clone(text));
	if (*error == 0)
		*error = mix_member(fields, "", "original", before, &hash);
	catalog_value_free(before);
	return hash != 0 && hash == all->hash[NODE_FIELDS_BASE];
}

/* Whether a value is a list of maps, each of which has such a list under a key, if one is given. */
static bool is_list_of_maps(const struct catalog_value *list, const char *key)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);

		if (catalog_value_type(item) != CATALOG_VALUE_MAP ||
		    (key != NULL && !is_list_of_maps(catalog_value_get(item, key), NULL)))
			return false;
	}
	return catalog_value_type(list) == CATALOG_VALUE_LIST;
}

bool node_fields_is_tables(const struct node_field *field)
{
	if ((field->path & NODE_FIELDS_IN_FILE) != 0 || field->subkey == NULL ||
	    strcmp(field->key, "extra") != 0 || strcmp(field->subkey, CATALOG_COLUMNS_KEY) != 0)
		return false;
	for (size_t side = 0; side < COUNT(field->value); side++)
		if (field->value[side] != NULL && !is_list_of_maps(field->value[side], "columns"))
			return false;
	return true;
}

/* Whether a text that is new in the record is the one that it had in another language. Unless the
 * match must be exact, a text without a language may also have changed. */
static bool is_relabelled(const struct node_field *old, const struct node_field *added,
			  bool is_exact)
{
	if (added->subkey == NULL || added->hash[NODE_FIELDS_BASE] != 0 ||
	    added->hash[NODE_FIELDS_LISTING] != 0 || added->hash[NODE_FIELDS_RECORD] == 0 ||
	    strcmp(added->key, "extra") == 0 ||
	    (old->key != NULL && (old->subkey == NULL || strcmp(old->key, added->key) != 0)))
		return false;
	if (is_exact)
		return added->hash[NODE_FIELDS_RECORD] == old->hash[NODE_FIELDS_BASE];
	if (old->key == NULL) /* the edit removed it; in a file, its property is unknown */
		return (old->path & NODE_FIELDS_IN_FILE) == 0;
	return strcmp(old->subkey, "und") == 0 || strcmp(added->subkey, "und") == 0;
}

static void move_edits(struct node_field *fields, size_t count, bool is_exact)
{
	for (struct node_field *old = fields; old < fields + count; old++) {
		if (old->hash[NODE_FIELDS_RECORD] != 0 || old->hash[NODE_FIELDS_BASE] == 0 ||
		    old->hash[NODE_FIELDS_LISTING] == old->hash[NODE_FIELDS_BASE])
			continue;
		for (struct node_field *added = fields; added < fields + count; added++) {
			if (!is_relabelled(old, added, is_exact))
				continue;
			added->hash[NODE_FIELDS_BASE] = old->hash[NODE_FIELDS_BASE];
			added->hash[NODE_FIELDS_LISTING] = old->hash[NODE_FIELDS_LISTING];
			added->value[NODE_FIELDS_LISTING] = old->value[NODE_FIELDS_LISTING];
			old->hash[NODE_FIELDS_BASE] = old->hash[NODE_FIELDS_LISTING];
			break;
		}
	}
}

void node_fields_follow_languages(struct node_fields *fields)
{
	for (size_t i = 0, end; i < fields->count; i = end) {
		end = node_fields_end(fields, i);
		move_edits(fields->items + i, end - i, true);
		move_edits(fields->items + i, end - i, false);
	}
}

void node_fields_put(int *error, struct catalog_value *part, const struct node_field *field,
		     enum node_fields_side side)
{
	const char *key = field->subkey != NULL ? field->subkey : field->key;
	struct catalog_value *map = part;

	if (*error != 0 || key == NULL)
		return;
	if (field->subkey != NULL) {
		map = catalog_value_take(part, field->key);
		if (catalog_value_type(map) != CATALOG_VALUE_MAP) {
			catalog_value_free(map);
			map = catalog_map_check(error, catalog_value_new_map());
		}
	}
	if (field->value[side] != NULL)
		catalog_map_put(error, map, key, catalog_value_clone(field->value[side]));
	else if (map != NULL)
		catalog_value_free(catalog_value_take(map, key));
	if (map != part && catalog_value_count(map) > 0)
		catalog_map_put(error, part, field->key, map);
	else if (map != part)
		catalog_value_free(map);
}

void node_fields_close(struct node_fields *fields)
{
	free(fields->items);
	catalog_buffer_close(&fields->scratch);
}

size_t node_fields_end(const struct node_fields *fields, size_t first)
{
	size_t end = first + 1;

	while (end < fields->count &&
	       fields->items[end].path >> 32 == fields->items[first].path >> 32)
		end++;
	return end;
}

/* Append a segment of a JSON pointer, unless name is NULL. */
static int write_segment(const char *name, struct catalog_buffer *out)
{
	int r = name == NULL ? 0 : catalog_buffer_append(out, "/", 1);

	for (; r == 0 && name != NULL && *name != '\0'; name++)
		r = *name == '~' || *name == '/'
			    ? catalog_buffer_append(out, *name == '~' ? "~0" : "~1", 2)
			    : catalog_buffer_append(out, name, 1);
	return r;
}

const char *node_fields_path(struct node_fields *fields, const struct node_field *field)
{
	bool in_file = (field->path & NODE_FIELDS_IN_FILE) != 0;
	const struct catalog_property *property =
		catalog_property_table[in_file ? CATALOG_PROPERTY_DISTRIBUTION
					       : CATALOG_PROPERTY_DATASET]
			.properties;
	struct catalog_buffer *out = &fields->scratch;
	const char *key = field->key;

	if (node_fields_is_column(fields, field))
		return "/extra/" CATALOG_COLUMNS_KEY;
	for (; key == NULL && property->name != NULL; property++)
		if (in_file ? hash_text(fields, property->name) == (uint32_t)field->path
			    : property_path(fields, property->name) >> 32 == field->path >> 32)
			key = property->name;
	out->len = 0;
	if ((in_file &&
	     catalog_buffer_print(out, "/distribution/%08" PRIx64, field->path >> 32) != 0) ||
	    write_segment(key, out) != 0 || write_segment(field->subkey, out) != 0 ||
	    catalog_buffer_append(out, "", 1) != 0)
		return NULL;
	return (const char *)out->bytes;
}

bool node_fields_selects(const struct catalog_value *paths, const char *path)
{
	for (size_t i = 0; i < catalog_value_count(paths); i++) {
		const char *prefix = catalog_value_text(catalog_value_at(paths, i, NULL));
		size_t len = prefix != NULL ? strlen(prefix) : 0;

		if (prefix != NULL && strncmp(path, prefix, len) == 0 &&
		    (path[len] == '\0' || path[len] == '/'))
			return true;
	}
	return false;
}

int node_fields_write_base(const struct node_fields *fields, uint64_t stamp,
			   const struct node_base_keys *keys, struct catalog_buffer *out)
{
	int r = node_base_begin(fields->rules, stamp, keys, out);

	for (size_t i = 0; r == 0 && i < fields->count; i++)
		r = node_base_add(
			(struct node_base_field){fields->items[i].path, fields->items[i].next},
			out);
	return r;
}
