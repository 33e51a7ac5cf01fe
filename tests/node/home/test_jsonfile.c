#include "tests/test.h"

#include <errno.h>
#include <sys/stat.h>

#include "node/home/jsonfile.h"
#include "tests/node/scratch.h"

static struct scratch scratch;
static struct node_error error;
static char path[NODE_DATADIR_PATH_BYTES];

static int set_up(void **state)
{
	(void)state;
	scratch_make(&scratch);
	return node_datadir_path(scratch.dir, "state.json", path, NULL);
}

static int tear_down(void **state)
{
	(void)state;
	scratch_drop(&scratch);
	return 0;
}

static void write_text(const char *text)
{
	struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};

	assert_int_equal(node_datadir_write(path, bytes, 0600, &error), 0);
}

/* The result starts as another value, so that the test sees whether a failure clears it. */
static void expect_failure(const char *name, size_t len_max, int code)
{
	struct catalog_value *other = catalog_value_new_map(), *map = other;

	error = (struct node_error){0};
	assert_int_equal(node_jsonfile_load(name, len_max, &map, &error), code);
	assert_null(map);
	assert_non_null(strstr(error.text, scratch.dir));
	assert_int_equal(node_jsonfile_load(name, len_max, &map, NULL), code);
	catalog_value_free(other);
}

static void test_a_saved_map_is_loaded_and_has_its_mode(void **state)
{
	struct catalog_value *saved = scratch_value("{'a': [1, {'b': null}], 'c': 'd'}"), *map;
	mode_t mask = umask(0077);
	struct stat file;

	(void)state;
	for (int i = 0; i < 2; i++) {
		enum catalog_json_style style = i ? CATALOG_JSON_INDENTED : CATALOG_JSON_COMPACT;
		unsigned mode = i ? 0600 : 0644;

		assert_int_equal(node_jsonfile_save(path, saved, style, mode, &error), 0);
		assert_int_equal(stat(path, &file), 0);
		assert_int_equal(file.st_mode & 0777, mode);
		assert_int_equal(node_jsonfile_load(path, (size_t)file.st_size, &map, &error), 0);
		assert_true(catalog_value_equal(map, saved));
		catalog_value_free(map);
		expect_failure(path, (size_t)file.st_size - 1, -E2BIG);
	}
	umask(mask);
	catalog_value_free(saved);
}

static void test_only_an_absent_file_is_missing(void **state)
{
	static const char *const damaged[] = {"", "\n", "{\"a\":", "{}x", "[]", "null", "7"};
	char deep[2 * CATALOG_VALUE_DEPTH_MAX + 16] = "{\"a\":";

	(void)state;
	expect_failure(path, 1000, -ENOENT);
	expect_failure(scratch.dir, 1 << 20, -EISDIR);
	for (size_t i = 0; i < sizeof damaged / sizeof *damaged; i++) {
		write_text(damaged[i]);
		expect_failure(path, 1000, -EBADMSG);
	}
	memset(deep + 5, '[', CATALOG_VALUE_DEPTH_MAX + 1);
	memset(deep + strlen(deep), ']', CATALOG_VALUE_DEPTH_MAX + 1);
	deep[strlen(deep)] = '}';
	write_text(deep);
	expect_failure(path, sizeof deep, -E2BIG);
}

static void test_a_failed_save_keeps_the_file(void **state)
{
	struct catalog_value *map;

	(void)state;
	write_text("{\"a\": 1}");
	assert_int_equal(node_jsonfile_save(path, NULL, CATALOG_JSON_COMPACT, 0600, &error),
			 -ENOMEM);
	assert_int_equal(node_jsonfile_load(path, 1000, &map, &error), 0);
	assert_int_equal(scratch_int(map, "a"), 1);
	catalog_value_free(map);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_a_saved_map_is_loaded_and_has_its_mode, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_only_an_absent_file_is_missing, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_failed_save_keeps_the_file, set_up,
						tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
