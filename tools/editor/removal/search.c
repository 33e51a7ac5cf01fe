#include "tools/editor/removal/search.h"

#include <errno.h>
#include <poll.h>
#include <time.h>

#include <microhttpd.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t has_ended = PTHREAD_COND_INITIALIZER;
static struct editor_search *running;

/* The link to a member's search, or the end of the list.  The mutex is locked. */
static struct editor_search **find(const struct editor *editor)
{
	struct editor_search **link = &running;

	while (*link != nullptr && (*link)->request->editor != editor)
		link = &(*link)->next;
	return link;
}

int editor_search_begin(struct editor_request *request, struct editor_search *search)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_CONNECTION_FD);
	struct timespec deadline;
	int r;

	*search = (struct editor_search){.request = request, .fd = info->connect_fd};
	if ((r = editor_request_node(request, &search->client)) != 0)
		return r;
	(void)clock_gettime(CLOCK_MONOTONIC, &deadline); /* cannot fail with this clock */
	deadline.tv_sec += EDITOR_SEARCH_WAIT_S;
	pthread_mutex_lock(&mutex);
	while (r == 0 && *find(request->editor) != nullptr &&
	       (r = editor_search_check(search)) == 0)
		if (pthread_cond_clockwait(&has_ended, &mutex, CLOCK_MONOTONIC, &deadline) != 0)
			r = node_error_set(&request->error, -EUSERS,
					   "another search for personal data is in progress");
	if (r == 0) {
		*find(request->editor) = search;
		node_client_watch(search->client, search->fd);
	}
	pthread_mutex_unlock(&mutex);
	return r;
}

void editor_search_end(struct editor_search *search)
{
	node_client_watch(search->client, -1);
	pthread_mutex_lock(&mutex);
	*find(search->request->editor) = search->next;
	pthread_cond_broadcast(&has_ended);
	pthread_mutex_unlock(&mutex);
}

int editor_search_check(const struct editor_search *search)
{
	struct pollfd browser = {.fd = search->fd, .events = POLLRDHUP};

	return poll(&browser, 1, 0) > 0 ? -ECONNABORTED : 0;
}
