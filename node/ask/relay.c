#include "node/ask/relay.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "node/ask/channel.h"
#include "node/ask/client.h"
#include "node/ask/request.h"
#include "node/ask/restricted.h"
#include "node/home/datadir.h"

/* Takes answer.  Returns 0, -ENOMEM. */
static int send_reply(struct node_channel *channel, int code, struct catalog_value *answer,
		      const struct node_error *error)
{
	struct node_request request = {0};
	int r = -ENOMEM;

	node_request_answer(&request, code, answer, error);
	if (request.reply.len > 0)
		r = node_channel_send(channel, catalog_buffer_span(&request.reply));
	node_request_close(&request);
	return r;
}

/* "In use by process N" has to name the command, because the signer ignores SIGTERM. */
static void name_parent_in_lock(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd = node_datadir_path(dir, NODE_DATADIR_LOCK, path, NULL) == 0
			 ? open(path, O_WRONLY | O_TRUNC | O_NOFOLLOW | O_CLOEXEC)
			 : -1;

	if (fd < 0)
		return;
	(void)dprintf(fd, "%ld\n", (long)getppid()); /* the lock holds whatever the file says */
	(void)close(fd);
}

/* Open the node and report the outcome.  The caller owns *ret_client, also on failure. */
static int greet(struct node_channel *channel, enum node_restricted_access access, const char *dir,
		 struct node_client **ret_client)
{
	struct catalog_value *answer = NULL;
	struct catalog_value *fields;
	struct node_error error;
	int r = access == NODE_RESTRICTED_READ ? node_client_open_to_read(dir, ret_client, &error)
					       : node_client_open(dir, ret_client, &error);

	if (r != 0) {
		(void)send_reply(channel, r, NULL, &error); /* else the parent sees the exit */
		return r;
	}
	if (access != NODE_RESTRICTED_READ && !node_client_running(*ret_client))
		name_parent_in_lock(dir);
	fields = catalog_map_new();
	catalog_map_value(&fields, "running",
			  catalog_value_new_bool(node_client_running(*ret_client)));
	r = catalog_map_close(&fields, &answer);
	return r == 0 ? send_reply(channel, 0, answer, NULL) : r;
}

/* Returns 0, -EPIPE when the parent or fedcatd is gone, -EPROTO, -ENOMEM. */
static int answer_one(struct node_channel *channel, enum node_restricted_access access,
		      struct node_client *client)
{
	struct catalog_value *request = NULL, *answer = NULL;
	struct node_error error;
	int r = node_channel_receive(channel, &request);

	if (r != 0)
		return r;
	r = node_restricted_check(access, request, &error);
	if (r == 0)
		r = node_client_call(client, request, &answer, &error);
	else
		catalog_value_free(request);
	return r == -EPIPE ? r : send_reply(channel, r, answer, &error);
}

/* The number from 0 to most that text is, or -1. */
static int read_number(const char *text, int most)
{
	char *end;
	long number = strtol(text, &end, 10);

	return end != text && *end == '\0' && number >= 0 && number <= most ? (int)number : -1;
}

int node_relay_main(int count, char *const *args)
{
	int fd = count == 3 ? read_number(args[0], INT_MAX) : -1;
	int access = count == 3 ? read_number(args[1], NODE_RESTRICTED_VIA) : -1;
	struct node_channel *channel = NULL;
	struct node_client *client = NULL;
	int r;

	if (fd < 0 || access < 0 || node_channel_new(fd, &channel) != 0) {
		(void)fputs("fedcat: --signer is for internal use\n", stderr);
		return EXIT_FAILURE;
	}
	r = greet(channel, (enum node_restricted_access)access, args[2], &client);
	while (r == 0)
		r = answer_one(channel, (enum node_restricted_access)access, client);
	node_client_close(client);
	node_channel_free(channel);
	return r == -EPIPE ? EXIT_SUCCESS : EXIT_FAILURE;
}
