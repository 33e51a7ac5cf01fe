#include "tools/editor/account/webauthn.h"

#include <errno.h>
#include <string.h>

#include <gnutls/abstract.h>
#include <sodium.h>

#include "catalog/base/json.h"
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
#define RSA_BITS_MIN 2048

struct field {
	/* There is room to append the hash of the client data. */
	uint8_t bytes[EDITOR_WEBAUTHN_FIELD_BYTES_MAX + sizeof(struct catalog_hash)];
	size_t len;
};

static int decode(const char *text, struct field *ret_field)
{
	int r = sodium_base642bin(ret_field->bytes, EDITOR_WEBAUTHN_FIELD_BYTES_MAX, text,
				  strlen(text), NULL, &ret_field->len, NULL, BASE64);

	return r == 0 && ret_field->len > 0 ? 0 : -EBADMSG;
}

/* Compares lengths too, because a JSON string can contain NUL. */
static bool has_text(const struct catalog_value *map, const char *key, const char *text)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	return catalog_value_text(value) != NULL && catalog_value_text_len(value) == strlen(text) &&
	       strcmp(catalog_value_text(value), text) == 0;
}

static int check_client_data(const struct field *json, const char *type, const char *origin,
			     char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct catalog_value *data = NULL;
	int r = catalog_json_read((struct catalog_span){json->bytes, json->len}, &data, NULL);
	const char *challenge = catalog_value_get_text(data, "challenge");

	if (r != 0)
		return r == -ENOMEM ? r : -EBADMSG;
	if (!has_text(data, "type", type) || !has_text(data, "origin", origin) ||
	    catalog_value_get_bool(data, "crossOrigin") ||
	    catalog_value_get(data, "topOrigin") != NULL ||
	    !has_text(data, "challenge", challenge) ||
	    strlen(challenge) >= EDITOR_WEBAUTHN_CHALLENGE_BYTES)
		r = -EPROTO;
	else
		memcpy(ret_challenge, challenge, strlen(challenge) + 1);
	catalog_value_free(data);
	return r;
}

/* The steps that both ceremonies share. */
static int check(const struct editor_webauthn_party *party,
		 const struct editor_webauthn_response *response, const char *type,
		 struct field *ret_data, char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct catalog_hash hash;
	struct field client;
	uint8_t flags;

	if (decode(response->client_data, &client) != 0 ||
	    decode(response->authenticator_data, ret_data) != 0 || ret_data->len < HEADER_END)
		return -EBADMSG;
	flags = ret_data->bytes[FLAGS_AT];
	catalog_hash_of(party->id, strlen(party->id), &hash);
	if (memcmp(ret_data->bytes, hash.bytes, sizeof hash.bytes) != 0 ||
	    !(flags & USER_PRESENT) || !(flags & USER_VERIFIED) ||
	    ((flags & BACKED_UP) && !(flags & BACKUP_ELIGIBLE)))
		return -EPROTO;
	catalog_hash_of(client.bytes, client.len, &hash);
	memcpy(ret_data->bytes + ret_data->len, hash.bytes, sizeof hash.bytes);
	return check_client_data(&client, type, party->origin, ret_challenge);
}

static int64_t counter_of(const struct field *data)
{
	const uint8_t *at = data->bytes + COUNTER_AT;

	return (int64_t)at[0] << 24 | at[1] << 16 | at[2] << 8 | at[3];
}

/* The only accepted algorithm for a key, or 0. */
static int algorithm_of(gnutls_pubkey_t key)
{
	gnutls_ecc_curve_t curve = GNUTLS_ECC_CURVE_INVALID;
	unsigned bits = 0;

	switch (gnutls_pubkey_get_pk_algorithm(key, &bits)) {
	case GNUTLS_PK_RSA: return bits >= RSA_BITS_MIN ? EDITOR_WEBAUTHN_RS256 : 0;
	case GNUTLS_PK_EDDSA_ED25519: return EDITOR_WEBAUTHN_EDDSA;
	case GNUTLS_PK_ECDSA:
		(void)gnutls_pubkey_export_ecc_raw(key, &curve, NULL, NULL); /* curve tells */
		return curve == GNUTLS_ECC_CURVE_SECP256R1 && gnutls_pubkey_verify_params(key) == 0
			       ? EDITOR_WEBAUTHN_ES256
			       : 0;
	default: return 0;
	}
}

/* The caller releases *ret_key after success. */
static int import_key(const char *text, gnutls_pubkey_t *ret_key, int *ret_algorithm)
{
	struct field der;
	int r = 0;

	if (strlen(text) >= EDITOR_STORE_BASE64_BYTES || decode(text, &der) != 0)
		return -EBADMSG;
	if (gnutls_pubkey_init(ret_key) != 0)
		return -ENOMEM;
	if (gnutls_pubkey_import(*ret_key, &(gnutls_datum_t){der.bytes, (unsigned)der.len},
				 GNUTLS_X509_FMT_DER) != 0)
		r = -EBADMSG;
	else if ((*ret_algorithm = algorithm_of(*ret_key)) == 0)
		r = -ENOTSUP;
	if (r != 0)
		gnutls_pubkey_deinit(*ret_key);
	return r;
}

int editor_webauthn_register(const struct editor_webauthn_party *party,
			     const struct editor_webauthn_response *response,
			     struct editor_passkey *ret_passkey,
			     char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	gnutls_pubkey_t key;
	struct field data;
	size_t id_len;
	int algorithm, r = check(party, response, "webauthn.create", &data, ret_challenge);

	if (r != 0)
		return r;
	if (!(data.bytes[FLAGS_AT] & HAS_CREDENTIAL) || data.len < ID_AT)
		return -EBADMSG;
	id_len = (size_t)data.bytes[ID_LEN_AT] << 8 | data.bytes[ID_LEN_AT + 1];
	if (id_len == 0 || id_len > ID_BYTES_MAX || id_len > data.len - ID_AT)
		return -EBADMSG;
	r = import_key(response->key, &key, &algorithm);
	if (r != 0)
		return r;
	gnutls_pubkey_deinit(key);
	*ret_passkey = (struct editor_passkey){
		.algorithm = algorithm,
		.counter = counter_of(&data),
	};
	sodium_bin2base64(ret_passkey->id, sizeof ret_passkey->id, data.bytes + ID_AT, id_len,
			  BASE64);
	memcpy(ret_passkey->key, response->key, strlen(response->key) + 1);
	return 0;
}

/* data is followed by the hash of the client data. */
static int check_signature(const char *key_text, struct field *data, const char *signature_text)
{
	gnutls_datum_t message = {data->bytes, (unsigned)(data->len + sizeof(struct catalog_hash))};
	struct field signature;
	gnutls_pubkey_t key;
	int algorithm, r = decode(signature_text, &signature);

	if (r == 0)
		r = import_key(key_text, &key, &algorithm);
	if (r != 0)
		return r;
	r = gnutls_pubkey_verify_data2(
		key,
		algorithm == EDITOR_WEBAUTHN_ES256   ? GNUTLS_SIGN_ECDSA_SHA256
		: algorithm == EDITOR_WEBAUTHN_RS256 ? GNUTLS_SIGN_RSA_SHA256
						     : GNUTLS_SIGN_EDDSA_ED25519,
		0, &message, &(gnutls_datum_t){signature.bytes, (unsigned)signature.len});
	gnutls_pubkey_deinit(key);
	return r >= 0 ? 0 : -EKEYREJECTED;
}

int editor_webauthn_verify(const struct editor_webauthn_party *party,
			   const struct editor_webauthn_response *response,
			   struct editor_passkey *passkey,
			   char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct field data;
	int r = check(party, response, "webauthn.get", &data, ret_challenge);

	if (r == 0)
		r = check_signature(passkey->key, &data, response->signature);
	if (r != 0)
		return r;
	/* Synchronised passkeys always report zero. */
	if (passkey->counter > 0 && counter_of(&data) <= passkey->counter)
		return -ESTALE;
	passkey->counter = counter_of(&data);
	return 0;
}
