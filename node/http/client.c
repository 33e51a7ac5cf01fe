#include "node/http/client.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>

#include <microhttpd.h>

#include "node/socket.h"
#include "node/transport/proxy.h"

#define V4_OFFSET 12 /* in an IPv4-mapped address */

/* The last entries of X-Forwarded-For, in a ring.  Each ends at a comma or NUL. */
struct hops {
	const char *entries[NODE_HTTP_CLIENT_HOPS_MAX];
	size_t count;
};

static void map_v4(const struct in_addr *v4, struct in6_addr *ret_ip)
{
	*ret_ip = (struct in6_addr){.s6_addr = {[10] = 0xff, [11] = 0xff}};
	memcpy(&ret_ip->s6_addr[V4_OFFSET], v4, sizeof *v4);
}

static void print_ip(const struct in6_addr *ip, char ret_text[INET6_ADDRSTRLEN])
{
	bool is_v4 = IN6_IS_ADDR_V4MAPPED(ip);

	(void)inet_ntop(is_v4 ? AF_INET : AF_INET6, &ip->s6_addr[is_v4 ? V4_OFFSET : 0], ret_text,
			INET6_ADDRSTRLEN); /* it fits */
}

static bool parse_ip(const char *text, size_t len, struct in6_addr *ret_ip)
{
	char host[INET6_ADDRSTRLEN];
	struct in_addr v4;

	if (len >= sizeof host)
		return false;
	memcpy(host, text, len);
	host[len] = '\0';
	if (inet_pton(AF_INET, host, &v4) != 1)
		return inet_pton(AF_INET6, host, ret_ip) == 1;
	map_v4(&v4, ret_ip);
	return true;
}

/* IIS and Azure add the client's port: "192.0.2.1:5000" or "[2001:db8::1]:5000". */
static bool parse_entry(const char *entry, struct in6_addr *ret_ip)
{
	entry += strspn(entry, " \t");
	if (entry[0] == '[')
		return parse_ip(entry + 1, strcspn(entry + 1, "],"), ret_ip);
	return parse_ip(entry, strcspn(entry, " \t,"), ret_ip) ||
	       parse_ip(entry, strcspn(entry, ":,"), ret_ip);
}

static void add_hops(struct hops *hops, const char *list)
{
	while (list != NULL) {
		const char *comma = strchr(list, ',');

		hops->entries[hops->count++ % NODE_HTTP_CLIENT_HOPS_MAX] = list;
		list = comma != NULL ? comma + 1 : NULL;
	}
}

static bool is_listed(const struct node_http_client_trust *trust, const char *address)
{
	return trust->proxies != NULL && node_proxy_is_bypassed(trust->proxies, address);
}

static bool is_proxy(const struct in6_addr *ip, const struct node_http_client_trust *trust)
{
	struct node_socket_address address = {.port = 0};
	struct sockaddr_storage socket;
	socklen_t len;

	if (IN6_IS_ADDR_V4MAPPED(ip) ? ip->s6_addr[V4_OFFSET] == 127 : IN6_IS_ADDR_LOOPBACK(ip))
		return true;
	print_ip(ip, address.host);
	return trust->is_proven || is_listed(trust, address.host) ||
	       (trust->is_private && node_socket_address(&address, &socket, &len) == 0 &&
		node_socket_is_private(&socket));
}

static void choose(const struct sockaddr *peer, const struct hops *hops,
		   const struct node_http_client_trust *trust, struct node_http_client *ret_client)
{
	struct in6_addr ip, client;

	*ret_client = (struct node_http_client){.address = "unknown"};
	if (peer != NULL && peer->sa_family == AF_INET)
		map_v4(&((const struct sockaddr_in *)(const void *)peer)->sin_addr, &ip);
	else if (peer != NULL && peer->sa_family == AF_INET6)
		ip = ((const struct sockaddr_in6 *)(const void *)peer)->sin6_addr;
	else
		return;
	ret_client->may_be_proxy = is_proxy(&ip, trust);
	print_ip(&ip, ret_client->address);
	for (size_t i = 1; i <= hops->count && i <= NODE_HTTP_CLIENT_HOPS_MAX; i++) {
		if (!(i == 1 ? ret_client->may_be_proxy : is_listed(trust, ret_client->address)) ||
		    !parse_entry(hops->entries[(hops->count - i) % NODE_HTTP_CLIENT_HOPS_MAX],
				 &client))
			break;
		ip = client;
		memcpy(ret_client->proxy, ret_client->address, sizeof ret_client->proxy);
		print_ip(&ip, ret_client->address);
	}
	for (size_t i = 0; i < 8 && strcmp(ret_client->address, "127.0.0.1") != 0; i++)
		ret_client->key =
			ret_client->key << 8 | ip.s6_addr[IN6_IS_ADDR_V4MAPPED(&ip) ? 8 + i : i];
}

void node_http_client_choose(const struct sockaddr *peer, const char *forwarded,
			     const struct node_http_client_trust *trust,
			     struct node_http_client *ret_client)
{
	struct hops hops = {0};

	add_hops(&hops, forwarded);
	choose(peer, &hops, trust, ret_client);
}

static enum MHD_Result add_header(void *arg, enum MHD_ValueKind kind, const char *name,
				  const char *value)
{
	(void)kind; /* only headers are visited */
	if (strcasecmp(name, "X-Forwarded-For") == 0)
		add_hops(arg, value != NULL ? value : "");
	return MHD_YES;
}

void node_http_client_find(struct MHD_Connection *connection,
			   const struct node_http_client_trust *trust,
			   struct node_http_client *ret_client)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
	struct hops hops = {0};

	(void)MHD_get_connection_values(connection, MHD_HEADER_KIND, add_header,
					&hops); /* the count is not needed */
	choose(info != NULL ? info->client_addr : NULL, &hops, trust, ret_client);
}
