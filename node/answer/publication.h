/* node/answer/publication.h - one of the member's publications, with its changes from the log.
 *
 * publication  {[before], [source], [from], [limit], [counts]} -> {} if there is none, or the map
 *              of node_publication_find() with {[source_title], [counts: {STATE: number}], [more],
 *              [properties: {NAME or "fee": number of listings in which it changed}],
 *              changes: [{entry, state, [id], [before], [after], [seen], [repeats]}], [next]}.
 *     state is "new", "changed", "withdraw", "erase" or "lost" (the entry is no longer stored).
 *     changes start at the entry from, and continue at next.  before is absent if that version is
 *     no longer stored or, with was_invalid, is not valid; after is absent if it is not valid.
 *     With was_held, a person had withdrawn or erased the listing before.
 *     With repeats, the publication has an earlier change of the id.  seen is
 *     the id's newest entry if its listing is still as the publication left it, apart from derived
 *     values; otherwise it is entry.  With more, the counts cover only the first entries.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_PUBLICATION_H
#define NODE_ANSWER_PUBLICATION_H

#include "node/answer/control.h"

#define NODE_PUBLICATION_ENTRIES_MAX 2000 /* that one request reads */

/* The caller owns *ret_answer.  Returns 0, -ENOKEY, -ENOMEM, -EIO. */
int node_publication_answer(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error);

#endif
