#include "tools/editor/review/columns.h"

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
#include "node/source/layout/layout.h"
#include "node/source/plan/asks.h"
#include "node/source/plan/plan.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/review/menus.h"

#define KEY_BYTES    (CATALOG_HEADING_BYTES_MAX + 1)
#define VALUES_SHOWN 12

/* --- data contracts --------------------------------------------------------------------------- */

static bool is_new(const struct catalog_value *description, const struct catalog_value *column)
{
	const char *key = catalog_value_get_text(column, "key");
	const struct catalog_value *chosen =
		catalog_value_get(catalog_value_get(description, "choices"), "columns");

	return catalog_value_get(chosen, key) == NULL &&
	       strcmp(catalog_value_get_text(catalog_value_get(description, "marks"), key),
		      "new") == 0;
}

/* In a new table, the unclassified columns are ticked, so that one tick publishes the table. */
static void add_element(struct node_view *view, const struct catalog_value *description,
			const struct catalog_value *column, bool is_in_new)
{
	const struct catalog_value *samples = catalog_value_get(column, "samples");
	const char *stored = node_layout_target(catalog_value_get(description, "layout"),
						catalog_value_get_text(column, "key"));
	bool is_published = strcmp(catalog_value_get_text(column, "target"), "omit") != 0 &&
			    (stored == NULL || strcmp(stored, "omit") != 0);
	bool is_classified = catalog_value_count(samples) > 1;
	bool is_undecided = is_new(description, column);

	node_view_copy(view, column, "name key about grant personal");
	node_view_text(view, "type", catalog_value_text(catalog_value_first(samples)));
	node_view_text(view, "class",
		       is_classified ? catalog_value_text(catalog_value_at(samples, 1, NULL)) : "");
	node_view_flag(view, "is_table", catalog_value_get_bool(column, "table"));
	node_view_flag(view, "is_new", is_undecided);
	node_view_flag(view, "is_ticked",
		       is_published || (is_in_new && is_undecided && !is_classified));
	/* Submitting the form decides an element whose classification has changed. */
	node_view_text(view, "was",
		       is_published                    ? catalog_value_get_text(column, "grant")
		       : is_undecided && is_classified ? ""
						       : "omit");
}

/* Add the data of upload-schema.html.  Returns false if the description has no contract. */
static bool schema_add(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct node_view *tables = NULL, *list = NULL;
	const char *contract = "";
	bool is_in_new = false;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *title = catalog_value_get_text(column, "sheet");
		bool is_table = catalog_value_get_bool(column, "table");
		struct node_view *view;

		if (tables == NULL && is_table)
			tables = node_view_list(parent, "tables");
		if (tables == NULL || catalog_value_get(column, "grant") == NULL)
			continue;
		view = node_view_map(is_table ? tables : list, NULL);
		node_view_print(view, "index", "%zu", i);
		add_element(view, description, column, is_in_new && !is_table);
		if (!is_table)
			continue;
		node_view_text(view, "contract", strcmp(title, contract) != 0 ? title : "");
		list = node_view_list(view, "fields");
		is_in_new = is_new(description, column);
		contract = title;
	}
	return tables != NULL;
}

/* --- columns of tables ------------------------------------------------------------------------ */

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
	const struct catalog_value *shown;  /* the targets that the user has last seen */
	const struct catalog_value *layout, *replacements;
	struct catalog_value *counts; /* of the columns with each key */
	bool is_refused;              /* for lack of a title column */
	bool is_update;               /* of a saved source */
	bool is_review;
};

static void add_languages(struct node_page *page, struct node_view *parent,
			  const struct catalog_value *current)
{
	struct node_view *view = node_view_map(parent, "languages");

	node_view_text(view, "current", catalog_value_text(current));
	editor_form_choices_add(page, view, CATALOG_PROPERTY_LANGUAGE,
				catalog_value_text_len(current) > 0 ? current : NULL);
}

/* The open question about an omitted column (node/source/plan/asks.h), or "". */
static const char *question_of(const struct catalog_value *description, const char *key)
{
	const char *asks = catalog_value_get_text(catalog_value_get(description, "asked"), key);

	return strcmp(asks, NODE_ASKS_ACCESS) != 0 ? asks : "";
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
	if (question_of(description, key)[0] != '\0')
		return "asked";
	if (catalog_value_get_count(column, "unclear") > 0)
		return "dates";
	return catalog_value_get_text(chosen, key)[0] != '\0' || strcmp(mark, "saved") == 0 ||
			       catalog_value_count(catalog_value_get(column, "samples")) == 0
		       ? ""
		       : mark;
}

static bool is_update(const struct catalog_value *description)
{
	return strcmp(catalog_value_get_text(catalog_value_get(description, "source"), "state"),
		      "saved") == 0;
}

static bool has(const struct catalog_value *description, const char *list)
{
	return catalog_value_count(catalog_value_get(description, list)) > 0;
}

bool editor_columns_has_proposals(const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (catalog_value_get(column, "grant") != NULL &&
		    (!is_update(description) || is_new(description, column)))
			return true;
	}
	return has(description, "replacements");
}

/* After a problem, the description has the reader's guesses, but the layout is what applies. */
static const char *target_of(const struct table *table, const struct catalog_value *column,
			     char room[KEY_BYTES])
{
	const char *target = node_layout_target(table->layout, key_of(column, room));

	if (target == NULL || (strcmp(target, "omit") != 0 &&
			       catalog_value_get(table->description, "problem") == NULL))
		return catalog_value_get_text(column, "target");
	(void)snprintf(room, KEY_BYTES, "%.*s", (int)strcspn(target, "@"), target); /* it fits */
	return room;
}

/* Whether a doubt needs an answer.  The review shows the other guesses in its sample. */
static bool is_question(const struct table *table, const char *doubt)
{
	if (strcmp(doubt, "price") == 0)
		return table->is_review && !node_layout_gives(table->layout, "fee");
	return catalog_one_of_words(doubt, "renamed asked new filled");
}

/* The group in which a page shows a column. */
static const char *place_of(const struct table *table, const struct catalog_value *column)
{
	char room[KEY_BYTES];
	const char *doubt = doubt_of(table->description, column),
		   *target = target_of(table, column, room);

	if (is_question(table, doubt))
		return "doubtful";
	if (!has(column, "samples") && strcmp(target, "title") != 0)
		return "none";
	return strcmp(target, "omit") == 0 ? "private" : "public";
}

/* Why an omitted column is not published; review-private.html has a sentence for each reason. */
static const char *reason_of(const struct table *table, const struct catalog_value *column,
			     const char *key)
{
	const char *doubt = doubt_of(table->description, column);

	if (is_question(table, doubt))
		return "waiting";
	if (editor_description_find(table->description, "deciding", "key", key) != NULL ||
	    catalog_value_get_bool(column, "gives_access"))
		return "decides";
	if (catalog_value_get_text(table->chosen, key)[0] != '\0')
		return "chosen";
	if (table->is_update)
		return "saved";
	if (catalog_value_get_bool(column, "hidden"))
		return "hidden";
	if (catalog_value_get_bool(column, "names"))
		return "names";
	if (strcmp(doubt, "price") == 0)
		return "amount";
	return catalog_value_get_bool(column, "internal") ? "internal" : "unknown";
}

/* Show the values of a column that decides, or could. */
static void add_few_values(struct node_view *view, const struct catalog_value *description,
			   const char *key)
{
	const struct catalog_value *found = editor_description_find(description, "candidates",
								    "key", key),
				   *values;
	struct node_view *list = node_view_list(view, "few_values");

	node_view_flag(view, "could_decide", found != NULL);
	found = found != NULL ? found
			      : editor_description_find(description, "deciding", "key", key);
	values = catalog_value_get(found, "values");
	node_view_flag(view, "is_candidate", found != NULL);
	for (size_t i = 0; i < catalog_value_count(values) && i < VALUES_SHOWN; i++) {
		view = node_view_map(list, NULL);
		node_view_copy(view, catalog_value_at(values, i, NULL), "value");
		node_view_number(
			view, "rows",
			catalog_value_get_int(catalog_value_at(values, i, NULL), "rows", 0));
	}
}

/* Say whether the user chose the target, lost it to another column, or shares it by heading. */
static void add_choice(const struct table *table, struct node_view *view, const char *key,
		       const char *target)
{
	node_view_flag(view, "chosen", catalog_value_get_text(table->chosen, key)[0] != '\0');
	node_view_flag(view, "is_displaced",
		       strcmp(target, "omit") == 0 &&
			       catalog_value_get(table->chosen, key) == NULL &&
			       editor_menus_is_property(catalog_value_get_text(table->shown, key)));
	node_view_flag(view, "shared", catalog_value_get_count(table->counts, key) > 1);
}

static bool has_links(const struct catalog_value *samples)
{
	for (size_t i = 0; i < catalog_value_count(samples); i++) {
		const char *text = catalog_value_text(catalog_value_at(samples, i, NULL));

		if (text != NULL && (strstr(text, "://") != NULL || strstr(text, "www.") != NULL))
			return true;
	}
	return false;
}

/* Add a column's first cells, and say whether their links are published. */
static void add_samples(struct node_view *view, const struct catalog_value *column,
			const char *target)
{
	const struct catalog_value *samples = catalog_value_get(column, "samples");
	struct node_view *list = node_view_list(view, "samples");

	for (size_t k = 0; k < catalog_value_count(samples); k++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(samples, k, NULL)));
	node_view_flag(view, "has_downloads",
		       strncmp(target, "distribution.", strlen("distribution.")) == 0 &&
			       has_links(samples));
	node_view_flag(view, "has_unused_links",
		       catalog_one_of_words(target, "omit extra") && has_links(samples));
}

/* Add the property that a column has, or would most likely get. */
static void add_likely(const struct table *table, struct node_view *view,
		       const struct catalog_value *column, const char *target, const char *doubt)
{
	const char *likely = catalog_value_get_text(column, "recognised");
	struct node_view *list;

	if (strcmp(target, "extra") == 0 && editor_menus_is_property(doubt)) {
		likely = doubt;
		node_view_flag(view, "is_vague", true);
	} else if (strcmp(target, "omit") != 0) {
		likely = target;
	} else if (strcmp(doubt, "price") == 0) {
		likely = "fee";
	}
	if (editor_menus_is_property(likely)) {
		node_view_text(list = node_view_map(view, "likely"), "value", likely);
		node_view_flag(list, "selected", likely == target);
		editor_menus_add_label(table->page, list, likely);
	}
}

static void add_column(const struct table *table, struct node_view *view,
		       const struct catalog_value *column, size_t i)
{
	char room[KEY_BYTES], shown[KEY_BYTES], property[80];
	const char *key = key_of(column, room), *target = target_of(table, column, shown);
	const char *doubt = doubt_of(table->description, column);
	const char *replaced = catalog_value_get_text(table->replacements, key);
	const char *old =
		catalog_value_get_text(catalog_value_get(table->description, "replaced"), key);
	bool decides = editor_description_find(table->description, "deciding", "key", key) != NULL;
	size_t len = !table->is_review && strcmp(replaced, "visibility") != 0
			     ? strcspn(replaced, "@")
			     : 0;
	struct catalog_value *language =
		replaced[len] == '@' ? catalog_value_new_string(replaced + len + 1) : NULL;
	bool is_open = strcmp(target, "omit") == 0 &&
		       (table->is_review ? is_question(table, doubt)
					 : catalog_one_of_words(doubt, "filled asked"));

	node_view_copy(view, column, "name sheet order hidden names more_values");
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
		/* In the review, a margin or a cost would look like a changed price. */
		node_view_flag(view, "needs_answer",
			       strcmp(target, "fee") == 0 &&
				       !catalog_value_get_bool(column, "names_price"));
	}
	node_view_flag(view, "gives_terms", catalog_reader_target_gives_terms(target));
	node_view_text(view, "target", is_open && len == 0 ? "" : target);
	node_view_text(view, "doubt", doubt);
	node_view_text(view, "asks", question_of(table->description, key));
	node_view_text(view, "place", place_of(table, column));
	node_view_text(view, "reason",
		       strcmp(target, "omit") == 0 ? reason_of(table, column, key) : "");
	node_view_flag(view, "asks_price",
		       strcmp(doubt, "price") == 0 && is_question(table, doubt));
	add_samples(view, column, target);
	node_view_flag(view, "decides", decides);
	node_view_flag(view, "gives_access",
		       decides || catalog_value_get_bool(column, "gives_access"));
	add_few_values(view, table->description, key);
	node_view_flag(view, "is_again", /* in another sheet */
		       editor_description_column(table->description, key) != column);
	node_view_flag(view, "groups_rows",
		       strcmp(key, catalog_value_get_text(table->layout, "group")) == 0);
	node_view_flag(view, "replaces_visibility", strcmp(replaced, "visibility") == 0);
	add_choice(table, view, key, target);
	add_likely(table, view, column, target, doubt);
	if (editor_menus_is_text(target))
		add_languages(table->page, view,
			      language != NULL ? language : catalog_value_get(column, "language"));
	catalog_value_free(language);
}

/* Whether the last table has a preselected title column, which submitting the form confirms. */
static bool proposes_title(const struct table *table, const struct catalog_value *columns)
{
	const char *sheet = "";
	char room[KEY_BYTES];
	bool has_title = false;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		has_title &= strcmp(sheet, catalog_value_get_text(column, "sheet")) == 0;
		has_title |= strcmp(target_of(table, column, room), "title") == 0 &&
			     !catalog_value_get_bool(column, "mapped");
		sheet = catalog_value_get_text(column, "sheet");
	}
	return has_title;
}

/* Returns the number of questions. */
static size_t add_columns(struct node_page *page, const struct catalog_value *description,
			  const struct catalog_value *choices, bool is_review)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct table table = {
		.page = page,
		.description = description,
		.chosen = catalog_value_get(choices, "columns"),
		.shown = catalog_value_get(choices, "shown"),
		.layout = catalog_value_get(description, "layout"),
		.replacements = catalog_value_get(description, "replacements"),
		.counts = catalog_value_new_map(),
		.is_refused = strcmp(catalog_value_get_text(description, "problem"), "title") == 0,
		.is_update = is_update(description),
		.is_review = is_review};
	struct catalog_value *places = catalog_map_new();
	struct node_view *list = node_view_list(page->view, "columns");
	char room[KEY_BYTES];
	size_t questions;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key = key_of(catalog_value_at(columns, i, NULL), room);

		catalog_map_named(
			&table.counts, key,
			catalog_value_new_int(catalog_value_get_int(table.counts, key, 0) + 1));
	}
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *place = place_of(&table, catalog_value_at(columns, i, NULL));

		add_column(&table, node_view_map(list, NULL), catalog_value_at(columns, i, NULL),
			   i);
		catalog_map_count(&places, place, catalog_value_get_count(places, place) + 1);
	}
	node_view_flag(page->view, "proposes_title", proposes_title(&table, columns));
	list = node_view_map(page->view, "places");
	node_view_count(list, "doubtful", catalog_value_get_int(places, "doubtful", 0));
	node_view_count(list, "private", catalog_value_get_int(places, "private", 0));
	node_view_count(list, "public", catalog_value_get_int(places, "public", 0));
	node_view_flag(list, "omitted",
		       catalog_value_get(places, "private") != NULL ||
			       catalog_value_get(places, "doubtful") != NULL);
	node_view_count(list, "empty", catalog_value_get_int(places, "none", 0));
	questions = catalog_value_get_count(places, "doubtful");
	editor_menus_add_properties(page, page->view);
	if (table.counts == NULL || places == NULL)
		node_view_fail(page->view);
	catalog_value_free(table.counts);
	catalog_value_free(places);
	return questions;
}

/* Whether a column without known gaps gives licences. */
static bool gives_licences(const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (catalog_one_of_words(catalog_value_get_text(column, "target"),
					 "license distribution.license") &&
		    has(column, "samples") &&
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
	node_view_flag(parent, "lacks_licence", !gives_licences(description));
	node_view_flag(parent, "has_new_sheets", has(description, "new_sheets"));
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
}

static void add_sheets(struct node_view *settings, const struct catalog_value *description,
		       const struct catalog_value *layout)
{
	const struct catalog_value *sheets = catalog_value_get(description, "sheets");
	const struct catalog_value *several = catalog_value_get(layout, "sheets");
	const char *one = catalog_value_get_text(
		catalog_value_get(layout, "sheet") != NULL ? layout : description, "sheet");
	struct node_view *list = node_view_list(settings, "sheets");

	node_view_flag(settings, "has_other_sheets", catalog_value_count(sheets) > 1);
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

size_t editor_columns_add(struct node_page *page, const struct catalog_value *description,
			  const struct catalog_value *choices, bool is_review)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const char *problem = catalog_value_get_text(description, "problem");
	struct node_view *file = node_view_map(page->view, "file");
	struct node_view *settings = node_view_map(page->view, "settings");
	bool is_contract = schema_add(page->view, description);

	if (catalog_value_type(layout) != CATALOG_VALUE_MAP)
		layout = choices;
	if (catalog_value_get(description, "source") != NULL)
		add_source(page->view, description);
	node_view_copy(file, description, "format encoding_example detected sheet problem detail");
	if (catalog_value_get_bool(description, "new_encoding"))
		node_view_copy(file, description, "other_encoding other_example");
	node_view_count(file, "more", (int64_t)catalog_value_get_count(description, "more"));
	node_view_count(file, "unclear", (int64_t)catalog_value_get_count(description, "unclear"));
	node_view_copy(settings, layout, "sheet heading_row group date_order currency");
	node_view_flag(settings, "has_fees", node_layout_gives(layout, "fee"));
	node_view_flag(settings, "has_period", editor_description_has_period(description));
	node_view_flag(settings, "shows_kept", catalog_value_get_bool(layout, "shows_kept"));
	node_view_flag(settings, "hides_kept",
		       node_layout_gives(layout, "title") &&
			       (!catalog_value_get_bool(layout, "shows_kept") ||
				catalog_value_get_text(choices, "shows_kept")[0] != '\0'));
	if (catalog_value_get(description, "heading_row") != NULL)
		node_view_print(file, "heading", "%" PRIu64,
				catalog_value_get_count(description, "heading_row"));
	node_view_flag(settings, "has_heading_row",
		       catalog_value_get(layout, "heading_row") != NULL || problem[0] != '\0' ||
			       catalog_value_get(description, "heading_row") != NULL);
	node_view_flag(settings, "has_encoding",
		       catalog_value_get(description, "encoding") != NULL ||
			       catalog_value_get(choices, "encoding") != NULL);
	node_view_flag(page->view, "folds_columns",
		       is_update(description) && strcmp(problem, "title") != 0 &&
			       (problem[0] != '\0' || editor_columns_has_proposals(description)));
	node_view_flag(page->view, "opens_settings",
		       catalog_value_count(catalog_value_get(description, "sheets")) > 1 ||
			       !has(description, "columns"));
	node_view_flag(page->view, "retries",
		       problem[0] != '\0' &&
			       !catalog_one_of_words(problem, "title missing undecided"));
	add_languages(page, settings, catalog_value_get(layout, "language"));
	/* A saved encoding does not apply to a file that states its own. */
	editor_menus_add_encodings(
		page, settings,
		catalog_value_get_text(choices, "encoding")[0] != '\0'
			? catalog_value_get_text(choices, "encoding")
			: catalog_value_get_text(description, "proposed_encoding"));
	add_sheets(settings, description, layout);
	return is_contract ? 0 : add_columns(page, description, choices, is_review);
}
