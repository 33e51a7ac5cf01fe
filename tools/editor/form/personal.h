/* tools/editor/form/personal.h - /personal-data: finds a text in all stored versions of the
 * member's listings, and makes the draft that removes it.  The page also offers the other contact
 * details of those listings: a search for "Ann Lee" offers a.lee@example.org.
 *
 * tools/editor/removal/places.h searches all other places.
 *
 * The text is personal data.  It travels only in the body of a POST, and is never stored.
 */
#ifndef TOOLS_EDITOR_FORM_PERSONAL_H
#define TOOLS_EDITOR_FORM_PERSONAL_H

#include "tools/editor/http/request.h"

/* A handler, as in tools/editor/http/routes.h. */
int editor_form_personal_handle(struct editor_request *request);

#endif
