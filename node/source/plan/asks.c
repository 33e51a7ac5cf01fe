#include "node/source/plan/asks.h"

#include <errno.h>

#include "catalog/base/one_of.h"
#include "catalog/vocabulary/access.h"

constexpr size_t CELLS_MAX = 5; /* that a question shows */

static bool gives_access(const struct node_layout_column *column)
{
	return strcmp(column->target, "accessRights") == 0;
}

static bool is_of_access(const struct node_layout_column *column)
{
	return catalog_one_of_words(column->asks,
				    NODE_ASKS_ACCESS " " NODE_ASKS_VALUES " " NODE_ASKS_WRITTEN);
}

bool node_asks_is_unknown(const struct node_layout_column *column, const char *text)
{
	return catalog_one_of_words(column->asks, NODE_ASKS_ACCESS " " NODE_ASKS_VALUES) &&
	       catalog_access_is_unknown(text);
}

bool node_asks_is_written(const struct node_layout_column *column, const char *text)
{
	return strcmp(column->asks, NODE_ASKS_WRITTEN) == 0 && catalog_access_is_unknown(text);
}

/* The question of a column that has none so far. */
static const char *open_question(const struct node_planner *p,
				 const struct node_layout_column *column)
{
	if (!p->is_first)
		return gives_access(column) && column->answer != NULL &&
				       !node_layout_gives(p->in->stored, "accessRights")
			       ? NODE_ASKS_ACCESS
			       : "";
	/* A column with a stored heading was planned before, as those of a harvest are. */
	if (!node_plan_checks_rows(p) || column->described == NULL || column->heading[0] != '\0')
		return "";
	if (gives_access(column))
		return NODE_ASKS_ACCESS;
	return catalog_value_get_bool(column->described, "mapped")
		       ? ""
		       : catalog_value_get_text(column->described, "asks");
}

static void answer_access(const struct node_planner *p, struct node_layout_column *column)
{
	const struct catalog_value *answers = p->in->answers;

	if (!gives_access(column))
		column->asks = "";
	else if (column->is_ignored || /* it is published, but does not decide */
		 catalog_value_get_bool(catalog_value_get(answers, "written"), column->key))
		column->asks = NODE_ASKS_WRITTEN;
	else if (catalog_value_get_bool(catalog_value_get(answers, "holds"), column->key) ||
		 (strcmp(column->asks, NODE_ASKS_ACCESS) == 0 &&
		  catalog_value_get(catalog_value_get(answers, "meanings"), column->key) != NULL))
		column->asks = NODE_ASKS_VALUES;
}

static void answer_omitted(struct node_planner *p, struct node_layout_column *column)
{
	/* A row without a remark needs no meaning. */
	if (column->role != NODE_LAYOUT_PLAIN && !column->is_proposed &&
	    node_layout_value(&p->layout, column, "")->meaning == NODE_LAYOUT_UNANSWERED)
		node_layout_set_value(
			&p->layout, column,
			(struct node_layout_value){.text = "", .meaning = NODE_LAYOUT_ACCEPTED});
	if (column->role != NODE_LAYOUT_PLAIN || column->answer != NULL || column->is_ignored ||
	    !node_plan_is_omitted(column))
		column->asks = "";
}

void node_asks_follow(struct node_planner *p)
{
	NODE_PLAN_EACH (p, column) {
		if (column->asks[0] == '\0' || (gives_access(column) && !is_of_access(column)))
			column->asks = open_question(p, column);
		if (is_of_access(column))
			answer_access(p, column);
		else if (column->asks[0] != '\0')
			answer_omitted(p, column);
	}
}

/* Append a cell to those that a question shows; count has their number so far. */
static int show(struct catalog_buffer *cells, const char *text, size_t *count)
{
	if (++*count > CELLS_MAX)
		return *count == CELLS_MAX + 1 ? catalog_buffer_print(cells, " and others") : 0;
	return catalog_buffer_print(cells, "%s\"%s\"", *count > 1 ? ", " : "", text);
}

int node_asks_question(const struct node_layout *layout, const struct node_layout_column *column,
		       struct catalog_buffer *cells, struct node_question *ret_question)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	const struct catalog_value *samples = catalog_value_get(column->described, "samples");
	uint64_t rows = 0;
	size_t count = 0;
	int r = 0;

	if (node_layout_asks_answers(column) == NULL)
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		const char *text = catalog_value_get_text(value, "value");

		if (text[0] == '\0' ||
		    (gives_access(column) &&
		     (!catalog_access_is_unknown(text) ||
		      node_layout_value(layout, column, text)->meaning != NODE_LAYOUT_UNANSWERED)))
			continue;
		rows += catalog_value_get_count(value, "rows");
		r = show(cells, text, &count);
	}
	/* A column with many different cells has only samples. */
	for (size_t i = 0;
	     r == 0 && rows == 0 && !gives_access(column) && i < catalog_value_count(samples); i++)
		r = show(cells, catalog_value_text(catalog_value_at(samples, i, NULL)), &count);
	if (r != 0 || catalog_buffer_append(cells, "", 1) != 0)
		return -ENOMEM;
	/* A single value of a column that decides already is an ordinary `value` question. */
	if (count <= (column->role != NODE_LAYOUT_PLAIN ? 1U : 0U))
		return 0;
	*ret_question = (struct node_question){.kind = NODE_QUESTION_COLUMN,
					       .reason = column->asks,
					       .now = (const char *)cells->bytes,
					       .answers = node_layout_asks_answers(column),
					       .rows = rows};
	return 1;
}
