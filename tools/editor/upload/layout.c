#include "tools/editor/upload/layout.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/plan.h"
#include "node/source/renamed.h"
#include "node/source/shape.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/upload/description.h"
#include "tools/editor/upload/migration.h"

static struct node_plan_input input_of(const struct editor_pass *pass,
				       const struct editor_upload_layout *origin)
{
	return (struct node_plan_input){
		.stored = origin->stored,
		.answers = origin->answers != NULL
				   ? origin->answers
				   : catalog_value_get(pass->draft->options, "choices"),
		.similar = origin->similar,
		.salt = pass->draft->id,
		.is_migrated =
			origin->adopted != NULL || catalog_value_get_bool(origin->stored, "open"),
		.is_reviewed = true,
		.notes_empty = pass->draft->kind == EDITOR_DRAFT_UPLOAD};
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

int editor_upload_layout_try(struct editor_pass *pass, const struct editor_upload_layout *origin)
{
	struct catalog_value *layout = editor_choices_merge(origin->stored, NULL), *plan = NULL;
	struct node_plan_input input = input_of(pass, origin);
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
		input.read = layout;
		if (r == 0)
			r = node_layout_plan(&input, &plan, &pass->error);
		if (r == 0)
			r = editor_pass_run(pass, catalog_value_get(plan, "layout"));
		catalog_map_drop(&plan);
	}
	catalog_value_free(layout);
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

/* If a column is missing, look for it under a new heading.  If it is found, *ret_answers has that
 * besides the draft's choices; otherwise it is NULL. */
static int find_renamed(struct editor_pass *pass, const struct editor_upload_layout *origin,
			struct node_plan_input input, const struct catalog_value *plan,
			struct catalog_value **ret_answers)
{
	struct catalog_value *answers = editor_choices_merge(input.answers, NULL);
	size_t count = catalog_value_count(catalog_value_get(answers, "columns"));
	int failure = pass->failure;
	int r = node_renamed_find(&pass->survey, origin->source,
				  &(struct catalog_reader_options){.name = pass->draft->title},
				  &input, plan, &answers);

	pass->failure = failure;
	if (catalog_value_count(catalog_value_get(answers, "columns")) == count)
		catalog_map_drop(&answers);
	*ret_answers = answers;
	return r;
}

/* A column that was recognised under its new heading needs no decision. */
static void unmark(const struct catalog_value *replaced, const struct catalog_value *answers,
		   struct catalog_value **findings)
{
	for (size_t i = 0; i < catalog_value_count(replaced); i++) {
		const char *key;

		(void)catalog_value_at(replaced, i, &key); /* only for the key */
		if (catalog_value_get(catalog_value_get(answers, "columns"), key) != NULL)
			node_plan_answers_put(findings, "marks", key, catalog_value_new_string(""));
	}
}

int editor_upload_layout_make(struct editor_pass *pass, const struct editor_upload_layout *origin,
			      struct catalog_value **findings)
{
	struct node_plan_input input = input_of(pass, origin);
	bool is_first = !node_layout_is_closed(origin->stored);
	struct catalog_value *layout = NULL, *plan = NULL, *answers = NULL;
	int r = editor_upload_layout_try(pass, origin);

	if (r == 0 && origin->stored == NULL && !input.is_migrated && pass->failure == 0 &&
	    catalog_value_count(catalog_value_get(pass->description, "columns")) > 0)
		r = editor_pass_check(pass);
	if (r == 0 && is_first && !input.is_migrated)
		r = suggest(pass);
	if (r == 0)
		input.read = layout = catalog_map_check(&r, catalog_value_clone(pass->layout));
	if (r == 0 && origin->adopted != NULL)
		r = editor_migration_follow(pass, origin->adopted, layout);
	input.description = pass->description;
	input.is_stopped = pass->failure != 0;
	if (r == 0)
		r = node_layout_plan(&input, &plan, &pass->error);
	if (r == 0 && !is_first && input.is_stopped && origin->answers == NULL)
		r = find_renamed(pass, origin, input, plan, &answers);
	if (r == 0 && answers != NULL) {
		struct editor_upload_layout renamed = *origin;

		renamed.answers = answers;
		r = editor_upload_layout_make(pass, &renamed, findings);
		unmark(catalog_value_get(plan, "replaced"), answers, findings);
	} else if (r == 0) {
		struct catalog_value *before = *findings;

		/* The reading that follows finds out whether a missing column stops it. */
		catalog_value_free(catalog_value_take(plan, "missing"));
		/* Only this reading checks the rows, because the next one has a closed layout. */
		if (origin->source == NULL && catalog_value_get(pass->description, "rows") != NULL)
			catalog_map_value(
				&before, "rows",
				catalog_value_clone(catalog_value_get(pass->description, "rows")));
		*findings = before != NULL ? editor_choices_merge(before, plan) : NULL;
		catalog_value_free(before);
	}
	catalog_value_free(layout);
	catalog_value_free(plan);
	catalog_value_free(answers);
	if (*findings == NULL)
		return -ENOMEM;
	return r != 0 || !is_first ? r : pass->failure;
}
