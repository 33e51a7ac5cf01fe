/* node/reader/profile.h - the row count and the columns of a data file, computed by fedcat-reader.
 *
 * The content decides whether a file is CSV or a workbook.  CSV is streamed to the process; a
 * workbook is first copied to a temporary file.  The rules are in catalog/reader/profile/.
 *
 * Memory   bounded, independent of the file's size.
 * Threads  as node/reader/reader.h.  A reader serves one profile at a time, and nothing else
 * meanwhile.
 */
#ifndef NODE_READER_PROFILE_H
#define NODE_READER_PROFILE_H

#include "catalog/base/value.h"
#include "catalog/reader/profile/result.h"
#include "node/reader/cells.h"
#include "node/reader/reader.h"

#define NODE_READER_PROFILE_COLUMNS_MAX    CATALOG_READER_RESULT_COLUMNS_MAX
#define NODE_READER_PROFILE_NAME_BYTES_MAX CATALOG_READER_RESULT_NAME_BYTES_MAX
#define NODE_READER_PROFILE_NAMES_BYTES    CATALOG_READER_RESULT_NAMES_BYTES
#define NODE_READER_PROFILE_MAGIC_BYTES    4
#define NODE_READER_PROFILE_WORKBOOK_BYTES ((uint64_t)256 * 1024 * 1024)

struct node_reader_profile_column {
	const char *name; /* UTF-8 without control characters; not empty, and unique */
	/* A constant: "string", "integer", "number", "boolean", "date" or "datetime". */
	const char *type;
};

struct node_reader_profile_result {
	bool has_rows;       /* false if there are no columns */
	uint64_t row_count;  /* below the header, without empty rows */
	size_t column_count; /* 0 unless the header is clear or confirmed */
	struct node_reader_profile_column columns[NODE_READER_PROFILE_COLUMNS_MAX];
	const char *reason; /* a message that says why there are no columns; else NULL */
	struct catalog_dialect dialect;
	const struct catalog_value *table; /* as in struct catalog_scanned; may be NULL */
	size_t candidate_count;            /* 0 unless the header is unclear */
	struct catalog_reader_result_candidate candidates[CATALOG_READER_RESULT_CANDIDATES_MAX];
};

struct node_reader_profile;

/* Begin a file.  reader is borrowed until the profile is freed.  The caller owns *ret_profile.
 * Returns 0, -ENOMEM. */
int node_reader_profile_new(struct node_reader *reader, struct node_reader_profile **ret_profile);

/* Use a candidate of an earlier result as the header.  Call it before the first bytes. */
void node_reader_profile_confirm(struct node_reader_profile *profile,
				 const struct catalog_reader_result_header *header);

/* As struct catalog_reader_book_visitor, in catalog/reader/profile/book.h. */
struct node_reader_profile_visitor {
	const char *wanted;
	int (*row)(void *arg, const struct node_reader_cells_row *row);
	int (*sheet)(void *arg, const struct catalog_reader_result_sheet *sheet);
	void *arg;
	bool tries_xml; /* read any other file as a workbook in XML, instead of as CSV */
	bool lists_members;
};

/* If the file is a workbook, visit all its sheets in the same pass.  visitor is borrowed. */
void node_reader_profile_visit(struct node_reader_profile *profile,
			       const struct node_reader_profile_visitor *visitor);

/* A profile may be freed without being ended.  NULL is allowed. */
void node_reader_profile_free(struct node_reader_profile *profile);

/* Pass the next bytes of the file, in pieces of any size.  It blocks while the process is behind.
 * A failure is kept for node_reader_profile_end(), and later bytes are ignored. */
void node_reader_profile_feed(struct node_reader_profile *profile, struct catalog_span bytes);

/* End the file; call it once.  *ret_result is borrowed from the profile.  A file that is damaged or
 * not a table is no error: the result has the reason.  Returns 0; -ECHILD if the process failed on
 * this file, after which the reader can be used again; -ENOEXEC, -EINTR, -ENOMEM, or an error of
 * the temporary file. */
int node_reader_profile_end(struct node_reader_profile *profile,
			    const struct node_reader_profile_result **ret_result,
			    struct node_error *ret_error);

/* Feed a whole file, whose descriptor is borrowed, and end it.  Also returns -EIO. */
int node_reader_profile_file(struct node_reader_profile *profile, int file,
			     const struct node_reader_profile_result **ret_result,
			     struct node_error *ret_error);

/* Whether a file that starts with these bytes is read as a workbook. */
bool node_reader_profile_is_workbook(const uint8_t magic[NODE_READER_PROFILE_MAGIC_BYTES]);

#endif
