/* tools/editor/form/merge.h - combines two concurrent edits of one listing. */
#ifndef TOOLS_EDITOR_FORM_MERGE_H
#define TOOLS_EDITOR_FORM_MERGE_H

#include "catalog/base/value.h"

/* Merge two working copies (model.h) that both derive from base.  Where both changed the same
 * value, ours is taken and the name of the listing's property, or "fee", is appended to the list
 * clashes.  The caller owns the result; NULL when out of memory. */
struct catalog_value *editor_form_merge(const struct catalog_value *base,
					const struct catalog_value *ours,
					const struct catalog_value *theirs,
					struct catalog_value *clashes);

#endif
