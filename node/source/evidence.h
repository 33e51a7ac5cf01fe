/* node/source/evidence.h - decides from the rows of a file whether it updates a source.
 *
 * Headings and row numbers prove nothing, because departments share templates.  The first records
 * of the file are compared with all rows of the source by title, link and description.
 */
#ifndef NODE_SOURCE_EVIDENCE_H
#define NODE_SOURCE_EVIDENCE_H

#include "catalog/reader/core/types.h"

#define NODE_SOURCE_EVIDENCE_RECORDS_MAX 2000

struct node_source_evidence;

/* salt is that of the member's sources.  The caller owns *ret_evidence.  Returns 0, -ENOMEM. */
int node_source_evidence_new(const char *salt, struct node_source_evidence **ret_evidence);
void node_source_evidence_free(struct node_source_evidence *evidence); /* NULL is allowed */

/* Add a record of the file, or remove all.  Returns 0, -ENOMEM. */
int node_source_evidence_add(struct node_source_evidence *evidence,
			     const struct catalog_reader_record *record);
void node_source_evidence_clear(struct node_source_evidence *evidence);

int node_source_evidence_count(const struct node_source_evidence *evidence);

/* Begin to compare the records with the rows of a source or, with adopts, with the listings that it
 * could adopt.  is_namesake: the source was made from a file with this name and these columns.
 * prefix is borrowed. */
void node_source_evidence_begin(struct node_source_evidence *evidence, const char *prefix,
				bool adopts, bool is_namesake);

/* Compare a page of source-rows (node/answer/source.h).  Returns 0. */
int node_source_evidence_compare(void *evidence, const struct catalog_value *rows);

/* Compare a listing that was found by id, so that its title is enough.  Returns 0, -ENOMEM. */
int node_source_evidence_compare_title(struct node_source_evidence *evidence,
				       const struct catalog_value *listing);

/* The results: a score, which is 0 for another list, and the number of recognised records. */
int node_source_evidence_score(const struct node_source_evidence *evidence);
int node_source_evidence_matches(const struct node_source_evidence *evidence);

/* Whether a listing may have come from the file. */
bool node_source_evidence_covers(const struct node_source_evidence *evidence,
				 const struct catalog_value *listing);

#endif
