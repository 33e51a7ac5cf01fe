#include "tests/test.h"

#include <sys/stat.h>

#include "node/ask/client.h"
#include "node/ask/reply.h"
#include "tests/node/scratch.h"
#include "tests/node/stand_in.h"

struct rejection {
	char id[256], path[160];
	unsigned count;
};

struct fixture {
	struct scratch scratch;
	struct node_client *client;
	struct rejection rejection;
	struct node_error error;
};

static struct fixture f;

static int set_up(void **state)
{
	(void)state;
	memset(&f, 0, sizeof f);
	scratch_make(&f.scratch);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	node_client_close(f.client);
	scratch_drop(&f.scratch);
	return 0;
}

static void note_rejection(void *arg, const char *id, const char *path, const char *found,
			   const char *expected)
{
	struct rejection *rejection = arg;

	assert_non_null(found);
	assert_non_null(expected);
	snprintf(rejection->id, sizeof rejection->id, "%.255s", id);
	snprintf(rejection->path, sizeof rejection->path, "%.159s", path);
	rejection->count++;
}

static void open_client(void)
{
	if (node_client_open(f.scratch.dir, &f.client, &f.error) != 0)
		fail_msg("%s", f.error.text);
	node_client_on_rejected(f.client, note_rejection, &f.rejection);
}

static struct catalog_value *ask(const char *json)
{
	struct catalog_value *answer = NULL;

	if (node_client_call(f.client, scratch_value(json), &answer, &f.error) != 0)
		fail_msg("%s: %s", json, f.error.text);
	return answer;
}

static int call(const char *json)
{
	struct catalog_value *answer = NULL;
	int r = node_client_call(f.client, scratch_value(json), &answer, &f.error);

	catalog_value_free(answer);
	return r;
}

static int put_value(const char *id, const struct catalog_value *listing)
{
	struct catalog_buffer bytes = {0};
	int r = catalog_value_encode(listing, &bytes);

	if (r == 0)
		r = node_client_put(f.client, id, catalog_buffer_span(&bytes), &f.error);
	catalog_buffer_close(&bytes);
	return r;
}

static int put(const char *id, const char *listing_json)
{
	struct catalog_value *listing = scratch_value(listing_json);
	int r = put_value(id, listing);

	catalog_value_free(listing);
	return r;
}

/* --- without fedcatd ------------------------------------------------------------------------ */

static void test_without_fedcatd_the_client_answers_itself(void **state)
{
	struct catalog_value *answer;

	(void)state;
	open_client();
	assert_false(node_client_running(f.client));
	answer = ask("{'op':'status'}");
	assert_string_equal(scratch_text(answer, "member"), "nbs");
	assert_true(scratch_null(answer, "uptime_s"));
	catalog_value_free(answer);
	assert_int_equal(call("{'op':'stop'}"), -ENOENT);
	assert_int_equal(call("{'op':'dance'}"), -EINVAL);
	assert_int_equal(node_client_call(f.client, NULL, &answer, &f.error), -ENOMEM);
}

static void test_what_is_put_is_there_after_the_end(void **state)
{
	const struct node_client_counts *counts;
	struct catalog_value *answer;
	char id[20];

	(void)state;
	open_client();
	assert_int_equal(call("{'op':'publish-begin','withdraw_missing':true}"), 0);
	for (unsigned i = 0; i < 3000; i++) {
		snprintf(id, sizeof id, "d%u", i);
		assert_int_equal(put(id, "{'title':{'en':'A dataset among many'},'keyword':{'en':"
					 "['one','two','three','four','five','six','seven']}}"),
				 0);
	}
	assert_int_equal(put("bad", "{'title':7}"), 0);
	assert_int_equal(put("no id", "{'title':{'en':'A'}}"), 0);
	assert_int_equal(node_client_reject(f.client, "gone", &f.error), 0);
	assert_int_equal(node_client_reject(f.client, "no id", &f.error), 0);
	answer = ask("{'op':'publish-end'}");
	assert_int_equal(scratch_int(answer, "live"), 3000);
	catalog_value_free(answer);
	counts = node_client_counts(f.client);
	assert_int_equal(counts->created, 3000);
	assert_int_equal(counts->changed, 0);
	assert_int_equal(counts->unchanged, 0);
	assert_int_equal(counts->rejected, 2);
	assert_int_equal(f.rejection.count, 2);
	assert_string_equal(f.rejection.id, "bad"); /* told when its request was answered */
	assert_string_equal(f.rejection.path, "/title");
	/* And after it was closed. */
	node_client_close(f.client);
	open_client();
	answer = ask("{'op':'status'}");
	assert_int_equal(scratch_int(answer, "listings"), 3000);
	catalog_value_free(answer);
}

static void test_a_run_counts_from_its_beginning(void **state)
{
	(void)state;
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(put("a", "{'title':{'en':'A'}}"), 0);
	assert_int_equal(call("{'op':'publish-end'}"), 0);
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(node_client_counts(f.client)->created, 0);
	assert_int_equal(put("a", "{'title':{'en':'A'}}"), 0);
	assert_int_equal(call("{'op':'publish-end'}"), 0);
	assert_int_equal(node_client_counts(f.client)->unchanged, 1);
}

/* A listing of depth levels, the outermost one included. */
static struct catalog_value *nested(unsigned levels)
{
	struct catalog_value *inner = scratch_value("{}");

	for (unsigned i = 2; i < levels; i++) {
		struct catalog_value *outer = scratch_value("{}");

		assert_int_equal(catalog_value_set(outer, "in", inner), 0);
		inner = outer;
	}
	{
		struct catalog_value *listing = scratch_value("{'title':{'en':'Deep'}}");

		assert_int_equal(catalog_value_set(listing, "extra", inner), 0);
		return listing;
	}
}

static void test_a_listing_too_deep_or_too_long_is_rejected_alone(void **state)
{
	struct catalog_value *listing = nested(CATALOG_LISTING_DEPTH_MAX + 1), *answer;
	char *text = malloc(700000);

	(void)state;
	assert_non_null(text);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(put_value("deep", listing), 0);
	catalog_value_free(listing);
	memset(text, 'x', 700000);
	listing = scratch_value("{'title':{'en':'Long'}}");
	assert_int_equal(
		catalog_value_set(listing, "license", catalog_value_new_string_n(text, 700000)), 0);
	assert_int_equal(put_value("long", listing), 0);
	assert_int_equal(f.rejection.count, 1);
	assert_string_equal(f.rejection.id, "long");
	assert_int_equal(
		catalog_value_set(listing, "license", catalog_value_new_string_n(text, 300000)), 0);
	assert_int_equal(put_value("longish", listing), 0);
	catalog_value_free(listing);
	free(text);
	assert_int_equal(put("good", "{'title':{'en':'Good'}}"), 0);
	answer = ask("{'op':'publish-end'}");
	assert_int_equal(scratch_int(answer, "live"), 1);
	catalog_value_free(answer);
	assert_int_equal(f.rejection.count, 3);
	assert_string_equal(f.rejection.id, "longish");
}

static void test_a_directory_that_is_no_node_is_told(void **state)
{
	char path[NODE_DATADIR_PATH_BYTES + 10];
	struct node_client *client = NULL;

	(void)state;
	snprintf(path, sizeof path, "%s/none", f.scratch.dir);
	assert_int_equal(node_client_open(path, &client, &f.error), -ENOENT);
	assert_non_null(strstr(f.error.text, "fedcat init"));
	memset(path, 'x', sizeof path - 1);
	path[sizeof path - 1] = '\0';
	assert_int_equal(node_client_open(path, &client, &f.error), -ENAMETOOLONG);
	assert_null(client);
}

static void test_a_directory_that_is_in_use_is_told(void **state)
{
	struct node_client *client = NULL;
	char who[40];

	(void)state;
	open_client();
	assert_int_equal(node_client_open(f.scratch.dir, &client, &f.error), -EBUSY);
	snprintf(who, sizeof who, "process %ld", (long)getpid());
	assert_non_null(strstr(f.error.text, who));
}

static void test_without_a_key_the_client_reads(void **state)
{
	char path[NODE_DATADIR_PATH_BYTES];

	(void)state;
	assert_int_equal(node_datadir_path(f.scratch.dir, NODE_DATADIR_KEY, path, &f.error), 0);
	assert_int_equal(unlink(path), 0);
	open_client();
	assert_int_equal(call("{'op':'status'}"), 0);
	assert_int_equal(call("{'op':'publish-begin'}"), -ENOKEY);
}

/* --- with a fedcatd, or what stands in its place --------------------------------------------- */

/* The client hangs up first. */
static void stop(struct stand_in *server)
{
	node_client_close(f.client);
	f.client = NULL;
	stand_in_stop(server);
}

/* Knows nothing, and says what came: how many items or ids. */
static struct catalog_value *count_items(struct stand_in *server,
					 const struct catalog_value *request)
{
	char json[100];

	server->calls++;
	snprintf(json, sizeof json, "{'ok':{'new':%zu,'ids':%zu}}",
		 catalog_value_count(catalog_value_get(request, "items")),
		 catalog_value_count(catalog_value_get(request, "ids")));
	return scratch_value(json);
}

static void put_many(unsigned count)
{
	static char text[60000];
	struct catalog_value *listing = scratch_value("{'title':{'en':'Large'}}");
	char id[20];

	memset(text, 'x', sizeof text);
	assert_int_equal(catalog_value_set(listing, "license",
					   catalog_value_new_string_n(text, sizeof text)),
			 0);
	for (unsigned i = 0; i < count; i++) {
		snprintf(id, sizeof id, "d%u", i);
		assert_int_equal(put_value(id, listing), 0);
	}
	catalog_value_free(listing);
}

/* Returns what it fails with. */
static int put_until_it_fails(void)
{
	struct catalog_value *listing = scratch_value("{'title':{'en':'A'}}");
	char id[20];
	int r = 0;

	for (unsigned i = 0; r == 0 && i < 1000000; i++) {
		snprintf(id, sizeof id, "d%u", i);
		r = put_value(id, listing);
	}
	catalog_value_free(listing);
	return r;
}

static void test_a_running_fedcatd_is_asked(void **state)
{
	struct stand_in server = {.answer = count_items};
	struct catalog_value *answer;

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_true(node_client_running(f.client));
	answer = ask("{'op':'status'}");
	assert_int_equal(scratch_int(answer, "new"), 0);
	catalog_value_free(answer);
	stop(&server);
	assert_int_equal(server.requests, 1);
}

static void test_a_window_of_requests_goes_ahead_of_its_replies(void **state)
{
	/* With one fewer in the window this would wait for ever. */
	struct stand_in server = {.answer = count_items, .held_max = NODE_CONTROL_WINDOW - 1};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	put_many(60);
	assert_int_equal(node_client_reject(f.client, "gone", &f.error), 0);
	/* The server answers the rest when it sees that there is no more. */
	stop(&server);
	assert_true(server.requests > NODE_CONTROL_WINDOW);
}

static void test_all_is_settled_before_a_call(void **state)
{
	struct stand_in server = {.answer = count_items};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	put_many(60);
	assert_int_equal(node_client_reject(f.client, "gone", &f.error), 0);
	assert_int_equal(call("{'op':'publish-end'}"), 0);
	assert_int_equal(node_client_counts(f.client)->created, 60);
	stop(&server);
}

/* The first put is answered with an error, the others with what follows from it. */
static struct catalog_value *fill_the_disk(struct stand_in *server,
					   const struct catalog_value *request)
{
	struct node_error error = {.text = "no run"};

	if (strcmp(catalog_value_text(catalog_value_get(request, "op")), "publish-put") != 0)
		return scratch_value("{'ok':{}}");
	if (server->calls++ == 0) {
		snprintf(error.text, sizeof error.text, "the disk is full");
		return node_reply_make(-ENOSPC, NULL, &error);
	}
	return node_reply_make(-EINVAL, NULL, &error);
}

static void test_the_first_error_of_a_run_is_the_one_that_is_told(void **state)
{
	struct stand_in server = {.answer = fill_the_disk};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(put_until_it_fails(), -ENOSPC);
	assert_string_equal(f.error.text, "the disk is full");
	assert_int_equal(call("{'op':'status'}"), 0); /* the connection is still good */
	stop(&server);
}

static struct catalog_value *die_at_once(struct stand_in *server,
					 const struct catalog_value *request)
{
	(void)request; /* whatever it is */
	return server->calls++ == 0 ? scratch_value("{'ok':{}}") : NULL;
}

static void test_a_server_that_dies_is_told(void **state)
{
	struct stand_in server = {.answer = die_at_once};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(put_until_it_fails(), -EPIPE);
	assert_non_null(strstr(f.error.text, "closed the connection without responding"));
	assert_int_equal(call("{'op':'publish-end'}"), -EPIPE);
	stop(&server);
}

/* Acknowledges 700 as kept, and then 1,400, and dies. */
static struct catalog_value *keep_and_die(struct stand_in *server,
					  const struct catalog_value *request)
{
	(void)request; /* whatever it is */
	switch (server->calls++) {
	case 0: return scratch_value("{'ok':{}}");
	case 1: return scratch_value("{'ok':{'new':900,'kept':700}}");
	case 2: return scratch_value("{'ok':{'new':900,'kept':1400}}");
	default: return NULL;
	}
}

static void test_what_a_server_that_dies_has_kept_is_known(void **state)
{
	struct stand_in server = {.answer = keep_and_die};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(node_client_counts(f.client)->kept, 0);
	assert_int_equal(put_until_it_fails(), -EPIPE);
	assert_int_equal(node_client_counts(f.client)->kept, 1400);
	stop(&server);
}

static struct catalog_value *make_no_sense(struct stand_in *server,
					   const struct catalog_value *request)
{
	(void)request; /* whatever it is */
	(void)server;  /* nothing to note */
	return scratch_value("{'fine':{}}");
}

static void test_a_server_of_another_kind_is_told(void **state)
{
	struct stand_in server = {.answer = make_no_sense};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'status'}"), -EPROTO);
	assert_non_null(strstr(f.error.text, "same version"));
	stop(&server);
}

/* Release 0.10.0 does not know the request, and refuses it on each socket in another way. */
static void test_a_server_of_another_version_can_only_be_inspected_and_stopped(void **state)
{
	static const char *const replies[] = {"{'ok':{'version':'99.0.0'}}",
					      "{'error':{'code':'bad-request','text':'unknown'}}",
					      "{'error':{'code':'refused','text':'not allowed'}}"};

	(void)state;
	for (size_t i = 0; i < sizeof replies / sizeof *replies; i++) {
		struct stand_in server = {.answer = count_items, .version_reply = replies[i]};
		char path[NODE_DATADIR_PATH_BYTES];

		stand_in_start(&server, f.scratch.dir);
		open_client();
		for (int attempt = 0; attempt < 2; attempt++) {
			assert_int_equal(call("{'op':'publish-begin'}"), -EPROTO);
			assert_non_null(strstr(f.error.text, "restart fedcatd"));
		}
		assert_int_equal(call("{'op':'status'}"), 0);
		assert_int_equal(call("{'op':'stop'}"), 0);
		stop(&server);
		assert_int_equal(server.requests, 2);
		assert_int_equal(node_datadir_path(f.scratch.dir, NODE_DATADIR_CONTROL, path, NULL),
				 0);
		assert_int_equal(unlink(path), 0);
	}
}

static void test_a_request_that_is_too_long_is_not_sent(void **state)
{
	struct stand_in server = {.answer = count_items};
	struct catalog_value *request = scratch_value("{'op':'search'}"), *answer = NULL;
	char *text = calloc(1, NODE_CONTROL_REQUEST_MAX);

	(void)state;
	assert_non_null(text);
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(
		catalog_value_set(request, "text",
				  catalog_value_new_string_n(text, NODE_CONTROL_REQUEST_MAX)),
		0);
	free(text);
	assert_int_equal(node_client_call(f.client, request, &answer, &f.error), -E2BIG);
	assert_int_equal(call("{'op':'status'}"), 0);
	stop(&server);
	assert_int_equal(server.requests, 1);
}

static void test_a_socket_that_nobody_serves_is_no_fedcatd(void **state)
{
	struct stand_in server = {.answer = count_items};

	(void)state;
	stand_in_start(&server, f.scratch.dir);
	open_client();
	stop(&server); /* the file stays, as after kill -9 */
	open_client();
	assert_false(node_client_running(f.client));
	assert_int_equal(call("{'op':'status'}"), 0);
}

static void test_a_path_too_long_for_a_socket_is_found(void **state)
{
	struct stand_in server = {.answer = count_items};
	char dir[300];

	(void)state;
	snprintf(dir, sizeof dir, "%s/%0200d", f.scratch.dir, 0);
	assert_int_equal(mkdir(dir, 0700), 0);
	stand_in_start(&server, dir);
	assert_int_equal(node_client_open(dir, &f.client, &f.error), 0);
	assert_true(node_client_running(f.client));
	assert_int_equal(call("{'op':'status'}"), 0);
	stop(&server);
}

/* The answers of a real control, over the socket. */
static struct catalog_value *answer_truly(struct stand_in *server,
					  const struct catalog_value *request)
{
	struct catalog_value *answer = NULL;
	struct node_error error;
	int r = node_control_handle(server->session, request, &answer, &error);

	return node_reply_make(r, answer, &error);
}

static void test_both_ways_give_the_same(void **state)
{
	struct node_control_options options = {.charter = f.scratch.charter,
					       .secret = &f.scratch.nbs};
	struct stand_in server = {.answer = answer_truly};
	struct catalog_value *there, *here;
	struct node_control *control;
	struct catalog_store *store;

	(void)state;
	assert_int_equal(node_datadir_store(f.scratch.dir, &store, &f.error), 0);
	options.store = store;
	options.member = catalog_charter_member_named(f.scratch.charter, "nbs");
	assert_int_equal(node_control_new(&options, &control), 0);
	assert_int_equal(node_control_session_new(control, &server.session), 0);
	stand_in_start(&server, f.scratch.dir);
	open_client();
	assert_int_equal(call("{'op':'publish-begin'}"), 0);
	assert_int_equal(put("rice", "{'title':{'en':'Rice'}}"), 0);
	assert_int_equal(put("bad", "{'title':7}"), 0);
	assert_int_equal(call("{'op':'publish-end'}"), 0);
	assert_int_equal(node_client_counts(f.client)->created, 1);
	assert_int_equal(f.rejection.count, 1);
	assert_string_equal(f.rejection.path, "/title");
	assert_int_equal(call("{'op':'show','member':'nbs','id':'bad'}"), -ENOENT);
	there = ask("{'op':'show','member':'nbs','id':'rice'}");
	stop(&server);
	node_control_session_free(server.session);
	node_control_free(control);
	catalog_store_close(store);

	open_client();
	assert_false(node_client_running(f.client));
	here = ask("{'op':'show','member':'nbs','id':'rice'}");
	assert_true(catalog_value_equal(here, there));
	catalog_value_free(here);
	catalog_value_free(there);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

TEST_MAIN("node/client", TEST(test_without_fedcatd_the_client_answers_itself),
	  TEST(test_what_is_put_is_there_after_the_end), TEST(test_a_run_counts_from_its_beginning),
	  TEST(test_a_listing_too_deep_or_too_long_is_rejected_alone),
	  TEST(test_a_directory_that_is_no_node_is_told),
	  TEST(test_a_directory_that_is_in_use_is_told), TEST(test_without_a_key_the_client_reads),
	  TEST(test_a_running_fedcatd_is_asked),
	  TEST(test_a_window_of_requests_goes_ahead_of_its_replies),
	  TEST(test_all_is_settled_before_a_call),
	  TEST(test_the_first_error_of_a_run_is_the_one_that_is_told),
	  TEST(test_a_server_that_dies_is_told),
	  TEST(test_what_a_server_that_dies_has_kept_is_known),
	  TEST(test_a_server_of_another_kind_is_told),
	  TEST(test_a_server_of_another_version_can_only_be_inspected_and_stopped),
	  TEST(test_a_request_that_is_too_long_is_not_sent),
	  TEST(test_a_socket_that_nobody_serves_is_no_fedcatd),
	  TEST(test_a_path_too_long_for_a_socket_is_found), TEST(test_both_ways_give_the_same))
