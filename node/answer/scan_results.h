/* node/answer/scan_results.h - asks for a new scan when a publication drops the results of the last
 * one (node/source/derived.h).
 */
#ifndef NODE_ANSWER_SCAN_RESULTS_H
#define NODE_ANSWER_SCAN_RESULTS_H

#include "node/answer/control.h"

/* Whether the member has run a scan of all its listings. Others get no scan without asking. */
bool node_scan_results_are_wanted(const struct node_control_options *options);

/* Whether listing has results for fewer files than the current version under id. scratch is
 * overwritten. */
bool node_scan_results_are_dropped(const struct node_control_options *options, const char *id,
				   const struct catalog_value *listing,
				   struct catalog_buffer *scratch);

/* The same for any listing in a batch that is not stored yet.  options->member is the hosted
 * member; the result is false if it has never asked for a scan. */
bool node_scan_results_batch_drops(const struct node_control_options *options,
				   struct catalog_span bundle);

/* Empty files.  The first is in the editor's directory while the node's own member has that rule.
 * The second, followed by the name of any hosted member, asks the editor to schedule a scan. */
#define NODE_SCAN_RESULTS_TWO_PEOPLE "two-people"
#define NODE_SCAN_RESULTS_OUTDATED   "scan/outdated."

/* Whether the first of these files exists.  dir may be NULL. */
bool node_scan_results_need_approval(const char *dir);

/* Ask for a scan (tools/scan/directory.h) of a hosted member or, with "", the node's own.  If it
 * needs an approver or counts towards a quota, the request goes to the editor. */
void node_scan_results_request(const char *dir, const char *hosted);

#endif
