/* The input is client data, authenticator data, a raw key and a raw signature, each after a
 * two-byte length.  Nothing crashes, and no signature is valid for two messages. */
#include <sodium.h>

#include "node/officer/webauthn.h"
#include "tests/fuzz/target.h"

#define TEXT_BYTES (2 * 65536)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const int algorithms[] = {NODE_WEBAUTHN_ES256, NODE_WEBAUTHN_EDDSA,
					 NODE_WEBAUTHN_RS256};
	static const struct catalog_hash challenge;
	static char texts[4][TEXT_BYTES];
	struct node_webauthn_response response, changed;
	struct catalog_span id;
	size_t at = 0;

	for (size_t i = 0; i < 4; i++) {
		size_t len = size - at >= 2 ? (size_t)data[at] << 8 | data[at + 1] : 0;

		at += size - at >= 2 ? 2 : 0;
		len = len < size - at ? len : size - at;
		sodium_bin2base64(texts[i], TEXT_BYTES, data + at, len,
				  sodium_base64_VARIANT_URLSAFE_NO_PADDING);
		at += len;
	}
	if (node_webauthn_read(texts[0], texts[1], "localhost", &response) != 0)
		return 0;
	if (node_webauthn_credential(&response, &id) == 0)
		require(id.bytes + id.len <= response.data.bytes + response.data.len);
	require(node_webauthn_check_client(&response, "webauthn.get", &challenge,
					   "http://localhost") != 0 ||
		node_webauthn_check_client(&response, "webauthn.get", &challenge, "http://local") !=
			0);
	changed = response;
	changed.data.bytes[changed.data.len] ^= 1;
	for (size_t i = 0; i < 3; i++)
		require(node_webauthn_verify(&response, algorithms[i], texts[2], texts[3], 0) !=
				0 ||
			node_webauthn_verify(&changed, algorithms[i], texts[2], texts[3], 0) != 0);
	return 0;
}
