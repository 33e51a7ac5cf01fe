/* tools/editor/inbox/offer.h - connects applications and invitations with the editors of
 * hosted candidates.
 *
 * An offer creates the tenant, but no account: the applicant requests the invitation on the status
 * page.  Functions return 0, or a negative errno that a handler can return.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_INBOX_OFFER_H
#define TOOLS_EDITOR_INBOX_OFFER_H

#include "tools/editor/account/store.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

struct editor_offer_tenant {
	char dir[NODE_DATADIR_PATH_BYTES + sizeof "//" EDITOR_HOSTED_DIR + EDITOR_MEMBER_BYTES];
	struct editor_enrolment enrolment;
	char owner[EDITOR_INBOX_ID_BYTES]; /* its last application */
	bool exists, has_accounts, was_used;
	bool has_application; /* the owner is still stored */
	bool is_offered;      /* the owner's offer is still open */
};

/* Read the state of a short name.  Any join request is appended to ret_join, which may be NULL.
 * Returns -EINVAL for an invalid name. */
int editor_offer_read(const struct editor_request *request, const char *name,
		      struct editor_offer_tenant *tenant, struct catalog_buffer *ret_join);

/* Whether the name can be given to the application with this id or, for NULL, to an invitee. */
bool editor_offer_is_free(const struct editor_offer_tenant *tenant, const char *id);

/* Whether the tenant's accounts are those of an invitee with this title. */
bool editor_offer_is_for(const struct editor_offer_tenant *tenant, const char *title);

/* Whether the name is that of a member, and nobody has used its editor on this host. */
bool editor_offer_is_vacant(const struct editor_offer_tenant *tenant);

/* Check that a name can be offered to the application with this id.  Returns -EINVAL for an invalid
 * name, -EEXIST if it belongs to a member or to another hosted institution, and -EMLINK if the host
 * list is full. */
int editor_offer_check(struct editor_request *request, const char *id, const char *name);

/* Offer hosting, once member's name is on the host list, and notify the applicant.  Returns -ESTALE
 * if another offer or a refusal came first. */
int editor_offer_make(struct editor_request *request, const char *id,
		      const struct catalog_member *member);

/* End any offer that has not led to admission, and delete the tenant's accounts and join request.
 * Its drafts remain, in case the same application gets another offer. */
int editor_offer_revoke(struct editor_request *request, const char *id);

/* Create an invitee's tenant, and invite its first account for EDITOR_OFFER_INVITATION_S, in place
 * of any unused one.  If an account has been used, nothing changes and the token stays empty.
 * A member needs a vacant tenant.  Returns -ESTALE if the name belongs to another institution. */
#define EDITOR_OFFER_INVITATION_S ((int64_t)30 * 24 * 3600)
int editor_offer_invite(struct editor_request *request, const struct catalog_member *member,
			struct editor_invitation *invitation);

/* Delete the accounts and join request of an invitee that has not been admitted. */
int editor_offer_end(struct editor_request *request, const char *name);

/* POST /status/{token}/editor: lead to a new invitation or, once one was accepted, to sign-in. */
int editor_offer_accept(struct editor_request *request);

#endif
