#include "catalog/base/value.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/base/value_read.h"

#include <errno.h>
#include <math.h>
#include <string.h>

#include "tests/test.h"

/* Decode into a value, and into one that is only looked at: they are equal, and refused alike. */
static int decode_both(const void *bytes, size_t len, struct catalog_value **ret_value)
{
	struct catalog_span span = {bytes, len};
	const struct catalog_value *read = NULL;
	struct catalog_buffer room = {0};
	int r = catalog_value_decode(span, ret_value);

	assert_int_equal(catalog_value_read(span, CATALOG_VALUE_DEPTH_MAX, &room, &read), r);
	assert_true(r != 0 || catalog_value_equal(read, *ret_value));
	catalog_buffer_close(&room);
	return r;
}

static struct catalog_value *decode(const void *bytes, size_t len)
{
	struct catalog_value *value = NULL;

	assert_int_equal(decode_both(bytes, len, &value), 0);
	return value;
}

static int decoding(const char *bytes, size_t len)
{
	struct catalog_value *value = NULL;
	int r = decode_both(bytes, len, &value);

	catalog_value_free(value);
	return r;
}
#define DECODING(literal) decoding(literal, sizeof literal - 1)

static struct catalog_value *a_tree(void)
{
	struct catalog_value *map = catalog_value_new_map();
	struct catalog_value *list = catalog_value_new_list();

	assert_int_equal(catalog_value_append(list, catalog_value_new_int(-7)), 0);
	assert_int_equal(catalog_value_append(list, catalog_value_new_double(1.5)), 0);
	assert_int_equal(catalog_value_append(list, catalog_value_new_bool(true)), 0);
	assert_int_equal(catalog_value_append(list, catalog_value_new_null()), 0);
	assert_int_equal(catalog_value_set(map, "list", list), 0);
	assert_int_equal(catalog_value_set(map, "name", catalog_value_new_string("riz")), 0);
	return map;
}

static void test_what_is_encoded_decodes_to_the_same(void **state)
{
	struct catalog_value *tree = a_tree(), *again;
	struct catalog_buffer buffer = {0};
	size_t len = 0;

	(void)state;
	assert_int_equal(catalog_value_encode(tree, &buffer), 0);
	assert_int_equal(catalog_value_measure(tree, CATALOG_VALUE_DEPTH_MAX, &len), 0);
	assert_int_equal(len, buffer.len);
	again = decode(buffer.bytes, buffer.len);
	assert_true(catalog_value_equal(tree, again));
	catalog_buffer_close(&buffer);
	catalog_value_free(again);
	catalog_value_free(tree);
}

/* That a value is encoded so, and measured right; takes it.  What follows the head is not looked
 * at. */
static void assert_head(struct catalog_value *value, const char *head, size_t head_len, size_t rest)
{
	struct catalog_buffer buffer = {0};
	size_t len = 0;

	assert_int_equal(catalog_value_encode(value, &buffer), 0);
	assert_int_equal(buffer.len, head_len + rest);
	assert_memory_equal(buffer.bytes, head, head_len);
	assert_int_equal(catalog_value_measure(value, 1, &len), 0);
	assert_int_equal(len, buffer.len);
	catalog_buffer_close(&buffer);
	catalog_value_free(value);
}
#define ASSERT_HEAD(value, head, rest) assert_head(value, head, sizeof(head) - 1, rest)

static struct catalog_value *text_of(size_t len)
{
	static const char bytes[65536];

	return catalog_value_new_string_n(bytes, len);
}

static struct catalog_value *list_of(size_t count)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < count; i++)
		assert_int_equal(catalog_value_append(list, catalog_value_new_null()), 0);
	return list;
}

static void test_a_value_takes_its_shortest_form(void **state)
{
	(void)state;
	ASSERT_HEAD(catalog_value_new_null(), "\xc0", 0);
	ASSERT_HEAD(catalog_value_new_bool(false), "\xc2", 0);
	ASSERT_HEAD(catalog_value_new_bool(true), "\xc3", 0);
	ASSERT_HEAD(catalog_value_new_double(1.5), "\xcb\x3f\xf8\0\0\0\0\0\0", 0);
	/* Signed bytes would change if a version of msgpack-c wrote this as an integer. */
	ASSERT_HEAD(catalog_value_new_double(1.0), "\xcb\x3f\xf0\0\0\0\0\0\0", 0);
	ASSERT_HEAD(catalog_value_new_int(127), "\x7f", 0);
	ASSERT_HEAD(catalog_value_new_int(128), "\xcc\x80", 0);
	ASSERT_HEAD(catalog_value_new_int(256), "\xcd\x01\0", 0);
	ASSERT_HEAD(catalog_value_new_int(65536), "\xce\0\x01\0\0", 0);
	ASSERT_HEAD(catalog_value_new_int(INT64_MAX), "\xcf\x7f\xff\xff\xff\xff\xff\xff\xff", 0);
	ASSERT_HEAD(catalog_value_new_int(-32), "\xe0", 0);
	ASSERT_HEAD(catalog_value_new_int(-33), "\xd0\xdf", 0);
	ASSERT_HEAD(catalog_value_new_int(-129), "\xd1\xff\x7f", 0);
	ASSERT_HEAD(catalog_value_new_int(-32769), "\xd2\xff\xff\x7f\xff", 0);
	ASSERT_HEAD(catalog_value_new_int(INT64_MIN), "\xd3\x80\0\0\0\0\0\0\0", 0);
	ASSERT_HEAD(text_of(31), "\xbf", 31);
	ASSERT_HEAD(text_of(32), "\xd9\x20", 32);
	ASSERT_HEAD(text_of(256), "\xda\x01\0", 256);
	ASSERT_HEAD(text_of(65536), "\xdb\0\x01\0\0", 65536);
	ASSERT_HEAD(list_of(15), "\x9f", 15);
	ASSERT_HEAD(list_of(16), "\xdc\0\x10", 16);
	ASSERT_HEAD(list_of(65536), "\xdd\0\x01\0\0", 65536);
	ASSERT_HEAD(catalog_value_new_map(), "\x80", 0);
}

static void test_the_order_of_setting_does_not_show_in_the_encoding(void **state)
{
	struct catalog_value *a = catalog_value_new_map(), *b = catalog_value_new_map();
	struct catalog_buffer of_a = {0}, of_b = {0};
	const char *keys[] = {"z", "a", "m", "", "b", "é", "Z"};
	size_t i, count = sizeof keys / sizeof *keys;

	(void)state;
	for (i = 0; i < count; i++) {
		const char *back = keys[count - 1 - i];

		assert_int_equal(catalog_value_set(a, keys[i], catalog_value_new_string(keys[i])),
				 0);
		assert_int_equal(catalog_value_set(b, back, catalog_value_new_string(back)), 0);
	}
	assert_int_equal(catalog_value_encode(a, &of_a), 0);
	assert_int_equal(catalog_value_encode(b, &of_b), 0);
	assert_int_equal(of_a.len, of_b.len);
	assert_memory_equal(of_a.bytes, of_b.bytes, of_a.len);
	catalog_buffer_close(&of_a);
	catalog_buffer_close(&of_b);
	catalog_value_free(a);
	catalog_value_free(b);
}

static void test_a_map_lists_its_keys_in_byte_order(void **state)
{
	static const char bytes[] = "\x83\xa1z\x01\xa1m\x02\xa1"
				    "a\x03";
	struct catalog_value *map = decode(bytes, sizeof bytes - 1);
	const char *key;

	(void)state;
	assert_int_equal(catalog_value_count(map), 3);
	assert_int_equal(catalog_value_int(catalog_value_at(map, 0, &key)), 3);
	assert_string_equal(key, "a");
	assert_int_equal(catalog_value_int(catalog_value_at(map, 2, &key)), 1);
	assert_string_equal(key, "z");
	catalog_value_free(map);
}

static void test_setting_a_key_again_replaces_its_child(void **state)
{
	struct catalog_value *map = a_tree();

	(void)state;
	assert_int_equal(catalog_value_set(map, "name", catalog_value_new_int(2)), 0);
	assert_int_equal(catalog_value_count(map), 2);
	assert_int_equal(catalog_value_int(catalog_value_get(map, "name")), 2);
	catalog_value_free(map);
}

static void test_a_child_that_could_not_be_made_is_enomem(void **state)
{
	struct catalog_value *map = a_tree(), *list = catalog_value_new_list();

	(void)state;
	assert_int_equal(catalog_value_set(map, "other", NULL), -ENOMEM);
	assert_int_equal(catalog_value_append(list, NULL), -ENOMEM);
	assert_int_equal(catalog_value_count(map), 2);
	assert_int_equal(catalog_value_count(list), 0);
	catalog_value_free(list);
	catalog_value_free(map);
}

static void test_what_is_taken_is_gone_from_the_map(void **state)
{
	struct catalog_value *map = a_tree();
	struct catalog_value *list = catalog_value_take(map, "list");

	(void)state;
	assert_int_equal(catalog_value_count(list), 4);
	assert_int_equal(catalog_value_count(map), 1);
	assert_null(catalog_value_take(map, "list"));
	assert_string_equal(catalog_value_text(catalog_value_get(map, "name")), "riz");
	catalog_value_free(list);
	catalog_value_free(map);
}

static void test_a_key_that_lasts_is_not_copied_nor_freed(void **state)
{
	static const char name[] = "name";
	struct catalog_value *map = catalog_value_new_map(), *clone, *taken;
	const char *key;

	(void)state;
	assert_int_equal(catalog_value_set_lasting(map, name, catalog_value_new_int(1)), 0);
	assert_int_equal(catalog_value_set(map, "id", catalog_value_new_int(2)), 0);
	assert_int_equal(catalog_value_set(map, "name", catalog_value_new_int(3)), 0);
	assert_int_equal(catalog_value_int(catalog_value_at(map, 1, &key)), 3);
	assert_ptr_equal(key, name);
	clone = catalog_value_clone(map);
	taken = catalog_value_take(map, "name");
	assert_int_equal(catalog_value_int(taken), 3);
	assert_int_equal(catalog_value_count(map), 1);
	assert_int_equal(catalog_value_int(catalog_value_get(clone, "name")), 3);
	catalog_value_free(taken);
	catalog_value_free(map);
	catalog_value_free(clone);
}

static void test_absent_things_can_be_asked(void **state)
{
	struct catalog_value *map = a_tree();

	(void)state;
	assert_null(catalog_value_get(map, "none"));
	assert_null(catalog_value_text(catalog_value_get(map, "none")));
	assert_null(catalog_value_text(catalog_value_get(map, "list")));
	assert_null(catalog_value_get(catalog_value_get(map, "name"), "x"));
	assert_int_equal(catalog_value_count(NULL), 0);
	assert_int_equal(catalog_value_type(NULL), CATALOG_VALUE_NULL);
	catalog_value_free(map);
}

static void test_a_clone_is_equal_and_independent(void **state)
{
	struct catalog_value *map = a_tree(), *clone = catalog_value_clone(map);

	(void)state;
	assert_true(catalog_value_equal(map, clone));
	assert_int_equal(catalog_value_set(clone, "name", catalog_value_new_string("maïs")), 0);
	assert_false(catalog_value_equal(map, clone));
	assert_string_equal(catalog_value_text(catalog_value_get(map, "name")), "riz");
	catalog_value_free(map);
	catalog_value_free(clone);
}

static void test_an_int_and_a_double_differ(void **state)
{
	struct catalog_value *i = catalog_value_new_int(1), *d = catalog_value_new_double(1.0);

	(void)state;
	assert_false(catalog_value_equal(i, d));
	assert_true(catalog_value_double(i) == catalog_value_double(d));
	catalog_value_free(i);
	catalog_value_free(d);
}

static void test_a_double_that_is_not_finite_becomes_null(void **state)
{
	struct catalog_value *value = catalog_value_new_double(INFINITY);

	(void)state;
	assert_int_equal(catalog_value_type(value), CATALOG_VALUE_NULL);
	catalog_value_free(value);
}

static void test_integers_take_their_shortest_form(void **state)
{
	static const struct {
		int64_t i;
		size_t len;
	} cases[] = {{0, 1},     {127, 1},   {128, 2},       {255, 2},      {256, 3},
		     {65536, 5}, {-32, 1},   {-33, 2},       {-129, 3},     {4294967296, 9},
		     {-1, 1},    {65535, 3}, {INT64_MAX, 9}, {INT64_MIN, 9}};
	size_t n;

	(void)state;
	for (n = 0; n < sizeof cases / sizeof *cases; n++) {
		struct catalog_value *value = catalog_value_new_int(cases[n].i), *again;
		struct catalog_buffer buffer = {0};

		assert_int_equal(catalog_value_encode(value, &buffer), 0);
		assert_int_equal(buffer.len, cases[n].len);
		again = decode(buffer.bytes, buffer.len);
		assert_true(catalog_value_equal(value, again));
		catalog_buffer_close(&buffer);
		catalog_value_free(value);
		catalog_value_free(again);
	}
}

static void test_a_string_keeps_its_nuls(void **state)
{
	struct catalog_value *value = catalog_value_new_string_n("a\0b", 3), *again;
	struct catalog_buffer buffer = {0};

	(void)state;
	assert_int_equal(catalog_value_encode(value, &buffer), 0);
	again = decode(buffer.bytes, buffer.len);
	assert_int_equal(catalog_value_text_len(again), 3);
	assert_memory_equal(catalog_value_text(again), "a\0b", 4);
	catalog_buffer_close(&buffer);
	catalog_value_free(value);
	catalog_value_free(again);
}

static void test_a_key_given_twice_is_refused(void **state)
{
	(void)state;
	assert_int_equal(DECODING("\x82\xa1k\x01\xa1k\x02"), -EBADMSG);
	assert_int_equal(DECODING("\x83\xa1k\x01\xa1"
				  "b\x01\xa1k\x02"),
			 -EBADMSG);
}

static void test_keys_that_are_no_text_are_refused(void **state)
{
	(void)state;
	assert_int_equal(DECODING("\x81\x01\x01"), -EBADMSG);
	assert_int_equal(DECODING("\x81\xa2k\0\x01"), -EBADMSG);
	assert_int_equal(DECODING("\x81\xa1\xff\x01"), -EBADMSG);
}

static void test_text_that_is_not_utf8_is_refused(void **state)
{
	(void)state;
	assert_int_equal(DECODING("\xa1\xff"), -EBADMSG);
	assert_int_equal(DECODING("\xa2\xc0\x80"), -EBADMSG);     /* overlong */
	assert_int_equal(DECODING("\xa3\xed\xa0\x80"), -EBADMSG); /* a surrogate */
	assert_int_equal(DECODING("\xa4\xf4\x90\x80\x80"), -EBADMSG);
	assert_int_equal(DECODING("\xa2\xe2\x82"), -EBADMSG); /* cut short */
	assert_int_equal(DECODING("\xa3\xe2\x82\xac"), 0);
}

static void test_forms_outside_the_model_are_refused(void **state)
{
	(void)state;
	assert_int_equal(DECODING("\xc4\x01x"), -EBADMSG);                            /* bin */
	assert_int_equal(DECODING("\xd4\x01x"), -EBADMSG);                            /* ext */
	assert_int_equal(DECODING("\xcf\xff\xff\xff\xff\xff\xff\xff\xff"), -EBADMSG); /* 2^64-1 */
	assert_int_equal(DECODING("\xca\x7f\x80\x00\x00"), -EBADMSG);                 /* infinity */
	assert_int_equal(DECODING("\x01\x02"), -EBADMSG); /* something left over */
	assert_int_equal(DECODING(""), -EBADMSG);
}

static void test_nesting_has_a_limit_both_ways(void **state)
{
	uint8_t bytes[CATALOG_VALUE_DEPTH_MAX + 40];
	struct catalog_value *value, *outer;
	struct catalog_buffer buffer = {0};

	(void)state;
	memset(bytes, 0x91, sizeof bytes);
	bytes[CATALOG_VALUE_DEPTH_MAX] = 0x01;
	value = decode(bytes, CATALOG_VALUE_DEPTH_MAX + 1);
	assert_int_equal(catalog_value_encode(value, &buffer), 0);

	outer = catalog_value_new_list();
	assert_int_equal(catalog_value_append(outer, value), 0);
	assert_int_equal(catalog_value_encode(outer, &buffer), -E2BIG);
	assert_int_equal(buffer.len, CATALOG_VALUE_DEPTH_MAX + 1); /* as it was */

	bytes[CATALOG_VALUE_DEPTH_MAX] = 0x91;
	bytes[CATALOG_VALUE_DEPTH_MAX + 1] = 0x01;
	assert_int_equal(decoding((char *)bytes, CATALOG_VALUE_DEPTH_MAX + 2), -E2BIG);
	bytes[CATALOG_VALUE_DEPTH_MAX + 1] = 0x91;
	bytes[sizeof bytes - 1] = 0x01;
	assert_int_equal(decoding((char *)bytes, sizeof bytes), -E2BIG);
	catalog_buffer_close(&buffer);
	catalog_value_free(outer);
}

static void test_what_a_map_says_under_a_key(void **state)
{
	static const uint8_t bytes[] = "\x84\xa1n\xd1\xff\x38\xa1o\xc2\xa1t\xa1x\xa1y\xc3";
	struct catalog_value *map = NULL;

	(void)state;
	assert_int_equal(catalog_value_decode((struct catalog_span){bytes, sizeof bytes - 1}, &map),
			 0);
	assert_string_equal(catalog_value_get_text(map, "t"), "x");
	assert_string_equal(catalog_value_get_text(map, "n"), "");
	assert_string_equal(catalog_value_get_text(NULL, "t"), "");
	assert_int_equal(catalog_value_get_int(map, "n", 7), -200);
	assert_int_equal(catalog_value_get_int(map, "t", 7), 7);
	assert_int_equal(catalog_value_get_count(map, "n"), 0);
	assert_int_equal(catalog_value_get_count(map, "none"), 0);
	assert_true(catalog_value_get_bool(map, "y"));
	assert_false(catalog_value_get_bool(map, "o"));
	assert_false(catalog_value_get_bool(map, "n"));
	assert_false(catalog_value_get_bool(map, "none"));
	catalog_value_free(map);
}

/* Bytes of a listing, a few of them changed: whatever they say, both decoders say it. */
static void test_changed_bytes_are_read_alike_into_one_piece(void **state)
{
	static const uint8_t good[] =
		"\x86\xa1z\xd9\x04g\xc3\xa9o\xa1o\x92\xcb\x3f\xf8\x00\x00\x00\x00\x00\x00\xca\x3f\xc0"
		"\x00\x00\xa3key\xda\x00\x0a"
		"0123456789\xa1n\xd2\xff\xff\x00\x00\xa1m\x82\xa0\xc0\xa1y\xdc\x00\x02\xcd\x01\x00"
		"\xe0\xa1u\xcf\x00\x00\x00\x01\x00\x00\x00\x00";
	uint64_t random = 7;

	(void)state;
	assert_int_equal(decoding((const char *)good, sizeof good - 1), 0);
	for (unsigned i = 0; i < 20000; i++) {
		uint8_t bytes[sizeof good - 1];

		memcpy(bytes, good, sizeof bytes);
		for (unsigned k = 0; k <= i % 3; k++) {
			random = random * UINT64_C(6364136223846793005) + 1442695040888963407u;
			bytes[(random >> 33) % sizeof bytes] = (uint8_t)(random >> 56);
		}
		(void)decoding((const char *)bytes, sizeof bytes); /* compares them */
	}
}

/* Put the same into a map with room and into one without, at random; now and then take one out. */
static void change_both(struct catalog_value *roomy, struct catalog_value *plain, uint32_t chance)
{
	static const char *const keys[] = {"a", "id", "title", "title_lang", "total", "url", "z"};
	static const char text[] = "Rice yields by county, from the census of agriculture of 2019";
	const char *key = keys[chance % (sizeof keys / sizeof *keys)];
	size_t len = (chance >> 8) % sizeof text;
	struct catalog_value *same, *taken;

	switch ((chance >> 16) % 5) {
	case 0:
		assert_int_equal(catalog_value_put_string(roomy, key, text, len), 0);
		same = catalog_value_new_string_n(text, len);
		break;
	case 1:
		assert_int_equal(catalog_value_put_int(roomy, key, -(int64_t)len), 0);
		same = catalog_value_new_int(-(int64_t)len);
		break;
	case 2:
		assert_int_equal(catalog_value_put_null(roomy, key), 0);
		same = catalog_value_new_null();
		break;
	case 3:
		assert_int_equal(catalog_value_set(roomy, key, a_tree()), 0);
		same = a_tree();
		break;
	default:
		same = catalog_value_take(plain, key);
		taken = catalog_value_take(roomy, key);
		assert_true((same == NULL) == (taken == NULL) && catalog_value_equal(same, taken));
		catalog_value_free(same);
		catalog_value_free(taken);
		return;
	}
	assert_int_equal(catalog_value_set(plain, key, same), 0);
}

static void test_a_map_with_room_is_like_any_other(void **state)
{
	uint32_t chance = 20261226;

	(void)state;
	print_message("seed %u\n", chance);
	for (size_t round = 0; round < 300; round++) {
		struct catalog_value *roomy = catalog_value_new_map_with_room(1 + round % 8, round),
				     *plain = catalog_value_new_map(), *copy;

		for (size_t i = 0; i < 30; i++) {
			chance = chance * 1664525 + 1013904223;
			change_both(roomy, plain, chance >> 4);
			assert_true(catalog_value_equal(roomy, plain));
		}
		copy = catalog_value_clone(roomy);
		catalog_value_free(roomy);
		assert_true(catalog_value_equal(copy, plain));
		catalog_value_free(copy);
		catalog_value_free(plain);
	}
}

static struct catalog_value *of_json(const char *json)
{
	struct catalog_value *value = NULL;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL),
		0);
	return value;
}

static void test_what_is_unread_is_left_out_and_no_more(void **state)
{
	static const struct catalog_value_unread of_files[] = {{"title", NULL}, {NULL, NULL}};
	static const struct catalog_value_unread unread[] = {{"absent", NULL},
							     {"extra", NULL},
							     {"files", of_files},
							     {"zone", NULL},
							     {NULL, NULL}};
	struct catalog_value *whole = of_json(
		"{\"ex\":1,\"extra\":{\"a\":[1,2]},\"extras\":{\"extra\":2},\"title\":\"Rice\","
		"\"files\":[{\"title\":\"A\",\"url\":\"a\"},7,{\"title\":[]}],\"zone\":\"\"}");
	struct catalog_value *part =
		of_json("{\"ex\":1,\"extras\":{\"extra\":2},\"title\":\"Rice\","
			"\"files\":[{\"url\":\"a\"},7,{}]}");
	struct catalog_buffer bytes = {0}, room = {0};
	const struct catalog_value *read = NULL;

	(void)state;
	assert_int_equal(catalog_value_encode(whole, &bytes), 0);
	assert_int_equal(
		catalog_value_read_part(catalog_buffer_span(&bytes), 4, unread, &room, &read), 0);
	assert_true(catalog_value_equal(read, part));
	for (bytes.len--; bytes.len > 0; bytes.len--)
		assert_int_equal(catalog_value_read_part(catalog_buffer_span(&bytes), 4, unread,
							 &room, &read),
				 -EBADMSG);
	catalog_buffer_close(&bytes);
	catalog_buffer_close(&room);
	catalog_value_free(whole);
	catalog_value_free(part);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_what_is_encoded_decodes_to_the_same),
		cmocka_unit_test(test_a_value_takes_its_shortest_form),
		cmocka_unit_test(test_the_order_of_setting_does_not_show_in_the_encoding),
		cmocka_unit_test(test_a_map_lists_its_keys_in_byte_order),
		cmocka_unit_test(test_setting_a_key_again_replaces_its_child),
		cmocka_unit_test(test_a_child_that_could_not_be_made_is_enomem),
		cmocka_unit_test(test_what_is_taken_is_gone_from_the_map),
		cmocka_unit_test(test_a_key_that_lasts_is_not_copied_nor_freed),
		cmocka_unit_test(test_absent_things_can_be_asked),
		cmocka_unit_test(test_a_clone_is_equal_and_independent),
		cmocka_unit_test(test_an_int_and_a_double_differ),
		cmocka_unit_test(test_a_double_that_is_not_finite_becomes_null),
		cmocka_unit_test(test_integers_take_their_shortest_form),
		cmocka_unit_test(test_a_string_keeps_its_nuls),
		cmocka_unit_test(test_a_key_given_twice_is_refused),
		cmocka_unit_test(test_keys_that_are_no_text_are_refused),
		cmocka_unit_test(test_text_that_is_not_utf8_is_refused),
		cmocka_unit_test(test_forms_outside_the_model_are_refused),
		cmocka_unit_test(test_nesting_has_a_limit_both_ways),
		cmocka_unit_test(test_what_a_map_says_under_a_key),
		cmocka_unit_test(test_changed_bytes_are_read_alike_into_one_piece),
		cmocka_unit_test(test_a_map_with_room_is_like_any_other),
		cmocka_unit_test(test_what_is_unread_is_left_out_and_no_more),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
