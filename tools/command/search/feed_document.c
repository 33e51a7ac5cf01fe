#include "tools/command/search/feed_document.h"

#include <errno.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/export/box.h"
#include "tools/command/search/changes.h"

/* Append all texts that are in a value to a list. */
static int gather_texts(const struct catalog_value *value, struct catalog_value *list)
{
	int r = 0;

	if (catalog_value_type(value) == CATALOG_VALUE_STRING)
		return catalog_value_append(list, catalog_value_clone(value));
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++)
		r = gather_texts(catalog_value_at(value, i, NULL), list);
	return r;
}

/* NULL when out of memory. */
static struct catalog_value *texts_of(const struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_new_list();

	if (list == NULL || gather_texts(value, list) == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* Append child to list, taking both.  NULL if either is, or when out of memory. */
static struct catalog_value *with_item(struct catalog_value *list, struct catalog_value *child)
{
	if (list == NULL)
		catalog_value_free(child);
	else if (catalog_value_append(list, child) == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *pair_of(struct catalog_value *first, struct catalog_value *second)
{
	return with_item(with_item(catalog_value_new_list(), first), second);
}

static struct catalog_value *shape_of(const char *type, const char *key,
				      struct catalog_value *content)
{
	struct catalog_value *shape = catalog_map_new();

	catalog_map_text(&shape, "type", type);
	catalog_map_named(&shape, key, content);
	return shape;
}

static struct catalog_value *point_of(double longitude, double latitude)
{
	return pair_of(catalog_value_new_double(longitude), catalog_value_new_double(latitude));
}

/* OpenSearch discards the whole area if one envelope has no width or height. */
static struct catalog_value *geometry_of(const struct catalog_export_box *box)
{
	bool has_width = box->west < box->east, has_height = box->south < box->north;
	struct catalog_value *corner = point_of(box->west, box->north);

	if (!has_width && !has_height)
		return shape_of("point", "coordinates", corner);
	return shape_of(has_width && has_height ? "envelope" : "linestring", "coordinates",
			pair_of(corner, point_of(box->east, box->south)));
}

/* A box that crosses the date line is split there, because older releases of Elasticsearch index
 * such an envelope as the rest of the world. */
void tools_feed_document_add_area(struct catalog_value **change)
{
	const struct catalog_value *places =
		catalog_value_get(catalog_value_get(*change, "listing"), "spatial");
	struct catalog_value *shapes = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(places); i++) {
		struct catalog_export_box boxes[2];
		size_t count = catalog_export_box_split(
			catalog_value_get(catalog_value_at(places, i, NULL), "bbox"), boxes);

		for (size_t k = 0; k < count; k++)
			shapes = with_item(shapes, geometry_of(&boxes[k]));
	}
	if (shapes == NULL || catalog_value_count(shapes) > 1) {
		catalog_map_value(change, "area",
				  shape_of("geometrycollection", "geometries", shapes));
		return;
	}
	if (catalog_value_count(shapes) == 1)
		catalog_map_value(change, "area", catalog_value_clone(catalog_value_first(shapes)));
	catalog_value_free(shapes);
}

/* The change with its searchable fields.  NULL when out of memory. */
static struct catalog_value *document_of(const struct catalog_value *change)
{
	const struct catalog_value *listing = catalog_value_get(change, "listing");
	struct catalog_value *fields = catalog_value_clone(change);

	/* A strict mapping would reject these fields, and the hidden text would stay. */
	if (catalog_value_get(fields, "hidden") != NULL) {
		catalog_value_free(catalog_value_take(fields, "hidden"));
		catalog_value_free(catalog_value_take(fields, "hidden_reason"));
	}
	if (listing != NULL) {
		catalog_map_bool(&fields, "withdrawn", false);
		catalog_map_value(&fields, "title", texts_of(catalog_value_get(listing, "title")));
		catalog_map_value(&fields, "words", texts_of(listing));
		tools_feed_document_add_area(&fields);
	}
	return fields;
}

/* A document always replaces one of the same version: the listing may have been hidden or unhidden
 * in a store that the node no longer has, and earlier releases wrote other areas.  NULL when out
 * of memory. */
static struct catalog_value *action_of(const struct catalog_value *change)
{
	struct catalog_value *action = tools_command_changes_action(change, NULL), *index;

	if (action == NULL)
		return NULL;
	index = catalog_value_take(action, "index");
	catalog_map_text(&index, "version_type", "external_gte");
	catalog_map_value(&action, "index", index);
	return action;
}

static int add_line(struct catalog_buffer *bulk, struct catalog_value *value)
{
	int r = value == NULL ? -ENOMEM : catalog_json_write(value, CATALOG_JSON_COMPACT, bulk);

	catalog_value_free(value);
	return r == 0 ? catalog_buffer_append(bulk, "\n", 1) : r;
}

int tools_feed_document_append(const struct catalog_value *change, struct catalog_buffer *bulk)
{
	int r = add_line(bulk, action_of(change));

	return r == 0 ? add_line(bulk, document_of(change)) : r;
}

struct catalog_value *tools_feed_document_removal(const struct catalog_value *change)
{
	static const char *const kept[] = {"uri", "member", "id", "version", "signed"};
	struct catalog_value *removal = catalog_map_new();

	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		catalog_map_value(&removal, kept[i],
				  catalog_value_clone(catalog_value_get(change, kept[i])));
	catalog_map_bool(&removal, "withdrawn", true);
	return removal;
}
