#include "tests/test.h"

#include "tests/node/stand_in.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "catalog/base/number.h"
#include "node/home/datadir.h"
#include "node/ask/reply.h"
#include "tests/node/scratch.h"

static bool read_all(int fd, uint8_t *bytes, size_t len)
{
	while (len > 0) {
		ssize_t n = recv(fd, bytes, len, 0);

		if (n <= 0)
			return false;
		bytes += n;
		len -= (size_t)n;
	}
	return true;
}

static struct catalog_value *read_request(int fd)
{
	struct catalog_value *request = NULL;
	uint8_t header[NODE_CONTROL_HEADER_BYTES], *bytes;
	size_t len;

	if (!read_all(fd, header, sizeof header))
		return NULL;
	len = (size_t)catalog_number_get(header, sizeof header);
	bytes = malloc(len + 1);
	if (bytes != NULL && len <= NODE_CONTROL_REQUEST_MAX && read_all(fd, bytes, len))
		(void)catalog_value_decode((struct catalog_span){bytes, len}, &request);
	free(bytes);
	return request;
}

static bool is_hello(const struct catalog_value *request)
{
	return strcmp(catalog_value_text(catalog_value_get(request, "op")), "hello") == 0;
}

/* Answer a request; returns whether to go on. */
static bool reply_to(struct stand_in *server, int fd, const struct catalog_value *request)
{
	const char *version = server->version_reply != NULL
				      ? server->version_reply
				      : "{'ok':{'version':'" PACKAGE_VERSION "'}}";
	struct catalog_value *reply =
		is_hello(request) ? scratch_value(version) : server->answer(server, request);
	struct catalog_buffer frame = {0};
	bool sent;

	if (reply == NULL)
		return false;
	sent = node_reply_frame(reply, NODE_CONTROL_REPLY_MAX, &frame) == 0 &&
	       send(fd, frame.bytes, frame.len, MSG_NOSIGNAL) == (ssize_t)frame.len;
	catalog_buffer_close(&frame);
	catalog_value_free(reply);
	return sent;
}

/* Answer what is held back, the oldest first, until so many are left. */
static bool let_go(struct stand_in *server, int fd, unsigned left)
{
	bool go_on = true;

	while (server->held_count > left) {
		go_on = go_on && reply_to(server, fd, server->held[0]);
		catalog_value_free(server->held[0]);
		server->held_count--;
		memmove(server->held, server->held + 1,
			server->held_count * sizeof server->held[0]);
	}
	return go_on;
}

static void *serve(void *arg)
{
	struct stand_in *server = arg;
	struct catalog_value *request;
	int fd = accept(server->listening, NULL, NULL);
	bool go_on = fd >= 0;

	while (go_on && (request = read_request(fd)) != NULL) {
		const char *op = catalog_value_text(catalog_value_get(request, "op"));

		server->requests += !is_hello(request);
		if (strncmp(op, "publish-put", 11) == 0) {
			server->held[server->held_count++] = request;
			go_on = let_go(server, fd, server->held_max);
			continue;
		}
		/* A call comes when all before it is settled. */
		go_on = let_go(server, fd, 0) && reply_to(server, fd, request);
		catalog_value_free(request);
	}
	(void)let_go(server, -1, 0); /* whoever waits has gone */
	if (fd >= 0)
		close(fd);
	return NULL;
}

void stand_in_start(struct stand_in *server, const char *dir)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	int dir_fd = open(dir, O_PATH | O_DIRECTORY);

	assert_true(dir_fd >= 0);
	server->listening = socket(AF_UNIX, SOCK_STREAM, 0);
	assert_true(server->listening >= 0);
	snprintf(address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d/%s", dir_fd,
		 NODE_DATADIR_CONTROL); /* dir may be too long for it */
	assert_int_equal(bind(server->listening, (struct sockaddr *)&address, sizeof address), 0);
	close(dir_fd);
	assert_int_equal(listen(server->listening, 5), 0);
	assert_int_equal(pthread_create(&server->thread, NULL, serve, server), 0);
}

void stand_in_stop(struct stand_in *server)
{
	assert_int_equal(pthread_join(server->thread, NULL), 0);
	close(server->listening);
}
