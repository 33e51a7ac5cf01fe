/* catalog/reader/core/files.h - state shared by the files of one run: the ids used so far (the
 * first record with an id keeps it), and whether all pages of a paged source are present.
 *
 * Memory   18 to 21 bytes per listing.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_CORE_FILES_H
#define CATALOG_READER_CORE_FILES_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"

struct catalog_reader_files;

/* Create the shared state.  The caller owns *ret_files.  Returns 0, -ENOMEM. */
int catalog_reader_files_new(struct catalog_reader_files **ret_files);
void catalog_reader_files_free(struct catalog_reader_files *files); /* NULL is allowed */

/* Begin the next file.  name is copied and may be NULL.  Returns 0, -ENOMEM. */
int catalog_reader_files_begin(struct catalog_reader_files *files, const char *name);

/* Where an id was first seen. */
struct catalog_reader_files_place {
	const char *file; /* borrowed; NULL: the current file */
	bool is_line;     /* number counts lines, not records */
	uint32_t number;  /* from 1 */
};

/* Claim an id for the encoded listing at place in the current file (place->file is ignored).
 * Returns 0; 1 if an identical listing has the id; -EEXIST and *ret_first if a different one has
 * it; -ENOMEM. */
int catalog_reader_files_take(struct catalog_reader_files *files, const char *id,
			      struct catalog_span listing,
			      const struct catalog_reader_files_place *place,
			      struct catalog_reader_files_place *ret_first);

/* Test whether a listing has claimed id. */
bool catalog_reader_files_has(const struct catalog_reader_files *files, const char *id);

/* The map of catalog_reader_schema_add(), borrowed; NULL when out of memory. */
struct catalog_value *catalog_reader_files_contracts(struct catalog_reader_files *files);

/* Count a record of the current file, valid or not; or store the total that the file announces
 * across all pages. */
void catalog_reader_files_count(struct catalog_reader_files *files);
void catalog_reader_files_total(struct catalog_reader_files *files, uint64_t total);

/* Record that the current file links to a next page.  link is copied, and is "" if the caller has
 * not extracted it.  Returns 0, -ENOMEM. */
int catalog_reader_files_next(struct catalog_reader_files *files, const char *link);

/* Get the current file's paging information: the number of records, valid or not; the announced
 * total, or 0; and the link to the next page (borrowed), or "". */
void catalog_reader_files_paging(struct catalog_reader_files *files, uint64_t *ret_records,
				 uint64_t *ret_total, const char **ret_next);

/* Exclude the current file from catalog_reader_files_are_whole(), because the harvester has already
 * checked its list for completeness. */
void catalog_reader_files_exempt(struct catalog_reader_files *files);

/* Record the format of the current file; the pages of one list share it. */
void catalog_reader_files_format(struct catalog_reader_files *files, int format);

/* Test whether every page was read.  If not, *ret_read of *ret_total records were found; *ret_total
 * is 0 if a file links to a next page, and no file can be the last one. */
bool catalog_reader_files_are_whole(const struct catalog_reader_files *files, uint64_t *ret_read,
				    uint64_t *ret_total);

#endif
