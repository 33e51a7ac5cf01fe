/* tools/command/publish/publish_read.h - the state of a publishing run, and the step that reads its
 * sources and passes their records to the node.  For the files of `fedcat publish` only. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_READ_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_READ_H

#include "catalog/model/id.h"
#include "node/reader/read.h"
#include "node/source/plan/survey.h"
#include "tools/command/progress.h"
#include "tools/command/publish/publish_options.h"
#include "tools/command/publish/publish_sources.h"
#include "tools/harvest/idset.h"

/* The queue run->hidden stores one number with each id: an enum catalog_reader_hidden, to which
 * either or both of these are added.  The reason is thus the number modulo STAYS. */
#define STAYS   CATALOG_READER_HIDDEN_COUNT /* it may be public, so its listing is kept */
#define MATCHED (2U * STAYS)                /* the id comes from matching, not from the reader */

/* How reading the files ended. */
enum ending {
	ENDING_WHOLE,
	ENDING_BAD_RECORD, /* --strict */
	ENDING_BAD_FILE,
	ENDING_INTERRUPTED,
	ENDING_NODE, /* the node failed: the run is over */
};

/* Standard input, which is copied at its first use and then serves every pass. */
struct tools_publish_input {
	FILE *file; /* NULL: not copied */
	int error;  /* of copying; what remains of standard input is then of no use */
};

struct tools_publish_run {
	struct tools_publish_input *input;
	const struct tools_call *call;
	struct node_client *client;
	struct tools_via *via;             /* NULL: without a host */
	struct tools_publish_named *named; /* NULL: without --source */
	struct node_match *match;          /* while the sources are read */
	uint64_t received, understood; /* records from the reader; those that were well-formed */
	struct tools_publish_options options;
	bool is_dry;
	bool has_sources; /* the member has named sources, so the gate needs the records' marks */
	const struct tools_publish_sources *sources;
	const struct tools_publish_source *source; /* being read */
	const char *published_source; /* `given` of the last one with a table that was published */
	struct tools_sheet *sheet;    /* of --report; NULL: none */
	struct tools_publish_tally tally;
	struct node_reader_read_extent extent; /* of the files, once they are read */
	/* Ids of what is not public, with the reason; above STAYS, of what may be all the same. */
	struct catalog_reader_queue *hidden;
	struct tools_idset seen; /* ids of the records so far, if a source has supplements */
	bool only_describes;     /* the current survey needs none of the records */
	bool is_rehearsal;       /* it only finds the missing listings */
	bool is_unconfirmed;     /* they could not be confirmed to be gone, so they stay */
	struct catalog_value *missing_ids; /* of a rehearsal, as the node lists them; or NULL */
	struct catalog_value *questions;   /* of the last report, for --ask; or NULL */
	bool node_asks;                    /* publish-end takes the parameter "missing" */
	enum ending ending;
	struct node_error error; /* of the node, or of a file */
	int error_code;
	struct tools_progress progress;
	uint64_t bytes_before, bytes_total; /* of the files: read before this one; in all */
};

/* Read all sources, between publish-begin and publish-end.  run->ending says how that went. */
void tools_publish_read_all(struct tools_publish_run *run, struct catalog_reader_options *options);

/* Set the callbacks of a survey.  Its file is the position of an argument, or SIZE_MAX for all. */
void tools_publish_read_surveyor(struct tools_publish_run *run, struct node_survey *survey);

/* Refuse an input that belongs to another source or prefix, and set run->has_sources.
 * Returns 0, or an exit status after reporting the error. */
int tools_publish_read_check(struct tools_publish_run *run,
			     const struct catalog_reader_options *options);

/* A node_published_ask whose argument is a run.  A failure ends the run. */
int tools_publish_read_ask(void *arg, struct catalog_value *request,
			   struct catalog_value **ret_answer, struct node_error *ret_error);

/* A reader's id as the member's log has it, with the prefix; either id itself or room. */
const char *tools_publish_read_id(const struct tools_publish_run *run, const char *id,
				  char room[CATALOG_ID_BYTES_MAX + 1]);

#endif
