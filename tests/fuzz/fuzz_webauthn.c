/* The input is client data, authenticator data, a public key and a signature, each after a two-byte
 * length.  Nothing crashes, and an accepted passkey can be stored and read again. */
#include <string.h>

#include <sodium.h>

#include "tests/fuzz/target.h"
#include "tools/editor/account/record.h"
#include "tools/editor/account/webauthn.h"

#define TEXT_BYTES (2 * 65536)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct editor_webauthn_party party = {"http://localhost", "localhost"};
	static struct editor_account account = {.name = "a", .passkey_count = 1}, again;
	static char texts[4][TEXT_BYTES];
	const struct editor_webauthn_response response = {texts[0], texts[1], texts[2], texts[3]};
	char challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES];
	struct editor_passkey passkey = {0};
	struct catalog_buffer record = {0};
	size_t at = 0;

	for (size_t i = 0; i < 4; i++) {
		size_t len = size - at >= 2 ? (size_t)data[at] << 8 | data[at + 1] : 0;

		at += size - at >= 2 ? 2 : 0;
		len = len < size - at ? len : size - at;
		sodium_bin2base64(texts[i], TEXT_BYTES, data + at, len,
				  sodium_base64_VARIANT_URLSAFE_NO_PADDING);
		at += len;
	}
	if (editor_webauthn_register(&party, &response, &account.passkeys[0], challenge) == 0) {
		require(editor_record_write(&account, &record) == 0);
		require(editor_record_read(catalog_buffer_span(&record), &again) == 0);
		require(strcmp(again.passkeys[0].key, response.key) == 0);
		catalog_buffer_close(&record);
	}
	memcpy(passkey.key, response.key, strnlen(response.key, sizeof passkey.key - 1));
	(void)editor_webauthn_verify(&party, &response, &passkey, challenge); /* either result */
	(void)editor_record_read((struct catalog_span){data, size}, &again);
	return 0;
}
