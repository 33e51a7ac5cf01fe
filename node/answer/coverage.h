/* node/answer/coverage.h - counts datasets by country and industry, to show gaps in coverage.
 *
 * Nodes with the same catalogue give the same result.
 *
 * Threads  as node/answer/answer.h.
 */
#ifndef NODE_ANSWER_COVERAGE_H
#define NODE_ANSWER_COVERAGE_H

#include "node/answer/control.h"

/* Handle "coverage".
 * Returns 0, -EINVAL, -EPROTONOSUPPORT (the index has another version), -ENOMEM, -EIO. */
int node_coverage_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
