#include "tests/sim/truth.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/proof/merkle.h"
#include "catalog/model/entry.h"
#include "catalog/base/value.h"

/* An entry, and the log that ends with it. */
struct step {
	struct catalog_hash leaf, thing, root;
	struct catalog_hash view_root; /* of a state entry */
	enum catalog_entry_kind kind;
	bool is_erased;             /* a withdrawal, of whatever history, told everybody to */
	bool is_stolen;             /* a thief wrote it */
};

struct history {
	size_t size, room;
	struct step *steps;
	struct history *next; /* an older one, or of one who is not trusted another */
};

struct checkpoint {
	const struct history *history;
	uint64_t size;
	struct catalog_key key;
	uint64_t theft; /* the start of its batch if a thief signed it; otherwise UINT64_MAX */
	struct checkpoint *next;
};

struct truth {
	struct checkpoint **checkpoints; /* by log */
	size_t log_count;
	struct history **logs;
	bool *is_distrusted;
};

static bool fail(char *why, const char *format, ...) __attribute__((format(printf, 2, 3)));

static bool fail(char *why, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(why, TRUTH_WHY_BYTES, format, args);
	va_end(args);
	return false;
}

static void must(bool holds, const char *what)
{
	if (holds)
		return;
	fprintf(stderr, "truth: %s\n", what);
	exit(99);
}

/* --- histories -------------------------------------------------------------------------------- */

static struct history *history_new(struct truth *truth, uint32_t log)
{
	struct history *history = calloc(1, sizeof *history);

	must(history != NULL, "memory");
	history->next = truth->logs[log];
	truth->logs[log] = history;
	return history;
}

struct truth *truth_new(size_t log_count)
{
	struct truth *truth = calloc(1, sizeof *truth);

	must(truth != NULL, "memory");
	truth->log_count = log_count;
	truth->checkpoints = calloc(log_count, sizeof(struct checkpoint *));
	must(truth->checkpoints != NULL, "memory");
	truth->logs = calloc(log_count, sizeof(struct history *));
	truth->is_distrusted = calloc(log_count, sizeof *truth->is_distrusted);
	must(truth->logs != NULL && truth->is_distrusted != NULL, "memory");
	for (uint32_t log = 0; log < log_count; log++)
		(void)history_new(truth, log);
	return truth;
}

void truth_free(struct truth *truth)
{
	for (size_t log = 0; log < truth->log_count; log++) {
		while (truth->logs[log] != NULL) {
			struct history *history = truth->logs[log];

			truth->logs[log] = history->next;
			free(history->steps);
			free(history);
		}
		while (truth->checkpoints[log] != NULL) {
			struct checkpoint *checkpoint = truth->checkpoints[log];

			truth->checkpoints[log] = checkpoint->next;
			free(checkpoint);
		}
	}
	free(truth->checkpoints);
	free(truth->logs);
	free(truth->is_distrusted);
	free(truth);
}

void truth_distrust(struct truth *truth, uint32_t log)
{
	truth->is_distrusted[log] = true;
}

/* --- hashes, by RFC 6962 ---------------------------------------------------------------------- */

static void hash_two(uint8_t prefix, struct catalog_span a, struct catalog_span b,
		     struct catalog_hash *ret_hash)
{
	crypto_hash_sha256_state state;

	crypto_hash_sha256_init(&state);
	crypto_hash_sha256_update(&state, &prefix, 1);
	crypto_hash_sha256_update(&state, a.bytes, a.len);
	if (b.len > 0)
		crypto_hash_sha256_update(&state, b.bytes, b.len);
	crypto_hash_sha256_final(&state, ret_hash->bytes);
}

static struct catalog_span span_of(const struct catalog_hash *hash)
{
	return (struct catalog_span){hash->bytes, sizeof hash->bytes};
}

/* MTH of count leaves. */
static void root_of(const struct step *steps, size_t count, struct catalog_hash *ret_root)
{
	struct catalog_hash left, right;
	size_t split = 1;

	if (count == 1) {
		*ret_root = steps[0].leaf;
		return;
	}
	while (2 * split < count)
		split *= 2;
	root_of(steps, split, &left);
	root_of(steps + split, count - split, &right);
	hash_two(1, span_of(&left), span_of(&right), ret_root);
}

static bool has_root(const struct history *history, uint64_t size, const struct catalog_hash *root)
{
	struct catalog_hash none;

	if (size == 0)
		crypto_hash_sha256(none.bytes, NULL, 0);
	return size <= history->size &&
	       catalog_hash_equal(size == 0 ? &none : &history->steps[size - 1].root, root);
}

/* --- learning --------------------------------------------------------------------------------- */

static void append(struct history *history, const struct step *step)
{
	if (history->size == history->room) {
		history->room = 2 * history->room + 64;
		history->steps = realloc(history->steps, history->room * sizeof *history->steps);
		must(history->steps != NULL, "memory");
	}
	history->steps[history->size++] = *step;
}

bool truth_erases(const struct catalog_entry *entry)
{
	struct catalog_value *body = NULL;
	bool is = entry->kind == CATALOG_ENTRY_WITHDRAW &&
		  catalog_value_decode(entry->body, &body) == 0 &&
		  catalog_value_get(body, "erase") != NULL;

	catalog_value_free(body);
	return is;
}

/* It reaches also those who have another charter, and so another history, from some entry on. */
static void note_erasure(struct truth *truth, uint32_t log, const struct history *history,
			 const struct catalog_hash *thing)
{
	for (struct history *other = truth->logs[log]; other != NULL; other = other->next)
		for (size_t i = 0; i < other->size && i < history->size; i++)
			if (catalog_hash_equal(&other->steps[i].thing, thing) &&
			    catalog_hash_equal(&other->steps[i].leaf, &history->steps[i].leaf))
				other->steps[i].is_erased = true;
}

static bool learn_entry(struct truth *truth, struct history *history, struct catalog_txn *txn,
			uint32_t log, char why[TRUTH_WHY_BYTES])
{
	struct catalog_buffer bytes = {0};
	struct catalog_state state;
	struct catalog_entry entry;
	struct step step = {0};
	int r = catalog_log_read(txn, log, history->size, &bytes);

	if (r == 0)
		r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry);
	if (r != 0) {
		catalog_buffer_close(&bytes);
		return fail(why, "its writer cannot read entry %zu of log %u (%d)", history->size,
			    log, r);
	}
	hash_two(0, catalog_buffer_span(&bytes), (struct catalog_span){NULL, 0}, &step.leaf);
	catalog_entry_thing(entry.kind, entry.id, &step.thing);
	step.kind = entry.kind;
	if (entry.kind == CATALOG_ENTRY_STATE &&
	    catalog_entry_decode_state(entry.body, &state) == 0)
		step.view_root = state.view_root;
	if (truth_erases(&entry))
		note_erasure(truth, log, history, &step.thing);
	catalog_buffer_close(&bytes);
	append(history, &step);
	root_of(history->steps, history->size, &history->steps[history->size - 1].root);
	return true;
}

/* The history in which the stored log is to be recorded: the one with the longest common prefix,
 * or a copy of that prefix if the two diverge. */
static struct history *choose(struct truth *truth, struct catalog_txn *txn, uint32_t log,
			      uint64_t size)
{
	struct catalog_log_tree tree = {txn, log};
	struct history *found = NULL, *copy;
	uint64_t common = size + 1;

	while (found == NULL) {
		struct catalog_hash root;

		if (catalog_merkle_root_at(--common, catalog_log_tree_read, &tree, &root) != 0)
			continue; /* inside a pruned subtree */
		for (found = truth->logs[log]; found != NULL && !has_root(found, common, &root);)
			found = found->next;
	}
	if (common == size || common == found->size)
		return found;
	copy = history_new(truth, log);
	for (size_t i = 0; i < common; i++)
		append(copy, &found->steps[i]);
	return copy;
}

static bool is_prefix(const struct checkpoint *a, const struct checkpoint *b)
{
	return a->size <= b->size &&
	       has_root(b->history, a->size, &a->history->steps[a->size - 1].root);
}

/* Returns false if an honest member's key has now signed two histories. */
static bool add_checkpoint(struct truth *truth, uint32_t log, struct checkpoint new)
{
	bool may_fork = truth->is_distrusted[log] || new.theft != UINT64_MAX, forks = false;

	new.next = truth->checkpoints[log];
	for (const struct checkpoint *old = new.next; old != NULL; old = old->next) {
		if (memcmp(&old->key, &new.key, sizeof new.key) != 0)
			continue;
		if (old->size == new.size && is_prefix(old, &new))
			return true;
		may_fork = may_fork || old->theft != UINT64_MAX;
		forks = forks || (!is_prefix(old, &new) && !is_prefix(&new, old));
	}
	truth->checkpoints[log] = malloc(sizeof new);
	must(truth->checkpoints[log] != NULL, "memory");
	*truth->checkpoints[log] = new;
	return may_fork || !forks;
}

static bool learn(struct truth *truth, struct catalog_txn *txn,
		  const struct catalog_charter *charter, uint32_t log, enum truth_writer writer,
		  char why[TRUTH_WHY_BYTES])
{
	struct checkpoint checkpoint = {.theft = UINT64_MAX};
	struct catalog_log_status status;
	struct history *history;

	must(catalog_log_status(txn, log, &status) == 0, "read a log's status");
	if (status.size == 0)
		return true;
	history = choose(truth, txn, log, status.size);
	if (writer == TRUTH_THIEF && history->size < status.size)
		checkpoint.theft = history->size;
	while (history->size < status.size) {
		if (!learn_entry(truth, history, txn, log, why))
			return false;
		history->steps[history->size - 1].is_stolen = writer == TRUTH_THIEF;
	}
	if (status.size != status.target_size)
		return true;
	checkpoint.history = history;
	checkpoint.size = status.size;
	checkpoint.key = *catalog_charter_key(charter, log, status.size);
	return add_checkpoint(truth, log, checkpoint) ||
	       fail(why, "the member of log %u has signed two histories", log);
}

bool truth_learn(struct truth *truth, struct catalog_store *store,
		 const struct catalog_charter *charter, uint32_t log, enum truth_writer writer,
		 char why[TRUTH_WHY_BYTES])
{
	struct catalog_txn *txn;
	bool ok;

	must(catalog_store_begin(store, &txn) == 0, "read a store");
	ok = learn(truth, txn, charter, log, writer, why);
	catalog_store_end(txn);
	return ok;
}

size_t truth_forget(struct truth *truth, uint32_t log, uint64_t size)
{
	size_t count = 0;

	for (struct checkpoint **link = &truth->checkpoints[log]; *link != NULL;) {
		struct checkpoint *checkpoint = *link;

		if (checkpoint->size <= size || checkpoint->theft != UINT64_MAX) {
			link = &checkpoint->next;
			continue;
		}
		*link = checkpoint->next;
		free(checkpoint);
		count++;
	}
	return count;
}

/* --- the log under a charter ------------------------------------------------------------------ */

static bool has_valid_key(const struct checkpoint *checkpoint, uint32_t log,
			  const struct catalog_charter *charter)
{
	const struct catalog_key *key = catalog_charter_key(charter, log, checkpoint->size);

	return key != NULL && memcmp(key, &checkpoint->key, sizeof *key) == 0 &&
	       checkpoint->size <= catalog_charter_end(charter, log);
}

static struct checkpoint largest(const struct truth *truth, uint32_t log,
				 const struct catalog_charter *charter)
{
	struct checkpoint best = {.history = truth->logs[log]};
	struct catalog_charter_line line;

	if (catalog_charter_line(charter, log, CATALOG_CHARTER_NEWEST, &line) != 0)
		return best;
	best.size = line.size;
	while (!has_root(best.history, line.size, &line.root)) {
		best.history = best.history->next;
		must(best.history != NULL, "a cut-off outside every history");
	}
	for (const struct checkpoint *at = truth->checkpoints[log]; at != NULL; at = at->next)
		if (at->size > best.size && has_valid_key(at, log, charter) &&
		    has_root(at->history, line.size, &line.root))
			best = *at;
	return best;
}

uint64_t truth_size(const struct truth *truth, uint32_t log, const struct catalog_charter *charter)
{
	return largest(truth, log, charter).size;
}

bool truth_contains(const struct truth *truth, uint32_t log, const struct catalog_charter *charter,
		    uint64_t size, const struct catalog_hash *root)
{
	struct checkpoint end = largest(truth, log, charter);

	return size <= end.size && has_root(end.history, size, root);
}

bool truth_share(const struct truth *truth, uint32_t log, uint64_t size,
		 const struct catalog_hash *root, uint64_t prefix_size,
		 const struct catalog_hash *prefix_root)
{
	for (const struct history *at = truth->logs[log]; at != NULL; at = at->next)
		if (prefix_size <= size && has_root(at, size, root) &&
		    has_root(at, prefix_size, prefix_root))
			return true;
	return false;
}

bool truth_has_stolen_entry(const struct truth *truth, uint32_t log,
			    const struct catalog_charter *charter, uint64_t from)
{
	struct checkpoint end = largest(truth, log, charter);

	for (uint64_t i = from; i < end.size; i++)
		if (end.history->steps[i].is_stolen)
			return true;
	return false;
}

uint64_t truth_theft(const struct truth *truth, uint32_t log, const struct catalog_charter *charter)
{
	uint64_t first = UINT64_MAX;

	for (const struct checkpoint *at = truth->checkpoints[log]; at != NULL; at = at->next)
		if (at->theft < first && has_valid_key(at, log, charter))
			first = at->theft;
	return first;
}

static bool may_fork(const struct truth *truth, uint32_t log, const struct catalog_charter *charter)
{
	return truth->is_distrusted[log] || truth_theft(truth, log, charter) != UINT64_MAX;
}

/* --- checking --------------------------------------------------------------------------------- */

static bool check_note(struct catalog_txn *txn, const struct catalog_charter *charter, uint32_t log,
		       const struct catalog_log_status *status, char why[TRUTH_WHY_BYTES])
{
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0};
	int r = catalog_log_checkpoint(txn, log, &note);

	if (r == 0)
		r = catalog_charter_verify(charter, log, catalog_buffer_span(&note), &checkpoint);
	catalog_buffer_close(&note);
	if (r != 0)
		return fail(why, "the newest checkpoint of log %u, of %llu, has no good note (%d)",
			    log, (unsigned long long)status->target_size, r);
	if (checkpoint.size != status->target_size ||
	    !catalog_hash_equal(&checkpoint.root, &status->target_root))
		return fail(why, "the newest checkpoint of log %u is not its note's", log);
	return true;
}

static bool check_view(const struct history *history, uint32_t log,
		       const struct catalog_log_status *status, char why[TRUTH_WHY_BYTES])
{
	const struct step *last = &history->steps[status->size - 1];

	if (last->kind == CATALOG_ENTRY_STATE && status->view_size == status->size &&
	    !status->has_gap && !catalog_hash_equal(&last->view_root, &status->view_root))
		return fail(why, "the view of log %u at %llu is not what its member signed", log,
			    (unsigned long long)status->size);
	if (status->settled > status->size)
		return fail(why, "log %u is settled beyond its end", log);
	return true;
}

/* Of one who is not trusted: it is one of the histories that it wrote, and if all of it is held and
 * the log is not marked, its view is what it signed. */
static bool check_distrusted(const struct truth *truth, uint32_t log,
			     const struct catalog_log_status *status, char why[TRUTH_WHY_BYTES])
{
	bool is_believed = status->size > 0 && status->size == status->target_size &&
			   status->health == CATALOG_LOG_GOOD;

	for (const struct history *history = truth->logs[log]; history != NULL;
	     history = history->next)
		if (has_root(history, status->size, &status->root))
			return !is_believed || check_view(history, log, status, why);
	return fail(why, "%llu entries of log %u that its member never signed",
		    (unsigned long long)status->size, log);
}

bool truth_check(const struct truth *truth, struct catalog_txn *txn,
		 const struct catalog_charter *charter, uint32_t log, char why[TRUTH_WHY_BYTES])
{
	const struct history *history = largest(truth, log, charter).history;
	struct catalog_log_status status;

	must(catalog_log_status(txn, log, &status) == 0, "read a log's status");
	if (status.size > status.target_size &&
	    catalog_rotation_is_unsigned(txn, catalog_charter_member(charter, log)) != 1)
		return fail(why, "more of log %u is held than was signed", log);
	if (status.target_size > 0 && status.health == CATALOG_LOG_GOOD &&
	    !check_note(txn, charter, log, &status, why))
		return false;
	if (may_fork(truth, log, charter) || status.size > status.target_size)
		return check_distrusted(truth, log, &status, why);
	if (status.health != CATALOG_LOG_GOOD)
		return fail(why, "log %u, whose member is honest, is marked", log);
	if (!has_root(history, status.size, &status.root))
		return fail(why, "%llu entries of log %u that its member did not write (of %zu)",
			    (unsigned long long)status.size, log, history->size);
	if (status.target_size > 0 && !has_root(history, status.target_size, &status.target_root))
		return fail(why, "a checkpoint of log %u that its member did not sign: %llu of %zu",
			    log, (unsigned long long)status.target_size, history->size);
	return status.size == 0 || check_view(history, log, &status, why);
}

/* --- entries ---------------------------------------------------------------------------------- */

struct looking {
	const struct history *history;
	struct catalog_txn *txn;
	uint32_t log;
	uint64_t size;
	size_t count; /* of current listings */
	char *why;
};

static bool is_superseded(const struct history *history, uint64_t size, uint64_t index)
{
	const struct step *step = &history->steps[index];
	bool is_state = step->kind == CATALOG_ENTRY_STATE;

	for (uint64_t i = index + 1; i < size; i++)
		if (is_state ? history->steps[i].kind == CATALOG_ENTRY_STATE
			     : catalog_hash_equal(&history->steps[i].thing, &step->thing))
			return true;
	return false;
}

/* What is said to be current is, and is there. */
static int look_at(void *arg, uint64_t index, const struct catalog_hash *thing)
{
	struct looking *looking = arg;
	struct catalog_buffer bytes = {0};
	int r;

	looking->count++;
	if (index >= looking->size ||
	    !catalog_hash_equal(&looking->history->steps[index].thing, thing) ||
	    looking->history->steps[index].kind != CATALOG_ENTRY_PUT ||
	    is_superseded(looking->history, looking->size, index))
		return -EINVAL;
	r = catalog_log_read(looking->txn, looking->log, index, &bytes);
	catalog_buffer_close(&bytes);
	return r == -ENOENT && looking->history->steps[index].is_erased ? 0 : r;
}

static bool check_entry(const struct looking *looking, uint64_t index, bool has_gap)
{
	const struct step *step = &looking->history->steps[index];
	struct catalog_buffer bytes = {0};
	struct catalog_hash leaf;
	int r = catalog_log_read(looking->txn, looking->log, index, &bytes);

	if (r == 0)
		hash_two(0, catalog_buffer_span(&bytes), (struct catalog_span){NULL, 0}, &leaf);
	catalog_buffer_close(&bytes);
	if (r == -ENOENT)
		return has_gap || step->is_erased ||
		       is_superseded(looking->history, looking->size, index);
	return r == 0 && catalog_hash_equal(&leaf, &step->leaf);
}

/* What is current by the entries' order alone. */
static size_t count_current(const struct history *history, uint64_t size)
{
	size_t count = 0;

	for (uint64_t i = 0; i < size; i++)
		count += history->steps[i].kind == CATALOG_ENTRY_PUT &&
			 !is_superseded(history, size, i);
	return count;
}

uint64_t truth_next_erased(const struct truth *truth, uint32_t log,
			   const struct catalog_charter *charter, uint64_t from)
{
	struct checkpoint end = largest(truth, log, charter);
	const struct history *history = end.history;
	uint64_t size = end.size;

	for (uint64_t i = from; i < size; i++)
		if (history->steps[i].kind == CATALOG_ENTRY_PUT && history->steps[i].is_erased &&
		    !is_superseded(history, size, i))
			return i;
	return UINT64_MAX;
}

bool truth_is_current(const struct truth *truth, uint32_t log,
		      const struct catalog_charter *charter, uint64_t index)
{
	struct checkpoint end = largest(truth, log, charter);

	return index < end.size && !is_superseded(end.history, end.size, index);
}

bool truth_is_erased(const struct truth *truth, uint32_t log, const struct catalog_charter *charter,
		     uint64_t index)
{
	const struct history *history = largest(truth, log, charter).history;

	return index < history->size && history->steps[index].is_erased;
}

bool truth_brings_back(const struct truth *truth, uint32_t log,
		       const struct catalog_charter *charter)
{
	return truth_next_erased(truth, log, charter, 0) != UINT64_MAX;
}

bool truth_check_entries(const struct truth *truth, struct catalog_txn *txn,
			 const struct catalog_charter *charter, uint32_t log,
			 char why[TRUTH_WHY_BYTES])
{
	struct looking looking = {.txn = txn, .log = log, .why = why};
	struct catalog_log_status status;
	size_t count;
	int r;

	if (may_fork(truth, log, charter))
		return true;
	looking.history = largest(truth, log, charter).history;
	must(catalog_log_status(txn, log, &status) == 0, "read a log's status");
	looking.size = status.size;
	for (uint64_t i = 0; i < status.size; i++)
		if (!check_entry(&looking, i, status.has_gap))
			return fail(why, "entry %llu of log %u is lost or another",
				    (unsigned long long)i, log);
	if (status.has_gap)
		return true; /* of what was pruned, the next checkpoint tells */
	r = catalog_log_current(txn, log, look_at, &looking);
	if (r != 0)
		return fail(why, "what is current in log %u is not (%d)", log, r);
	count = count_current(looking.history, status.size);
	if (looking.count != count || status.live != count)
		return fail(why,
			    "%zu listings of log %u are current, and %zu are shown, %llu "
			    "counted",
			    count, log, looking.count, (unsigned long long)status.live);
	return true;
}
