/* node/source/row.c - stores the rows, and combines each with what the log says about its id.
 *
 * The log is the truth about a listing, and it can change without the source: a person withdraws
 * the listing, or the council revokes entries of a stolen key.  So a row does not copy the log's
 * state.  node_source_row_state() derives it each time, from the row and the id's newest entry.
 *
 * For example, entry 40 publishes a record, and entry 55 its next version.  The row has the bases
 * of both.  If a cut-off revokes entry 55, the listing of entry 40 is current again.  Against the
 * newer base, its old values would look like edits and stay for ever, so the older base applies.
 * Another entry may get the index 55 later; a version's `mark`, a hash of its entry's salt, tells
 * them apart.
 *
 * Invariants
 * - The holds `withdrawn` and `erased` are read from the log.  A withdrawal holds the id unless its
 *   reason is one that a source gives (node_source_row_reason()), or that of Undo.
 * - A release refers to one entry, so a later withdrawal or erasure holds the id again.
 */
#include "node/source/row.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "node/source/index.h"

#define NONE         CATALOG_ENTRY_PREV_NONE
#define RELEASED     3 /* stored in place of a hold */
#define MOVED        4 /* likewise */
#define NUMBER_BYTES 8
#define OLD_PRIVATE  "private at its source" /* in logs of releases up to 0.10.0 */

static const char *const reasons[CATALOG_READER_HIDDEN_COUNT] = {
	[CATALOG_READER_SHOWN] = "no longer listed by its source",
	[CATALOG_READER_DELETED] = "deleted at its source",
	[CATALOG_READER_DRAFT] = "a draft at its source",
	[CATALOG_READER_PRIVATE] = "no longer offered by its source",
	[CATALOG_READER_EMBARGOED] = "under embargo at its source",
	[CATALOG_READER_ROW_HIDDEN] = "hidden at its source",
	[CATALOG_READER_COPY] = "only a copy at its source",
};

const char *node_source_row_reason(enum catalog_reader_hidden hidden)
{
	return reasons[hidden];
}

bool node_source_row_is_reason(const char *reason, enum catalog_reader_hidden hidden)
{
	return strcmp(reason, reasons[hidden]) == 0 ||
	       (hidden == CATALOG_READER_PRIVATE && strcmp(reason, OLD_PRIVATE) == 0);
}

bool node_source_row_is_hold(const struct catalog_value *withdrawal)
{
	const char *reason = catalog_value_get_text(withdrawal, "reason");
	bool holds = strcmp(reason, NODE_SOURCE_UNDONE) != 0;

	for (enum catalog_reader_hidden i = 0; i < CATALOG_READER_HIDDEN_COUNT; i++)
		holds &= !node_source_row_is_reason(reason, i);
	return holds || catalog_value_get_bool(withdrawal, "erase");
}

/* --- encoding --------------------------------------------------------------------------------- */

/* Consume len bytes; NULL if there are fewer. */
static const uint8_t *take(struct catalog_span *rest, size_t len)
{
	const uint8_t *bytes = rest->bytes;

	if (len > rest->len)
		return NULL;
	*rest = (struct catalog_span){bytes + len, rest->len - len};
	return bytes;
}

static const char *take_text(struct catalog_span *rest)
{
	return (const char *)take(rest, strnlen((const char *)rest->bytes, rest->len) + 1);
}

/* A number is its length in bytes, and then these bytes without leading zeros. */
static bool take_number(struct catalog_span *rest, uint64_t *ret_number)
{
	const uint8_t *len = take(rest, 1);
	const uint8_t *at = len != NULL && *len <= NUMBER_BYTES ? take(rest, *len) : NULL;

	if (at == NULL || (*len > 0 && *at == 0))
		return false;
	*ret_number = catalog_number_get(at, *len);
	return true;
}

static uint8_t *put_number(uint8_t *at, uint64_t number)
{
	*at = 0;
	for (uint64_t rest = number; rest != 0; rest >>= 8)
		++*at;
	return number != 0 ? catalog_number_put(at + 1, number, *at) : at + 1;
}

int node_source_row_decode(struct catalog_span *rest, struct node_source_row *row)
{
	const uint8_t *at = take(rest, 1);

	row->source = take_text(rest);
	row->column = take_text(rest);
	row->value = take_text(rest);
	if (at == NULL || *at > MOVED || row->source == NULL || row->column == NULL ||
	    row->value == NULL)
		return -EIO;
	row->is_released = *at == RELEASED;
	row->is_moved = *at == MOVED;
	row->hold = *at >= RELEASED ? NODE_REASON_NONE : (enum node_reason)at[0];
	for (size_t i = 0; i < 2; i++) {
		struct node_source_version *version = &row->versions[i];
		uint64_t len;

		if (!take_number(rest, &version->index) || !take_number(rest, &version->mark) ||
		    !take_number(rest, &len) || len > rest->len)
			return -EIO;
		version->index--; /* NONE is stored as 0 */
		version->base.len = (size_t)len;
		version->base.bytes = take(rest, version->base.len);
	}
	return 0;
}

static int encode(const struct node_source_row *row, struct catalog_buffer *bytes)
{
	const char *texts[] = {row->source, row->column, row->value};
	uint8_t head[3 * (1 + NUMBER_BYTES)] = {row->is_moved      ? MOVED
						: row->is_released ? RELEASED
								   : (uint8_t)row->hold};
	int r = catalog_buffer_append(bytes, head, 1);

	for (size_t i = 0; r == 0 && i < 3; i++)
		r = catalog_buffer_append(bytes, texts[i], strlen(texts[i]) + 1);
	for (size_t i = 0; r == 0 && i < 2; i++) {
		const struct node_source_version *version = &row->versions[i];
		uint8_t *at = put_number(head, version->index + 1);

		at = put_number(at, version->mark);
		at = put_number(at, version->base.len);
		r = catalog_buffer_append(bytes, head, (size_t)(at - head));
		if (r == 0 && version->base.len > 0)
			r = catalog_buffer_append(bytes, version->base.bytes, version->base.len);
	}
	return r;
}

/* --- reading ---------------------------------------------------------------------------------- */

int node_source_row_get(struct catalog_txn *txn, uint32_t log, const char *id,
			struct node_source_row *ret_row)
{
	struct node_source_key room;
	struct catalog_span bytes;
	int r = catalog_store_get(txn, CATALOG_TABLE_SOURCES,
				  node_source_store_key(log, NODE_SOURCE_ROW, id, &room), &bytes);

	*ret_row = (struct node_source_row){.source = "",
					    .column = "",
					    .value = "",
					    .versions = {{.index = NONE}, {.index = NONE}}};
	return r != 0 ? r : node_source_row_decode(&bytes, ret_row);
}

struct walk {
	node_source_row_visit *visit;
	void *arg;
};

static int visit_row(void *arg, const char *id, struct catalog_span bytes)
{
	const struct walk *walk = arg;
	struct node_source_row row;
	int r = node_source_row_decode(&bytes, &row);

	return r != 0 ? r : walk->visit(walk->arg, id, &row);
}

int node_source_row_each(struct catalog_txn *txn, uint32_t log, const char *after,
			 node_source_row_visit *visit, void *arg)
{
	return node_source_store_each(txn, log, NODE_SOURCE_ROW, after, visit_row,
				      &(struct walk){visit, arg});
}

/* The mark is a hash of the entry's salt, because the salt itself must not outlive an erasure. */
static int read_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
		      struct catalog_buffer *scratch, struct catalog_entry *entry,
		      uint64_t *ret_mark)
{
	uint8_t hash[crypto_shorthash_BYTES];
	int r;

	scratch->len = 0;
	r = catalog_log_read(txn, log, index, scratch);
	if (r != 0)
		return r;
	if (catalog_entry_decode(catalog_buffer_span(scratch), entry) != 0)
		return -EIO;
	(void)crypto_shorthash(hash, (const uint8_t *)"mark", 4, entry->salt);
	*ret_mark = catalog_number_get(hash, sizeof hash);
	return 0;
}

static int read_withdrawal(struct catalog_span bytes, struct node_source_state *state)
{
	struct catalog_value *body = NULL;

	if (catalog_stored_withdrawal(bytes, &body) != 0)
		return -ENOMEM;
	state->is_erased = catalog_value_get_bool(body, "erase");
	state->is_undone = strcmp(catalog_value_get_text(body, "reason"), NODE_SOURCE_UNDONE) == 0;
	state->hold = node_source_row_is_hold(body) ? NODE_REASON_WITHDRAWN : NODE_REASON_NONE;
	state->was_private = node_source_row_is_reason(catalog_value_get_text(body, "reason"),
						       CATALOG_READER_PRIVATE);
	catalog_value_free(body);
	return 0;
}

static int read_newest(struct catalog_txn *txn, uint32_t log, const char *id,
		       struct catalog_buffer *scratch, struct node_source_state *state)
{
	struct catalog_entry entry;
	int r = catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &state->index, &entry.kind);

	if (r == 0) {
		state->is_put = entry.kind == CATALOG_ENTRY_PUT;
		r = read_entry(txn, log, state->index, scratch, &entry, &state->mark);
		if (r == -ENOENT && (r = catalog_hole_is(txn, log, state->index)) >= 0) {
			state->is_hole = r > 0;
			state->is_erased = r == 0; /* its erasure is still to be appended */
			return 0;
		}
	}
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	state->prev = entry.prev;
	state->body = entry.body;
	if (entry.kind != CATALOG_ENTRY_PUT)
		return read_withdrawal(entry.body, state);
	state->is_listed = true;
	return 0;
}

static int find_valid(struct catalog_txn *txn, uint32_t log, struct node_source_state *state)
{
	struct catalog_buffer scratch = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < 2; i++) {
		const struct node_source_version *version = &state->row.versions[i];
		struct catalog_entry entry;
		uint64_t mark = state->mark;

		/* A base from before the first entry says nothing about a listing. */
		if (version->index != state->index &&
		    (state->index == NONE || version->index > state->index))
			continue;
		if (version->index != state->index)
			r = read_entry(txn, log, version->index, &scratch, &entry, &mark);
		if (r == -ENOENT || state->is_erased || state->is_hole ||
		    mark == version->mark) { /* -ENOENT: pruned */
			state->valid = *version;
			break;
		}
	}
	/* Without a listing, a base serves only to recognise the record. */
	if (state->valid.base.len == 0 && (state->is_erased || state->index == NONE))
		state->valid.base = state->row.versions[0].base;
	catalog_buffer_close(&scratch);
	return r == -ENOENT ? 0 : r;
}

int node_source_row_state(struct catalog_txn *txn, uint32_t log, const char *id,
			  struct catalog_buffer *scratch, struct node_source_state *ret_state)
{
	struct node_source_state *state = ret_state;
	const struct node_source_row *row = &state->row;
	int r;

	*state = (struct node_source_state){.index = NONE, .prev = NONE, .valid.index = NONE};
	r = node_source_row_get(txn, log, id, &state->row);
	if (r == 0 || r == -ENOENT)
		r = read_newest(txn, log, id, scratch, state);
	if (r != 0)
		return r;
	if (state->is_erased)
		state->hold = NODE_REASON_ERASED;
	state->row.is_released &=
		row->versions[0].index == state->index && row->versions[0].mark == state->mark;
	if (row->is_released || state->hold == NODE_REASON_NONE)
		state->hold = row->hold;
	return find_valid(txn, log, state);
}

int node_source_row_listing(struct catalog_txn *txn, uint32_t log,
			    const struct node_source_state *state,
			    struct catalog_value **ret_listing)
{
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_PUT, .body = state->body};
	struct catalog_buffer bytes = {0};
	uint64_t mark;
	int r = 0;

	*ret_listing = NULL;
	if (!state->is_listed)
		r = state->is_erased || state->prev == NONE
			    ? -ENOENT
			    : read_entry(txn, log, state->prev, &bytes, &entry, &mark);
	if (r == 0 && entry.kind == CATALOG_ENTRY_PUT)
		r = catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, ret_listing);
	catalog_buffer_close(&bytes);
	return r == -ENOMEM || r == -EIO ? r : 0;
}

int node_source_row_at(struct catalog_txn *txn, uint32_t log, uint64_t index,
		       struct catalog_buffer *scratch, char ret_id[CATALOG_ID_BYTES_MAX + 1],
		       struct node_source_row *ret_row)
{
	struct catalog_erased erased;
	struct catalog_entry entry;
	uint64_t mark;
	int r = read_entry(txn, log, index, scratch, &entry, &mark);

	if (r == 0)
		memcpy(ret_id, entry.id, sizeof entry.id);
	else if (r == -ENOENT && catalog_erased_get(txn, log, index, &erased) == 0)
		memcpy(ret_id, erased.id, sizeof erased.id);
	else
		return r == -ENOMEM ? r : -EIO;
	r = node_source_row_get(txn, log, ret_id, ret_row);
	return r == -ENOENT ? 0 : r;
}

struct catalog_value *node_source_row_hold(const struct node_source_state *state)
{
	struct catalog_value *hold = catalog_map_new();

	node_reason_add(&hold, "reason", state->hold);
	if (state->hold == state->row.hold &&
	    (state->row.column[0] != '\0' || state->row.value[0] != '\0')) {
		catalog_map_text(&hold, "column", state->row.column);
		catalog_map_text(&hold, "value", state->row.value);
	}
	return hold;
}

void node_source_row_add_hold(const struct node_source_state *state, struct catalog_value **fields)
{
	if (state->hold != NODE_REASON_NONE)
		catalog_map_value(fields, "hold", node_source_row_hold(state));
}

void node_source_row_set_hold(struct node_source_row *row, enum node_reason hold,
			      const char *column, const char *value)
{
	constexpr size_t text_bytes_max = 1000;

	row->hold = hold;
	row->is_moved = false;
	row->is_released &= hold == NODE_REASON_VISIBILITY; /* which only postpones a release */
	row->column = strlen(column) <= text_bytes_max ? column : "";
	row->value = strlen(value) <= text_bytes_max ? value : "";
}

int node_source_row_describe(struct catalog_txn *txn, uint32_t log, const char *id,
			     struct catalog_value **fields)
{
	struct catalog_value *settings = NULL;
	struct catalog_buffer scratch = {0};
	struct node_source_state state;
	int r = node_source_row_get(txn, log, id, &state.row);

	if (r == 0)
		r = node_source_store_get(txn, log, NODE_SOURCE_SETTINGS, state.row.source,
					  &settings);
	if (r == 0)
		r = node_source_row_state(txn, log, id, &scratch, &state);
	if (r == 0 && !catalog_value_get_bool(settings, "removed") &&
	    strcmp(catalog_value_get_text(settings, "kind"), "automatic") != 0) {
		catalog_map_text(fields, "source", state.row.source);
		node_source_row_add_hold(&state, fields);
	}
	catalog_value_free(settings);
	catalog_buffer_close(&scratch);
	return r == -ENOENT ? 0 : r;
}

/* --- waiting records -------------------------------------------------------------------------- */

static int take_waiting(struct catalog_span *rest, struct node_source_waiting *waiting)
{
	const char *name = take_text(rest);

	waiting->reason = node_reason_parse(name);
	waiting->like = take_text(rest);
	return name != NULL && waiting->like != NULL && take_number(rest, &waiting->hash) ? 0
											  : -EIO;
}

int node_source_row_waiting(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			    const char *id, struct node_source_waiting *ret_waiting)
{
	struct catalog_span bytes;
	int r = node_source_store_read(txn, log, part, id, &bytes);

	*ret_waiting = (struct node_source_waiting){.like = ""};
	return bytes.len > 0 ? take_waiting(&bytes, ret_waiting) : r;
}

/* In a queue, an empty id introduces it. */
int node_source_row_queue_waiting(enum node_source_part part, const char *id,
				  const struct node_source_waiting *waiting,
				  struct catalog_buffer *queue)
{
	const char *texts[] = {id, node_reason_get(waiting->reason)->name, waiting->like};
	uint8_t bytes[1 + NUMBER_BYTES] = {0, (uint8_t)part};
	int r = catalog_buffer_append(queue, bytes, 2);

	for (size_t i = 0; r == 0 && i < 3; i++)
		r = catalog_buffer_append(queue, texts[i], strlen(texts[i]) + 1);
	return r != 0 ? r
		      : catalog_buffer_append(queue, bytes,
					      (size_t)(put_number(bytes, waiting->hash) - bytes));
}

static int store_waiting(struct catalog_txn *txn, uint32_t log, struct catalog_span *queue)
{
	const uint8_t *part = take(queue, 1);
	const char *id = take_text(queue);
	struct catalog_span bytes = *queue;
	struct node_source_waiting waiting;

	if (part == NULL || id == NULL || take_waiting(queue, &waiting) != 0)
		return -EIO;
	bytes.len = waiting.reason != NODE_REASON_NONE ? bytes.len - queue->len : 0;
	return node_source_store_write(txn, log, (enum node_source_part)part[0], id, bytes);
}

/* --- writing ---------------------------------------------------------------------------------- */

int node_source_row_queue(const char *id, const struct node_source_row *row,
			  struct catalog_buffer *queue)
{
	struct node_source_row queued = *row;
	int r = catalog_buffer_append(queue, id, strlen(id) + 1);

	queued.versions[1].base.len = 0;
	return r != 0 ? r : encode(&queued, queue);
}

int node_source_row_store(struct catalog_txn *txn, uint32_t log, struct catalog_span queue)
{
	struct catalog_buffer scratch = {0};
	int r = 0;

	while (r == 0 && queue.len > 0) {
		const char *id = take_text(&queue);
		struct node_source_state old;
		struct node_source_key room;
		struct node_source_row row;

		if (id != NULL && id[0] == '\0') {
			r = store_waiting(txn, log, &queue);
			continue;
		}
		r = id != NULL ? node_source_row_decode(&queue, &row) : -EIO;
		if (r == 0)
			r = node_source_row_state(txn, log, id, &scratch, &old);
		if (r != 0)
			break;
		row.versions[0].index = old.index;
		row.versions[0].mark = old.mark;
		row.versions[1] = old.valid.index == old.index ? old.row.versions[1] : old.valid;
		if (strcmp(old.row.source, row.source) != 0) /* the salt may differ */
			row.versions[1] = (struct node_source_version){.index = NONE};
		scratch.len = 0;
		r = encode(&row, &scratch);
		if (r == 0)
			r = node_index_update(txn, log, id, old.row.versions[0].base,
					      row.versions[0].base);
		if (r == 0)
			r = catalog_store_put(
				txn, CATALOG_TABLE_SOURCES,
				node_source_store_key(log, NODE_SOURCE_ROW, id, &room),
				catalog_buffer_span(&scratch));
	}
	catalog_buffer_close(&scratch);
	return r;
}

int node_source_row_delete(struct catalog_txn *txn, uint32_t log, const char *id)
{
	const struct catalog_span none = {0};
	struct node_source_row row;
	int r = node_source_row_get(txn, log, id, &row);

	if (r == 0)
		r = node_index_update(txn, log, id, row.versions[0].base, none);
	if (r == 0)
		r = node_source_store_write(txn, log, NODE_SOURCE_WAITING, id, none);
	if (r == 0)
		r = node_source_store_write(txn, log, NODE_SOURCE_ROW_CHOICES, id, none);
	return r != 0 ? r : node_source_store_write(txn, log, NODE_SOURCE_ROW, id, none);
}
