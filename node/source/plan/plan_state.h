/* node/source/plan/plan_state.h - the state that the parts of the planner (plan.h) share. */
#ifndef NODE_SOURCE_PLAN_PLAN_STATE_H
#define NODE_SOURCE_PLAN_PLAN_STATE_H

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/reader/core/target.h"
#include "node/source/plan/plan.h"

#define NODE_PLAN_FEW_VALUES 12

#define NODE_PLAN_EACH(planner, c)                                                                 \
	for (struct node_layout_column *c = (planner)->layout.columns; (c) != NULL; (c) = (c)->next)

struct node_planner {
	const struct node_plan_input *in;
	struct node_layout layout, stored;
	struct node_layout_column **file; /* those of the layout that the file has, in its order */
	size_t file_count;
	struct catalog_value *owned; /* a list of what the layout borrows */
	struct catalog_value *plan;  /* as in catalog/base/map.h */
	struct node_error *error;
	bool is_first; /* the stored layout is not closed */
};

/* Decode the layouts, and attach the description to the columns. */
void node_layout_changes_open(struct node_planner *p, const struct node_plan_input *input);

/* Apply the answers about settings and targets, about roles, or about values. */
void node_plan_answers_columns(struct node_planner *p);
void node_plan_answers_roles(struct node_planner *p);
void node_plan_answers_values(struct node_planner *p);

/* Update the states of the columns, before and after the file was read. */
void node_plan_columns_follow_answers(struct node_planner *p);
void node_plan_columns_follow_file(struct node_planner *p);

/* Why reading depends on a column that the file lacks: a role of node_layout_changes(), or NULL. */
const char *node_layout_changes_missing(struct node_planner *p,
					const struct node_layout_column *column);

/* Whether most values of a column are sentences, and not categories. */
bool node_layout_changes_is_free_text(const struct node_layout_column *column);

/* Give a new column the meanings of the missing deciding column whose values it has. */
void node_plan_columns_keep_meanings(struct node_planner *p, struct node_layout_column *column);

/* Add the members of node_layout_changes() to the plan, and release the rest of the state.  Returns
 * the plan; NULL after an error. */
struct catalog_value *node_layout_changes_close(struct node_planner *p);

static inline bool node_plan_is(const struct catalog_value *map, const char *key, const char *text)
{
	return strcmp(catalog_value_get_text(map, key), text) == 0;
}

static inline bool node_plan_is_unlisted(const struct node_layout_column *column)
{
	return column->target[0] == '\0';
}

static inline bool node_plan_is_omitted(const struct node_layout_column *column)
{
	return strcmp(column->target, "omit") == 0;
}

static inline bool node_plan_decides(const struct node_layout_column *column)
{
	return column->role != NODE_LAYOUT_PLAIN || column->values != NULL;
}

/* The purpose that a column permits or prohibits, or NULL. */
static inline const char *node_plan_purpose(const struct node_layout_column *column)
{
	return strncmp(column->target, "purpose.", strlen("purpose.")) == 0
		       ? column->target + strlen("purpose.")
		       : NULL;
}

/* Whether the rules for new sources apply, which would change published listings. */
static inline bool node_plan_checks_rows(const struct node_planner *p)
{
	return p->is_first && !p->in->is_migrated && (!p->in->adopts || p->in->is_rebuilt);
}

/* Whether the heading of an unpublished column is about terms, and it has values. */
static inline bool node_plan_brings_terms(const struct node_layout_column *column)
{
	return column->has_values && catalog_reader_target_gives_terms(catalog_value_get_text(
					     column->described, "recognised"));
}

/* Whether the reader omits a column of a data contract. */
static inline bool node_plan_is_classified(const struct node_layout_column *column)
{
	return catalog_value_get_bool(column->described, "internal") &&
	       catalog_value_get(column->described, "grant") != NULL &&
	       node_plan_is(column->described, "target", "omit");
}

#endif
