/* Scheduling, budgets and overload, on a server with three workers and handlers that the test
 * controls. */
#include "tests/node/asking.h"

#include <poll.h>
#include <semaphore.h>
#include <time.h>

#include "node/http/route.h"
#include "node/http/workers.h"

#define WORKERS     3
#define CONNECTIONS 32
#define NEVER       UINT32_MAX
#define A           "192.0.2.1"
#define B           "192.0.2.2"

#define AWAIT(condition)                                                                           \
	for (time_t end = time(NULL) + SECONDS_MAX; !(condition); (void)poll(NULL, 0, 1))          \
	assert_true(time(NULL) < end)

static struct node_http_workers_limits limits;
static sem_t gate;
static atomic_uint entered, turns, streams;
static atomic_bool may_finish;
static struct node_budget *_Atomic waiters[2 * WORKERS];
static atomic_uint waiter_count;

static void publish(void)
{
}

static void use_cpu(clock_t ms)
{
	for (clock_t end = clock() + ms * (CLOCKS_PER_SEC / 1000); clock() < end;)
		continue;
}

/* 30 bytes, which cost 10 ms each. */
static ssize_t read_slowly(void *arg, char *ret_bytes, size_t len_max)
{
	(void)arg;
	(void)len_max;
	use_cpu(10);
	ret_bytes[0] = 'x';
	return node_budget_is_spent() ? 0 : turns++ < 30;
}

/* Reports a normal end when it is told to stop. */
static ssize_t read_forever(void *arg, char *ret_bytes, size_t len_max)
{
	(void)arg;
	(void)len_max;
	while (!node_budget_is_spent())
		ret_bytes[0] = 'x';
	return 0;
}

static void end_stream(void *arg)
{
	(void)arg;
	streams--;
}

/* The reply of the first run must be discarded. */
static void wait_once(bool is_brief)
{
	struct node_budget *budget = node_budget_wait();

	if (budget != NULL && is_brief)
		node_budget_release(budget);
	else if (budget != NULL)
		waiters[waiter_count++] = budget;
}

static int answer(struct node_http_context *context, struct node_http_reply *reply,
		  struct node_error *ret_error)
{
	const char *name = context->target + 1;

	(void)ret_error;
	entered++;
	if (strcmp(name, "hold") == 0)
		return sem_wait(&gate);
	if (strcmp(name, "costly") == 0)
		use_cpu(500);
	if (strcmp(name, "partial") == 0)
		(void)node_budget_is_past(0);
	if (strncmp(name, "wait", 4) == 0)
		wait_once(strcmp(name, "wait-briefly") == 0);
	while (strcmp(name, "spin") == 0 && !may_finish && !node_budget_is_spent())
		continue;
	if (strstr(name, "stream") == NULL)
		return catalog_buffer_print(&reply->body, "turn %u", ++turns);
	streams++;
	reply->stream = (struct node_http_reply_stream){
		.read = strcmp(name, "stream") == 0 ? read_slowly : read_forever,
		.end = end_stream,
		.arg = &gate,
		.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	return 0;
}

static void serve(uint64_t long_ms, uint64_t budget_ms, uint64_t late_ms, uint64_t queue_ms)
{
	static const struct node_socket_address listen = {.host = "127.0.0.1"};
	static struct node_http_route reads[] = {{0},
						 {.path = "/{path}",
						  .forms = {NODE_HTTP_REQUEST_TEXT},
						  .parameters = "",
						  .answer = answer}};
	static struct node_http_routes routes;
	const struct node_http_options options = {.routes = &routes,
						  .listen = &listen,
						  .threads = 1,
						  .limits = &limits,
						  .connections = CONNECTIONS,
						  .places = &f.places,
						  .control = f.control,
						  .store = f.store,
						  .charter = f.scratch.charter,
						  .log = f.log};

	node_http_close(f.http);
	limits = (struct node_http_workers_limits){long_ms, budget_ms, late_ms, queue_ms};
	reads[0] = *node_http_request_route(&node_routes, "/healthz");
	routes = node_routes;
	routes.reads = reads;
	routes.read_count = 2;
	memset(&f.places, 0, sizeof f.places);
	entered = turns = 0;
	may_finish = false;
	assert_int_equal(node_http_open(&options, &f.http, &f.error), 0);
}

static int request_on(int fd, const char *client, const char *target)
{
	assert_true(dprintf(fd, "GET %s HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: %s\r\n\r\n",
			    target, client) > 0);
	return fd;
}

static int request(const char *client, const char *target)
{
	return request_on(connect_to_it(), client, target);
}

/* Read until the response contains the text. */
static void receive(int fd, const char *text)
{
	size_t len = 0;

	f.answer[0] = '\0';
	while (strstr(f.answer, text) == NULL) {
		ssize_t n = recv(fd, f.answer + len, sizeof f.answer - 1 - len, 0);

		if (n <= 0)
			fail_msg("no \"%s\" in \"%s\"", text, f.answer);
		len += (size_t)n;
		f.answer[len] = '\0';
	}
}

static void finish(int fd, const char *text)
{
	receive(fd, text);
	(void)close(fd);
}

static void occupy_all(void)
{
	static const char *const clients[WORKERS] = {"192.0.2.11", "192.0.2.12", "192.0.2.13"};

	entered = 0;
	for (unsigned i = 0; i < WORKERS; i++) {
		int fd = request(clients[i], "/hold");

		AWAIT(entered == i + 1);
		(void)close(fd);
	}
}

static void release(unsigned count)
{
	while (count-- > 0)
		assert_int_equal(sem_post(&gate), 0);
}

static void test_the_health_probe_needs_no_worker(void **state)
{
	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	occupy_all();
	get("/healthz");
	expect(200, NULL);
	release(WORKERS);
}

static void test_waiting_requests_hold_no_worker(void **state)
{
	int fds[2 * WORKERS];

	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	for (unsigned i = 0; i < 2 * WORKERS; i++) {
		fds[i] = request(A, "/wait");
		AWAIT(waiters[i] != NULL && turns == i + 1);
	}
	finish(request(A, "/quick"), "turn 7");
	finish(request(A, "/wait-briefly"), "turn 9");
	node_budget_release(waiters[0]);
	finish(fds[0], "turn 10");
	for (unsigned i = 1; i < 2 * WORKERS; i++)
		node_budget_release(waiters[i]);
	serve(NEVER, NEVER, NEVER, NEVER); /* the stop answers them */
	for (unsigned i = 1; i < 2 * WORKERS; i++)
		finish(fds[i], "HTTP/1.1 ");
}

static void test_one_client_cannot_occupy_all_workers(void **state)
{
	int fds[WORKERS];

	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	for (size_t i = 0; i < WORKERS; i++)
		fds[i] = request(A, "/hold");
	AWAIT(entered == WORKERS - 1 && f.places.queued == 1);
	finish(request(B, "/costly"), "turn 1");
	assert_int_equal(f.places.queued, 1);
	release(WORKERS);
	for (size_t i = 0; i < WORKERS; i++)
		finish(fds[i], "200 OK");
}

/* A request of A on this connection is overtaken by a later one of this client. */
static void expect_overtaken(int first, const char *client)
{
	int second;

	occupy_all();
	request_on(first, A, "/quick");
	AWAIT(f.places.queued == 1);
	second = request(client, "/quick");
	AWAIT(f.places.queued == 2);
	release(1);
	finish(second, "turn 2");
	finish(first, "turn 3");
	release(WORKERS - 1);
}

static void test_less_cpu_time_goes_first(void **state)
{
	int fd;

	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	finish(request(A, "/costly"), "turn 1");
	expect_overtaken(connect_to_it(), B);
	/* The same among the user agents of one address, */
	serve(NEVER, NEVER, NEVER, NEVER);
	finish(request(A, "/costly"), "turn 1");
	expect_overtaken(connect_to_it(), A "\r\nUser-Agent: another");
	/* and among its connections. */
	serve(NEVER, NEVER, NEVER, NEVER);
	fd = request(A, "/costly");
	receive(fd, "turn 1");
	expect_overtaken(fd, A);
}

static void test_long_requests_take_turns(void **state)
{
	int fds[WORKERS];

	(void)state;
	serve(20, NEVER, NEVER, NEVER);
	for (size_t i = 0; i < WORKERS; i++)
		fds[i] = request(A, "/spin");
	AWAIT(entered == WORKERS && f.places.queued == WORKERS - 1);
	finish(request(A, "/quick"), "turn 3");
	may_finish = true;
	for (size_t i = 0; i < WORKERS; i++) {
		finish(fds[i], "turn ");
		assert_null(strstr(f.answer, "turn 1")); /* the abandoned attempts */
		assert_null(strstr(f.answer, "turn 2"));
	}
}

static void test_an_incomplete_response_never_looks_complete(void **state)
{
	(void)state;
	serve(20, 100, NEVER, NEVER);
	get("/spin");
	expect_problem(503, "CPU time limit");
	expect(503, "Retry-After: ");
	expect(503, "Cache-Control: no-store");
	get("/endless-stream");
	expect(200, "Transfer-Encoding: chunked");
	assert_string_equal(f.body, "");
	send_raw("GET /endless-stream HTTP/1.0\r\n\r\n");
	expect_problem(503, "CPU time limit");
	assert_int_equal(f.places.over_budget, 3);
	get("/partial");
	expect(200, "Cache-Control: no-store");
	assert_false(has_header("ETag"));
}

static void test_a_stream_may_exceed_the_budget(void **state)
{
	(void)state;
	serve(20, 100, NEVER, NEVER);
	get("/stream");
	expect_text("x\r\n0\r\n\r\n");
	assert_int_equal(turns, 31);
}

static void test_a_request_stops_when_its_client_leaves(void **state)
{
	int fd;

	(void)state;
	serve(20, NEVER, NEVER, NEVER);
	fd = request(A, "/spin");
	AWAIT(entered == 1);
	(void)close(fd);
	AWAIT(f.places.abandoned == 1 && f.places.taken == 0);
}

static void test_a_half_closed_connection_is_served(void **state)
{
	int fd;

	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	fd = request(A, "/hold");
	assert_int_equal(shutdown(fd, SHUT_WR), 0);
	AWAIT(entered == 1);
	release(1);
	finish(fd, "200 OK");
}

static void test_a_backlog_is_refused(void **state)
{
	int fds[NODE_HTTP_WORKERS_LATE_MAX + 1];

	(void)state;
	serve(NEVER, NEVER, 0, NEVER);
	occupy_all();
	for (unsigned i = 0; i <= NODE_HTTP_WORKERS_LATE_MAX; i++) {
		fds[i] = request(i < NODE_HTTP_WORKERS_LATE_MAX ? A : B, "/quick");
		AWAIT(f.places.queued == i + 1);
	}
	ask_with("GET", "/quick", "X-Forwarded-For: " A "\r\n");
	expect(429, "Retry-After: 1");
	assert_int_equal(f.places.shed, 1);
	release(WORKERS);
	for (size_t i = 0; i <= NODE_HTTP_WORKERS_LATE_MAX; i++)
		finish(fds[i], "200 OK");
}

static void test_a_long_wait_is_refused(void **state)
{
	int fd;

	(void)state;
	serve(0, NEVER, NEVER, 1000);
	fd = request(A, "/hold");
	AWAIT(entered == 1);
	get("/spin");
	expect_problem(503, "overloaded");
	release(1);
	finish(fd, "200 OK");
}

static void test_one_client_cannot_use_all_connections(void **state)
{
	int fds[CONNECTIONS * 3 / 4];

	(void)state;
	serve(NEVER, NEVER, NEVER, NEVER);
	for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++) {
		fds[i] = request("2001:db8::1", "/healthz");
		receive(fds[i], "ok\n");
	}
	ask_with("GET", "/quick", "X-Forwarded-For: 2001:db8::ffff:2\r\n");
	expect_problem(429, "too many connections");
	finish(request("2001:db8::1", "/healthz"), "200 OK");
	finish(request("2001:db8:0:1::1", "/quick"), "200 OK");
	for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++)
		finish(request_on(fds[i], "2001:db8::1", "/quick"), "200 OK");
}

static void test_a_stop_answers_queued_requests(void **state)
{
	int fds[4], stream;

	(void)state;
	serve(20, NEVER, NEVER, NEVER);
	stream = request(B, "/endless-stream");
	receive(stream, "200 OK");
	for (size_t i = 0; i < 4; i++)
		fds[i] = request(A, "/spin");
	AWAIT(entered == 5 && f.places.queued == 3);
	serve(NEVER, NEVER, NEVER, NEVER);
	for (size_t i = 0; i < 4; i++)
		finish(fds[i], "shutting down");
	assert_int_equal(streams, 0);
	(void)close(stream);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_the_health_probe_needs_no_worker),
		cmocka_unit_test(test_waiting_requests_hold_no_worker),
		cmocka_unit_test(test_one_client_cannot_occupy_all_workers),
		cmocka_unit_test(test_less_cpu_time_goes_first),
		cmocka_unit_test(test_long_requests_take_turns),
		cmocka_unit_test(test_an_incomplete_response_never_looks_complete),
		cmocka_unit_test(test_a_stream_may_exceed_the_budget),
		cmocka_unit_test(test_a_request_stops_when_its_client_leaves),
		cmocka_unit_test(test_a_half_closed_connection_is_served),
		cmocka_unit_test(test_a_backlog_is_refused),
		cmocka_unit_test(test_a_long_wait_is_refused),
		cmocka_unit_test(test_one_client_cannot_use_all_connections),
		cmocka_unit_test(test_a_stop_answers_queued_requests),
	};

	if (sem_init(&gate, 0, 0) != 0)
		return 1;
	return cmocka_run_group_tests_name("http_workers", tests, set_up, tear_down) == 0 ? 0 : 1;
}
