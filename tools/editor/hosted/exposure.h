/* tools/editor/hosted/exposure.h - what the editor and the commands do when a holder of a hosted
 * member's key (holders.h) loses the right to publish.  For the node's own member, whose key never
 * leaves the server, they do nothing.
 *
 * A failure to mark the key is reported, but must not prevent the removal.
 */
#ifndef TOOLS_EDITOR_HOSTED_EXPOSURE_H
#define TOOLS_EDITOR_HOSTED_EXPOSURE_H

#include "tools/command/call.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

/* Whether the account may have the key. */
bool editor_exposure_threatens(struct editor_request *request,
			       const struct editor_account *account);

/* Mark the account's keys before its removal or demotion.  Returns whether it had any. */
bool editor_exposure_begin(struct editor_request *request, const struct editor_account *account);

/* As editor_holders_review().  Returns whether the key was marked now. */
bool editor_exposure_review(struct editor_request *request);

/* Add "key_exposed" for the partial "key-exposed", and "key_requested" if a new key is waiting. */
void editor_exposure_add(struct editor_request *request);

/* In exposure_command.c, which needs no server: run `fedcat editor invite`, `role` or `remove`.
 * If that ends a holder's right to publish, mark the key, and tell the operator and the officers.
 */
int editor_exposure_run_invite(const struct tools_call *call);
int editor_exposure_run_role(const struct tools_call *call);
int editor_exposure_run_remove(const struct tools_call *call);

#endif
