#include "node/peer/dial.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

int node_dial_context_init(struct node_dial_context *context, const struct node_config *config,
			   struct node_seen *seen)
{
	*context = (struct node_dial_context){.config = config, .seen = seen};
	return node_tls_trust_new(config != NULL ? config->ca_file : "", &context->trust);
}

void node_dial_context_close(struct node_dial_context *context)
{
	node_tls_trust_free(context->trust);
	context->trust = NULL;
}

void node_dial_init(struct node_dial *dial, const struct node_dial_context *context,
		    const char *address, bool is_public_only)
{
	*dial = (struct node_dial){
		.context = context, .address = address, .is_public_only = is_public_only};
	dial->count = node_route_list(context->config, address, dial->routes);
	if (dial->count == 0) /* the attempt reports why the address is invalid */
		dial->routes[dial->count++] = NODE_ROUTE_DIRECT;
	if (dial->count > 1 && node_seen_prefers_proxy(context->seen, address)) {
		dial->routes[0] = NODE_ROUTE_PROXY;
		dial->routes[1] = NODE_ROUTE_DIRECT;
	}
}

static bool is_proxied(const struct node_dial *dial)
{
	return dial->routes[dial->tried - 1] == NODE_ROUTE_PROXY;
}

static void add_reason(struct node_dial *dial, enum node_step step, const char *why)
{
	size_t len = strlen(dial->reasons);
	const char *route = is_proxied(dial) ? "through the proxy: " : "directly: ";

	if (len == 0 && !is_proxied(dial))
		route = "";
	(void)snprintf(dial->reasons + len, sizeof dial->reasons - len, "%s%s%.220s (step: %s)",
		       len > 0 ? "; " : "", route, why, node_step_name(step)); /* two reasons fit */
}

static void add_failure(struct node_dial *dial, int status, const struct node_step_failure *failure)
{
	if (status == -EACCES && dial->is_public_only && failure->step != NODE_STEP_PROXY_AUTH) {
		add_reason(dial, NODE_STEP_CONNECT,
			   "private address announced only in the member's log; set "
			   "private-addresses = yes to allow it");
		dial->count = dial->tried; /* the other route is forbidden too */
	} else {
		add_reason(dial, failure->step, failure->error.text);
	}
}

static void prefer_proxy(const struct node_dial *dial, bool prefers_proxy)
{
	if (dial->count > 1)
		node_seen_note_proxy(dial->context->seen, dial->address, prefers_proxy);
}

int node_dial_next(struct node_dial *dial, const struct node_link_options *options,
		   struct node_link **ret_link)
{
	while (dial->tried < dial->count) {
		struct node_route_attempt attempt = {.config = dial->context->config,
						     .trust = dial->context->trust,
						     .address = dial->address,
						     .route = dial->routes[dial->tried++]};
		struct node_link_options limited = *options;
		struct node_step_failure failure;
		int r;

		limited.is_public_only = dial->is_public_only;
		limited.has_fallback = dial->tried < dial->count && !is_proxied(dial);
		r = node_route_dial(&attempt, &limited, ret_link, &failure);
		if (r == 0)
			return 0;
		add_failure(dial, r, &failure);
	}
	return -ENOENT;
}

void node_dial_failed(struct node_dial *dial, const struct node_link *link, int status)
{
	struct node_step_failure failure;

	node_link_failure(link, status, &failure);
	add_failure(dial, status, &failure);
	/* A direct route that comes first has a short timeout.  In case it is only slow, it comes
	 * last next time, with the full timeout. */
	if (status == -ETIMEDOUT && dial->tried == 1 && !is_proxied(dial))
		prefer_proxy(dial, true);
}

void node_dial_unanswered(struct node_dial *dial, const char *why)
{
	add_reason(dial, NODE_STEP_HANDSHAKE, why);
	/* Some firewalls accept any connection and then block it. */
	prefer_proxy(dial, !is_proxied(dial));
}

void node_dial_answered(const struct node_dial *dial)
{
	prefer_proxy(dial, is_proxied(dial));
}
