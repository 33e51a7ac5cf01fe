#include "tests/test.h"

#include <errno.h>

#include "catalog/base/value_get.h"
#include "tests/scratch.h"
#include "tools/editor/account/audit.h"

#define SEED   7u
#define EVENTS 60

static void append_raw(const char *dir, const char *text, size_t times)
{
	char path[128];
	FILE *file;

	snprintf(path, sizeof path, "%s/" EDITOR_AUDIT_FILE, dir);
	file = fopen(path, "a");
	assert_non_null(file);
	for (size_t i = 0; i < times; i++)
		fputs(text, file);
	assert_int_equal(fclose(file), 0);
}

/* Between the events are incomplete lines, some longer than the reader's window. */
static void pages_through_a_damaged_log(void **state)
{
	struct catalog_value *events;
	unsigned seed = SEED;
	int64_t next = -1;
	int expected = EVENTS;
	char number[16];

	print_message("seed %u\n", seed);
	for (int i = 0; i < EVENTS; i++) {
		snprintf(number, sizeof number, "%d", i);
		assert_int_equal(
			editor_audit_write(*state, &(struct editor_audit_event){.action = "edit",
										.draft = number}),
			0);
		append_raw(*state, "{\"action\":",
			   i % 10 == 3 ? (size_t)rand_r(&seed) % 150000 : (size_t)i % 2);
	}
	while (next != 0) {
		assert_int_equal(editor_audit_read(*state, next, "", 1 + (size_t)rand_r(&seed) % 20,
						   &events, &next),
				 0);
		for (size_t i = 0; i < catalog_value_count(events); i++) {
			snprintf(number, sizeof number, "%d", --expected);
			assert_string_equal(
				catalog_value_get_text(catalog_value_at(events, i, NULL), "draft"),
				number);
		}
		catalog_value_free(events);
	}
	assert_int_equal(expected, 0);
}

static struct catalog_value *read_one(const char *dir, const char *match)
{
	struct catalog_value *events, *event;
	int64_t next;

	assert_int_equal(editor_audit_read(dir, -1, match, 10, &events, &next), 0);
	assert_int_equal(catalog_value_count(events), 1);
	event = catalog_value_clone(catalog_value_first(events));
	catalog_value_free(events);
	return event;
}

static void keeps_every_id_and_any_text(void **state)
{
	static char texts[250][16];
	const char *ids[250], *matches[] = {"", "id0", "id100", "id249", "d1"};
	char detail[3000] = "";

	memset(detail, 'x', sizeof detail - 1);
	for (int i = 0; i < 250; i++) {
		snprintf(texts[i], sizeof texts[i], "id%d", i);
		ids[i] = texts[i];
	}
	assert_int_equal(
		editor_audit_write(*state, &(struct editor_audit_event){.action = "publish",
									.user = "a\n\"\xff",
									.draft = "d1",
									.detail = detail,
									.ids = ids,
									.id_count = 250}),
		0);
	for (size_t i = 0; i < sizeof matches / sizeof *matches; i++) {
		struct catalog_value *event = read_one(*state, matches[i]);

		assert_string_equal(catalog_value_get_text(event, "user"), "a\n\"\ufffd");
		assert_int_equal(catalog_value_get_int(event, "count", 0), 250);
		assert_int_equal(strlen(catalog_value_get_text(event, "detail")),
				 EDITOR_AUDIT_TEXT_BYTES_MAX);
		catalog_value_free(event);
	}
}

static void follows_no_link(void **state)
{
	char path[128];

	snprintf(path, sizeof path, "%s/" EDITOR_AUDIT_FILE, (char *)*state);
	assert_int_equal(symlink("elsewhere", path), 0);
	assert_int_equal(editor_audit_write(*state, &(struct editor_audit_event){.action = "edit"}),
			 -ELOOP);
}

#define WITH_DIRECTORY(test)                                                                       \
	cmocka_unit_test_setup_teardown(test, scratch_set_up, scratch_tear_down)

TEST_MAIN("audit", WITH_DIRECTORY(pages_through_a_damaged_log),
	  WITH_DIRECTORY(keeps_every_id_and_any_text), WITH_DIRECTORY(follows_no_link))
