/* node/peer/links.c - one function, drain(), stands after every event and carries out what gossip/node
 * wants.  It never runs within itself: what it does may tell gossip/node more (a dial that failed
 * at once), and its own loop then hears the answer. */
#include "node/peer/links.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "gossip/pace.h"
#include "node/peer/dial.h"
#include "node/peer/gate.h"
#include "node/peer/link.h"
#include "node/socket.h"
#include "node/security.h"

#define BACKLOG        64
#define ACTIONS_A_TURN 256 /* then the loop sees to others */
#define LIMITS_MS      5000

/* Whom the log counts what is said of hangers-on for: one may have any number of addresses. */
#define STRANGERS "unauthenticated peers"

/* A link as gossip/node knows it. */
struct peer {
	struct node_links *links;
	struct node_link *link;
	struct peer *next, *previous;
	uint64_t id;
	bool told;                            /* gossip/node knows of it */
	char address[GOSSIP_NODE_TEXT_BYTES]; /* dialled; "" for one that came in */
	struct node_dial dial;                /* if it was dialled */
	bool has_failed;                      /* the current route did not connect */
	bool has_received;
	bool in_handshake; /* dialled, and not yet replied to */
};

struct job {
	struct node_jobs_job job;
	struct node_links *links;
	struct gossip_job *gossip;
};

struct node_links {
	struct node_links_options options;
	struct node_socket_address address;
	struct gossip_node *node;
	struct node_gate *gate;
	struct node_dial_context dialler;
	uv_tcp_t listener;
	uv_timer_t due, show;
	bool draining, stopped;
	bool witnessing; /* witnesses are looked for */
	bool waiting;    /* somebody waits to be accepted */
	struct peer *first;
	size_t count;
	uint64_t last_id;
	uint64_t limits_ms; /* when to look next which limits there are */
	char read[NODE_LINKS_READ_BYTES];
};

static void drain(struct node_links *links);
static void accept_one(struct node_links *links);
static void dial_next(struct peer *peer);

static uint64_t now_ms(const struct node_links *links)
{
	return uv_now(links->options.loop);
}

/* --- peers ------------------------------------------------------------------------------ */

static int add_peer(struct node_links *links, struct peer **ret_peer)
{
	struct peer *peer;

	if (links->count == NODE_LINKS_MAX)
		return -ENOSPC;
	peer = calloc(1, sizeof *peer);
	if (peer == NULL)
		return -ENOMEM;
	peer->links = links;
	peer->id = ++links->last_id;
	peer->next = links->first;
	if (links->first != NULL)
		links->first->previous = peer;
	links->first = peer;
	links->count++;
	*ret_peer = peer;
	return 0;
}

static void remove_peer(struct peer *peer)
{
	struct node_links *links = peer->links;

	if (peer->previous != NULL)
		peer->previous->next = peer->next;
	else
		links->first = peer->next;
	if (peer->next != NULL)
		peer->next->previous = peer->previous;
	links->count--;
	free(peer);
}

static struct peer *find_peer(struct node_links *links, uint64_t id)
{
	for (struct peer *peer = links->first; peer != NULL; peer = peer->next) {
		if (peer->id == id)
			return peer;
	}
	return NULL;
}

/* Tell gossip/node of a link.  Returns 0, or why it does not want it. */
static int tell(struct peer *peer)
{
	struct node_links *links = peer->links;
	struct gossip_noise_secret ephemeral;
	int r;

	randombytes_buf(&ephemeral, sizeof ephemeral);
	r = gossip_node_opened(links->node, peer->id,
			       peer->address[0] != '\0' ? peer->address : NULL, &ephemeral,
			       now_ms(links));
	sodium_memzero(&ephemeral, sizeof ephemeral);
	peer->told = r == 0;
	return r;
}

static const char *words_for(int code)
{
	switch (code) {
	case -ENOKEY: return "the member has no node key in the charter or in its log";
	case -EPERM: return "the member's node is temporarily banned after a protocol violation";
	case -ENOSPC: return "too many connections";
	default: return node_error_words(code);
	}
}

/* A dial came to nothing, for the reason given. */
static void fail_dial(struct node_links *links, const char *address, const char *why)
{
	if (!links->stopped)
		node_log_peer(links->options.log, NODE_LOG_INFO, address, now_ms(links),
			      "cannot connect to %s: %s", address, why);
	gossip_node_dial_failed(links->node, address, now_ms(links));
}

/* --- what happens on a link ------------------------------------------------------------- */

static void on_connected(void *arg, int status)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	peer->has_failed = status != 0;
	if (peer->has_failed) { /* on_closed() tries the next route */
		node_dial_failed(&peer->dial, peer->link, status);
		return;
	}
	status = tell(peer);
	peer->in_handshake = status == 0;
	if (status != 0) {
		fail_dial(links, peer->address, words_for(status));
		node_link_close(peer->link, 0);
	}
	drain(links);
}

static void on_received(void *arg, struct catalog_span bytes)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	peer->has_received = true;
	gossip_node_line(links->node, peer->id, node_link_line_bytes_s(peer->link));
	gossip_node_received(links->node, peer->id, bytes, now_ms(links));
	drain(links);
}

static void on_sent(void *arg, size_t len)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	gossip_node_sent(links->node, peer->id, len, now_ms(links));
	drain(links);
}

static void fail_handshake(struct peer *peer, const char *why)
{
	struct node_links *links = peer->links;

	peer->in_handshake = false;
	if (links->stopped)
		return;
	node_dial_unanswered(&peer->dial, why);
	node_log_peer(links->options.log, NODE_LOG_INFO, peer->address, now_ms(links),
		      "cannot connect to %s: %s", peer->address, peer->dial.reasons);
}

static void on_closed(void *arg, int status)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;
	bool told = peer->told;
	uint64_t id = peer->id;

	if (peer->in_handshake)
		fail_handshake(peer, status != 0 ? node_error_words(status)
						 : "the peer closed the connection");
	else if (status != 0 && told)
		node_log_peer(links->options.log, NODE_LOG_INFO, node_link_name(peer->link),
			      now_ms(links), "connection with %s lost: %s",
			      node_link_name(peer->link), node_error_words(status));
	if (peer->has_failed)
		dial_next(peer);
	else
		remove_peer(peer);
	if (told)
		gossip_node_closed(links->node, id, now_ms(links));
	if (links->waiting && !links->stopped)
		accept_one(links);
	drain(links);
}

static const struct node_link_events events = {
	.connected = on_connected,
	.received = on_received,
	.sent = on_sent,
	.closed = on_closed,
};

static void set_options(struct peer *peer, struct node_link_options *ret_options)
{
	struct node_links *links = peer->links;

	*ret_options = (struct node_link_options){
		.loop = links->options.loop,
		.read = uv_buf_init(links->read, sizeof links->read),
		.events = &events,
		.arg = peer,
	};
}

static void accept_one(struct node_links *links)
{
	struct node_link_options options;
	struct peer *peer;
	int r;

	/* libuv accepts no more until this one is taken: when there is no room, when there is. */
	links->waiting = true;
	r = add_peer(links, &peer);
	if (r == 0) {
		set_options(peer, &options);
		r = node_link_accept(&options, (uv_stream_t *)&links->listener, &peer->link);
		links->waiting = r == -ENOMEM; /* it may be there still: on_due() looks */
		if (r != 0) {
			remove_peer(peer);
		} else if (node_gate_pass(links->gate, node_link_name(peer->link), now_ms(links)) !=
			   0) {
			node_log_peer(links->options.log, NODE_LOG_INFO, STRANGERS, now_ms(links),
				      "connection from %s refused: rate limit exceeded",
				      node_link_name(peer->link));
			node_link_close(peer->link, 0);
		} else {
			r = tell(peer);
			if (r != 0)
				node_link_close(peer->link, 0);
		}
	}
	if (r != 0)
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s", words_for(r));
}

static void on_connection(uv_stream_t *listener, int status)
{
	struct node_links *links = listener->data;

	if (uv_is_closing((uv_handle_t *)listener))
		return;
	if (status != 0) {
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s",
			      node_error_words(status));
		return;
	}
	accept_one(links);
	drain(links);
}

int node_links_adopt(struct node_links *links, const struct node_link_adoption *adoption)
{
	struct node_link_options options;
	struct peer *peer;
	int r = links->stopped ? -ESHUTDOWN : add_peer(links, &peer);

	if (r != 0) {
		adoption->layer->type->free(adoption->layer);
		return r;
	}
	set_options(peer, &options);
	r = node_link_adopt(&options, adoption, &peer->link);
	if (r != 0) {
		remove_peer(peer);
		return r;
	}
	r = tell(peer);
	if (r != 0) {
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s", words_for(r));
		node_link_close(peer->link, 0);
	}
	drain(links);
	return 0;
}

/* Dial the remaining routes until one is under way.  If none is, the peer is removed. */
static void dial_next(struct peer *peer)
{
	struct node_links *links = peer->links;
	struct node_link_options options;

	set_options(peer, &options);
	if (links->stopped || node_dial_next(&peer->dial, &options, &peer->link) != 0) {
		fail_dial(links, peer->address, peer->dial.reasons);
		remove_peer(peer);
	}
}

static void dial(struct node_links *links, const char *text, bool is_told)
{
	struct peer *peer;
	int r = add_peer(links, &peer);

	if (r != 0) {
		fail_dial(links, text, words_for(r));
		return;
	}
	(void)snprintf(peer->address, sizeof peer->address, "%s", text); /* it fits */
	node_dial_init(&peer->dial, &links->dialler, peer->address,
		       is_told && !links->options.may_dial_private);
	dial_next(peer);
}

/* --- jobs ------------------------------------------------------------------------------- */

static void run_job(void *arg)
{
	struct job *job = arg;

	const struct node_links_options *options = &job->links->options;
	struct gossip_signer signer = {options->secret, (int64_t)time(NULL), 0};

	randombytes_buf(&signer.chance, sizeof signer.chance);
	gossip_job_run(job->gossip, options->store, options->charter, &signer);
}

static void job_done(void *arg)
{
	struct job *job = arg;
	struct node_links *links = job->links;

	gossip_node_job_done(links->node, job->gossip, now_ms(links));
	free(job);
	drain(links);
}

static void start_job(struct node_links *links, struct gossip_job *gossip)
{
	struct job *job = calloc(1, sizeof *job);

	if (job == NULL) {
		/* Nothing works without memory, and nothing that was acknowledged is lost. */
		node_log_line(links->options.log, NODE_LOG_ERROR, "out of memory; exiting");
		abort();
	}
	job->links = links;
	job->gossip = gossip;
	job->job.run = run_job;
	job->job.done = job_done;
	job->job.arg = job;
	node_jobs_add(links->options.jobs,
		      gossip_job_writes(gossip) ? NODE_JOBS_WRITE : NODE_JOBS_READ, &job->job);
}

/* --- what gossip/node wants ------------------------------------------------------------- */

static void send_to(struct peer *peer, struct catalog_span bytes)
{
	struct node_links *links = peer->links;
	size_t taken;

	/* The initiator sends again only after it has verified the responder's message. */
	if (peer->in_handshake && peer->has_received) {
		peer->in_handshake = false;
		node_dial_answered(&peer->dial);
	}
	node_link_send(peer->link, bytes, &taken);
	if (taken > 0)
		gossip_node_sent(links->node, peer->id, taken, now_ms(links));
}

static void carry_out(struct node_links *links, const struct gossip_action *action)
{
	struct node_log *log = links->options.log;
	const struct catalog_member *member;
	struct peer *peer;

	switch (action->kind) {
	case GOSSIP_ACTION_SEND:
		peer = find_peer(links, action->link);
		if (peer == NULL)
			return;
		send_to(peer, action->bytes);
		return;
	case GOSSIP_ACTION_CLOSE:
		peer = find_peer(links, action->link);
		if (peer == NULL)
			return;
		if (peer->in_handshake)
			fail_handshake(peer, action->text);
		else
			node_log_peer(log, NODE_LOG_INFO, node_link_name(peer->link), now_ms(links),
				      "connection with %s closed: %s", node_link_name(peer->link),
				      action->text);
		if (action->auth_failure != NULL)
			node_security_peer_failure(log, node_link_name(peer->link),
						   action->auth_failure, action->key.bytes);
		if (action->is_cut)
			node_link_close(peer->link, 0);
		else
			node_link_end(peer->link);
		return;
	case GOSSIP_ACTION_DIAL:
		node_log_line(log, NODE_LOG_DEBUG, "connecting to %s", action->text);
		dial(links, action->text, action->is_told);
		return;
	case GOSSIP_ACTION_JOB: start_job(links, action->job); return;
	case GOSSIP_ACTION_ADVANCED:
		member = catalog_charter_member(links->options.charter, action->log);
		node_log_line(log, NODE_LOG_DEBUG, "the log of %s has new entries",
			      member != NULL ? member->name : "(unknown)");
		if (links->options.advanced != NULL)
			links->options.advanced(links->options.arg);
		return;
	case GOSSIP_ACTION_AMENDED:
		node_log_line(log, NODE_LOG_INFO, "the charter is now at amendment %llu",
			      (unsigned long long)catalog_charter_number(links->options.charter));
		if (links->options.amended != NULL)
			links->options.amended(links->options.arg);
		return;
	case GOSSIP_ACTION_TURNED:
		node_log_line(log, NODE_LOG_WARNING,
			      "charter conflict resolved in favour of amendment %llu; restarting "
			      "replication",
			      (unsigned long long)catalog_charter_number(links->options.charter));
		if (links->options.turned != NULL)
			links->options.turned(links->options.arg);
		return;
	case GOSSIP_ACTION_WITNESSED:
		links->witnessing = false;
		links->options.witnessed(links->options.arg, action->count);
		return;
	case GOSSIP_ACTION_NOTICE:
		node_log_peer(log, NODE_LOG_WARNING, "gossip", now_ms(links), "%s", action->text);
		return;
	}
	assert(false); /* not an action */
}

static void on_due(uv_timer_t *timer)
{
	struct node_links *links = timer->data;

	if (links->waiting && links->count < NODE_LINKS_MAX && !links->stopped)
		accept_one(links);
	gossip_node_tick(links->node, now_ms(links));
	drain(links);
}

static void on_show(uv_timer_t *timer)
{
	node_links_show(timer->data);
}

/* Whether those who have work wait longer for a processor than they have one. */
static bool is_crowded(void)
{
	double load[3]; /* how many have some: of the last minute, of five, of fifteen */

	uv_loadavg(load);
	return load[0] > 2 * uv_available_parallelism();
}

/* The limits may be others at another hour.  Something happens often enough to look then: where all
 * is quiet nodes ask each other twice a minute whether they are there. */
static void keep_limits(struct node_links *links)
{
	struct gossip_thin_limits limits;
	time_t now;
	struct tm local;

	if (links->limits_ms != 0 && now_ms(links) < links->limits_ms)
		return;
	links->limits_ms = now_ms(links) + LIMITS_MS;
	now = time(NULL);
	if (localtime_r(&now, &local) == NULL)
		return;
	node_limits_at(links->options.limits, (unsigned)local.tm_hour, &limits);
	limits.is_crowded = is_crowded();
	gossip_thin_limit(links->node, &limits, now_ms(links));
}

/* Do all that gossip/node wants done. */
static void drain(struct node_links *links)
{
	struct gossip_action action;
	uint64_t due_ms = 0, now;
	unsigned count = 0;

	if (links->draining)
		return; /* the loop below is under way */
	keep_limits(links);
	links->draining = true;
	gossip_node_clock(links->node, (int64_t)time(NULL));
	while (count < ACTIONS_A_TURN &&
	       gossip_node_next(links->node, now_ms(links), &action, &due_ms) == 0) {
		carry_out(links, &action);
		count++;
	}
	links->draining = false;
	if (count == ACTIONS_A_TURN)
		due_ms = 0; /* there is more */
	now = now_ms(links);
	if (uv_is_closing((uv_handle_t *)&links->due))
		return;
	if (due_ms == UINT64_MAX)
		(void)uv_timer_stop(&links->due); /* never fails */
	else
		(void)uv_timer_start(&links->due, on_due, due_ms > now ? due_ms - now : 0,
				     0); /* fails for a closing one, only */
	if (!uv_is_active((uv_handle_t *)&links->show))
		(void)uv_timer_start(&links->show, on_show, NODE_LINKS_PEERS_MS, 0); /* likewise */
	links->options.changed(links->options.arg);
}

/* --- the whole -------------------------------------------------------------------------- */

static int listen_on(struct node_links *links, const struct node_socket_address *address,
		     struct node_error *ret_error)
{
	char text[NODE_CONFIG_ADDRESS_BYTES];
	int fd, r;

	node_config_print(address, text);
	links->address = *address;
	r = node_socket_listen(address, BACKLOG, &fd, &links->address.port);
	if (r == 0) {
		r = uv_tcp_open(&links->listener, fd);
		if (r != 0)
			(void)close(fd); /* nothing was written */
	}
	if (r == 0)
		r = uv_listen((uv_stream_t *)&links->listener, BACKLOG, on_connection);
	if (r != 0)
		return node_socket_refuse(r, "peers", text, "listen", ret_error);
	return 0;
}

static void close_handles(struct node_links *links)
{
	uv_handle_t *handles[] = {(uv_handle_t *)&links->listener, (uv_handle_t *)&links->due,
				  (uv_handle_t *)&links->show};

	for (size_t i = 0; i < sizeof handles / sizeof handles[0]; i++) {
		if (!uv_is_closing(handles[i]))
			uv_close(handles[i], NULL);
	}
}

int node_links_open(const struct node_links_options *options, struct node_links **ret_links,
		    struct node_error *ret_error)
{
	struct node_links *links = calloc(1, sizeof *links);
	uint8_t key[NODE_GATE_KEY_BYTES];
	int r;

	if (links == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	links->options = *options;
	randombytes_buf(key, sizeof key);
	r = node_gate_new(key, &links->gate);
	if (r == 0)
		r = node_dial_context_init(&links->dialler, options->config, options->seen);
	if (r == 0)
		r = gossip_node_new(options->store, options->charter, options->gossip,
				    uv_now(options->loop), &links->node);
	if (r != 0) {
		node_gate_free(links->gate);
		node_dial_context_close(&links->dialler);
		free(links);
		return node_error_set(ret_error, r, "cannot start replication: %s",
				      node_error_words(r));
	}
	/* None of these three fails. */
	(void)uv_tcp_init(options->loop, &links->listener);
	(void)uv_timer_init(options->loop, &links->due);
	(void)uv_timer_init(options->loop, &links->show);
	links->listener.data = links->due.data = links->show.data = links;
	r = listen_on(links, options->listen, ret_error);
	if (r != 0) {
		close_handles(links);
		(void)uv_run(options->loop, UV_RUN_NOWAIT); /* so that they are closed */
		gossip_node_free(links->node);
		node_gate_free(links->gate);
		node_dial_context_close(&links->dialler);
		free(links);
		return r;
	}
	if (options->config != NULL && options->config->proxy_problem[0] != '\0')
		node_log_line(options->log, NODE_LOG_WARNING, "%s", options->config->proxy_problem);
	*ret_links = links;
	/* Not drained here: what changed() looks at may not be there yet. */
	(void)uv_timer_start(&links->due, on_due, 0, 0); /* fails for a closing one, only */
	return 0;
}

void node_links_stop(struct node_links *links)
{
	if (links->stopped)
		return;
	links->stopped = true;
	uv_close((uv_handle_t *)&links->listener, NULL);
	gossip_node_stop(links->node, "stopping", now_ms(links));
	drain(links);
	/* All that gossip/node had to say is said, unless it was very much: then the timer's next
	 * turn would go on, which is not worth waiting for. */
	uv_close((uv_handle_t *)&links->due, NULL);
	uv_close((uv_handle_t *)&links->show, NULL);
	for (struct peer *peer = links->first; peer != NULL; peer = peer->next)
		node_link_end(peer->link);
}

void node_links_close(struct node_links *links)
{
	if (links == NULL)
		return;
	assert(links->first == NULL);
	gossip_node_free(links->node);
	node_gate_free(links->gate);
	node_dial_context_close(&links->dialler);
	free(links);
}

const struct node_socket_address *node_links_address(const struct node_links *links)
{
	return &links->address;
}

void node_links_limited(struct node_links *links)
{
	if (links->stopped)
		return;
	links->limits_ms = 0;
	drain(links);
}

void node_links_published(struct node_links *links)
{
	if (links->stopped)
		return;
	gossip_node_published(links->node, now_ms(links));
	drain(links);
}

void node_links_publishing(struct node_links *links)
{
	if (links->stopped)
		return;
	gossip_node_publishing(links->node, now_ms(links));
	drain(links);
}

void node_links_moved(struct node_links *links)
{
	if (links->stopped)
		return;
	gossip_node_moved(links->node);
	drain(links);
}

int node_links_pull(struct node_links *links)
{
	if (links->stopped)
		return -ESHUTDOWN;
	gossip_thin_pull(links->node);
	drain(links);
	return 0;
}

int node_links_witness(struct node_links *links, size_t count, uint64_t timeout_ms)
{
	int r;

	if (links->stopped)
		return -ESHUTDOWN;
	if (links->witnessing)
		return -EBUSY;
	r = gossip_node_witness(links->node, count, now_ms(links) + timeout_ms);
	if (r != 0)
		return r;
	links->witnessing = true;
	/* Not drained here: the answer would come before this returns. */
	(void)uv_timer_start(&links->due, on_due, 0, 0); /* fails for a closing one, only */
	return 0;
}

void node_links_vector(const struct node_links *links, struct catalog_hash *ret_vector,
		       size_t *ret_equal)
{
	gossip_node_vector(links->node, ret_vector, ret_equal);
}

void node_links_override(struct node_links *links)
{
	gossip_confirm_override(links->node);
}

void node_links_show(struct node_links *links)
{
	struct gossip_peer_status table[NODE_PEERS_MAX];
	size_t count = gossip_node_peers(links->node, table, NODE_PEERS_MAX);
	struct gossip_confirm confirm;
	struct node_peers_work work;

	gossip_node_totals(links->node, &work.totals);
	gossip_thin_look(links->node, &work.fetching);
	work.now_ms = now_ms(links);
	work.wait_ms = gossip_pace_wait_ms(links->node, work.now_ms);
	work.out_count = gossip_score_look(links->node, work.now_ms, work.out, NODE_PEERS_OUT_MAX);
	node_jobs_count(links->options.jobs, NODE_JOBS_READ, &work.reads_waiting,
			&work.reads_running);
	node_jobs_count(links->options.jobs, NODE_JOBS_WRITE, &work.writes_waiting,
			&work.writes_running);
	node_peers_set_work(links->options.peers, &work);
	node_peers_set(links->options.peers, table, count < NODE_PEERS_MAX ? count : NODE_PEERS_MAX,
		       now_ms(links));
	gossip_confirm_look(links->node, &confirm);
	node_peers_set_confirm(links->options.peers, &confirm);
}
