/* tools/editor/hosted/module.h - a hosted member's pages for its key: creating it, joining, opening
 * the recovery file and replacing the key.  assets/modules/key.js does everything that needs a
 * browser key, which the server never receives.  The node creates and uses a kept key. */
#ifndef TOOLS_EDITOR_HOSTED_MODULE_H
#define TOOLS_EDITOR_HOSTED_MODULE_H

#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/routes.h"
#include "tools/editor/signing/agreement.h"

extern const struct editor_module editor_hosted_module;

/* Whether a tenant may use the request's route.  An applicant that has signed its join request may
 * prepare drafts; one whose name the council gave to another key may not.  Also adds the data of
 * the page header: "applicant" (its title), "awaits_admission" and "no_menu".
 * "will_announce_inbox" says that the first publication, which does so, is still to come. */
bool editor_hosted_permits(struct editor_request *request);

/* Ask the council for the posted key, or with the field "keeper" for a new kept key.  Without
 * either, stop asking.  A request may first wait for a second approver.  Returns as a handler.
 * *ret_is_new is set if a new request was stored. */
int editor_hosted_take_next_key(struct editor_request *request, editor_agreement_notify *notify,
				bool *ret_is_new);

/* Respond with one of the pages that handle the key. */
int editor_hosted_render(struct editor_request *request, const struct editor_enrolment *enrolment,
			 const char *template, const char *title);

/* Whether the editor is that of a tenant whose name is not in the charter. */
bool editor_hosted_is_applicant(const struct editor_request *request);

/* Whether the user has yet to see the council's decision on the join request, which is at /key. */
bool editor_hosted_has_decision(struct editor_request *request);

/* Whether the tenant's accounts are those of the member that has its name in the charter. */
bool editor_hosted_is_member(struct editor_request *request);

/* Add the data of the partial "key-notices".  Returns as editor_response_header(). */
int editor_hosted_add_key_check(struct editor_request *request);

#endif
