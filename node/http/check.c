#include "node/http/check.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <arpa/inet.h>
#include <microhttpd.h>

#include "node/http/http.h"
#include "node/http/request.h"
#include "node/http/route.h"

#define TEXT_OF(number)  #number
#define DIGITS_OF(limit) TEXT_OF(limit)

struct headers {
	const struct node_http_check *check;
	struct node_http_framing *framing;
	size_t count, bytes, hosts;
	unsigned status; /* 0: fine so far */
	const char *why;
};

static void refuse(struct headers *headers, unsigned status, const char *why)
{
	if (headers->status != 0)
		return;
	headers->status = status;
	headers->why = why;
}

const char *node_http_check_too_large(const struct node_http_route *writes)
{
	if (writes == NULL)
		return "request body too large (limit " DIGITS_OF(
			NODE_HTTP_REQUEST_BODY_MAX) " bytes)";
	if (writes->screen != NULL)
		return "the batch is larger than 4 MiB; publish smaller batches";
	return "request body too large (limit 1 MiB for one listing, 64 MiB for a bulk "
	       "request); send the listings in smaller requests";
}

static enum MHD_Result look_at(void *arg, enum MHD_ValueKind kind, const char *name,
			       const char *value)
{
	struct headers *headers = arg;
	const struct node_http_check *check = headers->check;
	const char *why;
	unsigned status;

	(void)kind;
	value = value != NULL ? value : "";
	headers->count++;
	headers->bytes += strlen(name) + strlen(value) + 4;
	if (!node_http_request_token(name))
		refuse(headers, 400, "invalid header name");
	status = node_http_framing_header(headers->framing, name, value, &why);
	if (status == 413)
		why = node_http_check_too_large(check->may_write ? check->writes : NULL);
	if (status != 0)
		refuse(headers, status, why);
	if (strcasecmp(name, MHD_HTTP_HEADER_HOST) == 0) {
		if (++headers->hosts > 1)
			refuse(headers, 400, "duplicate Host header");
		if (!node_http_request_host(value, check->listen) &&
		    !node_http_request_is_public(value, check->public_url))
			refuse(headers, 421,
			       "unknown host: the Host header must be localhost, the listening "
			       "address or the host in the public-url setting");
	}
	return MHD_YES;
}

unsigned node_http_check_headers(struct MHD_Connection *connection,
				 const struct node_http_check *check,
				 struct node_http_framing *ret_framing, const char **ret_why)
{
	bool is_public = check->public_url != NULL && check->public_url[0] != '\0';
	bool is_post = check->takes_post && strcmp(check->method, MHD_HTTP_METHOD_POST) == 0;
	struct headers headers = {.check = check, .framing = ret_framing};

	*ret_framing =
		(struct node_http_framing){.body_max = check->may_write ? check->writes->body_max
						       : is_post        ? NODE_HTTP_REQUEST_BODY_MAX
									: 0,
					   .is_old = check->is_old};
	/* First: who posts to what is only read hears that, and nothing of the body. */
	if (check->writes != NULL && !check->may_write)
		refuse(&headers, 405,
		       "writing over HTTP is disabled: this node has no tokens (see 'fedcat token "
		       "make'), is a mirror, or is not behind TLS");
	if (strcmp(check->method, MHD_HTTP_METHOD_GET) != 0 &&
	    strcmp(check->method, MHD_HTTP_METHOD_HEAD) != 0 && !is_post && !check->may_write &&
	    !(is_public && strcmp(check->method, MHD_HTTP_METHOD_OPTIONS) == 0))
		refuse(&headers, 405, "this path does not accept the request's method");
	(void)MHD_get_connection_values(connection, MHD_HEADER_KIND, look_at, &headers);
	if (headers.count > NODE_HTTP_HEADERS_MAX || headers.bytes > NODE_HTTP_HEADER_BYTES_MAX)
		refuse(&headers, 431, "request headers too large (limit 64 headers, 8,192 bytes)");
	*ret_why = headers.why;
	return headers.status;
}

static bool is_loopback(const struct sockaddr *address)
{
	const struct sockaddr_in *v4 = (const struct sockaddr_in *)(const void *)address;
	const struct sockaddr_in6 *v6 = (const struct sockaddr_in6 *)(const void *)address;

	if (address->sa_family == AF_INET)
		return ntohl(v4->sin_addr.s_addr) >> 24 == 127;
	return address->sa_family == AF_INET6 && IN6_IS_ADDR_LOOPBACK(&v6->sin6_addr);
}

bool node_http_check_is_near(struct MHD_Connection *connection)
{
	static const char *const passed_on[] = {"Forwarded",         "Via",
						"X-Forwarded-For",   "X-Forwarded-Host",
						"X-Forwarded-Proto", "X-Real-IP"};
	static const struct node_socket_address here = {.host = "127.0.0.1"};
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
	const char *host =
		MHD_lookup_connection_value(connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_HOST);

	for (size_t i = 0; i < sizeof passed_on / sizeof passed_on[0]; i++)
		if (MHD_lookup_connection_value(connection, MHD_HEADER_KIND, passed_on[i]) != NULL)
			return false;
	return info != NULL && info->client_addr != NULL && is_loopback(info->client_addr) &&
	       host != NULL && node_http_request_host(host, &here);
}
