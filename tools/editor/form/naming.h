/* tools/editor/form/naming.h - the id of a new listing.  Errors are as in draft/listings.h. */
#ifndef TOOLS_EDITOR_FORM_NAMING_H
#define TOOLS_EDITOR_FORM_NAMING_H

#include "catalog/model/id.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/http/request.h"

/* Returns 1 if the member has ever used the id, 0, or an error. */
int editor_form_naming_is_used(struct editor_request *request, struct editor_listings *listings,
			       const char *id);

/* Make an unused id from the title.  Returns 1, 0 if the title gives none, or an error. */
int editor_form_naming_propose(struct editor_request *request, struct editor_listings *listings,
			       const struct catalog_value *listing,
			       char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
