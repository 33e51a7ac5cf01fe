#include "tools/editor/account/webauthn.h"

#include <errno.h>
#include <string.h>

#include <gnutls/abstract.h>
#include <gnutls/crypto.h>
#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* The steps that both ceremonies share. */
static int check(const struct editor_webauthn_party *party,
		 const struct editor_webauthn_response *response, const char *type,
		 struct node_webauthn_response *ret_data,
		 char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	int r = node_webauthn_read(response->client_data, response->authenticator_data, party->id,
				   ret_data);

	return r != 0 ? r
		      : node_webauthn_read_client(ret_data, type, party->origin, ret_challenge,
						  EDITOR_WEBAUTHN_CHALLENGE_BYTES);
}

/* Append a big-endian number in exactly len bytes.  Returns whether it fits. */
static bool append(struct node_webauthn_field *field, gnutls_datum_t number, size_t len)
{
	for (; number.size > len && number.data[0] == 0; number.size--)
		number.data++;
	if (number.size == 0 || number.size > len)
		return false;
	field->len += len;
	memcpy(field->bytes + field->len - number.size, number.data, number.size);
	return true;
}

static bool append_pair(struct node_webauthn_field *field, gnutls_datum_t x, gnutls_datum_t y)
{
	return append(field, x, NODE_WEBAUTHN_NUMBER_BYTES) &&
	       append(field, y, NODE_WEBAUTHN_NUMBER_BYTES);
}

/* Fill in raw, which starts as zeros.  Returns the only accepted algorithm for the key, or 0. */
static int export_key(gnutls_pubkey_t key, struct node_webauthn_field *raw)
{
	gnutls_datum_t x = {0}, y = {0};
	gnutls_ecc_curve_t curve;
	int algorithm = 0;

	if (gnutls_pubkey_get_pk_algorithm(key, NULL) == GNUTLS_PK_RSA) {
		if (gnutls_pubkey_export_rsa_raw(key, &x, &y) == 0 &&
		    append(raw, y, NODE_WEBAUTHN_EXPONENT_BYTES) && append(raw, x, x.size))
			algorithm = NODE_WEBAUTHN_RS256;
	} else if (gnutls_pubkey_export_ecc_raw(key, &curve, &x, &y) == 0) {
		if (curve == GNUTLS_ECC_CURVE_ED25519 && append(raw, x, x.size))
			algorithm = NODE_WEBAUTHN_EDDSA;
		else if (curve == GNUTLS_ECC_CURVE_SECP256R1 && append_pair(raw, x, y))
			algorithm = NODE_WEBAUTHN_ES256;
	}
	gnutls_free(x.data);
	gnutls_free(y.data);
	return algorithm;
}

static int add_key(const char *text, struct catalog_value **map)
{
	struct node_webauthn_field der, raw = {0};
	gnutls_pubkey_t key;
	int algorithm = 0, r = 0;

	if (strlen(text) >= EDITOR_STORE_BASE64_BYTES || node_webauthn_decode(text, &der) != 0)
		return -EBADMSG;
	if (gnutls_pubkey_init(&key) != 0)
		return -ENOMEM;
	if (gnutls_pubkey_import(key, &(gnutls_datum_t){der.bytes, (unsigned)der.len},
				 GNUTLS_X509_FMT_DER) != 0)
		r = -EBADMSG;
	else if ((algorithm = export_key(key, &raw)) == 0)
		r = -ENOTSUP;
	gnutls_pubkey_deinit(key);
	catalog_map_value(map, "algorithm", catalog_value_new_int(algorithm));
	catalog_map_value(map, "key", node_webauthn_encode(raw.bytes, raw.len));
	return *map != NULL ? r : -ENOMEM;
}

/* An ES256 signature is in DER; the others are already raw. */
static int add_signature(const char *text, struct catalog_value **map)
{
	struct node_webauthn_field der, raw = {0};
	gnutls_datum_t r = {0}, s = {0};

	if (node_webauthn_decode(text, &der) == 0 &&
	    gnutls_decode_rs_value(&(gnutls_datum_t){der.bytes, (unsigned)der.len}, &r, &s) == 0 &&
	    append_pair(&raw, r, s))
		catalog_map_value(map, "signature", node_webauthn_encode(raw.bytes, raw.len));
	else
		catalog_map_text(map, "signature", text);
	gnutls_free(r.data);
	gnutls_free(s.data);
	return *map != NULL ? 0 : -ENOMEM;
}

int editor_webauthn_export_registration(const struct editor_webauthn_response *response,
					struct catalog_value **request)
{
	catalog_map_text(request, "client_data", response->client_data);
	catalog_map_text(request, "authenticator_data", response->authenticator_data);
	return add_key(response->key, request);
}

int editor_webauthn_export_assertion(const struct editor_webauthn_response *response,
				     struct catalog_value **request)
{
	catalog_map_text(request, "client_data", response->client_data);
	catalog_map_text(request, "authenticator_data", response->authenticator_data);
	return add_signature(response->signature, request);
}

/* As node_webauthn_verify(), for the browser's encodings.  Sets the passkey's algorithm. */
static int check_signature(const struct node_webauthn_response *data, const char *key,
			   const char *signature, struct editor_passkey *passkey)
{
	struct catalog_value *raw = catalog_map_new();
	int r = add_key(key, &raw);

	if (r == 0 && (r = add_signature(signature, &raw)) == 0) {
		passkey->algorithm = catalog_value_get_int(raw, "algorithm", 0);
		r = node_webauthn_verify(
			data, passkey->algorithm, catalog_value_get_text(raw, "key"),
			catalog_value_get_text(raw, "signature"), passkey->counter);
	}
	catalog_value_free(raw);
	return r;
}

int editor_webauthn_register(const struct editor_webauthn_party *party,
			     const struct editor_webauthn_response *response,
			     struct editor_passkey *ret_passkey,
			     char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct node_webauthn_response data;
	struct catalog_span id;
	int r = check(party, response, "webauthn.create", &data, ret_challenge);

	if (r != 0 || (r = node_webauthn_credential(&data, &id)) != 0)
		return r;
	*ret_passkey = (struct editor_passkey){.counter = data.counter};
	r = check_signature(&data, response->key, "", ret_passkey);
	if (r != -EKEYREJECTED) /* the result for a valid key */
		return r;
	sodium_bin2base64(ret_passkey->id, sizeof ret_passkey->id, id.bytes, id.len, BASE64);
	memcpy(ret_passkey->key, response->key, strlen(response->key) + 1);
	return 0;
}

int editor_webauthn_verify(const struct editor_webauthn_party *party,
			   const struct editor_webauthn_response *response,
			   struct editor_passkey *passkey,
			   char ret_challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct node_webauthn_response data;
	int r = check(party, response, "webauthn.get", &data, ret_challenge);

	if (r == 0)
		r = check_signature(&data, passkey->key, response->signature, passkey);
	if (r == 0)
		passkey->counter = data.counter;
	return r;
}
