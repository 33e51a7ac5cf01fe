/* Repeats the signer's entries with the C publisher, and prints the size and root after each batch.
 * Each line of the input is `VERB ID TIME SALT BODY`, with the last two in hexadecimal. */
#include "tests/scratch.h"
#include "tests/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"

static struct catalog_charter *make_charter(struct catalog_secret *ret_secret)
{
	struct catalog_member member = {
		.name = "ngo", .title = "Water Network", .country = "MW", .sector = "statistics"};
	const struct catalog_founding founding = {.name = "Test",
						  .members = &member,
						  .member_count = 1,
						  .council = &member.key,
						  .council_count = 1,
						  .threshold = 1};
	struct catalog_buffer amendment = {0};
	struct catalog_charter *charter = NULL;

	assert_int_equal(crypto_sign_keypair(member.key.bytes, ret_secret->bytes), 0);
	assert_int_equal(catalog_founding_sign(&founding, ret_secret, 1, &amendment, NULL), 0);
	assert_int_equal(catalog_charter_new(catalog_buffer_span(&amendment), &charter), 0);
	catalog_buffer_close(&amendment);
	return charter;
}

static void print_root(struct catalog_store *store)
{
	char root[CATALOG_HASH_HEX_BYTES];
	struct catalog_log_status status;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_log_status(txn, 0, &status), 0);
	catalog_store_end(txn);
	catalog_hash_to_hex(&status.root, root);
	printf("%" PRIu64 " %s\n", status.size, root);
}

static struct catalog_span next_bytes(uint8_t *bytes, size_t len_max)
{
	const char *hex = strtok(NULL, " \n");
	size_t len = 0;

	assert_int_equal(sodium_hex2bin(bytes, len_max, hex, strlen(hex), NULL, &len, NULL), 0);
	return (struct catalog_span){bytes, len};
}

static int apply(struct catalog_publisher *publisher, char *line)
{
	static uint8_t bytes[CATALOG_ENTRY_BYTES_MAX];
	uint8_t salt_bytes[CATALOG_ENTRY_SALT_BYTES];
	const char *verb = strtok(line, " "), *id = strtok(NULL, " ");
	int64_t time_s = strtoll(strtok(NULL, " "), NULL, 10);
	const uint8_t *salt = next_bytes(salt_bytes, sizeof salt_bytes).bytes;
	struct catalog_span body = next_bytes(bytes, sizeof bytes);
	enum catalog_publisher_outcome outcome;
	struct catalog_value *value = NULL;
	bool erased;
	int r;

	if (strcmp(verb, "flush") == 0)
		return catalog_publisher_flush(publisher, time_s, salt);
	if (strcmp(verb, "details") == 0)
		return catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER, id, body, time_s,
						salt, &outcome);
	assert_int_equal(catalog_value_decode(body, &value), 0);
	if (strcmp(verb, "withdraw") == 0)
		r = catalog_publisher_withdraw(publisher, id,
					       catalog_value_get_bool(value, "erase")
						       ? CATALOG_PUBLISHER_ERASE
						       : CATALOG_PUBLISHER_WITHDRAW,
					       catalog_value_get(value, "reason") != NULL
						       ? catalog_value_get_text(value, "reason")
						       : NULL,
					       time_s, salt);
	else
		r = catalog_publisher_put_erasing(publisher, id, value, time_s, salt, &outcome,
						  strcmp(verb, "put") == 0 ? NULL : &erased);
	catalog_value_free(value);
	return r;
}

int main(void)
{
	struct catalog_publisher *publisher = NULL;
	struct catalog_charter *charter;
	struct catalog_store *store;
	struct catalog_secret secret;
	char dir[SCRATCH_BYTES], *line = NULL;
	size_t capacity = 0;

	assert_true(sodium_init() >= 0);
	charter = make_charter(&secret);
	store = scratch_store(dir, 1);
	assert_int_equal(catalog_publisher_new(store, charter, 0, &secret, &publisher), 0);
	while (getline(&line, &capacity, stdin) > 0) {
		assert_int_equal(apply(publisher, line), 0);
		if (strncmp(line, "flush", 5) == 0)
			print_root(store);
	}
	free(line);
	catalog_publisher_free(publisher);
	catalog_charter_free(charter);
	scratch_end(dir, store);
	return 0;
}
