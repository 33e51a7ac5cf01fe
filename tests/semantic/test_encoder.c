/* The queue of the built-in model, with the real fedcat-reader and generated weights, and
 * with a child that breaks the protocol. */
#include <errno.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/reader/child.h"
#include "node/reader/wire.h"
#include "node/semantic/encoder.h"
#include "tests/semantic/weights.h"
#include "tests/test.h"

#define TEXTS 3

/* The letter of a job names its client, and "L" is a batch of listings. */
struct named_job {
	struct node_encoder_job job;
	struct catalog_vector vectors[TEXTS];
};

static const struct catalog_passage texts[TEXTS] = {{4, "rain"}, {4, "fall"}, {4, "rain"}};
static struct named_job jobs[16];
static size_t job_count;
static char ended[17]; /* the jobs' letters, or "-" for a failure */
static struct node_encoder *encoder;
static uv_loop_t loop;

static void on_done(void *arg, const struct node_post_result *result)
{
	const struct node_encoder_job *job = arg;

	ended[strlen(ended)] = (char)(result->status == 200 ? job->client : '-');
}

static void on_lost(void *arg, const struct node_error *error)
{
	(void)arg;
	fail_msg("%s", error->text);
}

static void add(const char *letters)
{
	for (const char *letter = letters; *letter != '\0'; letter++) {
		struct named_job *one = &jobs[job_count++];

		one->job = (struct node_encoder_job){.passages = texts,
						     .vectors = one->vectors,
						     .count = *letter == 'L' ? TEXTS : 1,
						     .is_background = *letter == 'L',
						     .client = (uint64_t)*letter,
						     .done = on_done,
						     .arg = &one->job};
		node_encoder_add(encoder, &one->job);
	}
}

static void expect(const char *letters)
{
	while (strlen(ended) < strlen(letters))
		(void)uv_run(&loop, UV_RUN_ONCE);
	assert_string_equal(ended, letters);
}

static void test_order(void **state)
{
	struct catalog_encoder_model model;
	struct catalog_buffer file = weights_model(1, &model);
	const char *programs = getenv("top_builddir");
	int fd = memfd_create("model", MFD_CLOEXEC);
	char path[40];

	(void)state;
	assert_int_equal(setenv("PATH", programs != NULL ? programs : ".", 1), 0);
	assert_int_equal(write(fd, file.bytes, file.len), file.len);
	(void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	assert_int_equal(uv_loop_init(&loop), 0);
	assert_int_equal(node_encoder_new(&loop, path, on_lost, NULL, &encoder), 0);

	add("Laaaxbbc");
	assert_true(node_encoder_withdraw(encoder, &jobs[4].job));
	assert_false(node_encoder_withdraw(encoder, &jobs[4].job));
	expect("abcaba");
	while (jobs[0].job.finished == 0)
		(void)uv_run(&loop, UV_RUN_ONCE);
	add("d"); /* it overtakes the rest of the batch */
	expect("abcabadL");
	assert_int_equal(jobs[1].vectors->dimensions, CATALOG_ENCODER_WIDTH);
	assert_memory_equal(jobs[1].vectors, &jobs[0].vectors[2], sizeof(struct catalog_vector));
	assert_true(catalog_vector_cosine(jobs[1].vectors, jobs[0].vectors[1].values) < 0.99);

	add("aL");
	node_encoder_stop(encoder);
	expect("abcabadL--");
	assert_int_equal(uv_loop_close(&loop), 0);
	assert_int_equal(close(fd), 0);
	catalog_buffer_close(&file);
}

/* --- a faulty child --------------------------------------------------------------------------- */

static struct node_error loss;

static void note_loss(void *arg, const struct node_error *error)
{
	(void)arg;
	loss = *error;
}

/* Make the script send messages, and then wait for a request.  "H" is HELLO, "D" is DONE, "V" is a
 * vector, and "<" and ">" are vectors with one value too few and too many. */
static void print_turn(FILE *script, const char *letters)
{
	const double values[CATALOG_ENCODER_WIDTH + 1] = {1};
	struct node_reader_out out = {0};

	for (const char *c = letters; *c != '\0'; c++) {
		size_t len = (CATALOG_ENCODER_WIDTH + (*c == '>') - (*c == '<')) * sizeof *values;

		if (*c == 'H' || *c == 'D') {
			node_reader_wire_begin(&out,
					       *c == 'H' ? NODE_READER_HELLO : NODE_READER_DONE);
			node_reader_wire_put_number(&out, *c == 'H' ? NODE_READER_WIRE_VERSION : 0);
		} else {
			node_reader_wire_begin(&out, NODE_READER_RESULT);
			node_reader_wire_put_bytes(
				&out, (struct catalog_span){(const void *)values, len});
		}
		assert_int_equal(node_reader_wire_end(&out), 0);
	}
	fprintf(script, "printf '");
	for (size_t i = 0; i < out.bytes.len; i++)
		fprintf(script, "\\%03o", out.bytes.bytes[i]);
	fprintf(script, "' >&%d\n/bin/dd count=1 <&%d >/dev/null 2>&1\n", NODE_READER_WIRE_FD,
		NODE_READER_WIRE_FD);
	catalog_buffer_close(&out.bytes);
}

/* Run one job with a child that gives this response to its text. */
static void check_response(const char *letters, const char *outcome, bool is_lost)
{
	char dir[] = "encoder.XXXXXX", path[64];
	FILE *script;

	assert_non_null(mkdtemp(dir));
	(void)snprintf(path, sizeof path, "%s/" NODE_READER_CHILD_NAME, dir);
	assert_non_null(script = fopen(path, "w"));
	fprintf(script, "#!/bin/sh\n");
	print_turn(script, "H");
	print_turn(script, "D");
	print_turn(script, letters);
	assert_true(fclose(script) == 0 && chmod(path, 0700) == 0 && setenv("PATH", dir, 1) == 0);

	memset(ended, 0, sizeof ended);
	job_count = 0;
	loss = (struct node_error){0};
	assert_int_equal(uv_loop_init(&loop), 0);
	assert_int_equal(node_encoder_new(&loop, "/dev/null", note_loss, NULL, &encoder), 0);
	add("a");
	while (ended[0] == '\0')
		(void)uv_run(&loop, UV_RUN_ONCE);
	node_encoder_stop(encoder);
	(void)uv_run(&loop, UV_RUN_DEFAULT);
	assert_true(uv_loop_close(&loop) == 0 && unlink(path) == 0 && rmdir(dir) == 0);
	assert_string_equal(ended, outcome);
	assert_int_equal(strstr(loss.text, node_error_words(-EPROTO)) != NULL, is_lost);
}

static void test_a_vector_of_the_wrong_length_ends_the_child(void **state)
{
	(void)state;
	check_response("VD", "a", false);
	check_response("<D", "-", true);
	check_response(">D", "-", true);
}

static void test_an_unexpected_done_ends_the_child(void **state)
{
	(void)state;
	check_response("D", "-", true);
	check_response("VDD", "a", true); /* these arrive together */
}

TEST_MAIN("encoder", cmocka_unit_test(test_order),
	  cmocka_unit_test(test_a_vector_of_the_wrong_length_ends_the_child),
	  cmocka_unit_test(test_an_unexpected_done_ends_the_child))
