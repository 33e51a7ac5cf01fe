/* node/ingest/tally.h - counts the records of a publishing run by outcome before
 * they reach the node, and keeps the first of each kind for the report.
 */
#ifndef NODE_INGEST_TALLY_H
#define NODE_INGEST_TALLY_H

#include <stdint.h>

#include "catalog/reader/core/types.h"
#include "catalog/base/value.h"
#include "node/reader/input_counts.h"
#include "node/ingest/findings.h"

#define NODE_INGEST_TALLY_TEXT_BYTES 400

/* Records of one kind, and where the first few are. */
struct node_ingest_tally_places {
	uint64_t count;
	char first[NODE_INGEST_TALLY_TEXT_BYTES]; /* locations of the first few */
};

/* Borrowed strings must outlive the tally. */
struct node_ingest_tally {
	const char *confirmation; /* how to confirm that the input is complete; NULL: "add --yes" */
	const char *file;         /* being read; borrowed */
	unsigned long named_max;
	uint64_t read, good, repaired, rejected;
	uint64_t dropped; /* repaired with loss of data */
	uint64_t without_link;
	uint64_t repeats; /* good records that equal an earlier one, and are not sent again */
	uint64_t taken;   /* rejected, since another file has their id */
	uint64_t left_out[CATALOG_READER_HIDDEN_COUNT];
	uint64_t undecided; /* of those left out as private: they wait for an answer */
	struct node_input_counts input_counts;
	struct catalog_value *rejections;  /* a list of those reported individually */
	struct catalog_value *withdrawals; /* likewise: listed, and not public any more */
	struct catalog_value *withdrawn;   /* the items of `changes` for both kinds of withdrawal */
	struct catalog_value *notes;       /* a list of notes about whole files */
	struct node_ingest_findings *finds;      /* all of these, by kind */
	struct node_ingest_tally_places damaged; /* rejected ones that make the input doubtful */
	struct node_ingest_tally_places staying; /* ids of skipped records that stay listed */
	struct node_ingest_tally_places copies;  /* likewise, of copies */
	const char *empty_file;                  /* a file without records; borrowed */
	const char *bad_file;                    /* a file without valid records; borrowed */
	const char *broken; /* why reading a portal failed, or NULL; borrowed */
	const char *doubt;  /* why it may have more records; likewise */
};

/* Initialise an empty tally.  sink receives each finding and may be NULL.  Returns 0, -ENOMEM. */
int node_ingest_tally_init(struct node_ingest_tally *tally, unsigned long named_max,
			   node_ingest_findings_sink sink, void *arg);
void node_ingest_tally_close(struct node_ingest_tally *tally);

/* Count a record of tally->file. */
void node_ingest_tally_add(struct node_ingest_tally *tally,
			   const struct catalog_reader_record *record,
			   const struct catalog_value *repairs);

/* Count the listing id, which the reader accepted but the node rejected. */
void node_ingest_tally_refused(struct node_ingest_tally *tally, const char *id, const char *path,
			       const char *found, const char *expected);

/* Record a listing that is withdrawn for this reason. */
void node_ingest_tally_withdrawn(struct node_ingest_tally *tally, const char *id,
				 const char *reason);

/* Record a listing that is kept because it may still be public, although its record is skipped for
 * this reason. */
void node_ingest_tally_stays(struct node_ingest_tally *tally, const char *id, const char *reason);

/* Add a note about any kept listings, with the next step. */
void node_ingest_tally_note_staying(struct node_ingest_tally *tally);

/* Record a listing that is missing from all files, and whether it is therefore withdrawn. */
void node_ingest_tally_missing(struct node_ingest_tally *tally, const char *id, bool is_withdrawn);

/* Record the reader's note about the whole file `name`. */
void node_ingest_tally_noted(struct node_ingest_tally *tally, const char *name,
			     const struct catalog_reader_note *note);

/* Return whether there were records, and every one that was to be published was rejected. */
bool node_ingest_tally_all_rejected(const struct node_ingest_tally *tally);

uint64_t node_ingest_tally_left_out(const struct node_ingest_tally *tally);

#endif
