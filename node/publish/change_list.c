#include "node/publish/change_list.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "node/source/layout/asks.h"
#include "node/source/question.h"

#define DETAIL_BYTES_MAX ((size_t)1024 * 1024) /* of all titles and values */
#define PROPERTIES_MAX   50                    /* of one listing */
#define PATH_BYTES       200

struct difference {
	struct node_change_list *list;
	struct catalog_value *properties;
	bool is_abridged;
	int error;
};

int node_change_list_init(struct node_change_list *list, bool has_details)
{
	*list = (struct node_change_list){.items = catalog_value_new_list(),
					  .has_details = has_details};
	return list->items != NULL ? 0 : -ENOMEM;
}

void node_change_list_close(struct node_change_list *list)
{
	catalog_value_free(list->items);
}

/* Copy a value into a map.  Returns false if the limit leaves no room for it. */
static bool add_detail(struct node_change_list *list, struct catalog_value **map, const char *key,
		       const struct catalog_value *value)
{
	size_t len = 0;

	if (value == NULL)
		return true;
	if (catalog_value_measure(value, CATALOG_LISTING_DEPTH_MAX, &len) != 0 ||
	    len > DETAIL_BYTES_MAX - list->detail_bytes)
		return false;
	list->detail_bytes += len;
	catalog_map_value(map, key, catalog_value_clone(value));
	return true;
}

static void add_property(struct difference *difference, const char *path,
			 const struct catalog_value *was, const struct catalog_value *now)
{
	struct node_change_list *list = difference->list;
	struct catalog_value *property;

	/* Past the limit, each listing still names one property. */
	if (catalog_value_count(difference->properties) >=
	    (list->detail_bytes + strlen(path) < DETAIL_BYTES_MAX ? PROPERTIES_MAX : 1)) {
		difference->is_abridged = true;
		return;
	}
	if (list->detail_bytes + strlen(path) < DETAIL_BYTES_MAX)
		list->detail_bytes += strlen(path);
	property = catalog_map_of("path", catalog_value_new_string(path));
	if (!add_detail(list, &property, "was", was) || !add_detail(list, &property, "now", now)) {
		catalog_value_free(property);
		property = catalog_map_of("path", catalog_value_new_string(path));
		difference->is_abridged = true;
	}
	catalog_map_push(&difference->error, difference->properties, property);
}

static void compare(struct difference *difference, const char *path,
		    const struct catalog_value *was, const struct catalog_value *now);

/* Compare a member of two maps.  A path that would be too long ends at its parent. */
static void compare_member(struct difference *difference, const char *path, const char *key,
			   const struct catalog_value *was, const struct catalog_value *now)
{
	char inner[PATH_BYTES];

	if ((size_t)snprintf(inner, sizeof inner, "%s/%s", path, key) < sizeof inner)
		compare(difference, inner, was, now);
	else if (was == NULL || now == NULL || !catalog_value_equal(was, now))
		add_property(difference, path, was, now);
}

static bool is_map(const struct catalog_value *value)
{
	return value != NULL && catalog_value_type(value) == CATALOG_VALUE_MAP;
}

static void compare(struct difference *difference, const char *path,
		    const struct catalog_value *was, const struct catalog_value *now)
{
	bool is_extra = strcmp(path, "/extra") == 0;
	const char *key;

	if (was != NULL && now != NULL && catalog_value_equal(was, now))
		return;
	if (is_extra || (is_map(was) && is_map(now))) {
		for (size_t i = 0; i < catalog_value_count(was); i++) {
			const struct catalog_value *member = catalog_value_at(was, i, &key);

			compare_member(difference, path, key, member, catalog_value_get(now, key));
		}
		for (size_t i = 0; i < catalog_value_count(now); i++) {
			const struct catalog_value *member = catalog_value_at(now, i, &key);

			if (catalog_value_get(was, key) == NULL)
				compare_member(difference, path, key, NULL, member);
		}
	} else if (strcmp(path, "/distribution") == 0 &&
		   catalog_value_count(was) == catalog_value_count(now)) {
		for (size_t i = 0; i < catalog_value_count(now); i++) {
			char number[24];

			(void)snprintf(number, sizeof number, "%zu", i);
			compare_member(difference, path, number, catalog_value_at(was, i, NULL),
				       catalog_value_at(now, i, NULL));
		}
	} else {
		add_property(difference, path, was, now);
	}
}

/* record supplies the title.  It may be NULL. */
static struct catalog_value *new_item(struct node_change_list *list, const char *id,
				      const char *outcome, const struct catalog_value *record)
{
	const struct catalog_value *titles = catalog_value_get(record, "title");
	const char *text = is_map(titles) ? catalog_listing_text(titles, NULL, NULL) : NULL;
	struct catalog_value *item = catalog_map_of("id", catalog_value_new_string(id));
	struct catalog_value *title = text != NULL ? catalog_value_new_string(text) : NULL;

	catalog_map_text(&item, "outcome", outcome);
	(void)add_detail(list, &item, "title", title); /* the id is enough */
	catalog_value_free(title);
	return item;
}

int node_change_list_add_put(struct node_change_list *list, const char *id, struct catalog_span old,
			     const struct catalog_value *listing, bool is_new)
{
	struct difference difference = {.list = list};
	struct catalog_value *item, *was = NULL;
	bool needs_title = list->has_details || catalog_value_get(listing, "identifier") == NULL;

	if ((is_new ? list->created++ : list->changed++) >= NODE_CHANGE_LIST_NAMED_MAX)
		return 0;
	item = new_item(list, id, is_new ? "new" : "changed", needs_title ? listing : NULL);
	/* An invalid version has no properties to compare. */
	if (list->has_details && !is_new &&
	    catalog_stored_decode(old, CATALOG_LISTING_ANY_KEYS, &was) == 0) {
		difference.properties = catalog_value_new_list();
		compare(&difference, "", was, listing);
		catalog_map_value(&item, "properties", difference.properties);
	}
	if (difference.is_abridged)
		catalog_map_bool(&item, "abridged", true);
	catalog_value_free(was);
	catalog_map_push(&difference.error, list->items, item);
	return difference.error;
}

int node_change_list_add_waiting(struct node_change_list *list, const char *id,
				 const struct node_item *item, const struct catalog_value *question,
				 const struct catalog_value *layout)
{
	const char *column = item->hold.column, *cell = item->hold.value;
	char name[NODE_QUESTION_SUBJECT_MAX];
	struct catalog_value *entry;

	if (list->waiting++ >= NODE_CHANGE_LIST_NAMED_MAX)
		return 0;
	entry = new_item(list, id, "waiting", list->has_details ? item->listing : NULL);
	if (question != NULL)
		catalog_map_text(&entry, "question", catalog_value_get_text(question, "name"));
	else if (column[0] != '\0' &&
		 (size_t)(node_layout_asks_is_open(layout, column, cell)
				  ? snprintf(name, sizeof name, "column:%s", column)
				  : snprintf(name, sizeof name, "value:%s=%s", column, cell)) <
			 sizeof name)
		catalog_map_text(&entry, "question", name);
	return catalog_map_append(&entry, list->items);
}
