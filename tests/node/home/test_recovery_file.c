#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gossip/random.h"
#include "node/home/keyfile.h"
#include "node/home/recovery_file.h"

/* Written by signer.js, with the passphrase below in NFC. */
static const char browser[] =
	"{\n"
	"  \"format\": \"fedcat-recovery\",\n"
	"  \"version\": 1,\n"
	"  \"federation\": \"abababababababababababababababababababababababababababababababab\",\n"
	"  \"member\": \"ngo\",\n"
	"  \"publicKey\": \"6f80ad1eae8a3732184d4e4f68610bc14b58440c451d62dee16570e9e6d8a56d\",\n"
	"  \"iterations\": 600000,\n"
	"  \"salt\": \"WRoF9HXoIFZoUtLxIEhHYw==\",\n"
	"  \"iv\": \"LoOfyuZPZAyVdDHc\",\n"
	"  \"ciphertext\": \"Tzvj5fMmzDmMzBYRj7d0AjPlcRmADe0zXExnBZ+NepH5QYNQ9toYEF6nb3WyWopz\"\n"
	"}\n";
static const struct node_passphrase decomposed = {14, "cafe\xcc\x81 au lait"};

static int parse(const void *bytes, size_t len, struct node_recovery_file *ret_file)
{
	return node_recovery_file_parse("file", (struct catalog_span){bytes, len}, ret_file, NULL);
}

static bool is_same(const struct node_recovery_file *a, const struct node_recovery_file *b)
{
	return catalog_hash_equal(&a->federation, &b->federation) &&
	       strcmp(a->member, b->member) == 0 && memcmp(&a->key, &b->key, sizeof a->key) == 0 &&
	       a->iterations == b->iterations && memcmp(a->salt, b->salt, sizeof a->salt) == 0 &&
	       memcmp(a->iv, b->iv, sizeof a->iv) == 0 &&
	       memcmp(a->ciphertext, b->ciphertext, sizeof a->ciphertext) == 0;
}

static void test_opens_a_file_from_the_signer(void **state)
{
	struct node_recovery_file file;
	struct catalog_secret secret;
	struct catalog_key key;

	(void)state;
	assert_int_equal(parse(browser, strlen(browser), &file), 0);
	assert_int_equal(node_recovery_file_open("file", &file, &decomposed, &secret, NULL), 0);
	node_keyfile_public(&secret, &key);
	assert_memory_equal(&key, &file.key, sizeof key);
}

static void test_reads_what_text_editors_save(void **state)
{
	static const char *const marks[] = {"\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"};
	struct node_recovery_file expected, file;

	(void)state;
	assert_int_equal(parse(browser, strlen(browser), &expected), 0);
	for (size_t form = 0; form < 3; form++) {
		char text[4 * sizeof browser] = {0};
		size_t len = strlen(marks[form]), width = form == 0 ? 1 : 2;

		memcpy(text, marks[form], len);
		for (const char *c = browser; *c != '\0'; c++, len += width) {
			if (*c == '\n') {
				text[len + (form == 2)] = '\r';
				len += width;
			}
			text[len + (form == 2)] = *c;
		}
		assert_true(node_recovery_file_is((struct catalog_span){(uint8_t *)text, len}));
		assert_int_equal(parse(text, len, &file), 0);
		assert_true(is_same(&file, &expected));
	}
}

static void test_refuses_invalid_fields(void **state)
{
	static const struct {
		const char *field;
		int error;
	} cases[] = {
		{"\"version\": 2", -EPROTONOSUPPORT},
		{"\"version\": \"1\"", -EBADMSG},
		{"\"format\": \"other\"", -EBADMSG},
		{"\"iterations\": 99999", -EBADMSG},
		{"\"iterations\": 10000001", -EBADMSG},
		{"\"member\": \"\\u001b[2J\"", -EBADMSG},
		{"\"member\": \"ngo\\u0000x\"", -EBADMSG},
		{"\"salt\": \"AAAA\"", -EBADMSG},
		{"\"iv\": null", -EBADMSG},
		{"\"federation\": \"ab\"", -EBADMSG},
		{"\"iterations\": 10000000", 0},
		{"\"later\": [1]", 0},
	};
	struct node_recovery_file file;
	char text[2 * sizeof browser];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		/* The last value of a repeated key counts. */
		int len = snprintf(text, sizeof text, "%.*s, %s}", (int)strlen(browser) - 2,
				   browser, cases[i].field);

		assert_int_equal(parse(text, (size_t)len, &file), cases[i].error);
	}
	for (size_t len = 0; len < strlen(browser) - 1; len++)
		assert_int_equal(parse(browser, len, &file), -EBADMSG);
}

/* A random file opens with its passphrase, and no longer after one bit of it or of the passphrase
 * has changed. */
static void test_random_files_round_trip_and_detect_changes(void **state)
{
	const char *given = getenv("RECOVERY_SEED");
	uint64_t seed = given != NULL ? strtoull(given, NULL, 10) : 42;
	struct gossip_random random = {seed};

	(void)state;
	printf("RECOVERY_SEED=%llu\n", (unsigned long long)seed);
	for (size_t round = 0; round < 70; round++) {
		struct node_recovery_file file = {.member = "ngo"};
		struct node_passphrase passphrase = {.len = 1 + gossip_random_next(&random) %
									NODE_PASSPHRASE_BYTES_MAX};
		struct node_recovery_file read;
		struct catalog_secret secret, opened;
		struct catalog_buffer text = {0};
		const struct {
			void *bytes;
			size_t len;
		} parts[] = {{passphrase.bytes, passphrase.len},
			     {&read.federation, 32},
			     {read.member, 3},
			     {&read.key, 32},
			     {read.salt, 16},
			     {read.iv, 12},
			     {read.ciphertext, 48}};
		size_t part = round % 7, at = gossip_random_next(&random) % parts[part].len;

		for (size_t i = 0; i < passphrase.len; i++)
			passphrase.bytes[i] = (char)(' ' + gossip_random_next(&random) % 95);
		file.federation.bytes[round % 32] = (uint8_t)gossip_random_next(&random);
		node_keyfile_generate(&secret);
		file.iterations = 2; /* for speed; only the parser has a minimum */
		assert_int_equal(node_recovery_file_seal(&file, &secret, &passphrase, NULL), 0);
		file.iterations = NODE_RECOVERY_FILE_ITERATIONS_MIN;
		assert_int_equal(node_recovery_file_format(&file, &text), 0);
		assert_int_equal(parse(text.bytes, text.len, &read), 0);
		assert_true(is_same(&file, &read));
		read.iterations = 2;
		assert_int_equal(node_recovery_file_open("f", &read, &passphrase, &opened, NULL),
				 0);
		assert_memory_equal(&opened, &secret, sizeof secret);
		((uint8_t *)parts[part].bytes)[at] ^= 1;
		assert_int_equal(node_recovery_file_open("f", &read, &passphrase, &opened, NULL),
				 parts[part].bytes == &read.key ? -EBADMSG : -EKEYREJECTED);
		catalog_buffer_close(&text);
	}
}

static void test_refuses_a_passphrase_that_is_not_utf8(void **state)
{
	static const struct node_passphrase latin1 = {12, "caf\xe9 au lait"};
	struct node_recovery_file file;
	struct catalog_secret secret;

	(void)state;
	assert_int_equal(parse(browser, strlen(browser), &file), 0);
	assert_int_equal(node_recovery_file_open("file", &file, &latin1, &secret, NULL), -EINVAL);
}

TEST_MAIN("node/recovery_file", cmocka_unit_test(test_opens_a_file_from_the_signer),
	  cmocka_unit_test(test_reads_what_text_editors_save),
	  cmocka_unit_test(test_refuses_invalid_fields),
	  cmocka_unit_test(test_random_files_round_trip_and_detect_changes),
	  cmocka_unit_test(test_refuses_a_passphrase_that_is_not_utf8))
