#include "tools/editor/upload/layout.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/upload/description.h"
#include "tools/editor/upload/migration.h"
#include "tools/source/accepted.h"
#include "node/source/layout.h"
#include "node/source/layout_propose.h"
#include "node/source/shape.h"

static const struct catalog_value *choices_of(const struct editor_pass *pass)
{
	return catalog_value_get(pass->draft->options, "choices");
}

/* Drop the stored settings that cannot apply because the file was saved in another way. */
static void suit_file(const struct catalog_value *description, struct catalog_value *layout)
{
	const char *sheet = catalog_value_get_text(layout, "sheet");

	if (strncmp(catalog_value_get_text(description, "encoding"), "UTF-", 4) == 0)
		catalog_value_free(catalog_value_take(layout, "encoding"));
	if (catalog_value_count(catalog_value_get(description, "sheets")) < 2 &&
	    strcmp(sheet, "all") != 0 &&
	    editor_description_find(description, "sheets", "name", sheet) == NULL)
		catalog_value_free(catalog_value_take(layout, "sheet"));
}

/* Whether the user has given the property of a target to a column. */
static bool is_reassigned(const struct catalog_value *chosen, const char *target)
{
	size_t len = strcspn(target, "@");

	for (size_t i = 0; i < catalog_value_count(chosen); i++) {
		const char *other = catalog_value_text(catalog_value_at(chosen, i, NULL));

		if (other != NULL && strcspn(other, "@") == len && strncmp(other, target, len) == 0)
			return strcmp(target, "omit") != 0 && strcmp(target, "extra") != 0;
	}
	return false;
}

/* Remove the columns that the file lacks, except stored ones that the user has not replaced. */
static int prune(const struct editor_pass *pass, const struct catalog_value *stored,
		 struct catalog_value *layout)
{
	struct catalog_value *columns = catalog_value_take(layout, "columns");

	for (size_t i = catalog_value_count(columns); i-- > 0;) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));

		if (editor_description_column(pass->description, key) == NULL &&
		    (!node_layout_is_closed(stored) || node_layout_target(stored, key) == NULL ||
		     (!catalog_reader_target_gives_terms(target) &&
		      is_reassigned(catalog_value_get(choices_of(pass), "columns"), target))))
			catalog_value_free(catalog_value_take(columns, key));
	}
	return columns != NULL ? catalog_value_set(layout, "columns", columns) : 0;
}

int editor_upload_layout_try(struct editor_pass *pass, const struct editor_upload_layout *origin)
{
	struct catalog_value *layout = editor_choices_merge(origin->stored, NULL);
	int r = layout == NULL ? -ENOMEM : 0;

	if (r == 0)
		suit_file(origin->first, layout);
	if (!node_layout_is_closed(origin->stored))
		catalog_map_put(&r, layout, "open", catalog_value_new_bool(true));
	/* A recalled sheet or encoding gives other headings, which have their own saved settings.
	 */
	for (int i = 0; r == 0 && i < (origin->adopted != NULL ? 2 : 1); i++) {
		if (origin->stored == NULL)
			r = editor_migration_recall(pass, origin->adopted != NULL, layout);
		if (r == 0)
			r = editor_choices_apply(choices_of(pass), layout);
		if (r == 0)
			r = editor_pass_run(pass, layout);
	}
	catalog_value_free(layout);
	return r;
}

/* If the file is a new version of the similar list after all, its secrets must still be kept. */
static int keep_back(const struct editor_pass *pass, const struct catalog_value *similar,
		     struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(similar, "columns");
	const struct catalog_value *visibility = catalog_value_get(similar, "visibility");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));

		if (strcmp(target, "omit") == 0 &&
		    strcmp(catalog_value_get_text(editor_description_column(pass->description, key),
						  "target"),
			   "title") != 0)
			r = node_layout_set_column(layout, key, target);
	}
	if (visibility != NULL && catalog_value_get(layout, "visibility") == NULL &&
	    editor_description_column(pass->description,
				      catalog_value_get_text(visibility, "column")) != NULL)
		catalog_map_put(&r, layout, "visibility", catalog_value_clone(visibility));
	return r;
}

static bool was_empty(const struct catalog_value *stored, const char *key)
{
	return catalog_values_contain_text(catalog_value_get(stored, "empty"), key);
}

static const char *mark_of(const struct catalog_value *column, const struct catalog_value *stored)
{
	const char *key = catalog_value_get_text(column, "key");
	const char *target = node_layout_target(stored, key);

	/* A published column of a data contract has a new classification. */
	if (catalog_value_get(column, "grant") != NULL && target != NULL &&
	    strcmp(target, "omit") != 0 &&
	    strcmp(catalog_value_get_text(column, "target"), "omit") == 0)
		return "new";
	if (was_empty(stored, key))
		return "filled";
	if (node_layout_is_closed(stored))
		return target != NULL ? "" : "new";
	if (catalog_value_get_bool(column, "mapped"))
		return "saved";
	if (catalog_value_count(catalog_value_get(column, "samples")) == 0 ||
	    catalog_value_get_bool(column, "release"))
		return "";
	if (catalog_value_get_bool(column, "guessed"))
		return "guessed";
	return strcmp(catalog_value_get_text(column, "target"), "extra") == 0 ? "unknown" : "";
}

/* Whether the known columns of a file are still where the layout recorded them. */
static bool has_same_order(const struct catalog_value *positions,
			   const struct catalog_value *columns)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++)
		if (catalog_value_get_int(
			    positions,
			    catalog_value_get_text(catalog_value_at(columns, i, NULL), "key"),
			    (int64_t)i) != (int64_t)i)
			return false;
	return true;
}

/* The stored position of column i; -1 if it is new or there is none. */
static int64_t position_of(const struct catalog_value *positions,
			   const struct catalog_value *columns, size_t i)
{
	return catalog_value_get_int(
		positions, catalog_value_get_text(catalog_value_at(columns, i, NULL), "key"), -1);
}

/* Whether column i is where old was: at its index, or between its neighbours if others moved. */
static bool has_place_of(const struct catalog_value *positions, const struct catalog_value *columns,
			 size_t i, const char *old)
{
	int64_t at = catalog_value_get_int(positions, old, -1);

	if (at == (int64_t)i && has_same_order(positions, columns))
		return true;
	return at >= 0 &&
	       (i == 0 ? at == 0 : at > 0 && position_of(positions, columns, i - 1) == at - 1) &&
	       (i + 1 < catalog_value_count(columns)
			? position_of(positions, columns, i + 1) == at + 1
			: (size_t)at + 1 == catalog_value_count(positions));
}

/* The key of the new column with the meaning of a missing one, or in its place; NULL if there is
 * none.  The reader's guess does not rule out the place, because the user may have overruled it
 * before, unless the column would lose its restrictions or is not for publication. */
static const char *find_replacement(const struct editor_pass *pass,
				    const struct editor_upload_layout *origin, const char *old,
				    const char *property, bool by_place)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	const struct catalog_value *positions = catalog_value_get(origin->stored, "positions");
	bool is_visibility = strcmp(property, "visibility") == 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");
		const char *guess = catalog_value_get_text(
			editor_description_column(origin->first, key), "target");
		bool may_replace =
			catalog_reader_target_gives_terms(guess)
				? catalog_reader_target_gives_terms(property)
				: strcmp(guess, "omit") != 0 || strcmp(property, "identifier") == 0;

		if (node_layout_target(pass->layout, key) != NULL ||
		    catalog_value_get_bool(column, "internal"))
			continue;
		if (by_place        ? may_replace && has_place_of(positions, columns, i, old)
		    : is_visibility ? catalog_value_get_bool(column, "withholds")
				    : strcmp(guess, property) == 0 && strcmp(guess, "extra") != 0)
			return key;
	}
	return NULL;
}

/* The terms that an undecided column seems to give, unless another one gives them; or NULL. */
static const char *suggest_terms(const struct editor_pass *pass,
				 const struct editor_upload_layout *origin,
				 const struct catalog_value *layout, const char *key)
{
	const char *target = node_layout_target(layout, key);
	const char *guess =
		catalog_value_get_text(editor_description_column(origin->first, key), "target");

	if (target != NULL && (strcmp(target, "omit") != 0 || !was_empty(layout, key)))
		return NULL;
	return editor_description_has_values(pass->description, key) &&
			       catalog_reader_target_gives_terms(guess) &&
			       !node_layout_gives(layout, guess)
		       ? guess
		       : NULL;
}

/* Suggest replacements for missing columns, and the meaning of new ones with terms.  If the file
 * can be read, list the new columns as omitted, so that they are new only once. */
static int settle_new_columns(struct editor_pass *pass, const struct editor_upload_layout *origin,
			      struct catalog_value *layout, struct catalog_value **findings)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	int r = 0;
	struct catalog_value *changes =
		catalog_map_check(&r, node_layout_changes(layout, pass->description));
	struct catalog_value *replacements = catalog_value_new_map(),
			     *replaced = catalog_value_new_map();
	const struct catalog_value *missing =
		pass->failure != 0 ? catalog_value_get(changes, "missing") : NULL;

	/* The first round matches by meaning, and the second matches the rest by place. */
	for (size_t i = 0, count = catalog_value_count(missing); i < 2 * count; i++) {
		const struct catalog_value *item = catalog_value_at(missing, i % count, NULL);
		const char *old = catalog_value_get_text(item, "column"), *key;
		const char *role = catalog_value_get_text(item, "role");
		const char *target =
			strcmp(role, "visibility") == 0 ? role : node_layout_target(layout, old);
		char property[80];

		if (strcmp(role, "hold") == 0 || target == NULL ||
		    catalog_values_contain_text(replaced, old))
			continue;
		(void)snprintf(property, sizeof property, "%.*s", (int)strcspn(target, "@"),
			       target);
		key = find_replacement(pass, origin, old, property, i >= count);
		if (key == NULL || (i >= count && catalog_value_get(replaced, key) != NULL))
			continue;
		catalog_map_named(&replacements, key, catalog_value_new_string(target));
		catalog_map_named(&replaced, key, catalog_value_new_string(old));
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");
		const char *terms = suggest_terms(pass, origin, layout, key);

		if (terms != NULL && node_layout_is_closed(origin->stored) &&
		    catalog_value_get(replacements, key) == NULL)
			catalog_map_named(&replacements, key, catalog_value_new_string(terms));
		if (catalog_value_count(missing) == 0 && node_layout_target(layout, key) == NULL)
			r = node_layout_set_column(layout, key, "omit");
		if (r == 0 && !catalog_values_contain(catalog_value_get(origin->stored, "holds"),
						      catalog_value_get(column, "key")))
			r = node_layout_propose_accepted(layout, column, NODE_LAYOUT_NEW);
	}
	catalog_map_value(findings, "replacements", replacements);
	catalog_map_value(findings, "replaced", replaced);
	catalog_value_free(changes);
	return r;
}

/* Record the columns of terms that have gone without a replacement.  They leave the layout, because
 * omitting them would lift the restrictions that they gave. */
static int note_lost(const struct editor_pass *pass, const struct catalog_value *stored,
		     struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(stored, "columns");
	const struct catalog_value *lost = catalog_value_get(stored, "lost");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(lost); i++) {
		const char *property = catalog_value_text(catalog_value_at(lost, i, NULL));

		r = node_layout_set_listed(layout, "lost", property,
					   !node_layout_gives(layout, property));
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		const char *now = node_layout_target(layout, key), *dot = strchr(target, '.');
		char property[80];

		if (!catalog_reader_target_gives_terms(target) || now == NULL ||
		    strcmp(now, "omit") != 0 || node_layout_describes(pass->description, key))
			continue;
		target = dot != NULL ? dot + 1 : target;
		(void)snprintf(property, sizeof property, "%.*s", (int)strcspn(target, "@"),
			       target);
		r = node_layout_set_column(layout, key, "");
		if (r == 0 && !was_empty(stored, key) && !node_layout_gives(layout, property))
			r = node_layout_set_listed(layout, "lost", property, true);
	}
	return r;
}

/* Record the columns to ask about when they get a value.  An omitted one stays until the user has
 * decided it.  A published column that has gone is reported once, and then counts as empty. */
static int note_empty(const struct editor_pass *pass, const struct catalog_value *stored,
		      struct catalog_value *layout, struct catalog_value **findings)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	const struct catalog_value *chosen = catalog_value_get(choices_of(pass), "columns");
	struct catalog_value *gone = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		bool is_omitted = strcmp(target, "omit") == 0, is_empty = was_empty(stored, key);

		if (catalog_value_get_text(chosen, key)[0] != '\0')
			continue;
		if (editor_description_has_values(pass->description, key)) {
			is_empty = is_empty && is_omitted;
		} else if (editor_description_column(pass->description, key) != NULL) {
			is_empty =
				is_empty || is_omitted || node_layout_target(stored, key) == NULL;
		} else if (!is_empty && !is_omitted && pass->failure == 0 &&
			   !catalog_reader_target_gives_terms(target) &&
			   !node_layout_describes(pass->description, key)) {
			catalog_map_push(&r, gone, catalog_value_new_string(key));
			is_empty = true;
		}
		if (r == 0)
			r = node_layout_set_listed(layout, "empty", key, is_empty);
	}
	catalog_map_value(findings, "gone", gone);
	return r;
}

struct input {
	struct editor_pass *pass;
	struct editor_listings *listings;
};

static int ask_node(void *arg, struct catalog_value *request, struct catalog_value **ret_answer)
{
	const struct input *input = arg;

	return editor_listings_call(input->listings, request, ret_answer, &input->pass->error);
}

static int read_input(void *arg, const struct catalog_value *layout, node_reader_read_each each,
		      void *each_arg)
{
	struct editor_pass *pass = ((struct input *)arg)->pass;
	int r;

	pass->each = each;
	pass->each_arg = each_arg;
	r = editor_pass_run(pass, layout); /* an invalid file gives no plan, and saves no layout */
	pass->each = NULL;
	return r;
}

/* Mark the columns, and let the new ones hold rows. */
static int mark_columns(const struct editor_pass *pass, const struct catalog_value *stored,
			struct catalog_value *layout, struct catalog_value **findings)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	struct catalog_value *marks = catalog_value_new_map();
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");

		catalog_map_named(&marks, key, catalog_value_new_string(mark_of(column, stored)));
		if (node_layout_is_closed(stored) &&
		    (node_layout_target(stored, key) == NULL ||
		     (was_empty(stored, key) &&
		      strcmp(node_layout_target(stored, key), "omit") == 0) ||
		     catalog_values_contain(catalog_value_get(stored, "added"),
					    catalog_value_get(column, "key"))) &&
		    catalog_value_get_bool(column, "withholds"))
			r = node_layout_set_hold(layout, key, true);
	}
	catalog_map_value(findings, "marks", marks);
	return r;
}

/* A row must not be published without its restriction just because the column is not.  So an
 * undecided column of restrictions holds rows once it is omitted, until the user turns that off. */
static int hold_omitted(const struct editor_pass *pass, const struct editor_upload_layout *origin,
			bool migrates, struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	const struct catalog_value *chosen = catalog_value_get(choices_of(pass), "columns");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key = catalog_value_get_text(catalog_value_at(columns, i, NULL), "key");
		const char *target = node_layout_target(layout, key),
			   *choice = catalog_value_get_text(chosen, key);
		bool is_access =
			strcmp(catalog_value_get_text(editor_description_column(origin->first, key),
						      "target"),
			       "accessRights") == 0;
		bool is_chosen = strcmp(choice, "omit") == 0;

		if ((target != NULL && strcmp(target, "omit") != 0) ||
		    (!is_chosen && (migrates || choice[0] != '\0')) ||
		    (node_layout_target(origin->stored, key) != NULL &&
		     !was_empty(origin->stored, key)))
			continue;
		r = tools_accepted_hold(layout, pass->description, key, is_chosen || is_access);
	}
	return r;
}

/* A new source has nothing to withdraw, so a value that is left unticked counts as not public. */
static int decide_values(const struct editor_pass *pass, struct catalog_value *layout)
{
	const char *key = catalog_value_get_text(catalog_value_get(layout, "visibility"), "column");
	const struct catalog_value *values;
	struct catalog_value *changes;
	int r = 0;

	changes = catalog_map_check(&r, node_layout_changes(layout, pass->description));
	values = catalog_value_get(changes, "new_values");
	for (size_t i = 0; r == 0 && i < catalog_value_count(values); i++)
		if (key[0] != '\0' &&
		    node_layout_has_key(
			    catalog_value_get_text(catalog_value_at(values, i, NULL), "column"),
			    key))
			r = node_layout_set_value(
				layout,
				catalog_value_get_text(catalog_value_at(values, i, NULL), "value"),
				false);
	catalog_value_free(changes);
	return r;
}

/* Read the file again with the suggested sheets and grouping. */
static int suggest(struct editor_pass *pass)
{
	struct catalog_value *layout = catalog_value_clone(pass->layout);
	int r = layout != NULL ? 0 : -ENOMEM;

	while (r == 0 && pass->failure == 0 &&
	       (r = node_shape_suggest(layout, pass->description)) == 1)
		r = editor_pass_run(pass, layout);
	catalog_value_free(layout);
	return r;
}

int editor_upload_layout_make(struct editor_pass *pass, struct editor_listings *listings,
			      const struct editor_upload_layout *origin,
			      struct catalog_value **findings)
{
	bool migrates = origin->adopted != NULL || catalog_value_get_bool(origin->stored, "open");
	struct catalog_value *layout;
	int r = editor_upload_layout_try(pass, origin);

	if (r == 0 && origin->stored == NULL && !migrates && pass->failure == 0 &&
	    catalog_value_count(catalog_value_get(pass->description, "columns")) > 0)
		r = editor_pass_check(pass);
	if (r == 0 && !node_layout_is_closed(origin->stored) && !migrates)
		r = suggest(pass);
	if (r != 0)
		return r;
	layout = node_layout_is_closed(origin->stored)
			 ? catalog_value_clone(pass->layout)
			 : node_layout_propose(pass->description, pass->layout,
					       migrates ? NODE_LAYOUT_MIGRATED : NODE_LAYOUT_NEW);
	r = layout == NULL ? -ENOMEM : keep_back(pass, origin->similar, layout);
	if (r == 0)
		r = mark_columns(pass, origin->stored, layout, findings);
	if (r == 0 && origin->adopted != NULL)
		r = editor_migration_follow(pass, listings, origin->adopted, layout);
	if (r == 0)
		r = editor_choices_apply(choices_of(pass), layout);
	if (r == 0 && node_layout_is_closed(origin->stored))
		r = node_layout_replace(layout, origin->stored, pass->description);
	if (r == 0)
		r = hold_omitted(pass, origin, migrates, layout);
	if (r == 0)
		r = editor_choices_apply_visibility(choices_of(pass), layout);
	if (r == 0)
		r = prune(pass, origin->stored, layout);
	if (r == 0 && node_layout_is_closed(origin->stored))
		r = note_lost(pass, origin->stored, layout);
	if (r == 0)
		r = settle_new_columns(pass, origin, layout, findings);
	if (r == 0 && pass->draft->kind == EDITOR_DRAFT_UPLOAD)
		r = note_empty(pass, origin->stored, layout, findings);
	if (r == 0 && node_layout_is_closed(origin->stored))
		r = tools_accepted_complete(
			&(struct tools_accepted_input){origin->source, ask_node, read_input,
						       &(struct input){pass, listings}},
			layout);
	if (r == 0 && origin->stored == NULL && !migrates)
		r = decide_values(pass, layout);
	if (r == 0)
		r = node_layout_add_headings(layout, pass->description);
	catalog_map_value(findings, "layout", layout);
	if (*findings == NULL)
		return -ENOMEM;
	return r != 0 || node_layout_is_closed(origin->stored) ? r : pass->failure;
}
