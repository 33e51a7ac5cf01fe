#include "tools/editor/form/merge.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/values.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/terms.h"

/* Any of the three may be NULL. */
struct sides {
	const struct catalog_value *base, *ours, *theirs;
};

static int merge(struct sides sides, bool *has_clash, struct catalog_value **ret_value);

static int copy(const struct catalog_value *value, struct catalog_value **ret_value)
{
	*ret_value = value != NULL ? catalog_value_clone(value) : NULL;
	return value != NULL && *ret_value == NULL ? -ENOMEM : 0;
}

/* The name of a clash in a property of three listings. */
static const char *name_clash(struct sides listings, const char *key)
{
	const char *base = editor_form_terms_fee(listings.base),
		   *ours = editor_form_terms_fee(listings.ours),
		   *theirs = editor_form_terms_fee(listings.theirs);
	bool has_three_fees =
		strcmp(base, ours) != 0 && strcmp(base, theirs) != 0 && strcmp(ours, theirs) != 0;

	return has_three_fees && strcmp(key, "extra") == 0 ? "fee" : key;
}

/* clashes, unless NULL, receives the keys with a clash. */
static int merge_maps(struct sides sides, bool *has_clash, struct catalog_value *clashes,
		      struct catalog_value *map)
{
	size_t our_count = catalog_value_count(sides.ours);
	int r = 0;

	for (size_t i = 0; r == 0 && i < our_count + catalog_value_count(sides.theirs); i++) {
		struct catalog_value *value = NULL;
		bool is_clash = false;
		const char *key;

		(void)catalog_value_at(i < our_count ? sides.ours : sides.theirs, /* the key */
				       i < our_count ? i : i - our_count, &key);
		if (i >= our_count && catalog_value_get(sides.ours, key) != NULL)
			continue;
		r = merge((struct sides){catalog_value_get(sides.base, key),
					 catalog_value_get(sides.ours, key),
					 catalog_value_get(sides.theirs, key)},
			  &is_clash, &value);
		if (r == 0 && value != NULL)
			r = catalog_value_set(map, key, value);
		if (r == 0 && is_clash && clashes != NULL && key[0] != '@')
			r = catalog_value_append(clashes,
						 catalog_value_new_string(name_clash(sides, key)));
		*has_clash = *has_clash || is_clash;
	}
	return r;
}

static struct sides items_at(struct sides lists, size_t i)
{
	return (struct sides){catalog_value_at(lists.base, i, NULL),
			      catalog_value_at(lists.ours, i, NULL),
			      catalog_value_at(lists.theirs, i, NULL)};
}

/* Parts have no identity, so they are matched by position.  That is not safe after a removal, which
 * shows as a shorter list or, if another part was added, as a run of changed items. */
static bool are_aligned(struct sides lists)
{
	size_t count = catalog_value_count(lists.base), ours = 0, theirs = 0, both = 0;

	if (catalog_value_type(catalog_value_first(lists.ours)) != CATALOG_VALUE_MAP ||
	    catalog_value_count(lists.ours) < count || catalog_value_count(lists.theirs) < count)
		return false;
	for (size_t i = 0; i < count; i++) {
		struct sides items = items_at(lists, i);
		bool is_ours = !catalog_values_match(items.base, items.ours);
		bool is_theirs = !catalog_values_match(items.base, items.theirs);

		ours += is_ours;
		theirs += is_theirs;
		both += is_ours && is_theirs;
	}
	return both == 0 || (ours == 1 && theirs == 1);
}

static int merge_lists(struct sides lists, bool *has_clash, struct catalog_value *list)
{
	size_t count = catalog_value_count(lists.base);
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_value *item = NULL;

		r = merge(items_at(lists, i), has_clash, &item);
		if (r == 0 && item != NULL)
			r = catalog_value_append(list, item);
	}
	for (size_t i = count; r == 0 && i < catalog_value_count(lists.theirs); i++)
		r = catalog_value_append(
			list, catalog_value_clone(catalog_value_at(lists.theirs, i, NULL)));
	for (size_t i = count; r == 0 && i < catalog_value_count(lists.ours); i++)
		r = catalog_value_append(
			list, catalog_value_clone(catalog_value_at(lists.ours, i, NULL)));
	return r;
}

static bool are_all(struct sides sides, enum catalog_value_type type)
{
	return (sides.base == NULL || catalog_value_type(sides.base) == type) &&
	       catalog_value_type(sides.ours) == type && catalog_value_type(sides.theirs) == type;
}

static int merge(struct sides sides, bool *has_clash, struct catalog_value **ret_value)
{
	bool is_map = are_all(sides, CATALOG_VALUE_MAP);
	struct catalog_value *value;
	int r;

	if (catalog_values_match(sides.base, sides.ours))
		return copy(sides.theirs, ret_value);
	if (catalog_values_match(sides.base, sides.theirs) ||
	    catalog_values_match(sides.ours, sides.theirs))
		return copy(sides.ours, ret_value);
	if (!is_map && !(are_all(sides, CATALOG_VALUE_LIST) && are_aligned(sides))) {
		*has_clash = true;
		return copy(sides.ours, ret_value);
	}
	value = is_map ? catalog_value_new_map() : catalog_value_new_list();
	if (value == NULL)
		return -ENOMEM;
	r = is_map ? merge_maps(sides, has_clash, NULL, value)
		   : merge_lists(sides, has_clash, value);
	if (r == 0 && catalog_value_count(value) > 0)
		*ret_value = value;
	else
		catalog_value_free(value);
	return r;
}

struct catalog_value *editor_form_merge(const struct catalog_value *base,
					const struct catalog_value *ours,
					const struct catalog_value *theirs,
					struct catalog_value *clashes)
{
	struct catalog_value *work = catalog_value_new_map();
	bool has_clash = false;

	if (work == NULL ||
	    merge_maps((struct sides){base, ours, theirs}, &has_clash, clashes, work) != 0) {
		catalog_value_free(work);
		return NULL;
	}
	for (size_t i = 0; i < catalog_value_count(clashes); i++) {
		char path[EDITOR_FORM_PATH_BYTES];

		snprintf(path, sizeof path, "/%s",
			 catalog_value_text(catalog_value_at(clashes, i, NULL)));
		editor_form_model_drop_original(work, path);
	}
	return work;
}
