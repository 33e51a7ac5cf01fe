/* node/reader/cut.h - a CSV file without some of its columns, written by fedcat-reader.
 *
 * The request NODE_READER_CUT has the file, its header row, its number of columns and the positions
 * to remove.  The responses are ITEMs of bytes, or a RESULT with a doubtful row and an error.
 */
#ifndef NODE_READER_CUT_H
#define NODE_READER_CUT_H

#include <stdio.h>

#include "catalog/reader/profile/result.h"
#include "node/reader/reader.h"

/* Write the result to out, and flush it.  file is borrowed.  Returns as
 * catalog_reader_cut_columns() and node_reader_call(), or an error of the temporary file. */
int node_reader_cut_columns(struct node_reader *reader, int file,
			    const struct catalog_reader_result_cut *cut, FILE *out,
			    uint64_t *ret_row, struct node_error *ret_error);

#endif
