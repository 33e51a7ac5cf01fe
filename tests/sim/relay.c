#include "tests/sim/relay.h"

#include <errno.h>
#include <sys/param.h>

#include "tests/sim/liar.h"
#include "tests/sim/net_state.h"

#define DELAYED_MAX 4096
#define STEP_MS     100

static struct delayed {
	size_t node;
	uint64_t link, due_ms;
	uint32_t request;
	struct catalog_buffer wire;
} delayed[DELAYED_MAX];
static size_t delayed_count;

static struct {
	uint32_t member;
	uint64_t size;
} interruption;

bool relay_is_response(const struct gossip_job *job, uint32_t log)
{
	return job->kind == GOSSIP_JOB_READ && job->log == log && job->outcome == 0;
}

void relay_push_nothing(struct gossip_job *job)
{
	for (size_t i = 0; i < job->place_count; i++)
		catalog_buffer_close(&job->places[i].fresh);
}

int relay_make_chunk(size_t node, uint32_t log, uint64_t from, uint64_t to, uint64_t size,
		     struct catalog_buffer *ret_wire)
{
	struct catalog_txn *txn = NULL;
	int r;

	ret_wire->len = 0;
	net_must(catalog_store_begin(net_store(faulty.net, node), &txn) == 0, "read a store");
	r = catalog_chunk_make(txn, log, from, to, size, ret_wire, NULL);
	catalog_store_end(txn);
	return r;
}

void relay_hide(size_t node, struct gossip_job *job, uint32_t log, uint64_t from, uint64_t to)
{
	if (relay_is_response(job, log))
		liar_hide_range(catalog_store_codec(net_store(faulty.net, node)), from, to,
				&job->wire);
}

void relay_serve_up_to(size_t node, struct gossip_job *job, uint32_t log, uint64_t size)
{
	relay_push_nothing(job);
	if (!relay_is_response(job, log) || job->to <= size)
		return;
	job->outcome = job->from < size && job->edge == NULL
			       ? relay_make_chunk(node, log, job->from, size, job->size, &job->wire)
			       : -ENOENT;
}

static void interrupt(size_t node, struct gossip_job *job)
{
	if (node == interruption.member)
		relay_serve_up_to(node, job, interruption.member, interruption.size);
}

void relay_interrupt(uint32_t member, uint64_t size)
{
	interruption.member = member;
	interruption.size = size;
	faulty.accident = interrupt;
}

void relay_delay(size_t node, struct gossip_job *job, uint64_t ms)
{
	net_must(delayed_count < DELAYED_MAX, "not so many delayed responses");
	delayed[delayed_count++] = (struct delayed){node, job->link, net_now_ms(faulty.net) + ms,
						    job->request, job->wire};
	job->wire = (struct catalog_buffer){0};
	gossip_job_drop(job);
}

void relay_say(size_t node, uint64_t link, const struct gossip_message *message)
{
	struct gossip_link *found = gossip_node_link(net_gossip(faulty.net, node), link);

	faulty.speaker = node;
	if (found != NULL && found->state == GOSSIP_LINK_GREETED)
		gossip_link_say(found, message);
}

static void send_due(void)
{
	for (size_t i = delayed_count; i-- > 0;) {
		struct delayed response = delayed[i];
		struct gossip_message message = {
			.kind = GOSSIP_MESSAGE_CHUNK,
			.as.chunk = {response.request, catalog_buffer_span(&response.wire)}};

		if (response.due_ms > net_now_ms(faulty.net))
			continue;
		delayed[i] = delayed[--delayed_count];
		relay_say(response.node, response.link, &message);
		catalog_buffer_close(&response.wire);
	}
	for (size_t node = faulty.honest_count; node < faulty.node_count; node++)
		net_drain(faulty.net, node);
}

void relay_run(uint64_t ms)
{
	for (uint64_t at_ms = 0; at_ms < ms; at_ms += STEP_MS) {
		send_due();
		net_run(faulty.net, MIN(STEP_MS, ms - at_ms));
	}
}

void relay_forget(void)
{
	while (delayed_count > 0)
		catalog_buffer_close(&delayed[--delayed_count].wire);
}
