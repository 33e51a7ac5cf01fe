/* tools/editor/account/webauthn.h - verifies passkey registrations and assertions, following
 * sections 7.1 and 7.2 of W3C Web Authentication, Level 3.
 *
 * No attestation is requested, so the browser's getPublicKey() is as trustworthy as the COSE key in
 * the authenticator data, and no CBOR is parsed.  Extensions are ignored.
 *
 * Errors   as in node/officer/webauthn.h, and -ENOMEM.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_WEBAUTHN_H
#define TOOLS_EDITOR_ACCOUNT_WEBAUTHN_H

#include "node/officer/webauthn.h"
#include "tools/editor/account/store.h"

#define EDITOR_WEBAUTHN_CHALLENGE_BYTES 65 /* as text, with the NUL */

struct editor_webauthn_party {
	const char *origin, *id;
};

/* The browser's response, in base64url.  A registration has key and an assertion has signature. */
struct editor_webauthn_response {
	const char *client_data, *authenticator_data, *key, *signature;
};

/* Verify a registration, and fill in the passkey except for its label and times.  The caller must
 * then check the challenge, and that no account has the passkey's id. */
int editor_webauthn_register(const struct editor_webauthn_party *party,
			     const struct editor_webauthn_response *response,
			     struct editor_passkey *ret_passkey,
			     char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES]);

/* Verify an assertion, and update the passkey's counter.  The caller must check the challenge. */
int editor_webauthn_verify(const struct editor_webauthn_party *party,
			   const struct editor_webauthn_response *response,
			   struct editor_passkey *passkey,
			   char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES]);

/* Add a response to an "officer-register" or "officer-act" request, with its key or signature in
 * the raw form that fedcatd verifies.  *request is a map as in catalog/base/map.h. */
int editor_webauthn_export_registration(const struct editor_webauthn_response *response,
					struct catalog_value **request);
int editor_webauthn_export_assertion(const struct editor_webauthn_response *response,
				     struct catalog_value **request);

#endif
