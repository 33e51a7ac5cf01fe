#include "tools/editor/upload/columns.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "tools/editor/http/form_choices.h"
#include "node/source/plan.h"
#include "tools/editor/upload/description.h"
#include "tools/editor/upload/menus.h"
#include "tools/editor/upload/schema.h"
#include "tools/editor/upload/visibility.h"

#define KEY_BYTES    (CATALOG_HEADING_BYTES_MAX + 1)
#define GRID_COLUMNS 6 /* unless more are doubtful */
#define GRID_ROWS    6 /* at least */
#define ROWS_BELOW   4 /* the heading row */

static const char *key_of(const struct catalog_value *column, char room[KEY_BYTES])
{
	const char *name = catalog_value_get_text(column, "name");

	if (catalog_value_get(column, "key") != NULL)
		return catalog_value_get_text(column, "key");
	catalog_heading_normalise(name, strlen(name), room);
	return room;
}

struct table {
	struct node_page *page;
	const struct catalog_value *description;
	const struct catalog_value *chosen; /* the columns of the choices */
	const struct catalog_value *layout, *replacements;
	struct catalog_value *counts; /* of the columns with each key */
	bool is_refused;              /* for lack of a title column */
	bool is_update;               /* of a saved source */
	struct {
		const struct catalog_value *column;
		bool is_doubtful, is_omitted;
	} grid[NODE_SOURCE_DESCRIPTION_COLUMNS_MAX];
	size_t grid_count;
};

static void add_languages(struct node_page *page, struct node_view *parent,
			  const struct catalog_value *current)
{
	struct node_view *view = node_view_map(parent, "languages");

	node_view_text(view, "current", catalog_value_text(current));
	editor_form_choices_add(page, view, CATALOG_PROPERTY_LANGUAGE,
				catalog_value_text_len(current) > 0 ? current : NULL);
}

/* Why the user should look at a column; "" if there is no reason. */
static const char *doubt_of(const struct catalog_value *description,
			    const struct catalog_value *column)
{
	char room[KEY_BYTES];
	const char *key = key_of(column, room);
	const char *mark = catalog_value_get_text(catalog_value_get(description, "marks"), key);
	const struct catalog_value *chosen =
		catalog_value_get(catalog_value_get(description, "choices"), "columns");

	if (catalog_value_get(catalog_value_get(description, "replaced"), key) != NULL)
		return "renamed";
	if (catalog_value_get_count(column, "unclear") > 0)
		return "dates";
	return catalog_value_get_text(chosen, key)[0] != '\0' || strcmp(mark, "saved") == 0 ||
			       catalog_value_count(catalog_value_get(column, "samples")) == 0
		       ? ""
		       : mark;
}

static size_t count_doubts(const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++)
		count += doubt_of(description, catalog_value_at(columns, i, NULL))[0] != '\0';
	return count;
}

static bool is_update(const struct catalog_value *description)
{
	return strcmp(catalog_value_get_text(catalog_value_get(description, "source"), "state"),
		      "saved") == 0;
}

/* Whether a list of node_layout_changes() has items; true when out of memory. */
static bool has_changes(const struct catalog_value *description, const char *list)
{
	struct catalog_value *changes =
		node_layout_changes(catalog_value_get(description, "layout"), description);
	bool has = changes == NULL || catalog_value_count(catalog_value_get(changes, list)) > 0;

	catalog_value_free(changes);
	return has;
}

bool editor_columns_has_questions(const struct catalog_value *description)
{
	return catalog_value_get_count(description, "unclear") > 0 ||
	       (catalog_value_count(catalog_value_get(description, "columns")) > 0 &&
		(!is_update(description) || count_doubts(description) > 0 ||
		 catalog_value_count(catalog_value_get(description, "gone")) > 0 ||
		 has_changes(description, "new_values") || has_changes(description, "new_sheets")));
}

static const char *target_of(const struct table *table, const struct catalog_value *column)
{
	char room[KEY_BYTES];
	const char *target = node_layout_target(table->layout, key_of(column, room));

	return target != NULL && strcmp(target, "omit") == 0
		       ? target
		       : catalog_value_get_text(column, "target");
}

static struct node_view *add_column(const struct table *table, struct node_view *parent,
				    const struct catalog_value *column, size_t i)
{
	const struct catalog_value *samples = catalog_value_get(column, "samples");
	char room[KEY_BYTES], property[80];
	const char *key = key_of(column, room), *target = target_of(table, column);
	const char *doubt = doubt_of(table->description, column);
	const char *replaced = catalog_value_get_text(table->replacements, key);
	const char *old =
		catalog_value_get_text(catalog_value_get(table->description, "replaced"), key);
	struct node_view *view = node_view_map(parent, NULL), *list;
	size_t len = strcmp(replaced, "visibility") != 0 ? strcspn(replaced, "@") : 0;
	struct catalog_value *language =
		replaced[len] == '@' ? catalog_value_new_string(replaced + len + 1) : NULL;
	bool is_open = strcmp(doubt, "filled") == 0 && strcmp(target, "omit") == 0;

	node_view_copy(view, column, "name sheet order hidden");
	node_view_print(view, "index", "%zu", i);
	node_view_text(view, "key", key);
	/* The reader accepts a doubtful title column once the user has confirmed it. */
	node_view_text(view, "was",
		       is_open || (len > 0 && old[0] == '\0') ||
				       (table->is_refused && strcmp(target, "title") == 0)
			       ? ""
			       : target);
	/* A preselected target differs from "was", so submitting the form chooses it. */
	if (len > 0) {
		(void)snprintf(property, sizeof property, "%.*s", (int)len, replaced);
		target = property;
		node_view_text(view, "old", old);
		node_view_text(view, "old_name", node_layout_heading(table->layout, old));
	}
	node_view_flag(view, "gives_terms", catalog_reader_target_gives_terms(target));
	node_view_text(view, "target", is_open && len == 0 ? "" : target);
	node_view_text(view, "doubt", doubt);
	node_view_flag(view, "asks",
		       doubt[0] != '\0' && strcmp(doubt, "dates") != 0 &&
			       (table->is_update || catalog_value_get(column, "position") == NULL));
	node_view_flag(view, "chosen", catalog_value_get_text(table->chosen, key)[0] != '\0');
	node_view_flag(view, "shared", catalog_value_get_count(table->counts, key) > 1);
	list = node_view_list(view, "samples");
	for (size_t k = 0; k < catalog_value_count(samples); k++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(samples, k, NULL)));
	editor_menus_add_properties(table->page, view, target);
	if (editor_menus_is_text(target))
		add_languages(table->page, view,
			      language != NULL ? language : catalog_value_get(column, "language"));
	catalog_value_free(language);
	return view;
}

/* The row that follows *line, which becomes its number; NULL after the last.  The keys of the map
 * are sorted as text. */
static const struct catalog_value *next_row(const struct catalog_value *top, const char **line)
{
	const struct catalog_value *next = NULL;
	uint64_t after = strtoull(*line, NULL, 10);

	for (size_t i = 0; i < catalog_value_count(top); i++) {
		const char *key;
		const struct catalog_value *row = catalog_value_at(top, i, &key);
		uint64_t number = strtoull(key, NULL, 10);

		if (number > after && (next == NULL || number < strtoull(*line, NULL, 10))) {
			next = row;
			*line = key;
		}
	}
	return next;
}

/* The top of the sheet, for the columns of the grid. */
static void add_rows(const struct table *table)
{
	const struct catalog_value *top = catalog_value_get(table->description, "top");
	uint64_t heading = catalog_value_get_count(table->description, "heading_row");
	struct node_view *rows = node_view_list(table->page->view, "rows");
	const struct catalog_value *row;
	const char *line = "0";

	for (size_t i = 0, below = 0;
	     (i < GRID_ROWS || below < ROWS_BELOW) && (row = next_row(top, &line)) != NULL; i++) {
		struct node_view *view = node_view_map(rows, NULL),
				 *cells = node_view_list(view, "cells");

		below += strtoull(line, NULL, 10) > heading;
		node_view_text(view, "line", line);
		node_view_flag(view, "is_heading", strtoull(line, NULL, 10) == heading);
		for (size_t k = 0; k < table->grid_count; k++) {
			uint64_t at =
				catalog_value_get_count(table->grid[k].column, "position") - 1;

			view = node_view_map(cells, NULL);
			node_view_text(view, "text",
				       at < catalog_value_count(row)
					       ? catalog_value_text(catalog_value_at(row, at, NULL))
					       : "");
			node_view_flag(view, "is_doubtful", table->grid[k].is_doubtful);
			node_view_flag(view, "is_omitted", table->grid[k].is_omitted);
		}
	}
}

enum rank { TITLE, DOUBTFUL, SETTLED, EMPTY };

static enum rank rank_of(const struct table *table, const struct catalog_value *column)
{
	if (strcmp(target_of(table, column), "title") == 0)
		return TITLE;
	if (doubt_of(table->description, column)[0] != '\0')
		return DOUBTFUL;
	return catalog_value_count(catalog_value_get(column, "samples")) > 0 ? SETTLED : EMPTY;
}

/* The grid has the title, the doubtful columns and the first of the others. */
static void place_columns(struct table *table)
{
	const struct catalog_value *columns = catalog_value_get(table->description, "columns");
	struct node_view *list = node_view_list(table->page->view, "columns");
	int64_t folded = 0;

	for (enum rank rank = TITLE; rank <= EMPTY; rank++) {
		for (size_t i = 0; i < catalog_value_count(columns); i++) {
			const struct catalog_value *column = catalog_value_at(columns, i, NULL);
			bool in_grid = catalog_value_get_count(column, "position") > 0 &&
				       (rank < SETTLED ||
					(rank == SETTLED && table->grid_count < GRID_COLUMNS));
			bool is_doubtful = doubt_of(table->description, column)[0] != '\0';
			struct node_view *view;

			if (rank_of(table, column) != rank)
				continue;
			view = add_column(table, list, column, i);
			node_view_text(view, "place",
				       in_grid         ? "grid"
				       : rank == EMPTY ? "none"
						       : "fold");
			folded += !in_grid && rank != EMPTY && !is_doubtful;
			if (!in_grid)
				continue;
			table->grid[table->grid_count].column = column;
			table->grid[table->grid_count].is_doubtful = is_doubtful;
			table->grid[table->grid_count++].is_omitted =
				!is_doubtful && strcmp(target_of(table, column), "omit") == 0;
		}
	}
	node_view_count(table->page->view, "folded", folded);
	node_view_flag(table->page->view, "has_grid", table->grid_count > 0);
}

static void add_columns(struct node_page *page, const struct catalog_value *description,
			const struct catalog_value *choices)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct table table = {
		.page = page,
		.description = description,
		.chosen = catalog_value_get(choices, "columns"),
		.layout = catalog_value_get(description, "layout"),
		.replacements = catalog_value_get(description, "replacements"),
		.counts = catalog_value_new_map(),
		.is_refused = strcmp(catalog_value_get_text(description, "problem"), "title") == 0,
		.is_update = is_update(description)};
	char room[KEY_BYTES];

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key = key_of(catalog_value_at(columns, i, NULL), room);

		catalog_map_named(
			&table.counts, key,
			catalog_value_new_int(catalog_value_get_int(table.counts, key, 0) + 1));
	}
	place_columns(&table);
	add_rows(&table);
	node_view_count(page->view, "doubts",
			table.is_update ? (int64_t)count_doubts(description) : 0);
	if (table.counts == NULL)
		node_view_fail(page->view);
	catalog_value_free(table.counts);
}

/* Whether a column without known gaps has one of these targets. */
static bool gives(const struct catalog_value *description, const char *targets)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (catalog_one_of_words(catalog_value_get_text(column, "target"), targets) &&
		    catalog_value_count(catalog_value_get(column, "samples")) > 0 &&
		    catalog_values_find(catalog_value_get(column, "values"), "value", "") == NULL)
			return true;
	}
	return false;
}

/* The columns that the file lacks, and the properties that its rows lack. */
static void add_absences(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const struct catalog_value *missing = catalog_value_get(description, "missing");
	const struct catalog_value *gone = catalog_value_get(description, "gone");
	struct node_view *list = node_view_list(parent, "missing");
	size_t answered = 0; /* by a preselected choice */

	for (size_t i = 0; i < catalog_value_count(missing); i++) {
		const char *key =
			catalog_value_get_text(catalog_value_at(missing, i, NULL), "column");
		const char *target = node_layout_target(layout, key);
		bool gives_terms = target != NULL && catalog_reader_target_gives_terms(target);
		bool is_replaced = catalog_values_contain_text(
			catalog_value_get(description, "replaced"), key);
		struct node_view *view = node_view_map(list, NULL);

		node_view_copy(view, catalog_value_at(missing, i, NULL), "role");
		node_view_text(view, "key", key);
		node_view_text(view, "column", node_layout_heading(layout, key));
		node_view_text(view, "target", target);
		node_view_flag(view, "gives_terms", gives_terms);
		node_view_flag(view, "is_replaced", is_replaced);
		answered += gives_terms || is_replaced;
	}
	list = node_view_list(parent, "gone");
	for (size_t i = 0; i < catalog_value_count(gone); i++)
		node_view_text(node_view_map(list, NULL), "column",
			       node_layout_heading(layout, catalog_value_text(catalog_value_at(
								   gone, i, NULL))));
	node_view_flag(parent, "is_answered",
		       answered > 0 && answered == catalog_value_count(missing));
	node_view_flag(
		parent, "asks_defaults",
		catalog_value_get(catalog_value_get(description, "choices"), "defaults") != NULL ||
			!gives(description, "license distribution.license") ||
			!gives(description, "contact contact.email contact.phone contact.url"));
	node_view_flag(parent, "has_new_sheets", has_changes(description, "new_sheets"));
	node_view_flag(parent, "asks_visibility",
		       has_changes(description, "new_values") ||
			       catalog_values_find(missing, "role", "visibility") != NULL ||
			       (!is_update(description) &&
				(catalog_value_get(layout, "visibility") != NULL ||
				 catalog_value_get(layout, "holds") != NULL)));
}

/* A title is followed by the name if an earlier source has the same title. */
static void add_label(struct node_view *view, const struct catalog_value *description,
		      const struct catalog_value *source)
{
	const char *title = catalog_value_get_text(source, "title"),
		   *name = catalog_value_get_text(source, "name");
	const struct catalog_value *first =
		editor_description_find(description, "sources", "title", title);

	if (title[0] != '\0' && strcmp(catalog_value_get_text(first, "name"), name) != 0)
		node_view_print(view, "label", "%s (%s)", title, name);
	else
		node_view_text(view, "label", title[0] != '\0' ? title : name);
}

static void add_source(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *source = catalog_value_get(description, "source");
	const struct catalog_value *sources = catalog_value_get(description, "sources");
	const struct catalog_value *similar = catalog_value_get(description, "similar");
	struct node_view *view = node_view_map(parent, "source"),
			 *list = node_view_list(view, "sources");

	node_view_copy(view, source, "title prefix choice portal state");
	if (similar != NULL)
		add_label(node_view_map(view, "similar"), description, similar);
	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *other = catalog_value_at(sources, i, NULL);

		view = node_view_map(list, NULL);
		node_view_copy(view, other, "name prefix adopts");
		add_label(view, description, other);
		node_view_flag(view, "selected",
			       strcmp(catalog_value_get_text(other, "name"),
				      catalog_value_get_text(source, "choice")) == 0);
	}
	add_absences(parent, description);
	editor_visibility_add(parent, description);
}

static void add_sheets(struct node_view *settings, const struct catalog_value *description,
		       const struct catalog_value *layout)
{
	const struct catalog_value *sheets = catalog_value_get(description, "sheets");
	const struct catalog_value *several = catalog_value_get(layout, "sheets");
	const char *one = catalog_value_get_text(
		catalog_value_get(layout, "sheet") != NULL ? layout : description, "sheet");
	struct node_view *list = node_view_list(settings, "sheets");

	node_view_flag(settings, "has_several", several != NULL || strcmp(one, "all") == 0);
	for (size_t i = 0; i < catalog_value_count(sheets); i++) {
		const struct catalog_value *sheet = catalog_value_at(sheets, i, NULL);
		const char *name = catalog_value_get_text(sheet, "name");
		struct node_view *view = node_view_map(list, NULL);

		node_view_copy(view, sheet, "name hidden");
		node_view_flag(view, "selected",
			       several != NULL ? catalog_values_contain_text(several, name)
					       : strcmp(name, one) == 0);
	}
}

/* The columns by which rows can be grouped. */
static void add_groups(struct node_view *settings, const struct catalog_value *description,
		       const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct node_view *list = node_view_list(settings, "groups");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");
		struct node_view *view;

		if (catalog_values_find(columns, "key", key) != column)
			continue; /* the same column in another sheet */
		view = node_view_map(list, NULL);
		node_view_copy(view, column, "name key");
		node_view_flag(view, "selected",
			       strcmp(key, catalog_value_get_text(layout, "group")) == 0);
	}
}

void editor_columns_add(struct node_page *page, const struct catalog_value *description,
			const struct catalog_value *choices)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const char *problem = catalog_value_get_text(description, "problem");
	struct node_view *file = node_view_map(page->view, "file");
	struct node_view *settings = node_view_map(page->view, "settings");
	bool is_contract = editor_schema_add(page->view, description);

	if (catalog_value_type(layout) != CATALOG_VALUE_MAP)
		layout = choices;
	if (catalog_value_get(description, "source") != NULL)
		add_source(page->view, description);
	node_view_copy(file, description, "format encoding detected sheet problem detail");
	node_view_count(file, "more", (int64_t)catalog_value_get_count(description, "more"));
	node_view_count(file, "unclear", (int64_t)catalog_value_get_count(description, "unclear"));
	node_view_copy(settings, layout, "sheet heading_row group encoding date_order");
	if (catalog_value_get(description, "heading_row") != NULL)
		node_view_print(file, "heading", "%" PRIu64,
				catalog_value_get_count(description, "heading_row"));
	node_view_flag(settings, "has_heading_row",
		       catalog_value_get(layout, "heading_row") != NULL || problem[0] != '\0' ||
			       catalog_value_get(description, "heading_row") != NULL);
	node_view_flag(settings, "has_encoding",
		       catalog_value_get(description, "encoding") != NULL ||
			       catalog_value_get(layout, "encoding") != NULL);
	node_view_flag(settings, "has_row_field",
		       strcmp(catalog_value_get_text(layout, "heading_row"), "none") != 0 ||
			       catalog_value_count(catalog_value_get(description, "columns")) == 0);
	node_view_flag(page->view, "opens_settings",
		       (!is_update(description) && !is_contract) ||
			       has_changes(description, "new_sheets") ||
			       catalog_value_count(catalog_value_get(description, "columns")) == 0);
	node_view_flag(page->view, "retries",
		       problem[0] != '\0' &&
			       !catalog_one_of_words(problem, "title missing undecided"));
	add_languages(page, settings, catalog_value_get(layout, "language"));
	editor_menus_add_encodings(page, settings, catalog_value_get_text(layout, "encoding"));
	add_sheets(settings, description, layout);
	if (is_contract)
		return;
	add_groups(settings, description, layout);
	add_columns(page, description, choices);
}
