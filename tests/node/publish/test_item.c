/* The socket form of items, and the id of a record that an earlier release has named differently.
 */
#include "tests/test.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/count.h"
#include "node/item/record.h"
#include "tests/node/scratch.h"

static unsigned seed;

static unsigned below(unsigned limit)
{
	return (unsigned)rand_r(&seed) % limit;
}

static const char *any_text(void)
{
	static const char *const texts[] = {"", "a", "状态", "two words", "\"\\\n"};

	return texts[below(COUNT(texts))];
}

/* A valid item of a request with a source. */
static struct node_item any_item(const struct catalog_value *listing,
				 const struct catalog_value *paths)
{
	static const enum node_operation operations[] = {
		NODE_OP_PRESENT, NODE_OP_RECORD,   NODE_OP_PRIVATE, NODE_OP_DOUBTFUL,
		NODE_OP_MISSING, NODE_OP_WITHDRAW, NODE_OP_ERASE,   NODE_OP_ANSWER};
	struct node_item item = {.operation = operations[below(COUNT(operations))],
				 .id = any_text(),
				 .statement = (enum node_statement)below(NODE_STATES_ALL + 1),
				 .hold = {.column = any_text(), .value = any_text()},
				 .resembles = any_text(),
				 .reason = any_text(),
				 .expects = (enum node_expectation)below(NODE_EXPECTS_LISTED + 1),
				 .entry = below(3) * (uint64_t)UINT32_MAX,
				 .keeps_id = below(2) == 0,
				 .has_derived = below(2) == 0,
				 .choices = {(enum node_choice)below(3), (enum node_choice)below(3),
					     below(2) ? paths : NULL, below(2) ? paths : NULL,
					     below(2) ? paths : NULL, any_text()},
				 .approval.like = any_text()};

	if (item.operation < NODE_OP_RECORD || item.operation > NODE_OP_DOUBTFUL)
		return item;
	item.listing = listing;
	item.hidden = (enum catalog_reader_hidden)below(CATALOG_READER_HIDDEN_COUNT);
	item.hold.reason = (enum node_reason)(1 + below(NODE_REASON_UNKNOWN - 1));
	if (below(2) == 0)
		item.approval = (struct node_approval){
			.base = any_text(),
			.listing = below(2) ? listing : NULL,
			.waits = (enum node_reason)below(NODE_REASON_UNKNOWN),
			.like = any_text()};
	return item;
}

static void assert_same(const struct node_item *a, const struct node_item *b)
{
	const uint64_t numbers[][2] = {{a->operation, b->operation},
				       {a->statement, b->statement},
				       {a->hidden, b->hidden},
				       {a->hold.reason, b->hold.reason},
				       {a->expects, b->expects},
				       {a->entry, b->entry},
				       {a->keeps_id, b->keeps_id},
				       {a->has_derived, b->has_derived},
				       {a->choices.row, b->choices.row},
				       {a->choices.links, b->choices.links},
				       {a->approval.waits, b->approval.waits},
				       {node_item_is_approved(a), node_item_is_approved(b)}};
	const char *const texts[][2] = {{a->id, b->id},
					{a->hold.column, b->hold.column},
					{a->hold.value, b->hold.value},
					{a->resembles, b->resembles},
					{a->reason, b->reason},
					{a->choices.move, b->choices.move},
					{a->approval.like, b->approval.like},
					{a->approval.base, b->approval.base}};
	const struct catalog_value *const values[][2] = {
		{a->listing, b->listing},
		{a->choices.take, b->choices.take},
		{a->choices.keep, b->choices.keep},
		{a->choices.reset, b->choices.reset},
		{a->approval.listing, b->approval.listing}};

	for (size_t i = 0; i < COUNT(numbers); i++)
		assert_int_equal(numbers[i][0], numbers[i][1]);
	for (size_t i = 0; i < COUNT(texts); i++)
		if (texts[i][0] != NULL)
			assert_string_equal(texts[i][0], texts[i][1]);
	for (size_t i = 0; i < COUNT(values); i++)
		assert_true(values[i][0] == NULL ? values[i][1] == NULL
						 : catalog_value_equal(values[i][0], values[i][1]));
}

static void test_an_item_survives_its_socket_form(void **state)
{
	struct catalog_value *listing = scratch_value("{'title':{'en':'Wells'}}"),
			     *paths = node_item_all_paths();

	(void)state;
	seed = getenv("SEED") != NULL ? (unsigned)strtoul(getenv("SEED"), NULL, 10) : 1;
	print_message("SEED=%u\n", seed);
	for (int i = 0; i < 2000; i++) {
		const struct node_item item = any_item(listing, paths);
		struct catalog_value *list = node_item_encode_alone(&item);
		struct node_items decoded;
		struct node_error error;

		assert_int_equal(node_item_decode_all(list, true, &decoded, &error), 0);
		assert_int_equal(decoded.count, 1);
		assert_same(&item, decoded.list);
		free(decoded.list);
		catalog_value_free(list);
	}
	catalog_value_free(listing);
	catalog_value_free(paths);
}

/* The member has the listing "p-old" with the title "Wells". */
static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	bool is_listed = strcmp(scratch_text(request, "id"), "p-old") == 0;

	(void)arg;
	catalog_value_free(request);
	*ret_answer = is_listed ? scratch_value("{'listing':{'title':{'en':'Wells'}}}") : NULL;
	return is_listed ? 0 : node_error_set(ret_error, -ENOENT, "no such listing");
}

static void test_a_record_without_a_public_listing_takes_its_former_id(void **state)
{
	static const struct {
		const char *former_id, *title;
		enum catalog_reader_hidden hidden;
		bool is_valid, is_unnamed;
		const char *id;
	} cases[] = {
		{"old", "Wells", CATALOG_READER_SHOWN, false, false, "old"},
		{"old", "Wells", CATALOG_READER_PRIVATE, false, false, "old"},
		{"old", "Wells", CATALOG_READER_PRIVATE, true, true, "old"},
		{"old", "Wells", CATALOG_READER_PRIVATE, true, false, "new"},
		{"old", "Wells", CATALOG_READER_SHOWN, true, true, "new"},
		{"old", "Pipes", CATALOG_READER_PRIVATE, false, true, "new"},
		{"other", "Wells", CATALOG_READER_PRIVATE, false, true, "new"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		const struct catalog_reader_record record = {
			.id = "new",
			.former_id = cases[i].former_id,
			.title = cases[i].title,
			.hidden = cases[i].hidden,
			.encoded = {(const uint8_t *)"\x80", cases[i].is_valid}};
		struct node_error error;
		const char *id;

		assert_int_equal(node_item_record_id(&record, "p-", cases[i].is_unnamed, ask, NULL,
						     &id, &error),
				 0);
		assert_string_equal(id, cases[i].id);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_an_item_survives_its_socket_form),
		cmocka_unit_test(test_a_record_without_a_public_listing_takes_its_former_id),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
