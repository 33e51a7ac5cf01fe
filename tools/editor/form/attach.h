/* tools/editor/form/attach.h - the upload of a data file: /listing/file, /listing/file?id= and
 * /drafts/ID/file.  With "replace=NAME", the file takes the place of that attached file.
 * With "as=sample", it becomes the public sample, or is refused.
 *
 * The form of a dataset accepts no files, so its buttons save the draft and lead here.  A file that
 * cannot be attached gives only its columns, and is deleted when the request ends.
 */
#ifndef TOOLS_EDITOR_FORM_ATTACH_H
#define TOOLS_EDITOR_FORM_ATTACH_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* The handler, as in tools/editor/http/routes.h. */
int editor_form_attach_handle(struct editor_request *request);

/* Start a new dataset with a file, whose descriptor is borrowed, and respond as that handler does.
 * header_row is as in profile.h. */
int editor_form_attach_new(struct editor_request *request, int fd, const char *name,
			   uint64_t header_row);

/* Make a draft in which the request's file is attached to the listing id, or replaces a file unless
 * that name is "".  If the file itself cannot be stored, there is no draft, and *ret_refusal is the
 * English reason; otherwise it is NULL.  This makes no response and no audit record.  Returns as a
 * handler. */
int editor_form_attach_to(struct editor_request *request, const char *id, const char *name,
			  const char *replaces, char ret_draft[EDITOR_DRAFT_ID_BYTES],
			  const char **ret_refusal);

#endif
