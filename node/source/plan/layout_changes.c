/* node/source/plan/layout_changes.c - compares a layout with a file, and asks about it; see plan.h.
 */
#include "node/source/plan/plan_state.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/meaning.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/claim.h"
#include "node/source/question.h"
#include "node/source/plan/asks.h"
#include "node/source/plan/shape.h"

#define LABEL_BYTES_MAX 50 /* a longer value that occurs once is free text */

void node_layout_changes_open(struct node_planner *p, const struct node_plan_input *input)
{
	const struct catalog_value *columns = catalog_value_get(input->description, "columns");
	int *error = &p->layout.error;
	size_t count = 0;

	*p = (struct node_planner){.in = input, .is_first = !node_layout_is_closed(input->stored)};
	node_layout_codec_decode(input->stored, &p->stored);
	node_layout_codec_decode(input->read != NULL ? input->read : input->stored, &p->layout);
	p->owned = catalog_map_check(error, catalog_value_new_list());
	p->plan = catalog_map_new();
	p->file = calloc(catalog_value_count(columns) + 1, sizeof(struct node_layout_column *));
	if (p->file == NULL)
		*error = -ENOMEM;
	for (size_t i = 0; *error == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *described = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(described, "key");
		struct node_layout_column *column = node_layout_column(&p->layout, key);
		struct catalog_value *merged;

		column->has_values |=
			catalog_value_count(catalog_value_get(described, "samples")) > 0;
		if (column->described != NULL)
			continue;
		merged = node_source_description_column(input->description, key);
		catalog_map_push(error, p->owned, merged);
		column->described = *error == 0 ? merged : described;
		p->file[count++] = column;
	}
	p->file_count = count;
}

static bool is_title(const struct node_layout_column *column)
{
	return strncmp(column->target, "title", 5) == 0 && strcspn(column->target, "@") == 5;
}

const char *node_layout_changes_missing(struct node_planner *p,
					const struct node_layout_column *column)
{
	bool has_new = false, has_title = false;

	if (column->described != NULL)
		return NULL;
	if (column->role == NODE_LAYOUT_VISIBILITY)
		return "visibility";
	if (node_plan_is_unlisted(column) || catalog_value_get_bool(p->layout.settings, "open"))
		return NULL;
	for (size_t i = 0; i < p->file_count; i++) {
		has_new |= node_plan_is_unlisted(p->file[i]);
		has_title |= is_title(p->file[i]);
	}
	if (strcmp(column->target, "identifier") == 0 || (is_title(column) && !has_title))
		return is_title(column) ? "title" : "identifier";
	if (catalog_reader_target_gives_terms(column->target) ||
	    (has_new && !catalog_one_of_words(column->target, "omit title")))
		return "published";
	return node_plan_decides(column) ? "hold" : NULL;
}

static void add_lists(struct node_planner *p)
{
	static const char *const lists[] = {"questions",  "deciding", "new_columns",
					    "new_values", "missing",  "unmatched_columns",
					    "candidates"};

	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		catalog_map_value(&p->plan, lists[i], catalog_value_new_list());
	catalog_map_value(&p->plan, "asked", catalog_value_new_map());
}

static void add(struct node_planner *p, const char *list, struct catalog_value *item)
{
	struct catalog_value *items = p->plan != NULL ? catalog_value_take(p->plan, list) : NULL;

	catalog_map_push(&p->layout.error, items, item);
	catalog_map_value(&p->plan, list, items);
}

static void ask(struct node_planner *p, struct node_question question)
{
	struct catalog_value *questions =
		p->plan != NULL ? catalog_value_take(p->plan, "questions") : NULL;

	if (questions != NULL && node_question_add(questions, &question) != 0)
		catalog_map_drop(&questions);
	catalog_map_value(&p->plan, "questions", questions);
}

/* Whether a value would become a claim that its text does not clearly make. */
static bool is_unclear(const struct node_layout_column *column,
		       const struct catalog_value *described)
{
	return catalog_claim_is_unclear(column->target, catalog_value_get_text(described, "value"));
}

/* A described value's meaning as a word; "" if its rows wait, and NULL if it needs no meaning. */
static const char *word_of(const struct node_layout_column *column,
			   const struct node_layout_value *value,
			   const struct catalog_value *described)
{
	if (value->meaning == NODE_LAYOUT_ACCEPTED && column->role == NODE_LAYOUT_HOLDS &&
	    node_plan_is(described, "verdict", "private"))
		return "";
	if (value->meaning <= NODE_LAYOUT_ACCEPTED && is_unclear(column, described))
		return "";
	if (value->meaning != NODE_LAYOUT_UNANSWERED)
		return node_layout_meaning_word(value);
	if (node_asks_is_unknown(column, catalog_value_get_text(described, "value")))
		return "";
	if (node_asks_is_written(column, catalog_value_get_text(described, "value")) &&
	    !catalog_value_get_bool(described, "withdraws"))
		return "none";
	if (node_plan_is(described, "verdict", "synonym") ||
	    (column->role == NODE_LAYOUT_HOLDS && node_plan_is(described, "verdict", "exempt")))
		return NULL;
	return column->role == NODE_LAYOUT_PLAIN ? "none" : "";
}

/* Whether a value without a meaning withdraws its listings (catalog/reader/table/withheld.c). */
static bool withdraws(const struct node_layout_column *column,
		      const struct catalog_value *described)
{
	const char *text = catalog_value_get_text(described, "value");

	if (catalog_value_get_bool(described, "withdraws"))
		return true;
	if (strcmp(column->target, "accessRights") == 0)
		return is_unclear(column, described) || node_asks_is_unknown(column, text) ||
		       (column->role != NODE_LAYOUT_PLAIN && text[0] != '\0' &&
			catalog_access_read(text) != 0);
	return text[0] != '\0' && column->role != NODE_LAYOUT_PLAIN &&
	       !column->is[NODE_LAYOUT_ADDED] && !node_plan_is(described, "verdict", "private");
}

static void ask_value(struct node_planner *p, const struct node_layout_column *column,
		      const char *name, const struct catalog_value *described)
{
	const char *text = catalog_value_get_text(described, "value");
	uint64_t rows = catalog_value_get_count(described, "rows");
	char subject[NODE_QUESTION_SUBJECT_MAX];
	struct catalog_value *item;

	(void)snprintf(subject, sizeof subject, "%s=%s", /* it fits */
		       strchr(name, '=') == NULL ? name : column->key, text);
	ask(p,
	    (struct node_question){.kind = NODE_QUESTION_VALUE,
				   .subject = subject,
				   .reason = withdraws(column, described) ? "private" : NULL,
				   .property = name,
				   .now = text,
				   .answers = node_plan_purpose(column) != NULL
						      ? "permitted prohibited unspecified private"
					      : strcmp(column->target, "personal_data") == 0
						      ? "yes no unspecified private"
						      : NULL,
				   .rows = rows});
	if (column->role == NODE_LAYOUT_HOLDS && node_plan_is(described, "verdict", "private") &&
	    !catalog_value_get_bool(described, "withdraws"))
		return; /* it has a meaning, or its heading is unclear */
	item = catalog_map_of("column", catalog_value_new_string(name));
	catalog_map_text(&item, "value", text);
	catalog_map_count(&item, "rows", rows);
	if (withdraws(column, described))
		catalog_map_bool(&item, "withdraws", true);
	add(p, "new_values", item);
}

/* Ask the question about a whole column, if it has one.  Returns whether it has. */
static bool ask_column(struct node_planner *p, const struct node_layout_column *column,
		       const char *name)
{
	struct catalog_buffer cells = {0};
	struct node_question question;
	int r = node_asks_question(&p->layout, column, &cells, &question);

	if (r < 0)
		p->layout.error = r;
	if (r == 1) {
		question.subject = strchr(name, '=') == NULL ? name : column->key;
		question.property = name;
		ask(p, question);
		node_plan_answers_put(&p->plan, "asked", column->key,
				      catalog_value_new_string(column->asks));
	}
	catalog_buffer_close(&cells);
	return r == 1;
}

bool node_layout_changes_is_free_text(const struct node_layout_column *column)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	size_t filled = 0, sentences = 0;

	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		const char *text = catalog_value_get_text(value, "value");

		filled += text[0] != '\0';
		sentences += (strlen(text) > LABEL_BYTES_MAX || strstr(text, "://") != NULL) &&
			     catalog_value_get_count(value, "rows") == 1;
	}
	return 2 * sentences > filled;
}

/* List a column that does not decide, but could. */
static void add_candidate(struct node_planner *p, const struct node_layout_column *column,
			  const char *name)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	size_t count = catalog_value_count(values);
	char room[NODE_LAYOUT_KEY_BYTES];
	struct catalog_value *item;

	if (count < 2 || count > NODE_PLAN_FEW_VALUES || node_layout_changes_is_free_text(column) ||
	    (!column->is_ignored &&
	     !catalog_one_of_words(node_plan_columns_property(column->target, room),
				   "omit extra type theme keyword license rights")) ||
	    catalog_value_get_bool(column->described, "names"))
		return;
	item = catalog_map_of("values", catalog_value_clone(values));
	catalog_map_text(&item, "key", column->key);
	catalog_map_text(&item, "name", name);
	add(p, "candidates", item);
}

/* Add what the text of a published cell does besides its meaning. */
static void add_effects(struct catalog_value **item, const struct node_layout_column *column,
			const struct node_layout_value *value, const char *text)
{
	char level = catalog_access_read(text);

	if (strcmp(column->target, "accessRights") == 0 && level != 0 && level != 'u')
		catalog_map_text(item, "effect", level == 'c' ? "none" : "request");
	if (catalog_reader_meaning_takes_wording(column->target) &&
	    catalog_access_has_wording(text))
		catalog_map_text(item, "wording",
				 value->wording == CATALOG_READER_MEANING_LABEL ? "label"
				 : value->wording == 0 && catalog_value_count(value->terms) > 0
					 ? "unconfirmed"
					 : "condition");
}

static void compare_values(struct node_planner *p, const struct node_layout_column *column,
			   const char *name)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	struct catalog_value *list, *item;
	const bool is_asked = ask_column(p, column, name);
	bool has_unclear = false;

	if (is_asked && node_plan_is_omitted(column))
		return;
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *described = catalog_value_at(values, i, NULL);

		has_unclear |=
			is_unclear(column, described) ||
			node_asks_is_unknown(column, catalog_value_get_text(described, "value"));
	}
	if (!node_plan_decides(column) && !has_unclear &&
	    (column->is_ignored || !column->has_values || catalog_value_count(values) == 0 ||
	     catalog_value_count(values) > NODE_PLAN_FEW_VALUES ||
	     !catalog_reader_target_gives_terms(column->target) ||
	     node_layout_changes_is_free_text(column) ||
	     strcasestr(column->target, "license") != NULL || strcmp(column->target, "fee") == 0)) {
		add_candidate(p, column, name);
		return;
	}
	list = catalog_value_new_list();
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *described = catalog_value_at(values, i, NULL);
		const struct node_layout_value *value = node_layout_value(
			&p->layout, column, catalog_value_get_text(described, "value"));
		const char *word = word_of(column, value, described);

		if (word == NULL)
			continue;
		if (word[0] == '\0' &&
		    !(is_asked &&
		      node_asks_is_unknown(column, catalog_value_get_text(described, "value"))))
			ask_value(p, column, name, described);
		item = catalog_value_clone(described);
		catalog_map_text(&item, "meaning", word);
		add_effects(&item, column, value, catalog_value_get_text(described, "value"));
		if (strcmp(word, "terms") == 0)
			catalog_map_value(&item, "terms", catalog_value_clone(value->terms));
		catalog_map_push(&p->layout.error, list, item);
	}
	item = catalog_map_of("values", list);
	catalog_map_text(&item, "key", column->key);
	catalog_map_text(&item, "name", name);
	add(p, "deciding", item);
}

static void ask_missing(struct node_planner *p, const struct node_layout_column *column)
{
	if (column->is[NODE_LAYOUT_MISSING])
		ask(p,
		    (struct node_question){
			    .kind = NODE_QUESTION_COLUMN,
			    .subject =
				    column->heading[0] != '\0' && strchr(column->key, '#') == NULL
					    ? column->heading
					    : column->key,
			    .reason = "missing",
			    .property = node_plan_decides(column)
						? node_layout_heading(p->layout.origin, column->key)
						: NULL,
			    .answers = "omit"});
}

static void compare_absent(struct node_planner *p, const struct node_layout_column *column)
{
	const char *role = node_layout_changes_missing(p, column);
	struct catalog_value *item;

	if (node_plan_is_omitted(column) && strchr(column->key, '#') == NULL &&
	    column->heading[0] == '\0' && !node_layout_describes(p->in->description, column->key))
		add(p, "unmatched_columns", catalog_value_new_string(column->key));
	if (role == NULL)
		return;
	item = catalog_map_of("column", catalog_value_new_string(column->key));
	catalog_map_text(&item, "role", role);
	add(p, "missing", item);
	ask_missing(p, column);
}

static void ask_sheets(struct node_planner *p, const struct catalog_value *names)
{
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		if (!catalog_values_contain_text(
			    catalog_value_get(p->layout.settings, "known_sheets"), name))
			ask(p, (struct node_question){.kind = NODE_QUESTION_COLUMN,
						      .subject = name,
						      .reason = "sheet",
						      .answers = "include exclude"});
	}
}

static void compare(struct node_planner *p)
{
	const struct catalog_value *rows = catalog_value_get(p->in->description, "rows");
	struct catalog_value *sheets =
		node_shape_new_sheets(p->layout.settings, p->in->description);

	add_lists(p);
	/* Adopted listings show that the rows have been accepted. */
	if (node_plan_checks_rows(p) && !p->in->adopts &&
	    catalog_value_get(p->layout.settings, "rows") == NULL &&
	    (catalog_value_get(rows, "doubt") != NULL || node_plan_is(rows, "headings", "data")))
		ask(p, (struct node_question){.kind = NODE_QUESTION_ROWS,
					      .reason = catalog_value_get_text(rows, "doubt")});
	for (size_t i = 0; i < p->file_count; i++) {
		const struct node_layout_column *column = p->file[i];
		const char *name = catalog_value_get_text(column->described, "name");
		char room[NODE_LAYOUT_KEY_BYTES];

		/* Only its key identifies a repeated heading. */
		if (strcmp(node_layout_key(name, room), column->key) != 0 || name[0] == '\0')
			name = column->key;
		if (!p->is_first && node_plan_is_unlisted(column)) {
			const char *guess = catalog_value_get_text(column->described, "recognised");

			add(p, "new_columns", catalog_value_new_string(name));
			ask(p, (struct node_question){
				       .kind = NODE_QUESTION_COLUMN,
				       .subject = name,
				       .property = guess[0] != '\0' ? guess : "description",
				       .reason = node_plan_brings_terms(column) ? "terms" : NULL});
		}
		compare_values(p, column, name);
	}
	NODE_PLAN_EACH (p, column)
		compare_absent(p, column);
	ask_sheets(p, sheets);
	catalog_map_value(&p->plan, "new_sheets", sheets);
}

struct catalog_value *node_layout_changes_close(struct node_planner *p)
{
	if (p->layout.error == 0 && p->in->description != NULL)
		compare(p);
	if (p->layout.error != 0 || p->stored.error != 0)
		catalog_map_drop(&p->plan);
	node_layout_close(&p->layout);
	node_layout_close(&p->stored);
	catalog_value_free(p->owned);
	free(p->file);
	return p->plan;
}

struct catalog_value *node_layout_changes(const struct catalog_value *layout,
					  const struct catalog_value *description)
{
	const struct node_plan_input input = {.stored = layout, .description = description};
	struct node_planner planner;

	node_layout_changes_open(&planner, &input);
	return node_layout_changes_close(&planner);
}

struct catalog_value *node_layout_changes_unanswered(const struct catalog_value *layout,
						     const struct catalog_value *result)
{
	const struct node_plan_input input = {.stored = layout};
	const struct catalog_value *columns = catalog_value_get(result, "new_columns");
	const struct catalog_value *values = catalog_value_get(result, "new_values");
	struct node_planner p;

	node_layout_changes_open(&p, &input);
	add_lists(&p);
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *name = catalog_value_text(catalog_value_at(columns, i, NULL));

		if (name != NULL && node_layout_target(layout, name) == NULL)
			ask(&p, (struct node_question){.kind = NODE_QUESTION_COLUMN,
						       .subject = name,
						       .property = "description"});
	}
	NODE_PLAN_EACH (&p, column) {
		const char *name = node_layout_heading(layout, column->key);

		ask_missing(&p, column);
		/* A result has no cells, because an erasure would not reach them. */
		if (node_layout_asks_answers(column) != NULL &&
		    catalog_value_get(catalog_value_get(result, "asked"), column->key) != NULL)
			ask(&p, (struct node_question){
					.kind = NODE_QUESTION_COLUMN,
					.subject = strpbrk(column->key, "#") == NULL &&
								   strchr(name, '=') == NULL
							   ? name
							   : column->key,
					.reason = column->asks,
					.property = name,
					.answers = node_layout_asks_answers(column)});
	}
	ask_sheets(&p, catalog_value_get(result, "new_sheets"));
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		const char *name = catalog_value_get_text(value, "column");
		const struct node_layout_column *column = node_layout_column(&p.layout, name);
		const char *text = catalog_value_get_text(value, "value");
		enum node_layout_meaning meaning =
			node_layout_value(&p.layout, column, text)->meaning;

		if (is_unclear(column, value) ? meaning <= NODE_LAYOUT_ACCEPTED
					      : meaning == NODE_LAYOUT_UNANSWERED &&
							!node_asks_is_written(column, text) &&
							(column->role != NODE_LAYOUT_PLAIN ||
							 node_asks_is_unknown(column, text)))
			ask_value(&p, column, name, value);
	}
	return node_layout_changes_close(&p);
}
