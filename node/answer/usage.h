/* node/answer/usage.h - the views and clicks of the asking member's listings, summed over this
 * node's counts and those that the harvester has collected (docs/reference/usage.md).
 *
 * usage  {[from], [to], [by_month], [lang], [offset], [limit], [only]}
 *        -> {months: [{month: "2026-12", views, clicks}],
 *            listings: [{id, title|null, withdrawn, views, clicks, [months]}], total,
 *            nodes: {counted, known}, collected: time|null}
 *
 * from, to   the first and last month, "YYYY-MM" in UTC.  They default to, and are reduced to, the
 *            NODE_USAGE_MONTHS months that are kept.
 * months     every month of that range, oldest first, including those without usage
 * listings   those used in that range: most views and clicks together first.  Hidden listings are
 *            in no figure, and erased ones only in months.  title is in lang if possible.  With
 *            by_month, each has the months in which it was used, in the form above.
 * limit      of listings, from offset on: 0 to NODE_USAGE_LIMIT_MAX, default 20; total counts all
 * only       [{id}]: count only these listings, at most NODE_USAGE_ONLY_MAX
 * nodes      known: this node and the others with a URL; counted: those that have ever answered
 * collected  when the last collection ended
 *
 * usage-plan   {} -> {members: "own,hosted,", urls: {announced URL: whether it is this node's}}
 * usage-store  {url, page} -> {own}.  Keeps the rows of this node's own and hosted members from a
 *              response to /api/v1/usage.  own: it is this node's response, and was ignored.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_USAGE_H
#define NODE_ANSWER_USAGE_H

#include "node/answer/control.h"
#include "node/usage/page.h"

#define NODE_USAGE_LIMIT_MAX 500
#define NODE_USAGE_ONLY_MAX  50

/* The harvester's result, in the node directory: JSON with time_s, counted and known. */
#define NODE_USAGE_REPORT "harvest/usage.state"

/* That result, which the caller owns; NULL if it is missing or unreadable. */
struct catalog_value *node_usage_report(const char *dir);

/* A map with month, views and clicks, which the caller owns; NULL when out of memory. */
struct catalog_value *node_usage_fields(uint32_t month, uint64_t views, uint64_t clicks);

/* Answer "usage".  Returns 0, -EINVAL, -ENOKEY on a mirror, -ENOMEM, -EIO. */
int node_usage_answer(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* Answer "usage-plan" and "usage-store".  They return 0, -EINVAL, or an error of the disk. */
int node_usage_plan(const struct node_control_options *options, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error);
int node_usage_store(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

#endif
