/* catalog/ledger/council/rebase.h - rebases a motion whose number another amendment has taken,
 * unless the two conflict.
 *
 * An amendment and its signatures refer to the previous amendment, so the motion must be rewritten
 * for the next number. It keeps its changes and time. Admitted members get the next free indexes,
 * and a change of the council uses the seats' current keys. Every node produces the same
 * bytes, and the nodes of members that voted for the motion vote again automatically. Older nodes
 * see an ordinary amendment.
 *
 * The two conflict if both change the profile, the council (other than by rotating keys), the
 * same member's key or standing, its title, or the same delisting; if either has a change that this
 * version does not understand; if the amendment enables an edition; or if the motion gives a seat
 * to a key that a rotation has replaced.
 */
#ifndef CATALOG_LEDGER_COUNCIL_REBASE_H
#define CATALOG_LEDGER_COUNCIL_REBASE_H

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/charter.h"

#define CATALOG_REBASE_AMENDMENTS_MAX 256 /* behind so many a motion goes on */

/* The index of the next member to be admitted. */
uint32_t catalog_rebase_next_index(const struct catalog_charter *charter);

/* Append the body of an amendment as it is written for a number from 1 to the one after the newest.
 * Returns 0, -EBADMSG if its changes cannot be read or are invalid for that number, -ENOMEM. */
[[nodiscard]] int catalog_rebase_write(const struct catalog_charter *charter,
				       const struct catalog_amendment *amendment, uint64_t number,
				       struct catalog_buffer *body);

/* Whether the charter has this body under its own number, possibly with later cut-offs. */
[[nodiscard]] bool catalog_rebase_is_in_force(const struct catalog_charter *charter,
					      struct catalog_span body);

/* Append a motion's body whose number is taken, rewritten for the number under which it was
 * adopted, or else for the next number.  Returns 0, -ESTALE if it contradicts what is in force or
 * followed another amendment, -EBADMSG, -ENOMEM. */
[[nodiscard]] int catalog_rebase_on(const struct catalog_charter *charter, struct catalog_span body,
				    struct catalog_buffer *ret_body);

#endif
