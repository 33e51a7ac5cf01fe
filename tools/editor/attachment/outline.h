/* tools/editor/attachment/outline.h - tells whether two versions of a workbook or an archive have
 * the same parts.
 *
 * An outline has a hash for each sheet and member, made of its name, its width and its likely
 * headings: the first of its fullest rows.  For example, next week's gtfs.zip has the same outline
 * if only rows have changed.  If that row is data, or a member is no table, a change of its content
 * changes the outline too, so a mistake only makes a person look at the file.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_OUTLINE_H
#define TOOLS_EDITOR_ATTACHMENT_OUTLINE_H

#include "catalog/base/value.h"

/* Read the outline of a file, whose descriptor is borrowed, as a map whose keys are the hashes.
 * The caller owns *ret_outline, which is NULL if the file is of another kind or cannot be read
 * completely.  Returns 0, -ENOEXEC, -ENOMEM, or an error of the file system. */
int editor_outline_read(int file, struct catalog_value **ret_outline);

/* Whether an old outline has every part of a new one. */
bool editor_outline_covers(const struct catalog_value *old, const struct catalog_value *outline);

#endif
