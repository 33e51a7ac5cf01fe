/* catalog/ledger/council/carry.h - a motion goes on behind an amendment that took its number,
 * unless the two contradict each other.
 *
 * An amendment names the one before it, and so do the signatures on it.  A motion whose number is
 * taken is therefore written anew for the next one: with the same changes and time, with the next
 * free index for who is admitted, and, where it rotates keys of the council, with the keys that the
 * others on it have by now.  Every node writes the same bytes, and the node of each
 * member that has voted for the motion votes for them again, so nobody has to do anything.  For
 * nodes that know nothing of this it is an amendment like any other.
 *
 * Two contradict each other if both change the profile, the council (a rotation of its keys alone
 * does not), the edition or the same member, if one does something that this version does not
 * understand, or if the motion would put a key on the council, or leave one there, that a rotation
 * has replaced.
 */
#ifndef CATALOG_LEDGER_COUNCIL_CARRY_H
#define CATALOG_LEDGER_COUNCIL_CARRY_H

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/charter.h"

#define CATALOG_CARRY_AMENDMENTS_MAX 256 /* behind so many a motion goes on */

/* Append the body of an amendment as it is written for a number from 1 to the one after the newest.
 * Returns 0, -EBADMSG if its changes cannot be read, -ENOMEM. */
int catalog_carry_write(const struct catalog_charter *charter,
			const struct catalog_amendment *amendment, uint64_t number,
			struct catalog_buffer *body);

/* Append what has become of an amendment's body whose number is taken: as it is in force, if it is,
 * else as it is written for the next number.  Returns 0, -ESTALE if it contradicts what is in force
 * or followed another amendment, -EBADMSG, -ENOMEM. */
int catalog_carry_on(const struct catalog_charter *charter, struct catalog_span body,
		     struct catalog_buffer *ret_body);

#endif
