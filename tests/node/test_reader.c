/* The parent's side, against shell scripts that stand in for a reader that misbehaves. */
#include "tests/scratch.h"

#include <errno.h>
#include <sys/stat.h>

#include "node/reader/profile.h"
#include "node/reader/read.h"
#include "node/reader/records.h"

#define PATH_BYTES (SCRATCH_BYTES + 20)
#define WAITS      "exec cat <&3 >/dev/null" /* until the socket is closed */

struct outcome {
	int r;
	size_t records;
	struct node_error error;
};

static int count(void *arg, const struct catalog_reader_record *record,
		 const struct catalog_value *repairs)
{
	(void)record;
	(void)repairs;
	((struct outcome *)arg)->records++;
	return 0;
}

static struct node_reader_out hello(uint64_t version, int landlock_errno)
{
	struct node_reader_out out = {0};

	node_reader_wire_begin(&out, NODE_READER_HELLO);
	node_reader_wire_put_number(&out, version);
	node_reader_wire_put_number(&out, (uint64_t)landlock_errno);
	node_reader_wire_put_number(&out, 0);
	assert_int_equal(node_reader_wire_end(&out), 0);
	return out;
}

static void add_record(struct node_reader_out *out, const char *id, const char *listing)
{
	const struct catalog_reader_record record = {
		.place = "record 1",
		.id = id,
		.encoded = {(const uint8_t *)listing, strlen(listing)}};

	assert_int_equal(node_reader_records_put(out, &(struct node_reader_record){.it = record}),
			 0);
}

static void add_done(struct node_reader_out *out, int code)
{
	node_reader_wire_begin(out, NODE_READER_DONE);
	node_reader_wire_put_number(out, (uint64_t)code);
	node_reader_wire_put_text(out, "");
	node_reader_wire_put_text(out, code != 0 ? CATALOG_READER_ERROR_MISSING_COLUMN : "");
	node_reader_wire_put_text(out, code != 0 ? "identifier=code" : "");
	assert_int_equal(node_reader_wire_end(out), 0);
}

/* Write a script that sends out, which this closes, and then runs a command. */
static void write_program(const char *dir, struct node_reader_out *out, const char *command,
			  char ret_path[PATH_BYTES])
{
	FILE *file;

	(void)snprintf(ret_path, PATH_BYTES, "%s/reader", dir);
	file = fopen(ret_path, "w");
	assert_non_null(file);
	(void)fputs("#!/bin/sh\nprintf '", file);
	for (size_t i = 0; i < out->bytes.len; i++)
		(void)fprintf(file, "\\%03o", out->bytes.bytes[i]);
	(void)fprintf(file, "' >&3\n%s\n", command);
	assert_int_equal(fclose(file), 0);
	assert_int_equal(chmod(ret_path, 0700), 0);
	catalog_buffer_close(&out->bytes);
}

static struct outcome read_with(const struct node_reader_options *options)
{
	struct node_reader *reader = NULL;
	struct outcome outcome = {0};

	assert_int_equal(node_reader_new(options, &reader), 0);
	outcome.r = node_reader_read_file(reader, -1, NODE_READER_READ_BODY,
					  &(struct catalog_reader_options){0}, count, &outcome,
					  &outcome.error);
	node_reader_free(reader);
	return outcome;
}

static struct outcome run(const char *dir, struct node_reader_out *out, const char *command)
{
	char path[PATH_BYTES];

	write_program(dir, out, command, path);
	return read_with(&(struct node_reader_options){.program = path});
}

static void expect(struct outcome outcome, int r, size_t records, const char *text)
{
	if (strstr(outcome.error.text, text) == NULL)
		fail_msg("\"%s\" lacks \"%s\"", outcome.error.text, text);
	assert_int_equal(outcome.r, r);
	assert_int_equal(outcome.records, records);
}

static void test_a_crash_is_never_the_end_of_a_file(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);

	add_record(&out, "a", "\x80");
	expect(run(*state, &out, "head -c 1 <&3 >/dev/null; kill -KILL $$"), -ECHILD, 1,
	       "crashed (Killed)");
	out = hello(NODE_READER_WIRE_VERSION, 0);
	expect(run(*state, &out, "exit 0"), -ECHILD, 0, "crashed (exit status 0)");
}

/* The program is removed, so the next call can only succeed without a process. */
static struct outcome read_taped(const char *dir, enum node_reader_read_role role,
				 const char *sheet, struct node_reader_read_tape *tape)
{
	struct node_reader *reader = NULL;
	struct outcome outcome = {0};
	char path[PATH_BYTES];

	(void)snprintf(path, sizeof path, "%s/reader", dir);
	assert_int_equal(node_reader_new(&(struct node_reader_options){.program = path}, &reader),
			 0);
	outcome.r = node_reader_read_taped(reader, -1, role,
					   &(struct catalog_reader_options){.sheet = sheet}, count,
					   &outcome, tape, &outcome.error);
	node_reader_free(reader);
	(void)unlink(path);
	return outcome;
}

static void write_rows(const char *dir, size_t rows)
{
	const struct catalog_reader_record record = {
		.place = "", .id = "a", .encoded = {(const uint8_t *)"\x80", 1}, .is_row = true};
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);
	char path[PATH_BYTES];

	add_done(&out, 0);
	for (size_t i = 0; i < rows; i++)
		assert_int_equal(
			node_reader_records_put(&out, &(struct node_reader_record){.it = record}),
			0);
	add_done(&out, 0);
	node_reader_wire_begin(&out, NODE_READER_RESULT);
	for (size_t i = 0; i < 3; i++)
		node_reader_wire_put_number(&out, 1);
	assert_int_equal(node_reader_wire_end(&out), 0);
	add_done(&out, 0);
	write_program(dir, &out, WAITS, path);
}

static void test_a_tape_repeats_only_the_same_whole_reading(void **state)
{
	struct node_reader_read_tape tape = {0};

	write_rows(*state, 2);
	expect(read_taped(*state, NODE_READER_READ_SAMPLE, "a", &tape), 0, 2, "");
	expect(read_taped(*state, NODE_READER_READ_FILE, "a", &tape), 0, 2, "");
	assert_true(tape.extent.is_whole);
	expect(read_taped(*state, NODE_READER_READ_FILE, "b", &tape), -ENOEXEC, 0, "");
	expect(read_taped(*state, NODE_READER_READ_FILE, "b", &tape), -ENOEXEC, 0, "");
	write_rows(*state, NODE_READER_READ_SAMPLE_ROWS);
	expect(read_taped(*state, NODE_READER_READ_SAMPLE, "a", &tape), 0,
	       NODE_READER_READ_SAMPLE_ROWS, "");
	expect(read_taped(*state, NODE_READER_READ_FILE, "a", &tape), -ENOEXEC, 0, "");
	node_reader_read_tape_close(&tape);
}

static void test_an_error_keeps_its_kind(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);
	struct outcome outcome;

	add_done(&out, EBADMSG);
	outcome = run(*state, &out, "cat <&3 >/dev/null");
	assert_int_equal(outcome.r, -EBADMSG);
	assert_true(node_error_is(&outcome.error, CATALOG_READER_ERROR_MISSING_COLUMN));
	assert_string_equal(outcome.error.subject, "identifier=code");
}

static void test_an_invalid_record_ends_the_reader(void **state)
{
	static const char *const records[][2] = {
		{"a b", "\x80"}, {"", "\x80"}, {"a", ""}, {"a", "\x81"}, {"a", "\x80\x80"}};

	for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
		struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);

		add_record(&out, "good", "\x80");
		add_record(&out, records[i][0], records[i][1]);
		add_done(&out, 0);
		expect(run(*state, &out, WAITS), -ECHILD, 1, "invalid response");
	}
}

static void test_a_message_over_the_limit_is_not_awaited(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);

	assert_int_equal(catalog_buffer_append(&out.bytes, "\x7f\x7f\x7f\x7f\x03", 5), 0);
	expect(run(*state, &out, WAITS), -ECHILD, 0, "invalid response");
}

static void test_the_reader_cannot_claim_an_interruption(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);

	add_done(&out, EINTR);
	expect(run(*state, &out, WAITS), -EIO, 0, "");
	out = hello(NODE_READER_WIRE_VERSION, 0);
	add_done(&out, ENOMEM);
	expect(run(*state, &out, WAITS), -ECHILD, 0, "out of memory (limit 2048 MiB)");
}

static bool always(void)
{
	return true;
}

static void test_a_silent_reader_is_ended(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);
	struct node_reader_options options = {.wait_ms = 1000};
	char path[PATH_BYTES];
	struct outcome outcome;

	write_program(*state, &out, WAITS, path);
	options.program = path;
	outcome = read_with(&options);
	/* On a busy machine the limit may pass before the script has started. */
	if (outcome.r == -ENOEXEC)
		expect(outcome, -ENOEXEC, 0, "no response");
	else
		expect(outcome, -ECHILD, 0, "time limit of 1 s");
	options = (struct node_reader_options){.program = path, .is_interrupted = always};
	expect(read_with(&options), -EINTR, 0, "interrupted");
}

static void test_a_missing_or_foreign_program_is_named(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION + 1, 0);
	char path[PATH_BYTES];

	expect(run(*state, &out, WAITS), -ENOEXEC, 0, "protocol mismatch");
	(void)snprintf(path, sizeof path, "%s/missing", (const char *)*state);
	expect(read_with(&(struct node_reader_options){.program = path}), -ENOEXEC, 0, path);
}

static void test_missing_confinement_is_reported(void **state)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, ENOSYS);
	struct node_reader *reader = NULL;
	struct outcome outcome = {0};
	char path[PATH_BYTES];

	write_program(*state, &out, WAITS, path);
	assert_int_equal(node_reader_new(&(struct node_reader_options){.program = path}, &reader),
			 0);
	outcome.r = node_reader_check(reader, &outcome.error);
	node_reader_free(reader);
	expect(outcome, -ENOTSUP, 0, "Landlock is unavailable");
}

struct claim {
	uint64_t outcome, rows, columns, type;
	size_t name_len; /* of generated names, if name is NULL */
	const char *name;
	unsigned results;
	const char *heading;
	uint64_t hint;
};

static void add_claim(struct node_reader_out *out, const struct claim *claim)
{
	node_reader_wire_begin(out, NODE_READER_RESULT);
	node_reader_wire_put_number(out, claim->outcome);
	node_reader_wire_put_number(out, claim->rows);
	node_reader_wire_put_number(out, claim->columns);
	for (unsigned i = 0; i < claim->columns; i++) {
		char name[300];

		(void)snprintf(name, sizeof name, "%0*u", (int)claim->name_len, i);
		node_reader_wire_put_text(out, claim->name != NULL ? claim->name : name);
		node_reader_wire_put_number(out, claim->type);
	}
	node_reader_wire_put_text(out, ",");
	node_reader_wire_put_text(out, ".");
	node_reader_wire_put_text(out, "utf-8");
	node_reader_wire_put_number(out, 1); /* the header row */
	node_reader_wire_put_number(out, 0); /* candidates */
	node_reader_wire_put_text(out, "csv");
	node_reader_wire_put_text(out, ""); /* the sheet */
	for (unsigned i = 0; i < CATALOG_READER_RESULT_FLAW_COUNT; i++)
		node_reader_wire_put_number(out, 0);
	node_reader_wire_put_number(out, claim->heading != NULL);
	if (claim->heading != NULL)
		node_reader_wire_put_text(out, claim->heading);
	for (unsigned i = 0; i < claim->columns; i++)
		node_reader_wire_put_number(out, claim->hint);
	assert_int_equal(node_reader_wire_end(out), 0);
}

static int profile_with(const char *dir, const struct claim *claim)
{
	struct node_reader_out out = hello(NODE_READER_WIRE_VERSION, 0);
	const struct node_reader_profile_result *result;
	struct node_reader_profile *profile = NULL;
	struct node_reader *reader = NULL;
	struct node_error error;
	char path[PATH_BYTES];
	int r;

	for (unsigned i = 0; i < claim->results; i++)
		add_claim(&out, claim);
	add_done(&out, 0);
	write_program(dir, &out, WAITS, path);
	assert_int_equal(node_reader_new(&(struct node_reader_options){.program = path}, &reader),
			 0);
	assert_int_equal(node_reader_profile_new(reader, &profile), 0);
	node_reader_profile_feed(profile, (struct catalog_span){(const uint8_t *)"a,b\n1,2\n", 8});
	r = node_reader_profile_end(profile, &result, &error);
	node_reader_profile_free(profile);
	node_reader_free(reader);
	return r;
}

static void test_a_profile_is_validated(void **state)
{
	static const struct claim valid = {0, 1, 2, 1, 200, NULL, 1, " a\r\nb", 1};
	static const struct claim invalid[] = {
		{CATALOG_READER_RESULT_OUTCOME_COUNT, 1, 2, 1, 1, NULL, 1, NULL, 0},
		{CATALOG_READER_RESULT_NO_HEADER, 1, 2, 1, 1, NULL, 1, NULL, 0},
		{CATALOG_READER_RESULT_NO_TABLE, 1, 0, 1, 1, NULL, 1, NULL, 0},
		{0, 9, 2, 1, 1, NULL, 1, NULL, 0}, /* more rows than bytes */
		{0, 1, 0, 1, 1, NULL, 1, NULL, 0},
		{0, 1, 501, 1, 1, NULL, 1, NULL, 0},
		{0, 1, 2, CATALOG_READER_RESULT_TYPE_COUNT, 1, NULL, 1, NULL, 0},
		{0, 1, 2, 1, 201, NULL, 1, NULL, 0},
		{0, 1, 82, 1, 200, NULL, 1, NULL, 0}, /* too long in all */
		{0, 1, 2, 1, 0, "twice", 1, NULL, 0},
		{0, 1, 1, 1, 0, "", 1, NULL, 0},
		{0, 1, 1, 1, 0, "\033[2J", 1, NULL, 0},
		{0, 1, 1, 1, 0, "\xff", 1, NULL, 0},
		{0, 1, 2, 1, 1, NULL, 0, NULL, 0},
		{0, 1, 2, 1, 1, NULL, 2, NULL, 0},
		{0, 1, 2, 1, 1, NULL, 1, "\033[2J", 0},
		{0, 1, 2, 1, 1, NULL, 1, "\r\xff", 0},
		{0, 1, 2, 1, 1, NULL, 1, NULL, CATALOG_READER_RESULT_HINT_COUNT},
	};

	assert_int_equal(profile_with(*state, &valid), 0);
	for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++)
		if (profile_with(*state, &invalid[i]) != -ECHILD)
			fail_msg("claim %zu was accepted", i);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, scratch_set_up, scratch_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_a_crash_is_never_the_end_of_a_file),
		TEST(test_a_tape_repeats_only_the_same_whole_reading),
		TEST(test_an_error_keeps_its_kind),
		TEST(test_an_invalid_record_ends_the_reader),
		TEST(test_a_message_over_the_limit_is_not_awaited),
		TEST(test_the_reader_cannot_claim_an_interruption),
		TEST(test_a_silent_reader_is_ended),
		TEST(test_a_missing_or_foreign_program_is_named),
		TEST(test_missing_confinement_is_reported),
		TEST(test_a_profile_is_validated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
