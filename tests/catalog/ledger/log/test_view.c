#include "tests/scratch.h"
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/log_view.h"
#include "catalog/base/number.h"
#include "catalog/ledger/proof/trie.h"
#include "catalog/ledger/log/view.h"

#define LOG        5
#define THINGS_MAX 3000
#define PART_BITS  4
#define PARTS      (1 << PART_BITS)
#define LARGE      140000 /* entries: more than two parts have */

struct fixture {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
};

static int set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof *f);

	assert_non_null(f);
	*state = f;
	f->store = scratch_store(f->dir, 7);
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	scratch_end(f->dir, f->store);
	free(f);
	return 0;
}

enum how {
	AT_ONCE,    /* rows and root */
	ROWS_ALONE, /* the root later */
	ROOT_ALONE,
	PART_ALONE,
	ABOVE_PARTS,
	AUDIT,
	VERIFY, /* what is kept, too */
};

struct move {
	enum how how;
	uint64_t first, count; /* indexes of the entries */
	uint64_t since;
	unsigned things; /* of how many things they are */
	uint32_t part;
	struct catalog_hash root;
};

static int by_thing(const void *a, const void *b)
{
	const struct catalog_view_row *x = a, *y = b;

	return memcmp(&x->thing, &y->thing, sizeof x->thing);
}

/* Rows of entries about some of the things: the newest of each, sorted. */
static size_t make_rows(const struct move *move, struct catalog_view_row *rows)
{
	size_t count = 0;

	for (uint64_t i = move->first; i < move->first + move->count; i++) {
		struct catalog_view_row row = {.index = i, .kind = CATALOG_ENTRY_PUT};
		char id[32];
		size_t at = 0;

		snprintf(id, sizeof id, "thing-%u", (unsigned)(i * 7919 % move->things));
		catalog_entry_thing(CATALOG_ENTRY_PUT, id, &row.thing);
		while (at < count && !catalog_hash_equal(&rows[at].thing, &row.thing))
			at++;
		rows[at] = row;
		count += at == count;
	}
	qsort(rows, count, sizeof *rows, by_thing);
	return count;
}

static int move_body(struct catalog_txn *txn, void *arg)
{
	static struct catalog_view_row rows[THINGS_MAX];
	struct move *move = arg;
	size_t count;

	switch (move->how) {
	case AT_ONCE:
		count = make_rows(move, rows);
		return catalog_view_put(txn, LOG, rows, count, &move->root);
	case ROWS_ALONE:
		count = make_rows(move, rows);
		return catalog_view_put_rows(txn, LOG, rows, count);
	case ROOT_ALONE: return catalog_view_hash(txn, LOG, move->since, &move->root);
	case PART_ALONE:
		return catalog_view_hash_part(txn, LOG, PART_BITS, move->part, move->since);
	case ABOVE_PARTS: return catalog_view_hash_above(txn, LOG, PART_BITS, &move->root);
	case AUDIT: return catalog_view_audit(txn, LOG, &move->root);
	case VERIFY: return catalog_view_verify(txn, LOG, &move->root);
	}
	return 0;
}

static struct catalog_hash run(struct fixture *f, struct move move)
{
	assert_int_equal(catalog_store_write(f->store, move_body, &move), 0);
	return move.root;
}

static void assert_audit(struct fixture *f, struct catalog_hash root)
{
	struct catalog_hash audit = run(f, (struct move){.how = AUDIT});
	struct catalog_hash kept = run(f, (struct move){.how = VERIFY});

	assert_memory_equal(&root, &audit, sizeof root);
	assert_memory_equal(&root, &kept, sizeof root);
}

/* Everything new, hashed in one sweep; then a few changes one by one, which want every hash that
 * the sweep should have kept. */
static void test_a_root_computed_later_is_the_same(void **state)
{
	struct fixture *f = *state;

	for (uint64_t i = 0; i < 2000; i += 400)
		run(f, (struct move){ROWS_ALONE, i, 400, .things = 1700});
	assert_audit(f, run(f, (struct move){.how = ROOT_ALONE, .since = 0}));
	for (uint64_t i = 2000; i < 2050; i += 10)
		assert_audit(f, run(f, (struct move){AT_ONCE, i, 10, .things = 2500}));
}

static void test_few_changes_are_found_by_their_index(void **state)
{
	struct fixture *f = *state;

	run(f, (struct move){AT_ONCE, 0, 2000, .things = 1900});
	run(f, (struct move){ROWS_ALONE, 2000, 40, .things = 3000});
	run(f, (struct move){ROWS_ALONE, 2040, 40, .things = 3000});
	assert_audit(f, run(f, (struct move){.how = ROOT_ALONE, .since = 2000}));
	/* More than a part: in one sweep again. */
	run(f, (struct move){ROWS_ALONE, 2080, 900, .things = 3000});
	assert_audit(f, run(f, (struct move){.how = ROOT_ALONE, .since = 2080}));
	assert_audit(f, run(f, (struct move){AT_ONCE, 2980, 15, .things = 3000}));
}

static void run_parts(struct fixture *f, uint64_t since, uint32_t count)
{
	for (uint32_t part = 0; part < count; part++)
		run(f, (struct move){.how = PART_ALONE, .since = since, .part = part});
}

static struct catalog_hash root_in_parts(struct fixture *f, uint64_t since)
{
	run_parts(f, since, PARTS);
	return run(f, (struct move){.how = ABOVE_PARTS});
}

static void test_a_root_computed_in_parts_is_the_same(void **state)
{
	struct fixture *f = *state;

	assert_audit(f, root_in_parts(f, 0)); /* of nothing */
	run(f, (struct move){ROWS_ALONE, 0, 5, .things = 3000});
	assert_audit(f, root_in_parts(f, 0)); /* most parts are empty */
	run(f, (struct move){ROWS_ALONE, 5, 1995, .things = 2500});
	assert_audit(f, root_in_parts(f, 5));
	run(f, (struct move){ROWS_ALONE, 2000, 30, .things = 2500});
	assert_audit(f, root_in_parts(f, 2000)); /* few changes */
	for (uint64_t i = 2030; i < 2060; i += 10)
		assert_audit(f, run(f, (struct move){AT_ONCE, i, 10, .things = 2900}));
}

/* As after a crash, wherever it was: some parts were computed, and then more rows came. */
static void test_parts_without_the_rest_do_no_harm(void **state)
{
	struct fixture *f = *state;
	uint64_t at = 1500;

	run(f, (struct move){AT_ONCE, 0, at, .things = 2000});
	for (uint32_t count = 1; count <= PARTS; count += 5, at += 100) {
		run(f, (struct move){ROWS_ALONE, at, 50, .things = 2500});
		run_parts(f, at, count);
		run(f, (struct move){ROWS_ALONE, at + 50, 50, .things = 3000});
		assert_audit(f, run(f, (struct move){.how = ROOT_ALONE, .since = at}));
	}
}

/* --- a large log ------------------------------------------------------------------------ */

static int load_body(struct catalog_txn *txn, void *arg)
{
	const struct catalog_log_status status = {.size = LARGE, .target_size = LARGE + 1};
	struct catalog_view_row *rows = arg;

	for (uint32_t i = 0; i < LARGE; i++) {
		rows[i] = (struct catalog_view_row){.index = i, .kind = CATALOG_ENTRY_PUT};
		catalog_number_put(rows[i].thing.bytes, i * (UINT32_MAX / LARGE), 4);
	}
	assert_int_equal(catalog_log_row_put(txn, LOG, &status), 0);
	return catalog_view_put_rows(txn, LOG, rows, LARGE);
}

static void test_the_root_of_a_large_log_is_computed_ahead(void **state)
{
	struct catalog_view_row *rows = calloc(LARGE, sizeof *rows);
	struct catalog_log_status status;
	struct fixture *f = *state;
	struct catalog_txn *txn;

	assert_non_null(rows);
	assert_int_equal(catalog_store_write(f->store, load_body, rows), 0);
	free(rows);
	assert_true(catalog_log_view_is_behind(f->store, LOG, LARGE));
	assert_false(catalog_log_view_is_behind(f->store, LOG, 1000)); /* a small one */
	assert_int_equal(catalog_log_view_ahead(f->store, LOG), 0);
	assert_false(catalog_log_view_is_behind(f->store, LOG, LARGE + 1));
	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_log_status(txn, LOG, &status), 0);
	catalog_store_end(txn);
	assert_int_equal(status.view_size, LARGE);
	assert_int_equal(status.target_size, LARGE + 1);
	assert_audit(f, status.view_root);
}

static void test_small_views_have_the_root_of_their_definition(void **state)
{
	struct fixture *f = *state;
	struct catalog_hash root, empty;

	catalog_trie_hash_empty(&empty);
	root = run(f, (struct move){.how = ROOT_ALONE, .since = 0});
	assert_memory_equal(&root, &empty, sizeof root);
	for (uint64_t i = 0; i < 12; i++) {
		run(f, (struct move){ROWS_ALONE, i, 1, .things = 3000});
		assert_audit(f, run(f, (struct move){.how = ROOT_ALONE, .since = i % 2 * i}));
	}
}

#define VIEW_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/view", VIEW_TEST(test_a_root_computed_later_is_the_same),
	  VIEW_TEST(test_few_changes_are_found_by_their_index),
	  VIEW_TEST(test_a_root_computed_in_parts_is_the_same),
	  VIEW_TEST(test_parts_without_the_rest_do_no_harm),
	  VIEW_TEST(test_the_root_of_a_large_log_is_computed_ahead),
	  VIEW_TEST(test_small_views_have_the_root_of_their_definition))
