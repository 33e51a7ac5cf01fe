/* node/health/advice.h - adapts the commands in advice to the installation.
 *
 * Advice is written for the package, with each command in single quotes.  In Compose,
 * 'journalctl -u fedcatd' becomes 'docker compose logs node'.  The variable POD marks Kubernetes,
 * and OFFSITE_PLATFORM=compose marks Compose.
 */
#ifndef NODE_HEALTH_ADVICE_H
#define NODE_HEALTH_ADVICE_H

#include "node/error.h"

/* Returns advice itself if it is NULL or this is no such container.  Otherwise returns buffer, with
 * the adapted text, which is cut if it does not fit. */
const char *node_advice_adapt(const char *advice, char buffer[NODE_ERROR_BYTES]);

/* The result lasts until the end of the caller's block. */
#define NODE_ADVICE(advice) node_advice_adapt(advice, (char[NODE_ERROR_BYTES]){0})

#endif
