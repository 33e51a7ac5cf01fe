/* tools/editor/review/notes.h - the contact details and the notes of the review page. */
#ifndef TOOLS_EDITOR_REVIEW_NOTES_H
#define TOOLS_EDITOR_REVIEW_NOTES_H

#include "tools/editor/review/index.h"

/* Add the data of review-contacts.html and review-notes.html: the first rows, or a page of them if
 * show is "contacts" or "notes".  Returns 0, -ENOENT, -EBADMSG, -ENOMEM. */
int editor_notes_add(struct editor_review *review, const struct catalog_buffer *index,
		     const char *show);

#endif
