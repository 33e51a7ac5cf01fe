/* node/http/api/harvest_metrics.h - formats the results of the scheduled harvests as OpenMetrics.
 *
 * Threads  any.
 */
#ifndef NODE_HTTP_API_HARVEST_METRICS_H
#define NODE_HTTP_API_HARVEST_METRICS_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* Append the metrics for the list in the answer to "harvests".  Its names are distinct and contain
 * only letters, digits, "-" and "_", so labels need no escaping.  Returns 0, -ENOMEM. */
int node_harvest_metrics_print(const struct catalog_value *harvests, struct catalog_buffer *buffer);

#endif
