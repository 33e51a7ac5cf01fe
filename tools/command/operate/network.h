/* tools/command/operate/network.h - a node's network settings, and the addresses of other members
 * that it may dial. */
#ifndef TOOLS_COMMAND_OPERATE_NETWORK_H
#define TOOLS_COMMAND_OPERATE_NETWORK_H

#include "catalog/base/value.h"
#include "catalog/ledger/log/details.h"
#include "node/home/config.h"

#define TOOLS_NETWORK_TARGETS_MAX 4096

struct tools_network_target {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	char address[NODE_URL_BYTES];   /* HOST:PORT or a URL */
	struct node_socket_place place; /* the host and port in address */
	bool is_announced;              /* only the member's log has it */
};

struct tools_network {
	struct node_config config;
	struct catalog_charter *charter;
	struct catalog_value *nodes; /* fedcatd's answer to "nodes"; NULL if it is not running */
	char inbox[CATALOG_DETAILS_URL_BYTES_MAX + 1]; /* that this member announces, or "" */
	size_t target_count;
	/* From peers, earlier connections, the charter and the logs, in this order. */
	struct tools_network_target targets[TOOLS_NETWORK_TARGETS_MAX];
};

/* Ask the running fedcatd.  Without one, read the node directory, except for the logs.  The caller
 * owns *ret_network.  Returns 0, -ENOMEM, or the error from reading the settings or the charter. */
int tools_network_new(const char *dir, struct tools_network **ret_network,
		      struct node_error *ret_error);
void tools_network_free(struct tools_network *network); /* NULL is allowed */

#endif
