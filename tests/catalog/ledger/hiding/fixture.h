/* tests/catalog/ledger/hiding/fixture.h - a store with two members.
 */
#ifndef TESTS_CATALOG_LEDGER_HIDING_FIXTURE_H
#define TESTS_CATALOG_LEDGER_HIDING_FIXTURE_H

#include "tests/catalog/council.h"
#include "tests/scratch.h"

#include <errno.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/hiding/hiding.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/back.h"
#include "catalog/search/index/index.h"

#define FIXTURE_MEMBERS 2

struct fixture {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
	struct council council;
};

static int64_t fixture_clock_s;

static inline int64_t fixture_now_s(void)
{
	return fixture_clock_s;
}

/* Sign the changes that were added to the council's amendment, and store it. */
static inline void fixture_amend(struct fixture *f)
{
	struct council *c = &f->council;

	council_write(c, 1);
	assert_int_equal(catalog_charter_store_take(f->store, c->charter,
						    catalog_buffer_span(&c->amendment), c->why),
			 0);
}

/* Add a delisting to the council's amendment, or with reason NULL a relisting. */
static inline void fixture_delist(struct fixture *f, uint32_t log, const char *id,
				  const char *reason)
{
	struct catalog_change *change = &f->council.change;

	memset(change, 0, sizeof *change);
	change->verb = reason != NULL ? CATALOG_CHANGE_DELIST : CATALOG_CHANGE_RELIST;
	change->as.delist.member = log;
	(void)snprintf(change->as.delist.id, sizeof change->as.delist.id, "%s", id);
	(void)snprintf(change->as.delist.reason, sizeof change->as.delist.reason, "%s",
		       reason != NULL ? reason : "");
	council_add(&f->council);
}

static inline void fixture_reopen(struct fixture *f)
{
	catalog_store_close(f->store);
	assert_int_equal(catalog_store_open(f->dir, 1, &catalog_index_subscriber, &f->store), 0);
	catalog_store_use_clock(f->store, fixture_now_s);
	assert_int_equal(catalog_charter_store_open(f->store, f->council.charter, f->council.why),
			 0);
}

static inline int fixture_set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof *f);

	assert_non_null(f);
	fixture_clock_s = 1000;
	scratch_make(f->dir);
	council_open(&f->council, 1, 1);
	fixture_reopen(f);
	*state = f;
	return 0;
}

static inline int fixture_tear_down(void **state)
{
	struct fixture *f = *state;

	scratch_end(f->dir, f->store);
	council_close(&f->council);
	free(f);
	return 0;
}

#define FIXTURE_TEST(test) cmocka_unit_test_setup_teardown(test, fixture_set_up, fixture_tear_down)

enum fixture_verb {
	FIXTURE_PUT,
	FIXTURE_WITHDRAW,
	FIXTURE_ERASE,
	FIXTURE_HIDE,
	FIXTURE_UNHIDE,
	FIXTURE_EXPIRE,
	FIXTURE_ROLL_BACK,
};

struct fixture_step {
	enum fixture_verb verb;
	uint32_t log;
	const char *id;
	enum catalog_hidden_reason reason;
	int64_t until_s;
	uint64_t size;                         /* to roll back to */
	const struct catalog_charter *charter; /* set by fixture_try() */
	uint64_t count;                        /* result: changed listings, or expired rules */
};

static inline int fixture_append(struct catalog_txn *txn, const struct catalog_member *member,
				 const struct fixture_step *step)
{
	static const char *const bodies[] = {
		[FIXTURE_PUT] = "\x81\xa5title\x81\xa2"
				"en\xa4Rice",
		[FIXTURE_WITHDRAW] = "\x80",
		[FIXTURE_ERASE] = "\x81\xa5"
				  "erase\xc3",
	};
	struct catalog_entry entry = {
		.kind = step->verb == FIXTURE_PUT ? CATALOG_ENTRY_PUT : CATALOG_ENTRY_WITHDRAW,
		.prev = CATALOG_ENTRY_PREV_NONE,
		.body = {(const uint8_t *)bodies[step->verb], strlen(bodies[step->verb])}};
	struct catalog_buffer bytes = {0};
	struct catalog_span span;
	int r = catalog_log_find(txn, step->log, CATALOG_ENTRY_PUT, step->id, &entry.prev, NULL);

	assert_true(r == 0 || r == -ENOENT);
	(void)snprintf(entry.id, sizeof entry.id, "%s", step->id);
	assert_int_equal(catalog_entry_encode(&entry, &bytes), 0);
	span = catalog_buffer_span(&bytes);
	r = catalog_log_append(txn, member, &span, 1);
	catalog_buffer_close(&bytes);
	return r;
}

static inline int fixture_apply(struct catalog_txn *txn, void *arg)
{
	struct fixture_step *step = arg;
	const struct catalog_member *member = catalog_charter_member(step->charter, step->log);
	struct catalog_hiding_rule rule = {.reason = step->reason,
					   .note = "Case 12",
					   .time_s = fixture_clock_s,
					   .until_s = step->until_s};

	(void)snprintf(rule.member, sizeof rule.member, "member-%u", step->log);
	(void)snprintf(rule.id, sizeof rule.id, "%s", step->id != NULL ? step->id : "");
	switch (step->verb) {
	case FIXTURE_HIDE:
	case FIXTURE_UNHIDE:
		return catalog_hiding_change(txn, step->charter, &rule, 1,
					     step->verb == FIXTURE_UNHIDE, &step->count);
	case FIXTURE_EXPIRE:
		return catalog_hiding_expire(txn, step->charter, fixture_clock_s, &step->count);
	case FIXTURE_ROLL_BACK: return catalog_log_back_to(txn, member, step->size);
	default: return fixture_append(txn, member, step);
	}
}

/* Run a step in a transaction of its own, one second after the previous one. */
static inline int fixture_try(struct fixture *f, struct fixture_step *step)
{
	fixture_clock_s++;
	step->charter = f->council.charter;
	return catalog_store_write(f->store, fixture_apply, step);
}

/* Run a step that must succeed, and return its count. */
static inline uint64_t fixture_do(struct fixture *f, enum fixture_verb verb, uint32_t log,
				  const char *id)
{
	struct fixture_step step = {.verb = verb, .log = log, .id = id};

	assert_int_equal(fixture_try(f, &step), 0);
	return step.count;
}

#endif
