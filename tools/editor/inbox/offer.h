/* tools/editor/inbox/offer.h - connects applications with the editors of hosted applicants.
 *
 * An offer creates the tenant, but no account: the applicant requests the invitation on the status
 * page.  Functions return 0, or a negative errno that a handler can return.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_INBOX_OFFER_H
#define TOOLS_EDITOR_INBOX_OFFER_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

/* Check that a name can be offered to the application with this id.  Returns -EINVAL for an invalid
 * name, and -EEXIST if it belongs to a member or to another hosted institution. */
int editor_offer_check(struct editor_request *request, const char *id, const char *name);

/* Offer hosting, once member's name is on the host list, and notify the applicant.  Returns -ESTALE
 * if another offer or a refusal came first. */
int editor_offer_make(struct editor_request *request, const char *id,
		      const struct catalog_member *member);

/* End any offer that has not led to admission, and delete the tenant's accounts and join request.
 * Its drafts remain, in case the same application gets another offer. */
int editor_offer_revoke(struct editor_request *request, const char *id);

/* Create an application for each tenant that waits for admission without one. */
int editor_offer_import(struct editor_request *request);

/* POST /status/{token}/editor: lead to a new invitation or, once one was accepted, to sign-in. */
int editor_offer_accept(struct editor_request *request);

#endif
