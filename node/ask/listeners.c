#include "node/ask/listeners.h"

#include <errno.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/ask/restricted.h"
#include "node/file.h"
#include "node/home/datadir.h"

static void close_socket(struct node_listeners_socket *listener)
{
	if (!listener->is_open)
		return;
	(void)unlink(listener->address.sun_path); /* it may already have been removed */
	(void)close(listener->fd);                /* nothing was written */
	listener->is_open = false;
}

static int bind_and_listen(struct node_listeners_socket *listener)
{
	mode_t mask;
	int r;

	listener->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (listener->fd < 0)
		return -errno;
	listener->is_open = true;
	listener->address.sun_family = AF_UNIX;
	mask = umask(0177);
	r = bind(listener->fd, (struct sockaddr *)&listener->address, sizeof listener->address);
	(void)umask(mask); /* returns the mask from above */
	if (r == 0 && listen(listener->fd, NODE_LISTENERS_BACKLOG) == 0)
		return 0;
	r = -errno;
	close_socket(listener);
	return r;
}

static int open_socket(struct node_listeners_socket *listener, const char *dir, const char *name,
		       struct node_error *error)
{
	const size_t room = sizeof listener->address.sun_path;
	char *path = listener->address.sun_path;
	int r;

	if (listener->is_open && access(path, F_OK) == 0)
		return 0;
	close_socket(listener);
	if ((size_t)snprintf(path, room, "%s/%s", dir, name) >= room)
		return node_error_set(
			error, -ENAMETOOLONG,
			"%s/%s: socket path too long (limit %zu bytes); choose a shorter --dir",
			dir, name, room - 1);
	if (unlink(path) != 0 && errno != ENOENT) {
		r = -errno;
		return node_error_set(error, r, "cannot remove the old socket %s: %s", path,
				      node_error_words(r));
	}
	r = bind_and_listen(listener);
	if (r != 0)
		return node_error_set(error, r, "cannot listen on %s: %s", path,
				      node_error_words(r));
	return 0;
}

static int open_restricted(struct node_listeners_socket *listener, const char *dir,
			   struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, NODE_RESTRICTED_DIR, path, error);

	if (r != 0)
		return r;
	if (node_file_mkdir(path, 0700) != 0 && errno != EEXIST) {
		r = -errno;
		return node_error_set(error, r, "cannot create %s: %s", path, node_error_words(r));
	}
	return open_socket(listener, dir, NODE_RESTRICTED_SOCKET, error);
}

int node_listeners_open(struct node_listeners *listeners, const char *dir, struct node_log *log,
			struct node_error *ret_error)
{
	struct node_error why;
	int r = open_socket(&listeners->control, dir, NODE_DATADIR_CONTROL, ret_error);

	/* A node with a full disk still serves reads. */
	if (r == 0 && open_restricted(&listeners->restricted, dir, &why) != 0)
		node_log_line(log, NODE_LOG_WARNING,
			      "%s; the harvest service cannot publish until you fix this and "
			      "restart fedcatd",
			      why.text);
	return r;
}

void node_listeners_close(struct node_listeners *listeners)
{
	close_socket(&listeners->control);
	close_socket(&listeners->restricted);
}
