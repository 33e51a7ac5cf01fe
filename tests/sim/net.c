/* tests/sim/net.c - nodes, their jobs, and time. */
#include "tests/sim/net.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/base/value.h"
#include "catalog/search/index/subscriber.h"
#include "gossip/confirm.h"
#include "gossip/job.h"
#include "gossip/state.h"
#include "gossip/unserved.h"
#include "tests/sim/net_state.h"

#define REGIONS      6
#define JOB_US_MAX   20000      /* that a job waits, and then runs, where the net is rough */
#define EPOCH_MS_MAX 100000000  /* a node's monotonic clock may be so far on when it starts */
#define SOCKET_BYTES   2048    /* that a thin line takes at a time */
#define TEXT_BYTES_MAX 3000    /* of a listing that is one of many, */
#define WORDS          256     /* of so many: real ones shrink as much on their way */
#define START_S      1790000000 /* when simulated time begins, seconds since 1970 */

void net_must(bool holds, const char *what)
{
	if (holds)
		return;
	fprintf(stderr, "simulation: %s\n", what);
	exit(99);
}

struct net_event *net_add_event(struct net *net, enum net_event_kind kind, size_t node,
				uint64_t at_us)
{
	struct net_event *event = calloc(1, sizeof *event);

	net_must(event != NULL, "memory");
	*event = (struct net_event){.item.at_us = at_us, .kind = kind, .node = node};
	queue_put(&net->queue, &event->item);
	return event;
}

void net_note(struct net *net, uint64_t what)
{
	net->trace = (net->trace ^ what) * 0x100000001b3u;
}

void net_speaks(struct net *net, size_t node)
{
	if (net->options.watch.speaks != NULL)
		net->options.watch.speaks(net->options.watch.arg, node);
}

uint64_t net_between(struct net *net, uint64_t from, uint64_t to)
{
	return from + gossip_random_below(&net->random, to - from + 1);
}

bool net_chance(struct net *net, unsigned percent)
{
	return percent > 0 && gossip_random_below(&net->random, 100) < percent;
}

uint64_t net_time_of(const struct net *net, size_t node)
{
	return net->nodes[node].epoch_ms + net->now_us / 1000;
}

int64_t net_clock_s(const struct net *net, size_t node)
{
	return START_S + net->aged_s + (int64_t)(net->now_us / 1000000) + net->nodes[node].clock_s;
}

/* --- jobs ------------------------------------------------------------------------------------- */

/* What is asked for is not always given. */
static void run(struct net *net, size_t number, struct gossip_job *job)
{
	struct net_node *node = &net->nodes[number];
	const struct net_watch *watch = &net->options.watch;
	struct gossip_signer signer = {&node->secret, net_clock_s(net, number), net->now_us};

	if (gossip_job_serves(job) && net_chance(net, net->deaf_percent))
		gossip_job_drop(job);
	else
		gossip_job_run(job, node->store, node->charter, &signer);
	if (gossip_job_serves(job) && job->outcome == 0 && net_chance(net, net->refuse_percent))
		job->outcome = -ENOENT;
	if (watch->ran != NULL && !net_has_failed(net, number))
		watch->ran(watch->arg, number, job);
}

static uint64_t job_us(struct net *net, const struct net_node *node)
{
	return net_between(net, 0,
			   node->lag_us + (net->job_us_max > 0 ? net->job_us_max : JOB_US_MAX));
}

static void take_job(struct net *net, size_t number, struct gossip_job *job)
{
	struct net_node *node = &net->nodes[number];
	struct net_event *event;

	if (!net->options.is_rough && net->job_us_max == 0) {
		run(net, number, job);
		gossip_node_job_done(node->gossip, job, net_time_of(net, number));
		return;
	}
	net_must(node->job_count < NET_JOBS_MAX, "not so many jobs");
	event = net_add_event(net, NET_EVENT_RUN, number,
			      net->now_us + job_us(net, node));
	event->job = job;
	node->jobs[node->job_count++] = event;
}

static void drop_job(struct net_node *node, const struct net_event *event)
{
	size_t i = 0;

	while (node->jobs[i] != event)
		i++;
	node->jobs[i] = node->jobs[--node->job_count];
}

/* A job is run at one time and its node hears of it at another. */
static void on_job(struct net *net, struct net_event *event)
{
	struct net_node *node = &net->nodes[event->node];
	struct net_event *done;

	if (event->job == NULL)
		return;
	drop_job(node, event);
	if (event->kind == NET_EVENT_DONE) {
		net_speaks(net, event->node);
		gossip_node_job_done(node->gossip, event->job, net_time_of(net, event->node));
		return;
	}
	run(net, event->node, event->job);
	done = net_add_event(net, NET_EVENT_DONE, event->node, net->now_us + job_us(net, node));
	done->job = event->job;
	node->jobs[node->job_count++] = done;
	if (net_has_failed(net, event->node))
		net_kill(net, event->node);
}

/* --- actions ---------------------------------------------------------------------------------- */

static void note_advance(struct net *net, size_t number, uint32_t log)
{
	struct net_node *node = &net->nodes[number];
	struct catalog_log_status status;
	struct catalog_txn *txn;

	net_must(catalog_store_begin(node->store, &txn) == 0 &&
			 catalog_log_status(txn, log, &status) == 0,
		 "read a store");
	catalog_store_end(txn);
	if (status.size == node->held[log])
		return;
	node->held[log] = status.size;
	node->held_ms[log] = net->now_us / 1000;
}

/* A thin line takes one thing after the other. */
static void send(struct net *net, size_t number, const struct gossip_action *action)
{
	struct net_node *node = &net->nodes[number];
	struct net_event *event;

	if (node->bytes_s == 0) {
		net_wires_send(net, number, action->link, action->bytes);
		gossip_node_sent(node->gossip, action->link, action->bytes.len,
				 net_time_of(net, number));
		return;
	}
	if (node->busy_us < net->now_us)
		node->busy_us = net->now_us;
	for (size_t at = 0, len; at < action->bytes.len; at += len) {
		len = action->bytes.len - at;
		if (len > SOCKET_BYTES)
			len = SOCKET_BYTES;
		node->busy_us += len * 1000000 / node->bytes_s;
		net_wires_send(net, number, action->link,
			       (struct catalog_span){action->bytes.bytes + at, len});
		event = net_add_event(net, NET_EVENT_SENT, number, node->busy_us);
		event->life = node->life;
		event->link = action->link;
		event->len = len;
	}
}

static void carry_out(struct net *net, size_t number, const struct gossip_action *action)
{
	struct gossip_node *gossip = net->nodes[number].gossip;
	const struct net_watch *watch = &net->options.watch;

	switch (action->kind) {
	case GOSSIP_ACTION_SEND:
		send(net, number, action);
		break;
	case GOSSIP_ACTION_CLOSE:
		if (watch->closed != NULL)
			watch->closed(watch->arg, number, net_wires_peer(net, number, action->link),
				      action->text);
		net_wires_close(net, number, action->link);
		gossip_node_closed(gossip, action->link, net_time_of(net, number));
		break;
	case GOSSIP_ACTION_DIAL: net_wires_dial(net, number, action); break;
	case GOSSIP_ACTION_JOB: take_job(net, number, action->job); break;
	case GOSSIP_ACTION_ADVANCED: note_advance(net, number, action->log); break;
	case GOSSIP_ACTION_REJECTED: break; /* the watch sees the connection close */
	case GOSSIP_ACTION_NOTICE:
		if (watch->noticed != NULL)
			watch->noticed(watch->arg, number, action->text);
		else
			fprintf(stderr, "node %zu: %s\n", number, action->text);
		break;
	case GOSSIP_ACTION_WITNESSED:
	case GOSSIP_ACTION_AMENDED: /* who looks on sees it in the store */
		/* Like fedcatd, a node that awaits its admission restarts as a member. */
		if (!net->nodes[number].is_waiting ||
		    catalog_charter_member(net->nodes[number].charter, (uint32_t)number) == NULL)
			break;
		/* fall through */
	case GOSSIP_ACTION_TURNED:
		net_kill(net, number);
		net_start(net, number, (struct catalog_span){NULL, 0});
		break;
	}
}

void net_drain(struct net *net, size_t number)
{
	struct net_node *node = &net->nodes[number];
	struct gossip_action action;
	uint64_t due_ms, due_us;

	if (node->gossip == NULL)
		return;
	net_speaks(net, number);
	gossip_node_clock(node->gossip, net_clock_s(net, number));
	while (gossip_node_next(node->gossip, net_time_of(net, number), &action, &due_ms) == 0)
		carry_out(net, number, &action);
	if (due_ms == UINT64_MAX)
		return;
	due_us = due_ms <= node->epoch_ms ? 0 : (due_ms - node->epoch_ms) * 1000;
	if (due_us <= net->now_us)
		due_us = net->now_us + 1000;
	if (node->tick_us > net->now_us && node->tick_us <= due_us)
		return;
	node->tick_us = due_us;
	(void)net_add_event(net, NET_EVENT_TICK, number, due_us);
}

static void happen(struct net *net, struct net_event *event)
{
	net_note(net, event->item.at_us ^ (uint64_t)event->kind << 60 ^ event->node);
	switch (event->kind) {
	case NET_EVENT_BYTES:
	case NET_EVENT_ENDED:
	case NET_EVENT_DIALLED: net_wires_happen(net, event); break;
	case NET_EVENT_FAILED:
		if (net->nodes[event->node].gossip != NULL &&
		    net->nodes[event->node].life == event->life)
			gossip_node_dial_failed(net->nodes[event->node].gossip, event->address,
						net_time_of(net, event->node));
		break;
	case NET_EVENT_SENT:
		if (net->nodes[event->node].gossip != NULL &&
		    net->nodes[event->node].life == event->life)
			gossip_node_sent(net->nodes[event->node].gossip, event->link, event->len,
					 net_time_of(net, event->node));
		break;
	case NET_EVENT_RUN:
	case NET_EVENT_DONE: on_job(net, event); break;
	case NET_EVENT_TICK: break;
	}
	net_drain(net, event->node);
	net_wires_forget(event);
	catalog_buffer_close(&event->bytes);
	free(event);
}

/* --- beginning and ending --------------------------------------------------------------------- */

void net_member(const struct net *net, size_t i, struct catalog_member *ret_member)
{
	struct catalog_member *member = ret_member;

	*member = (struct catalog_member){.index = (uint32_t)i};
	snprintf(member->name, sizeof member->name, "node-%zu", i);
	snprintf(member->title, sizeof member->title, "Node %zu", i);
	snprintf(member->country, sizeof member->country, "KE");
	snprintf(member->sector, sizeof member->sector, "test");
	if ((net->options.is_rough || net->options.hub_count > 0) && net->nodes[i].is_behind_nat)
		member->address_count = 0;
	else
		member->address_count = 1;
	snprintf(member->addresses[0], sizeof member->addresses[0], "127.0.0.1:%zu", i + 1);
	memcpy(member->key.bytes, net->nodes[i].secret.bytes + 32, sizeof member->key.bytes);
	gossip_noise_public(&net->nodes[i].key, &member->nodes[0]);
	member->node_count = 1;
}

void net_tenant_secret(uint32_t member, struct catalog_secret *ret_secret)
{
	uint8_t seed[32] = {(uint8_t)member, (uint8_t)(member >> 8), 2}, key[32];

	crypto_sign_seed_keypair(key, ret_secret->bytes, seed);
}

static void make_tenant(uint32_t index, struct catalog_member *member)
{
	struct catalog_secret secret;

	*member = (struct catalog_member){
		.index = index, .title = "Tenant", .country = "KE", .sector = "test"};
	snprintf(member->name, sizeof member->name, "tenant-%u", index);
	net_tenant_secret(index, &secret);
	memcpy(member->key.bytes, secret.bytes + 32, sizeof member->key.bytes);
}

static bool is_mirror(const struct net *net, size_t number)
{
	return net->options.has_mirror && number == net->options.node_count - 1;
}

static void found(struct net *net)
{
	size_t count = net->options.founded, seats = 1 + net->options.extra_seats;
	size_t hosted = net->options.tenant_count + net->options.crowd_count;
	struct catalog_member *members = calloc(count + hosted, sizeof *members);
	struct catalog_founding founding = {.name = "Simulation",
					    .members = members,
					    .member_count = count + hosted,
					    .council_count = seats,
					    .threshold = (unsigned)seats / 2 + 1};
	struct catalog_secret secrets[CATALOG_CHARTER_COUNCIL_MAX];
	struct catalog_key keys[CATALOG_CHARTER_COUNCIL_MAX];
	struct catalog_buffer amendment = {0};

	net_must(members != NULL, "memory");
	founding.council = keys;
	for (size_t i = 0; i < net->options.node_count; i++) {
		uint8_t seed[32] = {(uint8_t)i, (uint8_t)(i >> 8), 1}, key[32];
		struct net_node *node = &net->nodes[i];

		crypto_sign_seed_keypair(key, node->secret.bytes, seed);
		node->key = (struct gossip_noise_secret){{0, (uint8_t)i, (uint8_t)(i >> 8), 1}};
		if (i < count)
			net_member(net, i, &members[i]);
		if (is_mirror(net, i))
			gossip_noise_public(&node->key, &members[0].nodes[members[0].node_count++]);
	}
	for (size_t i = count; i < founding.member_count; i++)
		make_tenant((uint32_t)(i < count + net->options.tenant_count
					       ? i
					       : i - count + net->options.node_count),
			    &members[i]);
	for (size_t i = 0; i < seats; i++) {
		keys[i] = members[(count - i) % count].key;
		secrets[i] = net->nodes[(count - i) % count].secret;
	}
	net_must(catalog_founding_sign(&founding, secrets, seats, &amendment, NULL) == 0, "found");
	net_must(catalog_charter_new(catalog_buffer_span(&amendment), &net->charter) == 0,
		 "read the charter");
	catalog_buffer_close(&amendment);
	free(members);
}

static void open_charter(struct net *net, struct net_node *node, struct catalog_span charter)
{
	if (charter.len == 0)
		charter = catalog_charter_bytes(net->charter);
	if (!net->options.is_rough) {
		node->charter = net->charter;
		return;
	}
	if (node->charter != NULL)
		catalog_charter_free(node->charter);
	node->charter = NULL;
	net_must(catalog_charter_new(charter, &node->charter) == 0 &&
			 catalog_charter_store_open(node->store, node->charter, NULL) == 0,
		 "open the charter");
}

static void make_dir(struct net *net, struct net_node *node)
{
	size_t log_count =
		net->options.node_count + net->options.tenant_count + net->options.crowd_count;
	const char *temporary = getenv("TMPDIR");

	if (temporary == NULL)
		temporary = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
	snprintf(node->dir, sizeof node->dir, "%s/fedcat_sim.XXXXXX", temporary);
	net_must(mkdtemp(node->dir) != NULL, "mkdtemp");
	node->held = calloc(log_count, sizeof *node->held);
	node->held_ms = calloc(log_count, sizeof *node->held_ms);
	net_must(node->held != NULL && node->held_ms != NULL, "memory");
	node->has_started = true;
}

void net_start(struct net *net, size_t number, struct catalog_span charter)
{
	struct net_node *node = &net->nodes[number];
	struct gossip_node_options options = {.seed = gossip_random_next(&net->random),
					      .secret = &node->key,
					      .self = (uint32_t)number,
					      .can_sign = true,
					      .incoming_links = net->options.incoming_links,
					      .is_leaf = number > 0 && number == net->options.leaf,
					      .is_plain = net->options.is_plain,
					      .is_recovering = node->is_recovering,
					      .is_host = net->options.tenant_count > 0,
					      .now_s = net_clock_s(net, number)};
	char path[100];

	net_must(node->gossip == NULL, "the node is down");
	if (!node->has_started)
		make_dir(net, node);
	net_must(catalog_store_open(node->dir, gossip_random_next(&net->random),
				    &catalog_index_subscriber, &node->store) == 0,
		 "open a store");
	snprintf(path, sizeof path, "%s/data.mdb", node->dir);
	if (!net->options.is_rough)
		catalog_store_leave_search(node->store);
	if (net->options.is_rough) {
		node->disk = disk_new(path, gossip_random_next(&net->random));
		disk_steady(node->disk);
		node->epoch_ms = gossip_random_below(&net->random, EPOCH_MS_MAX);
	}
	open_charter(net, node, charter);
	if (net->options.is_host != NULL)
		options.is_host = net->options.is_host(node->store);
	node->is_waiting = catalog_charter_member(node->charter, options.self) == NULL;
	if (node->is_waiting || is_mirror(net, number))
		options = (struct gossip_node_options){
			.seed = options.seed, .secret = &node->key, .self = UINT32_MAX};
	net_must(gossip_node_new(node->store, node->charter, &options, net_time_of(net, number),
				 &node->gossip) == 0,
		 "make a node");
	node->life++;
	/* Not all in the same instant. */
	node->tick_us = net->now_us + 1000 * gossip_random_below(&net->random, 2000);
	(void)net_add_event(net, NET_EVENT_TICK, number, node->tick_us);
}

struct net *net_new(const struct net_options *options)
{
	struct net *net = calloc(1, sizeof *net);
	size_t count = options->node_count;

	net_must(net != NULL && sodium_init() >= 0, "memory");
	net->options = *options;
	if (net->options.founded == 0)
		net->options.founded = count - options->has_mirror;
	net->random.state = options->seed;
	net->salts.state = options->seed ^ 0x73616c74;
	net->now_us = 1000000;
	net->link_count = 1; /* 0 is none */
	net->nodes = calloc(count, sizeof *net->nodes);
	net->is_blocked = calloc(count, count);
	net->is_firewalled = calloc(count, count);
	net_must(net->is_firewalled != NULL, "memory");
	net->links = calloc(1, sizeof *net->links);
	net->link_room = 1;
	net_must(net->nodes != NULL && net->is_blocked != NULL && net->links != NULL, "memory");
	for (size_t i = 0; i < count; i++) {
		net->nodes[i].region = (unsigned)gossip_random_below(&net->random, REGIONS);
		net->nodes[i].is_behind_nat = i > 0 && net_chance(net, options->nat_percent);
		if (options->hub_count > 0)
			net->nodes[i].is_behind_nat = i >= options->hub_count;
	}
	found(net);
	for (size_t i = 0; i < count; i++) {
		if (i < net->options.founded || is_mirror(net, i))
			net_start(net, i, (struct catalog_span){NULL, 0});
	}
	return net;
}

void net_kill(struct net *net, size_t number)
{
	struct net_node *node = &net->nodes[number];
	struct gossip_confirm confirm;

	gossip_confirm_look(node->gossip, &confirm);
	node->is_recovering = node->is_recovering && !confirm.is_confirmed;
	for (size_t i = 0; i < node->job_count; i++) {
		gossip_node_job_done(node->gossip, node->jobs[i]->job, net_time_of(net, number));
		node->jobs[i]->job = NULL;
	}
	node->job_count = 0;
	gossip_node_free(node->gossip);
	node->gossip = NULL;
	net_wires_leave(net, number);
	catalog_store_close(node->store);
	node->store = NULL;
	if (node->disk != NULL)
		disk_revive(node->disk);
	disk_free(node->disk);
	node->disk = NULL;
}

static void node_free(struct net *net, size_t number)
{
	static const char *const files[] = {"data.mdb", "lock.mdb", "kept.mdb"};
	struct net_node *node = &net->nodes[number];
	char path[100];

	if (node->gossip != NULL)
		net_kill(net, number);
	for (size_t k = 0; k < 3 && node->has_started; k++) {
		snprintf(path, sizeof path, "%s/%s", node->dir, files[k]);
		(void)unlink(path); /* some are not there */
	}
	if (node->has_started)
		(void)rmdir(node->dir); /* a rest in a temporary place */
	if (net->options.is_rough)
		catalog_charter_free(node->charter);
	free(node->held);
	free(node->held_ms);
}

void net_free(struct net *net)
{
	struct queue_item *item;

	for (size_t i = 0; i < net->options.node_count; i++)
		node_free(net, i);
	while ((item = queue_take(&net->queue)) != NULL) {
		struct net_event *event = (struct net_event *)item; /* its first member */

		net_wires_forget(event);
		catalog_buffer_close(&event->bytes);
		free(event);
	}
	queue_close(&net->queue);
	free(net->links);
	free(net->is_blocked);
	free(net->is_firewalled);
	free(net->nodes);
	catalog_charter_free(net->charter);
	free(net);
}

/* --- driving ---------------------------------------------------------------------------------- */

void net_run(struct net *net, uint64_t ms)
{
	uint64_t end_us = net->now_us + ms * 1000;

	while (queue_next_us(&net->queue) <= end_us) {
		struct net_event *event = (struct net_event *)queue_take(&net->queue);

		net->now_us = event->item.at_us;
		happen(net, event);
	}
	net->now_us = end_us;
}

uint64_t net_now_ms(const struct net *net)
{
	return net->now_us / 1000;
}

void net_published(struct net *net, size_t number)
{
	struct net_node *node = &net->nodes[number];

	gossip_node_published(node->gossip, net_time_of(net, number));
	note_advance(net, number, (uint32_t)number);
	net_drain(net, number);
}

const uint8_t *net_salt(struct net *net)
{
	for (size_t i = 0; i < sizeof net->salt; i++)
		net->salt[i] = (uint8_t)gossip_random_next(&net->salts);
	return net->salt;
}

static void put(struct net *net, size_t number, struct catalog_publisher *publisher,
		const uint8_t salt[CATALOG_ENTRY_SALT_BYTES], size_t text_bytes)
{
	struct net_node *node = &net->nodes[number];
	struct catalog_value *listing = catalog_value_new_map(), *titles = catalog_value_new_map();
	enum catalog_publisher_outcome outcome;
	char text[200], digits[TEXT_BYTES_MAX + 17];

	snprintf(text, sizeof text, "Dataset %u of node %zu, %llx", node->published, number,
		 (unsigned long long)gossip_random_next(&net->random));
	net_must(catalog_value_set(titles, "en", catalog_value_new_string(text)) == 0 &&
			 catalog_value_set(listing, "title", titles) == 0,
		 "memory");
	if (text_bytes > 0) {
		for (size_t i = 0; i < text_bytes; i += 16)
			snprintf(digits + i, 17, "%016llx",
				 (unsigned long long)gossip_random_below(&net->random, WORDS) *
					 0x9e3779b97f4a7c15u);
		net_must(catalog_value_set(listing, "notes", catalog_value_new_string(digits)) == 0,
			 "memory");
	}
	snprintf(text, sizeof text, "dataset-%u", node->published++);
	net_must(catalog_publisher_put(publisher, text, listing, net_clock_s(net, number), salt,
				       &outcome) == 0,
		 "publish");
	catalog_value_free(listing);
}

uint64_t net_publish_many(struct net *net, size_t number, unsigned count)
{
	struct net_node *node = &net->nodes[number];
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_publisher *publisher;

	for (size_t i = 0; i < sizeof salt; i++)
		salt[i] = (uint8_t)gossip_random_next(&net->random);
	net_must(catalog_publisher_new(node->store, node->charter, (uint32_t)number, &node->secret,
				       &publisher) == 0,
		 "make a publisher");
	for (unsigned i = 0; i < count; i++)
		put(net, number, publisher, salt,
		    count > 1 ? net_between(net, 1, TEXT_BYTES_MAX) : 0);
	net_must(catalog_publisher_flush(publisher, net_clock_s(net, number), salt) == 0,
		 "publish");
	catalog_publisher_free(publisher);
	net_published(net, number);
	return node->held[number];
}

uint64_t net_publish(struct net *net, size_t number)
{
	return net_publish_many(net, number, 1);
}

int net_sign_for(struct net *net, size_t host, uint32_t member)
{
	static const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	struct catalog_publisher *publisher = NULL;
	struct catalog_secret secret;
	int r;

	net_tenant_secret(member, &secret);
	r = catalog_publisher_new(net->nodes[host].store, net->nodes[host].charter, member, &secret,
				  &publisher);
	if (r == 0)
		r = catalog_publisher_sign_state(publisher, net_clock_s(net, host), salt);
	catalog_publisher_free(publisher);
	return r;
}

void net_moved(struct net *net, size_t number)
{
	gossip_node_moved(net->nodes[number].gossip);
	net_drain(net, number);
}

/* --- looking ---------------------------------------------------------------------------------- */

bool net_is_up(const struct net *net, size_t node)
{
	return net->nodes[node].gossip != NULL;
}

bool net_has_started(const struct net *net, size_t node)
{
	return net->nodes[node].has_started;
}

struct catalog_store *net_store(struct net *net, size_t node)
{
	return net->nodes[node].store;
}

struct catalog_charter *net_charter(const struct net *net, size_t node)
{
	return net->nodes[node].charter;
}

struct gossip_node *net_gossip(struct net *net, size_t node)
{
	return net->nodes[node].gossip;
}

struct catalog_secret *net_secret(struct net *net, size_t node)
{
	return &net->nodes[node].secret;
}

uint64_t net_held_ms(const struct net *net, size_t node, uint32_t log, uint64_t size)
{
	return net->nodes[node].held[log] >= size ? net->nodes[node].held_ms[log] : UINT64_MAX;
}

enum gossip_pull_supply net_supply(const struct net *net, size_t node, uint32_t log)
{
	const struct gossip_node *gossip = net->nodes[node].gossip;
	size_t position = gossip_node_position(gossip, log);
	struct gossip_unserved unserved;

	gossip_unserved_look(gossip, net_time_of(net, node), &unserved);
	return gossip_unserved_at(&unserved, position);
}

bool net_is_linked(struct net *net, size_t number, size_t other)
{
	struct gossip_peer_status peers[GOSSIP_NODE_LINKS_MAX];
	size_t count = gossip_node_peers(net->nodes[number].gossip, peers, GOSSIP_NODE_LINKS_MAX);

	for (size_t i = 0; i < count; i++)
		if (peers[i].greeted && net_wires_peer(net, number, peers[i].link) == other)
			return true;
	return false;
}

bool net_is_equal(const struct net *net)
{
	struct catalog_hash first, vector;
	bool has_first = false;
	size_t equal;

	for (size_t i = 0; i < net->options.node_count; i++) {
		if (net->nodes[i].gossip == NULL)
			continue;
		gossip_node_vector(net->nodes[i].gossip, &vector, &equal);
		if (has_first && !catalog_hash_equal(&first, &vector))
			return false;
		first = vector;
		has_first = true;
	}
	return true;
}

struct net_totals net_totals(const struct net *net)
{
	struct net_totals totals = {.bytes = net->bytes};

	for (size_t i = 0; i < net->options.node_count; i++) {
		struct gossip_totals node;

		if (net->nodes[i].gossip == NULL)
			continue;
		gossip_node_totals(net->nodes[i].gossip, &node);
		totals.heads += node.heads_in;
		totals.entries += node.entries_out;
		totals.committed += node.entries_in;
	}
	return totals;
}

uint64_t net_trace(const struct net *net)
{
	return net->trace;
}
