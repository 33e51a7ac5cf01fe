#include "node/daemon/files.h"

#include <errno.h>
#include <sys/resource.h>

#include "node/http/http.h"
#include "node/http/watch.h"
#include "node/peer/links.h"
#include "node/ask/server.h"

/* All but those of HTTP that have a place. */
#define FILES_OURS   (NODE_LINKS_MAX + 2 * NODE_SERVER_CONNECTIONS_MAX + NODE_HTTP_WATCH_SPARE + 64)
#define FILES_WANTED (FILES_OURS + NODE_HTTP_CONNECTIONS_MAX)
#define HTTP_LEAST   8

int node_files_raise(struct node_log *log, unsigned *ret_http, struct node_error *ret_error)
{
	struct rlimit limit;
	rlim_t room;

	if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
		return node_error_set(ret_error, -errno, "RLIMIT_NOFILE: %s",
				      node_error_words(-errno));
	if (limit.rlim_cur < FILES_WANTED && limit.rlim_cur < limit.rlim_max) {
		limit.rlim_cur = limit.rlim_max < FILES_WANTED ? limit.rlim_max : FILES_WANTED;
		if (setrlimit(RLIMIT_NOFILE, &limit) != 0 || getrlimit(RLIMIT_NOFILE, &limit) != 0)
			return node_error_set(ret_error, -errno, "RLIMIT_NOFILE: %s",
					      node_error_words(-errno));
	}
	if (limit.rlim_cur < FILES_OURS + HTTP_LEAST)
		return node_error_set(
			ret_error, -EMFILE,
			"the open file limit is %llu, but at least %d is required; raise the limit "
			"(ulimit -n, or LimitNOFILE= in the systemd unit)",
			(unsigned long long)limit.rlim_cur, FILES_OURS + HTTP_LEAST);
	room = limit.rlim_cur - FILES_OURS;
	*ret_http = room < NODE_HTTP_CONNECTIONS_MAX ? (unsigned)room : NODE_HTTP_CONNECTIONS_MAX;
	if (*ret_http < NODE_HTTP_CONNECTIONS_MAX)
		node_log_line(
			log, NODE_LOG_WARNING,
			"HTTP connections are limited to %u because the open file limit is %llu",
			*ret_http, (unsigned long long)limit.rlim_cur);
	return 0;
}
