/* Finds the edits of a listing by comparing it with its base, and resets or reopens them. */
#include "node/source/merge.h"

#include <errno.h>

#include "node/source/merge_shown.h"
#include "node/source/merge_state.h"

#define REPLACED NODE_FIELDS_RECORD /* the side of the version that an Undo replaces */

/* Turns the source's hash into a base that matches neither side, which is a conflict (merge.c).
 * Restoring the old base instead would let the next harvest reverse the Undo. */
#define UNDONE_MASK UINT32_C(0x77777777)

/* Add the paths of the edited fields of one property or file to the keys of a map. */
static int add_edited(struct node_fields *fields, size_t first, struct catalog_value *paths)
{
	const struct node_field *whole = &fields->items[first];
	size_t end = node_fields_end(fields, first);
	int r = 0;

	if (is_in_file(whole)) {
		if (whole->hash[LISTING] != 0 && whole->hash[BASE] != 0)
			first++;
		else
			end = first + 1;
	}
	for (size_t i = first; r == 0 && i < end; i++) {
		const char *path;

		if (fields->items[i].hash[LISTING] == fields->items[i].hash[BASE] ||
		    node_merge_shown_is(&fields->items[i]))
			continue;
		/* Old bases lack the descriptions of tables.  A real addition also changes the
		 * field of all tables. */
		if (fields->items[i].hash[BASE] == 0 &&
		    node_fields_is_column(fields, &fields->items[i]))
			continue;
		path = node_fields_path(fields, &fields->items[i]);
		if (path == NULL)
			return -ENOMEM;
		if (strcmp(path, "/original") != 0)
			catalog_map_put(&r, paths, path, catalog_value_new_null());
	}
	return r;
}

int node_merge_edits_find(const struct node_base_source *source, struct catalog_span base,
			  const struct catalog_value *listing, struct catalog_value **ret_paths)
{
	struct catalog_value *copy = NULL, *set = catalog_value_new_map(),
			     *paths = catalog_value_new_list();
	struct node_fields fields = {.source = source};
	struct node_base decoded;
	int r = paths == NULL ? -ENOMEM : node_merge_defaults_prepare(&listing, NULL, &copy);

	if (r == 0 && node_base_decode(base, &decoded) == 0 && decoded.count > 0)
		r = node_fields_align(&fields, NULL, listing, &decoded);
	for (size_t i = 0; r == 0 && i < fields.count; i = node_fields_end(&fields, i))
		r = add_edited(&fields, i, set);
	for (size_t i = 0; r == 0 && i < catalog_value_count(set); i++) {
		const char *path;

		(void)catalog_value_at(set, i, &path);
		catalog_map_push(&r, paths, catalog_value_new_string(path));
	}
	if (r == 0)
		*ret_paths = paths;
	else
		catalog_value_free(paths);
	node_fields_close(&fields);
	catalog_value_free(set);
	catalog_value_free(copy);
	return r;
}

int node_merge_edits_reset(const struct node_base_source *source, struct catalog_span base,
			   const struct catalog_value *listing, const struct catalog_value *paths,
			   struct catalog_buffer *out)
{
	struct node_fields fields = {.source = source};
	struct catalog_value *copy = NULL;
	struct node_base decoded;
	int r = node_base_decode(base, &decoded);

	if (r == 0)
		r = node_merge_defaults_prepare(&listing, NULL, &copy);
	if (r == 0 && decoded.count > 0)
		r = node_fields_align(&fields, NULL, listing, &decoded);
	for (size_t i = 0; r == 0 && i < fields.count; i++) {
		const char *path = node_fields_path(&fields, &fields.items[i]);

		if (path == NULL)
			r = -ENOMEM;
		else
			fields.items[i].next =
				fields.items[i]
					.hash[node_fields_selects(paths, path) ? LISTING : BASE];
	}
	if (r == 0)
		r = node_fields_write_base(&fields, 0, &decoded.keys, out);
	node_fields_close(&fields);
	catalog_value_free(copy);
	return r;
}

/* The hash that a field has in the base after its listing has been restored. */
static uint32_t reopen_field(const struct node_fields *fields, const struct node_field *field)
{
	const uint32_t base = field->hash[BASE], opposite = base ^ UNDONE_MASK;

	if (field->hash[LISTING] == opposite) /* an Undo is undone */
		return opposite;
	if (field->hash[REPLACED] != base || field->hash[LISTING] == base ||
	    node_fields_is_column(fields, field))
		return base;
	return node_fields_is_tables(field) ? NODE_MERGE_TABLES_DOUBTED_UNEDITED : opposite;
}

int node_merge_edits_reopen(const struct node_base_source *source, struct catalog_span base,
			    const struct catalog_value *replaced,
			    const struct catalog_value *restored, struct catalog_buffer *out)
{
	struct node_fields fields = {.source = source};
	struct catalog_value *copies[2] = {NULL, NULL};
	struct node_base decoded;
	int r = node_base_decode(base, &decoded);

	if (r == 0)
		r = node_merge_defaults_prepare(&replaced, NULL, &copies[0]);
	if (r == 0)
		r = node_merge_defaults_prepare(&restored, NULL, &copies[1]);
	if (r == 0 && decoded.count > 0)
		r = node_fields_align(&fields, replaced, restored, &decoded);
	for (size_t i = 0; r == 0 && i < fields.count; i++)
		fields.items[i].next = reopen_field(&fields, &fields.items[i]);
	if (r == 0) {
		fields.rules = decoded.rules;
		r = node_fields_write_base(&fields, 0, &decoded.keys, out);
	}
	node_fields_close(&fields);
	catalog_value_free(copies[0]);
	catalog_value_free(copies[1]);
	return r;
}
