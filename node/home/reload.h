/* node/home/reload.h - reloads the settings while fedcatd runs: finds those that changed and those
 * that can be applied without a restart.
 *
 * Threads  the loop's only.
 */
#ifndef NODE_HOME_RELOAD_H
#define NODE_HOME_RELOAD_H

#include <stdbool.h>
#include <stddef.h>

#include "node/home/config.h"
#include "node/error.h"

#define NODE_RELOAD_NAMES_BYTES 600 /* of all settings that there are, with commas */

/* Where the settings come from, as node_config_load() takes it; borrowed. */
struct node_reload_source {
	size_t arg_count;
	const char *const *args;
	const char *const *environment;
};

/* What a change of a setting takes. */
enum node_reload_way {
	NODE_RELOAD_AT_ONCE,
	NODE_RELOAD_ANEW, /* the parts of the process end and begin, with the same ports and keys */
	NODE_RELOAD_RESTART, /* another process */
	NODE_RELOAD_WAYS
};

/* Names of settings that have changed, by way, with commas between; "": none. */
struct node_reload {
	char names[NODE_RELOAD_WAYS][NODE_RELOAD_NAMES_BYTES];
};

struct node_branding;

/* The settings of a fedcatd, which differ where a port was to be any free one. */
struct node_reload_settings {
	struct node_config loaded; /* as they were read last, but for what needs another process */
	struct node_config now;    /* as they are in use */
	struct node_config anew;   /* as they are when the process begins anew */
	bool is_at_terminal;       /* where the log began */
	/* Loaded from the settings "site-*": in use, and for the next restart (NULL: the same). */
	struct node_branding *branding, *next_branding;
};

/* Take what can be taken of settings that were read again. */
void node_reload_take(struct node_reload_settings *settings, const struct node_config *next,
		      struct node_reload *ret_reload);

#endif
