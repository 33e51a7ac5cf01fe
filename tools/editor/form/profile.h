/* tools/editor/form/profile.h - describes an uploaded data file as a distribution without a URL.
 *
 * The file is profiled by fedcat-reader, as in a scan.  Its size, checksum and schema are the
 * steward's own values, so they can be edited and outlast the scan's record.
 *
 * If no row is clearly the header, the likeliest one is used, and the schema is marked as
 * unconfirmed (grid.h).  A row with an email address or telephone number is never clear.
 */
#ifndef TOOLS_EDITOR_FORM_PROFILE_H
#define TOOLS_EDITOR_FORM_PROFILE_H

#include "catalog/base/value.h"
#include "node/error.h"

/* Whether the first bytes of a file are those of HTML, SVG or a program. */
bool editor_form_profile_is_active(struct catalog_span head);

/* Describe a file, whose descriptor is borrowed.  header_row is the row that an earlier page showed
 * as the header, UINT64_MAX if the user said that there is none, or 0.  It selects among unclear
 * rows, but confirms none.  A file that is not a readable table gets no columns.  The caller owns
 * *ret_file.  Returns 0, -EPERM if the content is active, -ENOEXEC, -EIO, -ENOMEM. */
int editor_form_profile_read(int fd, const char *name, uint64_t header_row,
			     struct catalog_value **ret_file, struct node_error *ret_error);

/* The findings (attachment/pending.h) in all visible sheets of a described file.  A column outside
 * the described table is named by its sheet and position, as "2:5".  The caller owns the result;
 * NULL if the file is not a table, or if the search failed before it found anything. */
struct catalog_value *editor_form_profile_search(int fd, const struct catalog_value *file);

#endif
