/* tools/editor/upload/answers.h - reads the answers about an upload from a posted form. */
#ifndef TOOLS_EDITOR_UPLOAD_ANSWERS_H
#define TOOLS_EDITOR_UPLOAD_ANSWERS_H

#include "catalog/base/value.h"
#include "node/error.h"
#include "tools/editor/http/fields.h"

/* Read the fields that the user changed, as changes for editor_choices_merge().  Each field is
 * posted with its earlier value, so the changes of two users to one draft are combined.  saved
 * maps names to saved terms.  The caller
 * owns *ret_changes.  Returns 0, -EINVAL for a value that the form does not offer, -ENOMEM. */
int editor_answers_read(const struct editor_fields *form, const struct catalog_value *saved,
			struct catalog_value **ret_changes, struct node_error *ret_error);

#endif
