#include "node/transport/url.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"
#include "catalog/ledger/log/node.h"

#define HTTP_PORT  80
#define HTTPS_PORT 443

/* RFC 3986's characters of a path, without the comma, which separates peers. */
static const char path_characters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789-._~!$&'()*+;=:/%";

bool node_url_is_url(const char *text)
{
	return strstr(text, "://") != NULL;
}

int node_url_parse_authority(const char *text, size_t len, uint16_t default_port,
			     struct node_socket_place *ret_place)
{
	struct node_socket_place place = {0};
	char address[NODE_URL_BYTES + sizeof ":65535"];
	const char *colon, *host;
	size_t host_len;

	if (len == 0 || len >= NODE_URL_BYTES)
		return -EINVAL;
	for (size_t i = 0; i < len; i++)
		address[i] = (char)tolower((unsigned char)text[i]);
	address[len] = '\0';
	if (address[len - 1] == ']' || strchr(address, ':') == NULL)
		(void)snprintf(address + len, sizeof address - len, ":%u", (unsigned)default_port);
	if (!catalog_node_is_address(address))
		return -EINVAL;
	colon = strrchr(address, ':');
	host = address + (address[0] == '[');
	host_len = (size_t)(colon - host) - (address[0] == '[');
	if (host_len >= sizeof place.host)
		return -EINVAL;
	memcpy(place.host, host, host_len);
	for (const char *digit = colon + 1; *digit != '\0'; digit++)
		place.port = (uint16_t)(place.port * 10 + (*digit - '0'));
	*ret_place = place;
	return 0;
}

bool node_url_is_private_host(const char *host)
{
	static const char *const domains[] = {".localhost", ".local", ".localdomain", ".internal",
					      ".home.arpa", ".lan",   ".corp",        ".intranet",
					      ".svc",       ".test"};
	struct node_socket_place place = {.port = HTTP_PORT};
	struct sockaddr_storage socket;
	size_t len = strlen(host);
	struct in_addr v4;

	len -= len > 0 && host[len - 1] == '.';
	(void)snprintf(place.host, sizeof place.host, "%.*s", (int)len, host); /* an address fits */
	/* A proxy may drop the final dot of "0x7f.1.", and read the rest as an address. */
	if (inet_aton(place.host, &v4) != 0)
		(void)inet_ntop(AF_INET, &v4, place.host, sizeof place.host); /* it fits */
	if (node_socket_numeric(&place, &socket) == 0)
		return node_socket_is_private(&socket);
	for (size_t i = 0; i < sizeof domains / sizeof domains[0]; i++) {
		size_t domain_len = strlen(domains[i]);

		if (len > domain_len &&
		    strncasecmp(host + len - domain_len, domains[i], domain_len) == 0)
			return true;
	}
	return memchr(host, '.', len) == NULL;
}

static bool is_path(const char *path)
{
	if (path[strspn(path, path_characters)] != '\0')
		return false;
	for (const char *c = strchr(path, '%'); c != NULL; c = strchr(c + 1, '%'))
		if (catalog_url_escape(c, 3) < 0)
			return false;
	return true;
}

/* The normalised form is never longer than the input, so everything fits. */
static void format(struct node_url *url, const char *path)
{
	bool is_v6 = strchr(url->place.host, ':') != NULL;
	size_t path_len = strlen(path);
	char *end = url->authority;

	while (path_len > 0 && path[path_len - 1] == '/')
		path_len--;
	memcpy(url->path, path, path_len);
	end = stpcpy(stpcpy(stpcpy(end, is_v6 ? "[" : ""), url->place.host), is_v6 ? "]" : "");
	if (url->place.port != (url->is_tls ? HTTPS_PORT : HTTP_PORT))
		(void)snprintf(end, sizeof url->authority - (size_t)(end - url->authority), ":%u",
			       (unsigned)url->place.port);
	end = stpcpy(url->text, url->is_tls ? "https://" : "http://");
	(void)stpcpy(stpcpy(end, url->authority), url->path);
}

int node_url_parse(const char *text, struct node_url *ret_url, struct node_error *ret_error)
{
	struct node_url url = {.is_tls = strncasecmp(text, "https://", 8) == 0};
	const char *authority;
	size_t len;

	if (strchr(text, '@') != NULL)
		return node_error_set(ret_error, -EINVAL,
				      "the URL of a node cannot contain a user name or password");
	if (strlen(text) >= NODE_URL_BYTES)
		return node_error_set(ret_error, -EINVAL, "URL too long (limit %d bytes)",
				      NODE_URL_BYTES - 1);
	if (!url.is_tls && strncasecmp(text, "http://", 7) != 0)
		return node_error_set(ret_error, -EINVAL,
				      "\"%.100s\" is not valid; expected a URL such as "
				      "https://data.example.org",
				      text);
	authority = text + (url.is_tls ? 8 : 7);
	len = strcspn(authority, "/?#");
	if (node_url_parse_authority(authority, len, url.is_tls ? HTTPS_PORT : HTTP_PORT,
				     &url.place) != 0)
		return node_error_set(ret_error, -EINVAL, "\"%.100s\": invalid host or port", text);
	if (!is_path(authority + len))
		return node_error_set(ret_error, -EINVAL,
				      "\"%.100s\": invalid path; remove any query or fragment, and "
				      "percent-encode special characters",
				      text);
	if (!url.is_tls && !node_url_is_private_host(url.place.host))
		return node_error_set(ret_error, -EINVAL,
				      "\"%.100s\": http:// is only for loopback and private "
				      "networks; use https://, or the node's private IP address",
				      text);
	format(&url, authority + len);
	*ret_url = url;
	return 0;
}
