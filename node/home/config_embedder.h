/* node/home/config_embedder.h - the settings of the embedding service. */
#ifndef NODE_HOME_CONFIG_EMBEDDER_H
#define NODE_HOME_CONFIG_EMBEDDER_H

#include <limits.h>

#include "node/home/config.h"

#define NODE_CONFIG_EMBEDDER_OFF "off"

/* "": not set.  Without a URL, the service's other settings are ignored. */
struct node_config_embedder {
	bool is_off;
	bool is_built_in; /* embedder is not set, and the model is installed */
	char model_file[PATH_MAX];
	struct node_url url;
	char model[NODE_CONFIG_URL_BYTES];
	char key_file[NODE_DATADIR_PATH_BYTES + NODE_CONFIG_PATH_BYTES];
	char query_prefix[NODE_CONFIG_URL_BYTES], listing_prefix[NODE_CONFIG_URL_BYTES];
};

/* Read them from loaded settings.  Returns whether embedder is a URL. */
bool node_config_embedder_get(const struct node_config *config,
			      struct node_config_embedder *ret_embedder);

/* Return whether the service at this URL is reached through the web proxy. */
bool node_config_embedder_is_proxied(const struct node_config *config, const struct node_url *url);

#endif
