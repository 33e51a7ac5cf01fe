/* node/peer/link_dial.c - the life of an outgoing link until its socket is connected: check the
 * proxy's target, prepare the layers, look up the name, and try each address. */
#include "node/peer/link.h"

#include <errno.h>

#include "node/peer/link_state.h"

static void try_next(uv_handle_t *handle);

static void on_too_long(uv_timer_t *timer)
{
	struct node_link *link = timer->data;

	if (link->tried > 0 && link->tried < link->address_count) {
		if (!uv_is_closing((uv_handle_t *)&link->tcp))
			uv_close((uv_handle_t *)&link->tcp, try_next);
		return;
	}
	node_link_close(link, -ETIMEDOUT);
}

static void dial_failed(struct node_link *link, int status)
{
	link->told = true;
	link->options.events->connected(link->options.arg, status);
	node_link_close(link, status);
}

static void on_connected(uv_connect_t *req, int status);

static uint64_t patience_ms(const struct node_link *link)
{
	return link->options.has_fallback ? NODE_LINK_TRY_MS : NODE_LINK_DIAL_MS;
}

/* A firewall's rejection can be EACCES, which our callers would take for the private-address guard.
 */
static int socket_status(int status)
{
	return status == UV_EACCES ? UV_EPERM : status;
}

/* Connect to the next address.  A socket that failed is of no use for another. */
static int connect_next(struct node_link *link)
{
	const struct sockaddr_storage *to = &link->addresses[link->tried++];

	link->failure.step = link->is_proxied ? NODE_STEP_PROXY : NODE_STEP_CONNECT;
	(void)uv_timer_start(&link->timer, on_too_long,
			     link->tried < link->address_count ? NODE_LINK_TRY_MS
							       : patience_ms(link),
			     0); /* fails for a closing one, only */
	return socket_status(uv_tcp_connect(&link->connect, &link->tcp, (const struct sockaddr *)to,
					    on_connected));
}

static void try_next(uv_handle_t *handle)
{
	struct node_link *link = handle->data;
	int r;

	if (link->state == STATE_CLOSED) { /* meanwhile */
		node_link_release(link);
		return;
	}
	(void)uv_tcp_init(link->options.loop, &link->tcp); /* as in node_link_make() */
	link->tcp.data = link;
	r = connect_next(link);
	if (r != 0)
		dial_failed(link, r);
}

static void on_connected(uv_connect_t *req, int status)
{
	struct node_link *link = req->data;

	if (link->state != STATE_DIALLING)
		status = link->status != 0 ? link->status : UV_ECANCELED; /* closed meanwhile */
	else if (uv_is_closing((uv_handle_t *)&link->tcp))
		return; /* it took too long, and try_next() comes */
	else if (status != 0 && link->tried < link->address_count) {
		uv_close((uv_handle_t *)&link->tcp, try_next);
		return;
	}
	status = status == 0 ? node_link_begin(link) : socket_status(status);
	if (status != 0)
		dial_failed(link, status);
}

static bool may_dial(const struct node_link *link, const struct sockaddr_storage *address)
{
	return !link->options.is_public_only || link->is_proxied ||
	       !node_socket_is_private(address);
}

static void on_resolved(void *arg, int status, const struct sockaddr_storage *addresses,
			size_t count)
{
	struct node_link *link = arg;

	link->resolve = NULL;
	for (size_t i = 0; i < count && status == 0; i++)
		if (may_dial(link, &addresses[i]))
			link->addresses[link->address_count++] = addresses[i];
	if (status == 0)
		status = link->address_count > 0 ? connect_next(link) : -EACCES;
	if (status != 0)
		dial_failed(link, status);
}

static int find_addresses(struct node_link *link)
{
	if (node_socket_numeric(&link->place, &link->addresses[0]) == 0) {
		link->address_count = 1;
		return may_dial(link, &link->addresses[0]) ? connect_next(link) : -EACCES;
	}
	link->failure.step = link->is_proxied ? NODE_STEP_PROXY : NODE_STEP_DNS;
	(void)uv_timer_start(&link->timer, on_too_long, patience_ms(link), 0); /* as above */
	return node_resolve_start(link->options.loop, &link->place, on_resolved, link,
				  &link->resolve);
}

static void run_preparation(uv_work_t *work)
{
	struct node_link *link = work->data;

	link->preparation.status = node_stack_prepare(&link->stack, &link->preparation.failure);
}

static void on_prepared(uv_work_t *work, int status)
{
	struct node_link *link = work->data;

	if (link->state == STATE_DIALLING) {
		if (link->preparation.status != 0)
			link->failure = link->preparation.failure;
		if (status == 0)
			status = link->preparation.status;
		if (status == 0)
			status = find_addresses(link);
		if (status != 0)
			dial_failed(link, status);
	}
	node_link_release(link);
}

static int prepare(struct node_link *link)
{
	if (!node_stack_needs_preparing(&link->stack))
		return find_addresses(link);
	link->handles++;
	link->preparation.work.data = link;
	return uv_queue_work(link->options.loop, &link->preparation.work, run_preparation,
			     on_prepared); /* fails only without a function */
}

/* The proxy could choose any of its target's addresses, so none may be private.  A name that does
 * not resolve here is left to the proxy: many such networks have no public DNS. */
static void on_target_resolved(void *arg, int status, const struct sockaddr_storage *addresses,
			       size_t count)
{
	struct node_link *link = arg;

	link->resolve = NULL;
	(void)uv_timer_stop(&link->timer); /* never fails */
	status = 0;
	for (size_t i = 0; i < count; i++)
		if (node_socket_is_private(&addresses[i]))
			status = -EACCES;
	if (status == 0)
		status = prepare(link);
	if (status != 0)
		dial_failed(link, status);
}

static void on_target_too_long(uv_timer_t *timer)
{
	struct node_link *link = timer->data;

	node_resolve_cancel(link->resolve);
	on_target_resolved(link, -ETIMEDOUT, NULL, 0);
}

static int check_target(struct node_link *link, const struct node_socket_place *target)
{
	struct sockaddr_storage address;

	if (node_socket_numeric(target, &address) == 0)
		return node_socket_is_private(&address) ? -EACCES : prepare(link);
	if (node_url_is_private_host(target->host))
		return -EACCES;
	(void)uv_timer_start(&link->timer, on_target_too_long, NODE_LINK_TRY_MS, 0); /* as above */
	return node_resolve_start(link->options.loop, target, on_target_resolved, link,
				  &link->resolve);
}

int node_link_dial_layers(const struct node_link_options *options,
			  const struct node_socket_place *place,
			  const struct node_socket_place *proxy, struct node_stack *stack,
			  struct node_link **ret_link)
{
	struct node_link *link;
	int r;

	r = node_link_make(options, &link);
	if (r != 0) {
		node_stack_close(stack);
		return r;
	}
	link->stack = *stack;
	link->connect.data = link;
	link->is_proxied = proxy != NULL;
	link->place = proxy != NULL ? *proxy : *place;
	link->failure.step = NODE_STEP_CONNECT;
	r = proxy != NULL && options->is_public_only ? check_target(link, place) : prepare(link);
	if (r != 0) {
		node_link_drop(link);
		return r;
	}
	node_config_print_place(place, link->name);
	*ret_link = link;
	return 0;
}
