#include "node/home/config_value.h"

#include <ctype.h>
#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/url.h"
#include "catalog/model/translations.h"

int node_config_value_digits(const char *text, unsigned least, unsigned most, unsigned *ret_count)
{
	unsigned long count;
	char *end;

	if (!isdigit((unsigned char)text[0]) || strlen(text) > 9)
		return -EINVAL;
	count = strtoul(text, &end, 10);
	if (*end != '\0' || count < least || count > most)
		return -EINVAL;
	*ret_count = (unsigned)count;
	return 0;
}

int node_config_value_word(const char *text, const char *const *words, unsigned *ret_at,
			   struct node_error *ret_error)
{
	char list[64] = "";

	for (unsigned i = 0; words[i] != NULL; i++) {
		size_t len = strlen(list);

		if (strcmp(text, words[i]) == 0) {
			*ret_at = i;
			return 0;
		}
		(void)snprintf(list + len, sizeof list - len, "%s%s", i > 0 ? ", " : "",
			       words[i]); /* else the list is cut */
	}
	return node_error_set(ret_error, -EINVAL, "\"%.40s\" is not one of %s", text, list);
}

int node_config_value_count(const char *text, unsigned least, unsigned most, unsigned *ret_count,
			    struct node_error *ret_error)
{
	if (node_config_value_digits(text, least, most, ret_count) == 0)
		return 0;
	return node_error_set(ret_error, -EINVAL, "\"%.40s\" is not an integer from %u to %u", text,
			      least, most);
}

int node_config_value_path(const char *text, char ret_path[NODE_CONFIG_PATH_BYTES],
			   struct node_error *ret_error)
{
	if (strlen(text) >= NODE_CONFIG_PATH_BYTES)
		return node_error_set(ret_error, -ENAMETOOLONG, "path too long (limit %d bytes)",
				      NODE_CONFIG_PATH_BYTES - 1);
	(void)snprintf(ret_path, NODE_CONFIG_PATH_BYTES, "%s", text); /* it fits */
	return 0;
}

int node_config_value_url(const char *text, char ret_url[NODE_CONFIG_URL_BYTES],
			  struct node_error *ret_error)
{
	size_t len = strlen(text);

	while (len > 0 && text[len - 1] == '/')
		len--;
	if (text[0] != '\0' &&
	    (catalog_url_check(text) != 0 || strpbrk(text, "?#@") != NULL ||
	     (strncmp(text, "https://", 8) != 0 && strncmp(text, "http://", 7) != 0)))
		return node_error_set(ret_error, -EINVAL,
				      "\"%.100s\" is not valid; expected an HTTP or HTTPS base "
				      "URL, such as https://data.example.org",
				      text);
	if (len >= NODE_CONFIG_URL_BYTES)
		return node_error_set(ret_error, -EINVAL, "URL too long (limit %d bytes)",
				      NODE_CONFIG_URL_BYTES - 1);
	memcpy(ret_url, text, len);
	ret_url[len] = '\0';
	return 0;
}

static int read_network(const char *text, char ret_network[NODE_CONFIG_URL_BYTES],
			struct node_error *ret_error)
{
	int family = strchr(text, ':') != NULL ? AF_INET6 : AF_INET;
	const char *slash = strchrnul(text, '/');
	struct in6_addr ip;
	unsigned bits;

	(void)snprintf(ret_network, NODE_CONFIG_URL_BYTES, "%.*s", (int)(slash - text), text);
	if (inet_pton(family, ret_network, &ip) != 1 ||
	    (*slash == '/' &&
	     node_config_value_digits(slash + 1, 1, family == AF_INET ? 32 : 128, &bits) != 0))
		return node_error_set(ret_error, -EINVAL,
				      "\"%.100s\" is not valid; expected an IP address, or a range "
				      "such as 192.0.2.0/24 (but not /0)",
				      text);
	(void)snprintf(ret_network, NODE_CONFIG_URL_BYTES, "%s", text);
	return 0;
}

static int read_short_url(const char *text, char ret_url[NODE_CONFIG_URL_BYTES],
			  struct node_error *ret_error)
{
	const char *scheme = strstr(text, "://") == NULL ? "https://" : "";
	char url[sizeof "https://" + NODE_CONFIG_LIST_BYTES];

	(void)snprintf(url, sizeof url, "%s%s", scheme, text);
	return node_config_value_url(url, ret_url, ret_error);
}

static int read_list(const char *text,
		     int (*read_item)(const char *, char[NODE_CONFIG_URL_BYTES], struct node_error *),
		     char ret_list[NODE_CONFIG_LIST_BYTES], struct node_error *ret_error)
{
	char copy[NODE_CONFIG_LIST_BYTES], item[NODE_CONFIG_URL_BYTES], *rest;
	int len = 0;
	bool fits = (size_t)snprintf(copy, sizeof copy, "%s", text) < sizeof copy;

	memset(ret_list, 0, NODE_CONFIG_LIST_BYTES);
	for (const char *at = strtok_r(copy, ", ", &rest); fits && at != NULL;
	     at = strtok_r(NULL, ", ", &rest)) {
		if (read_item(at, item, ret_error) != 0)
			return -EINVAL;
		len += snprintf(ret_list + len, (size_t)(NODE_CONFIG_LIST_BYTES - len), "%s%s",
				len > 0 ? "," : "", item);
		fits = len < NODE_CONFIG_LIST_BYTES;
	}
	return fits ? 0
		    : node_error_set(ret_error, -EINVAL, "the list is too long (limit %d bytes)",
				     NODE_CONFIG_LIST_BYTES - 1);
}

int node_config_value_urls(const char *text, char ret_list[NODE_CONFIG_LIST_BYTES],
			   struct node_error *ret_error)
{
	return read_list(text, read_short_url, ret_list, ret_error);
}

int node_config_value_networks(const char *text, char ret_list[NODE_CONFIG_LIST_BYTES],
			       struct node_error *ret_error)
{
	return read_list(text, read_network, ret_list, ret_error);
}

int node_config_value_languages(const char *text, int most,
				char (*ret_tags)[CATALOG_LANGUAGE_TAG_BYTES],
				struct node_error *ret_error)
{
	char tag[CATALOG_LANGUAGE_TAG_BYTES];
	int count = 0;

	for (const char *at = text; *(at += strspn(at, ", ")) != '\0'; at += strlen(tag)) {
		(void)snprintf(tag, sizeof tag, "%.*s", (int)strcspn(at, ", "), at);
		if (count == most || strcspn(tag, "-") > 3 ||
		    !catalog_translations_is_allowed(NULL, "title", "mul", tag))
			return node_error_set(ret_error, -EINVAL,
					      "\"%.100s\" is not valid; expected language codes "
					      "such as en or zh-Hant (limit %d)",
					      text, most);
		catalog_language_tag_normalise(tag, ret_tags[count++]);
	}
	return count;
}

int node_config_value_yes(const char *text, bool *ret_yes, struct node_error *ret_error)
{
	if (strcmp(text, "yes") != 0 && strcmp(text, "no") != 0)
		return node_error_set(ret_error, -EINVAL,
				      "\"%.40s\" is not valid; expected yes or no", text);
	*ret_yes = strcmp(text, "yes") == 0;
	return 0;
}

int node_config_value_email(const char *text, char ret_email[NODE_CONFIG_EMAIL_BYTES],
			    struct node_error *ret_error)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._+-";
	size_t name = strspn(text, letters);
	const char *domain = text + name + (text[name] == '@');

	if (text[0] != '\0' &&
	    (strlen(text) >= NODE_CONFIG_EMAIL_BYTES || name == 0 || text[name] != '@' ||
	     domain[strspn(domain, letters)] != '\0' || strchr(domain, '.') == NULL))
		return node_error_set(ret_error, -EINVAL,
				      "expected an email address, such as data@example.org");
	(void)snprintf(ret_email, NODE_CONFIG_EMAIL_BYTES, "%s", text); /* it fits */
	return 0;
}
