/* node/health/health.h - runs the health checks, for `fedcat health` and the request "problems". */
#ifndef NODE_HEALTH_HEALTH_H
#define NODE_HEALTH_HEALTH_H

#include "node/health/finding.h"

#define NODE_HEALTH_DISK_BAD   (UINT64_C(64) * 1000 * 1000) /* bytes free: nothing can be stored */
#define NODE_HEALTH_DISK_WORSE (UINT64_C(1000) * 1000 * 1000) /* bytes free: soon */

/* fedcatd's responses to the requests of these names; NULL if one failed. */
struct node_health_responses {
	struct catalog_value *status, *member, *revoked, *harvests;
	size_t with_node; /* node_trust_count_with_node() */
};

/* Check the disk and the marks of damage in the node directory. */
void node_health_check_files(const char *dir, struct node_finding *findings);

/* Run the other checks, and free the responses. */
void node_health_check(const char *dir, struct node_health_responses *responses,
		       struct node_finding *findings);

#endif
