/* node/source/plan/recognise.h - finds the source or the prefix to which a file belongs.
 *
 * A file is recognised by its records (evidence.h), not by its name or headings.  For example, if
 * the source "health" omits the column "Officer", and three rows of wells.csv have the titles of
 * its listings, the editor preselects that source, and plain publishing refuses the file.
 *
 * Invariants:
 *   - Nothing is written.
 *   - A refused file is never redirected to its source, because one shared row can be enough to
 *     recognise it.
 *
 * Unless stated, functions return 0, -ENOMEM, or an error of the survey's callbacks.
 */
#ifndef NODE_SOURCE_PLAN_RECOGNISE_H
#define NODE_SOURCE_PLAN_RECOGNISE_H

#include "node/source/plan/survey.h"

/* A plain run.  All fields are borrowed. */
struct node_recognise_run {
	const char *const *names; /* of the files, for messages */
	size_t count;
	const struct catalog_reader_options *options;
	const struct catalog_value *section; /* its settings, if it is a [harvest] section */
	const struct catalog_value *sources; /* of source-list */
	const struct catalog_value *removed; /* likewise; NULL permits their files */
	bool checks_prefix, is_http;
};

/* Refuse the file of a source that has an omission, a meaning, a default or edited terms, and a
 * file that was published with a prefix.  The gate cannot do that, because it sees neither columns
 * nor defaults in a plain record.  Nothing is read if the member has no source and no prefix.  A
 * damaged file is judged by its readable part.  survey needs only its callbacks and error.  Also
 * returns -EPERM, with the option to add. */
int node_recognise_check(struct node_survey survey, const struct node_recognise_run *run);

/* Compare the survey's evidence with the rows of a source, or with the listings that a new one
 * would adopt.  The prefix is that of the settings.  Returns the score of evidence.h, or an error.
 */
int node_recognise_score(const struct node_survey *survey, const struct catalog_value *settings,
			 struct node_source_evidence_target target);

/* Return the number of samples that a new source would adopt under a prefix, or an error.  If it is
 * not 0, remove the keys of these listings from survey->unpublished, and set survey->had_source if
 * they come from a removed source and not from plain publishing. */
int node_recognise_adoption(struct node_survey *survey, const char *prefix);

/* Then omit the columns that an adoption would begin to publish: those that are unrecognised, have
 * only a saved mapping, or were omitted by a removed source.  A column of prices stays the fee if
 * most of those listings have its cells as their fees. */
int node_recognise_omit(const struct node_survey *survey, const struct catalog_value *description,
			struct catalog_value *layout);

/* Whether the samples' ids, without a prefix, are those of listings that have all lost their text
 * in a cut-off, so that no title can show it.  Returns 1, 0, or an error. */
int node_recognise_lost(const struct node_survey *survey);

#endif
