/* tools/editor/attachment/row.h - describes a stored file for the partial "files-row".
 *
 * The editor stores no names, because they can be personal data.  They come from the versions of
 * the file's listing, and so disappear with those.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_ROW_H
#define TOOLS_EDITOR_ATTACHMENT_ROW_H

#include "tools/editor/attachment/deletion.h"

/* Add a file's checksum, name and date, and its dataset's title.  listing is a row of
 * editor_file_uses, or NULL.  fallback is shown if it has no name for the file. */
void editor_attachment_row_name(const struct catalog_value *listing, const char *sha256,
				const char *fallback, struct node_view *view);

/* What the user, if an approver, can do about a file. */
enum editor_attachment_row {
	EDITOR_ATTACHMENT_ROW_KEPT,   /* nothing: it is in use, or the user has proposed already */
	EDITOR_ATTACHMENT_ROW_UNUSED, /* delete it, or propose that */
	EDITOR_ATTACHMENT_ROW_PROPOSED, /* confirm a colleague's proposal */
};

/* Add all data of a stored file. */
enum editor_attachment_row editor_attachment_row_add(const struct editor_request *request,
						     const struct editor_file_uses *uses,
						     const struct editor_attachment *file,
						     struct node_view *view);

#endif
