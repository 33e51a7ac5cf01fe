/* tools/editor/attachment/hidden.h - finds hidden sheets, rows and columns in stored workbooks.
 *
 * An upload has its findings (pending.h), but a stored file may be older than the rule against
 * hidden parts.  fedcat-reader therefore reads it.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_HIDDEN_H
#define TOOLS_EDITOR_ATTACHMENT_HIDDEN_H

#include "tools/editor/attachment/store.h"

/* Whether a stored file is a workbook with hidden parts.  The arguments are as in store.h.  Returns
 * 1, 0, -ENOEXEC, -ENOMEM, or an error of the file system. */
int editor_hidden_check(const char *dir, const char *key, const char *sha256);

/* Make a map whose keys are the checksums of the stored workbooks with hidden parts.  Unread files
 * are read for about a second, and their notes keep the results.  The caller owns the
 * map; NULL after an error. */
struct catalog_value *editor_hidden_list(const char *dir);

#endif
