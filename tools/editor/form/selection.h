/* tools/editor/form/selection.h - chooses many listings, and makes one draft for them.
 *
 * Functions return as the handlers of tools/editor/http/routes.h.
 */
#ifndef TOOLS_EDITOR_FORM_SELECTION_H
#define TOOLS_EDITOR_FORM_SELECTION_H

#include "tools/editor/draft/builder.h"
#include "tools/editor/http/request.h"

/* Append to the list ids those that match an "overview" request, which is taken. */
int editor_form_selection_match(struct editor_request *request, struct catalog_value *message,
				struct catalog_value *ids);

/* Add an item to the draft.  listing is the current version, which may be changed; it is NULL if
 * the id is withdrawn.  Returns as in draft/builder.h. */
typedef int editor_form_selection_add(const void *arg, struct editor_builder *builder,
				      const char *id, struct catalog_value *listing, int64_t entry);

/* Make a draft by calling add for each id, and redirect to its review.  options may be NULL. */
int editor_form_selection_review(struct editor_request *request, enum editor_draft_kind kind,
				 const char *title, const struct catalog_value *options,
				 const struct catalog_value *ids, editor_form_selection_add *add,
				 const void *arg);

#endif
