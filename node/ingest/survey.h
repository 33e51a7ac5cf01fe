/* node/ingest/survey.h - a pass over the input that publishes nothing.
 *
 * Functions that return int return 0, or an error with run->error.
 */
#ifndef NODE_INGEST_SURVEY_H
#define NODE_INGEST_SURVEY_H

#include "node/source/plan/recognise.h"
#include "node/ingest/state.h"

struct node_ingest_survey {
	struct node_ingest *run;
	struct catalog_value *layout, *description;
	struct node_survey pass; /* only its collections need to be set */
	size_t adopts;           /* the number of samples that are listed */
	/* The settings of the automatic source whose decisions a new layout keeps, or NULL. */
	struct catalog_value *automatic;
	/* {layout, description} of an earlier pass, which saves the next one if it has that layout.
	 */
	struct catalog_value *earlier;
};

int node_ingest_survey_describe(struct node_ingest_survey *survey, bool uses_saved_maps);

/* Add to an error of that function that nothing was changed.  Returns r. */
int node_ingest_survey_fail(const struct node_ingest_survey *survey, int r);

/* Choose the prefix under which plain runs have published the samples, if there is one. */
int node_ingest_survey_adopt(struct node_ingest_survey *survey);

/* If that has found nothing, or the input was not readable, look for an automatic source whose
 * choices give the input other titles. */
int node_ingest_survey_adopt_chosen(struct node_ingest_survey *survey, bool is_readable);

/* Combine the omissions and restricting meanings of the sources whose headings are like those of
 * the file.  The caller owns the layout; it is empty if there are none. */
int node_ingest_survey_similar(const struct node_ingest_survey *survey,
			       struct catalog_value **ret_layout);

/* Refuse a given omission that matches no column of the input or of the layout `known`.  A typing
 * error would publish the column. */
int node_ingest_survey_check_omissions(const struct node_ingest_survey *survey,
				       const struct catalog_value *known);

void node_ingest_survey_close(struct node_ingest_survey *survey);

#endif
