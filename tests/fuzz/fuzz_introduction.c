/* No message passes as an introduction without the member's signature. */
#include <errno.h>

#include <sodium.h>

#include "gossip/introduction.h"
#include "tests/founder.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct catalog_node_key node_key = {{1}};
	static struct catalog_charter *charter;
	struct gossip_introduction introduction;
	int r;

	if (charter == NULL) {
		static struct catalog_member member = {
			.name = "ngo", .title = "NGO", .country = "MW", .sector = "water"};
		struct catalog_secret secret;

		require(sodium_init() >= 0);
		require(crypto_sign_seed_keypair(member.key.bytes, secret.bytes, node_key.bytes) ==
			0);
		/* The corpus is signed for this federation. */
		charter = founder_edition(1, "Test", &member, 1, &secret);
		require(charter != NULL);
	}
	r = gossip_introduction_read(charter, (struct catalog_span){data, size}, &node_key,
				     &introduction);
	require(r == -EBADMSG || r == -EKEYREJECTED);
	return 0;
}
