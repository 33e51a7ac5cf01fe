#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "tools/editor/attachment/deletion.h"

#define START_S ((int64_t)1800000000)
#define DAY_S   ((int64_t)86400)
#define NONE    (-1)

/* The file "old" of the listing "k" was stored when the log had 7 entries. */
struct fixture {
	char dir[32], clock[48];
	struct editor_file_uses uses;
	struct editor_attachment file;
	int64_t wall_s, steady_s;
};

static void pass(struct fixture *f, int64_t wall_s, int64_t running_s)
{
	FILE *clock = fopen(f->clock, "w");

	f->wall_s += wall_s;
	f->steady_s += running_s;
	assert_non_null(clock);
	assert_true(fprintf(clock, "%lld 0 0 %lld\n", (long long)f->wall_s,
			    (long long)f->steady_s) > 0);
	assert_int_equal(fclose(clock), 0);
}

/* Set the listing's newest entry; with a NULL state, the log does not have the listing. */
static void report(struct fixture *f, const char *state, int entry, const char *sha256)
{
	char text[200] = "{}";

	if (state != NULL)
		(void)snprintf(text, sizeof text, /* it fits */
			       "{\"k\": {\"id\": \"wells\", \"state\": \"%s\", \"entry\": %d, "
			       "\"files\": [{\"sha256\": \"%s\"}]}}",
			       state, entry, sha256);
	catalog_value_free(f->uses.listings);
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
				  &f->uses.listings, NULL),
		0);
}

static bool deletes(struct fixture *f, int64_t erased)
{
	f->file.is_deleted = false;
	editor_deletion_judge(&f->uses, erased, f->dir, f->wall_s, &f->file);
	return f->file.is_deleted;
}

static bool deletes_within(struct fixture *f, int64_t days, int64_t erased)
{
	bool at_once = deletes(f, erased);

	pass(f, days * DAY_S, days * DAY_S);
	return at_once || deletes(f, erased);
}

static int set_up(void **state)
{
	struct fixture *f = *state = malloc(sizeof *f);

	assert_non_null(f);
	*f = (struct fixture){
		.dir = "/tmp/fedcat.XXXXXX",
		.uses = {.is_confirmed = true, .log_size = 20, .retention_s = 30 * DAY_S},
		.file = {.key = "k", .sha256 = "old", .id = "wells", .since = 7}};
	assert_non_null(mkdtemp(f->dir));
	(void)snprintf(f->clock, sizeof f->clock, "%s/" NODE_AGE_FILE, f->dir); /* it fits */
	pass(f, START_S, START_S);
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;
	int r = unlink(f->clock) | rmdir(f->dir);

	catalog_value_free(f->uses.listings);
	free(f);
	return r;
}

static void a_replaced_file_goes_after_the_retention(void **state)
{
	report(*state, "current", 9, "new");
	assert_false(deletes_within(*state, 29, NONE));
	assert_true(deletes_within(*state, 1, NONE));
}

static void a_jump_of_the_clock_shortens_nothing(void **state)
{
	report(*state, "withdrawn", 9, "");
	assert_false(deletes(*state, NONE));
	pass(*state, 400 * DAY_S, DAY_S);
	assert_false(deletes_within(*state, 28, NONE));
	assert_true(deletes_within(*state, 1, NONE));
}

static void using_a_file_again_restarts_the_wait(void **state)
{
	report(*state, "current", 9, "new");
	assert_false(deletes_within(*state, 29, NONE));
	report(*state, "current", 11, "old");
	assert_false(deletes_within(*state, 99, NONE));
	report(*state, "current", 13, "new");
	assert_false(deletes_within(*state, 29, NONE));
}

static void only_a_newer_readable_entry_releases_a_file(void **state)
{
	report(*state, NULL, 0, "");
	assert_false(deletes_within(*state, 99, NONE));
	report(*state, "current", 6, "earlier");
	assert_false(deletes_within(*state, 99, NONE));
	report(*state, "unreadable", 9, "");
	assert_false(deletes_within(*state, 99, 8));
}

static void a_cut_off_cancels_the_wait(void **state)
{
	report(*state, "current", 9, "new");
	assert_false(deletes_within(*state, 29, NONE));
	report(*state, "current", 3, "earlier");
	assert_false(deletes_within(*state, 99, NONE));
}

static void retention_needs_a_confirmed_log_and_a_limit(void **state)
{
	struct fixture *f = *state;

	report(f, "withdrawn", 9, "");
	f->uses.is_confirmed = false;
	assert_false(deletes_within(f, 99, NONE));
	f->uses.is_confirmed = true;
	assert_false(deletes_within(f, 29, NONE));
	f->uses.is_confirmed = false;
	assert_false(deletes_within(f, 99, NONE));
	f->uses.is_confirmed = true;
	f->uses.retention_s = 0;
	assert_false(deletes_within(f, 9999, NONE));
}

static void an_erasure_deletes_only_earlier_files(void **state)
{
	struct fixture *f = *state;

	report(f, "withdrawn", 6, "");
	assert_false(deletes_within(f, 99, 6));
	report(f, "withdrawn", 7, "");
	f->uses.is_recovering = true;
	assert_false(deletes(f, 7));
	f->uses.is_recovering = f->uses.is_confirmed = false;
	assert_true(deletes(f, 7));
}

static void erasing_older_versions_keeps_the_current_file(void **state)
{
	report(*state, "current", 10, "old");
	assert_false(deletes(*state, 9));
	report(*state, "current", 12, "new");
	assert_false(deletes_within(*state, 29, 9));
}

static void an_erasure_after_a_cut_off_applies(void **state)
{
	struct fixture *f = *state;

	f->uses.log_size = 4;
	report(f, "current", 3, "earlier");
	assert_false(deletes(f, NONE));
	f->uses.log_size = 6;
	report(f, "withdrawn", 4, "");
	assert_true(deletes(f, 4));
}

static void a_file_without_a_note_is_erased_but_does_not_expire(void **state)
{
	struct fixture *f = *state;
	const struct editor_attachment restored = {.key = "k", .sha256 = "old"};

	report(f, "withdrawn", 9, "");
	f->file = restored;
	assert_false(deletes_within(f, 99, NONE));
	f->file = restored;
	assert_true(deletes(f, 9));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_replaced_file_goes_after_the_retention),
		TEST(a_jump_of_the_clock_shortens_nothing),
		TEST(using_a_file_again_restarts_the_wait),
		TEST(only_a_newer_readable_entry_releases_a_file),
		TEST(a_cut_off_cancels_the_wait),
		TEST(retention_needs_a_confirmed_log_and_a_limit),
		TEST(an_erasure_deletes_only_earlier_files),
		TEST(erasing_older_versions_keeps_the_current_file),
		TEST(an_erasure_after_a_cut_off_applies),
		TEST(a_file_without_a_note_is_erased_but_does_not_expire),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
