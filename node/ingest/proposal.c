#include "node/ingest/proposal.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "node/ingest/belonging.h"

struct catalog_value *node_ingest_proposal_headings(const struct node_ingest_planning *p,
						    const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(p->survey.description, "columns");
	struct catalog_value *copy =
		layout != NULL ? catalog_value_clone(layout) : catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		node_plan_answers_put(
			&copy, "headings", catalog_value_get_text(column, "key"),
			catalog_value_new_string(catalog_value_get_text(column, "name")));
	}
	return copy;
}

/* Remove the columns that the input lacks from a member of a map. */
static void keep_described(struct catalog_value **map, const char *name,
			   const struct catalog_value *description)
{
	struct catalog_value *columns = *map != NULL ? catalog_value_take(*map, name) : NULL;

	for (size_t i = catalog_value_count(columns); i-- > 0;) {
		const char *key;

		(void)catalog_value_at(columns, i, &key); /* only for the key */
		if (!node_layout_describes(description, key))
			catalog_value_free(catalog_value_take(columns, key));
	}
	if (catalog_value_count(columns) > 0)
		catalog_map_value(map, name, columns);
	else
		catalog_value_free(columns);
}

static bool is_mapped_again(const struct node_ingest *run, const char *saved)
{
	size_t len = (size_t)(strrchr(saved, '=') - saved) + 1;

	for (size_t i = run->saved_count; i < run->columns.count; i++)
		if (strncmp(saved, run->columns.maps[i], len) == 0)
			return true;
	return false;
}

/* The saved and the given choices, as far as they concern this input. */
static int gather_answers(struct node_ingest_planning *p)
{
	const struct catalog_value *description = p->survey.description;
	struct node_ingest *run = p->survey.run;
	struct catalog_value *named = node_ingest_proposal_headings(p, NULL);
	int r;

	for (size_t i = 0; run->is_unattended && i < run->saved_count; i++)
		if (!is_mapped_again(run, run->columns.maps[i]))
			node_ingest_given_map(named, run->columns.maps[i], &p->answers);
	r = named != NULL ? node_ingest_given_answers(run->given, named, &p->answers)
			  : node_ingest_state_no_memory(run);
	catalog_value_free(named);
	keep_described(&p->answers, "columns", description);
	keep_described(&p->answers, "holds", description);
	if (r == 0 && p->answers != NULL &&
	    !node_layout_describes(description, catalog_value_get_text(p->answers, "visibility")))
		catalog_value_free(catalog_value_take(p->answers, "visibility"));
	return r;
}

/* The open layout from which the proposals start.  The caller owns it; NULL when out of memory. */
static struct catalog_value *start_layout(const struct catalog_value *earlier,
					  const struct catalog_value *description)
{
	static const char *const dropped[] = {"several",  "visibility", "holds",   "accepted",
					      "meanings", "added",      "retired", "empty",
					      "lost",     "missing",    "gone",    "waiting"};
	struct catalog_value *layout =
		earlier != NULL ? catalog_value_clone(earlier) : catalog_map_new();

	for (size_t i = 0; layout != NULL && i < COUNT(dropped); i++)
		catalog_value_free(catalog_value_take(layout, dropped[i]));
	keep_described(&layout, "columns", description);
	keep_described(&layout, "headings", description);
	keep_described(&layout, "positions", description);
	catalog_map_bool(&layout, "open", true);
	catalog_map_bool(&layout, "grouped", true);
	return layout;
}

/* A heading may only resemble one that decides, as "Used in a publication?" does.  Its "No" then
 * gets no meaning, so that the rows wait and their listings stay.  Returns 0, -ENOMEM. */
static int doubt_guesses(struct node_ingest_planning *p)
{
	const struct catalog_value *columns = catalog_value_get(p->survey.description, "columns");
	const struct catalog_value *meanings = catalog_value_get(p->answers, "meanings");
	struct node_layout layout;

	node_layout_codec_decode(p->survey.layout, &layout);
	for (struct node_layout_column *c = layout.columns; c != NULL; c = c->next) {
		const struct catalog_value *described = catalog_values_find(columns, "key", c->key);

		if (c->role != NODE_LAYOUT_HOLDS || !catalog_value_get_bool(described, "guessed") ||
		    !catalog_value_get_bool(described, "withholds") ||
		    catalog_value_get(catalog_value_get(p->answers, "holds"), c->key) != NULL ||
		    catalog_value_get(p->answers, "cells") != NULL)
			continue;
		c->is[NODE_LAYOUT_ADDED] = true;
		for (struct node_layout_value **at = &c->values; *at != NULL;) {
			const struct node_layout_value *value = *at;

			if (value->meaning == NODE_LAYOUT_PRIVATE &&
			    catalog_access_is_yes_or_no(value->text) &&
			    catalog_value_get(catalog_value_get(meanings, c->key), value->text) ==
				    NULL)
				*at = value->next;
			else
				at = &(*at)->next;
		}
	}
	return node_layout_codec_store(&layout, p->survey.layout);
}

/* The reader takes "COLUMN=" for a choice, and would keep an unknown column.  Returns 0, -ENOMEM.
 */
static int omit_forgotten(struct node_ingest_planning *p)
{
	const struct catalog_value *answers = catalog_value_get(p->answers, "columns");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(answers); i++) {
		const char *key, *answer = catalog_value_text(catalog_value_at(answers, i, &key));
		const char *target = node_layout_target(p->survey.layout, key);

		if (strcmp(answer, "unlisted") == 0 && target != NULL &&
		    strcmp(target, "extra") == 0)
			r = node_layout_set_column(p->survey.layout, key, "omit");
	}
	return r;
}

/* Put the earlier roles and meanings over the proposed ones.  Returns 0, -ENOMEM. */
static int restore_decisions(struct node_ingest_planning *p, const struct catalog_value *earlier)
{
	const struct catalog_value *holds = catalog_value_get(p->answers, "holds");
	struct node_layout old, now;
	int r;

	node_layout_codec_decode(earlier, &old);
	node_layout_codec_decode(p->survey.layout, &now);
	for (const struct node_layout_column *c = old.columns; c != NULL; c = c->next) {
		struct node_layout_column *column;

		if (node_layout_target(p->survey.layout, c->key) == NULL ||
		    (catalog_value_get(holds, c->key) != NULL &&
		     !catalog_value_get_bool(holds, c->key)) ||
		    strcmp(catalog_value_get_text(catalog_value_get(p->answers, "columns"), c->key),
			   "unlisted") == 0)
			continue;
		column = node_layout_column(&now, c->key);
		for (struct node_layout_column *other = now.columns;
		     c->role == NODE_LAYOUT_VISIBILITY && other != NULL; other = other->next)
			if (other->role == NODE_LAYOUT_VISIBILITY)
				other->role = NODE_LAYOUT_HOLDS;
		if (c->role != NODE_LAYOUT_PLAIN)
			column->role = c->role;
		for (const struct node_layout_value *v = c->values; v != NULL; v = v->next)
			node_layout_set_value(&now, column, *v);
	}
	r = node_layout_codec_store(&now, p->survey.layout);
	r = r != 0 ? r : old.error;
	node_layout_close(&old);
	return r;
}

int node_ingest_proposal_plan(struct node_ingest_planning *p, const struct catalog_value *earlier)
{
	struct node_ingest_survey *survey = &p->survey;
	struct node_ingest *run = survey->run;
	const struct node_plan_input input = p->input;
	struct catalog_value *similar = NULL, *proposed = NULL;
	int r = 0;

	if (!run->is_unattended) { /* the earlier source may read the file in another way */
		catalog_value_free(survey->layout);
		survey->layout = node_ingest_belonging_options(run, earlier);
		catalog_map_value(&survey->layout, "columns",
				  node_ingest_given_copy(earlier, "columns"));
		catalog_map_bool(&survey->layout, "open", true);
		r = survey->layout != NULL ? node_ingest_survey_describe(survey, false) : -ENOMEM;
		if (r != 0)
			return node_ingest_survey_fail(survey, r);
	}
	r = gather_answers(p);
	catalog_value_free(survey->layout);
	survey->layout = start_layout(earlier, survey->description);
	if (run->reading.is_union)
		catalog_map_bool(&survey->layout, "several", true);
	/* The planner takes every run for the first one of a new source. */
	if (catalog_value_count(catalog_value_get(survey->description, "columns")) > 0 &&
	    (node_layout_is_closed(earlier) || catalog_value_get_bool(run->settings, "has_run")))
		catalog_map_bool(&survey->layout, "shows_kept",
				 catalog_value_get_bool(earlier, "shows_kept"));
	if (r == 0 && survey->layout == NULL)
		r = node_ingest_state_no_memory(run);
	if (r == 0 && !node_layout_is_closed(earlier))
		r = node_ingest_survey_similar(survey, &similar);
	p->input = (struct node_plan_input){.salt = input.salt, .similar = similar};
	if (r == 0 &&
	    !run->is_unattended) { /* a named source takes no saved mapping for a new column */
		catalog_map_drop(&survey->description);
		if ((r = node_ingest_planning_plan(p)) == 0 &&
		    (r = node_ingest_survey_describe(survey, false)) != 0)
			r = node_ingest_survey_fail(survey, r);
	}
	if (r == 0)
		r = node_ingest_planning_plan(p);
	if (r == 0 && run->is_unattended && (doubt_guesses(p) != 0 || omit_forgotten(p) != 0))
		r = node_ingest_state_no_memory(run);
	if (r == 0 && node_layout_is_closed(earlier) && node_layout_is_closed(survey->layout)) {
		if (restore_decisions(p, earlier) != 0 ||
		    (proposed = catalog_value_clone(survey->layout)) == NULL)
			r = node_ingest_state_no_memory(run);
		/* The answers about roles and values overrule the earlier decisions. */
		catalog_value_free(catalog_value_take(p->answers, "columns"));
		p->input = (struct node_plan_input){.salt = input.salt, .stored = proposed};
		if (r == 0)
			r = node_ingest_planning_plan(p);
	}
	p->input = input;
	p->input.adopts = true;
	run->reading.is_proposed = true;
	catalog_value_free(proposed);
	catalog_value_free(similar);
	return r;
}
