/* node/answer/scan_results.h - gives a listing the scan results and translations of its current
 * version before the two are compared (node/source/derived.h). Those in the listing itself are
 * discarded.
 *
 * An item of publish-put with "scanned": true brings new results instead, which replace the stored
 * ones. It must have an "expected_entry" (node/answer/expected.h). Results of restricted files are
 * still discarded, and the charter's limit on the size of a listing still applies.
 */
#ifndef NODE_ANSWER_SCAN_RESULTS_H
#define NODE_ANSWER_SCAN_RESULTS_H

#include "node/answer/control.h"

#define NODE_SCAN_RESULTS_KEY "scanned"

/* The listing of an item, given the encoded current version, which may be empty. The caller owns
 * *ret_listing, which is NULL if listing needs no change. Returns 0, -ENOMEM. */
int node_scan_results_carry(const struct catalog_charter *charter, const struct catalog_value *item,
			    struct catalog_span current, struct catalog_value **ret_listing);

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
