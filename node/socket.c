#include "node/socket.h"

#include <errno.h>
#include <string.h>
#include <arpa/inet.h>
#include <linux/tcp.h> /* has more of struct tcp_info than netinet/tcp.h */
#include <netinet/in.h>
#include <unistd.h>

static int numeric(const char *host, uint16_t port, struct sockaddr_storage *ret_socket,
		   socklen_t *ret_len)
{
	struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = htons(port)};
	struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)};

	if (inet_pton(AF_INET, host, &v4.sin_addr) == 1) {
		memset(ret_socket, 0, sizeof *ret_socket);
		memcpy(ret_socket, &v4, sizeof v4);
		*ret_len = sizeof v4;
		return 0;
	}
	if (inet_pton(AF_INET6, host, &v6.sin6_addr) == 1) {
		memset(ret_socket, 0, sizeof *ret_socket);
		memcpy(ret_socket, &v6, sizeof v6);
		*ret_len = sizeof v6;
		return 0;
	}
	return -EINVAL;
}

int node_socket_address(const struct node_socket_address *address,
			struct sockaddr_storage *ret_socket, socklen_t *ret_len)
{
	return numeric(address->host, address->port, ret_socket, ret_len);
}

int node_socket_numeric(const struct node_socket_place *place, struct sockaddr_storage *ret_socket)
{
	socklen_t len;

	return numeric(place->host, place->port, ret_socket, &len);
}

static uint16_t port_of(const struct sockaddr_storage *socket)
{
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;

	if (socket->ss_family == AF_INET6) {
		memcpy(&v6, socket, sizeof v6);
		return ntohs(v6.sin6_port);
	}
	memcpy(&v4, socket, sizeof v4);
	return ntohs(v4.sin_port);
}

/* An IPv4 address in the machine's order. */
static bool is_private_v4(uint32_t address)
{
	static const struct {
		uint32_t network;
		unsigned bits;
	} networks[] = {
		{0x00000000, 8},  /* this network */
		{0x0a000000, 8},  /* private */
		{0x64400000, 10}, /* behind a provider's NAT */
		{0x7f000000, 8},  /* loopback */
		{0xa9fe0000, 16}, /* of one link */
		{0xac100000, 12}, /* private */
		{0xc0000000, 24}, /* of protocols */
		{0xc0a80000, 16}, /* private */
		{0xc6120000, 15}, /* of benchmarks */
		{0xe0000000, 3},  /* multicast, and all that is reserved above */
	};

	for (size_t i = 0; i < sizeof networks / sizeof *networks; i++)
		if ((address ^ networks[i].network) >> (32 - networks[i].bits) == 0)
			return true;
	return false;
}

/* The IPv4 address that stands at b. */
static uint32_t read_v4(const uint8_t *b)
{
	return (uint32_t)b[0] << 24 | (uint32_t)b[1] << 16 | (uint32_t)b[2] << 8 | b[3];
}

bool node_socket_is_private(const struct sockaddr_storage *socket)
{
	static const uint8_t nat64[12] = {0x00, 0x64, 0xff, 0x9b}; /* 64:ff9b::/96 */
	struct sockaddr_in6 v6;
	struct sockaddr_in v4;
	const uint8_t *b = v6.sin6_addr.s6_addr;

	if (socket->ss_family == AF_INET) {
		memcpy(&v4, socket, sizeof v4);
		return is_private_v4(ntohl(v4.sin_addr.s_addr));
	}
	memcpy(&v6, socket, sizeof v6);
	if (IN6_IS_ADDR_V4MAPPED(&v6.sin6_addr) ||
	    IN6_IS_ADDR_V4COMPAT(&v6.sin6_addr)) /* and ::, ::1 */
		return is_private_v4(read_v4(b + 12));
	if (memcmp(b, nat64, sizeof nat64) == 0)
		return is_private_v4(read_v4(b + 12));
	if (b[0] == 0x20 && b[1] == 0x02) /* 6to4 */
		return is_private_v4(read_v4(b + 2));
	return IN6_IS_ADDR_LOOPBACK(&v6.sin6_addr) || IN6_IS_ADDR_UNSPECIFIED(&v6.sin6_addr) ||
	       IN6_IS_ADDR_LINKLOCAL(&v6.sin6_addr) || IN6_IS_ADDR_SITELOCAL(&v6.sin6_addr) ||
	       IN6_IS_ADDR_MULTICAST(&v6.sin6_addr) || (b[0] & 0xfe) == 0xfc;
}

bool node_socket_is_any(const struct sockaddr_storage *socket)
{
	struct sockaddr_in6 v6;
	struct sockaddr_in v4;

	if (socket->ss_family == AF_INET) {
		memcpy(&v4, socket, sizeof v4);
		return v4.sin_addr.s_addr == htonl(INADDR_ANY);
	}
	memcpy(&v6, socket, sizeof v6);
	return IN6_IS_ADDR_UNSPECIFIED(&v6.sin6_addr);
}

int node_socket_listen(const struct node_socket_address *address, int backlog, int *ret_fd,
		       uint16_t *ret_port)
{
	struct sockaddr_storage to;
	socklen_t len;
	int fd, on = 1, r;

	r = node_socket_address(address, &to, &len);
	if (r != 0)
		return r;
	fd = socket(to.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
	    bind(fd, (struct sockaddr *)&to, len) != 0 || listen(fd, backlog) != 0 ||
	    getsockname(fd, (struct sockaddr *)&to, &len) != 0) {
		r = -errno;
		(void)close(fd); /* nothing was written */
		return r;
	}
	*ret_port = port_of(&to);
	*ret_fd = fd;
	return 0;
}

int node_socket_refuse(int r, const char *what, const char *address, const char *setting,
		       struct node_error *ret_error)
{
	switch (-r) {
	case EADDRINUSE:
		return node_error_set(ret_error, r,
				      "cannot listen for %s on %s: address already in use; choose "
				      "another address with --%s (port 0 selects a free port)",
				      what, address, setting);
	case EADDRNOTAVAIL:
		return node_error_set(ret_error, r,
				      "cannot listen for %s on %s: address not available on this "
				      "machine; set --%s to an address shown by 'ip address'",
				      what, address, setting);
	case EACCES:
		return node_error_set(ret_error, r,
				      "cannot listen for %s on %s: permission denied; choose port "
				      "1024 or higher with --%s",
				      what, address, setting);
	default:
		return node_error_set(ret_error, r, "cannot listen for %s on %s: %s", what, address,
				      node_error_words(r));
	}
}

struct node_socket_sent node_socket_sent(int fd)
{
	struct tcp_info info = {0}; /* an older system knows less, and fills in less */
	socklen_t len = sizeof info;

	if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) != 0)
		return (struct node_socket_sent){0};
	return (struct node_socket_sent){
		.arrived = info.tcpi_bytes_acked,
		.some_wait = info.tcpi_notsent_bytes > 0,
		.some_left = info.tcpi_unacked > 0,
		.rate_s = info.tcpi_delivery_rate,
	};
}
