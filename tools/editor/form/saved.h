/* tools/editor/form/saved.h - terms that a member has saved under a name.
 *
 * The file terms.json in the editor's directory maps each name to the part of a listing that holds
 * the terms.  Functions that take a request return as the handlers of tools/editor/http/routes.h.
 */
#ifndef TOOLS_EDITOR_FORM_SAVED_H
#define TOOLS_EDITOR_FORM_SAVED_H

#include "tools/editor/http/request.h"

/* A copy of a listing's terms, without its sample.  NULL when out of memory. */
struct catalog_value *editor_form_saved_extract(const struct catalog_value *listing);

/* Give such terms to a working copy.  It keeps any fee, its sample, its custom policies and, unless
 * the terms say otherwise, its statement on personal data.  "Not available" changes only the
 * access.  Returns 0, -ENOMEM. */
int editor_form_saved_apply(struct catalog_value *work, const struct catalog_value *part);

/* Apply the terms that have a name; -ESTALE if they were deleted. */
int editor_form_saved_use(struct editor_request *request, const char *name,
			  struct catalog_value *work);

/* Save the terms of work if the field "terms-name" is not blank.  Returns 1 if the name, the terms
 * or their number are refused. */
int editor_form_saved_keep(struct editor_request *request, const struct catalog_value *work);

/* Replace the terms in the defaults of a source's settings as the field "terms" says: "terms:NAME"
 * or "none".  *settings is a map of catalog/base/map.h. */
int editor_form_saved_set_default(struct editor_request *request, struct catalog_value **settings);

/* A map from each name to its terms (catalog/vocabulary/terms.h), without those that have a custom
 * policy.  The caller owns it; NULL if it cannot be read. */
struct catalog_value *editor_form_saved_terms(const struct editor_request *request);

/* Add "saved_terms", a list of {title}, to the view. */
void editor_form_saved_add(struct editor_request *request);

/* The page that lists and deletes them. */
int editor_form_saved_handle(struct editor_request *request);

#endif
