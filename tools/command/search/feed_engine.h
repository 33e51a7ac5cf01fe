/* tools/command/search/feed_engine.h - the interface between `fedcat feed` and a database or search
 * engine, and its implementations.
 *
 * Changes can be delivered again, after a failure or from the start, so an engine keeps the higher
 * version of each listing, or the later of two equal ones: hiding and unhiding leave the version
 * unchanged. The engine also stores the cursor, together with the data.
 *
 * -EAGAIN from any function means that the server is up and that opening the engine again may help;
 * even --once then makes a few more attempts.
 */
#ifndef TOOLS_COMMAND_SEARCH_FEED_ENGINE_H
#define TOOLS_COMMAND_SEARCH_FEED_ENGINE_H

#include "catalog/base/hash.h"
#include "tools/command/call.h"

struct tools_feed_engine {
	/* Connect, make what is lacking, and find the place: a text that the caller owns; NULL if
	 * there is none.  Called again after the engine was lost.  Returns 0, or a negative errno.
	 */
	int (*open)(void *arg, struct catalog_value **ret_after, struct node_error *ret_error);
	/* Take a list of changes (node/answer/follow.h) and the place that they lead to.  Returns
	 * likewise. */
	int (*take)(void *arg, const struct catalog_value *items, const char *after,
		    struct node_error *ret_error);
	/* Check, while there are no changes, that the engine still has what it was given.  May be
	 * NULL.  Returns likewise. */
	int (*verify)(void *arg, struct node_error *ret_error);
	/* Whether what failed last may go well later. */
	bool (*is_lost)(void *arg);
	void (*close)(void *arg);
	const char *name; /* "the database" */
	void *arg;
};

/* An engine at an address, for the federation of that id.  The caller ends it with its close().
 * Return 0 or an exit status after saying what is wrong. */
int tools_feed_postgresql_new(const struct tools_call *call, const char *url,
			      const char *federation, struct tools_feed_engine *ret_engine);
int tools_feed_opensearch_new(const struct tools_call *call, const char *url,
			      const char *federation, struct tools_feed_engine *ret_engine);

#endif
