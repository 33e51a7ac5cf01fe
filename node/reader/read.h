/* node/reader/read.h - catalog/reader/reader.h, carried out by fedcat-reader.
 *
 * All functions return as node_reader_call().
 */
#ifndef NODE_READER_READ_H
#define NODE_READER_READ_H

#include "catalog/reader/core/types.h"
#include "node/reader/reader.h"

#define NODE_READER_READ_NOTES_MAX      10000 /* of a file; further ones are dropped */
#define NODE_READER_READ_NOTE_BYTES_MAX 16384 /* of each text of a note */

/* What a file is to the reader. */
enum node_reader_read_role {
	NODE_READER_READ_FILE, /* of the run that node_reader_read_begin() began */
	NODE_READER_READ_PAGE, /* the same, but the harvester judges whether its list is complete */
	NODE_READER_READ_AHEAD, /* only its format is described, and its data contracts compared */
	NODE_READER_READ_BODY,  /* of an HTTP request; JSON lines are always the native format */
	NODE_READER_READ_BODY_AHEAD, /* as AHEAD, for such a body */
	/* As a FILE, but a table's rows may be only described after the first different listings.
	 */
	NODE_READER_READ_SAMPLE,
};

#define NODE_READER_READ_SAMPLE_ROWS 2000 /* the number of these listings */

#define NODE_READER_READ_FACTS_MAX     20000 /* of a file; further ones are dropped */
#define NODE_READER_READ_QUESTIONS_MAX 20000 /* of a file; further ones are answered with no */

/* The optional responses to a request to read, as bits. */
enum node_reader_read_wants {
	NODE_READER_READ_WANTS_PROGRESS = 1 << 0,
	NODE_READER_READ_WANTS_FACTS = 1 << 1,     /* as ITEMs; see node/reader/facts.h */
	NODE_READER_READ_WANTS_QUESTIONS = 1 << 2, /* for options->is_published */
	NODE_READER_READ_WANTS_COUNTS = 1 << 3,    /* as a RESULT, for options->counted */
	NODE_READER_READ_WANTS_ALL = (1 << 4) - 1,
};

/* As catalog_reader_each, but an accepted record has only `encoded`, and no `listing`.  repairs is
 * borrowed: that of struct node_reader_record, decoded, or NULL. */
typedef int (*node_reader_read_each)(void *arg, const struct catalog_reader_record *record,
				     const struct catalog_value *repairs);

/* Begin a run: files that share their ids (catalog/reader/core/files.h).  It ends with the next
 * one, or when the process does. */
int node_reader_read_begin(struct node_reader *reader, struct node_error *ret_error);

/* Read a regular file, whose descriptor is borrowed.  The format is options->format_name; `format`,
 * `files` and `temporary_dir` are ignored. */
int node_reader_read_file(struct node_reader *reader, int file, enum node_reader_read_role role,
			  const struct catalog_reader_options *options, node_reader_read_each each,
			  void *arg, struct node_error *ret_error);

/* As catalog_reader_files_has(), for the run. */
int node_reader_read_has(struct node_reader *reader, const char *id, bool *ret_has,
			 struct node_error *ret_error);

/* As catalog_reader_files_are_whole(), for the run. */
struct node_reader_read_extent {
	bool is_whole;
	uint64_t read, total;
};
int node_reader_read_extent(struct node_reader *reader, struct node_reader_read_extent *ret_extent,
			    struct node_error *ret_error);

#define NODE_READER_READ_TAPE_BYTES_MAX ((size_t)32 * 1024 * 1024)

/* The responses to the latest reading of one file, which must not change.  {0} is empty. */
struct node_reader_read_tape {
	struct catalog_buffer request, responses;
	struct node_reader_read_extent extent;
	bool is_complete;
};

/* Read a FILE or SAMPLE as a run of its own, and record the responses unless they exceed the limit
 * or lack rows.  If the tape has those to the same request, the callbacks receive them again, and
 * no process starts. options->is_published must be NULL. */
int node_reader_read_taped(struct node_reader *reader, int file, enum node_reader_read_role role,
			   const struct catalog_reader_options *options, node_reader_read_each each,
			   void *arg, struct node_reader_read_tape *tape,
			   struct node_error *ret_error);
void node_reader_read_tape_close(struct node_reader_read_tape *tape);

/* Whether `maps` may assign a column to the property of this name. */
int node_reader_read_knows(struct node_reader *reader, const char *property, bool *ret_knows,
			   struct node_error *ret_error);

#endif
