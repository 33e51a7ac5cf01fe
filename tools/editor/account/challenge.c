#include "tools/editor/account/challenge.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/count.h"

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

void editor_challenge_init(struct editor_challenges *challenges)
{
	*challenges = (struct editor_challenges){.mutex = PTHREAD_MUTEX_INITIALIZER};
	randombytes_buf(challenges->key, sizeof challenges->key);
}

void editor_challenge_close(struct editor_challenges *challenges)
{
	pthread_mutex_destroy(&challenges->mutex);
	sodium_memzero(challenges->key, sizeof challenges->key);
}

static void sign(const struct editor_challenges *challenges, const char *browser,
		 struct editor_challenge *challenge)
{
	crypto_generichash_state state;

	crypto_generichash_init(&state, challenges->key, sizeof challenges->key,
				sizeof challenge->mac);
	crypto_generichash_update(&state, (uint8_t *)challenge,
				  offsetof(struct editor_challenge, mac));
	crypto_generichash_update(&state, (const uint8_t *)browser, strlen(browser));
	crypto_generichash_final(&state, challenge->mac, sizeof challenge->mac);
}

void editor_challenge_issue(const struct editor_challenges *challenges, const char *browser,
			    uint64_t now_ms, char ret_text[EDITOR_WEBAUTHN_CHALLENGE_BYTES])
{
	struct editor_challenge challenge = {.expires_ms = now_ms + EDITOR_CHALLENGE_LIFETIME_MS};

	randombytes_buf(challenge.nonce, sizeof challenge.nonce);
	sign(challenges, browser, &challenge);
	sodium_bin2base64(ret_text, EDITOR_WEBAUTHN_CHALLENGE_BYTES, (uint8_t *)&challenge,
			  sizeof challenge, BASE64);
}

static int remember(struct editor_challenges *challenges, const struct editor_challenge *challenge)
{
	struct editor_challenge *slot = &challenges->used[challenges->next];

	if (challenge->expires_ms <= challenges->forgotten_ms)
		return -ETIMEDOUT;
	for (size_t i = 0; i < COUNT(challenges->used); i++)
		if (memcmp(challenges->used[i].nonce, challenge->nonce, sizeof challenge->nonce) ==
		    0)
			return -ETIMEDOUT;
	if (slot->expires_ms > challenges->forgotten_ms)
		challenges->forgotten_ms = slot->expires_ms;
	*slot = *challenge;
	challenges->next = (challenges->next + 1) % COUNT(challenges->used);
	return 0;
}

int editor_challenge_use(struct editor_challenges *challenges, const char *browser, uint64_t now_ms,
			 const char *text)
{
	struct editor_challenge given, expected;
	size_t len = 0;
	int r;

	if (sodium_base642bin((uint8_t *)&given, sizeof given, text, strlen(text), NULL, &len, NULL,
			      BASE64) != 0 ||
	    len != sizeof given)
		return -EPROTO;
	expected = given;
	sign(challenges, browser, &expected);
	if (sodium_memcmp(given.mac, expected.mac, sizeof given.mac) != 0)
		return -EPROTO;
	if (now_ms >= given.expires_ms)
		return -ETIMEDOUT;
	pthread_mutex_lock(&challenges->mutex);
	r = remember(challenges, &given);
	pthread_mutex_unlock(&challenges->mutex);
	return r;
}
