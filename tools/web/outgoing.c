#include "tools/web/outgoing.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "catalog/base/url.h"
#include "node/home/config_proxy.h"

#define SYSTEM_CA_PATH "/etc/ssl/certs"
#define VARIABLES_MAX  32

static struct node_config settings;
/* From proxy-credentials-file, or "".  They are percent-encoded, because libcurl decodes them. */
static char credentials[3 * NODE_PROXY_CREDENTIALS_BYTES];

/* Other FEDCAT_ variables are left out, so that a mistake in one does not affect commands. */
static void select_environment(const char *ret_variables[VARIABLES_MAX + 1])
{
	static const char *const names[] = {"https_proxy=",
					    "all_proxy=",
					    "no_proxy=",
					    "FEDCAT_PROXY=",
					    "FEDCAT_NO_PROXY=",
					    "FEDCAT_PROXY_CREDENTIALS_FILE=",
					    "FEDCAT_CA_FILE=",
					    "FEDCAT_TRANSLAT",
					    "FEDCAT_COLLECT_USAGE=",
					    "FEDCAT_PRIVATE_ADDRESSES="};
	size_t count = 0;

	for (char **variable = environ; *variable != NULL; variable++)
		for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
			if (count < VARIABLES_MAX &&
			    strncasecmp(*variable, names[i], strlen(names[i])) == 0)
				ret_variables[count++] = *variable;
	ret_variables[count] = NULL;
}

static int read_credentials(struct node_error *ret_error)
{
	char text[NODE_PROXY_CREDENTIALS_BYTES], *colon;
	int r;

	credentials[0] = '\0';
	if (settings.proxy.credentials_file[0] == '\0')
		return 0;
	r = node_proxy_credentials(&settings.proxy, text, ret_error);
	colon = strchr(text, ':');
	if (colon != NULL) {
		size_t len;

		*colon = '\0';
		len = catalog_url_segment(text, credentials);
		credentials[len] = ':';
		(void)catalog_url_segment(colon + 1, credentials + len + 1); /* it fits */
	}
	return r;
}

void tools_outgoing_load(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES], flag[sizeof dir + sizeof "--dir="];
	const char *given = tools_call_option(call, "dir"), *variables[VARIABLES_MAX + 1];
	const char *flags[] = {flag, "--http=off"};
	struct node_error error;

	if (given != NULL || node_datadir_default(dir, NULL) != 0)
		(void)snprintf(dir, sizeof dir, "%s", given != NULL ? given : "/nonexistent");
	(void)snprintf(flag, sizeof flag, "--dir=%s", dir); /* it fits */
	select_environment(variables);
	if (node_config_load(2, flags, variables, &settings, &error) != 0) {
		node_config_proxy_inherit(&settings, variables);
		tools_terminal_say(&call->err, "warning: proxy and ca-file are not applied: %s",
				   error.text);
	}
	if (read_credentials(&error) != 0)
		tools_terminal_say(&call->err, "warning: %s", error.text);
}

void tools_outgoing_set(const struct node_config *config)
{
	settings = *config;
	(void)read_credentials(NULL); /* the proxy then refuses the request, which is reported */
}

const struct node_config *tools_outgoing_config(void)
{
	return &settings;
}

/* libcurl trusts both a file and a directory, so the system's authorities go in the latter. */
static void add_authorities(CURL *curl, const char *path)
{
	const char *directory = NULL;

	(void)curl_easy_getinfo(curl, CURLINFO_CAPATH, &directory); /* or it stays NULL */
	if (directory == NULL)
		(void)curl_easy_setopt(curl, CURLOPT_CAPATH, SYSTEM_CA_PATH);
	(void)curl_easy_setopt(curl, CURLOPT_CAINFO, path);
}

/* These options fail only for lack of memory, which the transfer then reports. */
void tools_outgoing_apply(CURL *curl, const char *ca_file)
{
	char proxy[NODE_CONFIG_PLACE_BYTES] = "";

	if (ca_file != NULL)
		(void)curl_easy_setopt(curl, CURLOPT_CAINFO, ca_file);
	else if (settings.ca_file[0] != '\0')
		add_authorities(curl, settings.ca_file);
	if (settings.proxy.place.host[0] != '\0')
		node_config_print_place(&settings.proxy.place, proxy);
	/* Otherwise libcurl reads the environment, where it also supports http_proxy and SOCKS. */
	if (settings.is_proxy_set)
		(void)curl_easy_setopt(curl, CURLOPT_PROXY, proxy);
	if (settings.is_no_proxy_set)
		(void)curl_easy_setopt(curl, CURLOPT_NOPROXY, settings.proxy.bypass);
	if (credentials[0] != '\0')
		(void)curl_easy_setopt(curl, CURLOPT_PROXYUSERPWD, credentials);
}

void tools_outgoing_declare(struct tools_guard *guard)
{
	static const char *const names[TOOLS_GUARD_PROXIES_MAX] = {
		"http_proxy", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"};

	if (settings.is_proxy_set) {
		guard->proxies[0] = settings.proxy.place;
		guard->proxy_count = settings.proxy.place.host[0] != '\0';
		return;
	}
	for (size_t i = 0; i < TOOLS_GUARD_PROXIES_MAX; i++) {
		const char *url = getenv(names[i]), *host;

		if (url == NULL)
			continue;
		host = strrchr(url, '@');
		host = host != NULL           ? host + 1
		       : node_url_is_url(url) ? strstr(url, "://") + 3
					      : url;
		if (node_url_parse_authority(host, strcspn(host, "/"),
					     strncasecmp(url, "https:", 6) == 0 ? 443 : 1080,
					     &guard->proxies[guard->proxy_count]) == 0)
			guard->proxy_count++;
	}
}
