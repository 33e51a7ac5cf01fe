/* tools/editor/draft/plan.h - reads a plan: the items of a draft, each with its outcome.
 *
 * A plan is an immutable file that is mapped into memory.  An open plan stays the same when the
 * draft gets a new one or is discarded.
 *
 * Threads  any, several at once.
 */
#ifndef TOOLS_EDITOR_DRAFT_PLAN_H
#define TOOLS_EDITOR_DRAFT_PLAN_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"
#include "catalog/format/build/hidden.h"
#include "node/item/reason.h"

#define EDITOR_PLAN_ITEMS_MAX    1000000
#define EDITOR_PLAN_DIGEST_BYTES 65 /* hexadecimal, with the NUL */

/* Values of an entry that are not an index in the member's log. */
#define EDITOR_ENTRY_NONE (-1) /* the id is not listed */
#define EDITOR_ENTRY_ANY  (-2) /* the user saw no particular version */

#define EDITOR_KIND_OLDER   "older"
#define EDITOR_KIND_RENAMED "renamed"

/* The numbers are stored in plans. */
enum editor_outcome {
	EDITOR_OUTCOME_NEW,
	EDITOR_OUTCOME_CHANGED,
	EDITOR_OUTCOME_UNCHANGED,
	EDITOR_OUTCOME_REJECTED,
	EDITOR_OUTCOME_LEFT_OUT,
	EDITOR_OUTCOME_MISSING, /* withdrawn only if the approver asks for it */
	EDITOR_OUTCOME_WITHDRAW,
	EDITOR_OUTCOME_ERASE,
	EDITOR_OUTCOME_CONFLICT, /* the version that the user saw is no longer current; not signed
				  */
	EDITOR_OUTCOME_COUNT
};

/* The flags of an item.  The first three are choices of the review.  The numbers are stored. */
enum {
	EDITOR_ITEM_UNTICKED = 1,
	EDITOR_ITEM_RELEASED = 2,   /* it is published despite its hold */
	EDITOR_ITEM_RENAMED = 4,    /* it replaces the listing former_id */
	EDITOR_ITEM_UNLISTED = 8,   /* entry is not a current listing */
	EDITOR_ITEM_SAVES_ROW = 16, /* publishing changes its base, hold or task */
	EDITOR_ITEM_UNDECIDED = 32, /* nobody has said whether its visibility value is public */
	EDITOR_ITEM_SCANNED = 64,   /* its scan results replace the published ones */
	EDITOR_ITEM_STATED = 128,   /* a value that its record lacks is removed on purpose */
	EDITOR_ITEM_OPEN = 256,     /* its portal says that access is open */
	EDITOR_ITEM_KEPT = 512,     /* a choice: it stays though missing, or is not renamed */
	EDITOR_ITEM_REFUSED = 1024, /* a choice: it is left out, even if its hold ends */
	/* A plan stores 12 bits.  Read the last with editor_item_restores() or _has_remark(). */
	EDITOR_ITEM_RESTORES_OR_REMARK = 2048,
};

/* Texts are never NULL; "" and an empty span mean none.  Spans are MessagePack.
 *
 * outcome    kind                                      details
 * rejected   "record" (by the producer or reader)      path, found, expected
 *            "node" (the charter's profile, the size)  path, found, expected
 *            "advice" (by a workbook)                  path, found; expected, to translate
 *            "erased" (after the upload)
 *            "duplicate" (an earlier item has the id)
 *            "taken"                                   found: the source that has the id
 * left out   "private", "draft", "deleted",            path, found: the column and its value
 *            "embargoed", "hidden"
 *            "held"                                    hold, or EDITOR_ITEM_UNTICKED
 *                                                      expected: the id that it matches
 *            "renamed" (perhaps; it is not held)       former_id
 * withdraw   "missing" if a review chose so, or
 *            as for left out; "" if a user asked       reason
 * unchanged  "withdrawn" if there is nothing to withdraw or erase; else ""
 *
 * A new, changed or unchanged item has the kind EDITOR_KIND_OLDER if the approver can have its
 * older versions erased, or in a result if they were erased.  Such an item has a listing in a plan.
 * In a result, an unchanged one is a changed item with EDITOR_ITEM_KEPT.
 */
struct editor_item {
	enum editor_outcome outcome;
	const char *id;       /* in the member's log; "" for a record without one */
	const char *given_id; /* as the producer gave it; differs for an alias */
	const char *title;    /* of listing, or else of old; shortened */
	const char *place;    /* in the source, in English: "row 17" */
	const char *kind, *path, *found, *expected;
	const char *reason;          /* of a withdrawal; it becomes public */
	struct catalog_span listing; /* the bytes to sign; also of unchanged items and conflicts */
	struct catalog_span old;     /* the current listing, unless the item is unchanged */
	struct catalog_span repairs; /* as a node_reader_read_each receives them */
	int64_t entry; /* the newest entry about id when it was compared, or EDITOR_ENTRY_NONE */
	int64_t seen;  /* the entry that the user saw, EDITOR_ENTRY_NONE or EDITOR_ENTRY_ANY */
	unsigned action, hidden; /* private to this folder; see plan_file.h */
	unsigned flags;

	/* For named sources; see node/answer/source.h. */
	const char *base, *hold;    /* the new base; the reason of a hold that needs a release */
	const char *former_id;      /* a missing listing of which this may be a renamed version */
	struct catalog_span record; /* as the source gave it, unless that is listing */
	struct catalog_span conflicts; /* as in node/source/merge.h, including the decided ones */
	struct catalog_span paths;     /* {[take], [keep], [reset], [resembles]} */
};

/* Whether an item returns a listing to an earlier version, or to not being listed. */
static inline bool editor_item_restores(const struct editor_item *item)
{
	return (item->flags & EDITOR_ITEM_RESTORES_OR_REMARK) != 0 && item->hidden == 0;
}

/* Whether only the remark in `found` withholds a row. */
static inline bool editor_item_has_remark(const struct editor_item *item)
{
	return (item->flags & EDITOR_ITEM_RESTORES_OR_REMARK) != 0 && item->hidden != 0;
}

/* Whether a row is hidden in its spreadsheet, and none of its cells withholds it. */
static inline bool editor_item_is_only_filtered(const struct editor_item *item)
{
	return item->hidden == CATALOG_READER_ROW_HIDDEN && item->path[0] == '\0' &&
	       item->found[0] == '\0';
}

struct editor_plan_summary {
	uint64_t counts[EDITOR_OUTCOME_COUNT];
	uint64_t older,
		older_unchanged;  /* items of EDITOR_KIND_OLDER; the unchanged ones of these */
	uint64_t erased_unlisted; /* erasures of listings that are already withdrawn */
	char digest[EDITOR_PLAN_DIGEST_BYTES];
	const char *member, *prefix;
	uint64_t live;     /* the member's listings when the plan was compared */
	uint64_t own;      /* of these, the number that the 20 % rule refers to */
	bool is_inventory; /* missing listings were looked for */
	bool is_all_sources;
	/* The settings of the source: to be saved, and as stored at the comparison.  NULL: none. */
	const struct catalog_value *source, *old_source;
	bool removes_source;
	uint64_t rows, questions; /* items with EDITOR_ITEM_SAVES_ROW, and with a question */
	/* Why missing listings cannot be withdrawn; "" if they can.  "partial" (the file is one
	 * page of several), "no-valid-records", "unnamed" (a rejected record has no id), "empty",
	 * "harvest" (only in plans of 0.3.0). */
	const char *doubt;
	const char *doubt_text; /* the English sentence of `fedcat publish` */
	/* [{kind, name, [code], text}] about the source as a whole. */
	const struct catalog_value *notes;
	/* Repairs and other findings by kind, as node_ingest_findings_list() gives them. */
	const struct catalog_value *findings;
	/* As node_input_counts_value() gave it before the comparison; NULL in plans of 0.4.0. */
	const struct catalog_value *input_counts; /* stored as "account" */
	/* Only in a result: the checkpoint after publishing; size 0 if nothing was signed. */
	uint64_t checkpoint_size;
	const char *checkpoint_root;
	uint64_t revision; /* of the draft that the plan belongs to */
	const char *stamp; /* the node's state before the comparison (classify.h); "": unknown */
};

struct editor_plan;

/* Open the plan in a file, or in borrowed bytes.  Pages use editor_drafts_plan() instead.  The
 * caller owns *ret_plan.  Return 0, -EBADMSG, -ENOMEM, or the error of open(). */
int editor_plan_open(const char *path, struct editor_plan **ret_plan);
int editor_plan_parse(struct catalog_span bytes, struct editor_plan **ret_plan);
void editor_plan_close(struct editor_plan *plan); /* NULL is allowed */

/* The summary, and all texts and spans of items, are borrowed until the plan is closed. */
const struct editor_plan_summary *editor_plan_summary(const struct editor_plan *plan);

/* The item at a position among those with an outcome, in source order; constant time.  Returns 0,
 * -ENOENT past the end, -EBADMSG. */
int editor_plan_at(const struct editor_plan *plan, enum editor_outcome outcome, uint64_t position,
		   struct editor_item *ret_item);

/* The next item of any outcome, in source order.  *cursor is 0 at first.  Returns as above. */
int editor_plan_next(const struct editor_plan *plan, size_t *cursor, struct editor_item *ret_item);

/* Check that the contents match the digest.  Returns 0, -EBADMSG. */
int editor_plan_verify(const struct editor_plan *plan);

/* The item with an id; one that is neither rejected nor left out is preferred.  Logarithmic time.
 * Returns 0, -ENOENT, -EBADMSG. */
int editor_plan_find(const struct editor_plan *plan, const char *id, struct editor_item *ret_item);

/* Whether an item has the kind EDITOR_KIND_OLDER. */
bool editor_item_has_older(const struct editor_item *item);

/* Whether an item has conflicting values or may be renamed; and whether it can be unticked or
 * released. */
bool editor_item_has_question(const struct editor_item *item);
bool editor_item_is_optional(const struct editor_item *item);

/* Whether all its conflicts are only edits that stay, so that nothing waits for an answer. */
bool editor_item_only_differs(const struct editor_item *item);

/* Whether the item's record is not published.  If its listing takes the record's stricter terms, it
 * is a changed item of the kind "held". */
bool editor_item_is_left_out(const struct editor_item *item);

/* Whether a new row is left out only until somebody says if it continues the listing former_id. */
bool editor_item_may_be_renamed(const struct editor_item *item);

/* Whether the source lacks the item's listing, which may be kept or withdrawn. */
bool editor_item_is_missing(const struct editor_item *item);

/* Whether an item has an undecided conflict with this reason of the gate. */
bool editor_item_is_kept_back(const struct editor_item *item, enum node_reason reason);

/* The reason for which the gate holds an item or keeps back an unanswered value. */
enum node_reason editor_item_waiting(const struct editor_item *item);

/* Whether an item keeps a published value only because nobody has answered its question. */
bool editor_item_has_open_value(const struct editor_item *item);

/* Decode the listing, record or old version of an item.  The caller owns *ret_listing, which is
 * NULL if the bytes are empty or, as in a rejected item, not a valid listing.  Returns 0, -ENOMEM.
 */
int editor_item_decode(struct catalog_span listing, struct catalog_value **ret_listing);

/* The list "take", "keep" or "reset" of an item, which the caller owns; NULL if there is none. */
struct catalog_value *editor_item_paths(const struct editor_item *item, const char *key);

/* How many listings publishing would withdraw or erase, and how many it would change at all. */
uint64_t editor_plan_withdrawals(const struct editor_plan_summary *summary, bool withdraws_missing);
uint64_t editor_plan_changes(const struct editor_plan_summary *summary, bool withdraws_missing);

/* The same as editor_plan_changes(), with the unchanged listings that erasing signs again. */
uint64_t editor_plan_signed(const struct editor_plan_summary *summary, bool withdraws_missing,
			    bool erases_older);

/* Whether the approver must type the number of editor_plan_withdrawals(): more than 20 % of the
 * current listings would go. */
bool editor_plan_needs_number(const struct editor_plan_summary *summary, bool withdraws_missing);

/* "new", "changed", "unchanged", "rejected", "left-out", "missing", "withdraw", "erase" or
 * "conflict". */
const char *editor_outcome_name(enum editor_outcome outcome);

#endif
