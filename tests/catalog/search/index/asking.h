/* tests/catalog/search/index/asking.h - a test fixture: a store with a search index, and helpers to
 * query it.
 */
#ifndef TESTS_CATALOG_SEARCH_INDEX_ASKING_H
#define TESTS_CATALOG_SEARCH_INDEX_ASKING_H

#include "tests/scratch.h"

#include <stdio.h>
#include <stdlib.h>

#include "catalog/search/query/index.h"

struct fixture {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
	struct catalog_member member;
};

static inline int setup(void **state)
{
	struct fixture *fixture = calloc(1, sizeof *fixture);

	assert_non_null(fixture);
	fixture->store = scratch_store(fixture->dir, 1);
	snprintf(fixture->member.name, sizeof fixture->member.name, "nbs");
	snprintf(fixture->member.country, 3, "KE");
	*state = fixture;
	return 0;
}

static inline int teardown(void **state)
{
	struct fixture *fixture = *state;

	scratch_end(fixture->dir, fixture->store);
	free(fixture);
	return 0;
}

#define A_TEST(function) cmocka_unit_test_setup_teardown(function, setup, teardown)

static inline void put(struct catalog_value *map, const char *key, struct catalog_value *child)
{
	assert_int_equal(catalog_value_set(map, key, child), 0);
}

static inline struct catalog_value *list_of(struct catalog_value *child)
{
	struct catalog_value *list = catalog_value_new_list();

	assert_int_equal(catalog_value_append(list, child), 0);
	return list;
}

static inline int try(struct fixture *fixture, const struct catalog_query *query,
		      struct catalog_found *found, const char **why)
{
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	r = catalog_index_find(txn, query, found, why);
	catalog_store_end(txn);
	return r;
}

static inline struct catalog_found ask(struct fixture *fixture, struct catalog_query query)
{
	struct catalog_found found;
	const char *why = "";

	if (query.limit == 0)
		query.limit = CATALOG_INDEX_HITS_MAX;
	if (try(fixture, &query, &found, &why) != 0)
		fail_msg("\"%s\": %s", query.text, why);
	return found;
}

static inline uint64_t total_of(struct fixture *fixture, const char *text)
{
	struct catalog_found found = ask(fixture, (struct catalog_query){.text = text});
	uint64_t total = found.total;

	catalog_index_found_close(&found);
	return total;
}

#endif
