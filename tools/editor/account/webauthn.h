/* tools/editor/account/webauthn.h - verifies passkey registrations and assertions, following
 * sections 7.1 and 7.2 of W3C Web Authentication, Level 3.
 *
 * No attestation is requested, so the browser's getPublicKey() is as trustworthy as the COSE key in
 * the authenticator data, and no CBOR is parsed.  Extensions are ignored.
 *
 * Errors   -EBADMSG for malformed data, -EPROTO for a wrong type, origin, relying party or flag,
 *          -ENOTSUP for an unsupported key, -EKEYREJECTED for a bad signature, -ESTALE if the
 *          signature counter has not increased, -ENOMEM.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_WEBAUTHN_H
#define TOOLS_EDITOR_ACCOUNT_WEBAUTHN_H

#include "catalog/base/buffer.h"
#include "tools/editor/account/store.h"

#define EDITOR_WEBAUTHN_FIELD_BYTES_MAX 4096
#define EDITOR_WEBAUTHN_CHALLENGE_BYTES 65 /* as text, with the NUL */

/* COSE algorithm identifiers. */
#define EDITOR_WEBAUTHN_ES256 (-7)
#define EDITOR_WEBAUTHN_EDDSA (-8)
#define EDITOR_WEBAUTHN_RS256 (-257)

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

#endif
