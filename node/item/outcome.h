/* node/item/outcome.h - an outcome: what an item would do to its id.
 *
 * node/publish/evaluate.h makes outcomes.  A run signs them, and `compare` sends them to the
 * editor, which stores them in a plan.  Everything is borrowed.
 */
#ifndef NODE_ITEM_OUTCOME_H
#define NODE_ITEM_OUTCOME_H

#include "catalog/model/listing.h"
#include "node/item/reason.h"

#define NODE_ENTRY_NONE (-1)

enum node_verdict : uint8_t {
	NODE_VERDICT_OPEN, /* only while the guards run */
	NODE_VERDICT_NEW,
	NODE_VERDICT_CHANGED,
	NODE_VERDICT_UNCHANGED,
	NODE_VERDICT_WITHDRAWS,
	NODE_VERDICT_ERASES,
	NODE_VERDICT_LEFT_OUT, /* by its source or a person; it may still restrict its listing */
	NODE_VERDICT_HELD,     /* the same by a guard, with a hold */
	NODE_VERDICT_REJECTED, /* this and the next have a problem */
	NODE_VERDICT_TAKEN,    /* the id belongs to another source */
};

/* What the newest entry says about an id. */
enum node_state : uint8_t {
	NODE_STATE_ABSENT,
	NODE_STATE_LISTED,
	NODE_STATE_WITHDRAWN,
	NODE_STATE_ERASED,
};

struct node_outcome {
	enum node_verdict verdict;
	/* The id is not as the item expects, or a guard refuses an approved item.  Nothing may be
	 * signed, whatever the verdict. */
	bool is_stale;
	const char *id; /* the item's, or an alias */
	enum node_state state;
	int64_t entry,
		prev; /* the newest entry about the id and the one before, or NODE_ENTRY_NONE */
	bool is_lost; /* it is listed, but a cut-off has left it without a text */

	/* To be signed if it is new or changed.  On a socket, NULL means the item's own. */
	const struct catalog_value *listing;
	const struct catalog_value
		*restricted; /* to be signed if it is held or left out; or NULL */
	bool is_unlinked;    /* the listing lacks closed links that an edit has */
	/* Such a record has one only if the charter refuses its restriction. */
	struct catalog_problem problem;
	const struct catalog_value *hold; /* as in node/answer/source.h, or NULL */
	const struct catalog_value *conflicts, *differences, *reset; /* node/source/merge.h */
	const char *base; /* for a later approval; NULL if the record's row would stay as it is */

	/* These are only for a run, and are not sent. */
	struct catalog_span current; /* the encoded listing, or empty */
	struct catalog_span row;     /* a queue of node/source/row.h; empty if nothing changes */
	bool waits, is_news;         /* for an answer; and no earlier run has reported that */
	enum node_reason conflict;   /* the reason of the first one */
	const struct catalog_value *loosened;
	bool asks_links;     /* the record has links about which node/source/closed_links.h asks */
	unsigned held_files; /* those of its files that lose their links for that reason */

	/* These are set by node_details_add(), and so are any stored hold and the base. */
	const char *source;              /* the named source that has the id, or "" */
	bool had_source;                 /* that source was removed */
	enum node_reason waited;         /* the stored reason for which a held row waits */
	int64_t before_erasure;          /* if prev is an erasure, the entry before that */
	bool has_older;                  /* erasing older versions would erase something */
	const struct catalog_value *old; /* the current listing, unless it stays unchanged */
};

static inline bool node_outcome_has_problem(const struct node_outcome *outcome)
{
	return outcome->problem.expected[0] != '\0';
}

/* Add the socket form to a map of catalog/base/map.h, and decode it.  An unknown verdict is decoded
 * as NODE_VERDICT_OPEN. */
void node_outcome_encode(const struct node_outcome *outcome, struct catalog_value **form);
void node_outcome_decode(const struct catalog_value *form, struct node_outcome *ret_outcome);

/* Add "path", "found" and "expected" to such a map. */
void node_outcome_add_problem(const struct catalog_problem *problem, struct catalog_value **map);

#endif
