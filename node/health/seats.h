/* node/health/seats.h - finds weaknesses of a council. */
#ifndef NODE_HEALTH_SEATS_H
#define NODE_HEALTH_SEATS_H

#include "node/health/finding.h"

/* A format for the threshold and the number of seats. */
#define NODE_SEATS_MINORITY                                                                        \
	"a threshold of %u of %zu is not a majority, so two parts of the council can adopt "       \
	"conflicting amendments"

#define NODE_SEATS_EVERY_KEY "if any council key is lost, the charter can never be amended"
bool node_seats_need_every_key(const struct catalog_council *council);

/* The member that has this key or, as far as the charter records it, had it; else NULL. */
const struct catalog_member *node_seats_owner(const struct catalog_charter *charter,
					      const struct catalog_key *key);

/* The first expelled member with a seat, or NULL. */
const struct catalog_member *node_seats_expelled(const struct catalog_charter *charter,
						 const struct catalog_council *council);

/* Whether two disjoint sets of seats meet the threshold after the changes.  One member with a spare
 * key is exempt. */
bool node_seats_can_split(const struct catalog_charter *charter,
			  const struct catalog_council *council, struct catalog_span changes);

/* Check the current council and edition. */
void node_seats_check(const struct catalog_charter *charter, struct node_finding *findings);

#endif
