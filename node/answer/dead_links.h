/* node/answer/dead_links.h - reports the result of the last run of `fedcat links`, for processes
 * that cannot read the node directory.  A hosted member gets only its own report.
 *
 * Request  dead-links {[after]} -> a page of node/home/link_report.h
 * Threads  any.
 */
#ifndef NODE_ANSWER_DEAD_LINKS_H
#define NODE_ANSWER_DEAD_LINKS_H

#include "node/answer/control.h"

/* The caller owns *ret_answer. Returns 0, -ENOMEM. */
int node_dead_links_answer(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error);

#endif
