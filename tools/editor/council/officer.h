/* tools/editor/council/officer.h - the actions that need an officer's council passkey.
 *
 * fedcatd keeps the passkey, issues the challenges and verifies the assertions.  The editor only
 * relays them.  Functions return 0, or a negative errno that a handler can return.
 */
#ifndef TOOLS_EDITOR_COUNCIL_OFFICER_H
#define TOOLS_EDITOR_COUNCIL_OFFICER_H

#include "tools/editor/http/request.h"

/* Start a page below /council, by adding "is_officer", "has_passkey" and the data of the partial
 * "council-menu" to request->view.  tab is "motions", "propose", or "members".
 * Returns -EPERM if the user is not an officer, and -ENOENT in a hosted member's editor. */
int editor_officer_require(struct editor_request *request, const char *tab);

/* The same for a page that every user may read.  Returns 1 for an officer, and otherwise 0. */
int editor_officer_identify(struct editor_request *request, const char *tab);

/* Add the data of the partial "officer-problem" for one of its codes, set the status, and return 1.
 * The second function takes the code from a request that returned r, and returns r if there is
 * none. */
int editor_officer_refuse(struct editor_request *request, const char *code);
int editor_officer_explain(struct editor_request *request, int r);

/* Add the data of the partial "officer-passkey", which replaces the button of one POST form on a
 * page.  action and subject are those of the request officer-challenge.  label is the NODE_WORDS()
 * text of the button. */
void editor_officer_add_passkey(struct editor_request *request, const char *action,
				const char *subject, const char *label);

/* Record the action in the audit log, and send the posted assertion to fedcatd.  After a refusal,
 * it adds the data of the partial "officer-problem", sets the status and returns 1: show the page
 * again.  ret_answer may be NULL; otherwise the caller owns it. */
int editor_officer_act(struct editor_request *request, const char *action, const char *subject,
		       struct catalog_value **ret_answer);

/* Respond with the preview of a motion, whose button proposes it and leads to the motion's page.
 * changes is the list for the request officer-draft, and is taken.  back is the local path of the
 * link that cancels.  Returns 1 after a refusal, as above. */
int editor_officer_preview(struct editor_request *request, struct catalog_value *changes,
			   const char *back);

/* The handlers of /council/challenge and /council/register/{token}. */
int editor_officer_challenge(struct editor_request *request);
int editor_officer_register(struct editor_request *request);

#endif
