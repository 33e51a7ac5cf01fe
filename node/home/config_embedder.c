#include "node/home/config_embedder.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "node/home/config_table.h"
#include "node/home/system_data.h"

static const char *text_of(const struct node_config *config, const char *name)
{
	size_t row = 0;

	while (strcmp(node_config_table_rows[row].name, name) != 0) {
		row++;
		assert(row < node_config_table_count);
	}
	return node_config_text(config, row);
}

/* The configuration file trims its values, so quotes protect a final space. */
static void unquote(const char *text, char ret_text[NODE_CONFIG_URL_BYTES])
{
	int len = (int)strlen(text), quotes = len >= 2 && text[0] == '"' && text[len - 1] == '"';

	(void)snprintf(ret_text, NODE_CONFIG_URL_BYTES, "%.*s", len - 2 * quotes,
		       text + quotes); /* it fits */
}

bool node_config_embedder_get(const struct node_config *config,
			      struct node_config_embedder *ret_embedder)
{
	const char *key_file = text_of(config, "embedder-key-file");
	const char *choice = text_of(config, "embedder");
	bool is_relative = key_file[0] != '\0' && key_file[0] != '/';

	memset(ret_embedder, 0, sizeof *ret_embedder);
	ret_embedder->is_off = strcmp(choice, NODE_CONFIG_EMBEDDER_OFF) == 0;
	ret_embedder->is_built_in =
		choice[0] == '\0' && node_system_data_model(ret_embedder->model_file);
	if (node_url_parse(choice, &ret_embedder->url, NULL) != 0)
		return false;
	(void)snprintf(ret_embedder->key_file, sizeof ret_embedder->key_file, "%s%s%s",
		       is_relative ? config->dir : "", is_relative ? "/" : "",
		       key_file); /* it fits */
	unquote(text_of(config, "embedder-model"), ret_embedder->model);
	unquote(text_of(config, "embedder-query-prefix"), ret_embedder->query_prefix);
	unquote(text_of(config, "embedder-listing-prefix"), ret_embedder->listing_prefix);
	return true;
}

bool node_config_embedder_is_proxied(const struct node_config *config, const struct node_url *url)
{
	return !node_url_is_private_host(url->place.host) &&
	       node_proxy_applies(&config->proxy, url->place.host);
}
