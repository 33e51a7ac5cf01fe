/* tools/editor/attachment/hidden.h - finds the hidden parts of workbooks.
 *
 * These are hidden sheets, rows, columns and cells, comments, pivot caches, the cells of linked
 * workbooks, embedded files and tracked changes.  A workbook may have any name, be XML, or be in an
 * archive.  A workbook or an archive that cannot be inspected counts as having hidden parts.
 *
 * An upload has its findings (pending.h), but a stored file may be older than the rule against
 * hidden parts.  fedcat-reader therefore reads it.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_HIDDEN_H
#define TOOLS_EDITOR_ATTACHMENT_HIDDEN_H

#include "tools/editor/attachment/store.h"

/* Whether a file has a workbook with hidden parts.  Returns 1, 0, -ENOEXEC, -ENOMEM, or an error of
 * the file system. */
int editor_hidden_check_file(int file);

/* The same for a stored file.  The arguments are as in store.h. */
int editor_hidden_check(const char *dir, const char *key, const char *sha256);

/* Make a map whose keys are the checksums of the stored workbooks with hidden parts.  Unread files
 * are read for about a second, and their notes keep the results.  The caller owns the
 * map; NULL after an error. */
struct catalog_value *editor_hidden_list(const char *dir);

#endif
