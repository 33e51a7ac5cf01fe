#include "node/officer/webauthn.h"

#include <errno.h>
#include <string.h>

#include <nettle/ecc-curve.h>
#include <nettle/ecdsa.h>
#include <nettle/rsa.h>
#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* Offsets in the authenticator data, which starts with the hash of the relying party's id. */
#define FLAGS_AT   32
#define COUNTER_AT 33
#define HEADER_END 37
#define ID_LEN_AT  53
#define ID_AT      55

#define USER_PRESENT    0x01
#define USER_VERIFIED   0x04
#define BACKUP_ELIGIBLE 0x08
#define BACKED_UP       0x10
#define HAS_CREDENTIAL  0x40

#define ID_BYTES_MAX 1023

int node_webauthn_decode(const char *text, struct node_webauthn_field *ret_field)
{
	int r = sodium_base642bin(ret_field->bytes, NODE_WEBAUTHN_FIELD_BYTES_MAX, text,
				  strlen(text), NULL, &ret_field->len, NULL, BASE64);

	return r == 0 && ret_field->len > 0 ? 0 : -EBADMSG;
}

struct catalog_value *node_webauthn_encode(const uint8_t *bytes, size_t len)
{
	char text[2 * NODE_WEBAUTHN_FIELD_BYTES_MAX];

	return catalog_value_new_string(sodium_bin2base64(text, sizeof text, bytes, len, BASE64));
}

int node_webauthn_read(const char *client_data, const char *authenticator_data, const char *rp_id,
		       struct node_webauthn_response *ret_response)
{
	struct node_webauthn_field *data = &ret_response->data;
	struct catalog_hash hash;
	uint8_t flags;

	if (node_webauthn_decode(client_data, &ret_response->client) != 0 ||
	    node_webauthn_decode(authenticator_data, data) != 0 || data->len < HEADER_END)
		return -EBADMSG;
	flags = data->bytes[FLAGS_AT];
	catalog_hash_of(rp_id, strlen(rp_id), &hash);
	if (memcmp(data->bytes, hash.bytes, sizeof hash.bytes) != 0 || !(flags & USER_PRESENT) ||
	    !(flags & USER_VERIFIED) || ((flags & BACKED_UP) && !(flags & BACKUP_ELIGIBLE)))
		return -EPROTO;
	catalog_hash_of(ret_response->client.bytes, ret_response->client.len, &hash);
	memcpy(data->bytes + data->len, hash.bytes, sizeof hash.bytes);
	ret_response->counter = (int64_t)catalog_number_get(data->bytes + COUNTER_AT, 4);
	return 0;
}

int node_webauthn_credential(const struct node_webauthn_response *response,
			     struct catalog_span *ret_id)
{
	const struct node_webauthn_field *data = &response->data;
	size_t len = data->len >= ID_AT ? catalog_number_get(data->bytes + ID_LEN_AT, 2) : 0;

	if (!(data->bytes[FLAGS_AT] & HAS_CREDENTIAL) || len == 0 || len > ID_BYTES_MAX ||
	    len > data->len - ID_AT)
		return -EBADMSG;
	*ret_id = (struct catalog_span){data->bytes + ID_AT, len};
	return 0;
}

/* Compares lengths too, because a JSON string can contain NUL. */
static bool has_text(const struct catalog_value *map, const char *key, const char *text)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	return catalog_value_text(value) != NULL && catalog_value_text_len(value) == strlen(text) &&
	       strcmp(catalog_value_text(value), text) == 0;
}

int node_webauthn_read_client(const struct node_webauthn_response *response, const char *type,
			      const char *origin, char *ret_challenge, size_t room)
{
	const struct catalog_span json = {response->client.bytes, response->client.len};
	struct catalog_value *data = NULL;
	int r = catalog_json_read(json, &data, NULL);
	const char *challenge = catalog_value_get_text(data, "challenge");

	if (r != 0)
		return r == -ENOMEM ? r : -EBADMSG;
	if (!has_text(data, "type", type) || !has_text(data, "origin", origin) ||
	    catalog_value_get_bool(data, "crossOrigin") ||
	    catalog_value_get(data, "topOrigin") != NULL ||
	    !has_text(data, "challenge", challenge) || strlen(challenge) >= room)
		r = -EPROTO;
	else
		memcpy(ret_challenge, challenge, strlen(challenge) + 1);
	catalog_value_free(data);
	return r;
}

int node_webauthn_check_client(const struct node_webauthn_response *response, const char *type,
			       const struct catalog_hash *challenge, const char *origin)
{
	char expected[2 * sizeof *challenge], given[sizeof expected];
	int r = node_webauthn_read_client(response, type, origin, given, sizeof given);

	sodium_bin2base64(expected, sizeof expected, challenge->bytes, sizeof challenge->bytes,
			  BASE64);
	return r == 0 && strcmp(given, expected) != 0 ? -EPROTO : r;
}

/* Read two numbers, of which the first has first_len bytes. */
static void split(const struct node_webauthn_field *field, size_t first_len, mpz_t first,
		  mpz_t second)
{
	nettle_mpz_set_str_256_u(first, first_len, field->bytes);
	nettle_mpz_set_str_256_u(second, field->len - first_len, field->bytes + first_len);
}

static int verify_es256(const struct node_webauthn_field *key, const struct catalog_hash *digest,
			const struct node_webauthn_field *signature)
{
	struct dsa_signature pair; /* the key's coordinates, then the signature */
	struct ecc_point point;
	int r = -EKEYREJECTED;

	dsa_signature_init(&pair);
	ecc_point_init(&point, nettle_get_secp_256r1());
	split(key, NODE_WEBAUTHN_NUMBER_BYTES, pair.r, pair.s);
	if (!ecc_point_set(&point, pair.r, pair.s)) {
		r = -ENOTSUP;
	} else if (signature->len == NODE_WEBAUTHN_PAIR_BYTES) {
		split(signature, NODE_WEBAUTHN_NUMBER_BYTES, pair.r, pair.s);
		if (ecdsa_verify(&point, sizeof digest->bytes, digest->bytes, &pair))
			r = 0;
	}
	ecc_point_clear(&point);
	dsa_signature_clear(&pair);
	return r;
}

static int verify_rs256(const struct node_webauthn_field *key, const struct catalog_hash *digest,
			const struct node_webauthn_field *signature)
{
	struct rsa_public_key rsa;
	mpz_t number;
	int r = -EKEYREJECTED;

	rsa_public_key_init(&rsa);
	split(key, NODE_WEBAUTHN_EXPONENT_BYTES, rsa.e, rsa.n);
	nettle_mpz_init_set_str_256_u(number, signature->len, signature->bytes);
	if (!rsa_public_key_prepare(&rsa) || mpz_cmp_ui(rsa.e, 3) < 0 ||
	    mpz_sizeinbase(rsa.n, 2) < NODE_WEBAUTHN_RSA_BITS_MIN)
		r = -ENOTSUP;
	else if (signature->len == rsa.size &&
		 rsa_sha256_verify_digest(&rsa, digest->bytes, number))
		r = 0;
	mpz_clear(number);
	rsa_public_key_clear(&rsa);
	return r;
}

static int verify_eddsa(const struct node_webauthn_field *key, struct catalog_span message,
			const struct node_webauthn_field *signature)
{
	if (signature->len != crypto_sign_BYTES ||
	    crypto_sign_verify_detached(signature->bytes, message.bytes, message.len, key->bytes) !=
		    0)
		return -EKEYREJECTED;
	return 0;
}

int node_webauthn_verify(const struct node_webauthn_response *response, int64_t algorithm,
			 const char *key, const char *signature, int64_t last_counter)
{
	struct catalog_hash digest;
	struct catalog_span message = {response->data.bytes, response->data.len + sizeof digest};
	struct node_webauthn_field raw_key, raw_signature;
	int r = -ENOTSUP;

	if (node_webauthn_decode(key, &raw_key) != 0)
		return -EBADMSG;
	if (node_webauthn_decode(signature, &raw_signature) != 0)
		raw_signature.len = 0;
	catalog_hash_of(message.bytes, message.len, &digest);
	if (algorithm == NODE_WEBAUTHN_ES256 && raw_key.len == NODE_WEBAUTHN_PAIR_BYTES)
		r = verify_es256(&raw_key, &digest, &raw_signature);
	else if (algorithm == NODE_WEBAUTHN_RS256 && raw_key.len > NODE_WEBAUTHN_EXPONENT_BYTES)
		r = verify_rs256(&raw_key, &digest, &raw_signature);
	else if (algorithm == NODE_WEBAUTHN_EDDSA && raw_key.len == crypto_sign_PUBLICKEYBYTES)
		r = verify_eddsa(&raw_key, message, &raw_signature);
	/* Synchronised passkeys always report zero. */
	return r == 0 && last_counter > 0 && response->counter <= last_counter ? -ESTALE : r;
}
