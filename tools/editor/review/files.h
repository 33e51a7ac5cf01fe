/* tools/editor/review/files.h - the attached files of a plan: what publishing does to each, and
 * moving them from the draft into the store.
 *
 * For example, replacing wells.csv gives a plan whose listing has a new checksum.  The review
 * offers the draft's copy, the approval stores it, and the draft drops its copy once it is signed.
 *
 * Invariants: a file enters the store only after a valid approval of a plan that has its checksum.
 * No plan is signed if it adds or starts to serve a file that the store lacks.  A file that was
 * already missing does not prevent other changes, so its listing can always be restricted.
 * No plan is signed that turns an ordinary file into the sample, unless it restores a version.
 * No plan starts to serve a file with left-out columns or hidden parts, not even by Undo.
 */
#ifndef TOOLS_EDITOR_REVIEW_FILES_H
#define TOOLS_EDITOR_REVIEW_FILES_H

#include "catalog/vocabulary/attached.h"
#include "tools/editor/draft/publisher.h"
#include "tools/editor/review/index.h"

/* The option of a draft that lists the names of the files that it could not restore. */
#define EDITOR_FILES_DELETED "deleted_files"

enum editor_files_effect {
	EDITOR_FILES_UNCHANGED,
	EDITOR_FILES_SERVED,  /* these bytes are not served now, and will be */
	EDITOR_FILES_MOVED,   /* they are served now, under another URL */
	EDITOR_FILES_UNCLEAR, /* the terms do not say that the data is open, so it is not served */
	EDITOR_FILES_CLOSED,  /* the terms restrict it */
	EDITOR_FILES_STOPPED, /* it is served now, but is removed, or its listing is withdrawn */
	EDITOR_FILES_ERASED,  /* its listing is erased */
	EDITOR_FILES_STAYS,   /* it is the sample, and stays public despite a new restriction */
};

/* The effect on one distribution when listing replaces old, which may be NULL.  file is the
 * result of catalog_attached_read().  *ret_is_needed tells whether the store must have it. */
enum editor_files_effect editor_files_effect(const char *id, const struct catalog_value *old,
					     const struct catalog_value *listing,
					     const struct catalog_value *distribution,
					     const struct catalog_attached *file,
					     bool *ret_is_needed);

/* Whether an item may add, change or remove attached files; false saves decoding it. */
bool editor_files_may_be_in(const struct editor_item *item);

/* Add the data of review-files.html for the list EDITOR_LIST_FILES, which may be {0}.  Returns 0,
 * or an error of the plan or the file system. */
int editor_files_add(struct editor_review *review, const struct editor_index_list *items);

/* Send the file that the query names by "id" and "sha256", or else return to the review. */
int editor_files_send(struct editor_review *review);

/* If the approval is valid, store the plan's files.  Returns 0, -ENODATA if a needed file is
 * missing, -EMEDIUMTYPE if an ordinary file would become the sample, -EBADE if left-out or
 * hidden cells would be served, or as editor_publisher_check() and editor_attachment_keep(). */
int editor_files_keep(struct editor_review *review, const struct editor_approval *approval);

/* Whether a listing has a download link other than that of an attached file. */
bool editor_files_has_downloads(const struct catalog_value *listing);

#endif
