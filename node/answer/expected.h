/* node/answer/expected.h - optimistic locking: a put or a withdrawal names the entry that it
 * replaces, and is refused if the listing has changed since.
 *
 * "expected_entry" is the index of the newest entry about the id, as `show` reports it, or null if
 * the id must not be listed.  Only committed entries are seen.
 */
#ifndef NODE_ANSWER_EXPECTED_H
#define NODE_ANSWER_EXPECTED_H

#include "node/answer/control.h"

#define NODE_EXPECTED_KEY "expected_entry"

/* Check the expectation of a request or an item about id in the member's log; without one there is
 * nothing to check.  Returns 0, -EBADE if the listing has changed, -EINVAL, -EIO. */
int node_expected_check(const struct node_control_options *options, const char *id,
			const struct catalog_value *request, struct node_error *ret_error);

/* Whether the item's expected entry was erased by the run that began at log size since.  That is
 * no conflict: a run's first batch repeats all erasures that a cut-off has revoked. */
bool node_expected_is_erased_since(const struct node_control_options *options,
				   const struct catalog_value *item, uint64_t since);

/* Whether any of the items of a publish-put has an expectation. */
bool node_expected_is_among(const struct catalog_value *items);

/* Check all items, each under the id that it would be stored under
 * (node/answer/publishing/alias.h), or with a NULL prefix under its own.  Returns as
 * node_expected_check(), or -ENOMEM. */
int node_expected_check_items(const struct node_control_options *options, const char *prefix,
			      const struct catalog_value *items, uint64_t since,
			      struct node_error *ret_error);

#endif
