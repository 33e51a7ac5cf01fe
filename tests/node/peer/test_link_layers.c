/* Back-pressure and the goodbye on a link with a WebSocket layer.  The test is the client. */
#include "tests/test.h"

#include <errno.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/peer/link.h"
#include "node/transport/frames.h"
#include "node/transport/websocket.h"

#define PAYLOAD_BYTES (4u * 1024 * 1024) /* more than a socket holds */

static struct {
	uv_loop_t loop;
	struct node_link *link; /* NULL once it has closed */
	int status, client;
	size_t received, sent;
	struct node_frames *frames;
	char read[4096];
} world;

static void on_received(void *arg, struct catalog_span bytes)
{
	(void)arg;
	world.received += bytes.len;
}

static void on_sent(void *arg, size_t len)
{
	(void)arg;
	world.sent += len;
}

static void on_closed(void *arg, int status)
{
	(void)arg;
	world.link = NULL;
	world.status = status;
}

static void connect_loopback(int ret_fds[2])
{
	struct sockaddr_in address = {.sin_family = AF_INET,
				      .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t len = sizeof address;
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	ret_fds[1] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_int_equal(bind(listener, (struct sockaddr *)&address, len), 0);
	assert_int_equal(listen(listener, 1), 0);
	assert_int_equal(getsockname(listener, (struct sockaddr *)&address, &len), 0);
	assert_int_equal(connect(ret_fds[1], (struct sockaddr *)&address, len), 0);
	ret_fds[0] = accept(listener, NULL, NULL);
	assert_int_equal(close(listener), 0);
}

/* The connection is TCP if the test has a state, and otherwise a socket pair. */
static int set_up(void **state)
{
	static const struct node_link_events events = {
		.received = on_received, .sent = on_sent, .closed = on_closed};
	struct node_link_options options = {.loop = &world.loop,
					    .read = uv_buf_init(world.read, sizeof world.read),
					    .events = &events};
	struct node_link_adoption adoption = {.name = "192.0.2.1"};
	struct catalog_buffer early = {0};
	int fds[2];

	assert_true(signal(SIGPIPE, SIG_IGN) != SIG_ERR);
	world.received = world.sent = 0;
	assert_int_equal(uv_loop_init(&world.loop), 0);
	if (*state != NULL)
		connect_loopback(fds);
	else
		assert_int_equal(
			socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, fds), 0);
	assert_int_equal(node_frames_new(true, &world.frames), 0);
	assert_int_equal(node_frames_write(world.frames,
					   (struct catalog_span){(const uint8_t *)"early", 5},
					   &early),
			 0);
	assert_int_equal(node_websocket_server_new(&adoption.layer), 0);
	adoption.fd = fds[0];
	adoption.early = catalog_buffer_span(&early);
	assert_int_equal(node_link_adopt(&options, &adoption, &world.link), 0);
	assert_int_equal(close(fds[0]), 0);
	world.client = fds[1];
	catalog_buffer_close(&early);
	assert_int_equal(world.received, 0);
	uv_run(&world.loop, UV_RUN_NOWAIT);
	assert_int_equal(world.received, 5);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	assert_int_equal(close(world.client), 0);
	uv_run(&world.loop, UV_RUN_DEFAULT);
	assert_null(world.link);
	node_frames_free(world.frames);
	return uv_loop_close(&world.loop);
}

/* Let the link run, and read once.  Returns as node_frames_read(). */
static int read_some(struct catalog_buffer *payload)
{
	static uint8_t bytes[256 * 1024];
	ssize_t n;

	uv_run(&world.loop, UV_RUN_NOWAIT);
	n = read(world.client, bytes, sizeof bytes);
	assert_true(n > 0 || (n < 0 && errno == EAGAIN));
	return n < 0 ? 0
		     : node_frames_read(world.frames, (struct catalog_span){bytes, (size_t)n},
					payload);
}

static void send_much(void)
{
	static uint8_t bytes[PAYLOAD_BYTES];

	node_link_send(world.link, (struct catalog_span){bytes, sizeof bytes}, &world.sent);
	uv_run(&world.loop, UV_RUN_NOWAIT);
	assert_true(world.sent < PAYLOAD_BYTES / 2);
}

static void only_written_payload_counts_as_sent(void **state)
{
	struct catalog_buffer payload = {0};

	(void)state;
	send_much();
	while (payload.len < PAYLOAD_BYTES)
		assert_int_equal(read_some(&payload), 0);
	uv_run(&world.loop, UV_RUN_NOWAIT);
	assert_int_equal(world.sent, PAYLOAD_BYTES);
	catalog_buffer_close(&payload);
}

static void ending_delivers_everything_and_awaits_the_reply(void **state)
{
	struct catalog_buffer payload = {0}, reply = {0};
	char byte;
	int r;

	(void)state;
	send_much();
	node_link_end(world.link);
	while ((r = read_some(&payload)) == 0)
		continue;
	assert_int_equal(r, -ESHUTDOWN);
	assert_int_equal(payload.len, PAYLOAD_BYTES);
	uv_run(&world.loop, UV_RUN_NOWAIT);
	assert_int_equal(read(world.client, &byte, 1), -1); /* not half-closed yet */
	assert_int_equal(node_frames_goodbye(world.frames, &reply), 0);
	assert_int_equal(write(world.client, reply.bytes, reply.len), reply.len);
	while (read(world.client, &byte, 1) != 0)
		uv_run(&world.loop, UV_RUN_NOWAIT);
	assert_non_null(world.link); /* the reply ended it, not the timer */
	catalog_buffer_close(&payload);
	catalog_buffer_close(&reply);
}

static void unread_pongs_are_limited(void **state)
{
	static const uint8_t ping[6 + 125] = {0x89, 0x80 | 125};

	(void)state;
	for (int i = 0; i < 100000 && world.link != NULL; i++) {
		assert_int_equal(write(world.client, ping, sizeof ping), sizeof ping);
		uv_run(&world.loop, UV_RUN_NOWAIT);
	}
	assert_null(world.link);
	assert_int_equal(world.status, -ENOBUFS);
}

/* gossip/haste compresses less on a fast line, but this one only reaches a reverse proxy. */
static void the_speed_of_loopback_is_not_reported(void **state)
{
	char frame[2 + 5];
	size_t taken;

	(void)state;
	node_link_send(world.link, (struct catalog_span){(const uint8_t *)"hello", 5}, &taken);
	assert_int_equal(recv(world.client, frame, sizeof frame, MSG_WAITALL), sizeof frame);
	assert_int_equal(node_link_line_bytes_s(world.link), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
TEST_MAIN("link layers", TEST(only_written_payload_counts_as_sent),
	  TEST(ending_delivers_everything_and_awaits_the_reply), TEST(unread_pongs_are_limited),
	  cmocka_unit_test_prestate_setup_teardown(the_speed_of_loopback_is_not_reported, set_up,
						   tear_down, &world))
