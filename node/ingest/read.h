/* node/ingest/read.h - reads the files of a run, to survey or to publish them. */
#ifndef NODE_INGEST_READ_H
#define NODE_INGEST_READ_H

#include "node/source/plan/survey.h"
#include "node/ingest/state.h"

/* Begin a pass over the files.  Returns as node_reader_call(). */
int node_ingest_read_begin(struct node_ingest *run);

/* Find out which files may be tables, and whether all have the native format.  ret_tables has a
 * zeroed item for each file.  Returns as node_reader_call(). */
int node_ingest_read_formats(struct node_ingest *run, bool *ret_tables, bool *ret_is_native);

/* Describe only the encodings of the files.  The caller owns *ret_description, also after an error.
 * Returns 0, or a negative errno with run->error. */
int node_ingest_read_encodings(struct node_ingest *run, struct catalog_value **ret_description);

/* Read all files, between publish-begin and publish-end.  run->ending says how that went. */
void node_ingest_read_all(struct node_ingest *run);

/* Set the callbacks of a survey.  Its file is the position of an argument, or SIZE_MAX for all. */
void node_ingest_read_surveyor(struct node_ingest *run, struct node_survey *survey);

/* The reader's option is_published, whose argument is a run. */
int node_ingest_read_is_published(void *arg, const struct catalog_reader_record *record);

/* Write the error for a missing column of the run's source. */
void node_ingest_read_explain(const struct node_ingest *run, const char *role, const char *key,
			      struct node_error *error);

#endif
