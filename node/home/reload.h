/* node/home/reload.h - reloads the settings while fedcatd runs: finds those that changed and those
 * that can be applied without a restart.
 *
 * Threads  the loop's only.
 */
#ifndef NODE_HOME_RELOAD_H
#define NODE_HOME_RELOAD_H

#include <stddef.h>

#include "node/home/config.h"
#include "node/error.h"

#define NODE_RELOAD_NAMES_BYTES 600 /* fits all setting names, comma-separated */

/* The sources of the settings, as passed to node_config_load(); borrowed. */
struct node_reload_source {
	size_t arg_count;
	const char *const *args;
	const char *const *environment;
	unsigned (*warn)(const char *dir,
			 struct node_log *log); /* logs errors that are not fatal */
};

/* How a changed setting is applied. */
enum node_reload_way {
	NODE_RELOAD_AT_ONCE,
	NODE_RELOAD_ANEW,    /* restart the components, keeping ports and keys */
	NODE_RELOAD_RESTART, /* restart the process */
	NODE_RELOAD_WAYS
};

/* Comma-separated names of the changed settings, by node_reload_way; "": none. */
struct node_reload {
	char names[NODE_RELOAD_WAYS][NODE_RELOAD_NAMES_BYTES];
};

struct node_branding;

/* The settings of fedcatd.  The copies differ where a port is assigned dynamically. */
struct node_reload_settings {
	struct node_config loaded; /* as last read, except those that need a new process */
	struct node_config now;    /* in effect */
	struct node_config anew;   /* for the next restart of the components */
	bool is_at_terminal;       /* logging started on a terminal */
	/* Loaded from the settings "site-*": in use, and for the next restart (NULL: the same). */
	struct node_branding *branding, *next_branding;
};

/* Apply the reloaded settings, as far as possible. */
void node_reload_take(struct node_reload_settings *settings, const struct node_config *next,
		      struct node_reload *ret_reload);

#endif
