/* node/ingest/doubt.h - decides whether listings that are missing from the input
 * might still exist at the source.
 */
#ifndef NODE_INGEST_DOUBT_H
#define NODE_INGEST_DOUBT_H

#include "node/error.h"
#include "node/reader/read.h"
#include "node/ingest/tally.h"

/* Explain why no listing can be treated as missing although the files were read completely, and
 * give the next step; "" if there is no such reason.  yes means that the user confirmed the input
 * as complete, which overrides some reasons. */
void node_ingest_doubt_find(const struct node_ingest_tally *tally,
			    const struct node_reader_read_extent *extent, bool yes,
			    char ret_why[NODE_ERROR_BYTES]);

/* Return that reason as a keyword: "partial", "no-valid-records", "rejected", "empty", or "" for
 * none. */
const char *node_ingest_doubt_kind(const struct node_ingest_tally *tally,
				   const struct node_reader_read_extent *extent, bool yes);

/* Add a note to the tally if the files are only some pages of a list. */
void node_ingest_doubt_note(struct node_ingest_tally *tally,
			    const struct node_reader_read_extent *extent);

#endif
