#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <gnutls/abstract.h>
#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/challenge.h"
#include "tools/editor/account/webauthn.h"

#define SEED               20261226u
#define CLIENT(type, rest) "{\"type\":\"webauthn." type "\",\"challenge\":\"abc\"," rest "}"
#define ORIGIN             "\"origin\":\"https://edit.example.org\""

static const struct editor_webauthn_party party = {"https://edit.example.org", "edit.example.org"};

/* A software authenticator, and its last response. */
static struct {
	gnutls_privkey_t key;
	gnutls_sign_algorithm_t algorithm;
	char client[512], data[128], public_key[2048], signature[1024];
} device;
static const struct editor_webauthn_response response = {device.client, device.data,
							 device.public_key, device.signature};
static struct editor_passkey passkey;
static char challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES];

static void encode(const void *bytes, size_t len, char *ret_text, size_t room)
{
	sodium_bin2base64(ret_text, room, bytes, len, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

static void make_key(gnutls_pk_algorithm_t kind, unsigned bits, gnutls_sign_algorithm_t algorithm)
{
	gnutls_pubkey_t public_key;
	gnutls_datum_t der;

	gnutls_privkey_deinit(device.key);
	assert_int_equal(gnutls_privkey_init(&device.key), 0);
	assert_int_equal(gnutls_privkey_generate(device.key, kind, bits, 0), 0);
	assert_int_equal(gnutls_pubkey_init(&public_key), 0);
	assert_int_equal(gnutls_pubkey_import_privkey(public_key, device.key, 0, 0), 0);
	assert_int_equal(gnutls_pubkey_export2(public_key, GNUTLS_X509_FMT_DER, &der), 0);
	encode(der.data, der.size, device.public_key, sizeof device.public_key);
	gnutls_free(der.data);
	gnutls_pubkey_deinit(public_key);
	device.algorithm = algorithm;
}

static void respond(const char *client, const char *party_id, uint8_t flags, uint32_t counter)
{
	uint8_t message[96] = {[32] = flags, [54] = 3, 'k', 'e', 'y'};
	unsigned len = flags & 0x40 ? 58 : 37;
	gnutls_datum_t signature;

	crypto_hash_sha256(message, (const uint8_t *)party_id, strlen(party_id));
	for (int i = 0; i < 4; i++)
		message[36 - i] = (uint8_t)(counter >> 8 * i);
	crypto_hash_sha256(message + len, (const uint8_t *)client, strlen(client));
	assert_int_equal(gnutls_privkey_sign_data2(device.key, device.algorithm, 0,
						   &(gnutls_datum_t){message, len + 32},
						   &signature),
			 0);
	encode(client, strlen(client), device.client, sizeof device.client);
	encode(message, len, device.data, sizeof device.data);
	encode(signature.data, signature.size, device.signature, sizeof device.signature);
	gnutls_free(signature.data);
}

static int enrol(const char *client, uint8_t flags)
{
	respond(client, party.id, flags, 0);
	return editor_webauthn_register(&party, &response, &passkey, challenge);
}

static int sign_in(const char *client, const char *party_id, uint8_t flags, uint32_t counter)
{
	respond(client, party_id, flags, counter);
	return editor_webauthn_verify(&party, &response, &passkey, challenge);
}

static void enrol_es256(void)
{
	make_key(GNUTLS_PK_ECDSA, 256, GNUTLS_SIGN_ECDSA_SHA256);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x45), 0);
}

/* Verify an exported assertion as fedcatd does, for a challenge of zeros. */
static int verify_raw(const struct catalog_value *raw)
{
	struct node_webauthn_response data;
	int r = node_webauthn_read(catalog_value_get_text(raw, "client_data"),
				   catalog_value_get_text(raw, "authenticator_data"), party.id,
				   &data);

	if (r == 0)
		r = node_webauthn_check_client(&data, "webauthn.get", &(struct catalog_hash){{0}},
					       party.origin);
	if (r != 0)
		return r;
	return node_webauthn_verify(&data, catalog_value_get_int(raw, "algorithm", 0),
				    catalog_value_get_text(raw, "key"),
				    catalog_value_get_text(raw, "signature"), 0);
}

/* end follows the origin in the client data. */
static struct catalog_value *exported(const char *end)
{
	struct catalog_value *raw = catalog_map_new();
	char client[256], zeros[64];

	encode((uint8_t[32]){0}, 32, zeros, sizeof zeros);
	snprintf(client, sizeof client,
		 "{\"type\":\"webauthn.get\",\"challenge\":\"%s\"," ORIGIN "%s", zeros, end);
	respond(client, party.id, 0x05, 0);
	assert_int_equal(editor_webauthn_export_registration(&response, &raw), 0);
	assert_int_equal(editor_webauthn_export_assertion(&response, &raw), 0);
	return raw;
}

static void mutate_raw_assertions(void)
{
	static const char *const keys[] = {"client_data", "authenticator_data", "key", "signature"};
	unsigned seed = SEED;

	print_message("seed %u\n", seed);
	for (int i = 0; i < 200; i++) {
		struct catalog_value *raw = exported(",\"crossOrigin\":false,\"new\":1}");
		struct node_webauthn_field field;
		size_t at;

		assert_int_equal(verify_raw(raw), 0);
		assert_int_equal(
			node_webauthn_decode(catalog_value_get_text(raw, keys[i % 4]), &field), 0);
		at = (size_t)rand_r(&seed) % field.len;
		field.bytes[at] ^= (uint8_t)(1 << rand_r(&seed) % 8);
		catalog_map_value(&raw, keys[i % 4],
				  node_webauthn_encode(field.bytes, i % 7 == 0 ? at : field.len));
		assert_true(verify_raw(raw) < 0);
		catalog_value_free(raw);
	}
}

static void reads_client_data(void **state)
{
	static const struct {
		const char *end;
		int result;
	} cases[] = {{"}", 0},
		     {",\"crossOrigin\":false}", 0},
		     {",\"androidPackageName\":\"org.example.browser\"}", 0},
		     {", \"extra\": {\"crossOrigin\": true}, \"crossOrigin\": false }", 0},
		     {"", -EBADMSG},
		     {",\"crossOrigin\":false", -EBADMSG},
		     {",\"crossOrigin\":falsey}", -EBADMSG},
		     {",\"crossOrigin\":true}", -EPROTO},
		     {",\"a\":1,\"crossOrigin\":true}", -EPROTO},
		     {",\"topOrigin\":\"https://example.com\"}", -EPROTO},
		     {",\"origin\":\"https://example.com\"}", -EPROTO},
		     {",\"challenge\":\"AAAA\"}", -EPROTO}};

	(void)state;
	enrol_es256();
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *raw = exported(cases[i].end);

		assert_int_equal(verify_raw(raw), cases[i].result);
		catalog_value_free(raw);
	}
}

static void accepts_three_algorithms(void **state)
{
	static const struct {
		gnutls_pk_algorithm_t kind;
		unsigned bits;
		gnutls_sign_algorithm_t algorithm;
		int cose;
	} cases[] = {{GNUTLS_PK_ECDSA, 256, GNUTLS_SIGN_ECDSA_SHA256, -7},
		     {GNUTLS_PK_EDDSA_ED25519, 256, GNUTLS_SIGN_EDDSA_ED25519, -8},
		     {GNUTLS_PK_RSA, 2048, GNUTLS_SIGN_RSA_SHA256, -257}};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		make_key(cases[i].kind, cases[i].bits, cases[i].algorithm);
		assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x45), 0);
		assert_int_equal(passkey.algorithm, cases[i].cose);
		assert_string_equal(passkey.id, "a2V5");
		assert_int_equal(sign_in(CLIENT("get", ORIGIN ",\"crossOrigin\":false,\"new\":1"),
					 party.id, 0x1d, 0),
				 0);
		assert_string_equal(challenge, "abc");
		mutate_raw_assertions();
	}
}

static void refuses_bad_registrations(void **state)
{
	(void)state;
	enrol_es256();
	assert_int_equal(enrol(CLIENT("get", ORIGIN), 0x45), -EPROTO);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x41), -EPROTO);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x05), -EBADMSG);
	make_key(GNUTLS_PK_RSA, 1024, GNUTLS_SIGN_RSA_SHA256);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x45), -ENOTSUP);
	make_key(GNUTLS_PK_ECDSA, 384, GNUTLS_SIGN_ECDSA_SHA384);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x45), -ENOTSUP);
}

static void refuses_bad_assertions(void **state)
{
	static const char *const clients[] = {
		CLIENT("create", ORIGIN),
		CLIENT("get", "\"origin\":\"http://edit.example.org\""),
		CLIENT("get", "\"origin\":\"https://edit.example.org:8443\""),
		CLIENT("get", ORIGIN ",\"crossOrigin\":true"),
		CLIENT("get", ORIGIN ",\"topOrigin\":\"https://example.com\""),
		"{\"type\":\"webauthn.get\"," ORIGIN "}",
		"[]",
	};
	static const uint8_t flags[] = {0x01, 0x04, 0x15};

	(void)state;
	enrol_es256();
	for (size_t i = 0; i < COUNT(clients); i++)
		assert_int_equal(sign_in(clients[i], party.id, 0x05, 0), -EPROTO);
	for (size_t i = 0; i < COUNT(flags); i++)
		assert_int_equal(sign_in(CLIENT("get", ORIGIN), party.id, flags[i], 0), -EPROTO);
	assert_int_equal(sign_in(CLIENT("get", ORIGIN), "example.org", 0x05, 0), -EPROTO);
	make_key(GNUTLS_PK_ECDSA, 256, GNUTLS_SIGN_ECDSA_SHA256);
	assert_int_equal(sign_in(CLIENT("get", ORIGIN), party.id, 0x05, 0), -EKEYREJECTED);
}

static void requires_an_increasing_counter(void **state)
{
	static const struct {
		uint32_t counter;
		int result;
	} steps[] = {{0, 0},       {0, 0},          {7, 0},      {7, -ESTALE},
		     {0, -ESTALE}, {0x80000000, 0}, {8, -ESTALE}};

	(void)state;
	enrol_es256();
	for (size_t i = 0; i < COUNT(steps); i++)
		assert_int_equal(sign_in(CLIENT("get", ORIGIN), party.id, 0x05, steps[i].counter),
				 steps[i].result);
}

static void refuses_any_change(void **state)
{
	char *const fields[] = {device.client, device.data, device.signature};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	make_key(GNUTLS_PK_EDDSA_ED25519, 256, GNUTLS_SIGN_EDDSA_ED25519);
	assert_int_equal(enrol(CLIENT("create", ORIGIN), 0x45), 0);
	respond(CLIENT("get", ORIGIN), party.id, 0x05, 0);
	for (int i = 0; i < 300; i++) {
		char *field = fields[i % 3], *at = field + (size_t)rand_r(&seed) % strlen(field);
		char before = *at;

		*at = (char)(i % 7 == 0 ? 0 : before ^ 1 << rand_r(&seed) % 6);
		assert_true(editor_webauthn_verify(&party, &response, &passkey, challenge) < 0);
		*at = before;
	}
	assert_int_equal(editor_webauthn_verify(&party, &response, &passkey, challenge), 0);
}

static void uses_a_challenge_once(void **state)
{
	static struct editor_challenges challenges;
	char first[EDITOR_WEBAUTHN_CHALLENGE_BYTES];

	(void)state;
	editor_challenge_init(&challenges);
	editor_challenge_issue(&challenges, "a", 1, first);
	assert_int_equal(editor_challenge_use(&challenges, "b", 2, first), -EPROTO);
	assert_int_equal(editor_challenge_use(&challenges, "a", 2, ""), -EPROTO);
	assert_int_equal(
		editor_challenge_use(&challenges, "a", 1 + EDITOR_CHALLENGE_LIFETIME_MS, first),
		-ETIMEDOUT);
	assert_int_equal(editor_challenge_use(&challenges, "a", 2, first), 0);
	for (uint64_t now = 2; now < EDITOR_CHALLENGE_USED_MAX + 9; now++) {
		assert_int_equal(editor_challenge_use(&challenges, "a", now, first), -ETIMEDOUT);
		editor_challenge_issue(&challenges, "a", now, challenge);
		assert_int_equal(editor_challenge_use(&challenges, "a", now, challenge), 0);
	}
	editor_challenge_close(&challenges);
}

TEST_MAIN("webauthn", cmocka_unit_test(accepts_three_algorithms),
	  cmocka_unit_test(refuses_bad_registrations), cmocka_unit_test(refuses_bad_assertions),
	  cmocka_unit_test(requires_an_increasing_counter), cmocka_unit_test(refuses_any_change),
	  cmocka_unit_test(reads_client_data), cmocka_unit_test(uses_a_challenge_once))
