/* node/answer/overview.h - the member's own listings with their sources and states, for the editor.
 *
 * overview  {[q], [phrase], [state], [source], [sort], [lang], [offset], [limit], [after], [ids],
 *           [availability]} -> {items: [item], total, counts: {state: n}, sources: {name: n}}
 *     Each word of q is part of the id or of any field of the last listing.  state is "published",
 *     "held", "invalid", "withdrawn", "hidden" or "delisted"; the default, "current", is all that
 *     are signed and not withdrawn.  A listing that is invalid, or whose source's row is held,
 *     counts under each of its states, and counts ignores the chosen state.  The source "." is
 *     none.  sort is "newest", "oldest", "title", "source" or "id".  after selects the ids that
 *     follow it.  An offset beyond the end gives the last page.  With ids, the items are only ids,
 *     and a page is as long as a response allows.  availability selects by the field of use.
 *
 *     phrase, in lower case, replaces q and state.  It is part of the id, of any stored version or
 *     of the reason for a withdrawal, since the last erasure.  In an invalid version, its property
 *     is "invalid".
 * item      {id, state, [invalid], [title], [time], [source], [hold], [reason: why it is hidden],
 *           [use: as node_brief_use() gives it], [places]}
 * place     {property, before, match, after, older}: the first few occurrences of phrase
 *
 * Threads  any; requests take turns.
 */
#ifndef NODE_ANSWER_OVERVIEW_H
#define NODE_ANSWER_OVERVIEW_H

#include "node/answer/control.h"

#define NODE_OVERVIEW_ITEMS_MAX  1000
#define NODE_OVERVIEW_IDS_MAX    20000
#define NODE_OVERVIEW_TEXT_BYTES 1024 /* of each text in a request */

/* The caller owns *ret_answer.  Returns 0, -ENOKEY, -EINVAL, -ENOMEM, -EIO. */
int node_overview_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
