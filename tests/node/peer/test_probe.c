/* The routes to an address, and the guard for private addresses on each of them. */
#include "tests/test.h"

#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "node/peer/probe.h"

static struct node_config config;

/* A port of this test on which connections are refused. */
static int reserve_port(uint16_t *ret_port)
{
	struct sockaddr_in address = {.sin_family = AF_INET,
				      .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t len = sizeof address;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_int_equal(bind(fd, (struct sockaddr *)&address, len), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&address, &len), 0);
	*ret_port = ntohs(address.sin_port);
	return fd;
}

static int connect_error;

/* Replaces the function that libuv calls.  The C name differs from glibc's declaration. */
int connect_or_fail(int fd, const struct sockaddr *address, socklen_t len) __asm__("connect");

__attribute__((visibility("default"))) int connect_or_fail(int fd, const struct sockaddr *address,
							   socklen_t len)
{
	if (connect_error == 0)
		return (int)syscall(SYS_connect, fd, address, len);
	errno = connect_error;
	return -1;
}

static void routes_follow_the_settings(void **state)
{
	enum node_route routes[NODE_ROUTE_COUNT];

	(void)state;
	config.proxy = (struct node_proxy){.place = {"proxy", 3128}, .bypass = "example.net"};
	assert_int_equal(node_route_list(&config, "example.org:7420", routes), 2);
	assert_true(routes[0] == NODE_ROUTE_DIRECT && routes[1] == NODE_ROUTE_PROXY);
	assert_int_equal(node_route_list(&config, "https://example.org", routes), 1);
	assert_int_equal(routes[0], NODE_ROUTE_PROXY);
	assert_int_equal(node_route_list(&config, "https://data.example.net", routes), 1);
	assert_int_equal(routes[0], NODE_ROUTE_DIRECT);
	assert_int_equal(node_route_list(&config, "example.net:7420", routes), 1);
	assert_int_equal(node_route_list(&config, "https://", routes), 0);
}

static void the_proxy_is_not_asked_for_private_addresses(void **state)
{
	static const char *const hosts[] = {"127.0.0.1", "https://127.0.0.1", "http://localhost"};
	struct node_step_failure failure;
	char address[64];
	int fd;

	(void)state;
	config.proxy = (struct node_proxy){.place.host = "127.0.0.1"};
	fd = reserve_port(&config.proxy.place.port);
	for (size_t i = 0; i < sizeof hosts / sizeof hosts[0]; i++) {
		struct node_probe_options options = {.is_public_only = true};

		(void)snprintf(address, sizeof address, "%s:%u", hosts[i], config.proxy.place.port);
		assert_int_equal(
			node_probe_run(&config, address, NODE_ROUTE_PROXY, &options, &failure),
			-EACCES);
		assert_int_equal(
			node_probe_run(&config, address, NODE_ROUTE_DIRECT, &options, &failure),
			-EACCES);
		options.is_public_only = false;
		assert_int_equal(
			node_probe_run(&config, address, NODE_ROUTE_PROXY, &options, &failure),
			-ECONNREFUSED);
		assert_int_equal(failure.step, NODE_STEP_PROXY);
	}
	(void)snprintf(address, sizeof address, "127.0.0.1:%u", config.proxy.place.port);
	assert_int_equal(node_probe_run(&config, address, NODE_ROUTE_DIRECT,
					&(struct node_probe_options){0}, &failure),
			 -ECONNREFUSED);
	assert_int_equal(failure.step, NODE_STEP_CONNECT);

	(void)snprintf(address, sizeof address, "https://127.0.0.1:%u", config.proxy.place.port);
	(void)snprintf(config.ca_file, sizeof config.ca_file, "/dev/null");
	assert_int_equal(node_probe_run(&config, address, NODE_ROUTE_DIRECT,
					&(struct node_probe_options){0}, &failure),
			 -EBADMSG);
	assert_int_equal(failure.step, NODE_STEP_CERTIFICATE);
	assert_non_null(strstr(failure.error.text, "ca-file"));
	assert_int_equal(close(fd), 0);
}

static void a_firewall_is_not_taken_for_the_guard(void **state)
{
	static const struct node_config none;
	struct node_step_failure failure;

	(void)state;
	connect_error = EACCES;
	assert_int_equal(node_probe_run(&none, "127.0.0.1:1", NODE_ROUTE_DIRECT,
					&(struct node_probe_options){0}, &failure),
			 -EPERM);
	connect_error = 0;
	assert_int_equal(failure.step, NODE_STEP_CONNECT);
}

TEST_MAIN("probe", cmocka_unit_test(a_firewall_is_not_taken_for_the_guard),
	  cmocka_unit_test(routes_follow_the_settings),
	  cmocka_unit_test(the_proxy_is_not_asked_for_private_addresses))
