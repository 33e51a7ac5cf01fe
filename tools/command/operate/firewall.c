#include "tools/command/operate/firewall.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/config_embedder.h"
#include "node/home/config_file.h"
#include "node/home/services.h"
#include "node/peer/reach.h"
#include "tools/command/operate/network.h"
#include "tools/command/table.h"

#define PURPOSE_BYTES 100

/* *rules becomes NULL if memory runs out. */
static void add(struct catalog_value **rules, const char *direction, const char *host,
		uint16_t port, const char *purpose)
{
	struct catalog_value *rule = catalog_value_new_map();

	catalog_map_optional(&rule, "direction", direction);
	catalog_map_optional(&rule, "protocol", "tcp");
	catalog_map_optional(&rule, "host", host);
	catalog_map_value(&rule, "port", catalog_value_new_int(port));
	catalog_map_optional(&rule, "purpose", purpose);
	if (*rules == NULL) {
		catalog_value_free(rule);
	} else if (catalog_value_append(*rules, rule) != 0) {
		catalog_value_free(*rules);
		*rules = NULL;
	}
}

/* url may be empty. */
static void add_site(struct catalog_value **rules, const char *url, const char *purpose)
{
	const char *authority = strstr(url, "://");
	struct node_socket_place place;

	if (authority != NULL &&
	    node_url_parse_authority(authority + 3, strcspn(authority + 3, "/"),
				     strncasecmp(url, "https:", 6) == 0 ? 443 : 80, &place) == 0)
		add(rules, "in", place.host, place.port, purpose);
}

static void add_inbound(struct catalog_value **rules, const struct node_config *config)
{
	struct node_socket_place place;

	if (!node_config_is_loopback(&config->listen))
		add(rules, "in", config->listen.host, config->listen.port, "peer connections");
	for (size_t i = 0; i < config->address_count; i++)
		if (node_config_place(config->addresses[i], &place, NULL) == 0)
			add(rules, "in", place.host, place.port,
			    "peer connections, at the announced address");
	if (config->http_off)
		return;
	add_site(rules, config->public_url, "web pages, API and peers (WebSocket)");
	if (!node_config_is_loopback(&config->http))
		add(rules, "in", config->http.host, config->http.port,
		    "HTTP, only from the reverse proxy");
}

static void add_outbound(struct catalog_value **rules, const struct tools_network *network)
{
	const struct node_proxy *proxy = &network->config.proxy;

	if (proxy->place.host[0] != '\0')
		add(rules, "out", proxy->place.host, proxy->place.port, "web proxy");
	for (size_t i = 0; i < network->target_count; i++) {
		const struct tools_network_target *target = &network->targets[i];
		char purpose[PURPOSE_BYTES];

		if (target->is_announced && node_url_is_private_host(target->place.host) &&
		    !node_reach_may_dial_private(&network->config))
			continue;
		(void)snprintf(purpose, sizeof purpose, "peer %s%s", target->member,
			       node_url_is_url(target->address) ? " (WebSocket)" : "");
		add(rules, node_proxy_applies(proxy, target->place.host) ? "proxy" : "out",
		    target->place.host, target->place.port, purpose);
	}
}

static void add_embedder(struct catalog_value **rules, const struct node_config *config)
{
	struct node_config_embedder embedder;
	const struct node_socket_place *place = &embedder.url.place;

	if (node_config_embedder_get(config, &embedder))
		add(rules, node_config_embedder_is_proxied(config, &embedder.url) ? "proxy" : "out",
		    place->host, place->port, "embedding service");
}

/* The editor records its URL when it starts, and never sends mail through the proxy. */
static void add_editor(struct catalog_value **rules, const char *dir)
{
	char url[NODE_CONFIG_URL_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct node_config_file file = {0};
	struct node_socket_place place;
	const char *server = "", *host;

	(void)node_services_read(dir, NODE_SERVICES_EDITOR_URL, url, sizeof url); /* or "" */
	add_site(rules, url, "web editor");
	if (node_datadir_path(dir, "editor", path, NULL) == 0 &&
	    node_config_file_open(path, &file, NULL) == 0)
		while (node_config_file_next(&file, NULL) != 0)
			if (file.key != NULL && strcmp(file.key, "mail-server") == 0)
				server = file.value;
	host = strstr(server, "://");
	if (host != NULL &&
	    node_url_parse_authority(host + 3, strlen(host + 3),
				     strncmp(server, "smtps:", 6) == 0 ? 465 : 25, &place) == 0)
		add(rules, "out", place.host, place.port, "mail server");
	catalog_buffer_close(&file.text);
}

static int print_table(const struct tools_terminal *t, const struct catalog_value *rules)
{
	static const struct tools_table_column columns[] = {{"Direction", TOOLS_TABLE_LEFT, 0},
							    {"Host", TOOLS_TABLE_LEFT, 0},
							    {"TCP port", TOOLS_TABLE_RIGHT, 0},
							    {"Purpose", TOOLS_TABLE_LEFT, 20}};
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);

	for (size_t i = 0; r == 0 && i < catalog_value_count(rules); i++) {
		const struct catalog_value *rule = catalog_value_at(rules, i, NULL);
		char port[sizeof "65535"];
		const char *cells[] = {catalog_value_get_text(rule, "direction"),
				       catalog_value_get_text(rule, "host"), port,
				       catalog_value_get_text(rule, "purpose")};

		(void)snprintf(port, sizeof port, "%u",
			       (unsigned)(uint16_t)catalog_value_get_count(rule, "port"));
		for (size_t k = 0; r == 0 && k < sizeof cells / sizeof cells[0]; k++)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, cells[k]);
	}
	if (r == 0)
		tools_table_print(table, t);
	tools_table_free(table);
	return r;
}

static void print_notes(const struct tools_terminal *t, const struct tools_network *network)
{
	tools_terminal_print(t, "\n");
	if (network->config.proxy.place.host[0] != '\0')
		tools_terminal_say(t,
				   "For the direction \"proxy\", the web proxy must allow CONNECT "
				   "to that host and port.");
	tools_terminal_say(t, "For replication, one reachable peer is enough, and inbound rules "
			      "are optional. The machine also needs DNS (port 53), time "
			      "synchronisation (UDP port 123), and HTTP or HTTPS access to the "
			      "portals that it harvests and the files that it scans.");
	if (network->nodes == NULL)
		tools_terminal_say(t, "fedcatd is not running, so addresses that members announce "
				      "in their logs are missing.");
}

int tools_firewall_run(const struct tools_call *call, const char *dir)
{
	struct catalog_value *rules, *report = NULL;
	struct tools_network *network;
	struct node_error error;
	int status = 0, r = tools_network_new(dir, &network, &error);

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	rules = catalog_value_new_list();
	add_inbound(&rules, &network->config);
	add_site(&rules, network->inbox, "inbox (access requests and problem reports)");
	add_editor(&rules, dir);
	add_outbound(&rules, network);
	add_embedder(&rules, &network->config);
	if (call->json) {
		report = catalog_value_new_map();
		catalog_map_value(&report, "rules", rules);
		rules = NULL;
		catalog_map_bool(&report, "running", network->nodes != NULL);
		status = tools_call_print_json(call, report);
	} else if (rules != NULL && print_table(&call->out, rules) == 0) {
		print_notes(&call->out, network);
	} else {
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	}
	catalog_value_free(report);
	catalog_value_free(rules);
	tools_network_free(network);
	return status;
}
