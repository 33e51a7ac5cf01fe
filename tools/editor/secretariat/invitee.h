/* tools/editor/secretariat/invitee.h - the part of an invitation's page that is about the
 * institution: its sender, its names, and the request for another short name.
 *
 * A request only notes the name in the register, and reserves nothing.  It takes effect when an
 * officer's passkey signs a new invitation for that name (invite.c).
 */
#ifndef TOOLS_EDITOR_SECRETARIAT_INVITEE_H
#define TOOLS_EDITOR_SECRETARIAT_INVITEE_H

#include "tools/editor/http/request.h"
#include "tools/editor/secretariat/register.h"

/* Whether a short name is valid, and unused in the charter, the register and the host list.  hosted
 * is the answer to the request of that name. */
bool editor_invitee_is_free(const struct editor_request *request, const struct editor_state *stored,
			    const struct catalog_value *hosted, const char *name);

/* The handler of /invitation/{token}, for every account. */
int editor_invitee_handle(struct editor_request *request);

#endif
