/* node/health/signing.h - explains why a member cannot sign, and how to correct it. */
#ifndef NODE_HEALTH_SIGNING_H
#define NODE_HEALTH_SIGNING_H

#include "node/health/health.h"

/* The status must be known. */
void node_signing_check(struct node_health *health);

#endif
