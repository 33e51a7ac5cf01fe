/* tools/editor/account/passkey.h - passkeys in pages and forms.  assets/passkey.js is the other
 * half. */
#ifndef TOOLS_EDITOR_ACCOUNT_PASSKEY_H
#define TOOLS_EDITOR_ACCOUNT_PASSKEY_H

#include "tools/editor/account/challenge.h"
#include "tools/editor/account/webauthn.h"
#include "tools/editor/http/request.h"

/* Add "passkey" for account-passkey.html.  account is NULL on the sign-in page. */
void editor_passkey_add_view(struct editor_request *request, const struct editor_account *account);

/* GET /sign-in/challenge. */
int editor_passkey_challenge(struct editor_request *request);

/* Whether the posted form is a passkey form, and its fields, which are borrowed. */
bool editor_passkey_is_posted(const struct editor_request *request);
struct editor_webauthn_response editor_passkey_posted(const struct editor_request *request);

/* Read and verify a new passkey from the form, or sign in with one.  If the passkey is refused,
 * they return 0 and *ret_problem is a NODE_WORDS() text; otherwise it is NULL. */
int editor_passkey_read_new(struct editor_request *request, struct editor_passkey *ret_passkey,
			    const char **ret_problem);
int editor_passkey_sign_in(struct editor_request *request, struct editor_challenges *issuer,
			   const char **ret_problem);

/* Whether the posted passkey claims to be of an account in an editor's directory. */
bool editor_passkey_is_in(const struct editor_request *request, const char *dir);

#endif
