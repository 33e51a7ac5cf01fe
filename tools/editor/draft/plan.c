#include "tools/editor/draft/plan.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/build/hidden.h"
#include "catalog/model/stored.h"
#include "node/answer/control.h"
#include "node/item/reason.h"
#include "node/source/plan/plan.h"
#include "tools/editor/draft/plan_file.h"

#define MAGIC_BYTES (sizeof EDITOR_PLAN_FILE_MAGIC - 1)

struct editor_plan {
	struct catalog_span bytes;
	void *mapping; /* NULL: the bytes are borrowed */
	size_t count;
	bool is_version_1;
	size_t outcomes_at, ids_at, summary_at; /* where these parts begin */
	struct catalog_value *map;
	struct catalog_value *source,
		*old_source; /* copies of those in map, with current layouts */
	struct editor_plan_summary summary;
};

static const char *const outcome_names[EDITOR_OUTCOME_COUNT] = {"new",      "changed",  "unchanged",
								"rejected", "left-out", "missing",
								"withdraw", "erase",    "conflict"};

const char *editor_outcome_name(enum editor_outcome outcome)
{
	return outcome_names[outcome];
}

/* The node converts the layouts of earlier releases, so those of a saved draft must match. */
static int copy_settings(const struct editor_plan *plan, const char *key,
			 struct catalog_value **ret_copy)
{
	if (catalog_value_get(plan->map, key) == NULL)
		return 0;
	*ret_copy = catalog_value_clone(catalog_value_get(plan->map, key));
	return *ret_copy != NULL ? node_layout_convert(*ret_copy) : -ENOMEM;
}

static int read_summary(struct editor_plan *plan)
{
	const struct catalog_value *map = plan->map, *counts = catalog_value_get(map, "counts");
	const char *digest = catalog_value_get_text(map, "digest");

	plan->summary = (struct editor_plan_summary){
		.member = catalog_value_get_text(map, "member"),
		.prefix = catalog_value_get_text(map, "prefix"),
		.older = catalog_value_get_count(map, "older"),
		.older_unchanged = catalog_value_get_count(map, "older_unchanged"),
		.erased_unlisted = catalog_value_get_count(map, "erased_unlisted"),
		.live = catalog_value_get_count(map, "live"),
		.own = catalog_value_get_count(map, "own"),
		.is_inventory = catalog_value_get_bool(map, "inventory"),
		.is_all_sources = catalog_value_get_bool(map, "all_sources"),
		.source = plan->source,
		.old_source = plan->old_source,
		.removes_source = catalog_value_get_bool(map, "removes_source"),
		.rows = catalog_value_get_count(map, "rows"),
		.questions = catalog_value_get_count(map, "questions"),
		.doubt = catalog_value_get_text(map, "doubt"),
		.doubt_text = catalog_value_get_text(map, "doubt_text"),
		.notes = catalog_value_get(map, "notes"),
		.findings = catalog_value_get(map, "findings"),
		.input_counts = catalog_value_get(map, "account"),
		.checkpoint_size = catalog_value_get_count(map, "checkpoint_size"),
		.checkpoint_root = catalog_value_get_text(map, "checkpoint_root"),
		.stamp = catalog_value_get_text(map, "stamp"),
		.revision = catalog_value_get_count(map, "revision")};
	if (strlen(digest) != EDITOR_PLAN_DIGEST_BYTES - 1 ||
	    catalog_value_count(counts) != EDITOR_OUTCOME_COUNT)
		return -EBADMSG;
	memcpy(plan->summary.digest, digest, EDITOR_PLAN_DIGEST_BYTES);
	for (size_t i = 0; i < EDITOR_OUTCOME_COUNT; i++) {
		const struct catalog_value *count = catalog_value_at(counts, i, NULL);

		if (catalog_value_type(count) != CATALOG_VALUE_INT ||
		    (uint64_t)catalog_value_int(count) > EDITOR_PLAN_ITEMS_MAX)
			return -EBADMSG;
		plan->summary.counts[i] = (uint64_t)catalog_value_int(count);
		plan->count += (size_t)plan->summary.counts[i];
	}
	if (plan->count * 24 > plan->summary_at - MAGIC_BYTES)
		return -EBADMSG;
	plan->ids_at = plan->summary_at - plan->count * 16;
	plan->outcomes_at = plan->ids_at - plan->count * 8;
	return 0;
}

int editor_plan_parse(struct catalog_span bytes, struct editor_plan **ret_plan)
{
	struct editor_plan *plan;
	bool is_version_1;
	uint64_t at;
	int r;

	if (bytes.len < MAGIC_BYTES + 8)
		return -EBADMSG;
	is_version_1 = memcmp(bytes.bytes, EDITOR_PLAN_FILE_MAGIC_1, MAGIC_BYTES) == 0;
	if (!is_version_1 && memcmp(bytes.bytes, EDITOR_PLAN_FILE_MAGIC, MAGIC_BYTES) != 0)
		return -EBADMSG;
	at = catalog_number_get(bytes.bytes + bytes.len - 8, 8);
	if (at < MAGIC_BYTES || at > bytes.len - 8)
		return -EBADMSG;
	plan = calloc(1, sizeof *plan);
	if (plan == NULL)
		return -ENOMEM;
	plan->bytes = bytes;
	plan->is_version_1 = is_version_1;
	plan->summary_at = (size_t)at;
	r = catalog_value_decode(
		(struct catalog_span){bytes.bytes + at, bytes.len - 8 - plan->summary_at},
		&plan->map);
	if (r == 0 && (r = copy_settings(plan, "source", &plan->source)) == 0)
		r = copy_settings(plan, "old_source", &plan->old_source);
	if (r == 0)
		r = read_summary(plan);
	if (r != 0) {
		editor_plan_close(plan);
		return r == -ENOMEM ? r : -EBADMSG;
	}
	*ret_plan = plan;
	return 0;
}

int editor_plan_open(const char *path, struct editor_plan **ret_plan)
{
	int file = open(path, O_RDONLY | O_CLOEXEC), r;
	struct stat status;
	void *mapping;
	size_t len;

	if (file < 0)
		return errno != 0 ? -errno : -EIO;
	len = fstat(file, &status) == 0 ? (size_t)status.st_size : 0;
	mapping = len > 0 ? mmap(NULL, len, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
	(void)close(file); /* only read */
	if (mapping == MAP_FAILED)
		return len == 0 ? -EBADMSG : -ENOMEM;
	r = editor_plan_parse((struct catalog_span){mapping, len}, ret_plan);
	if (r == 0)
		(*ret_plan)->mapping = mapping;
	else
		(void)munmap(mapping, len); /* it is a valid mapping */
	return r;
}

void editor_plan_close(struct editor_plan *plan)
{
	if (plan == NULL)
		return;
	if (plan->mapping != NULL)
		(void)munmap(plan->mapping, plan->bytes.len); /* it is a valid mapping */
	catalog_value_free(plan->source);
	catalog_value_free(plan->old_source);
	catalog_value_free(plan->map);
	free(plan);
}

const struct editor_plan_summary *editor_plan_summary(const struct editor_plan *plan)
{
	return &plan->summary;
}

int editor_plan_verify(const struct editor_plan *plan)
{
	char digest[EDITOR_PLAN_DIGEST_BYTES];
	struct editor_plan_summary saved = plan->summary;
	int r;

	saved.source = catalog_value_get(plan->map, "source");
	saved.old_source = catalog_value_get(plan->map, "old_source");
	r = editor_plan_file_digest((struct catalog_span){plan->bytes.bytes, plan->summary_at},
				    &saved, digest);
	if (r != 0)
		return r;
	return strcmp(digest, plan->summary.digest) == 0 ? 0 : -EBADMSG;
}

/* Read a length and so many bytes, which `extra` more follow. */
static bool read_span(const struct editor_plan *plan, size_t *at, size_t extra,
		      struct catalog_span *ret_span)
{
	uint64_t len;

	if (plan->outcomes_at - *at < 4)
		return false;
	len = catalog_number_get(plan->bytes.bytes + *at, 4);
	if (len + extra > plan->outcomes_at - *at - 4)
		return false;
	*ret_span = (struct catalog_span){plan->bytes.bytes + *at + 4, (size_t)len};
	*at += 4 + (size_t)len + extra;
	return true;
}

/* Read the item at *at, which moves past it. */
static int read_item(const struct editor_plan *plan, size_t *at, struct editor_item *item)
{
	const char **texts[] = {EDITOR_PLAN_FILE_TEXTS(item)};
	struct catalog_span *spans[] = {EDITOR_PLAN_FILE_SPANS(item)};
	size_t head_len = EDITOR_PLAN_FILE_HEAD_BYTES - (size_t)plan->is_version_1;
	size_t absent = plan->is_version_1 ? 3 : 0;
	const uint8_t *head;

	if (*at > plan->outcomes_at || plan->outcomes_at - *at < head_len)
		return -EBADMSG;
	head = plan->bytes.bytes + *at;
	if (head[0] >= EDITOR_OUTCOME_COUNT || head[1] >= EDITOR_ACTION_COUNT ||
	    (head[2] & 0x0f) >= CATALOG_READER_HIDDEN_COUNT)
		return -EBADMSG;
	*item = (struct editor_item){
		.outcome = head[0],
		.action = head[1],
		.hidden = head[2] & 0x0f,
		.flags = plan->is_version_1 ? 0 : head[head_len - 1] | (head[2] & 0xf0U) << 4,
		.base = "",
		.hold = "",
		.former_id = "",
		.entry = (int64_t)catalog_number_get(head + 3, 8),
		.seen = (int64_t)catalog_number_get(head + 11, 8)};
	*at += head_len;
	for (size_t i = 0; i < sizeof texts / sizeof *texts - absent; i++) {
		struct catalog_span text;

		if (!read_span(plan, at, 1, &text) || text.bytes[text.len] != 0)
			return -EBADMSG;
		*texts[i] = (const char *)text.bytes;
	}
	for (size_t i = 0; i < sizeof spans / sizeof spans[0] - absent; i++)
		if (!read_span(plan, at, 0, spans[i]))
			return -EBADMSG;
	return 0;
}

static uint64_t number_at(const struct editor_plan *plan, size_t at)
{
	return catalog_number_get(plan->bytes.bytes + at, 8);
}

int editor_plan_next(const struct editor_plan *plan, size_t *cursor, struct editor_item *ret_item)
{
	if (*cursor == 0)
		*cursor = MAGIC_BYTES;
	return *cursor == plan->outcomes_at ? -ENOENT : read_item(plan, cursor, ret_item);
}

int editor_plan_at(const struct editor_plan *plan, enum editor_outcome outcome, uint64_t position,
		   struct editor_item *ret_item)
{
	size_t at;

	if (position >= plan->summary.counts[outcome])
		return -ENOENT;
	for (enum editor_outcome before = 0; before < outcome; before++)
		position += plan->summary.counts[before];
	at = (size_t)number_at(plan, plan->outcomes_at + (size_t)position * 8);
	return read_item(plan, &at, ret_item);
}

/* Of several items with one id, the one with the lowest rank decides what happens to it. */
static int rank_of(const struct editor_item *item)
{
	return (item->outcome == EDITOR_OUTCOME_REJECTED ||
		item->outcome == EDITOR_OUTCOME_LEFT_OUT) +
	       2 * (item->action == EDITOR_ACTION_FIXED);
}

int editor_plan_find(const struct editor_plan *plan, const char *id, struct editor_item *ret_item)
{
	uint64_t key = editor_plan_file_key(id);
	size_t low = 0, high = plan->count;
	bool is_found = false;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (number_at(plan, plan->ids_at + middle * 16) < key)
			low = middle + 1;
		else
			high = middle;
	}
	for (; low < plan->count && number_at(plan, plan->ids_at + low * 16) == key; low++) {
		size_t at = (size_t)number_at(plan, plan->ids_at + low * 16 + 8);
		struct editor_item item;

		if (read_item(plan, &at, &item) != 0)
			return -EBADMSG;
		if (strcmp(item.id, id) == 0 && (!is_found || rank_of(&item) < rank_of(ret_item))) {
			*ret_item = item;
			is_found = true;
		}
	}
	return is_found ? 0 : -ENOENT;
}

bool editor_item_is_missing(const struct editor_item *item)
{
	return item->action == EDITOR_ACTION_MISSING;
}

bool editor_item_has_older(const struct editor_item *item)
{
	return item->kind != NULL && strcmp(item->kind, EDITOR_KIND_OLDER) == 0;
}

bool editor_item_is_optional(const struct editor_item *item)
{
	return (item->action == EDITOR_ACTION_RECORD || item->action == EDITOR_ACTION_PUT ||
		(item->action == EDITOR_ACTION_WITHDRAW &&
		 node_reason_parse(item->hold) == NODE_REASON_CHANGED)) &&
	       item->outcome != EDITOR_OUTCOME_REJECTED && item->outcome != EDITOR_OUTCOME_CONFLICT;
}

bool editor_item_is_left_out(const struct editor_item *item)
{
	return item->outcome == EDITOR_OUTCOME_LEFT_OUT ||
	       (item->kind != NULL && strcmp(item->kind, "held") == 0);
}

bool editor_item_may_be_renamed(const struct editor_item *item)
{
	return item->kind != NULL && strcmp(item->kind, EDITOR_KIND_RENAMED) == 0;
}

bool editor_item_has_question(const struct editor_item *item)
{
	return (item->action == EDITOR_ACTION_RECORD || editor_item_is_optional(item)) &&
	       (!editor_item_is_left_out(item) || editor_item_may_be_renamed(item)) &&
	       (item->conflicts.len > 0 || (item->former_id != NULL && item->former_id[0] != '\0'));
}

bool editor_item_only_differs(const struct editor_item *item)
{
	struct catalog_value *conflicts = NULL;
	bool only_differs;

	if (item->conflicts.len == 0 || (item->former_id != NULL && item->former_id[0] != '\0') ||
	    catalog_value_decode(item->conflicts, &conflicts) != 0)
		return false;
	/* Differences come last. */
	only_differs =
		node_reason_in(catalog_value_first(conflicts), "reason") == NODE_REASON_DIFFERS;
	catalog_value_free(conflicts);
	return only_differs;
}

int editor_item_decode(struct catalog_span listing, struct catalog_value **ret_listing)
{
	int r = catalog_stored_decode(listing, CATALOG_LISTING_KNOWN_KEYS, ret_listing);

	return r == -EBADMSG ? 0 : r;
}

struct catalog_value *editor_item_paths(const struct editor_item *item, const char *key)
{
	struct catalog_value *paths = NULL, *list = NULL;

	if (item->paths.len > 0 && catalog_value_decode(item->paths, &paths) == 0 &&
	    catalog_value_get(paths, key) != NULL)
		list = catalog_value_take(paths, key);
	catalog_value_free(paths);
	return list;
}

static bool has_conflict(const struct editor_item *item, enum node_reason reason,
			 bool skips_refused)
{
	struct catalog_value *conflicts = NULL, *taken, *refused;
	bool is_found = false;

	if (item->conflicts.len == 0 || catalog_value_decode(item->conflicts, &conflicts) != 0)
		return false;
	taken = editor_item_paths(item, "take");
	refused = skips_refused ? editor_item_paths(item, "keep") : NULL;
	for (size_t i = 0; !is_found && i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);
		const char *path = catalog_value_get_text(conflict, "path");

		is_found = node_reason_in(conflict, "reason") == reason &&
			   !catalog_values_contain_text(taken, path) &&
			   !catalog_values_contain_text(refused, path);
	}
	catalog_value_free(taken);
	catalog_value_free(refused);
	catalog_value_free(conflicts);
	return is_found;
}

bool editor_item_is_kept_back(const struct editor_item *item, enum node_reason reason)
{
	return has_conflict(item, reason, false);
}

enum node_reason editor_item_waiting(const struct editor_item *item)
{
	if (editor_item_is_left_out(item))
		return editor_item_is_optional(item) && (item->flags & EDITOR_ITEM_REFUSED) == 0 &&
				       node_reason_named(item->hold)->waits_whole
			       ? node_reason_parse(item->hold)
			       : NODE_REASON_NONE;
	for (enum node_reason reason = 0; item->conflicts.len > 0 && reason < NODE_REASON_UNKNOWN;
	     reason++)
		if (node_reason_get(reason)->waits_value &&
		    has_conflict(item, reason, item->action == EDITOR_ACTION_RECORD))
			return reason;
	return NODE_REASON_NONE;
}

bool editor_item_has_open_value(const struct editor_item *item)
{
	/* A conflict with an edit has no reason. */
	return !editor_item_is_left_out(item) && (editor_item_waiting(item) != NODE_REASON_NONE ||
						  has_conflict(item, NODE_REASON_NONE, true));
}

uint64_t editor_plan_withdrawals(const struct editor_plan_summary *summary, bool withdraws_missing)
{
	return summary->counts[EDITOR_OUTCOME_WITHDRAW] + summary->counts[EDITOR_OUTCOME_ERASE] +
	       (withdraws_missing ? summary->counts[EDITOR_OUTCOME_MISSING] : 0);
}

uint64_t editor_plan_changes(const struct editor_plan_summary *summary, bool withdraws_missing)
{
	return summary->counts[EDITOR_OUTCOME_NEW] + summary->counts[EDITOR_OUTCOME_CHANGED] +
	       editor_plan_withdrawals(summary, withdraws_missing);
}

uint64_t editor_plan_signed(const struct editor_plan_summary *summary, bool withdraws_missing,
			    bool erases_older)
{
	return editor_plan_changes(summary, withdraws_missing) +
	       (erases_older ? summary->older_unchanged : 0);
}

bool editor_plan_needs_number(const struct editor_plan_summary *summary, bool withdraws_missing)
{
	return (editor_plan_withdrawals(summary, withdraws_missing) - summary->erased_unlisted) *
		       100 >
	       summary->own * NODE_CONTROL_MISSING_PERCENT;
}
