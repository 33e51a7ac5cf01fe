/* tools/editor/account/challenge.h - single-use challenges for passkeys.
 *
 * A challenge carries its time and a MAC, so issuing one stores nothing and visitors cannot fill a
 * table.  Only challenges that were used successfully are remembered.  A restart ends them all.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_CHALLENGE_H
#define TOOLS_EDITOR_ACCOUNT_CHALLENGE_H

#include <pthread.h>
#include <stdint.h>

#include "tools/editor/account/webauthn.h"

#define EDITOR_CHALLENGE_LIFETIME_MS (10 * 60 * 1000)
#define EDITOR_CHALLENGE_USED_MAX    1024

struct editor_challenges {
	pthread_mutex_t mutex;
	uint8_t key[32];
	struct editor_challenge {
		uint64_t expires_ms;
		uint8_t nonce[16], mac[24];
	} used[EDITOR_CHALLENGE_USED_MAX];
	size_t next;
	uint64_t forgotten_ms; /* challenges that expire by this time may have left the table */
};

void editor_challenge_init(struct editor_challenges *challenges);
void editor_challenge_close(struct editor_challenges *challenges);

/* Make a challenge in base64url for one browser, which its form token identifies. */
void editor_challenge_issue(const struct editor_challenges *challenges, const char *browser,
			    uint64_t now_ms, char ret_text[EDITOR_WEBAUTHN_CHALLENGE_BYTES]);

/* Use up a challenge.  Returns 0, -EPROTO if it was not issued to this browser, -ETIMEDOUT if it
 * has expired or was used before. */
int editor_challenge_use(struct editor_challenges *challenges, const char *browser, uint64_t now_ms,
			 const char *text);

#endif
