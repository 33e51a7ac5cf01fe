/* tests/sim/crypto_cache.c - caches successful signature checks, which every simulated node would
 * otherwise repeat.  The linker inserts it in front of libsodium. */
#include <stdint.h>
#include <string.h>

#include <sodium.h>

#define SLOTS        65536
#define DIGEST_BYTES 16

typedef int verify_function(const unsigned char *signature, const unsigned char *message,
			    unsigned long long len, const unsigned char *key);

verify_function crypto_cache_real __asm__("__real_crypto_sign_verify_detached");
verify_function crypto_cache_verify __asm__("__wrap_crypto_sign_verify_detached");

int crypto_cache_verify(const unsigned char *signature, const unsigned char *message,
			unsigned long long len, const unsigned char *key)
{
	static uint8_t verified[SLOTS][DIGEST_BYTES];
	crypto_generichash_state state;
	uint8_t digest[DIGEST_BYTES], *slot;

	crypto_generichash_init(&state, NULL, 0, sizeof digest);
	crypto_generichash_update(&state, signature, crypto_sign_BYTES);
	crypto_generichash_update(&state, key, crypto_sign_PUBLICKEYBYTES);
	crypto_generichash_update(&state, message, len);
	crypto_generichash_final(&state, digest, sizeof digest);
	slot = verified[digest[0] << 8 | digest[1]];
	if (memcmp(slot, digest, sizeof digest) == 0)
		return 0;
	if (crypto_cache_real(signature, message, len, key) != 0)
		return -1;
	memcpy(slot, digest, sizeof digest);
	return 0;
}
