/* tools/editor/form/edit.h - the form of a listing: /listing?id=, /listing/new and /drafts/ID/form.
 *
 * The first submit creates a draft, and later ones add revisions to it (state.h).  The draft has a
 * plan only while the form is valid and the user has seen every concurrent change.
 *
 * assets/autosave.js submits the same form with "action=autosave", which makes no plan and responds
 * with {draft, revision}.  Later submits repeat that revision as "autosaved", and so replace it.
 */
#ifndef TOOLS_EDITOR_FORM_EDIT_H
#define TOOLS_EDITOR_FORM_EDIT_H

#include "tools/editor/http/request.h"

/* Handlers, as in tools/editor/http/routes.h. */
int editor_form_edit_show(struct editor_request *request);
int editor_form_edit_submit(struct editor_request *request);

#endif
