/* node/officer/webauthn.h - the checks of W3C Web Authentication, Level 3, without CBOR or DER.
 *
 * Keys and signatures are raw, with big-endian numbers:
 *
 *   ES256   key: x and y, 32 bytes each              signature: r and s, 32 bytes each
 *   EdDSA   key: 32 bytes of Ed25519                 signature: 64 bytes
 *   RS256   key: a 4-byte exponent and the modulus   signature: as long as the modulus
 *
 * Errors   -EBADMSG for malformed data, -EPROTO for a wrong type, challenge, origin, relying party
 *          or flag, -ENOTSUP for an unsupported key, -EKEYREJECTED for a bad signature, -ESTALE if
 *          the signature counter has not increased.
 * Threads  any.
 */
#ifndef NODE_OFFICER_WEBAUTHN_H
#define NODE_OFFICER_WEBAUTHN_H

#include "catalog/base/hash.h"
#include "catalog/base/value.h"

#define NODE_WEBAUTHN_FIELD_BYTES_MAX 4096
#define NODE_WEBAUTHN_NUMBER_BYTES    32
#define NODE_WEBAUTHN_PAIR_BYTES      64
#define NODE_WEBAUTHN_EXPONENT_BYTES  4
#define NODE_WEBAUTHN_RSA_BITS_MIN    2048

/* COSE algorithm identifiers. */
#define NODE_WEBAUTHN_ES256 (-7)
#define NODE_WEBAUTHN_EDDSA (-8)
#define NODE_WEBAUTHN_RS256 (-257)

struct node_webauthn_field {
	/* There is room to append the hash of the client data. */
	uint8_t bytes[NODE_WEBAUTHN_FIELD_BYTES_MAX + sizeof(struct catalog_hash)];
	size_t len;
};

struct node_webauthn_response {
	struct node_webauthn_field client, data; /* data is followed by the hash of client */
	int64_t counter;
};

/* Convert a field from or to base64url.  The caller owns the value; NULL when out of memory. */
int node_webauthn_decode(const char *text, struct node_webauthn_field *ret_field);
struct catalog_value *node_webauthn_encode(const uint8_t *bytes, size_t len);

/* Decode a response, and check its relying party and that the user was present and verified. */
int node_webauthn_read(const char *client_data, const char *authenticator_data, const char *rp_id,
		       struct node_webauthn_response *ret_response);

/* Find the credential id of a registration, which is borrowed from the response. */
int node_webauthn_credential(const struct node_webauthn_response *response,
			     struct catalog_span *ret_id);

/* Check the type and origin of the client data, and get its challenge as text.  Also -ENOMEM. */
int node_webauthn_read_client(const struct node_webauthn_response *response, const char *type,
			      const char *origin, char *ret_challenge, size_t room);

/* The same for a known challenge. */
int node_webauthn_check_client(const struct node_webauthn_response *response, const char *type,
			       const struct catalog_hash *challenge, const char *origin);

/* Verify an assertion's signature and counter.  key and signature are in base64url.  The key is
 * checked first, so a valid key with the signature "" gives -EKEYREJECTED. */
int node_webauthn_verify(const struct node_webauthn_response *response, int64_t algorithm,
			 const char *key, const char *signature, int64_t last_counter);

#endif
