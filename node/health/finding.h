/* node/health/finding.h - the findings of the health checks.
 *
 * A node is unhealthy if it cannot answer or store, and degraded if it has any other problem.
 */
#ifndef NODE_HEALTH_FINDING_H
#define NODE_HEALTH_FINDING_H

#include "catalog/base/value.h"
#include "node/home/services.h"

#define NODE_FINDING_HARVESTS_MAX 16 /* further failed harvests are not listed */

enum node_finding_state { NODE_FINDING_OK, NODE_FINDING_DEGRADED, NODE_FINDING_UNHEALTHY };

/* Indexes into an array of NODE_FINDINGS findings, which starts zeroed. */
enum node_finding_check {
	NODE_CHECK_FEDCATD,
	NODE_CHECK_STORE,
	NODE_CHECK_DISK,
	NODE_CHECK_LOGS,
	NODE_CHECK_PEERS,
	NODE_CHECK_CLOCK,
	NODE_CHECK_REPLICATION,
	NODE_CHECK_CHARTER,
	NODE_CHECK_MOTIONS,
	NODE_CHECK_KEYS,
	NODE_CHECK_SERVICES, /* one for each service */
	NODE_CHECK_HARVESTS = NODE_CHECK_SERVICES + NODE_SERVICES,
	NODE_FINDINGS = NODE_CHECK_HARVESTS + NODE_FINDING_HARVESTS_MAX
};

struct node_finding {
	char id[80];        /* the check's name, or "harvest:NAME"; "": it was not run */
	const char *advice; /* static; NULL if the text has it */
	enum node_finding_state state;
	struct node_error message;
};

/* Record a finding, unless the check has an equal or worse one.  For a service or harvest, the
 * caller then sets the id. */
void node_finding_add(struct node_finding *findings, enum node_finding_check check,
		      enum node_finding_state state, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* "ok", "degraded" or "unhealthy". */
const char *node_finding_word(enum node_finding_state state);

#endif
