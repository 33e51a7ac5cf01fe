/* node/answer/problems.h - the request "problems": the health checks that are degraded or
 * unhealthy.
 *
 *   {} -> {problems: [{id, state: "degraded"|"unhealthy", text, advice|null}], complete,
 *          starting: [id], public_url|null}
 *
 * An id is stable and unique, while its text may change.  Unless complete is true, some checks are
 * missing, because fedcatd cannot read its status.  Those in starting may pass only because it has
 * just started.  public_url is null if it is not to be probed.  The request also succeeds with a
 * full disk or a damaged store.
 */
#ifndef NODE_ANSWER_PROBLEMS_H
#define NODE_ANSWER_PROBLEMS_H

#include "node/answer/control.h"
#include "node/health/health.h"

/* Run the checks with responses that the caller already has.  options->dir must be known.
 * Afterwards, only the results in health are valid. */
void node_problems_check(const struct node_control_options *options,
			 const struct catalog_value *status, const struct catalog_value *harvests,
			 struct node_health *health);

/* uptime_s is as for node_status_answer().  Returns 0, -ENOENT without a directory, -ENOMEM. */
int node_problems_answer(const struct node_control_options *options, uint64_t uptime_s,
			 struct catalog_value **ret_answer, struct node_error *ret_error);

/* Answer the request "passphrase": {} -> {[problem]}.  Only fedcatd is sure to have the passphrase
 * file, so commands ask it whether that still opens the keys.  Returns 0, -ENOMEM. */
int node_problems_passphrase(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error);

#endif
