#include "tools/command/search/feed_document.h"

#include <errno.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "tools/command/search/changes.h"

#define DATE_LINE 180.0

struct box {
	double west, south, east, north;
};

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

/* The box of a listing's first place.  Returns whether there is one. */
static bool find_box(const struct catalog_value *listing, struct box *ret_box)
{
	const struct catalog_value *bbox = catalog_value_get(
		catalog_value_first(catalog_value_get(listing, "spatial")), "bbox");
	double edges[4];

	if (catalog_value_count(bbox) != 4)
		return false;
	for (size_t i = 0; i < 4; i++) {
		const struct catalog_value *edge = catalog_value_at(bbox, i, NULL);

		if (catalog_value_type(edge) != CATALOG_VALUE_INT &&
		    catalog_value_type(edge) != CATALOG_VALUE_DOUBLE)
			return false;
		edges[i] = catalog_value_double(edge);
	}
	*ret_box = (struct box){edges[0], edges[1], edges[2], edges[3]};
	return true;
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

/* The part of a box between two longitudes, as its upper left and lower right corners. */
static struct catalog_value *envelope_of(const struct box *box, double west, double east)
{
	return shape_of("envelope", "coordinates",
			pair_of(pair_of(catalog_value_new_double(west),
					catalog_value_new_double(box->north)),
				pair_of(catalog_value_new_double(east),
					catalog_value_new_double(box->south))));
}

/* A box that crosses the date line is split there, because older releases of Elasticsearch index
 * such an envelope as the rest of the world.  A half without width is omitted. */
static struct catalog_value *area_of(const struct box *box)
{
	if (box->west <= box->east)
		return envelope_of(box, box->west, box->east);
	if (box->west >= DATE_LINE)
		return envelope_of(box, -DATE_LINE, box->east);
	if (box->east <= -DATE_LINE)
		return envelope_of(box, box->west, DATE_LINE);
	return shape_of("geometrycollection", "geometries",
			pair_of(envelope_of(box, box->west, DATE_LINE),
				envelope_of(box, -DATE_LINE, box->east)));
}

/* The change with its searchable fields.  NULL when out of memory. */
static struct catalog_value *document_of(const struct catalog_value *change)
{
	const struct catalog_value *listing = catalog_value_get(change, "listing");
	struct catalog_value *fields = catalog_value_clone(change);
	struct catalog_value *document = NULL;
	struct box box;

	/* A strict mapping would reject these fields, and the hidden text would stay. */
	if (catalog_value_get(fields, "hidden") != NULL) {
		catalog_value_free(catalog_value_take(fields, "hidden"));
		catalog_value_free(catalog_value_take(fields, "hidden_reason"));
	}
	if (listing != NULL) {
		catalog_map_bool(&fields, "withdrawn", false);
		catalog_map_value(&fields, "title", texts_of(catalog_value_get(listing, "title")));
		catalog_map_value(&fields, "words", texts_of(listing));
		if (find_box(listing, &box))
			catalog_map_value(&fields, "area", area_of(&box));
	}
	(void)catalog_map_close(&fields, &document); /* NULL reports the failure */
	return document;
}

/* A document always replaces one of the same version: the listing may have been hidden or unhidden
 * in a store that the node no longer has, and earlier releases did not split boxes.  NULL when out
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
