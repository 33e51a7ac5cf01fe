#include "tools/editor/form/omitted.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "catalog/reader/profile/result.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/tree.h"

#define COLUMNS_MAX CATALOG_READER_RESULT_COLUMNS_MAX

/* The columns of a file as it was uploaded.  Names are borrowed. */
struct layout {
	size_t count, private_count;
	struct slot {
		const char *name; /* without the number that the reader adds to make it unique */
		size_t len;
		bool is_private;
	} slots[COLUMNS_MAX];
};

static const struct catalog_value *removed_from(const struct catalog_value *file)
{
	return catalog_value_get(catalog_value_get(file, "extra"), CATALOG_COLUMNS_REMOVED_KEY);
}

static const struct catalog_value *columns_of(const struct catalog_value *file)
{
	return editor_form_grid_columns(editor_form_grid_of(file));
}

static const struct catalog_value *scanned(const struct catalog_value *file, const char *key)
{
	struct catalog_scanned scan = {0};

	return catalog_scanned_read(file, &scan) ? catalog_value_get(scan.table, key) : NULL;
}

bool editor_form_omitted_any(const struct catalog_value *file)
{
	return editor_form_grid_omits(file) || catalog_value_count(removed_from(file)) > 0;
}

/* The names "field3" and "buyer_3" depend on the position, so the heading decides. */
static struct slot read_slot(const struct catalog_value *columns,
			     const struct catalog_value *headings, size_t i)
{
	const char *name = catalog_value_get_text(catalog_value_at(columns, i, NULL), "name");
	const char *heading = i < catalog_value_count(headings)
				      ? catalog_value_text(catalog_value_at(headings, i, NULL))
				      : NULL;
	const char *tail = strrchr(name, '_');
	char suffix[24];

	(void)snprintf(suffix, sizeof suffix, "_%zu", i + 1); /* it fits */
	if (heading != NULL && heading[strspn(heading, " \t\r\n")] == '\0')
		return (struct slot){.name = ""};
	if (heading != NULL && tail != NULL && strcmp(tail, suffix) == 0 &&
	    strstr(heading, suffix) == NULL)
		return (struct slot){.name = name, .len = (size_t)(tail - name)};
	return (struct slot){.name = name, .len = strlen(name)};
}

/* A file without columns gets nameless ones, up to its last private position. */
static void read_layout(const struct catalog_value *file, struct layout *ret_layout)
{
	const struct catalog_value *columns = columns_of(file), *removed = removed_from(file);
	const struct catalog_value *headings = scanned(file, "headings");
	size_t next = 0, next_removed = 0;

	ret_layout->count = ret_layout->private_count = 0;
	for (size_t i = 0; i < COLUMNS_MAX; i++) {
		struct slot *slot = &ret_layout->slots[i];
		bool has_column = next < catalog_value_count(columns);
		bool is_removed = next_removed < catalog_value_count(removed);
		int64_t position = 0;

		if (is_removed)
			position = catalog_value_int(catalog_value_at(removed, next_removed, NULL));
		is_removed =
			is_removed && (position <= (int64_t)i || (columns != NULL && !has_column));
		*slot = has_column && !is_removed ? read_slot(columns, headings, next)
						  : (struct slot){.name = ""};
		slot->is_private = is_removed || editor_form_grid_is_omitted(file, next);
		if (slot->is_private || has_column)
			ret_layout->count = i + 1;
		ret_layout->private_count += slot->is_private;
		++*(is_removed ? &next_removed : &next);
	}
}

static int write_positions(struct catalog_value *file, const struct layout *layout)
{
	struct catalog_value *positions = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < layout->count; i++)
		if (layout->slots[i].is_private)
			catalog_map_push(&r, positions, catalog_value_new_int((int64_t)i));
	if (r == 0)
		return editor_form_tree_set(file, "extra", CATALOG_COLUMNS_REMOVED_KEY, positions);
	catalog_value_free(positions);
	return r;
}

int editor_form_omitted_record(struct catalog_value *file)
{
	struct layout layout;

	read_layout(file, &layout);
	return write_positions(file, &layout);
}

static bool are_namesakes(const struct slot *a, const struct slot *b)
{
	return a->len == b->len && memcmp(a->name, b->name, a->len) == 0;
}

static size_t count_public(const struct layout *layout, const struct slot *like)
{
	size_t count = 0;

	for (size_t i = 0; i < layout->count; i++)
		count += !layout->slots[i].is_private && are_namesakes(&layout->slots[i], like);
	return count;
}

static bool has_same_places(const struct layout *now, const struct layout *then)
{
	for (size_t i = 0; now->count == then->count && i < now->count; i++)
		if (!then->slots[i].is_private && !are_namesakes(&now->slots[i], &then->slots[i]))
			return false;
	return now->count == then->count;
}

int editor_form_omitted_again(struct catalog_value *file, const struct catalog_value *old)
{
	struct catalog_value *grid = editor_form_tree_own(editor_form_grid_of(file));
	bool is_left_out[COLUMNS_MAX] = {false}, is_placed;
	struct layout now, then;
	size_t count = 0;
	int r = 0;

	read_layout(old, &then);
	read_layout(file, &now);
	if (then.private_count == 0 && (columns_of(old) == NULL || now.count == 0))
		return 0;
	is_placed = columns_of(old) == NULL || has_same_places(&now, &then);
	if (is_placed && then.private_count > 0 && columns_of(old) != NULL &&
	    catalog_value_get(editor_form_grid_of(old), EDITOR_FORM_GRID_UNCONFIRMED) == NULL)
		editor_form_tree_unset(grid, EDITOR_FORM_GRID_UNCONFIRMED);
	for (size_t i = 0; i < now.count; i++) {
		is_left_out[i] = is_placed ? then.slots[i].is_private
					   : count_public(&now, &now.slots[i]) >
						     count_public(&then, &now.slots[i]);
		count += is_left_out[i];
	}
	if (then.private_count == 0 && count == now.count) { /* nothing would be left */
		catalog_map_put(&r, grid, EDITOR_FORM_GRID_UNCONFIRMED,
				catalog_value_new_bool(true));
		return r;
	}
	if (count == 0 && then.private_count > 0) /* a later version may have them again */
		r = write_positions(file, &then);
	for (size_t i = 0; r == 0 && i < now.count; i++)
		r = is_left_out[i] ? editor_form_grid_make_blank(file, i) : 0;
	return r;
}

int editor_form_omitted_reread(struct catalog_value *file, const struct catalog_value *old)
{
	bool is_same_sheet = catalog_values_match(scanned(file, "sheet"), scanned(old, "sheet"));
	int r = removed_from(old) == NULL
			? 0
			: editor_form_tree_set(file, "extra", CATALOG_COLUMNS_REMOVED_KEY,
					       catalog_value_clone(removed_from(old)));

	for (size_t i = 0; r == 0 && is_same_sheet && i < catalog_value_count(columns_of(file));
	     i++)
		if (editor_form_grid_is_omitted(old, i))
			r = editor_form_grid_make_blank(file, i);
	return r;
}

int editor_form_omitted_describe(struct catalog_value *copy, const struct catalog_value *file)
{
	const struct catalog_value *from = columns_of(file), *to = columns_of(copy);
	int r = 0;

	editor_form_tree_unset(editor_form_tree_own(editor_form_grid_of(copy)),
			       EDITOR_FORM_GRID_UNCONFIRMED);
	for (size_t i = 0, next = 0;
	     i < catalog_value_count(from) && next < catalog_value_count(to); i++) {
		const struct catalog_value *old = catalog_value_at(from, i, NULL);
		const struct catalog_value *description = catalog_value_get(old, "description");
		const struct catalog_value *type = catalog_value_get(old, "type");
		struct catalog_value *column;

		if (editor_form_grid_is_omitted(file, i))
			continue;
		column = editor_form_tree_own(catalog_value_at(to, next++, NULL));
		if (description != NULL)
			catalog_map_put(&r, column, "description",
					catalog_value_clone(description));
		if (type != NULL)
			catalog_map_put(&r, column, "type", catalog_value_clone(type));
		else if (strncmp(catalog_value_get_text(column, "name"), "field", 5) != 0)
			editor_form_tree_unset(column, "type");
	}
	return r;
}
