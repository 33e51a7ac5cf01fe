#include "node/peer/route.h"

#include <errno.h>
#include <stdio.h>

#include <sodium.h>

#include "node/transport/tunnel.h"
#include "node/transport/websocket.h"

/* For HOST:PORT, only the place is set. */
static int parse(const char *address, struct node_url *ret_url, struct node_error *ret_error)
{
	*ret_url = (struct node_url){0};
	if (node_url_is_url(address))
		return node_url_parse(address, ret_url, ret_error);
	return node_config_place(address, &ret_url->place, ret_error);
}

size_t node_route_list(const struct node_config *config, const char *address,
		       enum node_route ret_routes[NODE_ROUTE_COUNT])
{
	struct node_url url;
	size_t count = 0;
	bool has_proxy;

	if (parse(address, &url, NULL) != 0)
		return 0;
	has_proxy = config != NULL && node_proxy_applies(&config->proxy, url.place.host);
	if (!has_proxy || !node_url_is_url(address))
		ret_routes[count++] = NODE_ROUTE_DIRECT;
	if (has_proxy)
		ret_routes[count++] = NODE_ROUTE_PROXY;
	return count;
}

static int push_tunnel(struct node_stack *stack, const struct node_proxy *proxy,
		       const struct node_socket_place *target,
		       struct node_step_failure *ret_failure)
{
	char credentials[NODE_PROXY_CREDENTIALS_BYTES], authority[NODE_CONFIG_PLACE_BYTES];
	struct node_layer *layer;
	int r = node_proxy_credentials(proxy, credentials, &ret_failure->error);

	if (r != 0) {
		ret_failure->step = NODE_STEP_PROXY_AUTH;
		return r;
	}
	node_config_print_place(target, authority);
	r = node_tunnel_new(authority, credentials, &layer);
	sodium_memzero(credentials, sizeof credentials);
	if (r == 0)
		node_stack_push(stack, layer);
	return r;
}

static int push_url(struct node_stack *stack, const struct node_route_attempt *attempt,
		    const struct node_url *url)
{
	char path[NODE_URL_BYTES + sizeof NODE_URL_LINK_PATH];
	struct node_layer *layer;
	int r;

	if (url->is_tls) {
		r = node_tls_new(attempt->trust, url->place.host, &layer);
		if (r != 0)
			return r;
		node_stack_push(stack, layer);
	}
	if (attempt->is_http)
		return 0;
	(void)snprintf(path, sizeof path, "%s" NODE_URL_LINK_PATH, url->path); /* it fits */
	r = node_websocket_client_new(url->authority, path, &layer);
	if (r == 0)
		node_stack_push(stack, layer);
	return r;
}

int node_route_dial(const struct node_route_attempt *attempt,
		    const struct node_link_options *options, struct node_link **ret_link,
		    struct node_step_failure *ret_failure)
{
	const struct node_proxy *proxy =
		attempt->route == NODE_ROUTE_PROXY ? &attempt->config->proxy : NULL;
	struct node_stack stack = {0};
	struct node_url url;
	int r;

	*ret_failure = (struct node_step_failure){.step = proxy != NULL ? NODE_STEP_PROXY
									: NODE_STEP_CONNECT};
	r = parse(attempt->address, &url, &ret_failure->error);
	if (r == 0 && proxy != NULL)
		r = push_tunnel(&stack, proxy, &url.place, ret_failure);
	if (r == 0 && node_url_is_url(attempt->address))
		r = push_url(&stack, attempt, &url);
	if (r == 0)
		r = node_link_dial_layers(options, &url.place, proxy != NULL ? &proxy->place : NULL,
					  &stack, ret_link);
	else
		node_stack_close(&stack);
	if (r != 0 && ret_failure->error.text[0] == '\0')
		return node_error_set(&ret_failure->error, r, "%s", node_error_words(r));
	return r;
}
