/* tests/node/stand_in.h - in the place of a fedcatd: it listens in a node's directory, serves one
 * connection on a thread of its own, and answers as a test wants. */
#ifndef TESTS_NODE_STAND_IN_H
#define TESTS_NODE_STAND_IN_H

#include <pthread.h>

#include "catalog/base/value.h"
#include "node/answer/control.h"

struct stand_in {
	/* The reply, or NULL to hang up. */
	struct catalog_value *(*answer)(struct stand_in *server,
					const struct catalog_value *request);
	unsigned held_max;            /* so many put requests wait before one is answered */
	unsigned calls;               /* for answer alone, as the next is */
	struct node_session *session; /* may be NULL */
	unsigned requests;            /* that came, except for the version */
	const char *version_reply;    /* NULL: that of this version */
	/* Its own: */
	int listening;
	pthread_t thread;
	struct catalog_value *held[NODE_CONTROL_WINDOW];
	unsigned held_count;
};

/* Listen in dir; server has its answer and is zeros else.  Both end the test if they fail. */
void stand_in_start(struct stand_in *server, const char *dir);

/* The client has hung up. */
void stand_in_stop(struct stand_in *server);

#endif
