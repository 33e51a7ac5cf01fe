/* node/ingest/report.h - the report of a run, as the command prints it in JSON and POST returns
 * it.  The editor makes the same report of a plan (tools/editor/api/listings_report.c).
 *
 * Each count is a field ("withdrawn": 3). Counts with kinds have a second field ("withdrawn_as":
 * {"missing": 2, "private": 1}).  `answer` is the response to publish-end, or NULL.
 */
#ifndef NODE_INGEST_REPORT_H
#define NODE_INGEST_REPORT_H

#include "node/ingest/state.h"

#define NODE_INGEST_REPORT_REJECTIONS_MAX 100 /* that POST reports individually */

/* Whether the node ended the run early.  A refusal at the end keeps all that was published. */
bool node_ingest_report_is_cut_short(const struct node_ingest *run);

/* Make the counts.  The caller owns the report; NULL when out of memory. */
struct catalog_value *node_ingest_report_make(const struct node_ingest *run,
					      const struct node_client_counts *counts,
					      const struct catalog_value *answer);

/* Add the findings, the changes, and the fields of the gate and of the source.  description
 * is that of the input (node/source/layout/description.h). */
void node_ingest_report_add_source(struct node_ingest *run, const struct catalog_value *description,
				   const struct catalog_value *answer,
				   struct catalog_value **report);

/* Add the fields that POST has, but the command leaves out. */
void node_ingest_report_complete(struct catalog_value **report);

/* Append the node's questions (may be NULL), and the question about a number of missing listings,
 * unless that is 0. */
void node_ingest_report_add_questions(struct catalog_value **report,
				      const struct catalog_value *questions, uint64_t missing);

/* Add source, prefix and layout to a map. */
void node_ingest_report_identify(const struct node_ingest *run, struct catalog_value **map);

/* Store a summary of the report as the source's last result, if possible. */
void node_ingest_report_save(const struct node_ingest *run, const struct catalog_value *report);

#endif
