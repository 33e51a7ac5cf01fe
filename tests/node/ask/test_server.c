#include "tests/test.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>

#include "catalog/ledger/log/log.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "node/ask/reply.h"
#include "node/ask/restricted.h"
#include "node/ask/server.h"
#include "tests/node/scratch.h"

#define SECONDS_MAX 20 /* for a reply; only a hang takes as long */

/* A server on a loop in a thread of its own; what it says of the rest is counted here. */
struct fixture {
	struct scratch scratch;
	struct catalog_store *store;
	struct node_control *control;
	struct node_log *log;
	struct node_error error;
	char path[NODE_DATADIR_PATH_BYTES];
	uv_thread_t thread;
	uv_loop_t loop;
	uv_async_t change, end, drain;
	uv_sem_t draining;
	struct node_listeners listeners;
	struct node_server_options options;
	struct node_jobs *jobs;
	struct node_server *server;
	size_t equal; /* peers, before uv_async_send(&change) */
	size_t published, publishing, moved;
};

static struct fixture f;

static void on_published(void *arg)
{
	(void)arg;
	f.published++;
}

static void on_publishing(void *arg)
{
	(void)arg;
	f.publishing++;
}

static void on_moved(void *arg)
{
	(void)arg;
	f.moved++;
}

static void on_show(void *arg)
{
	(void)arg;
}

static void stop_server(void *arg)
{
	(void)arg;
	node_server_stop(f.server);
	if (!uv_is_closing((uv_handle_t *)&f.change)) {
		uv_close((uv_handle_t *)&f.change, NULL);
		uv_close((uv_handle_t *)&f.end, NULL);
		uv_close((uv_handle_t *)&f.drain, NULL);
	}
}

static void stop(void *arg)
{
	node_listeners_close(&f.listeners);
	stop_server(arg);
}

static void on_drain(uv_async_t *async)
{
	(void)async;
	node_server_drain(f.server, stop_server);
	uv_sem_post(&f.draining);
}

static void on_vector(void *arg, struct catalog_hash *ret_vector, size_t *ret_equal)
{
	(void)arg;
	memset(ret_vector, 0xab, sizeof *ret_vector);
	*ret_equal = f.equal;
}

static void on_change(uv_async_t *async)
{
	(void)async;
	f.equal++;
	node_server_changed(f.server);
}

static void on_end(uv_async_t *async)
{
	stop(async);
}

static void run(void *arg)
{
	(void)arg;
	(void)uv_run(&f.loop, UV_RUN_DEFAULT);
}

static int start_server(void)
{
	assert_int_equal(uv_async_init(&f.loop, &f.change, on_change), 0);
	assert_int_equal(uv_async_init(&f.loop, &f.end, on_end), 0);
	assert_int_equal(uv_async_init(&f.loop, &f.drain, on_drain), 0);
	if (node_listeners_open(&f.listeners, f.scratch.dir, f.log, &f.error) != 0 ||
	    node_server_open(&f.options, &f.listeners, &f.server, &f.error) != 0)
		fail_msg("%s", f.error.text);
	return uv_thread_create(&f.thread, run, NULL);
}

static int set_up(void **state)
{
	struct node_control_options control = {0};
	struct node_server_options options = {.loop = &f.loop,
					      .own_log = SCRATCH_NBS,
					      .published = on_published,
					      .publishing = on_publishing,
					      .moved = on_moved,
					      .stop = stop,
					      .show = on_show,
					      .vector = on_vector};
	int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

	(void)state;
	(void)signal(SIGPIPE, SIG_IGN); /* as in fedcatd */
	memset(&f, 0, sizeof f);
	scratch_make(&f.scratch);
	assert_int_equal(node_datadir_store(f.scratch.dir, &f.store, &f.error), 0);
	control = (struct node_control_options){
		.store = f.store,
		.charter = f.scratch.charter,
		.member = catalog_charter_member(f.scratch.charter, SCRATCH_NBS),
		.secret = &f.scratch.nbs};
	assert_int_equal(node_control_new(&control, &f.control), 0);
	assert_int_equal(node_log_new(null, NODE_LOG_DEBUG, &f.log), 0);
	assert_int_equal(uv_loop_init(&f.loop), 0);
	assert_int_equal(uv_sem_init(&f.draining, 0), 0);
	assert_int_equal(node_jobs_new(&f.loop, &f.jobs), 0);
	options.jobs = f.jobs;
	options.log = f.log;
	options.control = f.control;
	options.store = f.store;
	assert_int_equal(node_datadir_path(f.scratch.dir, NODE_DATADIR_CONTROL, f.path, NULL), 0);
	f.options = options;
	return start_server();
}

static int tear_down(void **state)
{
	(void)state;
	(void)uv_async_send(&f.end); /* it may have stopped already */
	assert_int_equal(uv_thread_join(&f.thread), 0);
	node_server_close(f.server);
	uv_sem_destroy(&f.draining);
	node_jobs_free(f.jobs);
	assert_int_equal(uv_loop_close(&f.loop), 0);
	node_control_free(f.control);
	node_log_free(f.log);
	catalog_store_close(f.store);
	scratch_drop(&f.scratch);
	return 0;
}

/* --- a client ------------------------------------------------------------------------------ */

static int dial_path(const char *path)
{
	struct sockaddr_un to = {.sun_family = AF_UNIX};
	struct timeval patience = {.tv_sec = SECONDS_MAX};
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_true(fd >= 0);
	assert_true(strlen(path) < sizeof to.sun_path);
	memcpy(to.sun_path, path, strlen(path) + 1);
	assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience), 0);
	assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
	return fd;
}

static int dial(void)
{
	return dial_path(f.path);
}

static int dial_restricted(void)
{
	char path[NODE_DATADIR_PATH_BYTES];

	assert_int_equal(node_datadir_path(f.scratch.dir, NODE_RESTRICTED_SOCKET, path, NULL), 0);
	return dial_path(path);
}

static void say_bytes(int fd, const void *bytes, size_t len)
{
	assert_int_equal(send(fd, bytes, len, MSG_NOSIGNAL), len);
}

static void say(int fd, const char *json)
{
	struct catalog_value *request = scratch_value(json);
	struct catalog_buffer frame = {0};

	assert_int_equal(node_reply_frame(request, NODE_CONTROL_REQUEST_MAX, &frame), 0);
	say_bytes(fd, frame.bytes, frame.len);
	catalog_buffer_close(&frame);
	catalog_value_free(request);
}

/* Take in exactly len bytes; false at the end of the connection. */
static bool take(int fd, void *bytes, size_t len)
{
	for (size_t got = 0; got < len;) {
		ssize_t n = recv(fd, (char *)bytes + got, len - got, 0);

		if (n < 0 && errno == EINTR) /* this happens with Debian 13's libuv */
			continue;
		if (n < 0 && errno != ECONNRESET)
			fail_msg("no reply: %s", strerror(errno));
		if (n <= 0)
			return false;
		got += (size_t)n;
	}
	return true;
}

/* The next reply; NULL at the end of the connection. */
static struct catalog_value *hear(int fd)
{
	static uint8_t bytes[64 * 1024];
	struct catalog_value *reply = NULL;
	uint8_t head[4];
	size_t len;

	if (!take(fd, head, sizeof head))
		return NULL;
	len = (size_t)catalog_number_get(head, sizeof head);
	assert_true(len <= sizeof bytes);
	assert_true(take(fd, bytes, len));
	assert_int_equal(catalog_value_decode((struct catalog_span){bytes, len}, &reply), 0);
	return reply;
}

static void expect_ok(int fd, const char *path)
{
	struct catalog_value *reply = hear(fd);

	assert_non_null(reply);
	if (scratch_at(reply, path) == NULL)
		fail_msg("no %s; %s", path, scratch_text(reply, "error/text"));
	catalog_value_free(reply);
}

static void expect_error(int fd, const char *code, const char *words)
{
	struct catalog_value *reply = hear(fd);

	assert_non_null(reply);
	assert_string_equal(scratch_text(reply, "error/code"), code);
	if (strstr(scratch_text(reply, "error/text"), words) == NULL)
		fail_msg("\"%s\" does not say \"%s\"", scratch_text(reply, "error/text"), words);
	catalog_value_free(reply);
}

/* --- tests --------------------------------------------------------------------------------- */

static void test_the_socket_is_the_owners_alone(void **state)
{
	struct stat status;

	(void)state;
	assert_int_equal(stat(f.path, &status), 0);
	assert_true(S_ISSOCK(status.st_mode));
	assert_int_equal(status.st_mode & 07777, 0600);
}

static void test_requests_sent_ahead_are_answered_in_order(void **state)
{
	int fd = dial();

	(void)state;
	/* More than the window: the rest waits in the socket. */
	for (size_t i = 0; i < 5 * NODE_CONTROL_WINDOW; i++) {
		say(fd, "{'op':'status'}");
		say(fd, "{'op':'search'}");
	}
	for (size_t i = 0; i < 5 * NODE_CONTROL_WINDOW; i++) {
		expect_ok(fd, "ok/vector");
		expect_ok(fd, "ok/hits");
	}
	close(fd);
}

static void test_a_request_may_come_byte_by_byte_and_its_sender_stop_there(void **state)
{
	static const uint8_t frame[] = "\0\0\0\x0b\x81\xa2op\xa6status";
	int fd = dial();

	(void)state;
	for (size_t i = 0; i < sizeof frame - 1; i++)
		say_bytes(fd, &frame[i], 1);
	assert_int_equal(shutdown(fd, SHUT_WR), 0);
	expect_ok(fd, "ok/vector");
	assert_null(hear(fd));
	close(fd);
}

static void test_a_frame_that_breaks_the_rules_ends_the_connection(void **state)
{
	int fd = dial();

	(void)state;
	say_bytes(fd, "\xff\xff\xff\xff", 4);
	assert_null(hear(fd));
	close(fd);
	fd = dial();
	say_bytes(fd, "\0\0\0\3\xc1\xc1\xc1", 7); /* a whole frame, of what is no msgpack */
	expect_error(fd, "bad-request", "MessagePack");
	say_bytes(fd, "\0\0\0\0", 4);
	expect_error(fd, "bad-request", "MessagePack");
	say(fd, "{'op':'dance'}");
	expect_error(fd, "bad-request", "dance");
	say(fd, "{'op':'status'}");
	expect_ok(fd, "ok/vector");
	close(fd);
}

static void test_connections_beyond_the_limit_wait_their_turn(void **state)
{
	int fds[NODE_SERVER_CONNECTIONS_MAX], late;

	(void)state;
	for (size_t i = 0; i < NODE_SERVER_CONNECTIONS_MAX; i++) {
		fds[i] = dial();
		say(fds[i], "{'op':'status'}");
		expect_ok(fds[i], "ok/vector");
	}
	late = dial();
	say(late, "{'op':'status'}");
	assert_int_equal(recv(late, &(char){0}, 1, MSG_DONTWAIT), -1);
	close(fds[7]);
	expect_ok(late, "ok/vector");
	close(late);
	for (size_t i = 0; i < NODE_SERVER_CONNECTIONS_MAX; i++) {
		if (i != 7)
			close(fds[i]);
	}
}

static void test_a_run_ends_with_its_connection(void **state)
{
	int first = dial(), second;

	(void)state;
	say(first, "{'op':'publish-begin'}");
	expect_ok(first, "ok/member");
	say(first, "{'op':'publish-put','items':[{'id':'a','listing':{'title':{'en':'A'}}}]}");
	expect_ok(first, "ok/new");
	second = dial();
	say(second, "{'op':'publish-begin'}");
	expect_error(second, "busy", "");
	close(first);
	/* The writer ends the run of the first when it sees it gone, and then there is room. */
	for (;;) {
		struct catalog_value *reply;
		bool begun;

		say(second, "{'op':'publish-begin'}");
		reply = hear(second);
		assert_non_null(reply);
		begun = scratch_at(reply, "ok") != NULL;
		catalog_value_free(reply);
		if (begun)
			break;
	}
	say(second, "{'op':'publish-end'}");
	expect_ok(second, "ok/live");
	close(second);
}

static void test_what_bundles_bring_is_told(void **state)
{
	int fd = dial();

	(void)state;
	say(fd, "{'op':'bundle-take','items':[{'chunk':'AAAA'},{'log':0,'head':'AAAA'},"
		"{'log':4000000,'head':'!'}]}");
	expect_ok(fd, "ok/results/2/result");
	say(fd, "{'op':'bundle-take','items':[{'chunk':'AAAA','head':'AAAA'}]}");
	expect_error(fd, "bad-request", "item 0 is neither");
	say(fd, "{'op':'bundle-take','items':[{'log':-1,'head':'AAAA'}]}");
	expect_error(fd, "bad-request", "item 0 is neither");
	say(fd, "{'op':'bundle-take','items':[7]}");
	expect_error(fd, "bad-request", "item 0 is neither");
	assert_int_equal(f.moved, 4);
	assert_int_equal(f.published, 0);
	close(fd);
}

static void test_what_is_published_is_told_at_once(void **state)
{
	int fd = dial();

	(void)state;
	say(fd, "{'op':'publish-begin'}");
	expect_ok(fd, "ok/member");
	say(fd, "{'op':'publish-put','items':[{'id':'a','listing':{'title':{'en':'A'}}}]}");
	expect_ok(fd, "ok/new");
	say(fd, "{'op':'publish-end'}");
	expect_ok(fd, "ok/checkpoint/root");
	/* One after another: when this is answered, that is done. */
	say(fd, "{'op':'withdraw','id':'a'}");
	expect_ok(fd, "ok/checkpoint/root");
	say(fd, "{'op':'withdraw','id':'none'}");
	expect_error(fd, "not-found", "none");
	assert_int_equal(f.published, 2);
	close(fd);
}

/* So many listings that some are signed before the run ends; the first is put again, which waits
 * for that. */
static void put_batch(int fd)
{
	struct catalog_buffer json = {0};

	assert_int_equal(catalog_buffer_print(&json, "{'op':'publish-put','items':["), 0);
	for (int i = 0; i < CATALOG_LOG_BATCH_ENTRIES_MAX; i++)
		assert_int_equal(
			catalog_buffer_print(&json, "%s{'id':'%d','listing':{'title':{'en':'A'}}}",
					     i > 0 ? "," : "", i),
			0);
	assert_int_equal(catalog_buffer_append(&json, "]}", 3), 0);
	say(fd, (const char *)json.bytes);
	expect_ok(fd, "ok/new");
	catalog_buffer_close(&json);
	say(fd, "{'op':'publish-put','items':[{'id':'0','listing':{'title':{'en':'B'}}}]}");
	expect_ok(fd, "ok/changed");
}

static void test_a_run_ends_with_its_end_whatever_comes_between(void **state)
{
	int fd = dial(), other = dial();

	(void)state;
	say(fd, "{'op':'publish-begin'}");
	expect_ok(fd, "ok/member");
	put_batch(fd);
	say(fd, "{'op':'publish-reject','ids':['b']}");
	expect_ok(fd, "ok/kept");
	say(other, "{'op':'withdraw','id':'none'}");
	expect_error(other, "busy", "");
	assert_int_equal(f.publishing, 1);
	assert_int_equal(f.published, 0);
	say(fd, "{'op':'publish-end'}");
	expect_ok(fd, "ok/checkpoint/root");
	assert_int_equal(f.published, 1);
	close(other);
	close(fd);
}

static void test_who_waits_is_answered_when_it_comes_true_or_too_late(void **state)
{
	int fd = dial();

	(void)state;
	say(fd, "{'op':'wait','timeout_ms':0}");
	expect_ok(fd, "ok/waited_ms");
	say(fd, "{'op':'wait','equal':1,'timeout_ms':10}");
	expect_error(fd, "timeout", "0 of 1 required peer is");
	say(fd, "{'op':'wait','vector':'0000000000000000000000000000000000000000000000000000000000"
		"000000','timeout_ms':10}");
	expect_error(fd, "timeout", "abababababababab");
	say(fd, "{'op':'wait','equal':2,'timeout_ms':20000}");
	assert_int_equal(uv_async_send(&f.change), 0);
	/* Two wakings may be one: go on until it is answered. */
	while (recv(fd, &(char){0}, 1, MSG_PEEK | MSG_DONTWAIT) < 0)
		assert_int_equal(uv_async_send(&f.change), 0);
	expect_ok(fd, "ok/vector");
	say(fd, "{'op':'wait'}");
	expect_error(fd, "bad-request", "timeout_ms");
	say(fd, "{'op':'wait','timeout_ms':1,'equal':-1}");
	expect_error(fd, "bad-request", "equal");
	say(fd, "{'op':'wait','timeout_ms':1,'vector':'x'}");
	expect_error(fd, "bad-request", "64");
	say(fd, "{'op':'wait','timeout_ms':1,'more':1}");
	expect_error(fd, "bad-request", "more");
	close(fd);
}

static void test_stopping_answers_who_waits_and_closes(void **state)
{
	int waiting = dial(), idle = dial(), stopping = dial();

	(void)state;
	say(idle, "{'op':'status'}");
	expect_ok(idle, "ok/vector");
	/* What follows is taken in behind the wait, and not begun before the end. */
	say(waiting, "{'op':'wait','equal':9,'timeout_ms':60000}");
	say(waiting, "{'op':'status'}");
	say(stopping, "{'op':'status'}");
	expect_ok(stopping, "ok/vector");
	say(stopping, "{'op':'stop'}");
	expect_ok(stopping, "ok");
	assert_null(hear(stopping));
	assert_null(hear(idle));
	close(waiting);
	close(idle);
	close(stopping);
	assert_int_not_equal(access(f.path, F_OK), 0);
}

static void test_a_client_that_reads_nothing_does_not_keep_others_waiting(void **state)
{
	static char json[64 * 1024];
	int deaf = dial(), other = dial();
	int len;

	(void)state;
	len = snprintf(json, sizeof json,
		       "{'op':'publish-put','items':[{'id':'long','listing':{'title':{'en':'A'},"
		       "'description':{'en':'%060000d'}}}]}",
		       0);
	assert_true(len > 60000 && (size_t)len < sizeof json);
	say(other, "{'op':'publish-begin'}");
	expect_ok(other, "ok/member");
	say(other, json);
	expect_ok(other, "ok/new");
	say(other, "{'op':'publish-end'}");
	expect_ok(other, "ok/checkpoint/root");
	/* Far more than both sides' sockets and we take: the rest is not begun. */
	for (size_t i = 0; i < 100; i++)
		say(deaf, "{'op':'show','member':'nbs','id':'long'}");
	for (size_t i = 0; i < 10; i++) {
		say(other, "{'op':'search'}");
		expect_ok(other, "ok/hits");
	}
	assert_true(uv_async_send(&f.end) == 0);
	assert_null(hear(other));
	/* The deaf one is cut when it has had its time: here, when it goes. */
	close(deaf);
	close(other);
}

static void test_the_restricted_socket_refuses_what_is_not_on_its_list(void **state)
{
	static const char *const refused[] = {
		"{'op':'charter-propose','amendment':'AA=='}",
		"{'op':'charter-vote','id':'00000000'}",
		"{'op':'charter-carry'}",
		"{'op':'charter-submit','amendment':'AA=='}",
		"{'op':'node-name','key':'00'}",
		"{'op':'node-withdraw','key':'00'}",
		"{'op':'member-set','url':'https://example.org'}",
		"{'op':'member-set','url':''}",
		"{'op':'member-set','host':'uni'}",
		"{'op':'keys'}",
		"{'op':'stop'}",
		"{'op':'pull'}",
		"{'op':'reindex'}",
		"{'op':'hide','targets':['nbs'],'reason':'legal'}",
		"{'op':'unhide','targets':['nbs']}",
		"{'op':'hidden'}",
		"{'op':'host-add','member':'ngo'}",
		"{'op':'host-remove','member':'ngo'}",
		"{'op':'bundle-take','items':[]}",
		"{'op':'of-a-later-version'}",
		"{'op':'publish-begin','force_new_log':true}",
		"{'op':'withdraw','id':'a','force_new_log':true}",
		"{}",
		"[]",
	};
	int fd = dial_restricted();

	(void)state;
	for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
		say(fd, refused[i]);
		expect_error(fd, "refused", "not allowed on the restricted socket");
	}
	say(fd, "{'op':'status'}");
	expect_ok(fd, "ok/vector");
	close(fd);
}

static void test_restricted_clients_leave_the_control_socket_free(void **state)
{
	int fds[NODE_SERVER_CONNECTIONS_MAX], fd, waiting;

	(void)state;
	for (size_t i = 0; i < NODE_SERVER_CONNECTIONS_MAX; i++) {
		fds[i] = dial_restricted();
		say(fds[i], "{'op':'status'}");
		expect_ok(fds[i], "ok/vector");
	}
	waiting = dial_restricted();
	say(waiting, "{'op':'status'}");
	fd = dial();
	say(fd, "{'op':'status'}");
	expect_ok(fd, "ok/vector");
	close(fd);
	for (size_t i = 0; i < NODE_SERVER_CONNECTIONS_MAX; i++)
		close(fds[i]);
	expect_ok(waiting, "ok/vector");
	close(waiting);
}

/* The index of the newest entry about an id, or -1. */
static int64_t entry_of(int fd, const char *id)
{
	struct catalog_value *reply;
	char json[100];
	int64_t index;

	snprintf(json, sizeof json, "{'op':'show','member':'nbs','id':'%s'}", id);
	say(fd, json);
	reply = hear(fd);
	assert_non_null(reply);
	index = catalog_value_get_int(scratch_at(reply, "ok/entry"), "index", -1);
	catalog_value_free(reply);
	return index;
}

/* Begin a run, and put a new listing "other" and then the listing "a" with that expectation. */
static void put_expecting(int fd, const char *title, const char *expected)
{
	char json[300];

	say(fd, "{'op':'publish-begin'}");
	expect_ok(fd, "ok/member");
	snprintf(json, sizeof json,
		 "{'op':'publish-put','items':[{'id':'other-%s','listing':{'title':{'en':'O%s'}}},"
		 "{'id':'a','listing':{'title':{'en':'%s'}},'expects':%s}]}",
		 title, title, title, expected);
	say(fd, json);
}

static void end_put(int fd)
{
	expect_ok(fd, "ok/new");
	say(fd, "{'op':'publish-end'}");
	expect_ok(fd, "ok/checkpoint/root");
}

static void test_a_put_is_refused_unless_the_expected_entry_is_current(void **state)
{
	int fd = dial_restricted();
	char first[48];
	int64_t second;

	(void)state;
	put_expecting(fd, "A", "'entry'");
	expect_error(fd, "conflict", "a: expected entry 0, but found none");
	put_expecting(fd, "A", "'unlisted'");
	end_put(fd);
	snprintf(first, sizeof first, "'entry','entry':%lld", (long long)entry_of(fd, "a"));
	put_expecting(fd, "B", first);
	end_put(fd);
	second = entry_of(fd, "a");

	put_expecting(fd, "C", first);
	expect_error(fd, "conflict", "but found entry");
	put_expecting(fd, "C", "'unlisted'");
	expect_error(fd, "conflict", "expected no listing");
	put_expecting(fd, "C", "'entry','entry':'1'");
	expect_error(fd, "bad-request", "\"entry\"");
	put_expecting(fd, "C", "'entry','entry':-1");
	expect_error(fd, "bad-request", "\"entry\"");
	assert_int_equal(entry_of(fd, "a"), second);
	assert_int_equal(entry_of(fd, "other-C"), -1);
	close(fd);
}

static void test_an_expectation_sees_earlier_puts_of_its_run(void **state)
{
	int fd = dial_restricted();

	(void)state;
	put_expecting(fd, "A", "'unlisted'");
	expect_ok(fd, "ok/new");
	say(fd, "{'op':'publish-put','items':[{'id':'a','listing':{'title':{'en':'B'}},"
		"'expects':'unlisted'}]}");
	expect_error(fd, "conflict", "expected no listing");
	close(fd);
}

static void test_a_withdrawal_is_refused_unless_the_expected_entry_is_current(void **state)
{
	static const char format[] = "{'op':'withdraw','id':'a','erase':%s,'expected_entry':%lld}";
	int fd = dial_restricted();
	char json[100];
	long long listed;

	(void)state;
	put_expecting(fd, "A", "'unlisted'");
	end_put(fd);
	listed = entry_of(fd, "a");
	snprintf(json, sizeof json, format, "false", listed - 1);
	say(fd, json);
	expect_error(fd, "conflict", "but found entry");
	assert_int_equal(entry_of(fd, "a"), listed);
	snprintf(json, sizeof json, format, "false", listed);
	say(fd, json);
	expect_ok(fd, "ok/checkpoint/root");
	snprintf(json, sizeof json, format, "true", listed);
	say(fd, json);
	expect_error(fd, "conflict", "but found entry");
	snprintf(json, sizeof json, format, "true", (long long)entry_of(fd, "a"));
	say(fd, json);
	expect_ok(fd, "ok/checkpoint/root");
	put_expecting(fd, "B", "'unlisted'"); /* it is not listed any more */
	end_put(fd);
	close(fd);
}

static void begin_draining(void)
{
	assert_int_equal(uv_async_send(&f.drain), 0);
	uv_sem_wait(&f.draining);
}

static void replace_drained_server(void)
{
	assert_int_equal(uv_thread_join(&f.thread), 0);
	node_server_close(f.server);
	assert_int_equal(start_server(), 0);
}

static void expect_status(int fd)
{
	say(fd, "{'op':'status'}");
	expect_ok(fd, "ok/vector");
}

static void test_a_restart_serves_accepted_clients_and_queues_new_ones(void **state)
{
	int accepted = dial(), queued[2];

	(void)state;
	expect_status(accepted);
	begin_draining();
	queued[0] = dial();
	queued[1] = dial_restricted();
	put_expecting(accepted, "A", "'unlisted'");
	end_put(accepted);
	close(accepted);
	replace_drained_server();
	for (size_t i = 0; i < 2; i++) {
		expect_status(queued[i]);
		close(queued[i]);
	}
}

static void test_a_restart_serves_the_client_that_waited_for_a_slot(void **state)
{
	int fds[NODE_SERVER_CONNECTIONS_MAX + 1];

	(void)state;
	for (size_t i = 0; i <= NODE_SERVER_CONNECTIONS_MAX; i++) {
		fds[i] = dial();
		expect_status(fds[i % NODE_SERVER_CONNECTIONS_MAX]);
	}
	begin_draining();
	for (size_t i = 0; i <= NODE_SERVER_CONNECTIONS_MAX; i++) {
		expect_status(fds[i]);
		close(fds[i]);
	}
	replace_drained_server();
}

static void test_a_restart_recreates_a_removed_socket(void **state)
{
	int fd;

	(void)state;
	assert_int_equal(unlink(f.path), 0);
	begin_draining();
	replace_drained_server();
	fd = dial();
	expect_status(fd);
	close(fd);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("server", TEST(test_the_socket_is_the_owners_alone),
	  TEST(test_requests_sent_ahead_are_answered_in_order),
	  TEST(test_a_request_may_come_byte_by_byte_and_its_sender_stop_there),
	  TEST(test_a_frame_that_breaks_the_rules_ends_the_connection),
	  TEST(test_connections_beyond_the_limit_wait_their_turn),
	  TEST(test_a_run_ends_with_its_connection), TEST(test_what_is_published_is_told_at_once),
	  TEST(test_a_run_ends_with_its_end_whatever_comes_between),
	  TEST(test_what_bundles_bring_is_told),
	  TEST(test_the_restricted_socket_refuses_what_is_not_on_its_list),
	  TEST(test_restricted_clients_leave_the_control_socket_free),
	  TEST(test_a_put_is_refused_unless_the_expected_entry_is_current),
	  TEST(test_an_expectation_sees_earlier_puts_of_its_run),
	  TEST(test_a_withdrawal_is_refused_unless_the_expected_entry_is_current),
	  TEST(test_who_waits_is_answered_when_it_comes_true_or_too_late),
	  TEST(test_a_restart_serves_accepted_clients_and_queues_new_ones),
	  TEST(test_a_restart_serves_the_client_that_waited_for_a_slot),
	  TEST(test_a_restart_recreates_a_removed_socket),
	  TEST(test_stopping_answers_who_waits_and_closes),
	  TEST(test_a_client_that_reads_nothing_does_not_keep_others_waiting))
