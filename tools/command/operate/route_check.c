#include "tools/command/operate/route_check.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "gossip/channel.h"
#include "node/home/nodekey.h"
#include "node/peer/probe.h"
#include "node/peer/reach.h"

#define REPLY_BYTES (2 + GOSSIP_NOISE_FIRST_BYTES) /* the second message, with its length */

struct handshake {
	struct gossip_channel *channel;
	size_t received;
};

static int on_reply(void *arg, struct catalog_span bytes, struct node_error *ret_error)
{
	struct handshake *handshake = arg;
	struct catalog_span plain;
	size_t used;
	int r = gossip_channel_feed(handshake->channel, bytes, 0, &used, &plain);

	if (r != 0 && r != -EAGAIN)
		return node_error_set(ret_error, r, "the response is not from the member's node");
	handshake->received += bytes.len;
	return handshake->received >= REPLY_BYTES ? 0 : -EAGAIN;
}

/* The first two messages of the handshake authenticate the responder.  key may be NULL. */
static int probe(const struct tools_network *network, const struct tools_network_target *target,
		 enum node_route route, const struct catalog_node_key *key,
		 struct node_step_failure *ret_failure)
{
	struct gossip_noise_secret secrets[2];
	const struct gossip_channel_options channel = {
		.role = GOSSIP_NOISE_INITIATOR,
		.secret = &secrets[0],
		.ephemeral = &secrets[1],
		.remote = key,
		.federation = catalog_charter_federation(network->charter)};
	struct handshake handshake = {0};
	struct node_probe_options options = {.is_public_only =
						     target->is_announced &&
						     !node_reach_may_dial_private(&network->config),
					     .reply = on_reply,
					     .arg = &handshake};
	struct catalog_buffer greeting = {0};
	int r = sodium_init() < 0 ? -EIO : 0;

	randombytes_buf(secrets, sizeof secrets);
	if (key != NULL && r == 0)
		r = gossip_channel_new(&channel, 0, &handshake.channel);
	if (key != NULL && r == 0)
		r = gossip_channel_next(handshake.channel, NULL, 0, &greeting);
	options.greeting = catalog_buffer_span(&greeting);
	if (r == 0) {
		r = node_probe_run(&network->config, target->address, route, &options, ret_failure);
	} else {
		ret_failure->step = NODE_STEP_HANDSHAKE;
		(void)node_error_set(&ret_failure->error, r, "%s", node_error_words(r));
	}
	catalog_buffer_close(&greeting);
	gossip_channel_free(handshake.channel);
	return r;
}

/* Any of the member's nodes may be at the address, so try each key. */
static int probe_keys(const struct tools_network *network,
		      const struct tools_network_target *target, enum node_route route,
		      struct node_step_failure *ret_failure)
{
	const struct catalog_value *nodes = catalog_value_get(network->nodes, "nodes");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(nodes); i++) {
		const struct catalog_value *node = catalog_value_at(nodes, i, NULL);
		struct catalog_node_key key;

		if (strcmp(catalog_value_get_text(node, "member"), target->member) != 0 ||
		    strcmp(catalog_value_get_text(node, "state"), "good") != 0 ||
		    node_nodekey_parse(catalog_value_get_text(node, "key"), &key) != 0)
			continue;
		r = probe(network, target, route, &key, ret_failure);
		if (r == 0 || r == -ETIMEDOUT || ret_failure->step != NODE_STEP_HANDSHAKE)
			return r;
	}
	return r != 0 ? r : probe(network, target, route, NULL, ret_failure);
}

bool tools_route_check_run(const struct tools_network *network,
			   const struct tools_network_target *target,
			   struct tools_route_check *ret_check)
{
	enum node_route routes[NODE_ROUTE_COUNT];
	size_t count = node_route_list(&network->config, target->address, routes);

	ret_check->failure_count = 0;
	for (size_t i = 0; i < count; i++) {
		struct node_step_failure failure, *kept = &ret_check->failures[i];

		if (probe_keys(network, target, routes[i], &failure) == 0)
			return true;
		kept->step = failure.step;
		(void)node_error_set(&kept->error, -EIO, "%s (%s): step %s failed: %s",
				     target->address,
				     routes[i] == NODE_ROUTE_PROXY ? "through the proxy" : "direct",
				     node_step_name(failure.step), failure.error.text);
		ret_check->failure_count++;
	}
	return false;
}

const char *tools_route_check_advice(enum node_step step)
{
	switch (step) {
	case NODE_STEP_DNS:
		return "Check the spelling of the name and this machine's DNS servers. If only a "
		       "web proxy can resolve external names, set proxy = http://HOST:PORT.";
	case NODE_STEP_CONNECT:
		return "Check that the node is running and that the firewall allows the connection "
		       "('fedcat doctor --firewall'). If this network requires a web proxy, set "
		       "proxy = http://HOST:PORT.";
	case NODE_STEP_PROXY:
		return "Check the setting proxy, and ask its administrator to allow CONNECT to "
		       "this "
		       "host and port. Most proxies allow only port 443; in that case, use the "
		       "member's URL: peers = MEMBER@https://HOST.";
	case NODE_STEP_PROXY_AUTH:
		return "Write USER:PASSWORD for the proxy to a file, and set "
		       "proxy-credentials-file. Only Basic authentication is supported.";
	case NODE_STEP_CERTIFICATE:
		return "If the server uses a private certificate authority, or the proxy inspects "
		       "TLS, set ca-file to that authority's certificate. Otherwise check this "
		       "machine's clock, and the name and expiry date of the server's certificate.";
	case NODE_STEP_UPGRADE:
		return "The reverse proxy at this URL must forward /link with the headers Upgrade "
		       "and Connection (docs/reference/reverse-proxy.md). Also check the path in "
		       "the URL, and that the node is recent enough to serve /link.";
	case NODE_STEP_HANDSHAKE:
		return "The address may belong to another program, member or federation, or the "
		       "node may have a key that this node does not know yet. Check the address "
		       "with the member.";
	}
	return "";
}
