#include "tests/node/asking.h"

#include <errno.h>
#include <poll.h>
#include <sched.h>
#include <time.h>
#include <unistd.h>

#include "node/http/watch.h"

#define SLOW_MS 400 /* that a request may take here */

static void publish(void)
{
}

/* Ask until there is an answer: on a busy machine a request may take longer than it has here. */
static void get_at_last(const char *target)
{
	const time_t patience = time(NULL) + SECONDS_MAX;

	do
		get(target);
	while (f.status != 200 && time(NULL) < patience);
	expect(200, NULL);
}

static int set_up_hurried(void **state)
{
	f.request_ms = SLOW_MS;
	return set_up(state);
}

/* Send letters of a header that never ends, one each few milliseconds, until the server has
 * enough.  Returns whether it had, before it was sent very many. */
static bool trickle(int fd)
{
	static const char start[] = "GET /healthz HTTP/1.1\r\nHost: localhost\r\nX-Slow: ";
	struct pollfd ready = {.fd = fd, .events = POLLIN};

	assert_int_equal(send(fd, start, sizeof start - 1, MSG_NOSIGNAL), sizeof start - 1);
	for (unsigned i = 0; i < 3000; i++) {
		char end[64];

		if (poll(&ready, 1, 10) > 0)
			return recv(fd, end, sizeof end, 0) <= 0;
		if (send(fd, "a", 1, MSG_NOSIGNAL) != 1)
			return true;
	}
	return false;
}

static void test_who_sends_a_byte_now_and_then_is_hung_up_on(void **state)
{
	int fds[16]; /* as many as there may be */

	(void)state;
	for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++)
		fds[i] = connect_to_it();
	for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++) {
		assert_true(trickle(fds[i]));
		(void)close(fds[i]); /* it is at its end */
	}
	/* Their places are free again. */
	get_at_last("/healthz");
}

/* Whether the other end of a pair is shut within so long. */
static bool is_shut(int fd, int ms)
{
	struct pollfd ready = {.fd = fd, .events = POLLIN};
	char byte;

	return poll(&ready, 1, ms) > 0 && recv(fd, &byte, 1, 0) == 0;
}

static void test_an_answer_has_longer_than_a_request(void **state)
{
	struct node_slots places = {.max = 4};
	const struct node_http_watch_options options = {
		.request_ms = 50, .answer_ms = 1000u * 1000, .places = &places, .log = f.log};
	struct node_http_watched *slow, *answered, *gone;
	struct node_http_watch *watch;
	int pairs[3][2];

	(void)state;
	assert_int_equal(node_http_watch_new(&options, &watch), 0);
	for (size_t i = 0; i < 3; i++)
		assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pairs[i]), 0);
	answered = node_http_watch_add(watch, pairs[1][0]);
	assert_true(node_http_watch_answering(answered));
	gone = node_http_watch_add(watch, pairs[2][0]);
	node_http_watch_remove(gone);
	slow = node_http_watch_add(watch, pairs[0][0]);
	assert_true(is_shut(pairs[0][1], 20000));
	assert_false(is_shut(pairs[1][1], 100));
	assert_false(is_shut(pairs[2][1], 0));
	/* The next request of the same connection is on time again, or not. */
	node_http_watch_answered(answered);
	assert_true(is_shut(pairs[1][1], 20000));
	node_http_watch_remove(slow);
	node_http_watch_remove(answered);
	node_http_watch_free(watch);
	for (size_t i = 0; i < 3; i++) {
		(void)close(pairs[i][0]);
		(void)close(pairs[i][1]);
	}
}

/* --- when all places are taken -------------------------------------------------------------- */

/* Two ends of a connection of TCP; what is written to the first is taken by nobody. */
static void connect_pair(int pair[2])
{
	struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
	socklen_t len = sizeof at;
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_true(listener >= 0);
	assert_int_equal(bind(listener, (struct sockaddr *)&at, sizeof at), 0);
	assert_int_equal(listen(listener, 1), 0);
	assert_int_equal(getsockname(listener, (struct sockaddr *)&at, &len), 0);
	pair[1] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_true(pair[1] >= 0);
	assert_int_equal(connect(pair[1], (struct sockaddr *)&at, sizeof at), 0);
	pair[0] = accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	assert_true(pair[0] >= 0);
	(void)close(listener);
}

static void test_the_slowest_reader_goes_when_all_places_are_taken(void **state)
{
	static const char bytes[64 * 1024];
	struct node_slots places = {.max = 2};
	const struct node_http_watch_options options = {
		.request_ms = 400, .answer_ms = 1000u * 1000, .places = &places, .log = f.log};
	struct node_http_watched *watched[2];
	struct node_http_watch *watch;
	int pairs[2][2];

	(void)state;
	assert_int_equal(node_http_watch_new(&options, &watch), 0);
	for (size_t i = 0; i < 2; i++) {
		connect_pair(pairs[i]);
		watched[i] = node_http_watch_add(watch, pairs[i][0]);
		assert_true(node_http_watch_answering(watched[i]));
	}
	/* The first leaves its answer where it is; the second waits for one. */
	while (send(pairs[0][0], bytes, sizeof bytes, MSG_NOSIGNAL) > 0)
		;
	assert_int_equal(errno, EAGAIN);
	assert_true(is_shut(pairs[0][0], 20000));
	assert_false(is_shut(pairs[1][0], 0));
	assert_int_equal(places.taken, 1);
	assert_int_equal(places.slow, 1);
	for (size_t i = 0; i < 2; i++) {
		node_http_watch_remove(watched[i]);
		(void)close(pairs[i][0]);
		(void)close(pairs[i][1]);
	}
	assert_int_equal(places.taken, 0);
	node_http_watch_free(watch);
}

/* Take all places, and say nothing. */
static void fill(int fds[16])
{
	for (size_t i = 0; i < 16; i++)
		fds[i] = connect_to_it();
}

static void leave(const int fds[16])
{
	for (size_t i = 0; i < 16; i++)
		(void)close(fds[i]);
}

static void test_who_comes_when_all_places_are_taken_is_told_so(void **state)
{
	const time_t patience = time(NULL) + SECONDS_MAX;
	int fds[16];

	(void)state;
	/* So much time that none of them has to go. */
	close_both();
	f.request_ms = 1000u * 1000;
	open_control();
	open_http();
	fill(fds);
	while (atomic_load(&f.places.taken) < 16 && time(NULL) < patience)
		(void)sched_yield();
	get("/healthz");
	expect(503, "Retry-After: ");
	expect_text("all HTTP connections");
	get("/api/v1/status");
	expect_problem(503, "all HTTP connections");
	get("/metrics");
	expect(200, NULL);
	expect_text("\nfedcat_http_connections 16\n");
	expect_text("\nfedcat_http_refused_requests_total 1\n");
	leave(fds);
}

static void test_those_that_say_nothing_go_when_all_places_are_taken(void **state)
{
	const time_t patience = time(NULL) + SECONDS_MAX;
	struct catalog_value *status = NULL;
	int fds[16];

	(void)state;
	close_both();
	f.request_ms = 2000;
	open_control();
	open_http();
	do { /* on a busy machine the first may be late before the last is there */
		catalog_value_free(status);
		fill(fds);
		get_at_last("/api/v1/status");
		status = json();
		leave(fds);
	} while (scratch_int(status, "http/slow") == 0 && time(NULL) < patience);
	assert_true(scratch_int(status, "http/slow") >= 1);
	assert_true(catalog_value_bool(scratch_at(status, "http/full")));
	catalog_value_free(status);
}

/* --- many who take nothing ------------------------------------------------------------------ */

#define READERS 256 /* as many as fedcatd lets in */

/* Publish more than fits on the way to somebody who does not read. */
static void publish_much(void)
{
	static char request[64 * 1024];
	size_t len = 0;

	do_control("{'op':'publish-begin'}");
	for (unsigned i = 0; i < 12; i++) {
		len = (size_t)snprintf(request, sizeof request,
				       "{'op':'publish-put','items':[{'id':'long-%u','listing':"
				       "{'title':{'en':'Long'},'description':{'en':'",
				       i);
		for (unsigned k = 0; k < 3800; k++)
			len += (size_t)snprintf(request + len, sizeof request - len, "word%u ",
						k % 1000);
		(void)snprintf(request + len, sizeof request - len, "'}}}]}");
		do_control(request);
	}
	do_control("{'op':'publish-end'}");
}

/* Ask for all of it, and take none. */
static int ask_and_leave(void)
{
	static const char request[] = "GET /api/v1/export HTTP/1.1\r\nHost: localhost\r\n\r\n";
	int fd = connect_to_it();

	assert_int_equal(send(fd, request, sizeof request - 1, MSG_NOSIGNAL), sizeof request - 1);
	return fd;
}

static void test_slow_readers_shut_nobody_out(void **state)
{
	struct catalog_value *status;
	int fds[READERS];

	(void)state;
	close_both();
	f.request_ms = 4000;
	f.connections = READERS;
	open_control();
	publish_much();
	open_http();
	for (size_t i = 0; i < READERS; i++)
		fds[i] = ask_and_leave();
	get_at_last("/api/v1/status");
	/* There is room now, also for who wants as much as they do and takes it. */
	for (unsigned i = 0; i < 20; i++) {
		get_at_last("/api/v1/export");
		assert_non_null(strstr(f.body, "\r\n0\r\n\r\n"));
	}
	get_at_last("/api/v1/status");
	status = json();
	assert_true(scratch_int(status, "http/slow") >= 1);
	catalog_value_free(status);
	for (size_t i = 0; i < READERS; i++)
		(void)close(fds[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_who_sends_a_byte_now_and_then_is_hung_up_on),
		cmocka_unit_test(test_an_answer_has_longer_than_a_request),
		cmocka_unit_test(test_the_slowest_reader_goes_when_all_places_are_taken),
		cmocka_unit_test(test_who_comes_when_all_places_are_taken_is_told_so),
		cmocka_unit_test(test_those_that_say_nothing_go_when_all_places_are_taken),
		cmocka_unit_test(test_slow_readers_shut_nobody_out),
	};

	return cmocka_run_group_tests_name("http_watch", tests, set_up_hurried, tear_down) == 0 ? 0
												: 1;
}
