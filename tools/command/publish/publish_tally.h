/* tools/command/publish/publish_tally.h - counts the records of a publishing run by outcome before
 * they reach the node, and keeps the first of each kind for the report.
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_TALLY_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_TALLY_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/reader/core/types.h"
#include "catalog/base/value.h"
#include "tools/command/publish/publish_findings.h"

#define TOOLS_PUBLISH_TALLY_TEXT_BYTES 400

/* Records that were rejected, and of which nobody can tell which listing they are. */
struct tools_publish_tally_unnamed {
	uint64_t count;
	char first[TOOLS_PUBLISH_TALLY_TEXT_BYTES]; /* where the first of them are */
};

/* Borrowed texts are the caller's for the life of the tally. */
struct tools_publish_tally {
	const char *file; /* being read; borrowed */
	unsigned long named_max;
	uint64_t read, good, repaired, rejected;
	uint64_t dropped; /* repaired, and something of them was lost */
	uint64_t taken;   /* rejected, since another file has their id */
	uint64_t left_out[CATALOG_READER_HIDDEN_COUNT];
	struct catalog_value *rejections;           /* a list of what is reported one by one */
	struct catalog_value *withdrawals;          /* likewise: listed, and not public any more */
	struct catalog_value *notes;                /* a list of what is said of whole files */
	struct tools_publish_findings *finds;       /* all of these, by kind */
	bool has_identifiers;                       /* some record has */
	struct tools_publish_tally_unnamed unnamed; /* without any name */
	struct tools_publish_tally_unnamed unsure;  /* without identifier */
	struct tools_publish_tally_unnamed staying; /* listed, though left out: their ids */
	const char *empty_file;                     /* one that held no record; borrowed */
	const char *bad_file;                       /* one that held no good record; borrowed */
	const char *broken; /* why a portal could not be read to its end; NULL: it was; borrowed */
	const char *doubt;  /* why it may have more than it gave; likewise */
};

/* Begin with nothing; sheet gets a row for each find, and may be NULL.  Returns 0, -ENOMEM. */
int tools_publish_tally_init(struct tools_publish_tally *tally, unsigned long named_max,
			     struct tools_sheet *sheet);
void tools_publish_tally_close(struct tools_publish_tally *tally);

/* Count a record of tally->file. */
void tools_publish_tally_add(struct tools_publish_tally *tally,
			     const struct catalog_reader_record *record,
			     const struct catalog_value *repairs);

/* Count a listing that the reader took and the node did not; id is its. */
void tools_publish_tally_refused(struct tools_publish_tally *tally, const char *id,
				 const char *path, const char *found, const char *expected);

/* Name a listing that is withdrawn for this reason. */
void tools_publish_tally_withdrawn(struct tools_publish_tally *tally, const char *id,
				   const char *reason);

/* Name a listing that stays, though its record is left out for this reason: it may be public all
 * the same. */
void tools_publish_tally_stays(struct tools_publish_tally *tally, const char *id,
			       const char *reason);

/* Note what stays, if anything does, and what to do. */
void tools_publish_tally_note_staying(struct tools_publish_tally *tally);

/* Name a listing that no file has, and whether it is withdrawn for that. */
void tools_publish_tally_missing(struct tools_publish_tally *tally, const char *id,
				 bool is_withdrawn);

/* Take what the reader says of a file as a whole, called name. */
void tools_publish_tally_noted(struct tools_publish_tally *tally, const char *name,
			       const struct catalog_reader_note *note);

/* Whether there were records, and every one that was to be published was rejected. */
bool tools_publish_tally_all_rejected(const struct tools_publish_tally *tally);

uint64_t tools_publish_tally_left_out(const struct tools_publish_tally *tally);

/* The rejected records that could be any of the listings that seem to be missing.  One without an
 * identifier has a name that is known only where no record has one. */
struct tools_publish_tally_unnamed
tools_publish_tally_nameless(const struct tools_publish_tally *tally);

#endif
