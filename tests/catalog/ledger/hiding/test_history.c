/* tests/catalog/ledger/hiding/test_history.c - compares random histories with a model.
 *
 * HIDING_SEED=N repeats one. */
#include "tests/catalog/ledger/hiding/fixture.h"

#include "catalog/ledger/hiding/display.h"
#include "catalog/ledger/hiding/integrity.h"
#include "catalog/ledger/log/prune.h"

#define IDS   5
#define WHOLE IDS /* in place of an id: the whole member */
#define STEPS 600

static const char *const ids[IDS + 1] = {"a", "b", "c", "d", "e", ""};

struct rule {
	bool is_set;
	enum catalog_hidden_reason reason;
	int64_t until_s;
};

struct listing {
	bool exists, is_put, is_hidden, is_moved;
	uint64_t index;
	int64_t time_s; /* of its last change */
};

struct model {
	struct fixture *f;
	unsigned random;
	struct rule rules[FIXTURE_MEMBERS][IDS + 1], delistings[FIXTURE_MEMBERS][IDS + 1];
	struct listing listings[FIXTURE_MEMBERS][IDS];
	uint64_t sizes[FIXTURE_MEMBERS];
	/* A harvester that visits now and then. */
	uint64_t place;
	bool harvested[FIXTURE_MEMBERS][IDS];
};

static unsigned pick(struct model *m, unsigned count)
{
	return (unsigned)rand_r(&m->random) % count;
}

static bool decide(const struct model *m, uint32_t log, unsigned id,
		   struct catalog_hidden *ret_hidden)
{
	bool is_delisted = m->delistings[log][id].is_set || m->delistings[log][WHOLE].is_set;
	const struct rule *rules = is_delisted ? m->delistings[log] : m->rules[log];
	const struct rule *own = &rules[id], *whole = &rules[WHOLE], *rule = own;

	if (!own->is_set || (whole->is_set && own->until_s != 0 &&
			     (whole->until_s == 0 || whole->until_s > own->until_s)))
		rule = whole;
	*ret_hidden =
		(struct catalog_hidden){rule->reason, is_delisted, rule == whole, rule->until_s};
	return rule->is_set;
}

/* Apply the model's rules to its listings.  Returns the number of current ones that changed. */
static uint64_t settle(struct model *m)
{
	uint64_t changed = 0;

	for (uint32_t log = 0; log < FIXTURE_MEMBERS; log++) {
		for (unsigned id = 0; id < IDS; id++) {
			struct listing *listing = &m->listings[log][id];
			struct catalog_hidden hidden;
			bool is_hidden = decide(m, log, id, &hidden);

			if (listing->is_put && is_hidden != listing->is_hidden) {
				listing->is_moved = true;
				listing->time_s = fixture_clock_s;
				changed++;
			}
			listing->is_hidden = is_hidden;
		}
	}
	return changed;
}

/* --- steps ----------------------------------------------------------------------------------- */

static void append(struct model *m, uint32_t log, unsigned id, enum fixture_verb verb)
{
	struct listing *listing = &m->listings[log][id];

	if (!listing->is_put && (verb != FIXTURE_ERASE || !listing->exists))
		verb = FIXTURE_PUT;
	fixture_do(m->f, verb, log, ids[id]);
	*listing = (struct listing){.exists = true,
				    .is_put = verb == FIXTURE_PUT,
				    .is_hidden = listing->is_hidden,
				    .index = m->sizes[log]++,
				    .time_s = fixture_clock_s};
}

static void hide(struct model *m, uint32_t log, unsigned id)
{
	struct fixture_step step = {.verb = FIXTURE_HIDE, .log = log, .id = ids[id]};

	step.reason = (enum catalog_hidden_reason)pick(m, CATALOG_HIDDEN_REASON_COUNT);
	step.until_s = pick(m, 3) == 0 ? 0 : fixture_clock_s + pick(m, 20);
	assert_int_equal(fixture_try(m->f, &step), 0);
	m->rules[log][id] = (struct rule){true, step.reason, step.until_s};
	assert_int_equal(step.count, settle(m));
}

static void unhide(struct model *m, uint32_t log, unsigned id)
{
	struct fixture_step step = {.verb = FIXTURE_UNHIDE, .log = log, .id = ids[id]};

	assert_int_equal(fixture_try(m->f, &step), m->rules[log][id].is_set ? 0 : -ENOENT);
	m->rules[log][id].is_set = false;
	assert_int_equal(step.count, settle(m));
}

static void expire(struct model *m)
{
	uint64_t expected = 0, count = fixture_do(m->f, FIXTURE_EXPIRE, 0, "");

	for (uint32_t log = 0; log < FIXTURE_MEMBERS; log++) {
		for (struct rule *rule = m->rules[log]; rule <= &m->rules[log][WHOLE]; rule++) {
			if (rule->is_set && rule->until_s != 0 &&
			    rule->until_s <= fixture_clock_s) {
				rule->is_set = false;
				expected++;
			}
		}
	}
	assert_int_equal(count, expected);
	settle(m);
}

/* Relist what is delisted, and sometimes delist what is not. */
static void amend(struct model *m, uint32_t log, unsigned id)
{
	struct rule *delisting = &m->delistings[log][id];

	if (!delisting->is_set && pick(m, 4) != 0)
		return;
	delisting->is_set = !delisting->is_set;
	delisting->reason = (enum catalog_hidden_reason)pick(m, CATALOG_HIDDEN_REASON_COUNT);
	fixture_delist(m->f, log, ids[id],
		       delisting->is_set ? catalog_hidden_reason_name(delisting->reason) : NULL);
	fixture_clock_s++;
	fixture_amend(m->f);
	settle(m);
}

static void take_step(struct model *m)
{
	uint32_t log = pick(m, FIXTURE_MEMBERS);
	unsigned id = pick(m, IDS), target = pick(m, IDS + 1), choice = pick(m, 21);
	size_t pruned;

	if (choice < 5)
		append(m, log, id, FIXTURE_PUT);
	else if (choice < 7)
		append(m, log, id, choice == 5 ? FIXTURE_WITHDRAW : FIXTURE_ERASE);
	else if (choice < 10)
		hide(m, log, target);
	else if (choice < 14)
		unhide(m, log, target);
	else if (choice < 16)
		expire(m);
	else if (choice < 19)
		amend(m, log, target);
	else if (choice < 20)
		assert_int_equal(catalog_prune_step(m->f->store, fixture_clock_s, &pruned), 0);
	else
		fixture_reopen(m->f);
}

/* --- checks ---------------------------------------------------------------------------------- */

static void assert_same_verdict(const struct catalog_hidden *a, const struct catalog_hidden *b)
{
	assert_int_equal(a->reason, b->reason);
	assert_int_equal(a->is_delisted, b->is_delisted);
	assert_int_equal(a->is_whole_member, b->is_whole_member);
	assert_int_equal(a->until_s, b->until_s);
}

static void check_arrival(const struct model *m, struct catalog_txn *txn,
			  const struct catalog_arrival *arrival, unsigned id)
{
	const struct listing *listing = &m->listings[arrival->log][id];
	struct catalog_hidden expected, hidden;
	struct catalog_buffer bytes = {0};
	uint64_t place;
	int64_t time_s;
	bool is_indexed;

	assert_int_equal(arrival->index, listing->index);
	assert_int_equal(arrival->entry.kind == CATALOG_ENTRY_PUT, listing->is_put);
	assert_int_equal(arrival->time_s, listing->time_s);
	assert_int_equal(arrival->is_moved, listing->is_moved);
	assert_int_equal(arrival->is_hidden, decide(m, arrival->log, id, &expected));
	assert_int_equal(arrival->entry.body.len == 0, arrival->is_hidden);
	assert_int_equal(catalog_arrival_of(txn, arrival->log, arrival->index, &place, &time_s), 0);
	assert_int_equal(place, arrival->place);
	assert_int_equal(time_s, arrival->time_s);
	assert_int_equal(catalog_display_read(txn, arrival->log, arrival->index, &bytes, &hidden),
			 arrival->is_hidden ? CATALOG_HIDDEN_ERROR : 0);
	assert_int_equal(bytes.len == 0, arrival->is_hidden);
	if (arrival->is_hidden) {
		assert_same_verdict(&arrival->hidden, &expected);
		assert_same_verdict(&hidden, &expected);
	}
	assert_int_equal(catalog_index_has(txn, arrival->log, arrival->index, &is_indexed), 0);
	assert_int_equal(is_indexed, listing->is_put && !arrival->is_hidden);
	catalog_buffer_close(&bytes);
}

/* A whole walk has every listing once.  A harvester's walk brings its copy up to date. */
static void check_walk(struct model *m, struct catalog_txn *txn, bool is_harvest)
{
	bool seen[FIXTURE_MEMBERS][IDS] = {{false}};
	struct catalog_arrival_walk *walk;
	struct catalog_arrival arrival;
	int r;

	assert_int_equal(catalog_arrival_walk_open(txn, is_harvest ? m->place : 0, &walk), 0);
	while ((r = catalog_arrival_walk_next(walk, SIZE_MAX, &arrival)) == 0) {
		unsigned id = (unsigned)(arrival.entry.id[0] - 'a');

		assert_false(seen[arrival.log][id]);
		seen[arrival.log][id] = true;
		check_arrival(m, txn, &arrival, id);
		if (is_harvest)
			m->harvested[arrival.log][id] =
				arrival.entry.kind == CATALOG_ENTRY_PUT && !arrival.is_hidden;
	}
	assert_int_equal(r, -ENOENT);
	if (is_harvest)
		m->place = catalog_arrival_walk_place(walk);
	catalog_arrival_walk_close(walk);
	for (uint32_t log = 0; log < FIXTURE_MEMBERS; log++) {
		for (unsigned id = 0; id < IDS; id++) {
			const struct listing *listing = &m->listings[log][id];

			if (is_harvest)
				assert_int_equal(m->harvested[log][id],
						 listing->is_put && !listing->is_hidden);
			else
				assert_int_equal(seen[log][id], listing->exists);
		}
	}
}

static int count_one(void *count, uint64_t index, const struct catalog_hash *record)
{
	(void)index;
	(void)record;
	++*(uint64_t *)count;
	return 0;
}

static void check_counts(const struct model *m, struct catalog_txn *txn)
{
	struct catalog_hidden_counts expected = {0}, counts;
	uint64_t listed = 0, sum = 0;

	for (uint32_t log = 0; log < FIXTURE_MEMBERS; log++) {
		for (unsigned id = 0; id < IDS; id++) {
			struct catalog_hidden hidden;

			if (!decide(m, log, id, &hidden) || !m->listings[log][id].is_put)
				continue;
			expected.total++;
			expected.by_reason[hidden.reason]++;
			expected.delisted[hidden.reason] += hidden.is_delisted;
		}
		assert_int_equal(catalog_hidden_each(txn, log, count_one, &listed), 0);
		assert_int_equal(listed, expected.total);
		assert_int_equal(catalog_hidden_count(txn, log, &counts), 0);
		sum += counts.total;
		assert_int_equal(sum, expected.total);
	}
	assert_int_equal(catalog_hidden_count(txn, CATALOG_HIDDEN_ALL_LOGS, &counts), 0);
	assert_memory_equal(&counts, &expected, sizeof counts);
}

static void test_random_histories_match_the_model(void **state)
{
	const char *seed = getenv("HIDING_SEED");
	struct model m = {.f = *state};

	m.random = seed != NULL ? (unsigned)strtoul(seed, NULL, 10) : 1;
	printf("HIDING_SEED=%u\n", m.random);
	for (unsigned i = 0; i < STEPS; i++) {
		struct catalog_txn *txn;
		const char *problem;

		take_step(&m);
		assert_int_equal(catalog_store_begin(m.f->store, &txn), 0);
		check_walk(&m, txn, false);
		if (pick(&m, 5) == 0)
			check_walk(&m, txn, true);
		check_counts(&m, txn);
		assert_int_equal(
			catalog_hiding_integrity_check(txn, m.f->council.charter, &problem), 0);
		assert_null(problem);
		catalog_store_end(txn);
	}
}

TEST_MAIN("history", FIXTURE_TEST(test_random_histories_match_the_model))
