/* node/reader/input_counts.h - the counts of a run's input: its formats, what became of its sheets,
 * rows, records and files, and the fields that went only to "extra".
 *
 * Memory   constant, plus 16 bytes for each record that the node holds or rejects.
 * Errors   after memory has run out, node_input_counts_value() returns NULL.
 */
#ifndef NODE_READER_INPUT_COUNTS_H
#define NODE_READER_INPUT_COUNTS_H

#include "catalog/format/spool/duplicates.h"
#include "catalog/reader/core/types.h"

#define NODE_INPUT_COUNTS_FIELDS_MAX 500 /* further fields are not listed */

/* {0} is empty. */
struct node_input_counts {
	struct catalog_input_counts parts;
	struct catalog_value *formats;
	struct node_input_counts_field *fields;
	size_t field_count, next_field;
	bool has_more_fields;
	uint64_t listings;                      /* whose fields were counted */
	struct catalog_reader_duplicates moved; /* the ids that the node did not publish */
	int error;
};

void node_input_counts_close(struct node_input_counts *counts);

/* Count a record with its row and files.  node_input_counts_repeat() counts it as merged instead.
 */
void node_input_counts_record(struct node_input_counts *counts,
			      const struct catalog_reader_record *record);
void node_input_counts_repeat(struct node_input_counts *counts,
			      const struct catalog_reader_record *record);

/* A catalog_reader_counted whose argument is a struct node_input_counts.  format is NULL for
 * records that are in no file. */
void node_input_counts_counted(void *counts, const char *format,
			       const struct catalog_input_counts *rest);

/* Apply "unpublished" and "held_files" of a response to publish-put (node/answer/control.h). */
void node_input_counts_response(struct node_input_counts *counts,
				const struct catalog_value *response);

/* Return {formats: [name], extra: [{field, count, example}], more_extra}, with the counts of
 * catalog_input_counts_write() and the most frequent fields first.  The caller owns it. */
struct catalog_value *node_input_counts_value(const struct node_input_counts *counts);

#endif
