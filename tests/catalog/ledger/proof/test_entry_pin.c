#include "tests/test.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/ledger/proof/entry_pin.h"

#define EMPTY_LEAF "6e340b9cffb37a989ca544e6bb780a2c" /* the start of SHA-256(0x00) */

constexpr uint64_t SEED = 20270110;
constexpr size_t ROUNDS = 2000;

static uint64_t next(uint64_t *random)
{
	*random ^= *random << 13;
	*random ^= *random >> 7;
	*random ^= *random << 17;
	return *random;
}

static void test_a_pin_has_the_number_and_the_leaf_hash(void **state)
{
	static const char url[] = "134-" EMPTY_LEAF "&lang=fr";
	const struct catalog_span empty = {(const uint8_t *)"", 0};
	char text[CATALOG_ENTRY_PIN_BYTES];
	struct catalog_entry_pin pin;

	(void)state;
	assert_string_equal(catalog_entry_pin_write(133, empty, text), "134-" EMPTY_LEAF);
	assert_int_equal(catalog_entry_pin_read(url, strcspn(url, "&"), &pin), 0);
	assert_int_equal(pin.number, 134);
	assert_string_equal(pin.hash, EMPTY_LEAF);
	assert_int_equal(catalog_entry_pin_read(url, 3, &pin), 0);
	assert_string_equal(pin.hash, "");
	assert_true(catalog_entry_pin_matches(pin.hash, empty));
}

static void test_other_text_is_refused(void **state)
{
	static const char *const texts[] = {
		"",
		"0",
		"-1",
		"+1",
		"1 ",
		"1-",
		"1234567890123456789",
		"-" EMPTY_LEAF,
		"0-" EMPTY_LEAF,
		"1_" EMPTY_LEAF,
		"1-" EMPTY_LEAF "0",
		"1-6e340b9cffb37a989ca544e6bb780a2",
		"1-6e340b9cffb37a989ca544e6bb780a2g",
	};
	struct catalog_entry_pin pin;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		if (catalog_entry_pin_read(texts[i], strlen(texts[i]), &pin) != -EINVAL)
			fail_msg("accepted: %s", texts[i]);
}

static void test_a_pin_matches_only_its_entry(void **state)
{
	uint64_t random = SEED;

	(void)state;
	printf("seed %" PRIu64 "\n", SEED);
	for (size_t round = 0; round < ROUNDS; round++) {
		uint64_t index = next(&random) >> (5 + round % 59);
		uint8_t bytes[100];
		struct catalog_span entry = {bytes, 1 + next(&random) % sizeof bytes};
		char text[CATALOG_ENTRY_PIN_BYTES];
		struct catalog_entry_pin pin;

		for (size_t i = 0; i < sizeof bytes; i++)
			bytes[i] = (uint8_t)next(&random);
		(void)catalog_entry_pin_write(index, entry, text);
		for (size_t i = 0; text[i] != '\0'; i++)
			if (next(&random) % 2 == 0)
				text[i] = (char)toupper((unsigned char)text[i]);
		assert_int_equal(catalog_entry_pin_read(text, strlen(text), &pin), 0);
		assert_int_equal(pin.number, index + 1);
		assert_true(catalog_entry_pin_matches(pin.hash, entry));
		bytes[next(&random) % entry.len] ^= (uint8_t)(1u << next(&random) % 8);
		assert_false(catalog_entry_pin_matches(pin.hash, entry));
	}
}

TEST_MAIN("entry_pin", cmocka_unit_test(test_a_pin_has_the_number_and_the_leaf_hash),
	  cmocka_unit_test(test_other_text_is_refused),
	  cmocka_unit_test(test_a_pin_matches_only_its_entry))
