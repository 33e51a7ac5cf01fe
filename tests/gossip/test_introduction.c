#include "tests/test.h"

#include <errno.h>

#include <sodium.h>

#include "gossip/introduction.h"
#include "tests/founder.h"

#define NOW_S 1800000000

static const struct catalog_node_key node_key = {{1}}, other_node_key = {{2}};

/* A federation of the members 0 and 1, whose keys depend on the seed. */
static struct catalog_charter *found(const char *name, uint8_t seed,
				     struct catalog_secret *ret_secret)
{
	static struct catalog_member members[] = {
		{.index = 0, .name = "a", .title = "A", .country = "MW", .sector = "water"},
		{.index = 1, .name = "b", .title = "B", .country = "MW", .sector = "water"}};
	struct catalog_charter *charter;

	assert_true(sodium_init() >= 0);
	for (int i = 1; i >= 0; i--)
		assert_int_equal(crypto_sign_seed_keypair(members[i].key.bytes, ret_secret->bytes,
							  (uint8_t[32]){seed, (uint8_t)i}),
				 0);
	charter = founder_charter(name, members, 2, ret_secret);
	assert_non_null(charter);
	return charter;
}

static void test_is_bound_to_the_node_key_federation_and_every_bit(void **state)
{
	struct catalog_secret secret;
	struct catalog_charter *charter = found("One", 1, &secret);
	struct catalog_charter *other = found("Two", 1, &secret);
	struct gossip_introduction read;
	struct catalog_buffer message = {0};
	struct catalog_span span;

	(void)state;
	assert_int_equal(gossip_introduction_write(charter, 0, &secret, &node_key, NOW_S, &message),
			 0);
	span = catalog_buffer_span(&message);
	assert_int_equal(gossip_introduction_read(charter, span, &node_key, &read), 0);
	assert_int_equal(gossip_introduction_read(charter, span, &other_node_key, &read),
			 -EKEYREJECTED);
	assert_int_equal(gossip_introduction_read(other, span, &node_key, &read), -EKEYREJECTED);
	for (size_t bit = 0; bit < 8 * message.len; bit++) {
		message.bytes[bit / 8] ^= (uint8_t)(1 << bit % 8);
		assert_int_not_equal(gossip_introduction_read(charter, span, &node_key, &read), 0);
		message.bytes[bit / 8] ^= (uint8_t)(1 << bit % 8);
	}
	catalog_buffer_close(&message);
	catalog_charter_free(other);
	catalog_charter_free(charter);
}

static void test_is_valid_for_one_member_and_key_for_a_day(void **state)
{
	const int64_t day_s = GOSSIP_INTRODUCTION_VALID_S;
	struct catalog_secret secret;
	struct catalog_charter *charter = found("One", 1, &secret);
	struct catalog_charter *rekeyed = found("One", 2, &secret);
	const struct gossip_introduction one = {0, catalog_charter_member(charter, 0)->key, NOW_S};

	(void)state;
	assert_true(gossip_introduction_is_valid(&one, charter, 0, NOW_S + day_s - 1));
	assert_true(gossip_introduction_is_valid(&one, charter, 0, NOW_S - day_s + 1));
	assert_false(gossip_introduction_is_valid(&one, charter, 0, NOW_S + day_s));
	assert_false(gossip_introduction_is_valid(&one, charter, 0, NOW_S - day_s));
	assert_false(gossip_introduction_is_valid(&one, charter, 1, NOW_S));
	assert_false(gossip_introduction_is_valid(&one, rekeyed, 0, NOW_S));
	catalog_charter_free(rekeyed);
	catalog_charter_free(charter);
}

TEST_MAIN("gossip/introduction",
	  cmocka_unit_test(test_is_bound_to_the_node_key_federation_and_every_bit),
	  cmocka_unit_test(test_is_valid_for_one_member_and_key_for_a_day))
