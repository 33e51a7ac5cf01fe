/* node/source/evidence.h - decides from the rows of a file whether it updates a source.
 *
 * Headings and row numbers prove nothing, because departments share templates.  The first records
 * of the file are compared with all rows of the source by title, link and description.
 */
#ifndef NODE_SOURCE_EVIDENCE_H
#define NODE_SOURCE_EVIDENCE_H

#include "catalog/reader/core/types.h"
#include "node/source/base.h"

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

struct node_source_evidence_target {
	const char *prefix; /* borrowed */
	bool adopts;      /* compare with the listings that the source could adopt, not its rows */
	bool is_namesake; /* the source was made from a file with this name and these columns */
	bool ignores_copies; /* rows that wait because they resemble other rows */
};

/* Begin to compare the records with a source. */
void node_source_evidence_begin(struct node_source_evidence *evidence,
				struct node_source_evidence_target target);

/* Compare a page of source-rows (node/answer/source.h).  Returns 0. */
int node_source_evidence_compare(void *evidence, const struct catalog_value *rows);

/* The results: a score, which is 0 for another list, and the number of recognised records. */
int node_source_evidence_score(const struct node_source_evidence *evidence);
int node_source_evidence_matches(const struct node_source_evidence *evidence);

/* Whether a plain record is another dataset than the one that has its id.  id has no prefix.  If it
 * may be an edit, more of it must differ. */
bool node_source_evidence_is_other(const struct node_base_keys *record,
				   const struct node_base_keys *row, const char *id,
				   bool may_be_edit);

/* Whether it is proved to be that dataset.  A record may be neither: a short id is no proof. */
bool node_source_evidence_is_same(const struct node_base_keys *record,
				  const struct node_base_keys *row, const char *id);

/* Whether a listing may have come from the file. */
bool node_source_evidence_covers(const struct node_source_evidence *evidence,
				 const struct catalog_value *listing);

#endif
