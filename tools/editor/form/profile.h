/* tools/editor/form/profile.h - describes an uploaded data file as a distribution without a URL.
 *
 * The file is profiled by fedcat-reader, as in a scan.  Its size, checksum and schema are the
 * steward's own values, so they can be edited and outlast the scan's record.
 *
 * If no row is clearly the header, the likeliest one is used, and the schema is marked as
 * unconfirmed (grid.h).  A row with contact details, an identity number or an IBAN is never clear.
 */
#ifndef TOOLS_EDITOR_FORM_PROFILE_H
#define TOOLS_EDITOR_FORM_PROFILE_H

#include "catalog/base/value.h"
#include "catalog/reader/profile/result.h"
#include "node/error.h"

/* Whether the first bytes of a file are those of HTML, SVG or a program. */
bool editor_form_profile_is_active(struct catalog_span head);

struct editor_form_profile {
	char sheet[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1]; /* to describe, if the file has it */
	/* The row that an earlier page showed as the header, UINT64_MAX if the user said that there
	 * is none, or 0.  Unless it is chosen, it selects among unclear rows, but confirms none. */
	uint64_t header_row;
	bool is_chosen;
	/* The results, which are owned.  The last two are those of contents.h. */
	struct catalog_value *file, *findings, *top;
};

/* Start with the sheet and the header row of a described file, which may be NULL. */
void editor_form_profile_follow(struct editor_form_profile *profile,
				const struct catalog_value *file);

/* Describe and search a file, whose descriptor is borrowed.  A file that is not a readable table
 * gets no columns.  Close the profile in any case.  Returns 0, -EPERM if the content is active,
 * -ENOEXEC, -EIO, -ENOMEM. */
int editor_form_profile_read(int fd, const char *name, struct editor_form_profile *profile,
			     struct node_error *ret_error);
void editor_form_profile_close(struct editor_form_profile *profile);

#endif
