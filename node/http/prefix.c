#include "node/http/prefix.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"
#include "node/http/route.h"

const char *node_http_prefix_of(const char *url)
{
	const char *path = url != NULL ? strstr(url, "://") : NULL;

	if (path == NULL)
		return "";
	path += 3 + strcspn(path + 3, "/");
	/* A link that starts with two slashes would lead to another host. */
	while (path[0] == '/' && path[1] == '/')
		path++;
	return path;
}

/* Read one byte of a path.  Clients and proxies differ in which bytes they percent-encode. */
static int next_byte(const char **at)
{
	int byte = catalog_url_escape(*at, 3);

	if (byte < 0)
		return (unsigned char)*(*at)++;
	*at += 3;
	return byte;
}

/* The length of the prefix in a path; 0 if the path does not start with its whole segments. */
static size_t match(const char *prefix, const char *path)
{
	const char *at = path;

	while (*prefix != '\0')
		if (*at == '\0' || *at == '?' || next_byte(&prefix) != next_byte(&at))
			return 0;
	return *at == '\0' || *at == '/' || *at == '?' ? (size_t)(at - path) : 0;
}

/* The offset of the path in a target, which can have the form "http://host/path". */
static size_t path_offset(const char *target)
{
	return strncasecmp(target, "http://", 7) == 0 ? 7 + strcspn(target + 7, "/") : 0;
}

/* How well a request fits a URL; 0: it has another host. */
static size_t rank(const char *url, const char *host, const char *target)
{
	return node_http_request_is_public(host, url)
		       ? 1 + match(node_http_prefix_of(url), target + path_offset(target))
		       : 0;
}

bool node_http_prefix_find_old(const char *url, const char *old_urls, const char *host,
			       const char *target, char ret_url[NODE_CONFIG_URL_BYTES])
{
	ret_url[0] = '\0';
	if (url == NULL || url[0] == '\0' || old_urls == NULL || host == NULL)
		return false;
	while (*old_urls != '\0') {
		size_t len = strcspn(old_urls, ",");
		char old[NODE_CONFIG_URL_BYTES];

		(void)snprintf(old, sizeof old, "%.*s", (int)len, old_urls); /* it fits */
		if (rank(old, host, target) >
		    rank(ret_url[0] != '\0' ? ret_url : url, host, target))
			memcpy(ret_url, old, strlen(old) + 1);
		old_urls += len + (old_urls[len] == ',');
	}
	return ret_url[0] != '\0';
}

void node_http_prefix_remove(const char *prefix, bool is_removed,
			     node_http_prefix_is_route *is_route, const void *arg, char *target)
{
	char *path = target + path_offset(target);
	size_t len = match(prefix, path);
	bool is_bare = path[len] != '/';

	if (len == 0 ||
	    (is_route(arg, path) && (is_removed || is_bare || !is_route(arg, path + len))))
		return;
	memmove(path + is_bare, path + len, strlen(path + len) + 1); /* "/" remains if bare */
}

struct table {
	const struct node_http_routes *routes;
	bool needs_page;
};

static bool is_in_table(const void *arg, const char *target)
{
	const struct table *table = arg;
	const struct node_http_routes *routes = table->routes;
	const struct node_http_route *route = node_http_request_route(routes, target);

	if (table->needs_page)
		return route != NULL && route->forms[0] == NODE_HTTP_REQUEST_HTML;
	for (size_t i = 0; route == NULL && i < routes->write_count; i++)
		route = node_http_request_write(routes, routes->writes[i].method, target);
	return route != NULL;
}

void node_http_prefix_remove_for(const char *prefix, bool is_removed, bool is_direct,
				 const struct node_http_routes *routes, const char *accept,
				 char *target)
{
	const char *path = target + path_offset(target), *rest = path + match(prefix, path);
	const struct node_http_route *route = node_http_request_route(routes, rest);
	const struct table table = {.routes = routes,
				    .needs_page = !is_removed && rest[0] != '/' && accept != NULL &&
						  strstr(accept, "text/html") != NULL};

	if (!is_direct && route != NULL && route->is_for_operator)
		return;
	/* A longer target may have been truncated, and must stay too long to be accepted. */
	if (strlen(target) <= NODE_HTTP_REQUEST_TARGET_MAX)
		node_http_prefix_remove(prefix, is_removed, is_in_table, &table, target);
}
