/* tools/editor/form/revert.h - adds earlier versions of listings to a draft, for "Undo" and
 * "Restore this version".  A version returns without its attached files that have been deleted. */
#ifndef TOOLS_EDITOR_FORM_REVERT_H
#define TOOLS_EDITOR_FORM_REVERT_H

#include "tools/editor/draft/builder.h"
#include "tools/editor/http/request.h"

/* All pointers are borrowed. */
struct editor_revert {
	struct editor_request *request;
	const char *draft;
	struct editor_builder *builder;
	size_t deleted_count; /* 0 at first */
};

/* As editor_builder_restore().  The draft records the names of the files that are left out, for its
 * review.  Also returns as in drafts.h and listings.h. */
int editor_revert_add(struct editor_revert *revert, const char *id,
		      const struct catalog_value *version, int64_t seen, bool has_derived);

#endif
