/* node/ask/listeners.h - the listening sockets of a node directory: the control socket and the
 * restricted socket (node/ask/restricted.h).
 *
 * They outlive the server that accepts from them (node/ask/server.h).  While fedcatd restarts its
 * services, a new client therefore waits in the socket's queue.
 *
 * Threads  one.  Opening changes the umask for a moment, so no other thread may create files.
 */
#ifndef NODE_ASK_LISTENERS_H
#define NODE_ASK_LISTENERS_H

#include <sys/un.h>

#include "node/error.h"
#include "node/log.h"

#define NODE_LISTENERS_BACKLOG 64

struct node_listeners_socket {
	bool is_open;
	int fd;
	struct sockaddr_un address;
};

/* {0} is the initial state. */
struct node_listeners {
	struct node_listeners_socket control, restricted;
};

/* Create each socket that is not open or whose file was removed, with mode 0600.  The caller must
 * hold the directory's lock, because this replaces the files that a killed process left.  A failure
 * of the restricted socket is only logged.  Returns 0, -ENAMETOOLONG, or the system's error. */
int node_listeners_open(struct node_listeners *listeners, const char *dir, struct node_log *log,
			struct node_error *ret_error);

/* Close the open sockets, and remove their files. */
void node_listeners_close(struct node_listeners *listeners);

#endif
