#include "tools/editor/upload/choices.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/plan/plan.h"
#include "node/source/question.h"

/* Maps are merged down to a depth, and replaced below it. */
// NOLINTNEXTLINE(misc-no-recursion): the depth of a value is limited
static struct catalog_value *merge(const struct catalog_value *choices,
				   const struct catalog_value *changes, int depth)
{
	struct catalog_value *merged = catalog_value_type(choices) == CATALOG_VALUE_MAP
					       ? catalog_value_clone(choices)
					       : catalog_value_new_map();

	for (size_t i = 0; merged != NULL && i < catalog_value_count(changes); i++) {
		const char *key;
		const struct catalog_value *change = catalog_value_at(changes, i, &key);

		if (catalog_value_type(change) == CATALOG_VALUE_MAP && depth > 0)
			catalog_map_named(&merged, key,
					  merge(catalog_value_get(merged, key), change, depth - 1));
		else if (catalog_value_type(change) != CATALOG_VALUE_NULL)
			catalog_map_named(&merged, key, catalog_value_clone(change));
		else
			catalog_value_free(catalog_value_take(merged, key));
	}
	return merged;
}

struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes)
{
	return merge(choices, changes, 2); /* the terms of a meaning are one answer */
}

static const char *text_in(const struct catalog_value *map, const char *member, const char *key)
{
	return catalog_value_get_text(catalog_value_get(map, member), key);
}

/* A stored filter does not depend on targets, and a suggested target comes with its own rules. */
static bool loses_filter(const struct catalog_value *description,
			 const struct catalog_value *changes, const char *key)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const char *target = text_in(changes, "columns", key);

	return target[0] != '\0' && strcmp(target, "none") != 0 &&
	       strcmp(target, text_in(description, "replacements", key)) != 0 &&
	       (strcmp(text_in(description, "source", "state"), "saved") != 0 ||
		text_in(description, "marks", key)[0] != '\0') &&
	       (strcmp(text_in(layout, "visibility", "column"), key) == 0 ||
		catalog_values_contain_text(catalog_value_get(layout, "holds"), key));
}

struct catalog_value *editor_choices_filters(const struct catalog_value *description,
					     const struct catalog_value *changes)
{
	const struct catalog_value *deciding = catalog_value_get(description, "deciding");
	struct catalog_value *answers = catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(deciding); i++) {
		const struct catalog_value *column = catalog_value_at(deciding, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");
		const char *key = catalog_value_get_text(column, "key");

		if (!loses_filter(description, changes, key))
			continue;
		node_plan_answers_put(&answers, "holds", key, catalog_value_new_bool(true));
		for (size_t k = 0; k < catalog_value_count(values); k++) {
			const struct catalog_value *value = catalog_value_at(values, k, NULL);
			const char *meaning = catalog_value_get_text(value, "meaning");
			char cell[NODE_QUESTION_SUBJECT_MAX];

			(void)snprintf(cell, sizeof cell, "%s=%s", key, /* it fits */
				       catalog_value_get_text(value, "value"));
			if (catalog_one_of_words(meaning, "none private")) /* terms stay */
				node_plan_answers_put(
					&answers, "accepted", cell,
					catalog_value_new_bool(strcmp(meaning, "private") != 0));
		}
	}
	return answers;
}
