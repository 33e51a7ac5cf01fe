/* node/daemon/state.h - private to daemon.c and parts.c: the components of a running node. */
#ifndef NODE_DAEMON_STATE_H
#define NODE_DAEMON_STATE_H

#include <uv.h>

#include "catalog/ledger/council/seat.h"
#include "node/answer/control.h"
#include "node/answer/custody.h"
#include "node/ask/server.h"
#include "node/daemon/announce.h"
#include "node/daemon/assembly.h"
#include "node/daemon/daemon.h"
#include "node/daemon/home.h"
#include "node/daemon/expiry.h"
#include "node/daemon/indexer.h"
#include "node/daemon/pruner.h"
#include "node/daemon/purge.h"
#include "node/daemon/security_watch.h"
#include "node/daemon/sweeper.h"
#include "node/handover.h"
#include "node/daemon/clones.h"
#include "node/http/http.h"
#include "node/jobs.h"
#include "node/log.h"
#include "node/peer/arrivals.h"
#include "node/peer/links.h"
#include "node/peer/peers.h"
#include "node/peer/second_copy.h"
#include "node/peer/seen.h"
#include "node/disk_health.h"
#include "node/semantic/embedder.h"
#include "node/semantic/updater.h"
#include "node/usage/counter.h"

/* The resources that outlive a restart of the components. */
struct node_daemon_kept {
	struct node_home_secrets secrets; /* so that a restart needs no passphrase */
	int lock;                         /* of the node directory; -1: not held */
	struct node_listeners listeners;
};

struct node_daemon {
	const struct node_config *config; /* settings->now */
	struct node_reload_settings *settings;
	const struct node_reload_source *source;
	struct node_log *log;
	struct node_home home;
	struct node_peers *peers;
	struct node_control *control;
	uv_loop_t loop;
	bool loop_made;
	struct node_jobs *jobs;
	struct node_embedder *embedder; /* NULL: no semantic search */
	struct node_cache *vectors;     /* likewise */
	struct node_updater *updater;
	struct node_purge *purge; /* NULL: the node has no member */
	struct node_indexer *indexer;
	struct node_disk_health *storing;
	struct node_expiry *expiry;
	struct node_custody custody;
	struct node_sweeper *sweeper;
	struct node_security_watch *security;
	struct node_pruner *pruner;     /* NULL: history is kept for ever */
	struct node_assembly *assembly; /* NULL: stopped */
	struct catalog_seat_timer ballot_timer;
	struct node_announce *announce; /* likewise */
	struct node_links *links;
	struct node_server *server;
	struct node_handover *handover; /* from http to the writer */
	struct node_arrivals *arrivals; /* from http to links */
	struct node_usage_counter *usage;
	struct node_http *http;
	struct node_slots places; /* HTTP connection slots */
	uv_signal_t terminate, interrupt;
	uv_poll_t hangup;
	uv_timer_t deadline;
	struct node_seen *seen;
	uv_timer_t seen_due;
	struct node_second_copy second_copy;
	struct node_clones clones; /* zeroed unless the node can keep keys */
	bool has_recovery_mark;    /* node/peer/recovery.h */
	bool stopping;
	bool is_restarting; /* start again after stopping */
	struct node_daemon_kept *kept;
	char addresses[NODE_DATADIR_PATH_BYTES], words[NODE_DATADIR_PATH_BYTES];
};

/* Open all components in order.  On failure, the caller must close those already opened.
 * Returns 0, or the failing component's error, described in *ret_error. */
int node_daemon_parts_open(struct node_daemon *daemon, struct node_error *ret_error);

/* Restart all components once the connected commands have finished, or after
 * NODE_DAEMON_DRAIN_MS_MAX.  New commands wait until the restart is over. */
void node_daemon_restart(struct node_daemon *daemon);

/* Restart as soon as the caller has returned to the loop, because no further request can be
 * answered correctly; arg is the node. */
void node_daemon_restart_now(void *arg);

/* Request shutdown; arg is the node.  Runs on the loop. */
void node_daemon_stop(void *arg);

#endif
