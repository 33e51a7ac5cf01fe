/* node/publish/guards.h - the guards that an item passes before it is signed, in their order.
 *
 * Each guard applies to every operation that it does not name as an exception, so a new operation
 * meets all of them.  tests/node/publish/test_guards.c has a row for each pair.
 */
#ifndef NODE_PUBLISH_GUARDS_H
#define NODE_PUBLISH_GUARDS_H

#include "node/source/step.h"

enum node_guard {
	NODE_GUARD_EXPECTED,  /* the id is in the state that the item was made for */
	NODE_GUARD_OWNER,     /* it belongs to no other source or dataset */
	NODE_GUARD_HOLD,      /* its row is public, and needs no release */
	NODE_GUARD_UNCHANGED, /* a shortcut past the next six */
	NODE_GUARD_PASSWORD,  /* no URL gains one */
	NODE_GUARD_RESTORING, /* an earlier version brings back nothing that was removed on purpose
			       */
	NODE_GUARD_LINKS,     /* no link gives closed data away */
	NODE_GUARD_ERASED,    /* no erased text returns */
	NODE_GUARD_TERMS,     /* only a statement lifts a restriction, and edits stay */
	NODE_GUARD_COPIES,    /* it is no withheld dataset under another id */
	NODE_GUARD_CHARTER,   /* the federation accepts the listing in outcome.listing */
	NODE_GUARD_COUNT
};

/* Apply the guards from first to last, until one gives a verdict or settles the item.  The charter
 * also applies to a settled item.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int node_guards_apply(struct node_source_step *step, enum node_guard first,
				    enum node_guard last);

#endif
