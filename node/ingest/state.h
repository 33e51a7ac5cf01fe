/* node/ingest/state.h - the state of a run, which the modules of this directory share.  ingest.c
 * has the overview. */
#ifndef NODE_INGEST_STATE_H
#define NODE_INGEST_STATE_H

#include <stdio.h>

#include "catalog/base/date.h"
#include "node/answer/body.h"
#include "node/ask/client.h"
#include "node/home/columns.h"
#include "node/source/ids/match.h"
#include "node/ingest/given.h"
#include "node/ingest/tally.h"

/* The queue run->hidden stores one number with each id: an enum catalog_reader_hidden, to which
 * either or both of these are added.  The reason is thus the number modulo NODE_INGEST_STAYS. */
#define NODE_INGEST_STAYS CATALOG_READER_HIDDEN_COUNT /* its listing is kept */
#define NODE_INGEST_MATCHED                                                                        \
	(2U * NODE_INGEST_STAYS) /* the id comes from matching, not from the reader                \
				  */

/* How reading the files ended. */
enum node_ingest_ending {
	NODE_INGEST_WHOLE,
	NODE_INGEST_BAD_RECORD, /* --strict */
	NODE_INGEST_BAD_FILE,
	NODE_INGEST_INTERRUPTED,
	NODE_INGEST_NODE, /* the node failed: the run is over */
};

/* One file.  Strings are borrowed. */
struct node_ingest_part {
	const char *path;        /* "-": input->stream */
	const char *name;        /* name in the report: the path or the page's URL */
	const char *given;       /* the argument that it belongs to */
	size_t word;             /* the position of that argument */
	const char *format;      /* the portal's protocol; NULL for a local file */
	const char *page_format; /* the format of all its pages; NULL: detect it */
	const char *type;        /* the Content-Type of a response; may be NULL */
	bool is_page;            /* part of a list that the harvester checked for completeness */
	bool is_supplement;      /* as in struct tools_pages_item */
};

struct node_ingest_input {
	struct node_reader *reader; /* borrowed */
	struct node_ingest_part *list;
	size_t count, room;
	const char *const *words; /* the arguments */
	size_t word_count;
	bool has_supplements;
	/* Standard input is copied at its first use, and then serves every pass.  The caller closes
	 * it. */
	FILE *stream;
	int stream_error;
	const struct node_body_lines *lines; /* if not NULL, they replace the only file */
};

enum node_ingest_caller : uint8_t {
	NODE_INGEST_BY_COMMAND,
	NODE_INGEST_BY_HARVEST,
	NODE_INGEST_BY_HTTP, /* messages name parameters instead of options */
};

/* Strings are borrowed. */
struct node_ingest_options {
	bool is_strict, withdraws, erases_older, yes;
	bool keeps_hidden; /* the client may not withdraw, so listings of private records stay */
	enum node_ingest_caller caller;
	bool expects_source; /* it fails unless the store has the source */
	const char *source;  /* the name that was given; NULL: none */
	const char *prefix;  /* "": none */
	/* Without a source, this is also the prefix, but identifiers must have it already.  NULL:
	 * any id is permitted. */
	const char *required_prefix;
	const char *confirmation;          /* as in struct node_ingest_tally */
	const struct catalog_value *nodes; /* further URLs of the federation; may be NULL */
	unsigned long rejections_max;
	unsigned long withdraw_most; /* percent of the listings */
};

struct node_ingest;
struct node_ingest_planning;

/* What only the command does.  Each may be NULL.  Those that return int return 0, a negative errno
 * with run->error, or a positive status that they have reported; the run returns it unchanged. */
struct node_ingest_hooks {
	bool (*is_interrupted)(void);
	/* Makes source-set and publish-begin instead of node_client_call(). */
	int (*ask)(struct node_ingest *run, struct catalog_value *request,
		   struct catalog_value **ret_answer);
	/* For a named source's first table.  Without confirm, that table is refused. */
	int (*ask_rows)(struct node_ingest_planning *planning);
	int (*confirm)(struct node_ingest_planning *planning);
	/* Whether the user, if there is one to ask, says that this text is decoded correctly. */
	bool (*confirms_text)(struct node_ingest *run, const char *encoding, const char *example);
	void (*before_files)(struct node_ingest *run);
	void (*after_files)(struct node_ingest *run);
	bool (*lifts_doubt)(const struct node_ingest *run); /* of run->tally.doubt */
	const char *(*explain_absent)(const char *path, char ret_words[NODE_ERROR_BYTES]);
	catalog_reader_progress progress; /* its argument is the run */
};

/* The caller sets the first group of fields, and zeroes the others. */
struct node_ingest {
	struct node_client *client;
	struct node_ingest_input *input;
	const struct node_ingest_given *given; /* its error is that of the run */
	struct node_ingest_options options;
	struct catalog_reader_options reading; /* those that the user chose */
	const struct node_ingest_hooks *hooks;
	void *arg;                      /* for the hooks */
	node_ingest_findings_sink sink; /* may be NULL */
	void *sink_arg;
	bool is_dry;
	bool is_rehearsal;   /* it only finds the missing listings */
	bool is_unconfirmed; /* they could not be confirmed to be gone, so they stay */
	bool only_restricts; /* it signs only stricter terms and withdrawals of private records */

	/* From node_ingest_prepare(). */
	struct catalog_value *settings; /* of the source; NULL for whole listings */
	struct catalog_value *changes;  /* for publish-begin, which keeps the other stored fields */
	bool is_unattended;             /* the source is automatic, or a [harvest] section */
	bool has_opaque_ids;            /* as in node/source/ids/match.h */
	struct node_columns columns;    /* an earlier release's mappings, and then the given ones */
	size_t saved_count;
	struct catalog_value
		*omitted; /* the set of the keys that automatic sources omit, or NULL */
	struct node_layout_options storage;
	char title_map[NODE_LAYOUT_KEY_BYTES + 100]; /* a mapping that the headings suggest */
	struct catalog_value
		*guesses; /* the survey's notes about columns: [{file, name, text}]; or NULL */
	size_t accepted;  /* values that a layout of version 0.4.0 has gained */
	char today[CATALOG_DATE_BYTES_MAX + 1];
	/* The first file that its survey could not read, and why; NULL: none. */
	const char *unreadable;
	struct node_error unreadable_error;
	int unreadable_code;
	/* If a question has refused the run: the option that answers it, without its dashes. */
	const char *remedy;
	char remedy_value[NODE_ERROR_SUBJECT_BYTES]; /* "" if it takes none */

	/* Of the current pass. */
	const struct node_ingest_part *part; /* being read */
	const char *published_source; /* `given` of the last one with a table that was published */
	bool only_describes;          /* the survey needs none of the records */
	const bool *tables;           /* by file; if not NULL, the survey reads only these */
	struct node_match *match;
	struct node_source_description facts;
	uint64_t received, understood; /* records from the reader; those that were well-formed */
	struct node_ingest_tally tally;
	struct node_reader_read_extent extent;    /* of the files, once they are read */
	struct catalog_reader_queue *hidden;      /* ids of the records that are not public */
	struct catalog_value *leaving;            /* [{reason, listed: [id]}]: their listings */
	struct catalog_reader_duplicates seen;    /* ids so far, if the input has supplements */
	struct catalog_reader_duplicates matched; /* ids that public records have been given */
	uint64_t bytes_before, bytes_total;       /* of the files: read before this one; in all */
	enum node_ingest_ending ending;
	struct node_error error; /* of the node, or of a file */
	int error_code;
};

/* A request with this op; NULL when out of memory. */
struct catalog_value *node_ingest_state_request(const char *op);

/* Make a request through the hook `ask`.  Takes request. */
int node_ingest_state_ask(struct node_ingest *run, struct catalog_value *request,
			  struct catalog_value **ret_answer);

/* Answer source-list without counts, with the automatic sources.  name may be NULL. */
int node_ingest_state_sources(struct node_ingest *run, const char *name,
			      struct catalog_value **ret_answer);

bool node_ingest_state_is_interrupted(const struct node_ingest *run);

/* Name the option that answers the question for which the run is refused.  option is borrowed. */
void node_ingest_state_remedy(struct node_ingest *run, const char *option, const char *value);

/* Set run->error, and return -ENOMEM. */
int node_ingest_state_no_memory(struct node_ingest *run);

#endif
