/* node/source/step.h - one item on its way through the guards of node/publish/guards.h.
 *
 * The rules in this directory take a step, and write nothing to the store.  A rule that stops the
 * item sets the verdict of its outcome.  Otherwise it may narrow what the later rules see.  For
 * example, the guard for links removes a seller's download link from `offered`, and the guard for
 * terms merges that with the last version.
 *
 * Threads  one caller at a time.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_STEP_H
#define NODE_SOURCE_STEP_H

#include "catalog/ledger/publish/equivalent.h"
#include "node/item/item.h"
#include "node/item/outcome.h"
#include "node/source/erased.h"
#include "node/source/source.h"

/* The state of the log against which the items of a run are counted. */
struct node_source_limits {
	uint64_t start;           /* its size before the run; UINT64_MAX if there is no run */
	uint64_t live, withdrawn; /* when they were last counted */
	uint64_t created;         /* new listings since then */
	bool signs_for_host;      /* so the limits of node/hosting/limits.h apply */
};

struct node_source_step {
	struct node_source *source;
	const struct node_source_limits *limits;
	struct catalog_txn *txn;
	const struct node_item *item;
	const char *id; /* the item's, or an alias */
	struct node_outcome outcome;
	bool is_settled; /* only the charter can still refuse it */
	bool is_held;    /* a trial, which applies only stricter terms and omitted columns */

	/* What is stored about the id, and what is to be stored. */
	struct node_source_state state;
	struct catalog_span base;
	struct node_source_row row;
	struct node_source_waiting waited, waits;

	const struct catalog_value *record;  /* the given listing, or `allowed`; may be NULL */
	const struct catalog_value *offered; /* the record, `kept` or `unlinked` */
	bool is_loaded;                      /* `last` has been read */
	bool is_current;                     /* the result is known to equal the current listing */
	bool has_phrase;      /* a new listing would have a text of node/source/phrase.h */
	bool has_old_wording; /* or unconfirmed wording (node/source/wording.h) */
	enum catalog_equivalence equivalence; /* of the result and the current listing */

	/* The step owns the rest, and any of the pointers may be NULL. */
	struct catalog_value *last; /* the id's last version */
	struct catalog_value *allowed,
		*withheld;              /* restore.h: a version, and the paths that it lacks */
	struct catalog_value *kept;     /* the record with the values of lost columns */
	struct catalog_value *unlinked; /* the same without its closed links */
	struct catalog_value *hold;
	struct node_erased erased;
	struct node_merge_result merged;
	struct catalog_buffer queue; /* of node/source/row.h */
};

/* Read what is stored about an id.  The caller closes *ret_step in any case. */
[[nodiscard]] int node_source_step_open(struct node_source *source, struct catalog_txn *txn,
					const struct node_item *item, const char *id,
					struct node_source_step *ret_step);
void node_source_step_close(struct node_source_step *step);

/* A new step for the same id, as if no rule had run.  The caller closes it. */
struct node_source_step node_source_step_fork(const struct node_source_step *step,
					      const struct node_item *item);

/* Read `last`, and what all items of a request share, unless that was done. */
[[nodiscard]] int node_source_step_load(struct node_source_step *step);

/* After the verdict, set has_older as catalog_newest_leaves_older() would, and before_erasure. */
[[nodiscard]] int node_source_step_older(const struct node_source_step *step,
					 struct node_outcome *outcome);

void node_source_step_reject(struct node_source_step *step, struct catalog_problem problem);

#endif
