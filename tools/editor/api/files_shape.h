/* tools/editor/api/files_shape.h - tells whether a text table has the shape of its last version. */
#ifndef TOOLS_EDITOR_API_FILES_SHAPE_H
#define TOOLS_EDITOR_API_FILES_SHAPE_H

#include "catalog/base/value.h"

/* Compare two files, given as borrowed descriptors with their distributions.  *ret_reason is NULL;
 * "shape" if the lines above the headings differ, or a row does not fit the headings; "incomplete"
 * if the file ends inside a row; or "unread".  Returns 0, -ENOEXEC, -ENOMEM. */
int editor_api_files_compare_shapes(int old_fd, const struct catalog_value *old, int fd,
				    const struct catalog_value *file, const char **ret_reason);

#endif
