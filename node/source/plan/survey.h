/* node/source/plan/survey.h - reads a file without publishing it, to describe it and to sample its
 * records.  The command, the editor and POST differ only in their two callbacks.
 */
#ifndef NODE_SOURCE_PLAN_SURVEY_H
#define NODE_SOURCE_PLAN_SURVEY_H

#include "node/source/plan/published.h"
#include "node/reader/read.h"
#include "node/source/layout/description.h"
#include "node/source/evidence.h"

#define NODE_SURVEY_OPAQUE_LEN 16 /* of the ids that match.h makes */

struct node_survey {
	node_item_ask ask;
	/* Reads one file of the input, as node_reader_read_file() does. */
	int (*read)(void *arg, size_t file, const struct catalog_reader_options *options,
		    node_reader_read_each each, void *each_arg, struct node_error *ret_error);
	void *arg;
	size_t file;
	struct node_error *error;
	bool keeps_maps; /* the maps of the options apply instead of the layout's columns */

	/* The caller owns these collections, and leaves those NULL that it does not need. */
	struct node_source_evidence *evidence; /* of the latest pass */
	struct catalog_value *samples;         /* {id: title}; at most samples_max */
	struct catalog_value *unpublished; /* the set of the samples' properties and extra keys */
	struct catalog_value *cells;       /* {id: the sample's unrecognised cells} */
	struct catalog_value
		*fees; /* {heading: adopted listings whose fee is its cell, less the others} */
	size_t samples_max;
	const char *salt; /* if not NULL, samples also have the ids that a source would give them */
	bool had_source;  /* see node_recognise_adoption() */
	bool shows_kept;  /* a listing that it found shows kept columns */

	/* The rest is private. */
	struct node_source_description facts;
	uint64_t records;
	node_reader_read_each each;
	void *each_arg;
};

/* Read the file with a layout or, if that is NULL, as the options say.  each also receives every
 * record.  *description, which the caller owns, is replaced even after a failure, and is NULL only
 * with -ENOMEM.  Returns as the callbacks. */
int node_survey_run(struct node_survey *survey, const struct catalog_reader_options *options,
		    const struct catalog_value *layout, node_reader_read_each each, void *each_arg,
		    struct catalog_value **description);

/* Whether the format of a description, which may be survey->facts.map, can have columns. */
bool node_survey_may_be_table(const struct catalog_value *description);

/* Add a listing's keys to survey->unpublished, or remove them.  Returns 0, -ENOMEM. */
int node_survey_mark_keys(struct node_survey *survey, const struct catalog_value *listing,
			  bool adds);

#endif
