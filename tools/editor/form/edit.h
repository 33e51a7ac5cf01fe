/* tools/editor/form/edit.h - the form of a listing: /listing?id=, /listing/new and /drafts/ID/form.
 *
 * The first submit creates a draft, and later ones add revisions to it (state.h).  The draft has a
 * plan only while the form is valid and the user has seen every concurrent change.
 *
 * assets/autosave.js submits the same form with "action=autosave", which makes no plan and responds
 * with {draft, revision}.  Later submits repeat that revision as "autosaved", and so replace it.
 * With "action=preview", assets/form.js gets only the statement of the terms, and nothing is saved.
 */
#ifndef TOOLS_EDITOR_FORM_EDIT_H
#define TOOLS_EDITOR_FORM_EDIT_H

#include "tools/editor/form/state.h"
#include "tools/editor/http/request.h"

/* Handlers, as in tools/editor/http/routes.h. */
int editor_form_edit_show(struct editor_request *request);
int editor_form_edit_submit(struct editor_request *request);

/* Call visit with the newest revision of a draft; if draft is "", with the current version of the
 * listing id, or with a new listing if that is NULL.  No form is saved meanwhile, so visit may save
 * the next revision.  Returns its result, -ESTALE if the draft is closed, or as a handler. */
typedef int editor_form_edit_visitor(void *arg, struct editor_form_state *state);
int editor_form_edit_visit(struct editor_request *request, const char *draft, const char *id,
			   editor_form_edit_visitor *visit, void *arg);

/* Why a form gets no plan. */
struct editor_form_obstacle {
	const char
		*why; /* "invalid", a question of files.h or a refusal of cut.h; NULL: it has one */
	uint64_t row; /* for the refusal "row" */
};

/* Give a draft with newly attached files its plan, as "Review changes" does, but without a response
 * or an audit record.  Returns as a handler. */
int editor_form_edit_plan(struct editor_request *request, const char *draft,
			  struct editor_form_obstacle *ret_obstacle);

#endif
