/* The MessagePack reader, against msgpack-c as an independent implementation. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include <msgpack.h>

#include "catalog/base/unpack.h"

#define SPAN(text) ((struct catalog_span){(const uint8_t *)(text), sizeof(text) - 1})

static void compare_typed(struct catalog_span bytes, const msgpack_object *object)
{
	bool is_positive = object->type == MSGPACK_OBJECT_POSITIVE_INTEGER;
	struct catalog_unpack in = catalog_unpack_of(bytes);
	uint64_t number = catalog_unpack_unsigned(&in, UINT64_MAX);
	struct catalog_span span;
	size_t count;

	assert_int_equal(catalog_unpack_done(&in), is_positive);
	assert_int_equal(number, is_positive ? object->via.u64 : 0);
	in = catalog_unpack_of(bytes);
	number = (uint64_t)catalog_unpack_int(&in);
	assert_int_equal(catalog_unpack_done(&in),
			 object->type == MSGPACK_OBJECT_NEGATIVE_INTEGER ||
				 (is_positive && object->via.u64 <= INT64_MAX));
	assert_int_equal(number, in.is_bad ? 0 : object->via.u64);
	in = catalog_unpack_of(bytes);
	span = catalog_unpack_str(&in);
	assert_int_equal(catalog_unpack_done(&in), object->type == MSGPACK_OBJECT_STR);
	assert_int_equal(span.len, in.is_bad ? 0 : object->via.str.size);
	in = catalog_unpack_of(bytes);
	span = catalog_unpack_bin(&in);
	assert_int_equal(catalog_unpack_done(&in), object->type == MSGPACK_OBJECT_BIN);
	assert_int_equal(span.len, in.is_bad ? 0 : object->via.bin.size);
	in = catalog_unpack_of(bytes);
	assert_int_equal(catalog_unpack_is_array(&in), object->type == MSGPACK_OBJECT_ARRAY);
	count = catalog_unpack_array(&in, SIZE_MAX);
	assert_int_equal(!in.is_bad, object->type == MSGPACK_OBJECT_ARRAY);
	assert_int_equal(count, in.is_bad ? 0 : object->via.array.size);
	in = catalog_unpack_of(bytes);
	count = catalog_unpack_map(&in, SIZE_MAX);
	assert_int_equal(!in.is_bad, object->type == MSGPACK_OBJECT_MAP);
	assert_int_equal(count, in.is_bad ? 0 : object->via.map.size);
	in = catalog_unpack_of(bytes);
	assert_int_equal(catalog_unpack_nil(&in), object->type == MSGPACK_OBJECT_NIL);
}

static void compare(struct catalog_span bytes)
{
	msgpack_unpacked unpacked;
	size_t used = 0, len = 0;
	bool is_valid;

	msgpack_unpacked_init(&unpacked);
	is_valid = msgpack_unpack_next(&unpacked, (const char *)bytes.bytes, bytes.len, &used) ==
		   MSGPACK_UNPACK_SUCCESS;
	assert_int_equal(catalog_unpack_measure(bytes, &len), is_valid ? 0 : -EBADMSG);
	assert_int_equal(catalog_unpack_check(bytes, NULL) == 0, is_valid && used == bytes.len);
	if (is_valid) {
		assert_int_equal(len, used);
		compare_typed((struct catalog_span){bytes.bytes, len}, &unpacked.data);
	}
	msgpack_unpacked_destroy(&unpacked);
}

static void test_every_type_and_truncation_is_read_as_by_msgpack_c(void **state)
{
	/* What follows the type byte: small lengths in each width, then the integer limits. */
	static const uint8_t tails[][8] = {{0},
					   {3, 1, 2, 3},
					   {0, 3, 1, 2, 3},
					   {0, 0, 0, 3, 1, 2, 3},
					   {0, 0, 0, 1, 0xc1},
					   {0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff},
					   {0x80},
					   {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}};
	uint8_t bytes[40] = {0};

	(void)state;
	for (unsigned tag = 0; tag <= 0xff; tag++) {
		for (size_t i = 0; i < sizeof tails / sizeof *tails; i++) {
			/* msgpack-c would allocate gigabytes for these counts. */
			if (tag >= 0xdc && tag <= 0xdf && (tails[i][0] > 0 || tails[i][1] > 0))
				continue;
			bytes[0] = (uint8_t)tag;
			memcpy(bytes + 1, tails[i], sizeof tails[i]);
			for (size_t len = 1; len <= sizeof bytes; len++)
				compare((struct catalog_span){bytes, len});
		}
	}
}

static void test_counts_beyond_the_input_are_refused(void **state)
{
	size_t values = 0;

	(void)state;
	assert_int_equal(catalog_unpack_check(SPAN("\xdd\xff\xff\xff\xff"), NULL), -EBADMSG);
	assert_int_equal(catalog_unpack_check(SPAN("\xdf\x80\0\0\0\1\1"), NULL), -EBADMSG);
	assert_int_equal(catalog_unpack_check(SPAN(""), NULL), -EBADMSG);
	assert_int_equal(catalog_unpack_check(SPAN("\xde\0\1\1\xdc\0\2\1\2"), &values), 0);
	assert_int_equal(values, 5);
}

static void test_only_the_strict_number_refuses_a_signed_encoding(void **state)
{
	struct catalog_unpack in = catalog_unpack_of(SPAN("\xd0\5\xd0\5"));

	(void)state;
	assert_int_equal(catalog_unpack_unsigned(&in, 5), 5);
	assert_int_equal(catalog_unpack_number(&in, 5), 0);
	assert_true(in.is_bad);
}

static void test_a_bad_reader_stays_bad(void **state)
{
	struct catalog_unpack in = catalog_unpack_of(SPAN("\x92\6\1"));

	(void)state;
	catalog_unpack_tuple(&in, 2);
	assert_int_equal(catalog_unpack_unsigned(&in, 5), 0);
	catalog_unpack_require(&in, true);
	assert_int_equal(catalog_unpack_unsigned(&in, 5), 0);
	assert_false(catalog_unpack_done(&in));
}

static void test_a_truncated_bin_yields_its_prefix(void **state)
{
	struct catalog_unpack in = catalog_unpack_of(SPAN("\xc4\5xy"));
	struct catalog_span prefix = catalog_unpack_bin_prefix(&in);

	(void)state;
	assert_int_equal(prefix.len, 2);
	assert_memory_equal(prefix.bytes, "xy", 2);
	assert_true(catalog_unpack_done(&in));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_type_and_truncation_is_read_as_by_msgpack_c),
		cmocka_unit_test(test_counts_beyond_the_input_are_refused),
		cmocka_unit_test(test_only_the_strict_number_refuses_a_signed_encoding),
		cmocka_unit_test(test_a_bad_reader_stays_bad),
		cmocka_unit_test(test_a_truncated_bin_yields_its_prefix),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
