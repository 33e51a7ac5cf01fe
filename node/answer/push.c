#include "node/answer/push.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/item/item.h"

/* --- requests ------------------------------------------------------------------------------- */

/* Handle a request and free it.  A NULL request means out of memory. */
static int ask(const struct node_push *push, struct catalog_value *request,
	       struct catalog_value **ret_answer, struct node_error *error)
{
	int r = request == NULL ? node_error_set(error, -ENOMEM, "out of memory")
				: node_control_handle(push->session, request, ret_answer, error);

	catalog_value_free(request);
	return r;
}

/* Like ask(), but discard the response. */
static int tell(const struct node_push *push, struct catalog_value *request,
		struct node_error *error)
{
	struct catalog_value *answer = NULL;
	int r = ask(push, request, &answer, error);

	catalog_value_free(answer);
	return r;
}

/* Build a request with one text field, which is omitted if text is NULL. */
static struct catalog_value *request_with(const char *op, const char *key, const char *text)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "op", op);
	if (text != NULL)
		catalog_map_text(&fields, key, text);
	return fields;
}

static int begin(const struct node_push *push, struct node_error *error)
{
	struct catalog_value *request =
		request_with("publish-begin", "absent_terms", push->absent_terms);

	if (push->prefix[0] != '\0')
		catalog_map_text(&request, "prefix", push->prefix);
	return tell(push, request, error);
}

void node_push_add_findings(const struct catalog_value *from, struct catalog_value **fields)
{
	static const char *const keys[][2] = {
		{"held", "held_ids"}, {"conflicts", "conflict_ids"}, {"loosened", "loosened_ids"}};
	const struct catalog_value *questions = catalog_value_get(from, "questions");

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *list = catalog_value_get(from, keys[i][1]);

		catalog_map_count(fields, keys[i][0], catalog_value_get_count(from, keys[i][0]));
		catalog_map_value(fields, keys[i][1],
				  list != NULL ? catalog_value_clone(list)
					       : catalog_value_new_list());
	}
	catalog_map_value(fields, "questions",
			  questions != NULL ? catalog_value_clone(questions)
					    : catalog_value_new_list());
}

int node_push_look(const struct node_push *push, const char *id, struct catalog_value **ret_show,
		   struct node_error *ret_error)
{
	struct catalog_value *request = request_with("show", "id", id);

	catalog_map_text(&request, "member", push->member);
	catalog_map_bool(&request, "own", push->is_owner);
	return ask(push, request, ret_show, ret_error);
}

/* --- one listing ---------------------------------------------------------------------------- */

/* Build the response for a request with a single item. */
static int make_answer(const struct catalog_value *put_answer, const char *id,
		       const struct catalog_value *end, struct catalog_value **ret_answer)
{
	const struct catalog_value *rejected = catalog_value_get(put_answer, "rejected");
	const struct catalog_value *known_as = catalog_value_get(put_answer, "known_as");
	struct catalog_value *fields;

	fields = catalog_map_new();
	if (catalog_value_count(rejected) > 0) {
		catalog_map_value(&fields, "rejected",
				  catalog_value_clone(catalog_value_first(rejected)));
		return catalog_map_close(&fields, ret_answer);
	}
	if (catalog_value_count(known_as) > 0)
		id = catalog_value_get_text(catalog_value_first(known_as), "as");
	catalog_map_text(&fields, "id", id);
	node_push_add_findings(end, &fields);
	catalog_map_text(&fields, "outcome",
			 catalog_value_get_count(put_answer, "new") > 0       ? "new"
			 : catalog_value_get_count(put_answer, "changed") > 0 ? "changed"
									      : "unchanged");
	return catalog_map_close(&fields, ret_answer);
}

/* The request that puts one whole listing, with the client's answers; NULL when out of memory. */
static struct catalog_value *make_put(const struct node_push *push, const char *id,
				      const struct catalog_value *listing)
{
	struct catalog_value *request = request_with("publish-put", NULL, NULL),
			     *all = node_item_all_paths();
	struct node_item item = {.operation = NODE_OP_EDIT,
				 .id = id,
				 .listing = listing,
				 .statement = NODE_STATES_ALL,
				 .choices.links = node_item_choice(push->links)};

	if (catalog_one_of_texts(id, push->released, push->released_count)) {
		item.choices.row = NODE_CHOICE_ACCEPT;
		item.choices.take = all;
	}
	catalog_map_value(&request, "items", all != NULL ? node_item_encode_alone(&item) : NULL);
	catalog_value_free(all);
	return request;
}

int node_push_put(const struct node_push *push, const char *id, const struct catalog_value *listing,
		  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *answer = NULL, *end = NULL;
	int r = begin(push, ret_error);

	if (r == 0) /* after a failure, the run ends with the session */
		r = ask(push, make_put(push, id, listing), &answer, ret_error);
	if (r == 0)
		r = ask(push, request_with("publish-end", NULL, NULL), &end, ret_error);
	if (r == 0 && make_answer(answer, id, end, ret_answer) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	catalog_value_free(end);
	catalog_value_free(answer);
	return r;
}

int node_push_withdraw(const struct node_push *push, const char *id, const char *reason,
		       struct node_error *ret_error)
{
	struct catalog_value *request = request_with("withdraw", "reason", reason);

	if (request != NULL &&
	    catalog_value_set(request, "id", catalog_value_new_string(id)) != 0) {
		catalog_value_free(request);
		request = NULL;
	}
	return tell(push, request, ret_error);
}
