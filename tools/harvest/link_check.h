/* tools/harvest/link_check.h - checks many links, in parallel across servers and sequentially for
 * each server.
 *
 * Threads  starts TOOLS_LINK_CHECK_THREADS threads, which have ended when it returns.
 */
#ifndef TOOLS_HARVEST_LINK_CHECK_H
#define TOOLS_HARVEST_LINK_CHECK_H

#include "tools/harvest/link.h"

#define TOOLS_LINK_CHECK_THREADS 8

struct tools_link_check {
	const char *url; /* borrowed */
	size_t host;     /* server number; links that share it are checked sequentially */
	bool is_asked;   /* outcome is valid */
	struct tools_link_outcome outcome;
};

/* Report the number of links checked.  Called after each link, by one thread at a time. */
typedef void (*tools_link_check_progress)(void *arg, size_t done);

/* Check each link, in order as far as the servers allow.
 * Returns as tools_link_ask(); after an error, some links remain unchecked. */
int tools_link_check_run(struct tools_link_check *const *links, size_t count,
			 const struct tools_web_limits *limits, tools_link_check_progress progress,
			 void *arg);

#endif
