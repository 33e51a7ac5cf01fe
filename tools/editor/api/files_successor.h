/* tools/editor/api/files_successor.h - decides whether a person must see a file's new version. */
#ifndef TOOLS_EDITOR_API_FILES_SUCCESSOR_H
#define TOOLS_EDITOR_API_FILES_SUCCESSOR_H

#include "tools/editor/http/editor.h"

/* Compare the published file of the listing id with the one that a draft's plan would serve in its
 * place.  old and file are their distributions.  *ret_reason is NULL, or "column", "part", "shape",
 * "incomplete", "personal" or "unread".  Returns 0, -ENOEXEC, -ENOMEM, or an error of the file
 * system. */
int editor_api_files_compare(const struct editor *editor, const char *draft, const char *id,
			     const struct catalog_value *old, const struct catalog_value *file,
			     const char **ret_reason);

#endif
