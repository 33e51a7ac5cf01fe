/* The bodies of remarks.  REMARK_SEED selects the seed. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/ledger/council/remark.h"

#define RUNS 2000

static void test_malformed(void **state)
{
	static const char *const bodies[] = {
		"\xc0",                 /* cleared */
		"\x93\x03\xa1x\xa0",    /* unknown role */
		"\x93\x02\xa0\xa0",     /* an objection without text */
		"\x93\x02\xa1x\xa1-",   /* an objection with marks */
		"\x93\x01\xa1x\xa1?",   /* unknown mark */
		"\x93\x01\xa1\x1b\xa0", /* control character */
		"\x93\x01\xa1\xff\xa0", /* not UTF-8 */
		"\x93\x01\xa1x\xa0\xc0",
		"\x92\x01\xa1x",
	};
	struct catalog_remark remark;

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct catalog_span body = {(const uint8_t *)bodies[i], strlen(bodies[i])};

		assert_int_equal(catalog_remark_decode(body, &remark), -EBADMSG);
	}
}

/* A length that is often at the limit, or just beyond it. */
static size_t pick_length(unsigned *seed, size_t limit)
{
	size_t number = (size_t)rand_r(seed);

	return rand_r(seed) % 2 == 0 ? limit - 1 + number % 3 : number % limit;
}

static void check_random(unsigned *seed)
{
	char text[CATALOG_REMARK_TEXT_BYTES_MAX + 2] = "", marks[CATALOG_REMARK_MARKS_MAX + 2] = "";
	size_t len = pick_length(seed, CATALOG_REMARK_TEXT_BYTES_MAX);
	size_t count = pick_length(seed, CATALOG_REMARK_MARKS_MAX);
	bool fits = len <= CATALOG_REMARK_TEXT_BYTES_MAX && count <= CATALOG_REMARK_MARKS_MAX;
	struct catalog_buffer packed = {0}, encoded = {0};
	struct catalog_remark remark;

	for (size_t i = 0; i < len; i++)
		text[i] = "ab <&\n\t"[rand_r(seed) % 7];
	for (size_t i = 0; i < count; i++)
		marks[i] = "ci-"[rand_r(seed) % 3];
	assert_int_equal(catalog_buffer_append(&packed, "\x93\x01", 2), 0);
	assert_int_equal(catalog_pack_text(&packed, text), 0);
	assert_int_equal(catalog_pack_text(&packed, marks), 0);
	assert_int_equal(catalog_remark_encode(CATALOG_REMARK_REASON, text, marks, &encoded),
			 fits ? 0 : -EINVAL);
	assert_int_equal(catalog_remark_decode(catalog_buffer_span(&packed), &remark),
			 fits ? 0 : -EBADMSG);
	if (fits) {
		assert_string_equal(remark.text, text);
		assert_string_equal(remark.marks, marks);
		assert_int_equal(encoded.len, packed.len);
		assert_memory_equal(encoded.bytes, packed.bytes, packed.len);
	}
	packed.len = (size_t)rand_r(seed) % packed.len;
	assert_int_equal(catalog_remark_decode(catalog_buffer_span(&packed), &remark), -EBADMSG);
	catalog_buffer_close(&packed);
	catalog_buffer_close(&encoded);
}

static void test_random(void **state)
{
	const char *given = getenv("REMARK_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;

	(void)state;
	print_message("seed %u\n", seed);
	for (unsigned run = 0; run < RUNS; run++)
		check_random(&seed);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_malformed),
		cmocka_unit_test(test_random),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
