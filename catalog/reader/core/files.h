/* catalog/reader/core/files.h - state shared by the files of one run: the ids used so far (the
 * first record with an id keeps it), and whether all pages of a paged source are present.
 *
 * Memory   18 to 21 bytes per listing.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_CORE_FILES_H
#define CATALOG_READER_CORE_FILES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

struct catalog_reader_files;

/* The caller owns *ret_files.  Returns 0, -ENOMEM. */
int catalog_reader_files_new(struct catalog_reader_files **ret_files);
void catalog_reader_files_free(struct catalog_reader_files *files); /* NULL is allowed */

/* Begin the next file, called name (copied; NULL: it has none).  Returns 0, -ENOMEM. */
int catalog_reader_files_begin(struct catalog_reader_files *files, const char *name);

/* Where an id was first seen. */
struct catalog_reader_files_place {
	const char *file; /* NULL: in the same one; borrowed */
	bool is_line;     /* else the number of a record */
	uint32_t number;  /* from 1 */
};

/* Take an id for a listing of the current file with these bytes, at place (its file is left out).
 * Returns 0; 1 if it is taken, by the same listing; -EEXIST and *ret_first if another has it;
 * -ENOMEM. */
int catalog_reader_files_take(struct catalog_reader_files *files, const char *id,
			      struct catalog_span listing,
			      const struct catalog_reader_files_place *place,
			      struct catalog_reader_files_place *ret_first);

/* Whether a listing has taken id. */
bool catalog_reader_files_has(const struct catalog_reader_files *files, const char *id);

/* The current file has a record, good or not; or it says that there are total records in all, of
 * which it may hold only a page. */
void catalog_reader_files_count(struct catalog_reader_files *files);
void catalog_reader_files_total(struct catalog_reader_files *files, uint64_t total);

/* The current file is a page and names the next one: link (copied), or "" if the caller has not
 * extracted it.  Returns 0, -ENOMEM. */
int catalog_reader_files_next(struct catalog_reader_files *files, const char *link);

/* The paging information of the current file: its records, good or not; the total that it
 * announces, or 0; and its link to the next page, borrowed, or "". */
void catalog_reader_files_paging(struct catalog_reader_files *files, uint64_t *ret_records,
				 uint64_t *ret_total, const char **ret_next);

/* Exclude the current file from catalog_reader_files_are_whole(): the harvester has judged the
 * list that it is a page of. */
void catalog_reader_files_exempt(struct catalog_reader_files *files);

/* Whether every page was read.  If not, *ret_read of *ret_total records were there; *ret_total is 0
 * where each file names a next page, so that the last one is missing. */
bool catalog_reader_files_are_whole(const struct catalog_reader_files *files, uint64_t *ret_read,
				    uint64_t *ret_total);

#endif
