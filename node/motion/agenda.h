/* node/motion/agenda.h - counts the open motions for the status and the metrics.
 *
 * Threads  any.
 */
#ifndef NODE_MOTION_AGENDA_H
#define NODE_MOTION_AGENDA_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Whether a member, which may be NULL, has a council seat and may use it. */
bool node_agenda_is_voter(const struct catalog_charter *charter,
			  const struct catalog_member *member);

/* {open, expires|null, waiting, waiting_expires|null}: the number and earliest expiry of the open
 * motions, and of those that member can still vote for.  The value is null if the logs cannot be
 * read.  The caller owns it; NULL when out of memory. */
struct catalog_value *node_agenda_count(struct catalog_store *store,
					const struct catalog_charter *charter,
					const struct catalog_member *member, int64_t now_s);

#endif
