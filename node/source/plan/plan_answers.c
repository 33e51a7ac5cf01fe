/* node/source/plan/plan_answers.c - applies a person's answers to a layout; see plan.h. */
#include "node/source/plan/plan_state.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/meaning.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/plan/asks.h"
#include "node/source/plan/shape.h"

void node_plan_answers_put(struct catalog_value **map, const char *name, const char *key,
			   struct catalog_value *value)
{
	struct catalog_value *part = *map != NULL ? catalog_value_take(*map, name) : NULL;

	if (part == NULL)
		part = catalog_value_new_map();
	catalog_map_named(&part, key, value);
	catalog_map_named(map, name, part);
}

static void refuse(struct node_planner *p, const char *subject, const char *problem)
{
	p->layout.error = node_error_set(p->error, -EINVAL, "\"%.100s\": %s", subject, problem);
}

static void answer_settings(const struct catalog_value *answers, struct node_layout *layout,
			    bool takes_rows)
{
	static const char *const names[] = {"sheet",      "heading_row", "encoding",
					    "date_order", "language",    "mapping",
					    "rows",       "currency",    "links"};
	int *error = &layout->error;

	for (size_t i = 0; *error == 0 && i < sizeof names / sizeof *names; i++) {
		const struct catalog_value *value = catalog_value_get(answers, names[i]);

		if (!takes_rows && strcmp(names[i], "rows") == 0)
			continue;
		if (strcmp(names[i], "encoding") == 0 &&
		    strncasecmp(catalog_value_get_text(answers, names[i]), "UTF", 3) == 0)
			continue; /* the next file may be saved either way */
		if (strcmp(names[i], "encoding") == 0 && value != NULL &&
		    strcmp(catalog_value_get_text(answers, "encoding"),
			   catalog_value_get_text(layout->settings, "encoding")) != 0)
			catalog_map_put(error, layout->settings, "encoding_proposal",
					catalog_value_new_string(""));
		/* The node keeps a stored mapping unless it gets an empty one. */
		if (catalog_value_text_len(value) > 0 ||
		    (value != NULL && strcmp(names[i], "mapping") == 0))
			catalog_map_put(error, layout->settings, names[i],
					catalog_value_clone(value));
		else if (value != NULL)
			catalog_value_free(catalog_value_take(layout->settings, names[i]));
	}
	if (*error == 0 && catalog_value_get(answers, "sheets") != NULL)
		*error = node_shape_set_sheets(layout->settings,
					       catalog_value_get(answers, "sheets"));
	if (*error == 0)
		*error = node_shape_answer_sheets(layout->settings,
						  catalog_value_get(answers, "new_sheets"));
	if (*error == 0 && catalog_value_get(answers, "group") != NULL)
		*error = node_shape_set_group(layout->settings,
					      catalog_value_get_text(answers, "group"));
}

static void answer_remarks(const struct catalog_value *remarks, int sign,
			   struct node_layout *layout)
{
	for (size_t i = 0; layout->error == 0 && i < catalog_value_count(remarks); i++) {
		const char *id;

		(void)catalog_value_at(remarks, i, &id); /* only for the key */
		node_plan_answers_put(
			&layout->settings, "remarks", id,
			catalog_value_new_int(sign * node_layout_remark_sum(
							     catalog_value_get_text(remarks, id))));
		layout->error = layout->settings != NULL ? 0 : -ENOMEM;
	}
}

void node_plan_answers_columns(struct node_planner *p)
{
	const struct catalog_value *columns = catalog_value_get(p->in->answers, "columns");
	const char *rows = catalog_value_get_text(p->in->answers, "rows");
	/* A draft keeps its answer when another source is tried or chosen. */
	bool takes_rows = !p->in->is_reviewed || node_plan_checks_rows(p);

	if (takes_rows && !p->is_first && rows[0] != '\0' &&
	    !node_plan_is(p->in->stored, "rows", rows))
		refuse(p, "rows", "this can only be answered for a new source");
	answer_settings(p->in->answers, &p->layout, takes_rows);
	answer_remarks(catalog_value_get(p->in->answers, "remarks"), 1, &p->layout);
	answer_remarks(catalog_value_get(p->in->answers, "refusals"), -1, &p->layout);
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		struct node_layout_column *column = node_layout_column(&p->layout, key);

		if (target == NULL || target[0] == '\0')
			continue;
		/* Publishing one element of a contract must not publish another with its key. */
		if (catalog_value_get_bool(column->described, "shared") &&
		    strncmp(target, "extra", strlen("extra")) == 0) {
			const char *stored = node_layout_target(p->in->stored, key);

			target = stored != NULL ? stored : "omit";
		}
		column->answer = target;
		/* Nobody has seen its values, so it goes on holding the rows that it marks. */
		if (!p->is_first && !p->in->is_reviewed && node_plan_is_unlisted(column) &&
		    column->role == NODE_LAYOUT_PLAIN && catalog_one_of_words(target, "omit extra"))
			column->is[NODE_LAYOUT_ADDED] = true;
		node_layout_set_target(&p->layout, column,
				       strcmp(target, "unlisted") == 0 ? ""
				       : strcmp(target, "gone") == 0   ? "none"
								       : target);
	}
	node_plan_answers_roles(p);
}

void node_plan_answers_roles(struct node_planner *p)
{
	const struct catalog_value *holds = catalog_value_get(p->in->answers, "holds");
	const char *key,
		*visibility = catalog_value_text(catalog_value_get(p->in->answers, "visibility"));

	for (size_t i = 0; i < catalog_value_count(holds); i++) {
		struct node_layout_column *column;

		(void)catalog_value_at(holds, i, &key); /* only for the key */
		column = node_layout_column(&p->layout, key);
		column->is_ignored = !catalog_value_get_bool(holds, key);
		/* If it began to decide without a file, even "Open" would wait for a meaning. */
		if (!column->is_ignored && strcmp(column->asks, NODE_ASKS_ACCESS) == 0 &&
		    p->in->description == NULL && p->in->read == NULL)
			continue;
		if (column->is_ignored || column->role == NODE_LAYOUT_PLAIN)
			node_layout_set_role(&p->layout, column,
					     column->is_ignored ? NODE_LAYOUT_PLAIN
								: NODE_LAYOUT_HOLDS);
	}
	if (visibility != NULL && visibility[0] != '\0')
		node_layout_set_role(&p->layout, node_layout_column(&p->layout, visibility),
				     NODE_LAYOUT_VISIBILITY);
	NODE_PLAN_EACH (p, column)
		if (visibility != NULL && visibility[0] == '\0' &&
		    column->role == NODE_LAYOUT_VISIBILITY)
			node_layout_set_role(&p->layout, column, NODE_LAYOUT_PLAIN);
}

static void set_public(struct node_planner *p, struct node_layout_column *column, const char *text,
		       bool is_public)
{
	if (column->role == NODE_LAYOUT_PLAIN)
		node_layout_set_role(&p->layout, column, NODE_LAYOUT_HOLDS);
	node_layout_set_value(&p->layout, column,
			      (struct node_layout_value){.text = text,
							 .meaning = is_public
									    ? NODE_LAYOUT_ACCEPTED
									    : NODE_LAYOUT_PRIVATE});
}

/* Apply "HEADING=value" or, to the visibility column or else all that hold rows, "value".  A
 * draft's cells apply only while their column holds rows. */
static void answer_cell(struct node_planner *p, const char *cell, bool is_public, bool is_of_draft)
{
	size_t len = strcspn(cell, "=");
	struct node_layout_column *named =
		node_layout_column(&p->layout, node_layout_copy(&p->layout, cell, len));
	enum node_layout_role role = NODE_LAYOUT_PLAIN;

	if (cell[len] == '=' &&
	    (is_of_draft ? named->role == NODE_LAYOUT_HOLDS : !node_plan_is_unlisted(named))) {
		set_public(p, named, cell + len + 1, is_public);
		return;
	}
	NODE_PLAN_EACH (p, column)
		role = column->role > role ? column->role : role;
	if (role == NODE_LAYOUT_PLAIN && !is_of_draft)
		refuse(p, cell,
		       "the source has no visibility column; select one with --map "
		       "COLUMN=visibility");
	NODE_PLAN_EACH (p, column)
		if (role != NODE_LAYOUT_PLAIN && !is_of_draft && column->role == role)
			set_public(p, column, cell, is_public);
}

/* The terms of an answer other than "private"; NULL if it is invalid. */
static const struct catalog_value *terms_of(struct node_planner *p,
					    const struct node_layout_column *column,
					    const struct catalog_value *answer)
{
	const char *purpose = node_plan_purpose(column);
	const char *word = catalog_value_text(answer);
	struct catalog_value *terms = catalog_value_new_map();
	int r = -EINVAL;

	catalog_map_push(&p->layout.error, p->owned, terms);
	if (p->layout.error != 0)
		return NULL;
	if (catalog_value_type(answer) == CATALOG_VALUE_MAP)
		return catalog_terms_write(terms, answer) == 0 ? answer : NULL;
	if (word != NULL && catalog_one_of_words(word, "open request listed"))
		r = catalog_value_set(
			terms, "access",
			catalog_value_new_string(strcmp(word, "listed") == 0 ? "none" : word));
	if (word != NULL && purpose != NULL &&
	    catalog_one_of_words(word, "permitted prohibited unspecified")) {
		struct catalog_value *rules = catalog_map_new();

		catalog_map_named(
			&rules, purpose,
			catalog_value_new_string(strcmp(word, "unspecified") == 0 ? "" : word));
		r = rules != NULL ? catalog_value_set(terms, "purposes", rules) : -ENOMEM;
	}
	if (word != NULL && strcmp(column->target, "personal_data") == 0 &&
	    catalog_one_of_words(word, "yes no unspecified"))
		r = strcmp(word, "unspecified") == 0
			    ? 0
			    : catalog_value_set(terms, "personal_data",
						catalog_value_new_bool(strcmp(word, "yes") == 0));
	return r == 0 || (word != NULL && strcmp(word, "none") == 0) ? terms : NULL;
}

static void answer_meaning(struct node_planner *p, struct node_layout_column *column,
			   const char *text, const struct catalog_value *answer)
{
	const char *word = catalog_value_text(answer);
	const struct node_layout_value *old = node_layout_value(&p->layout, column, text);
	const struct catalog_value *terms;
	char wording = 0;

	if (word != NULL && strcmp(word, "private") == 0) {
		set_public(p, column, text, false);
		return;
	}
	if ((terms = terms_of(p, column, answer)) == NULL) {
		if (!p->in->is_reviewed ||
		    word == NULL) /* else its column has another target now */
			refuse(p, text,
			       strcmp(column->target, "personal_data") == 0
				       ? "the meaning must be yes, no, unspecified or private"
			       : node_plan_purpose(column) != NULL
				       ? "the meaning must be permitted, prohibited, unspecified "
					 "or private"
				       : "the meaning must be open, request, listed, private, none "
					 "or terms");
		return;
	}
	/* A published column of terms takes new text, unless its values are levels of access. */
	if (column->role == NODE_LAYOUT_PLAIN &&
	    (!catalog_reader_target_gives_terms(column->target) ||
	     (catalog_one_of_words(catalog_value_get_text(terms, "access"), "request none") &&
	      !catalog_value_get_bool(column->described, "more_values"))))
		node_layout_set_role(&p->layout, column, NODE_LAYOUT_HOLDS);
	/* A script that repeats or changes its answer has not seen the wording. */
	if (catalog_value_count(terms) > 0)
		wording = CATALOG_READER_MEANING_CONDITION;
	if (wording != 0 && catalog_value_count(old->terms) > 0 &&
	    (catalog_reader_meaning_takes_wording(column->target) ||
	     catalog_values_match(old->terms, terms)))
		wording = old->wording;
	node_layout_set_value(&p->layout, column,
			      (struct node_layout_value){.text = text,
							 .meaning = NODE_LAYOUT_TERMS,
							 .terms = terms,
							 .wording = wording});
}

static void answer_wording(struct node_planner *p, struct node_layout_column *column)
{
	const struct catalog_value *cells =
		catalog_value_get(catalog_value_get(p->in->answers, "wording"), column->key);

	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		struct node_layout_value value;
		const char *text;

		(void)catalog_value_at(cells, i, &text); /* only for the key */
		value = *node_layout_value(&p->layout, column, text);
		value.wording = catalog_value_get_bool(cells, text)
					? CATALOG_READER_MEANING_CONDITION
					: CATALOG_READER_MEANING_LABEL;
		if (catalog_value_count(value.terms) > 0)
			node_layout_set_value(&p->layout, column, value);
	}
}

/* Two sets of saved terms cannot be combined. */
static void check_saved_terms(struct node_planner *p)
{
	const struct node_layout_column *first = NULL;

	NODE_PLAN_EACH (p, column)
		for (const struct node_layout_value *v = column->values; v != NULL; v = v->next) {
			if (!node_layout_is_saved_terms(v->terms))
				continue;
			if (first != NULL && first != column)
				refuse(p, column->key, "only one column may select saved terms");
			first = column;
		}
}

void node_plan_answers_values(struct node_planner *p)
{
	const struct catalog_value *answers = p->in->answers, *map;
	const char *text;

	for (int is_of_draft = 0; is_of_draft < 2; is_of_draft++) {
		map = catalog_value_get(answers, is_of_draft ? "accepted" : "cells");
		for (size_t i = 0; i < catalog_value_count(map); i++) {
			(void)catalog_value_at(map, i, &text); /* only for the key */
			answer_cell(p, text, catalog_value_get_bool(map, text), is_of_draft);
		}
	}
	NODE_PLAN_EACH (p, column) {
		map = catalog_value_get(catalog_value_get(answers, "values"), column->key);
		for (size_t i = 0;
		     column->role == NODE_LAYOUT_VISIBILITY && i < catalog_value_count(map); i++) {
			(void)catalog_value_at(map, i, &text); /* only for the key */
			set_public(p, column, text, catalog_value_get_bool(map, text));
		}
	}
	map = catalog_value_get(answers, "meanings");
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const struct catalog_value *values = catalog_value_at(map, i, &text);
		struct node_layout_column *column = node_layout_column(&p->layout, text);

		if (node_plan_is_unlisted(column) && column->described == NULL) {
			/* A draft keeps its answers when another sheet is chosen. */
			if (!p->in->is_reviewed)
				refuse(p, text, "the source has no such column");
			continue;
		}
		for (size_t k = 0; !column->is_ignored && k < catalog_value_count(values); k++) {
			const struct catalog_value *answer = catalog_value_at(values, k, &text);

			answer_meaning(p, column, text, answer);
		}
	}
	NODE_PLAN_EACH (p, column)
		answer_wording(p, column);
	check_saved_terms(p);
}
