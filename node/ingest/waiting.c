#include "node/ingest/waiting.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/item/item.h"
#include "node/source/row.h"
#include "node/ingest/state.h"

int node_ingest_waiting_rows(const struct node_ingest_given *given, struct node_client *client,
			     const char *name, const char *flag, struct catalog_value *rows)
{
	struct catalog_value *cursor = NULL;
	int r, lack = 0;

	do {
		struct catalog_value *request = node_ingest_state_request("source-rows"),
				     *answer = NULL;
		const struct catalog_value *page;

		catalog_map_text(&request, "name", name);
		catalog_map_bool(&request, flag, true);
		if (cursor != NULL)
			catalog_map_value(&request, "cursor", cursor);
		r = node_client_call(client, request, &answer, given->error);
		page = catalog_value_get(answer, "rows");
		for (size_t i = 0; i < catalog_value_count(page); i++) {
			struct catalog_value *row =
				catalog_value_clone(catalog_value_at(page, i, NULL));

			if (row != NULL)
				catalog_value_free(catalog_value_take(row, "keys"));
			catalog_map_push(&lack, rows, row);
		}
		cursor = r == 0 ? catalog_value_take(answer, "cursor") : NULL;
		catalog_value_free(answer);
	} while (cursor != NULL);
	return r != 0 || lack == 0 ? r : node_error_set(given->error, -ENOMEM, "out of memory");
}

int node_ingest_waiting_move(const struct node_ingest_given *given, struct node_client *client,
			     const char *name)
{
	struct catalog_value *waiting = catalog_value_new_list(), *rows = catalog_value_new_list();
	struct catalog_value *request = node_ingest_state_request("source-commit");
	struct node_question_answer answer;
	int r = 0, lack = 0;

	for (size_t i = 0; r == 0 && node_ingest_given_answer(given, &i, &answer);) {
		const struct catalog_value *row;

		if (answer.kind != NODE_QUESTION_ROW || strcmp(answer.answer, "move") != 0)
			continue;
		if (catalog_value_count(waiting) == 0)
			r = node_ingest_waiting_rows(given, client, name, "waiting", waiting);
		row = catalog_values_find(waiting, "id", answer.subject);
		if (r == 0 && node_reason_in(row, "waiting") != NODE_REASON_DUPLICATE)
			r = node_error_set(given->error, -ENOENT,
					   "row:%.200s: the last run of %s reported no listing "
					   "that could be moved; see 'fedcat source show %s'",
					   answer.subject, name, name);
		catalog_map_push(&lack, rows,
				 node_item_encode(&(struct node_item){
					 .operation = NODE_OP_ANSWER,
					 .id = catalog_value_get_text(row, "like"),
					 .choices.move = name}));
	}
	if (r == 0 && lack != 0)
		r = node_error_set(given->error, -ENOMEM, "out of memory");
	catalog_value_free(waiting);
	catalog_map_value(&request, "rows", rows);
	if (r == 0 && catalog_value_count(catalog_value_get(request, "rows")) > 0)
		return node_client_call(client, request, NULL, given->error);
	catalog_value_free(request);
	return r;
}

/* Accept the remark of a waiting row, if the answer is about its id or its column. */
static void accept_remark(const struct catalog_value *row,
			  const struct node_question_answer *answer, struct catalog_value **answers)
{
	const struct catalog_value *hold = catalog_value_get(row, "hold");
	const char *id = catalog_value_get_text(row, "id");
	const char *column = catalog_value_get_text(hold, "column");
	char key[NODE_LAYOUT_KEY_BYTES], other[NODE_LAYOUT_KEY_BYTES];

	if (node_reason_in(row, "waiting") == NODE_REASON_REMARK &&
	    (answer->kind == NODE_QUESTION_ROW
		     ? strcmp(id, answer->subject) == 0
		     : column[0] != '\0' && strcmp(node_layout_key(column, key),
						   node_layout_key(answer->subject, other)) == 0))
		node_plan_answers_put(
			answers, "remarks", id,
			catalog_value_new_string(catalog_value_get_text(hold, "value")));
}

int node_ingest_waiting_remarks(const struct node_ingest_given *given, struct node_client *client,
				const struct catalog_value *settings,
				struct catalog_value **answers)
{
	struct catalog_value *waiting = catalog_value_new_list();
	struct node_question_answer answer;
	bool is_loaded = !catalog_value_get_bool(settings, "has_run");
	int r = 0;

	for (size_t i = 0; r == 0 && node_ingest_given_answer(given, &i, &answer);) {
		if ((answer.kind != NODE_QUESTION_ROW && answer.kind != NODE_QUESTION_COLUMN) ||
		    strcmp(answer.answer, "accept") != 0)
			continue;
		if (!is_loaded)
			r = node_ingest_waiting_rows(given, client,
						     catalog_value_get_text(settings, "name"),
						     "waiting", waiting);
		is_loaded = true;
		for (size_t k = 0; k < catalog_value_count(waiting); k++)
			accept_remark(catalog_value_at(waiting, k, NULL), &answer, answers);
	}
	catalog_value_free(waiting);
	return r;
}
