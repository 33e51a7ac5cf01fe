/* The queue of the built-in model, with the real fedcat-reader and generated weights. */
#include <sys/mman.h>
#include <unistd.h>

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

TEST_MAIN("encoder", cmocka_unit_test(test_order))
