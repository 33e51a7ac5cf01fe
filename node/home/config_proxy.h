/* node/home/config_proxy.h - the settings proxy and no-proxy, and their defaults from the
 * environment. */
#ifndef NODE_HOME_CONFIG_PROXY_H
#define NODE_HOME_CONFIG_PROXY_H

#include "node/home/config.h"

#define NODE_CONFIG_PROXY_CA_FILE "ca.pem" /* in the node directory: the default of ca-file */

/* Set proxy to a URL, "none", or "" for the default.  Returns 0, -EINVAL. */
int node_config_proxy_set(const char *text, struct node_config *config,
			  struct node_error *ret_error);

/* Take the proxy from https_proxy or all_proxy unless it is set, and the bypass list from no_proxy
 * unless it is set.  An unusable value is not an error: it is described in config->proxy_problem
 * and ignored. */
void node_config_proxy_inherit(struct node_config *config, const char *const *environment);

#endif
