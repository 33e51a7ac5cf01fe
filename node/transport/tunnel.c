#include "node/transport/tunnel.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <sodium.h>

#include "node/transport/head.h"

struct tunnel {
	struct node_layer layer;
	struct catalog_buffer request;
	bool has_credentials;
	struct node_head head;
};

static int pass(struct node_layer *layer, struct catalog_span bytes,
		const struct node_layer_output *output)
{
	(void)layer;
	return catalog_buffer_append(output->down, bytes.bytes, bytes.len);
}

static int start(struct node_layer *layer, const struct node_layer_output *output)
{
	return pass(layer, catalog_buffer_span(&((struct tunnel *)layer)->request), output);
}

/* Whether the proxy lists authentication schemes, and Basic is not among them. */
static bool lacks_basic(const struct node_head *head)
{
	struct catalog_span value;
	size_t i = 0;

	for (; node_head_field(head, "Proxy-Authenticate", i, &value); i++)
		for (size_t at = 0; at + strlen("basic") <= value.len; at++)
			if (strncasecmp((const char *)value.bytes + at, "basic", strlen("basic")) ==
			    0)
				return false;
	return i > 0;
}

/* The proxy's own text is not quoted, because it could repeat the credentials. */
static int refuse(struct tunnel *tunnel, struct node_error *ret_error)
{
	unsigned status = tunnel->head.status;

	if (status == 403)
		return node_error_set(ret_error, -ECONNREFUSED,
				      "the proxy forbids this host or port (status 403); ask its "
				      "administrator to allow it, or use a URL on port 443");
	if (status != 407)
		return node_error_set(ret_error, -ECONNREFUSED, "the proxy %s (status %u)",
				      status >= 502 && status <= 504 ? "cannot reach the peer"
								     : "refused the tunnel",
				      status);
	tunnel->layer.step = NODE_STEP_PROXY_AUTH;
	if (lacks_basic(&tunnel->head))
		return node_error_set(
			ret_error, -EKEYREJECTED,
			"the proxy requires an authentication scheme other than Basic "
			"(status 407); ask its administrator to allow Basic");
	return node_error_set(ret_error, -EKEYREJECTED,
			      "the proxy %s (status 407); %s proxy-credentials-file",
			      tunnel->has_credentials ? "rejected the user name or password"
						      : "requires a user name and password",
			      tunnel->has_credentials ? "check" : "set");
}

static int receive(struct node_layer *layer, struct catalog_span bytes,
		   const struct node_layer_output *output)
{
	struct tunnel *tunnel = (struct tunnel *)layer;

	if (!layer->is_open) {
		int r = node_head_read(&tunnel->head, &bytes);

		if (r == -EAGAIN)
			return 0;
		if (r != 0)
			return node_error_set(output->error, r,
					      "the proxy's response is %s; check the proxy setting",
					      r == -E2BIG ? "too long" : "not HTTP");
		if (tunnel->head.status / 100 != 2)
			return refuse(tunnel, output->error);
		layer->is_open = true;
	}
	return catalog_buffer_append(output->up, bytes.bytes, bytes.len);
}

static void free_tunnel(struct node_layer *layer)
{
	struct tunnel *tunnel = (struct tunnel *)layer;

	if (tunnel->request.bytes != NULL)
		sodium_memzero(tunnel->request.bytes, tunnel->request.room);
	catalog_buffer_close(&tunnel->request);
	free(tunnel);
}

static int append_credentials(struct catalog_buffer *request, const char *credentials)
{
	size_t len = strlen(credentials);
	size_t room = sodium_base64_encoded_len(len, sodium_base64_VARIANT_ORIGINAL);
	int r = catalog_buffer_print(request, "Proxy-Authorization: Basic ");

	if (r == 0)
		r = catalog_buffer_reserve(request, room + sizeof "\r\n\r\n");
	if (r != 0)
		return r;
	request->len += strlen(sodium_bin2base64((char *)request->bytes + request->len, room,
						 (const uint8_t *)credentials, len,
						 sodium_base64_VARIANT_ORIGINAL));
	return catalog_buffer_print(request, "\r\n");
}

int node_tunnel_new(const char *authority, const char *credentials, struct node_layer **ret_layer)
{
	static const struct node_layer_type type = {
		.start = start, .receive = receive, .send = pass, .free = free_tunnel};
	struct tunnel *tunnel = calloc(1, sizeof *tunnel);
	int r;

	if (tunnel == NULL)
		return -ENOMEM;
	tunnel->layer = (struct node_layer){.type = &type, .step = NODE_STEP_PROXY};
	tunnel->has_credentials = credentials[0] != '\0';
	r = catalog_buffer_print(&tunnel->request,
				 "CONNECT %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: fedcat\r\n",
				 authority, authority);
	if (r == 0 && tunnel->has_credentials)
		r = append_credentials(&tunnel->request, credentials);
	if (r == 0)
		r = catalog_buffer_print(&tunnel->request, "\r\n");
	if (r != 0) {
		free_tunnel(&tunnel->layer);
		return r;
	}
	*ret_layer = &tunnel->layer;
	return 0;
}
