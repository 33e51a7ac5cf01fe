#include "node/home/config_proxy.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

static void clear(struct node_proxy *proxy)
{
	memset(&proxy->place, 0, sizeof proxy->place);
	memset(proxy->credentials, 0, sizeof proxy->credentials);
}

int node_config_proxy_set(const char *text, struct node_config *config,
			  struct node_error *ret_error)
{
	clear(&config->proxy);
	config->is_proxy_set = text[0] != '\0';
	if (text[0] == '\0' || strcmp(text, "none") == 0)
		return 0;
	if (strchr(text, '@') != NULL)
		return node_error_set(ret_error, -EINVAL,
				      "the URL cannot contain credentials; write USER:PASSWORD to "
				      "a file and set proxy-credentials-file");
	return node_proxy_parse(text, &config->proxy, ret_error);
}

/* The value of a variable, or NULL if it is unset or empty. */
static const char *lookup(const char *const *environment, const char *name)
{
	size_t len = strlen(name);

	for (; *environment != NULL; environment++)
		if (strncmp(*environment, name, len) == 0 && (*environment)[len] == '=' &&
		    (*environment)[len + 1] != '\0')
			return *environment + len + 1;
	return NULL;
}

void node_config_proxy_inherit(struct node_config *config, const char *const *environment)
{
	static const char *const names[] = {"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"};
	const char *bypass = lookup(environment, "no_proxy"), *url = NULL, *name = NULL;
	struct node_proxy *proxy = &config->proxy;
	struct node_error why;

	for (size_t i = 0; i < sizeof names / sizeof names[0] && url == NULL; i++) {
		name = names[i];
		url = lookup(environment, name);
	}
	if (!config->is_proxy_set && url != NULL && node_proxy_parse(url, proxy, &why) != 0)
		(void)snprintf(config->proxy_problem, sizeof config->proxy_problem,
			       "%s is ignored for peer connections: %.150s", name, why.text);
	if (bypass == NULL)
		bypass = lookup(environment, "NO_PROXY");
	if (config->is_no_proxy_set || bypass == NULL)
		return;
	if (strlen(bypass) < sizeof proxy->bypass)
		memcpy(proxy->bypass, bypass, strlen(bypass) + 1);
	else if (proxy->place.host[0] != '\0')
		(void)snprintf(config->proxy_problem, sizeof config->proxy_problem,
			       "no_proxy is ignored: it is longer than %zu bytes; set no-proxy",
			       sizeof proxy->bypass - 1);
}
